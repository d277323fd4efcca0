// The page of one account: its money now and over time, its active reservations, and its ledger.
#pragma once

#include "ui/pages/accounts/account_record.h"
#include "ui/pages/accounts/check_line.h"
#include "ui/toolkit/charts/range_box.h"
#include "ui/toolkit/db/session.h"
#include "ui/toolkit/lists/record_pane.h"
#include "ui/toolkit/widgets/tables/record_model.h"

#include <QTimer>

namespace tekil::ui {
class EntriesBlock;
class Field;
class KeysetModel;
class ListSource;
class RecordTable;
} // namespace tekil::ui

namespace tekil::ui::ledger {

class AccountMenu;
class BalanceBlock;
class BalanceChart;
class ReservationModel;

class AccountDetail : public RecordPane {
    Q_OBJECT
public:
    explicit AccountDetail(Session* session, QWidget* parent = nullptr);
    ~AccountDetail() override;

    void open(std::int64_t accountId);
    void open(const QString& id) override { open(id.toLongLong()); }
    QString recordId() const override { return m_wanted == 0 ? QString() : QString::number(m_wanted); }
    void refresh() override; // what is shown, at most once a second
    void tick() override;

    std::int64_t accountId() const { return m_wanted; }
    const std::optional<AccountRecord>& record() const { return m_record; }
    QString statusPart() const; // "Ledger 13 of 248 entries"
    BalanceBlock* balance() const { return m_balance; }
    BalanceChart* chart() const { return m_chart; }
    charts::RangeBox* period() const { return m_period; }
    Button* statementButton() const { return m_statement; }
    RecordTable* ledger() const { return m_table; }
    RecordTable* reservations() const { return m_holds; }
    KeysetModel* entries() const { return m_model; }
    Field* asOfField() const { return m_asOf; }
    QString headline() const { return m_headline->text(); }
    QString marks() const { return m_marks->text(); }
    QString asOfSentence() const { return m_ledgerScope->text(); }
    CheckLine* check() const { return m_check; }
    Button* paymentButton() const { return m_toPayment; }
    Button* otherButton() const { return m_toOther; }
    EntriesBlock* legs() const { return m_legs; }

private:
    void build();
    QLayout* buildHead();
    QWidget* buildLegs();
    void makeTables();
    void exportEntries();
    void ask();
    void answer(std::int64_t accountId, const Answer& got);
    void showNothing(const QString& what, const QString& wayOut);
    void showRecord();
    void showHolds();
    void showAsOf();
    void showEmptyText();
    void applyAsOf(const QString& text);
    void readLegs(const QString& entryId);
    void showLegs(const Rows& rows);
    void hideLegs();

    Session* m_session;
    ListSource* m_source;
    KeysetModel* m_model = nullptr;
    ReservationModel* m_held = nullptr;
    RecordTable *m_table = nullptr, *m_holds = nullptr;
    QWidget *m_tablePlace, *m_holdsPlace, *m_legsPanel;
    Label *m_id, *m_headline, *m_marks, *m_holdsTitle, *m_holdsScope, *m_ledgerTitle, *m_ledgerScope;
    MessageBand *m_failure, *m_result;
    AccountMenu* m_changes;
    BalanceBlock* m_balance;
    charts::RangeBox* m_period;
    BalanceChart* m_chart;
    CheckLine* m_check;
    Field* m_asOf;
    EntriesBlock* m_legs;
    Button *m_toPayment, *m_toOther;
    Button *m_export, *m_statement;
    IconButton* m_back;
    std::int64_t m_wanted = 0; // 0: none
    std::int64_t m_untilUs = 0; // the first instant of the ledger that is not shown; 0: all is
    std::optional<AccountRecord> m_record;
    quint64 m_request = 0, m_legsRequest = 0;
    bool m_asking = false;
    std::chrono::nanoseconds m_askedAt{0}, m_readAllAt{0};
    QTimer m_later; // a refresh that came too early
    QString m_entry; // whose legs are shown
    QString m_payment;
    qint64 m_other = 0;
};

} // namespace tekil::ui::ledger
