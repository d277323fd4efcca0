// How a merchant or a provider is doing: its health, its open work, and its webhook or its files and certification.
#pragma once

#include "ui/records/operation/link_list.h"
#include "ui/records/setup/setup_nouns.h"
#include "ui/toolkit/widgets/inputs/controls.h"
#include "ui/toolkit/widgets/panels/facts_list.h"

namespace tekil::ui::setup {

// A heading, and whichever of facts, links and a note it has.
class RecordSection : public QWidget {
public:
    RecordSection();
    void setContent(const QString& title, const QVector<Fact>& facts, const QVector<RelatedRecord>& links = {},
                    const QString& note = {});
    LinkList* links() const { return m_links; }

private:
    Label *m_title, *m_note;
    FactsList* m_facts;
    LinkList* m_links;
    QStringList m_shownFacts;
};

// The settings `ids` of an entry. Those of a provider or a channel are many, so the empty ones are left out.
QVector<Fact> factsOf(const SetupEntry& entry, const QStringList& ids);

class PartySummary : public QWidget {
    Q_OBJECT
public:
    PartySummary();

    static QVector<Query> queries(const QString& noun, const QString& name);
    void setRows(const SetupEntry& party, const QVector<Rows>& rows); // those of queries()
    std::optional<SetupEntry> webhook() const; // of a merchant that has one
    void present();

Q_SIGNALS:
    void recordWanted(const QString& pageId, const QString& recordId);
    void listWanted(const QString& pageId, const QString& filter);

private:
    bool isProvider() const { return m_party.noun == u"provider"; }
    void showHealth();
    void showWork();
    void showWebhook();
    void showFiles();
    void showCertification();

    SetupEntry m_party;
    QVector<Rows> m_rows;
    RecordSection *m_health, *m_work, *m_webhook, *m_files, *m_certification;
};

} // namespace tekil::ui::setup
