// One tab of the Setup page: a list, the selected entry's settings, and its actions.
#pragma once

#include "ui/pages/setup/setup_nouns.h"
#include "ui/toolkit/lists/list_page.h"
#include "ui/toolkit/lists/record_inspector.h"
#include "ui/toolkit/widgets/panels/facts_list.h"

namespace tekil::ui::setup {

class SetupDetail : public RecordInspector {
    Q_OBJECT
public:
    SetupDetail(Session* session, QString noun);
    const std::optional<SetupEntry>& entry() const { return m_entry; }

private:
    QVector<Query> queries() const override;
    void received(const Answer& answer) override;
    void retranslate() override;

    const QString m_noun;
    std::optional<SetupEntry> m_entry;
    FactsList* m_facts;
};

class SetupPanel : public ListPage {
    Q_OBJECT
public:
    SetupPanel(Session* session, const SetupNoun& noun);
    QString word() const override { return setupNoun(m_noun.id).title; }

private:
    EmptyText emptyText() const override;
    void retranslate() override;
    void updateActions() override;
    void trigger(const QString& id) override;
    const SetupEntry* selected() const;

    SetupNoun m_noun;
};

} // namespace tekil::ui::setup
