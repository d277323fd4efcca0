// Keys and clicks go in as events; a step is over when what it asked for has been painted.
#include "app/bench/console_runs/desk_run.h"

#include "ui/pages/accounts/accounts_page.h"
#include "ui/pages/accounts/balance_chart.h"
#include "ui/pages/all_pages.h"
#include "ui/pages/books/insights/insights_page.h"
#include "ui/pages/inbox/inbox_page.h"
#include "ui/pages/inbox/unknown/unknown_page.h"
#include "ui/pages/metrics/metrics_page.h"
#include "ui/pages/transactions/payments/payments_page.h"
#include "ui/pages/transactions/record/record_page.h"
#include "ui/records/days/period_picker.h"
#include "ui/shell/find_box.h"
#include "ui/shell/main_window.h"
#include "ui/toolkit/widgets/inputs/field.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QKeyEvent>
#include <QLineEdit>

#include <functional>
#include <utility>

namespace tekil::ui::bench {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kWindowWidth = 1440, kWindowHeight = 900;
constexpr qint64 kPatienceMs = 60'000;
constexpr int kRestMs = 300; // between steps, so that one does not wait for what the other has asked
constexpr int kFilterRestMs = 30; // a filter asks nothing after its rows, and there are many

// A timer that wants to run each millisecond: the longest gap between two of its turns is how long the thread stood.
class Heartbeat : public QObject {
public:
    Heartbeat() { startTimer(1, Qt::PreciseTimer); }
    void doing(const QString& what)
    {
        m_doing = what;
        m_since.start();
    }
    TimedStep takeLongest() { return std::exchange(m_longest, {}); }

protected:
    void timerEvent(QTimerEvent*) override
    {
        if (m_since.isValid() && m_since.nsecsElapsed() / 1000 > m_longest.us)
            m_longest = {m_doing, m_since.nsecsElapsed() / 1000};
        m_since.start();
    }

private:
    QElapsedTimer m_since;
    QString m_doing;
    TimedStep m_longest;
};

void pressEnter(QWidget* widget)
{
    for (const QEvent::Type type : {QEvent::KeyPress, QEvent::KeyRelease}) {
        QKeyEvent event(type, Qt::Key_Return, Qt::NoModifier);
        QCoreApplication::sendEvent(widget, &event);
    }
}

class Person {
public:
    explicit Person(const DeskRun& run) : m_run(run) {}

    DeskResult work()
    {
        const bool entered = signIn();
        m_result.times.signInStall = m_beat.takeLongest();
        const bool done = entered && lookUp() && openRecords() && openExtremes() && openInbox() && narrow()
                          && turnPages() && openCharts() && openInsights();
        m_result.times.longestStall = m_beat.takeLongest();
        if (!done)
            m_result.problem = m_doing + u" did not come to its end"_s;
        return m_result;
    }

private:
    // False where it is not so within a minute.
    bool until(const std::function<bool()>& holds)
    {
        QElapsedTimer since;
        since.start();
        while (!holds()) {
            if (since.elapsed() > kPatienceMs)
                return false;
            QCoreApplication::processEvents(QEventLoop::AllEvents | QEventLoop::WaitForMoreEvents);
        }
        return true;
    }

    void rest(int ms = kRestMs)
    {
        QElapsedTimer since;
        since.start();
        until([&since, ms] { return since.elapsed() > ms; });
    }

    // How long it takes until `holds` and the window is painted; nothing where it never does.
    std::optional<qint64> time(const QString& what, const std::function<void()>& act,
                               const std::function<bool()>& holds, int restMs = kRestMs)
    {
        m_doing = what;
        m_beat.doing(what);
        QElapsedTimer since;
        since.start();
        act();
        if (!until(holds))
            return std::nullopt;
        m_window->repaint();
        const qint64 us = since.nsecsElapsed() / 1000;
        rest(restMs);
        return us;
    }

    bool signIn()
    {
        SignInPlace place;
        place.conninfo = m_run.conninfo;
        m_window = std::make_unique<MainWindow>(place, m_run.login, nullptr, allPages());
        m_window->resize(kWindowWidth, kWindowHeight);
        m_window->show();
        m_window->signInPage()->passwordField()->setText(m_run.password);
        return time(
                   u"signing in"_s, [this] { m_window->signInPage()->signInButton()->click(); },
                   [this] { return m_window->session() && m_window->session()->state().reads(); })
            .has_value();
    }

    payments::PaymentsPage* payments() const
    {
        return qobject_cast<payments::PaymentsPage*>(m_window->page(u"payments"_s));
    }

    const payments::PaymentInspector* recordPanel() const
    {
        return qobject_cast<record::RecordPage*>(m_window->page(u"record"_s))->panel();
    }

    bool lookUp()
    {
        m_window->showPage(u"payments"_s);
        rest();
        const payments::PaymentInspector* inspector = recordPanel();
        Field* field = m_window->topBar()->findBox()->field();
        for (const QString& key : m_run.keys) {
            const auto us = time(
                u"looking up "_s + key,
                [&] {
                    field->setFocus();
                    field->setText(key);
                    pressEnter(field);
                },
                [&] { return inspector->record() && inspector->record()->key == key; });
            if (!us)
                return false;
            m_result.times.lookupsUs << *us;
            m_records << inspector->recordId();
        }
        return true;
    }

    bool openRecords()
    {
        for (const QString& id : std::as_const(m_records)) {
            const auto us = time(
                u"opening "_s + id, [&] { m_window->page(u"record"_s)->open(id); },
                [&] { return recordPanel()->record() && recordPanel()->record()->operationId == id; }, kFilterRestMs);
            if (!us)
                return false;
            m_result.times.recordsUs << *us;
        }
        return true;
    }

    // Opens `other` in between, so that each round reads the record anew.
    std::optional<qint64> medianOpening(const QString& pageId, const QString& id, const QString& other,
                                        const std::function<bool()>& isShown)
    {
        constexpr int kRounds = 5;
        const auto isIdle = [this] { return m_window->session()->isIdle(); };
        m_window->showPage(pageId);
        QVector<qint64> rounds;
        for (int round = 0; round < kRounds; ++round) {
            if (!time(u"opening "_s + other, [&] { m_window->page()->open(other); }, isIdle))
                return std::nullopt;
            const auto us = time(
                u"opening "_s + id, [&] { m_window->page()->open(id); }, [&] { return isShown() && isIdle(); });
            if (!us)
                return std::nullopt;
            rounds << *us;
        }
        std::ranges::sort(rounds);
        return rounds.at(kRounds / 2);
    }

    bool openExtremes()
    {
        const auto key = medianOpening(u"record"_s, m_run.retriedPayment, m_records.back(), [this] {
            return recordPanel()->record() && recordPanel()->record()->operationId == m_run.retriedPayment;
        });
        m_result.times.retriedKeyUs = key.value_or(0);
        if (!key)
            return false;
        const ledger::AccountDetail* detail
            = qobject_cast<ledger::AccountsPage*>(m_window->page(u"accounts"_s))->detail();
        const auto account = medianOpening(u"accounts"_s, m_run.busiestAccount, u"101"_s, [detail] {
            return detail->record() && detail->entries()->rowCount() > 0 && !detail->chart()->totalsText().isEmpty();
        });
        m_result.times.busiestAccountUs = account.value_or(0);
        return account.has_value();
    }

    bool openInbox()
    {
        constexpr int kRounds = 9;
        auto* page = qobject_cast<inbox::InboxPage*>(m_window->page(u"inbox"_s));
        const auto hasRows = [page] { return page->model()->status().kind != RecordStatus::Kind::Loading; };
        const auto first = time(u"the inbox"_s, [this] { m_window->showPage(u"inbox"_s); }, hasRows, -1);
        if (!first)
            return false;
        m_result.times.firstInboxUs = *first;
        m_result.times.problems = page->counts().mine + page->counts().others;
        auto* unknown = qobject_cast<inbox::UnknownPage*>(m_window->page(u"unknown"_s));
        const auto causes = time(
            u"the causes of Unknown operations"_s, [this] { m_window->showPage(u"unknown"_s); },
            [unknown] { return unknown->summary().isRead; }, -1);
        if (!causes)
            return false;
        m_result.times.firstCausesUs = *causes;
        m_result.times.waitingItems = unknown->summary().all.items;
        for (int round = 0; round < kRounds; ++round) {
            m_window->showPage(u"overview"_s);
            const auto rows = time(u"the inbox"_s, [this] { m_window->showPage(u"inbox"_s); }, hasRows);
            const auto whole = time(
                u"a refresh of the inbox"_s, [page] { page->refreshNow(); },
                [this] { return m_window->session()->isIdle(); });
            if (!rows || !whole)
                return false;
            m_result.times.inboxUs << *rows;
            m_result.times.wholeInboxUs << *whole;
        }
        return true;
    }

    bool narrow()
    {
        m_window->showPage(u"payments"_s);
        for (const QString& filter : m_run.filters) {
            const auto us = time(
                u"the filter "_s + filter, [&] { payments()->showFiltered(filter); },
                [&] { return payments()->model()->status().kind != RecordStatus::Kind::Loading; }, kFilterRestMs);
            if (!us)
                return false;
            m_result.times.filters.append({filter.isEmpty() ? u"all"_s : filter, *us,
                                           payments()->model()->status().kind == RecordStatus::Kind::Failed});
        }
        return true;
    }

    bool turnPages()
    {
        for (const QString& id : {u"overview"_s, u"unknown"_s, u"accounts"_s, u"approvals"_s, u"payments"_s}) {
            const auto us = time(
                u"the page "_s + id, [&] { m_window->showPage(id); }, [&] { return m_window->page()->id() == id; });
            if (!us)
                return false;
            m_result.times.pages.append({id, *us});
        }
        return true;
    }

    bool openCharts()
    {
        constexpr int kHour = 3'600, kYear = 365 * 86'400, kRounds = 9;
        m_window->showPage(u"metrics"_s);
        auto* page = static_cast<metrics::MetricsPage*>(m_window->page());
        rest();
        QMap<int, QVector<qint64>> times;
        for (int round = 0; round < 2 * kRounds; ++round) {
            const int range = round % 2 == 0 ? kHour : kYear;
            const auto us = time(
                u"the charts"_s, [&] { page->showFiltered(u"peak_tps all %1"_s.arg(range)); },
                [&] { return page->history().range.seconds() == range; });
            if (!us)
                return false;
            times[range] << *us;
        }
        for (QVector<qint64>& rounds : times)
            std::ranges::sort(rounds);
        m_result.times.hourChartsUs = times[kHour].at(kRounds / 2);
        m_result.times.yearChartsUs = times[kYear].at(kRounds / 2);
        return true;
    }

    bool openInsights()
    {
        using Preset = PeriodPicker::Preset;
        auto* page = qobject_cast<insights::InsightsPage*>(m_window->page(u"insights"_s));
        const auto measure = [&](const QString& what, const std::function<void()>& act) {
            const auto rangeShown = [page] {
                const std::optional<insights::Reading>& reading = page->reading();
                return reading ? reading->selection.period.current : charts::TimeRange();
            };
            const auto us = time(u"Insights, "_s + what, act,
                                 [&, before = rangeShown()] { return rangeShown() != before; });
            if (us)
                m_result.times.insights.append({what, *us});
            return us.has_value();
        };
        return measure(u"first opening"_s, [this] { m_window->showPage(u"insights"_s); })
               && measure(u"30 days"_s, [page] { page->periodPicker()->choose(Preset::ThirtyDays); })
               && measure(u"90 days"_s, [page] { page->periodPicker()->choose(Preset::Quarter); })
               && measure(u"12 months"_s, [page] { page->periodPicker()->choose(Preset::Year); });
    }

    DeskRun m_run;
    DeskResult m_result;
    QString m_doing;
    QStringList m_records; // that the look-ups found
    Heartbeat m_beat;
    std::unique_ptr<MainWindow> m_window;
};

} // namespace

DeskResult useDesk(const DeskRun& run)
{
    return Person(run).work();
}

} // namespace tekil::ui::bench
