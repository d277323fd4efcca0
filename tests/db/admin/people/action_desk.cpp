#include "tests/db/admin/people/action_desk.h"

namespace tekil::test {

namespace {

constexpr const char* kSharedPrefix = "shared";

} // namespace

std::string quoted(const std::string& text)
{
    std::string out = "'";
    for (const char c : text)
        out += c == '\'' ? std::string("''") : std::string(1, c);
    return out + "'";
}

QJsonObject jsonOf(std::string_view text)
{
    return QJsonDocument::fromJson(QByteArray(text.data(), static_cast<qsizetype>(text.size()))).object();
}

Said Said::from(const Result<db::Rows>& rows)
{
    Said said;
    if (!rows) {
        said.outcome = "raised";
        said.code = rows.error().sqlState;
        return said;
    }
    const QJsonObject all = jsonOf(rows->text(0, 0));
    const QJsonObject request = all["request"_L1].toObject();
    const auto text = [](const QJsonValue& value) { return value.toString().toStdString(); };
    seen().insert(text(all["code"_L1]));
    said.outcome = text(all["outcome"_L1]);
    said.code = text(all["code"_L1]);
    said.requestId = text(request["requestId"_L1]);
    said.effectHash = text(request["effectHash"_L1]);
    said.state = text(request["state"_L1]);
    said.version = request["requestVersion"_L1].toInt();
    said.facts = all["facts"_L1].toObject();
    said.all = all;
    return said;
}

std::set<std::string>& Said::seen()
{
    static std::set<std::string> codes;
    return codes;
}

ActionDesk::ActionDesk(std::int64_t paidMinor) : ActionDesk(kSharedPrefix, paidMinor) {}

ActionDesk::ActionDesk(std::string prefix, std::int64_t paidMinor) : RefundBooks(paidMinor), m_prefix(std::move(prefix))
{
    for (const auto& [name, role] :
         {std::pair("ops1", "operations"), std::pair("ops2", "operations"), std::pair("fin1", "finance"),
          std::pair("fin2", "finance"), std::pair("fin3", "finance"), std::pair("sup1", "support"),
          std::pair("aud1", "auditor"), std::pair("adm1", "admin")})
        addOperator(loginOf(name), role);
}

ActionDesk::~ActionDesk()
{
    if (m_prefix == kSharedPrefix)
        for (auto& [name, person] : m_people)
            person.session.keep(person.connection);
}

void ActionDesk::addOperator(const std::string& login, const std::string& role)
{
    const std::string withExistingLogin = "insert into tekil.operator (login_oid, login, role) select oid, rolname, "
                                          + quoted(role) + " from pg_roles where rolname = " + quoted(login)
                                          + " returning login";
    if (m_prefix == kSharedPrefix && sql(withExistingLogin) == login)
        return;
    // One iteration, because the server runs them all for each new role. The test cluster asks for no password.
    const std::string key = std::string(43, 'A') + "=", verifier = "SCRAM-SHA-256$1:AAAA$" + key + ":" + key;
    must(owner.exec("select tekil.make_operator('" + login + "', '" + role + "', '" + verifier + "')"));
}

std::string ActionDesk::loginOf(const std::string& name) const
{
    return m_prefix + "_" + name;
}

db::Connection ActionDesk::signedIn(const std::string& name) const
{
    return connectTo(database, loginOf(name).c_str());
}

db::Connection& ActionDesk::as(const std::string& name)
{
    return m_people.try_emplace(name, KeptSession(database, loginOf(name))).first->second.connection;
}

Said ActionDesk::call(db::Connection& who, const std::string& function)
{
    return Said::from(who.exec("select console." + function));
}

Said ActionDesk::call(const std::string& name, const std::string& function)
{
    return call(as(name), function);
}

QJsonObject ActionDesk::preview(db::Connection& who, const Ask& ask) const
{
    return call(who, "preview_action(" + quoted(ask.kind) + "," + quoted(objectOf(ask)) + "," + amountOf(ask) + ","
                         + quoted(ask.evidence) + "::jsonb)")
        .all;
}

Said ActionDesk::request(const std::string& name, const Ask& ask)
{
    return request(as(name), ask);
}

Said ActionDesk::request(db::Connection& who, const Ask& ask) const
{
    return requestSeen(who, ask, preview(who, ask));
}

Said ActionDesk::requestSeen(db::Connection& who, const Ask& ask, const QJsonObject& seen) const
{
    return call(who, "request_action(" + quoted(ask.act.text()) + "," + quoted(ask.kind) + "," + quoted(objectOf(ask))
                         + "," + std::to_string(seen["objectVersion"_L1].toInteger()) + ","
                         + quoted(seen["effectHash"_L1].toString().toStdString()) + "," + amountOf(ask) + ","
                         + quoted(ask.reasonCode) + "," + quoted(ask.reason) + "," + quoted(ask.evidence) + "::jsonb)");
}

Said ActionDesk::decide(const std::string& name, const Said& request, const std::string& decision,
                        const std::string& reason, Uuid act)
{
    return decide(as(name), request, decision, reason, act);
}

Said ActionDesk::decide(db::Connection& who, const Said& request, const std::string& decision,
                        const std::string& reason, Uuid act)
{
    return call(who, "decide_action(" + quoted(act.text()) + "," + quoted(request.requestId) + ","
                         + std::to_string(request.version) + "," + quoted(request.effectHash) + "," + quoted(decision)
                         + "," + quoted(reason) + ")");
}

Said ActionDesk::withdraw(const std::string& name, const Said& request)
{
    return call(name, "withdraw_action(" + quoted(Uuid::next().text()) + "," + quoted(request.requestId) + ")");
}

Said ActionDesk::approved(const Ask& ask)
{
    const Said asked = request("ops1", ask);
    const Said decided = decide("fin1", asked);
    if (decided.state != "approved")
        qFatal("not approved: %s %s", asked.code.c_str(), decided.code.c_str());
    return decided;
}

std::string ActionDesk::execute()
{
    const db::Rows rows = must(engine.exec("select tekil.execute_action(request_id, lease_epoch, "
                                           + quoted(instance.text()) + ") from tekil.take_actions("
                                           + quoted(instance.text()) + ", '30 s', 1)"));
    return rows.count() == 0 ? "" : std::string(rows.text(0, 0));
}

void ActionDesk::follow()
{
    must(engine.exec("select tekil.follow_actions(100)"));
}

std::string ActionDesk::stateOf(const Said& request) const
{
    return sql("select state || coalesce(' ' || code, '') from tekil.action_request where request_id = "
               + quoted(request.requestId));
}

Uuid ActionDesk::refundOf(const Said& request) const
{
    return *Uuid::fromText(
        sql("select refund_id from tekil.action_request where request_id = " + quoted(request.requestId)));
}

Wanted ActionDesk::unknown(const std::string& invoice, std::int64_t amountMinor)
{
    const Wanted wanted = sent(invoice, amountMinor);
    if (finish({.id = wanted.id, .proof = "unknown", .code = "no_answer", .httpStatus = {}}) != "done")
        qFatal("payment %s cannot become unknown", invoice.c_str());
    sql("update tekil.provider_attempt set send_before = clock_timestamp() - interval '1 s' where operation_id = "
        + quoted(wanted.id.text()));
    return wanted;
}

std::string ActionDesk::objectOf(const Ask& ask) const
{
    return ask.object.empty() ? paid.id.text() : ask.object;
}

std::string ActionDesk::amountOf(const Ask& ask)
{
    return ask.amountMinor ? std::to_string(*ask.amountMinor) : "null";
}

} // namespace tekil::test
