// Setup changes on a seeded database, as operators and as the owner.
#pragma once

#include "tests/db/people/action_desk.h"

namespace tekil::test {

struct Change {
    std::string kind, object, fields;
    std::string secret = "null", amount = "null";
};

class SetupDesk : public ActionDesk {
public:
    using ActionDesk::ActionDesk;

    Said change(const std::string& who, const Change& c, const Uuid& id = Uuid::next())
    {
        return call(who, "change_setup(" + test::quoted(id.text()) + "," + test::quoted(c.kind) + ","
                             + test::quoted(c.object) + "," + c.amount + "," + test::quoted(c.fields) + "," + c.secret
                             + ",'needed')");
    }
    std::string asOwner(const Change& c) const
    {
        return sql("select tekil.change_setup_as_owner(" + test::quoted(c.kind) + "," + test::quoted(c.object) + ","
                   + c.amount + "," + test::quoted(c.fields) + "," + c.secret + ",'owner') ->> 'code'");
    }
    QByteArray seenBy(const std::string& who, const Change& c)
    {
        return QJsonDocument(preview(as(who), {.kind = c.kind, .object = c.object, .evidence = c.fields})).toJson();
    }
    std::string collectionAccount() const
    {
        return sql("insert into tekil.account (kind, purpose, currency, normal_side, collection_of) select 'merchant', "
                   "'collection', 'KWD', 'credit', merchant_id from tekil.merchant where name = 'shop' "
                   "returning account_id");
    }
    std::string approveAndRun(const Said& request)
    {
        const Said decided = decide("fin1", request);
        return decided.state == "approved" ? execute() : request.code + " " + decided.code;
    }
    std::string setting(const std::string& noun, const std::string& id, const std::string& name) const
    {
        return sql("select settings ->> '" + name + "' from tekil.setup_entry where noun = '" + noun + "' and id = '"
                   + id + "'");
    }
    std::string everything() const
    {
        return sql("select md5((select string_agg(settings::text, '' order by noun, id) from tekil.setup_entry)"
                   " || (select string_agg(a::text, '' order by account_id) from tekil.account a)"
                   " || (select string_agg(api_key_hash::text, '') from tekil.merchant)"
                   " || (select string_agg(rolpassword, '' order by rolname) from pg_authid where rolname like '"
                   + loginOf("%") + "'))");
    }
    static std::string verifier()
    {
        return "convert_to('" + must(passwordVerifier("şifre çok gizli 1")) + "', 'UTF8')";
    }
};

inline std::string problemOf(const Said& said)
{
    return (said.facts["field"_L1].toString() + u' ' + said.facts["problem"_L1].toString()).toStdString();
}

} // namespace tekil::test
