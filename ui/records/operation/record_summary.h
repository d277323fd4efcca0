// The summary of a record: evidence, state diagram, facts, related records and money. It has two columns where there
// is room.
#pragma once

#include "ui/records/payments/payment_record.h"

#include <QWidget>

class QGridLayout;

namespace tekil::ui {

class EntriesBlock;
class FactsList;
class Label;
class LinkList;
class MetadataBlock;
class StateDiagram;

namespace evidence {
class EvidenceView;
} // namespace evidence

namespace payments {
class CustomerBlock;
class NotesBlock;
class ReservationBlock;
} // namespace payments

class RecordSummary : public QWidget {
    Q_OBJECT
public:
    explicit RecordSummary(bool startsWithMessage); // the message for the customer, which support needs first

    void setRecord(const payments::PaymentRecord& record, std::int64_t nowUs);
    LinkList* links() const { return m_links; }

Q_SIGNALS:
    void recordWanted(const QString& pageId, const QString& recordId);

private:
    void resizeEvent(QResizeEvent* event) override;
    void arrange();

    payments::PaymentRecord m_record{};
    bool m_startsWithMessage, m_isWide = false;
    QGridLayout* m_grid;
    QWidget *m_state = nullptr, *m_side = nullptr, *m_money = nullptr;
    Label *m_advice, *m_linksTitle;
    evidence::EvidenceView* m_evidence;
    StateDiagram* m_diagram;
    FactsList* m_facts;
    LinkList* m_links;
    MetadataBlock* m_metadata;
    payments::NotesBlock* m_notes;
    payments::CustomerBlock* m_customer;
    payments::ReservationBlock* m_reservation;
    EntriesBlock *m_entries, *m_laterEntries;
};

} // namespace tekil::ui
