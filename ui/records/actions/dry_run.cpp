#include "ui/records/actions/dry_run.h"

#include <QJsonDocument>

#include <chrono>
#include <utility>

namespace tekil::ui::actions {

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace {

// Other cases of the same payment can change without changing the effect's hash.
constexpr auto kKeepResult = 60s, kKeepFailure = 5s;

} // namespace

DryRun::DryRun(Session* session, QObject* parent) : QObject(parent), m_session(session) {}

void DryRun::run(const Query& query, const QString& effectHash, std::function<void()> then)
{
    if (m_wantedHash != effectHash)
        cancel();
    if (effectHash.isEmpty() || (effectHash == m_knownHash && !m_expiry.hasExpired()))
        return then();
    m_then = std::move(then);
    if (std::exchange(m_wantedHash, effectHash) != effectHash)
        m_request = m_session->ask(Lane::Inspector, {query}, this, [this](const Answer& got) { take(got); });
}

void DryRun::cancel()
{
    m_session->cancel(std::exchange(m_request, 0));
    m_wantedHash.clear();
    m_then = {};
}

void DryRun::take(const Answer& got)
{
    m_request = 0;
    m_result = {};
    if (!got.failed() && !got.rows.front().isEmpty())
        m_result = QJsonDocument::fromJson(got.rows.front().front().text(0).toUtf8()).object();
    const bool hasFailed = !m_result.contains(u"changes"_s) && m_result.value(u"changesProblem"_s) != u"too_many"_s;
    if (hasFailed)
        m_result = {{u"changesProblem"_s, u"unavailable"_s}};
    m_expiry.setRemainingTime(hasFailed ? kKeepFailure : kKeepResult);
    m_knownHash = std::exchange(m_wantedHash, {});
    std::exchange(m_then, {})();
}

QJsonObject DryRun::addTo(QJsonObject effect, const QString& effectHash) const
{
    if (effectHash == m_knownHash)
        for (auto member = m_result.begin(); member != m_result.end(); ++member)
            effect.insert(member.key(), member.value());
    return effect;
}

} // namespace tekil::ui::actions
