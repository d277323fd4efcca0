// Fetches /readyz from engines without blocking.
#pragma once

#include <QDeadlineTimer>
#include <QHash>
#include <QObject>
#include <QUrl>

class QNetworkAccessManager;

namespace tekil::ui::engine {

enum class Readiness : std::uint8_t {
    Checking,
    Ready,
    NoDatabase,
    Draining,
    CommitsLost,
    NotReady,
    Unreachable,
    OtherProcess, // something other than this engine responds at its address
    NotExposed, // it listens only on the loopback interface of another host, or has no recorded address
};

// The engine's /readyz as seen from this computer; empty if it cannot be reached from here.
QUrl readinessUrl(const QString& adminUrl, const QString& engineHost);

class ReadinessProbe : public QObject {
    Q_OBJECT
public:
    using QObject::QObject;

    void check(const QString& instance, const QUrl& url); // at most once every two seconds for each instance
    Readiness readiness(const QString& instance) const { return m_checks.value(instance).result; }

Q_SIGNALS:
    void changed();

private:
    struct Check {
        Readiness result = Readiness::Checking;
        QDeadlineTimer next;
    };

    QNetworkAccessManager* m_network = nullptr;
    QHash<QString, Check> m_checks;
};

} // namespace tekil::ui::engine
