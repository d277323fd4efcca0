#include "ui/records/history/key_history_dialog.h"

#include "sql_console.h"
#include "ui/records/history/key_history_view.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/db/problem.h"

#include <QBoxLayout>

namespace tekil::ui::history {

using namespace Qt::Literals::StringLiterals;

KeyHistoryDialog::KeyHistoryDialog(Session* session, const QString& key, QWidget* over) : FormDialog(over, 640)
{
    setHeading(tr("Key history"), tr("Requests with the key “%1”. Refusals are kept for 7 days.").arg(key));
    actButton()->hide();
    cancelButton()->setText(tr("Close"));
    auto* view = new KeyHistoryView(*session);
    body()->addWidget(view, 1);
    setSteadyHeight(480);
    session->ask(Lane::Inspector, {statement(sql::console::payments::keyRequests, {{u":key"_s, key}})}, this,
                 [this, view, key](const Answer& got) {
                     if (got.failed()) {
                         const Problem problem = problemOf(*got.error);
                         band()->setText(problem.what, problem.whatToDo);
                         return band()->show();
                     }
                     payments::PaymentRecord keyAlone{};
                     keyAlone.key = key;
                     keyAlone.events = payments::keyEventsOf(got.rows.front());
                     view->setRecord(keyAlone);
                 });
}

} // namespace tekil::ui::history
