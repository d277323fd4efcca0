#include "app/sandbox/bank_journal.h"

#include "core/base/json.h"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <charconv>
#include <cstring>
#include <string>

namespace tekil::sandbox {

namespace {

// In the order of BankStatus and BankDialect. A cancellation's line also cancels its payment.
constexpr std::array<std::string_view, 7> kStatuses{"booked",     "declined", "pending", "awaiting",
                                                    "authorized", "canceled", "expired"};
constexpr std::array<std::string_view, 3> kDialects{"generic", "stripe", "iyzico"};

template <typename Enum, std::size_t Count>
std::optional<Enum> enumOf(const std::array<std::string_view, Count>& names, std::string_view name)
{
    const auto place = static_cast<std::size_t>(std::ranges::find(names, name) - names.begin());
    return place < Count ? std::optional(static_cast<Enum>(place)) : std::nullopt;
}

std::string numbersJson(const std::vector<std::int64_t>& numbers)
{
    std::string items;
    for (const std::int64_t number : numbers)
        items.append(items.empty() ? "" : ",").append(std::to_string(number));
    return "[" + items + "]";
}

std::string pageJson(const BankPage& page)
{
    JsonWriter json;
    json.member("token", page.token).member("url", page.url).member("label", page.label);
    json.member("returnUrl", page.returnUrl)
        .boolean("savesMethod", page.savesMethod)
        .boolean("isManual", page.isManual);
    json.boolean("takesDebit", page.takesDebit).member("cancelUrl", page.cancelUrl).member("customer", page.customer);
    json.raw("instalments", numbersJson(page.instalments));
    return json.member("dialect", kDialects.at(static_cast<std::size_t>(page.dialect))).take();
}

BankPage pageOf(const JsonValue& json)
{
    return {.token = json.at("token").text,
            .url = json.at("url").text,
            .label = json.at("label").text,
            .returnUrl = json.at("returnUrl").text,
            .savesMethod = json.at("savesMethod").boolean,
            .isManual = json.at("isManual").boolean,
            .dialect = enumOf<BankDialect>(kDialects, json.textOf("dialect")).value_or(BankDialect::Generic),
            .takesDebit = json.at("takesDebit").boolean,
            .cancelUrl = json.at("cancelUrl").text,
            .customer = json.at("customer").text,
            .instalments = positiveNumbersOf(json.at("instalments"))};
}

std::string lineOf(const BankEntry& entry)
{
    const BankOperation& operation = entry.operation;
    JsonWriter json;
    json.member("kind", nameOf(operation.kind))
        .member("reference", entry.reference)
        .member("status", kStatuses.at(static_cast<std::size_t>(entry.status)))
        .member("operation", operation.operationId)
        .member("original", operation.originalOperationId)
        .member("merchantReference", operation.merchantReference)
        .member("key", operation.idempotencyKey)
        .number("amountMinor", operation.amountMinor)
        .number("bookedMinor", entry.bookedMinor)
        .member("currency", operation.currency.code())
        .member("declineCode", entry.declineCode)
        .boolean("twice", entry.twice)
        .number("bookedAtUs", entry.bookedAtUs);
    if (entry.isOpen())
        json.number("untilUs", entry.untilUs);
    if (operation.kind == BankKind::Withdrawal)
        json.member("destination", operation.destination).number("returnedAtUs", entry.returnedAtUs);
    if (operation.card.isDisputed)
        json.boolean("isDisputed", true);
    if (operation.itemsMinor.size() > 1)
        json.raw("itemsMinor", numbersJson(operation.itemsMinor));
    if (operation.kind == BankKind::Checkout)
        json.number("instalments", entry.instalments).boolean("isDebit", entry.isDebit);
    if (operation.kind == BankKind::Checkout || !operation.page.token.empty())
        json.raw("page", pageJson(operation.page));
    return json.take();
}

// Of one line; a member that is missing leaves `isWhole` false.
class LineReader {
public:
    explicit LineReader(const JsonValue& line) : m_line(line) {}

    std::string text(std::string_view name)
    {
        const JsonValue* value = m_line.find(name);
        isWhole = isWhole && value && value->isString();
        return isWhole ? value->text : std::string();
    }
    std::int64_t number(std::string_view name)
    {
        std::int64_t number = 0;
        const JsonValue* value = m_line.find(name);
        isWhole = isWhole && value && value->isNumber()
                  && std::from_chars(value->text.data(), value->text.data() + value->text.size(), number).ec
                         == std::errc();
        return number;
    }
    bool flag(std::string_view name)
    {
        const JsonValue* value = m_line.find(name);
        isWhole = isWhole && value && value->isBool();
        return isWhole && value->boolean;
    }

    bool isWhole = true;

private:
    const JsonValue& m_line;
};

std::optional<BankEntry> entryOf(std::string_view text)
{
    const auto line = parseJson(text);
    if (!line)
        return std::nullopt;
    LineReader read(*line);
    const auto currency = Currency::fromCode(read.text("currency"));
    const auto kind = bankKindOf(read.text("kind"));
    const auto status = enumOf<BankStatus>(kStatuses, read.text("status"));
    if (!currency || !kind || !status)
        return std::nullopt;
    BankEntry entry{.operation = {.kind = *kind,
                                  .idempotencyKey = read.text("key"),
                                  .operationId = read.text("operation"),
                                  .originalOperationId = read.text("original"),
                                  .merchantReference = read.text("merchantReference"),
                                  .amountMinor = read.number("amountMinor"),
                                  .currency = *currency,
                                  .page = pageOf(line->at("page")),
                                  .itemsMinor = positiveNumbersOf(line->at("itemsMinor"))},
                    .reference = read.text("reference"),
                    .merchantReference = {},
                    .status = *status,
                    .declineCode = read.text("declineCode"),
                    .bookedMinor = read.number("bookedMinor"),
                    .twice = read.flag("twice"),
                    .bookedAtUs = read.number("bookedAtUs"),
                    .takenAt = {},
                    .hiddenUntil = {}};
    if (entry.isOpen())
        entry.untilUs = read.number("untilUs");
    if (line->find("instalments"))
        entry.instalments = read.number("instalments");
    entry.operation.card.isDisputed = line->at("isDisputed").boolean;
    entry.isDebit = line->at("isDebit").boolean;
    if (*kind == BankKind::Withdrawal) {
        entry.operation.destination = read.text("destination");
        entry.returnedAtUs = read.number("returnedAtUs");
    }
    return read.isWhole ? std::optional(std::move(entry)) : std::nullopt;
}

} // namespace

Result<BankJournal> BankJournal::open(const std::filesystem::path& file, BankBooks& books)
{
    const auto failed = [&file](const std::string& why) {
        return Error{ErrorCode::IoFailed, "the bank's books " + file.string() + " cannot be kept: " + why};
    };
    std::uintmax_t whole = 0; // bytes
    std::ifstream in(file, std::ios::binary);
    std::string text;
    for (int line = 1; std::getline(in, text) && !in.eof(); ++line) { // a last one without its end is no whole one
        auto entry = entryOf(text);
        if (!entry || !books.restore(*std::move(entry)))
            return Error{ErrorCode::RequestInvalid, file.string() + ", line " + std::to_string(line)
                                                        + ": no entry of a bank's books; move the file away"};
        whole += text.size() + 1;
    }
    std::error_code error;
    if (in.is_open())
        std::filesystem::resize_file(file, whole, error);
    if (error)
        return failed(error.message());
    std::ofstream out(file, std::ios::binary | std::ios::app);
    if (!out)
        return failed(std::strerror(errno));
    std::filesystem::permissions(file, std::filesystem::perms::owner_read | std::filesystem::perms::owner_write, error);
    return BankJournal(std::move(out));
}

void BankJournal::write(const BankEntry& entry)
{
    if (m_out && !(m_out << lineOf(entry) << '\n' << std::flush))
        spdlog::error("cannot write the bank's records; this entry is lost at its next start");
}

} // namespace tekil::sandbox
