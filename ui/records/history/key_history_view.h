// The key history of a record: the answer to "was the customer charged twice?" above the sequence diagram. Where there
// is room, the account's money, the ledger entries and the selected step stand beside it.
#pragma once

#include "ui/records/history/history_steps.h"
#include "ui/toolkit/db/session.h"
#include "ui/toolkit/widgets/panels/message_band.h"

class QBoxLayout;
class QScrollArea;

namespace tekil::ui {
class EntriesBlock;
} // namespace tekil::ui

namespace tekil::ui::history {

class BalanceBars;
class StepDetails;

class KeyHistoryView : public QWidget {
    Q_OBJECT
public:
    explicit KeyHistoryView(Session& session, QWidget* parent = nullptr);

    // Shows a record that the caller has read. One without an id is a key that has only requests.
    void setRecord(const payments::PaymentRecord& record);
    // Reads the record by itself, and keeps it current while visible.
    void follow(const QString& operationId);

    SequenceDiagram* diagram() const { return m_diagram; }
    MessageBand* answer() const { return m_answer; }
    const QVector<HistoryStep>& steps() const { return m_steps; }

protected:
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    QWidget* buildSide();
    void readFollowed();
    void readContext();
    void showRecord();
    void showAnswer();
    void showStep();
    void arrange();

    Session* m_session;
    payments::PaymentRecord m_record{};
    QVector<HistoryStep> m_steps;
    QString m_followed, m_contextOf, m_similarInvoice;
    Rows m_balances;
    quint64 m_request = 0, m_contextRequest = 0;
    bool m_isWide = false;
    MessageBand* m_answer;
    SequenceDiagram* m_diagram;
    QBoxLayout* m_split;
    QScrollArea* m_side = nullptr;
    QWidget* m_money;
    Label* m_moneyTitle;
    BalanceBars* m_bars;
    EntriesBlock* m_entries;
    StepDetails* m_details;
};

} // namespace tekil::ui::history
