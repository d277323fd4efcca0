// One transfer or withdrawal in the inspector, with the actions that resolve an Unknown withdrawal. Its record id is a
// link.
#pragma once

#include "ui/lists/record_head.h"
#include "ui/lists/record_inspector.h"
#include "ui/records/metadata/metadata_pair.h"
#include "ui/records/payments/payment_record.h"
#include "ui/records/recovery/work_store.h"
#include "ui/records/transfers/movement.h"

namespace tekil::ui {
class ActionBar;
class EntriesBlock;
class MessageBand;
class MetadataBlock;
class Timeline;
} // namespace tekil::ui

namespace tekil::ui::payments {
class NotesBlock;
} // namespace tekil::ui::payments

namespace tekil::ui::transfers {

class LinkList;

class MovementDetail : public RecordInspector {
    Q_OBJECT
public:
    explicit MovementDetail(Session* session);

    std::optional<Movement> movement() const { return m_record ? std::optional(m_record->head) : std::nullopt; }
    ActionBar* acts() const { return m_acts; }
    LinkList* links() const { return m_links; }
    MessageBand* resultBand() const { return m_result; }
    QVector<payments::KeyEvent> events() const { return m_record ? m_record->events : QVector<payments::KeyEvent>(); }

private:
    struct Record {
        Movement head;
        QVector<payments::KeyEvent> events = {};
        QVector<payments::Attempt> attempts = {};
        QVector<payments::LedgerLine> entries = {};
        QVector<payments::DeskNote> notes = {};
        QVector<MetadataPair> metadata = {};
        friend bool operator==(const Record&, const Record&) = default;
    };

    QVector<Query> queries() const override;
    void received(const Answer& got) override;
    void retranslate() override;
    void showRecord(const Record& record);
    void showActs();
    void act(const QString& id);
    void submit(const Movement& withdrawal, recovery::Work work, const QString& note);

    std::optional<Record> m_record;
    RecordHead* m_head;
    Label *m_advice, *m_attemptsTitle;
    FactsList *m_facts, *m_attempts;
    LinkList* m_links;
    MetadataBlock* m_metadata;
    payments::NotesBlock* m_notes;
    EntriesBlock* m_entries;
    Timeline* m_history;
    MessageBand* m_result;
    ActionBar* m_acts;
};

} // namespace tekil::ui::transfers
