// The fixture of the console's tests: a seeded database, and windows signed in to it.
#pragma once

#include "tests/support/payment_seed.h"
#include "tests/support/settlement_seed.h"
#include "tests/support/ui_book_tabs.h"
#include "tests/support/ui_desk.h"
#include "ui/pages/all_pages.h"
#include "ui/pages/inbox/approvals/approvals_page.h"
#include "ui/pages/inbox/inbox_page.h"
#include "ui/pages/inbox/unknown/unknown_page.h"
#include "ui/records/payments/payment_inspector.h"

namespace tekil::ui::actions {
class RequestDialog;
} // namespace tekil::ui::actions

namespace tekil::test {

class WholeConsole {
public:
    WholeConsole();
    ~WholeConsole();
    WholeConsole(const WholeConsole&) = delete;
    WholeConsole& operator=(const WholeConsole&) = delete;

    // An outage of four, a single unknown payment, one of each other state, a note, a request of operations2 and one
    // that finance1 has made; an engine that runs.
    void seedDay(std::int64_t times = 1); // all amounts this often
    // A file that settles one payment, completes an Unknown one, and has a late and an unexpected charge. Its number.
    std::string seedSettlementDay();
    ui::MainWindow* signIn(const QString& login, const QString& conninfo = {}); // in one more window
    ui::MainWindow* window() const { return m_windows.back(); }
    // Closes the other windows first.
    ui::MainWindow* signInAt(const QString& pageId, const QString& login, const QString& conninfo = {});
    BookTabs openReconciliation(const QString& login = QStringLiteral("finance1"));
    ui::inbox::InboxPage* openInbox(const QString& login, const QString& filter); // of everybody's problems
    SettlementSeed settlement() const { return SettlementSeed(m_database); }
    std::string sql(const std::string& text) const { return m_database.sql(text); }
    const TestDatabase& database() const { return m_database; }
    PaymentSeed& seed() { return m_seed; }
    const std::string& requestId() const { return m_request; } // of operations2

    static ui::inbox::UnknownPage* unknown(ui::MainWindow* window);
    static ui::actions::ApprovalsPage* approvals(ui::MainWindow* window);

private:
    TestDatabase m_database;
    PaymentSeed m_seed{m_database};
    std::string m_request;
    QVector<QPointer<ui::MainWindow>> m_windows;
};

// The record that the current page is, or has in its side panel.
ui::payments::PaymentInspector* recordIn(const ui::MainWindow* window);
// What the search field would list, of one page or of all.
QVector<ui::FindHit> search(const ui::MainWindow* window, const QString& text, const QString& pageId = {});
// Opens a button's menu and chooses the entry with this data, or whose text begins so.
void chooseFrom(ui::Button* button, const QString& entry);
// Fills in a request form as an operator with a letter from the provider would, and submits it.
void submitForm(ui::actions::RequestDialog* form);

// Gives each test function a fresh console.
class ConsoleTest : public QObject {
    Q_OBJECT
protected Q_SLOTS:
    void init() { m_console = std::make_unique<WholeConsole>(); }
    void cleanup() { m_console.reset(); }

protected:
    std::unique_ptr<WholeConsole> m_console;
    QPointer<ui::MainWindow> m_window;
};

} // namespace tekil::test
