// The XML of a workbook. The input is a list of parts, separated by form feeds: the sheet, the shared strings, the
// styles, the workbook and its relationships. They are packed here, so that a mutation passes the zip checksums.
#include "core/base/json.h"
#include "core/reconciliation/readers/common/file_reading.h"
#include "tests/fuzz/property.h"
#include "tests/support/workbook_bytes.h"

#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>

using namespace tekil;
using namespace tekil::reconciliation;

namespace {

std::string workbookOf(std::string_view input)
{
    test::NamedBytes parts = test::workbookParts({{"A", ""}, {"B", ""}});
    for (const std::string_view name : {"xl/worksheets/sheet1.xml", "xl/sharedStrings.xml", "xl/styles.xml",
                                        "xl/workbook.xml", "xl/_rels/workbook.xml.rels"}) {
        const std::string_view xml = input.substr(0, input.find('\f'));
        input.remove_prefix(std::min(input.size(), xml.size() + 1));
        for (auto& part : parts)
            if (part.first == name && !xml.empty())
                part.second = xml;
    }
    return test::storedZip(parts);
}

void checkCsv(ByteSource& sheet)
{
    std::string csv;
    if (!readPiece(sheet, csv, 65'536) || csv.empty() || csv.size() == 65'536)
        return;
    fuzz::holds(csv.starts_with("\xEF\xBB\xBF") && csv.ends_with('\n') && isUtf8(csv), "a sheet is lines of UTF-8");
    bool isQuoted = false;
    for (const char c : csv) {
        isQuoted = isQuoted != (c == '"');
        fuzz::holds(c != '\r' && c != '\0' && (c != '\n' || !isQuoted), "a row is one physical line");
    }
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    static const int fd = memfd_create("workbook", MFD_CLOEXEC);
    const std::string bytes = workbookOf({reinterpret_cast<const char*>(data), size});
    fuzz::holds(ftruncate(fd, 0) == 0 && pwrite(fd, bytes.data(), bytes.size(), 0) == std::ssize(bytes),
                "there is a file");
    const ContainerLimits limits{.unpackedBytes = 16'777'216, .rows = 2'000};
    if (const auto container = openContainer(fd, limits))
        checkCsv(*container->content);
    const auto report = readFile(fd, {.profile = shippedProfile("tr-pos"), .limits = limits});
    if (report)
        fuzz::holds(parseJson(reportJson(*report)).ok(), "the report is JSON");
    else
        fuzz::holds(!report.error().detail.empty(), "a refusal has a reason");
    return 0;
}
