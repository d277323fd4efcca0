// The same block as of an imported file, so that both say the same of the same.
#include "ui/pages/books/reconciliation/imports/preview_pane.h"

#include "ui/records/files/file_words.h"
#include "ui/records/files/proof_block.h"

#include <QScrollArea>
#include <QVBoxLayout>

namespace tekil::ui::reconciliation {

PreviewPane::PreviewPane(QWidget* parent) : RecordPane(parent), m_proof(new ProofBlock), m_facts(new FactsList)
{
    auto* content = new QWidget;
    auto* rows = new QVBoxLayout(content);
    rows->setContentsMargins(px(16), px(12), px(16), px(16));
    rows->setSpacing(px(16));
    rows->addWidget(m_proof);
    rows->addWidget(m_facts);
    rows->addStretch(1);
    body()->addWidget(scrolled(content), 1);
    clear();
}

void PreviewPane::setReport(const FileReport& report, bool isImported)
{
    m_proof->setReport(report);
    m_proof->setFollows(report.follows, isImported ? tr("Effects on approval") : tr("Expected effects"));
    QVector<Fact> facts = readingFacts(report);
    if (!report.provider.isEmpty())
        facts.prepend({tr("Provider"), report.provider, true});
    m_facts->setFacts(facts);
    showBody();
    Q_EMIT changed();
}

void PreviewPane::clear()
{
    showNotice(tr("No preview yet."), tr("The validation results appear here after an engine reads the file."));
    Q_EMIT closeRequested();
}

} // namespace tekil::ui::reconciliation
