// Words only: what is shown and hidden is decided by the caller.
#include "ui/shell/standing.h"

#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>

#include <algorithm>

namespace tekil::ui {

namespace {

struct StandingWords {
    Q_DECLARE_TR_FUNCTIONS(Standing)
};

Notice lostNotice(const ConnectionState& state, const QString& asOf, std::int64_t dataAsOfUs, std::int64_t nowUs)
{
    const Formatter& words = formatter();
    const QString next = state.nextTryAtUs == 0
                             ? StandingWords::tr("Reconnecting now.")
                             : StandingWords::tr("Reconnecting in %2 s (attempt %1).")
                                   .arg(state.attempt)
                                   .arg(std::max<std::int64_t>(0, (state.nextTryAtUs - nowUs + 999'999) / 1'000'000));
    return {.kind = MessageBand::Kind::Warning,
            .sentence = StandingWords::tr("Connection lost at %1. Showing data as of %2 (%3 old).")
                            .arg(words.shortTime(state.lostAtUs), asOf, words.age(nowUs - dataAsOfUs)),
            .whatToDo = StandingWords::tr("Actions are unavailable until the connection returns. ") + next,
            .detail = state.detail,
            .act = Notice::Act::TryNow};
}

QString lagText(const StandbyState& standby)
{
    return formatter().age(std::chrono::microseconds(standby.lag).count());
}

QString refusalSentence(Refusal refusal)
{
    switch (refusal) {
    case Refusal::BadPassword: return StandingWords::tr("Your password is no longer valid.");
    case Refusal::NotAnOperator: return StandingWords::tr("This login is no longer an operator.");
    case Refusal::Disabled: return StandingWords::tr("This login was disabled.");
    case Refusal::NoContract: return StandingWords::tr("This is no longer a Tekil database.");
    case Refusal::None:
    case Refusal::Options:
    case Refusal::Other: break;
    }
    return StandingWords::tr("The server now refuses this login.");
}

std::optional<Notice> ownNotice(const EngineStatus& own)
{
    switch (own.phase) {
    case EngineStatus::Phase::Failed:
        return Notice{
            .kind = MessageBand::Kind::Failed,
            .sentence = StandingWords::tr("The local engine is not running."),
            .whatToDo = own.problem + QChar(u' ')
                        + StandingWords::tr(
                            "Payments and the ledger are unaffected. Fix the cause, then restart the engine."),
            .detail = own.problem,
            .act = Notice::Act::StartEngine};
    case EngineStatus::Phase::Draining:
        return Notice{.kind = MessageBand::Kind::Warning,
                      .sentence = StandingWords::tr("The local engine is draining."),
                      .whatToDo = StandingWords::tr("It accepts no new payments; %n are still in flight.", nullptr,
                                                    static_cast<int>(own.inFlight)),
                      .detail = {},
                      .act = Notice::Act::None};
    case EngineStatus::Phase::Waiting:
    case EngineStatus::Phase::Creating:
    case EngineStatus::Phase::Starting:
    case EngineStatus::Phase::Migrating:
        return Notice{.kind = MessageBand::Kind::Quiet,
                      .sentence = StandingWords::tr("The local engine is starting."),
                      .whatToDo = StandingWords::tr("It will accept payments shortly."),
                      .detail = {},
                      .act = Notice::Act::None};
    case EngineStatus::Phase::Running:
    case EngineStatus::Phase::Joined:
    case EngineStatus::Phase::Stopped: break;
    }
    return std::nullopt;
}

} // namespace

std::optional<Notice> connectionNotice(const ConnectionState& state, std::int64_t dataAsOfUs, std::int64_t nowUs)
{
    const QString asOf = formatter().shortTime(dataAsOfUs);
    const QString seen = StandingWords::tr("Showing data as of %1. Actions are unavailable.").arg(asOf);
    switch (state.kind) {
    case ConnectionState::Kind::Connecting:
    case ConnectionState::Kind::Live:
    case ConnectionState::Kind::Polling: return std::nullopt;
    case ConnectionState::Kind::Reconnecting: return lostNotice(state, asOf, dataAsOfUs, nowUs);
    case ConnectionState::Kind::WrongSchema:
        return Notice{
            .kind = MessageBand::Kind::Failed,
            .sentence = StandingWords::tr(
                            "The versions are no longer compatible: the database has %1 and the console has %2.")
                            .arg(state.schemaFound)
                            .arg(state.schemaOwn),
            .whatToDo = seen + QChar(u' ') + StandingWords::tr("Upgrade the older one."),
            .detail = {},
            .act = Notice::Act::None};
    case ConnectionState::Kind::Refused: break;
    }
    return Notice{.kind = MessageBand::Kind::Failed,
                  .sentence = refusalSentence(state.refusal),
                  .whatToDo = seen + QChar(u' ') + StandingWords::tr("Sign in again, or contact an admin."),
                  .detail = state.detail,
                  .act = Notice::Act::SignIn};
}

std::optional<Notice> standbyNotice(const StandbyState& standby)
{
    Notice notice{.kind = MessageBand::Kind::Warning,
                  .sentence = {},
                  .whatToDo = StandingWords::tr("Reading from the primary until it recovers. The data is current."),
                  .detail = standby.detail};
    switch (standby.kind) {
    case StandbyState::Kind::None:
    case StandbyState::Kind::Checking:
    case StandbyState::Kind::Reading: return std::nullopt;
    case StandbyState::Kind::Lagging:
        notice.sentence = StandingWords::tr("The standby is at least %1 behind.").arg(lagText(standby));
        break;
    case StandbyState::Kind::Lost: notice.sentence = StandingWords::tr("The standby is unavailable."); break;
    case StandbyState::Kind::Unrelated:
        notice.sentence = StandingWords::tr("The standby address does not lead to a standby of this database.");
        notice.whatToDo = StandingWords::tr("Reading from the primary. Check the standby's connection string.");
        break;
    }
    return notice;
}

QString standbyText(const StandbyState& standby)
{
    if (standby.kind == StandbyState::Kind::None)
        return {};
    if (standby.kind != StandbyState::Kind::Reading)
        return StandingWords::tr("Reading from the primary");
    return standby.lag.count() == 0 ? StandingWords::tr("Reading from the standby")
                                    : StandingWords::tr("Reading from the standby, %1 behind").arg(lagText(standby));
}

std::optional<Notice> engineNotice(const EngineStatus* own, const std::optional<PulseFacts>& facts,
                                   std::int64_t serverNowUs)
{
    if (own)
        if (auto notice = ownNotice(*own))
            return notice;
    if (!facts)
        return std::nullopt;
    const Formatter& words = formatter();
    if (facts->running + facts->draining == 0)
        return Notice{
            .kind = MessageBand::Kind::Warning,
            .sentence = facts->lastBeatUs == 0
                            ? StandingWords::tr("No engine is running. Payments are not being processed.")
                            : StandingWords::tr("No engine is running. Processing stopped at %1, %2 ago.")
                                  .arg(words.shortTime(facts->lastBeatUs), words.age(serverNowUs - facts->lastBeatUs)),
            .whatToDo = StandingWords::tr("Reservations are kept. Start an engine to resume processing."),
            .detail = {},
            .act = Notice::Act::None};
    if (facts->running == 0)
        return Notice{.kind = MessageBand::Kind::Warning,
                      .sentence = StandingWords::tr("All engines are draining. New payments are not accepted."),
                      .whatToDo = StandingWords::tr("Payments in flight are finished or left to another engine."),
                      .detail = {},
                      .act = Notice::Act::None};
    if (facts->recovering > 0)
        return Notice{
            .kind = MessageBand::Kind::Quiet,
            .sentence = facts->recovering > 10'000
                            ? StandingWords::tr("Recovering more than %1 payments after an unclean shutdown.")
                                  .arg(words.count(10'000))
                            : StandingWords::tr("Recovering %n payments after an unclean shutdown.", nullptr,
                                                static_cast<int>(facts->recovering)),
            .whatToDo = StandingWords::tr(
                "Each payment resumes or gets a status inquiry when its lease expires. None is charged twice."),
            .detail = {},
            .act = Notice::Act::None};
    return std::nullopt;
}

} // namespace tekil::ui
