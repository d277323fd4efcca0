// Uses the window as people do over a large database, and takes the time that they wait for it.
#pragma once

#include <QString>
#include <QStringList>
#include <QVector>

#include <optional>

namespace tekil::ui::bench {

struct DeskRun {
    QString conninfo, login, password;
    QStringList keys;    // of payments, to be looked up
    QStringList filters; // of the list of payments, in no person's notation
    QString retriedPayment, busiestAccount;
};

struct TimedStep {
    QString what;
    qint64 us = 0;
    bool failed = false; // the page told that it could not be read, such as a search that took longer than 5 s
};

struct DeskTimes {
    // From Enter in the find field until the payment's record is painted, one a key.
    QVector<qint64> lookupsUs;
    // From a link until its record is painted.
    QVector<qint64> recordsUs;
    // From a link until everything on the page is read and painted: the median of five rounds.
    qint64 retriedKeyUs = 0, busiestAccountUs = 0;
    // Until the inbox's rows are painted, the first time and then in each round; and the Unknown page's causes.
    qint64 firstInboxUs = 0, firstCausesUs = 0, waitingItems = 0, problems = 0;
    QVector<qint64> inboxUs, wholeInboxUs;
    // From the filter until its first rows are painted.
    QVector<TimedStep> filters;
    // From the click in the rail until the page is painted; what it reads comes later.
    QVector<TimedStep> pages;
    // From choosing the range until all charts are painted: the median of alternating rounds.
    qint64 hourChartsUs = 0, yearChartsUs = 0;
    // From the click in the rail until Insights has read and painted its figures: the first time, then for each period.
    QVector<TimedStep> insights;
    // The longest that the GUI thread did not come back to its event loop while the window was made and the person
    // signed in, and after it, with what the person did then.
    TimedStep signInStall, longestStall;
};

// Needs a QApplication. A sentence where a step did not come to its end.
struct DeskResult {
    DeskTimes times;
    std::optional<QString> problem;
};
DeskResult useDesk(const DeskRun& run);

} // namespace tekil::ui::bench
