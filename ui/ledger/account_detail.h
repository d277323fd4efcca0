// One account in reading order: what it is, its sum, its reservations, its ledger, and whether the two agree.
#pragma once

#include "ui/db/session.h"
#include "ui/ledger/account_record.h"
#include "ui/lists/record_pane.h"
#include "ui/widgets/tables/record_model.h"

#include <QTimer>

namespace tekil::ui {
class EntriesBlock;
class Field;
class KeysetModel;
class RecordTable;
} // namespace tekil::ui

namespace tekil::ui::ledger {

class BalanceBlock;
class BalanceChart;
class CheckLine;
class EntrySource;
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

protected:
    void changeEvent(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void build();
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
    void retranslate();

    Session* m_session;
    EntrySource* m_source;
    KeysetModel* m_model = nullptr;
    ReservationModel* m_held = nullptr;
    RecordTable *m_table = nullptr, *m_holds = nullptr;
    QWidget *m_tablePlace, *m_holdsPlace, *m_legsPanel;
    Label *m_id, *m_headline, *m_marks, *m_holdsTitle, *m_holdsScope, *m_ledgerTitle, *m_ledgerScope;
    MessageBand* m_failure;
    BalanceBlock* m_balance;
    BalanceChart* m_chart;
    CheckLine* m_check;
    Field* m_asOf;
    EntriesBlock* m_legs;
    Button *m_toPayment, *m_toOther;
    Button* m_export;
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
    Button* m_toggleHolds = nullptr;
    std::optional<bool> m_showsHolds; // once the operator has chosen
};

// Whether the entries add up to what stands on the account: shape and words, and when that was looked at.
class CheckLine : public QWidget {
    Q_OBJECT
public:
    explicit CheckLine(QWidget* parent = nullptr);
    void setAccount(const AccountRecord& record);
    QString sentence() const { return m_sentence; }
    QString note() const { return m_note; }
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    std::optional<AccountRecord> m_record;
    QString m_sentence, m_note;
};

} // namespace tekil::ui::ledger
