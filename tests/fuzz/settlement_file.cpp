// A file as it comes: gzip, zip or plain, sniffed, read, proved and told as JSON.
#include "core/base/json.h"
#include "core/reconciliation/readers/common/file_reading.h"
#include "tests/fuzz/property.h"

#include <cstdint>
#include <sys/mman.h>
#include <unistd.h>

using namespace tekil;
using namespace tekil::reconciliation;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    static const int fd = memfd_create("settlement", MFD_CLOEXEC);
    fuzz::holds(ftruncate(fd, 0) == 0 && pwrite(fd, data, size, 0) == static_cast<ssize_t>(size), "there is a file");
    const auto report = readFile(fd, {.limits = {.unpackedBytes = 16'777'216}});
    if (!report) {
        fuzz::holds(!report.error().detail.empty(), "a refusal says why");
        return 0;
    }
    fuzz::holds(report->read == report->lines + report->skipped + report->rejected, "every record is counted once");
    fuzz::holds(parseJson(reportJson(*report)).ok(), "what is told is JSON");
    fuzz::holds(report->contentBytes <= 16'777'216, "limits hold");
    (void)acceptable(*report);
    return 0;
}
