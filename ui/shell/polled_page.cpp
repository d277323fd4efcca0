#include "ui/shell/polled_page.h"

#include "ui/toolkit/db/problem.h"
#include "ui/toolkit/page/page_title.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/theme/hatch.h"

#include <QBoxLayout>
#include <QEvent>

namespace tekil::ui {

namespace {

constexpr std::int64_t kStaleUs = 10'000'000;

} // namespace

PolledPage::PolledPage(Session* session, QWidget* parent)
    : DeskPage(parent), m_session(session), m_head(new QHBoxLayout), m_body(new QVBoxLayout(this)),
      m_title(new PageTitle), m_subtitle(m_title->makeSubtitle()),
      m_failure(new MessageBand(MessageBand::Kind::Failed)), m_hatch(new Hatch(this))
{
    m_head->setContentsMargins(px(16), px(12), px(16), px(8));
    m_head->setSpacing(px(8));
    m_head->addStrut(px(28));
    m_head->addWidget(m_title);
    m_head->addWidget(m_subtitle, 1);
    m_body->setContentsMargins(0, 0, 0, 0);
    m_body->setSpacing(0);
    m_body->addLayout(m_head);
    m_body->addWidget(m_failure);
    m_failure->hide();
    connect(session, &Session::stateChanged, this, &PolledPage::showState);
}

void PolledPage::refreshNow()
{
    poll();
}

void PolledPage::poll()
{
    if (!m_session->state().reads())
        return;
    const Read read = nextRead();
    m_request = m_session->ask(Lane::Read, read.queries, this, [this, store = read.store](const Answer& answer) {
        if (answer.id != m_request)
            return;
        m_request = 0;
        // The window has its own banner for a lost connection.
        m_failure->setVisible(answer.failed() && answer.error->code != ErrorCode::DatabaseUnavailable);
        if (answer.failed()) {
            const Problem problem = problemOf(*answer.error);
            m_failure->setText(problem.what, problem.whatToDo + u' ' + problem.code);
        } else {
            m_readAtUs = m_session->serverNowUs();
            store(answer.rows);
            present();
        }
        if (!answer.failed() || answer.error->code != ErrorCode::DatabaseUnavailable)
            m_nextReadUs = pauseUs() == 0 ? 0 : m_session->serverNowUs() + pauseUs();
        showState();
    });
}

void PolledPage::tick()
{
    if (!isVisible())
        return;
    if (m_request == 0 && m_session->serverNowUs() >= m_nextReadUs && (!m_session->isPaused() || m_readAtUs == 0))
        poll();
    showState();
}

void PolledPage::showState()
{
    const bool overdue = m_session->serverNowUs() - m_readAtUs > kStaleUs + pauseUs() && !m_session->isPaused();
    const bool stale = m_readAtUs != 0 && (overdue || !m_session->state().reads() || !m_failure->isHidden());
    setCurrent(this, !stale);
    m_hatch->setVisible(stale);
    m_hatch->raise();
    m_title->setText(word());
    const bool frozen = stale || (m_readAtUs != 0 && m_session->isPaused());
    m_subtitle->setText(frozen ? tr("as of %1").arg(formatter().shortTime(m_readAtUs)) : subtitle());
    Q_EMIT statusChanged();
}

void PolledPage::showEvent(QShowEvent* event)
{
    DeskPage::showEvent(event);
    present();
    m_nextReadUs = 0;
    tick();
}

} // namespace tekil::ui
