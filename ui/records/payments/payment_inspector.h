// One payment in full: why it is as it is before what happened to it, the money held and written, and the raw parts.
#pragma once

#include "ui/lists/record_pane.h"
#include "ui/records/payments/payment_record.h"

#include <QStackedWidget>
#include <QTimer>

class QVBoxLayout;

namespace tekil::ui {
class ActionBar;
class CountTabs;
class EntriesBlock;
class FactsList;
class InspectorHeader;
class MessageBand;
class MetadataBlock;
class StateDiagram;
class Timeline;
} // namespace tekil::ui

namespace tekil::ui::payments {

class CustomerBlock;
class NotesBlock;
class ReservationBlock;

class PaymentInspector : public RecordPane {
    Q_OBJECT
public:
    explicit PaymentInspector(Session* session, QWidget* parent = nullptr);
    // Shows the payment in a window of its own, which goes when it is closed or its session ends.
    void openInWindow(const QString& operationId) override;

    void open(const QString& operationId) override; // reads it
    QString recordId() const override { return m_wanted; }
    // Of recordId(); nothing until it is read.
    const std::optional<PaymentRecord>& record() const { return m_record; }
    void refresh() override;
    void tick() override;
    void setInOwnWindow(bool own);
    // Opens the form that asks for an act on the payment that is shown; nothing while another one is.
    void requestFor(const QString& operationId, const QString& kind);
    ActionBar* acts() const { return m_acts; }
    MessageBand* pendingBand() const { return m_pending; }

protected:
    void changeEvent(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    void build();
    QWidget* buildSummary();
    void answer(const QString& operationId, const Answer& answer);
    void onStateChanged();
    void showLate();
    void showRecord(const PaymentRecord& record);
    void showSummary(const PaymentRecord& record);
    void showRequest(const PaymentRecord& record);
    void showAttempts(const PaymentRecord& record);
    void showPending(const PaymentRecord& record);
    void showCase(const PaymentRecord& record);
    void showHistory(const PaymentRecord& record);
    void addKeys();
    void showActs();
    void act(const QString& id);
    QString ageText() const;
    void copySummary();
    void retranslate();

    Session* m_session;
    QString m_wanted;
    quint64 m_request = 0;
    QTimer m_late;
    std::optional<PaymentRecord> m_record;
    InspectorHeader* m_header;
    MessageBand *m_failure, *m_pending;
    Button* m_showRequest;
    CountTabs* m_tabs;
    QStackedWidget* m_pages;
    StateDiagram* m_diagram;
    FactsList* m_facts;
    NotesBlock* m_notes;
    Timeline* m_timeline;
    CustomerBlock* m_customer;
    ReservationBlock* m_reservation;
    EntriesBlock* m_entries;
    QVBoxLayout* m_requestColumn;
    QVBoxLayout* m_attemptsColumn;
    Timeline* m_history;
    ActionBar* m_acts;
    MessageBand* m_case;
    Button *m_openCase, *m_showRaw;
    EntriesBlock* m_laterEntries;
    MetadataBlock* m_metadata;
};

} // namespace tekil::ui::payments
