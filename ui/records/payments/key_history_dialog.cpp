#include "ui/records/payments/key_history_dialog.h"

#include "sql_console.h"
#include "ui/db/list_query.h"
#include "ui/db/problem.h"
#include "ui/records/payments/payment_timeline.h"

#include <QBoxLayout>

namespace tekil::ui::payments {

using namespace Qt::Literals::StringLiterals;

KeyHistoryDialog::KeyHistoryDialog(Session* session, const QString& key, QWidget* over) : FormDialog(over, 640)
{
    setHeading(tr("Key history"), tr("Requests with the key “%1”. Refusals are kept for 7 days.").arg(key));
    actButton()->hide();
    cancelButton()->setText(tr("Close"));
    auto* timeline = new Timeline;
    body()->addWidget(timeline);
    body()->addStretch(1);
    setSteadyHeight(480);
    session->ask(Lane::Inspector, {statement(sql::console::payments::keyRequests, {{u":key"_s, key}})}, this,
                 [this, timeline, key](const Answer& got) {
                     if (got.failed()) {
                         const Problem problem = problemOf(*got.error);
                         band()->setText(problem.what, problem.whatToDo);
                         return band()->show();
                     }
                     PaymentRecord keyAlone{};
                     keyAlone.key = key;
                     keyAlone.events = keyEventsOf(got.rows.front());
                     timeline->setEvents(timelineOf(keyAlone, TimelineKind::History));
                 });
}

} // namespace tekil::ui::payments
