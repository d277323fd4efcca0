#include "ui/pages/metrics/messages/message_summary.h"

#include "sql_console.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QBoxLayout>
#include <QPainter>

namespace tekil::ui::messages {

using namespace Qt::Literals::StringLiterals;

namespace {

enum Field : std::uint8_t { Backlog, Oldest, Queued, Webhooks, Parked, HasRelay, HasWorker };

QString cappedCount(std::int64_t count)
{
    constexpr std::int64_t kMostCounted = 10'000; // by console.message_summary
    return formatter().count(count) + (count < kMostCounted ? QString() : u"+"_s);
}

} // namespace

MessageSummary::MessageSummary(Session* session)
    : m_session(session), m_warning(new MessageBand(MessageBand::Kind::Warning))
{
    const std::array filters{u"tab:waiting stage:outbox"_s, u"tab:waiting stage:outbox"_s, u"tab:waiting stage:queue"_s,
                             u"tab:waiting stage:webhook"_s, u"tab:parked"_s};
    auto* row = new QHBoxLayout;
    row->setContentsMargins(0, 1, 0, 1); // room for the two rules
    for (std::size_t i = 0; i < m_tiles.size(); ++i) {
        auto* tile = m_tiles.at(i) = new MetricTile;
        tile->setFixedHeight(px(68));
        row->addWidget(tile, 1);
        connect(tile, &MetricTile::clicked, this, [this, filter = filters.at(i)] { Q_EMIT listWanted(filter); });
    }
    m_tiles.back()->setDivider(false);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addLayout(row);
    column->addWidget(m_warning);
    showTiles();
    showWarning();
}

void MessageSummary::refresh()
{
    if (!m_session->state().reads() || std::exchange(m_isReading, true))
        return;
    m_session->ask(Lane::Inspector, {statement(sql::console::messages::summary)}, this,
                   [this](const Answer& answer) { received(answer); });
}

void MessageSummary::received(const Answer& answer)
{
    m_isReading = false;
    m_reading.reset();
    if (!answer.failed()) {
        const Row& row = answer.rows.front().front();
        std::optional<std::int64_t> oldestAgeUs;
        if (!row.isNull(Oldest))
            oldestAgeUs = std::max<std::int64_t>(0, m_session->serverNowUs() - row.int64(Oldest));
        m_reading = {.backlog = row.int64(Backlog),
                     .queued = row.int64(Queued),
                     .webhooks = row.int64(Webhooks),
                     .parked = row.int64(Parked),
                     .oldestAgeUs = oldestAgeUs,
                     .hasRelay = row.boolean(HasRelay),
                     .hasWorker = row.boolean(HasWorker)};
    }
    showTiles();
    showWarning();
}

void MessageSummary::showTiles()
{
    const Reading reading = m_reading.value_or(Reading());
    const auto show = [this](Tile which, const QString& name, const QString& value, bool needsAttention = false) {
        TileFace face;
        face.name = name;
        face.value = m_reading ? value : u"–"_s;
        face.asks = needsAttention;
        if (needsAttention)
            face.shape = Shape::Warning;
        tile(which)->setFace(face);
        tile(which)->setToolTip(name);
    };
    show(Tile::Backlog, tr("Outbox backlog"), formatter().count(reading.backlog));
    show(Tile::Oldest, tr("Oldest unsent"), reading.oldestAgeUs ? formatter().age(*reading.oldestAgeUs) : u"–"_s);
    show(Tile::Queue, tr("Worker queue"), cappedCount(reading.queued));
    show(Tile::Webhooks, tr("Waiting webhooks"), cappedCount(reading.webhooks));
    show(Tile::Parked, tr("Parked"), cappedCount(reading.parked), reading.parked > 0);
}

void MessageSummary::showWarning()
{
    const Reading reading = m_reading.value_or(Reading());
    const bool lacksWorker = !reading.hasWorker && reading.queued > 0;
    if (!reading.hasRelay)
        m_warning->setText(tr("No running engine has the relay role."),
                           tr("Messages stay in the outbox until you start one."));
    else if (lacksWorker)
        m_warning->setText(tr("No running engine has the worker role."),
                           tr("Messages stay in the worker queue until you start one."));
    m_warning->setVisible(!reading.hasRelay || lacksWorker);
}

void MessageSummary::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    for (const Qt::Edge edge : {Qt::TopEdge, Qt::BottomEdge})
        drawHairline(painter, rect(), edge, tokensFor(this).line);
}

} // namespace tekil::ui::messages
