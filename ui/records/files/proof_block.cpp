// Parts that have nothing to say are not there.
#include "ui/records/files/proof_block.h"

#include "ui/records/files/count_line.h"
#include "ui/records/files/file_words.h"
#include "ui/toolkit/widgets/tables/change_table.h"

#include <QBoxLayout>

namespace tekil::ui::reconciliation {

ProofBlock::ProofBlock(QWidget* parent)
    : QWidget(parent), m_counts(new CountLine), m_proofTitle(new Label({}, Face::Body, QFont::Bold)),
      m_proofSentence(new Label({}, Face::Second, QFont::Normal, Ink::Second)),
      m_rulesTitle(new Label({}, Face::Body, QFont::Bold)), m_followsTitle(new Label({}, Face::Body, QFont::Bold)),
      m_sumsTitle(new Label({}, Face::Body, QFont::Bold)), m_notesTitle(new Label({}, Face::Body, QFont::Bold)),
      m_notes(new Label({}, Face::Second)), m_proof(new ChangeTable), m_rules(new FactsList), m_follows(new FactsList),
      m_sums(new FactsList)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(px(6));
    column->addWidget(m_counts);
    const auto add = [column](Label* title, QWidget* content) {
        column->addSpacing(px(8));
        column->addWidget(title);
        column->addWidget(content);
    };
    add(m_followsTitle, m_follows);
    m_proofSentence->setWordWrap(true);
    add(m_proofTitle, m_proofSentence);
    column->addWidget(m_proof);
    m_notes->setWordWrap(true);
    m_notes->setSelectable();
    add(m_notesTitle, m_notes);
    add(m_rulesTitle, m_rules);
    add(m_sumsTitle, m_sums);
    setFollows({}, {});
}

void ProofBlock::setReport(const FileReport& report)
{
    m_counts->setReport(report);
    m_proofTitle->setText(proofWord(report.proof));
    m_proofSentence->setText(proofSentence(report));
    const QVector<ChangeRow> rows = proofRows(report);
    m_proof->setSteps({tr("Declared"), tr("Calculated")});
    m_proof->setRows(rows);
    m_proof->setVisible(!rows.isEmpty());
    const QStringList notes = noteTexts(report);
    m_notesTitle->setText(tr("Notes"));
    m_notes->setText(notes.join(u'\n'));
    m_notesTitle->setVisible(!notes.isEmpty());
    m_notes->setVisible(!notes.isEmpty());
    const auto show = [](Label* title, FactsList* list, const QString& words, const QVector<Fact>& facts) {
        title->setText(words);
        list->setFacts(facts);
        title->setVisible(!facts.isEmpty());
        list->setVisible(!facts.isEmpty());
    };
    show(m_rulesTitle, m_rules, tr("Matched lines"), ruleFacts(report));
    show(m_sumsTitle, m_sums, tr("Totals"), sumFacts(report));
}

void ProofBlock::setFollows(const QMap<QString, std::int64_t>& follows, const QString& title)
{
    const QVector<Fact> facts = followFacts(follows);
    m_follows->setFacts(facts);
    m_followsTitle->setText(title);
    m_follows->setVisible(!facts.isEmpty());
    m_followsTitle->setVisible(!facts.isEmpty());
}

} // namespace tekil::ui::reconciliation
