// The record of a payment, refund, transfer, withdrawal or dispute: beside a list, as a page, or in its own window.
#pragma once

#include "ui/records/operation/record_actions.h"
#include "ui/toolkit/lists/record_pane.h"

#include <QStackedWidget>
#include <QTimer>

class QVBoxLayout;

namespace tekil::ui {
class CountTabs;
class MessageBand;
class RecordSummary;
} // namespace tekil::ui

namespace tekil::ui::history {
class KeyHistoryView;
} // namespace tekil::ui::history

namespace tekil::ui::payments {

class PaymentInspector : public RecordPane {
    Q_OBJECT
public:
    explicit PaymentInspector(Session* session, QWidget* parent = nullptr);
    // Shows the record in a window of its own, which goes when it is closed or its session ends.
    void openInWindow(const QString& operationId) override;

    void open(const QString& operationId) override; // the id may follow a kind and "/"
    QString recordId() const override { return m_wanted; }
    // Of recordId(); nothing until it is read.
    const std::optional<PaymentRecord>& record() const { return m_record; }
    void refresh() override;
    void tick() override;
    void setStandalone(); // it has no list beside it, so there is nothing to close or expand
    void setFullPage(); // also leads with the key history
    void showKeyHistory();
    history::KeyHistoryView* keyHistory() const { return m_history; }
    RecordActions* acts() const { return m_acts; }
    MessageBand* resultBand() const { return m_result; }
    MessageBand* pendingBand() const { return m_pending; }

protected:
    void showEvent(QShowEvent* event) override;

private:
    void build();
    void connectParts();
    void answer(const QString& operationId, const Answer& answer);
    void onStateChanged();
    void showLate();
    void showRecord(const PaymentRecord& record);
    void showInvoice(const PaymentRecord& record);
    void showRequest(const PaymentRecord& record);
    void showPending(const PaymentRecord& record);
    void showCase(const PaymentRecord& record);
    void addKeys();
    QString ageText() const;
    void copySummary();

    Session* m_session;
    bool m_isFullPage = false;
    QString m_wanted;
    quint64 m_request = 0;
    QTimer m_late;
    std::optional<PaymentRecord> m_record;
    InspectorHeader* m_header;
    MessageBand *m_failure, *m_pending;
    Button* m_showRequest;
    CountTabs* m_tabs;
    QStackedWidget* m_pages;
    RecordSummary* m_summary;
    QVBoxLayout* m_requestColumn;
    history::KeyHistoryView* m_history;
    Label* m_identifiers;
    RecordActions* m_acts;
    MessageBand *m_case, *m_invoice, *m_result;
    Button *m_openCase, *m_openOther, *m_copyMessage, *m_expand;
};

} // namespace tekil::ui::payments
