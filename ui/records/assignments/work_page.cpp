#include "ui/records/assignments/work_page.h"

#include "sql_console.h"
#include "ui/records/assignments/work_dialogs.h"

namespace tekil::ui::recovery {

using namespace Qt::Literals::StringLiterals;

FilterSyntax workSyntax(const QString& hint)
{
    return recordSyntax(commonFields(u"created merchant provider currency amount invoice assignee id"),
                        {{WorkPage::tr("Assigned to me"), u"assignee:me"_s},
                         {WorkPage::tr("Unassigned"), u"assignee:nobody"_s},
                         {WorkPage::tr("Created today"), u"created:today"_s},
                         {WorkPage::tr("Created before today"), u"created:..yesterday"_s},
                         {WorkPage::tr("Older than a week"), u"created:..-8d"_s}},
                        hint);
}

QVector<std::pair<QString, QString>> workActions()
{
    return {{u"take"_s, WorkPage::tr("Assign to me")},
            {u"note"_s, WorkPage::tr("Add note…")},
            {u"handOver"_s, WorkPage::tr("Reassign…")}};
}

WorkPage::WorkPage(Session* session, QString prefix, ListSpec spec)
    : ListPage(session, std::move(spec)), m_prefix(std::move(prefix))
{
    addKey(u"O"_s, u"note"_s);
    addKey(u"T"_s, u"take"_s);
    connect(table(), &RecordTable::currentChanged, this, [this, shown = QString()](const QString& id) mutable {
        if (!id.isEmpty() && std::exchange(shown, id) != id) // a result is about the previous selection
            resultBand()->hide();
    });
}

bool WorkPage::isAllMine() const
{
    const QVector<int> rows = table()->selectedRows();
    const auto isMine = [this](int row) { return model()->raw(row, assigneeCell()) == session()->facts().login; };
    return !rows.isEmpty() && std::ranges::all_of(rows, isMine);
}

void WorkPage::updateActions()
{
    const int count = subjectCount();
    const QString why = !obstacle().isEmpty()        ? obstacle()
                        : count > kMostIds           ? tr("Select at most %1 items.").arg(formatter().count(kMostIds))
                        : count > 0                  ? QString()
                        : table()->isSelectionAway() ? tr("The selected items are no longer listed.")
                                                     : tr("Select one or more items.");
    acts()->setSelectionText(count > 1 ? tr("%n selected", nullptr, count) : QString());
    acts()->button(u"take"_s)->setText(isAllMine() ? tr("Unassign") : tr("Assign to me"));
    for (const QString& id : {u"take"_s, u"note"_s, u"handOver"_s})
        acts()->button(id)->setEnabled(why.isEmpty());
    acts()->setReason(why);
}

QString WorkPage::subjectLine() const
{
    QStringList names;
    if (const QVector<int> rows = table()->selectedRows(); rows.size() == 1)
        for (const QString& id : {u"kind"_s, u"invoice"_s, u"request"_s})
            if (const int column = model()->columnOf(id); column >= 0)
                names << model()->raw(rows.front(), column).toString();
    return names.isEmpty() ? tr("%n items", nullptr, subjectCount()) : names.join(u' ').trimmed();
}

// The items are fixed before a dialog opens, because the list keeps changing.
void WorkPage::trigger(const QString& id)
{
    forSubjects([this, id, subject = subjectLine(), isMine = isAllMine()](const QStringList& ids) {
        if (ids.isEmpty())
            return;
        if (id == u"note") {
            auto* dialog = new NoteDialog(this, subject);
            connect(dialog, &NoteDialog::noteGiven, this,
                    [=, this](const QString& note) { send(Work::Note, ids, subject, note); });
            dialog->open();
        } else if (id == u"handOver") {
            auto* dialog = new HandOverDialog(session(), this, subject);
            connect(dialog, &HandOverDialog::personChosen, this,
                    [=, this](const QString& login) { send(Work::HandOver, ids, subject, login); });
            dialog->open();
        } else if (id == u"take" || id == u"ask") {
            send(id == u"ask" ? Work::AskNow : isMine ? Work::GiveBack : Work::Take, ids, subject);
        }
    });
}

void WorkPage::send(Work work, QStringList ids, const QString& subject, const QString& text)
{
    for (QString& id : ids)
        id.prepend(m_prefix);
    submit(workAct(work, ids, subject, text), [this, work](const ActState& state) {
        if (state.kind != ActState::Kind::Answered)
            return;
        refreshNow();
        const Tally tally = tallyOf(state.answer);
        if (work != Work::AskNow)
            return showTally(work, tally, false);
        resultBand()->hide(); // until it is known whether an engine will run the inquiries
        session()->ask(Lane::Inspector, {statement(sql::console::inbox::asking)}, this, [=, this](const Answer& got) {
            showTally(work, tally, !got.failed() && !got.rows.front().front().boolean(0));
        });
    });
}

void WorkPage::showTally(Work work, const Tally& tally, bool isQueued)
{
    showResult(tally.refused.isEmpty() && !isQueued ? MessageBand::Kind::Quiet : MessageBand::Kind::Warning,
               tallySentence(work, tally, isQueued ? session()->serverNowUs() : 0), tallyRefusals(tally));
}

} // namespace tekil::ui::recovery
