#include "ui/toolkit/lists/record_inspector.h"

#include "ui/toolkit/db/problem.h"
#include "ui/toolkit/texts/act_words.h"

namespace tekil::ui {

RecordInspector::RecordInspector(Session* session) : m_session(session)
{
    connect(session, &Session::changedThrottled, this, [this] {
        if (isVisible())
            refresh();
    });
}

void RecordInspector::open(const QString& id)
{
    if (id != m_id)
        scrollToTop(this);
    if (id != m_id && acts())
        acts()->closeMenus();
    m_id = id;
    refresh();
}

void RecordInspector::refresh()
{
    m_session->cancel(m_request);
    if (m_id.isEmpty() || !m_session->state().reads())
        return;
    m_request = m_session->ask(Lane::Inspector, queries(), this, [this](const Answer& answer) {
        if (!answer.failed())
            return received(answer);
        // The window has its own banner for a lost connection.
        if (const Problem problem = problemOf(*answer.error); answer.error->code != ErrorCode::DatabaseUnavailable)
            showNotice(problem.what, problem.whatToDo + u' ' + problem.code);
    });
}

QString RecordInspector::obstacle(bool hasRequest) const
{
    const QString role = whyNot(m_session->facts().role, QStringLiteral("operations"));
    return !role.isEmpty()               ? role
           : !m_session->state().reads() ? tr("Not connected. Actions are unavailable.")
           : hasRequest                  ? tr("A request is already pending approval.")
                                         : QString();
}

void RecordInspector::showEvent(QShowEvent* event)
{
    RecordPane::showEvent(event);
    refresh();
}

} // namespace tekil::ui
