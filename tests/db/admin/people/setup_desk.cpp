#include "tests/db/admin/people/setup_desk.h"

namespace tekil::test {

Said SetupDesk::change(const std::string& who, const Change& c, const Uuid& id)
{
    return call(who, "change_setup(" + test::quoted(id.text()) + "," + test::quoted(c.kind) + ","
                         + test::quoted(c.object) + "," + c.amount + "," + test::quoted(c.fields) + "," + c.secret
                         + ",'needed')");
}

std::string SetupDesk::asOwner(const Change& c) const
{
    return sql("select tekil.change_setup_as_owner(" + test::quoted(c.kind) + "," + test::quoted(c.object) + ","
               + c.amount + "," + test::quoted(c.fields) + "," + c.secret + ",'owner') ->> 'code'");
}

QByteArray SetupDesk::seenBy(const std::string& who, const Change& c)
{
    return QJsonDocument(preview(as(who), {.kind = c.kind, .object = c.object, .evidence = c.fields})).toJson();
}

std::string SetupDesk::collectionAccount() const
{
    return sql("insert into tekil.account (kind, purpose, currency, normal_side, collection_of) select 'merchant', "
               "'collection', 'KWD', 'credit', merchant_id from tekil.merchant where name = 'shop' "
               "returning account_id");
}

std::string SetupDesk::approveAndRun(const Said& request)
{
    const Said decided = decide("fin1", request);
    return decided.state == "approved" ? execute() : request.code + " " + decided.code;
}

std::string SetupDesk::setting(const std::string& noun, const std::string& id, const std::string& name) const
{
    return sql("select settings ->> '" + name + "' from tekil.setup_entry where noun = '" + noun + "' and id = '" + id
               + "'");
}

std::string SetupDesk::everything() const
{
    return sql("select md5((select string_agg(settings::text, '' order by noun, id) from tekil.setup_entry)"
               " || (select string_agg(a::text, '' order by account_id) from tekil.account a)"
               " || (select string_agg(api_key_hash::text, '') from tekil.merchant)"
               " || (select string_agg(rolpassword, '' order by rolname) from pg_authid where rolname like '"
               + loginOf("%") + "'))");
}

std::string SetupDesk::verifier()
{
    return "convert_to('" + must(passwordVerifier("şifre çok gizli 1")) + "', 'UTF8')";
}

std::string problemOf(const Said& said)
{
    return (said.facts["field"_L1].toString() + u' ' + said.facts["problem"_L1].toString()).toStdString();
}

} // namespace tekil::test
