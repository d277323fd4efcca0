#include "ui/pages/books/reconciliation/clearing/clearing_detail.h"

#include "sql_console.h"
#include "ui/pages/books/reconciliation/clearing/clearing_words.h"
#include "ui/records/actions/journal_fields.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/texts/act_words.h"
#include "ui/toolkit/widgets/panels/facts_list.h"
#include "ui/toolkit/widgets/text/format.h"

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
    : RecordInspector(session), m_sentence(new Label({}, Face::Body)),
      m_account(new Label({}, Face::Body, QFont::Bold)), m_sums(new FactsList)
{
    arrange(stacked({m_sentence, m_account, m_sums}), {{u"payment"_s, tr("Open payment")},
                                                       {u"withdrawal"_s, tr("Open withdrawal")},
                                                       {u"payout"_s, tr("Open payout")},
                                                       {u"file"_s, tr("Open file")},
                                                       {u"case"_s, tr("Open case")},
                                                       {u"journal"_s, tr("End by journal entry…")}});
    showNotice(tr("No item selected."), tr("Select one in the list."));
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
    head()->setHead({clearingKindWord(item.text(0)), formatter().date(item.int64(6)),
                     item.isNull(5) ? item.text(4) : item.text(5), item.isNull(5) ? QString() : item.text(4), amount});
    m_sentence->setText(clearingKindSentence(item.text(0)));
    m_account->setText(tr("Clearing account of %1").arg(item.text(4)));
    QVector<Fact> sums;
    for (const Row& row : rows)
        sums << Fact{clearingKindWord(row.text(8)).word, money(row.int64(9))};
    sums << Fact{tr("Balance"), money(item.int64(10)), true};
    m_sums->setFacts(sums);
    for (const QString& subject : linkedSubjects())
        acts()->setOffered(subject, m_subject.startsWith(subject + u'/'));
    m_entry = actions::entryForItem(recordId(), item.text(4), amount);
    acts()->setOffered(u"journal"_s, whyNot(session()->facts().role, u"operations"_s).isEmpty());
    showBody();
}

void ClearingDetail::act(const QString& kind)
{
    if (kind == u"journal")
        return (new actions::RequestDialog(session(), u"journal_entry"_s, actions::journalSubject(session(), m_entry),
                                           this))
            ->open();
    Q_EMIT recordWanted(kind == u"payment" || kind == u"withdrawal" ? u"record"_s : u"reconciliation"_s, m_subject);
}

} // namespace tekil::ui::reconciliation
