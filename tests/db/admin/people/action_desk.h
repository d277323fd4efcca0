// People at work on a seeded database: each over a connection of their own login, through the functions of schema
// console.
#pragma once

#include "core/admin/setup/operators.h"
#include "core/base/password.h"
#include "tests/db/payments/refunds/refund_books.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <map>
#include <memory>
#include <set>

namespace tekil::test {

using namespace Qt::Literals::StringLiterals;

inline const std::string kEvidence = R"({"kind":"provider_statement","text":"ref 77"})";

std::string quoted(const std::string& text);

QJsonObject jsonOf(std::string_view text);

// What a console function answered. "raised" and its SQLSTATE where it raised instead.
struct Said {
    std::string outcome, code, requestId, effectHash, state;
    int version = 0;
    QJsonObject facts, all;

    static Said from(const Result<db::Rows>& rows);
    // Every code that any answer had.
    static std::set<std::string>& seen();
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
    // With the logins that the program's tests share, whose sessions stay compiled from test to test.
    explicit ActionDesk(std::int64_t paidMinor = 10'000);
    // Logins belong to the cluster, not to the test's database, so a test of logins takes a prefix of its own.
    explicit ActionDesk(std::string prefix, std::int64_t paidMinor = 10'000);
    ~ActionDesk();

    std::string loginOf(const std::string& name) const;
    db::Connection signedIn(const std::string& name) const;
    // The connection of this person that the test uses all along.
    db::Connection& as(const std::string& name);

    static Said call(db::Connection& who, const std::string& function);
    Said call(const std::string& name, const std::string& function);

    QJsonObject preview(db::Connection& who, const Ask& ask) const;
    // As a console does: looks first, then asks for what it saw.
    Said request(const std::string& name, const Ask& ask);
    Said request(db::Connection& who, const Ask& ask) const;
    Said requestSeen(db::Connection& who, const Ask& ask, const QJsonObject& seen) const;
    Said decide(const std::string& name, const Said& request, const std::string& decision = "approve",
                const std::string& reason = "seen", Uuid act = Uuid::next());
    static Said decide(db::Connection& who, const Said& request, const std::string& decision = "approve",
                       const std::string& reason = "seen", Uuid act = Uuid::next());
    Said withdraw(const std::string& name, const Said& request);
    // A request of ops1 that fin1 approved.
    Said approved(const Ask& ask);
    // What the engine's role does with what was approved: "executed", "executing", "stale", "failed", "later" or
    // "lost";
    // "" where it found nothing.
    std::string execute();
    void follow();

    std::string stateOf(const Said& request) const;
    Uuid refundOf(const Said& request) const;
    // A payment whose outcome is not known and of which nothing can be under way any more.
    Wanted unknown(const std::string& invoice, std::int64_t amountMinor);

private:
    struct Person {
        explicit Person(KeptSession given) : session(std::move(given)), connection(must(session.open())) {}

        KeptSession session;
        db::Connection connection;
    };

    void addOperator(const std::string& login, const std::string& role);
    std::string objectOf(const Ask& ask) const;
    static std::string amountOf(const Ask& ask);

    std::string m_prefix;
    std::map<std::string, Person> m_people;
};

} // namespace tekil::test
