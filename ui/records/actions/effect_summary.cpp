#include "ui/records/actions/effect_summary.h"

#include "ui/records/actions/effect_view.h"

#include <QBoxLayout>
#include <QJsonDocument>

#include <utility>

namespace tekil::ui::actions {

using namespace Qt::Literals::StringLiterals;

EffectSummary::EffectSummary(Session* session)
    : m_session(session), m_dryRun(new DryRun(session, this)), m_title(new Label({}, Face::Body, QFont::Bold)),
      m_list(new FactsList)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(px(4));
    column->addWidget(m_title);
    column->addWidget(m_list);
    showLines();
}

void EffectSummary::preview(const QString& kind, const QString& objectId, const QJsonObject& beside)
{
    if (kind != m_wanted.kind || objectId != m_wanted.objectId || beside != m_wanted.evidence.beside)
        clear();
    m_wanted.kind = kind;
    m_wanted.objectId = objectId;
    m_wanted.evidence.beside = beside;
    m_session->cancel(m_request);
    m_request = m_session->ask(Lane::Inspector, {previewQuery(m_wanted)}, this, [this](const Answer& got) {
        QJsonObject answer;
        if (!got.failed() && !got.rows.front().isEmpty())
            answer = QJsonDocument::fromJson(got.rows.front().front().text(0).toUtf8()).object();
        const QString hash = answer.value(u"effectHash"_s).toString();
        m_dryRun->run(changesQuery(m_wanted), hash, [this, answer, hash] { take(m_dryRun->addTo(answer, hash)); });
    });
}

void EffectSummary::take(const QJsonObject& preview)
{
    if (std::exchange(m_preview, preview) != preview)
        showLines();
}

void EffectSummary::clear()
{
    m_session->cancel(m_request);
    m_dryRun->cancel();
    m_wanted = {};
    m_preview = {};
    showLines();
}

void EffectSummary::showLines()
{
    RequestHead head;
    head.kind = m_wanted.kind;
    m_lines = m_preview.contains(u"effectHash"_s) ? viewOf(m_preview, head).summary : QVector<Fact>();
    m_title->setText(tr("If finance approves"));
    m_list->setFacts(m_lines);
    setHidden(m_lines.isEmpty());
}

} // namespace tekil::ui::actions
