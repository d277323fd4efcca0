// The whole console over a seeded database, as the tests of this folder sit down at it.
#pragma once

#include "tests/support/payment_seed.h"
#include "tests/support/ui_desk.h"
#include "ui/actions/approvals_page.h"
#include "ui/records/payments/payment_inspector.h"
#include "ui/recovery/unknown_page.h"

namespace tekil::test {

inline constexpr int kWait = 30'000;

class WholeConsole {
public:
    WholeConsole();
    ~WholeConsole();
    WholeConsole(const WholeConsole&) = delete;
    WholeConsole& operator=(const WholeConsole&) = delete;

    // An outage of four, a single unknown payment, one of each other state, a note, a request of operations2 and one
    // that finance1 has made; an engine that runs.
    void seedDay(std::int64_t times = 1); // all amounts this often
    ui::MainWindow* signIn(const QString& login, const QString& conninfo = {});
    std::string sql(const std::string& text) const { return m_database.sql(text); }
    const TestDatabase& database() const { return m_database; }
    PaymentSeed& seed() { return m_seed; }
    const std::string& requestId() const { return m_request; } // of operations2

    static ui::recovery::UnknownPage* unknown(ui::MainWindow* window);
    static ui::actions::ApprovalsPage* approvals(ui::MainWindow* window);

private:
    TestDatabase m_database;
    PaymentSeed m_seed{m_database};
    std::string m_request;
    QVector<QPointer<ui::MainWindow>> m_windows;
};

} // namespace tekil::test
