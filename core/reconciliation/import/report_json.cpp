// A file report as JSON.
#include "core/base/clock.h"
#include "core/base/json.h"
#include "core/reconciliation/readers/common/file_reading.h"
#include "core/reconciliation/readers/common/json_list.h"
#include "core/reconciliation/readers/common/reasons.h"

namespace tekil::reconciliation {

namespace {

// Bytes as text for people: what is no UTF-8 is shown as ISO-8859-1, a NUL by its sign.
std::string shown(std::string_view raw)
{
    const std::string_view part = raw.substr(0, kMostShown);
    const std::string text = isUtf8(part) ? std::string(part) : Decoder(Charset::Latin1).decode(part).value_or("");
    std::string out;
    for (const char c : text)
        out += c == '\0' ? std::string("\xE2\x90\x80") : std::string(1, c);
    return out;
}

std::string moneyJson(const std::optional<Money>& money)
{
    if (!money)
        return "null";
    return JsonWriter().member("amount", money->decimal()).member("currency", money->currency().code()).take();
}

std::string refsJson(const References& refs)
{
    JsonWriter json;
    for (const auto& [name, text] : {std::pair{"operation", &refs.operation},
                                     {"merchant", &refs.merchant},
                                     {"provider", &refs.provider},
                                     {"original", &refs.original},
                                     {"modification", &refs.modification},
                                     {"payout", &refs.payout},
                                     {"rrn", &refs.rrn},
                                     {"arn", &refs.arn},
                                     {"authCode", &refs.authCode},
                                     {"terminal", &refs.terminal},
                                     {"acquirerMerchant", &refs.acquirerMerchant},
                                     {"bank", &refs.bank},
                                     {"endToEnd", &refs.endToEnd},
                                     {"cardBin", &refs.cardBin},
                                     {"cardLast4", &refs.cardLast4}})
        if (!text->empty())
            json.member(name, shown(*text));
    return json.take();
}

std::string lineJson(const SettlementLine& line)
{
    JsonWriter json;
    json.number("record", line.record)
        .number("physicalLine", line.physicalLine)
        .member("kind", nameOf(line.kind))
        .member("type", shown(line.providerType))
        .boolean("provisional", line.state == MoneyState::Pending)
        .raw("references", refsJson(line.refs))
        .raw("gross", moneyJson(line.gross))
        .raw("fee", moneyJson(line.fee))
        .raw("net", moneyJson(line.net));
    if (line.original)
        json.raw("original", moneyJson(line.original));
    if (line.instalments > 0)
        json.number("instalment", line.instalment).number("instalments", line.instalments);
    if (line.eventUs)
        json.number("eventUs", *line.eventUs);
    if (!line.bookingDate.empty())
        json.member("bookingDate", line.bookingDate);
    if (!line.valueDate.empty())
        json.member("valueDate", line.valueDate);
    if (!line.details.empty())
        json.number("details", line.details.size());
    return json.member("raw", shown(line.raw)).take();
}

std::string textJson(const std::string& text)
{
    return quoteJson(shown(text));
}

std::string memberJson(const MemberReport& member)
{
    return JsonWriter()
        .member("name", shown(member.name))
        .member("dialect", shown(member.dialect))
        .number("firstRecord", member.firstRecord)
        .number("read", member.read)
        .number("lines", member.lines)
        .member("proof", nameOf(member.proof))
        .take();
}

std::string findingJson(const Finding& finding)
{
    return JsonWriter()
        .number("physicalLine", finding.physicalLine)
        .member("what", shown(finding.what.text))
        .member("declared", finding.declared)
        .member("computed", finding.computed)
        .boolean("holds", finding.holds)
        .raw("reason", reasonJson(finding.what).value_or("null"))
        .take();
}

std::string sumsJson(const std::map<std::string, CurrencySums>& sums)
{
    JsonWriter json;
    for (const auto& [code, of] : sums) {
        const auto currency = Currency::fromCode(code);
        const int exponent = currency ? currency->exponent() : 0;
        json.raw(code, JsonWriter()
                           .number("lines", of.count)
                           .member("gross", decimalFromMinor(of.gross, exponent))
                           .member("fee", decimalFromMinor(of.fee, exponent))
                           .member("net", decimalFromMinor(of.net, exponent))
                           .take());
    }
    return json.take();
}

std::string countsJson(const std::map<std::string, std::int64_t>& counts)
{
    JsonWriter json;
    for (const auto& [name, count] : counts)
        json.number(shown(name), count);
    return json.take();
}

} // namespace

std::string findingsJson(const FileReport& report)
{
    return listJson(report.findings, findingJson);
}

std::string sumsJson(const FileReport& report)
{
    return sumsJson(report.sums);
}

std::string membersJson(const FileReport& report)
{
    return listJson(report.members, memberJson);
}

std::string reportJson(const FileReport& report)
{
    JsonWriter json;
    json.member("container", nameOf(report.container));
    if (!report.member.empty())
        json.member("member", shown(report.member));
    if (!report.members.empty())
        json.raw("members", membersJson(report));
    if (!report.sheet.empty())
        json.member("sheet", shown(report.sheet)).raw("sheets", listJson(report.sheets, textJson));
    if (!report.unknownColumns.empty())
        json.raw("unknownColumns", listJson(report.unknownColumns, textJson));
    if (!report.questions.empty())
        json.raw("questions", listJson(report.questions,
                                       [](const LayoutQuestion& question) { return textJson(question.what.text); }));
    json.number("fileBytes", report.fileBytes)
        .number("contentBytes", report.contentBytes)
        .member("fileSha256", hex(report.fileSha256))
        .member("contentSha256", hex(report.contentSha256))
        .member("profile", report.profile)
        .member("format", nameOf(report.format))
        .member("kind", nameOf(report.kind))
        .member("dialect", shown(report.dialect))
        .number("read", report.read)
        .number("lines", report.lines)
        .number("skipped", report.skipped)
        .number("rejected", report.rejected)
        .number("provisional", report.provisional)
        .raw("kinds", countsJson(report.kinds))
        .raw("skips", countsJson(report.skips))
        .member("proof", nameOf(report.proof))
        .member("completeness", nameOf(report.completeness));
    if (report.failed > 0)
        json.number("skippedAsFailed", report.failed);
    if (report.period)
        json.raw("period", JsonWriter()
                               .member("from", rfc3339(report.period->fromUs))
                               .member("to", rfc3339(report.period->toUs))
                               .take());
    json.raw("findings", listJson(report.findings, findingJson))
        .raw("sums", sumsJson(report.sums))
        .raw("rejects", listJson(report.firstRejects,
                                 [](const RejectedRecord& reject) {
                                     return JsonWriter()
                                         .number("record", reject.record)
                                         .number("physicalLine", reject.physicalLine)
                                         .member("why", shown(reject.why.text))
                                         .raw("reason", reasonJson(reject.why).value_or("null"))
                                         .member("raw", shown(reject.raw))
                                         .take();
                                 }))
        .raw("firstLines", listJson(report.firstLines, lineJson));
    return json.take();
}

} // namespace tekil::reconciliation
