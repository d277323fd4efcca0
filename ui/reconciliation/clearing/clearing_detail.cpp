#include "ui/reconciliation/clearing/clearing_detail.h"

#include "sql_console.h"
#include "ui/db/list_query.h"
#include "ui/reconciliation/clearing/clearing_words.h"
#include "ui/widgets/inputs/action_bar.h"
#include "ui/widgets/panels/facts_list.h"
#include "ui/widgets/text/format.h"

#include <QBoxLayout>
#include <QScrollArea>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

// The subjects that have a page. Each is also the id of its button.
QStringList linkedSubjects()
{
    return {u"payment"_s, u"withdrawal"_s, u"payout"_s, u"file"_s, u"case"_s};
}

} // namespace

ClearingDetail::ClearingDetail(Session* session)
    : RecordInspector(session), m_head(new RecordHead), m_sentence(new Label({}, Face::Body)),
      m_account(new Label({}, Face::Body, QFont::Bold)), m_sums(new FactsList), m_acts(new ActionBar)
{
    auto* content = new QWidget;
    auto* rows = new QVBoxLayout(content);
    rows->setContentsMargins(px(16), px(12), px(16), px(16));
    rows->setSpacing(px(12));
    m_sentence->setWordWrap(true);
    m_account->setWordWrap(true);
    rows->addWidget(m_sentence);
    rows->addWidget(m_account);
    rows->addWidget(m_sums);
    rows->addStretch(1);
    for (const QString& subject : linkedSubjects())
        m_acts->add(subject, {});
    body()->addWidget(m_head);
    body()->addWidget(scrolled(content), 1);
    body()->addWidget(m_acts);
    connect(m_head, &RecordHead::closeRequested, this, &ClearingDetail::closeRequested);
    connect(m_acts, &ActionBar::triggered, this, &ClearingDetail::openSubject);
    ClearingDetail::retranslate();
}

QVector<Query> ClearingDetail::queries() const
{
    return {statement(sql::console::reconciliation::clearingItemRecord, {{u":item_id"_s, recordId()}})};
}

void ClearingDetail::received(const Answer& got)
{
    const auto& rows = got.rows.front();
    if (rows.isEmpty())
        return showNotice(tr("This item is settled."), tr("Select one in the list."));
    const Row& item = rows.front();
    const Amount amount{item.int64(1), static_cast<int>(item.int64(3)), item.text(2)};
    const auto money = [&amount](std::int64_t minor) {
        return formatter().money(minor, amount.exponent, amount.currency);
    };
    m_subject = item.text(7);
    m_head->setFace({clearingKindWord(item.text(0)), formatter().date(item.int64(6)),
                     item.isNull(5) ? item.text(4) : item.text(5), item.isNull(5) ? QString() : item.text(4), amount});
    m_sentence->setText(clearingKindSentence(item.text(0)));
    m_account->setText(tr("Clearing account of %1").arg(item.text(4)));
    QVector<Fact> sums;
    for (const Row& row : rows)
        sums << Fact{clearingKindWord(row.text(8)).word, money(row.int64(9))};
    sums << Fact{tr("Balance"), money(item.int64(10)), true};
    m_sums->setFacts(sums);
    for (const QString& subject : linkedSubjects())
        m_acts->setOffered(subject, m_subject.startsWith(subject + u'/'));
    showBody();
}

void ClearingDetail::openSubject(const QString& kind)
{
    if (kind == u"payment"_s)
        Q_EMIT recordWanted(u"record"_s, m_subject.section(u'/', 1));
    else if (kind == u"withdrawal"_s)
        Q_EMIT recordWanted(u"record"_s, m_subject);
    else
        Q_EMIT recordWanted(u"reconciliation"_s, m_subject);
}

void ClearingDetail::retranslate()
{
    m_acts->button(u"payment"_s)->setText(tr("Open payment"));
    m_acts->button(u"withdrawal"_s)->setText(tr("Open withdrawal"));
    m_acts->button(u"payout"_s)->setText(tr("Open payout"));
    m_acts->button(u"file"_s)->setText(tr("Open file"));
    m_acts->button(u"case"_s)->setText(tr("Open case"));
    if (recordId().isEmpty())
        showNotice(tr("No item selected."), tr("Select one in the list."));
    else
        refresh();
}

} // namespace tekil::ui::reconciliation
