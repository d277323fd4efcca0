// The panel beside the inbox: the record of an operation, or the summary of an item that is worked on another page.
#pragma once

#include "ui/records/payments/notes_block.h"
#include "ui/records/payments/payment_inspector.h"
#include "ui/toolkit/lists/record_inspector.h"
#include "ui/toolkit/widgets/panels/facts_list.h"

class QStackedLayout;

namespace tekil::ui {
class LinkList;
} // namespace tekil::ui

namespace tekil::ui::inbox {

class ItemPanel : public RecordInspector {
    Q_OBJECT
public:
    explicit ItemPanel(Session* session);

private:
    QVector<Query> queries() const override;
    void received(const Answer& answer) override;
    void retranslate() override;

    QJsonObject m_item;
    QVector<payments::DeskNote> m_shownNotes;
    Label* m_advice;
    FactsList* m_facts;
    LinkList* m_links;
    payments::NotesBlock* m_notes;
};

class InboxDetail : public DetailView {
    Q_OBJECT
public:
    explicit InboxDetail(Session* session);

    void open(const QString& id) override;
    void openInWindow(const QString& id) override;
    QString recordId() const override { return current()->recordId(); }
    void refresh() override { current()->refresh(); }
    void tick() override { current()->tick(); }

private:
    DetailView* current() const;

    QStackedLayout* m_stack;
    DetailView *m_record, *m_item;
};

} // namespace tekil::ui::inbox
