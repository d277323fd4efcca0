// The figures above the message lists, and a warning while no engine moves the messages.
#pragma once

#include "ui/toolkit/db/session.h"
#include "ui/toolkit/widgets/diagrams/metric_tile.h"
#include "ui/toolkit/widgets/panels/message_band.h"

#include <array>

namespace tekil::ui::messages {

class MessageSummary : public QWidget {
    Q_OBJECT
public:
    enum class Tile : std::uint8_t { Backlog, Oldest, Queue, Webhooks, Parked };

    explicit MessageSummary(Session* session);

    void refresh();
    MetricTile* tile(Tile which) const { return m_tiles.at(static_cast<std::size_t>(which)); }
    MessageBand* warning() const { return m_warning; }

Q_SIGNALS:
    void listWanted(const QString& filter); // for MessagesPage::showFiltered

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    struct Reading {
        std::int64_t backlog = 0, queued = 0, webhooks = 0, parked = 0;
        std::optional<std::int64_t> oldestAgeUs;
        bool hasRelay = true, hasWorker = true;
    };

    void received(const Answer& answer);
    void showTiles();
    void showWarning();

    Session* m_session;
    std::array<MetricTile*, 5> m_tiles{};
    MessageBand* m_warning;
    std::optional<Reading> m_reading; // none before the first read and after a failed one
    bool m_isReading = false;
};

} // namespace tekil::ui::messages
