#include "ui/pages/metrics/engines/readiness_probe.h"

#include <QHostAddress>
#include <QJsonDocument>
#include <QJsonObject>
#include <QNetworkAccessManager>
#include <QNetworkProxy>
#include <QNetworkReply>
#include <QTimer>

namespace tekil::ui::engine {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kIntervalMs = 2'000, kTimeoutMs = 3'000;
constexpr qint64 kLongestBody = 4'096;

Readiness readinessOf(QNetworkReply& reply, const QString& instance)
{
    const int status = reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
    if (status == 0 || !reply.isOpen())
        return Readiness::Unreachable;
    const QJsonObject body = QJsonDocument::fromJson(reply.read(kLongestBody)).object();
    if (body.value(u"instance"_s).toString() != instance)
        return Readiness::OtherProcess;
    if (status == 200)
        return Readiness::Ready;
    if (body.value(u"commitsLost"_s).toBool())
        return Readiness::CommitsLost;
    if (body.value(u"draining"_s).toBool())
        return Readiness::Draining;
    return body.value(u"database"_s).toBool() ? Readiness::NotReady : Readiness::NoDatabase;
}

} // namespace

QUrl readinessUrl(const QString& adminUrl, const QString& engineHost)
{
    QUrl url(adminUrl);
    const QHostAddress address(url.host());
    const bool local = engineHost == QSysInfo::machineHostName();
    if (url.scheme() != u"http"_s || (address.isLoopback() && !local))
        return {};
    if (address == QHostAddress::AnyIPv4 || address == QHostAddress::AnyIPv6)
        url.setHost(local ? u"localhost"_s : engineHost);
    url.setPath(u"/readyz"_s);
    return url;
}

void ReadinessProbe::check(const QString& instance, const QUrl& url)
{
    Check& state = m_checks[instance];
    if (url.isEmpty())
        state.result = Readiness::NotExposed;
    if (url.isEmpty() || !state.next.hasExpired())
        return;
    state.next = QDeadlineTimer::Forever;
    if (!m_network) {
        m_network = new QNetworkAccessManager(this);
        m_network->setProxy(QNetworkProxy::NoProxy);
        m_network->setRedirectPolicy(QNetworkRequest::ManualRedirectPolicy);
    }
    QNetworkReply* reply = m_network->get(QNetworkRequest(url));
    reply->setReadBufferSize(kLongestBody);
    QTimer::singleShot(kTimeoutMs, reply, &QNetworkReply::abort);
    connect(reply, &QNetworkReply::finished, this, [this, reply, instance] {
        reply->deleteLater();
        m_checks.insert(instance, {readinessOf(*reply, instance), QDeadlineTimer(kIntervalMs)});
        Q_EMIT changed();
    });
}

} // namespace tekil::ui::engine
