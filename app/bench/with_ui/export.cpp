#include "app/bench/with_ui/export.h"

#include "app/bench/console_runs/export_run.h"
#include "app/bench/measurements/desk_place.h"
#include "ui/toolkit/db/worker.h"

#include <QApplication>
#include <QTemporaryDir>

namespace tekil::bench {

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

Result<void> measureExport(const Options& options, Report& report)
{
    constexpr std::int64_t kSmall = 10'000;
    const auto place = openDesk(options.site.keep, 1);
    if (!place)
        return place.error();
    qputenv("QT_QPA_PLATFORM", "offscreen");
    int count = 1;
    std::string name = "tekil-bench";
    char* arguments[] = {name.data(), nullptr};
    const QApplication app(count, arguments);
    const QTemporaryDir folder;
    const ui::Profile profile{QString::fromStdString(place->workspace.dsn(place->login)),
                              QString::fromStdString(place->login)};
    const auto run = [&](std::int64_t rows) {
        auto result = ui::bench::exportPayments(profile, QString::fromStdString(place->password), rows,
                                                folder.filePath(u"payments.csv"_s));
        ui::waitForThreads(6s);
        return result;
    };
    const auto small = run(kSmall);
    if (!small)
        return small.error();
    const auto large = run(0);
    if (!large)
        return large.error();
    if (large->rows <= kSmall)
        report.refuse("the workspace needs more than 10,000 payments; add them with `tekil-bench seed`");
    report.figure("smallPeak", "peak memory after exporting 10,000 rows", small->peakKib, "KiB");
    report.figure("largePeak", "peak memory after exporting all rows", large->peakKib, "KiB");
    report.figure("largeToSmall", "the second divided by the first", ratio(large->peakKib, small->peakKib));
    report.figure("rows", "rows of the large export", large->rows);
    report.figure("fileBytes", "its file", large->fileBytes, "bytes");
    report.figure("time", "its duration", large->ms, "ms");
    return {};
}

} // namespace tekil::bench
