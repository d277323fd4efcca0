#include "ui/pages/books/days/days_page.h"

#include "ui/pages/books/days/day_tables.h"
#include "ui/records/actions/journal_fields.h"

namespace tekil::ui::days {

using namespace Qt::Literals::StringLiterals;

DaysPage::DaysPage(Session* session)
    : ListPage(session, {.id = u"days"_s,
                         .source = new ListSource(session, dayList()),
                         .detail = new DayDetail(session),
                         .actions = {{u"entry"_s, tr("Journal entry…")}, {u"opening"_s, tr("Opening balance…")}},
                         .listWidth = 384})
{
    connect(detail(), &DayDetail::actionWanted, this,
            [this](const Act& act) { submit(act, [this](const ActState&) { detail()->readNow(); }); });
    connect(model(), &RecordModel::statusChanged, this, &DaysPage::selectLastEndedDay, Qt::QueuedConnection);
    start();
}

// Today is the first row.
void DaysPage::selectLastEndedDay()
{
    if (detail()->recordId().isEmpty() && model()->rowCount() > 1)
        open(model()->recordId(1));
}

EmptyText DaysPage::emptyText() const
{
    return {EmptyText::Kind::NothingYet, tr("No days to show."), tr("Check the database server's clock."), {}};
}

QString DaysPage::subtitle() const
{
    return model()->rowCount() == 0 ? QString() : model()->raw(0, model()->columnOf(u"zone"_s)).toString();
}

void DaysPage::updateActions()
{
    detail()->setObstacle(obstacle());
    for (const auto& [action, label] : spec().actions)
        acts()->setAllowed(action, obstacle().isEmpty());
}

void DaysPage::trigger(const QString& action)
{
    const QJsonObject entry = action == u"opening" ? actions::openingEntry() : QJsonObject();
    (new actions::RequestDialog(session(), u"journal_entry"_s, actions::journalSubject(session(), entry), this))
        ->open();
}

} // namespace tekil::ui::days
