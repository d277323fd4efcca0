// People at work on a seeded database: each over a connection of their own login, through the functions of schema
// console.
#pragma once

#include "core/base/password.h"
#include "core/people/operators.h"
#include "tests/db/refunds/refund_books.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <map>
#include <memory>
#include <set>

namespace tekil::test {

using namespace Qt::Literals::StringLiterals;

inline const std::string kEvidence = R"({"kind":"provider_statement","text":"ref 77"})";

inline std::string quoted(const std::string& text)
{
    std::string out = "'";
    for (const char c : text)
        out += c == '\'' ? std::string("''") : std::string(1, c);
    return out + "'";
}

inline QJsonObject jsonOf(std::string_view text)
{
    return QJsonDocument::fromJson(QByteArray(text.data(), static_cast<qsizetype>(text.size()))).object();
}

// What a console function answered. "raised" and its SQLSTATE where it raised instead.
struct Said {
    std::string outcome, code, requestId, effectHash, state;
    int version = 0;
    QJsonObject facts, all;

    static Said from(const Result<db::Rows>& rows)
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
    // Every code that any answer had.
    static std::set<std::string>& seen()
    {
        static std::set<std::string> codes;
        return codes;
    }
};

struct Ask {
    std::string kind = "reverse_payment";
    std::string object = {};
    std::optional<std::int64_t> amountMinor = {};
    std::string evidence = kEvidence;
    std::string reasonCode = "customer_request";
    std::string reason = "the goods came back";
    Uuid act = Uuid::next();
};

class ActionDesk : public RefundBooks {
public:
    // Logins belong to the cluster, not to the test's database, so each test takes a prefix of its own.
    explicit ActionDesk(std::string prefix, std::int64_t paidMinor = 10'000)
        : RefundBooks(paidMinor), m_prefix(std::move(prefix))
    {
        // One iteration, because the server runs them all for each new role. The test cluster asks for no password.
        const std::string key = std::string(43, 'A') + "=", verifier = "SCRAM-SHA-256$1:AAAA$" + key + ":" + key;
        for (const auto& [name, role] :
             {std::pair("ops1", "operations"), std::pair("ops2", "operations"), std::pair("fin1", "finance"),
              std::pair("fin2", "finance"), std::pair("fin3", "finance"), std::pair("sup1", "support"),
              std::pair("aud1", "auditor"), std::pair("adm1", "admin")})
            if (const auto added = owner.exec("select tekil.make_operator('" + loginOf(name) + "', '" + role + "', '"
                                              + verifier + "')");
                !added)
                qFatal("%s", added.error().detail.c_str());
    }

    std::string loginOf(const std::string& name) const { return m_prefix + "_" + name; }
    db::Connection signedIn(const std::string& name) const { return connectTo(database, loginOf(name).c_str()); }
    // The connection of this person that the test uses all along.
    db::Connection& as(const std::string& name)
    {
        auto& kept = m_people[name];
        if (!kept)
            kept = std::make_unique<db::Connection>(signedIn(name));
        return *kept;
    }

    static Said call(db::Connection& who, const std::string& function)
    {
        return Said::from(who.exec("select console." + function));
    }
    Said call(const std::string& name, const std::string& function) { return call(as(name), function); }

    QJsonObject preview(db::Connection& who, const Ask& ask) const
    {
        return call(who, "preview_action(" + quoted(ask.kind) + "," + quoted(objectOf(ask)) + "," + amountOf(ask) + ","
                             + quoted(ask.evidence) + "::jsonb)")
            .all;
    }
    // As a console does: looks first, then asks for what it saw.
    Said request(const std::string& name, const Ask& ask) { return request(as(name), ask); }
    Said request(db::Connection& who, const Ask& ask) const { return requestSeen(who, ask, preview(who, ask)); }
    Said requestSeen(db::Connection& who, const Ask& ask, const QJsonObject& seen) const
    {
        return call(who, "request_action(" + quoted(ask.act.text()) + "," + quoted(ask.kind) + ","
                             + quoted(objectOf(ask)) + "," + std::to_string(seen["objectVersion"_L1].toInteger()) + ","
                             + quoted(seen["effectHash"_L1].toString().toStdString()) + "," + amountOf(ask) + ","
                             + quoted(ask.reasonCode) + "," + quoted(ask.reason) + "," + quoted(ask.evidence)
                             + "::jsonb)");
    }
    Said decide(const std::string& name, const Said& request, const std::string& decision = "approve",
                const std::string& reason = "seen", Uuid act = Uuid::next())
    {
        return decide(as(name), request, decision, reason, act);
    }
    static Said decide(db::Connection& who, const Said& request, const std::string& decision = "approve",
                       const std::string& reason = "seen", Uuid act = Uuid::next())
    {
        return call(who, "decide_action(" + quoted(act.text()) + "," + quoted(request.requestId) + ","
                             + std::to_string(request.version) + "," + quoted(request.effectHash) + ","
                             + quoted(decision) + "," + quoted(reason) + ")");
    }
    Said withdraw(const std::string& name, const Said& request)
    {
        return call(name, "withdraw_action(" + quoted(Uuid::next().text()) + "," + quoted(request.requestId) + ")");
    }
    // A request of ops1 that fin1 approved.
    Said approved(const Ask& ask)
    {
        const Said asked = request("ops1", ask);
        const Said decided = decide("fin1", asked);
        if (decided.state != "approved")
            qFatal("not approved: %s %s", asked.code.c_str(), decided.code.c_str());
        return decided;
    }
    // What the engine's role does with what was approved: "executed", "executing", "stale", "failed", "later" or
    // "lost";
    // "" where it found nothing.
    std::string execute()
    {
        const db::Rows rows = must(engine.exec("select tekil.execute_action(request_id, lease_epoch, "
                                               + quoted(instance.text()) + ") from tekil.take_actions("
                                               + quoted(instance.text()) + ", '30 s', 1)"));
        return rows.count() == 0 ? "" : std::string(rows.text(0, 0));
    }
    void follow() { must(engine.exec("select tekil.follow_actions(100)")); }

    std::string stateOf(const Said& request) const
    {
        return sql("select state || coalesce(' ' || code, '') from tekil.action_request where request_id = "
                   + quoted(request.requestId));
    }
    Uuid refundOf(const Said& request) const
    {
        return *Uuid::fromText(
            sql("select refund_id from tekil.action_request where request_id = " + quoted(request.requestId)));
    }
    // A payment whose outcome is not known and of which nothing can be under way any more.
    Wanted unknown(const std::string& invoice, std::int64_t amountMinor)
    {
        const Wanted wanted = sent(invoice, amountMinor);
        if (finish({.id = wanted.id, .proof = "unknown", .code = "no_answer", .httpStatus = {}}) != "done")
            qFatal("payment %s cannot become unknown", invoice.c_str());
        sql("update tekil.provider_attempt set send_before = clock_timestamp() - interval '1 s' where operation_id = "
            + quoted(wanted.id.text()));
        return wanted;
    }

private:
    std::string objectOf(const Ask& ask) const { return ask.object.empty() ? paid.id.text() : ask.object; }
    static std::string amountOf(const Ask& ask) { return ask.amountMinor ? std::to_string(*ask.amountMinor) : "null"; }

    std::string m_prefix;
    std::map<std::string, std::unique_ptr<db::Connection>> m_people;
};

} // namespace tekil::test
