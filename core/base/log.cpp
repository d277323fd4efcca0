#include "core/base/log.h"

#include "core/base/json.h"

#include <spdlog/pattern_formatter.h>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <array>
#include <bit>
#include <utility>
#include <vector>

namespace tekil::logging {

namespace {

constexpr std::array<std::pair<std::string_view, spdlog::level::level_enum>, 5> kLevels{
    {{"debug", spdlog::level::debug},
     {"info", spdlog::level::info},
     {"warning", spdlog::level::warn},
     {"error", spdlog::level::err},
     {"critical", spdlog::level::critical}}};

spdlog::level::level_enum spdlogLevel(Level level)
{
    return kLevels.at(static_cast<std::size_t>(level)).second;
}

// The fields of the line that this thread is writing. They bypass its text, so no text can pose as a field.
const Fields*& currentFields()
{
    thread_local const Fields* fields = nullptr;
    return fields;
}

// The bytes of the first character, or 0 if it is invalid UTF-8 or could end, hide or reorder a line.
std::size_t printableLength(std::string_view text)
{
    const auto first = static_cast<unsigned char>(text.front());
    if (first < 0x80)
        return first >= ' ' && first != 0x7f ? 1 : 0;
    const auto length = static_cast<std::size_t>(std::countl_one(first));
    if (length < 2 || length > 4 || length > text.size())
        return 0;
    std::uint32_t code = first & (0x7fU >> length);
    for (const char each : text.substr(1, length - 1)) {
        if ((static_cast<unsigned char>(each) & 0xc0U) != 0x80)
            return 0;
        code = (code << 6U) | (static_cast<unsigned char>(each) & 0x3fU);
    }
    constexpr std::array<std::uint32_t, 3> kLowest{0xa0, 0x800, 0x1'0000}; // also excludes the C1 controls
    const bool isValid = code >= kLowest.at(length - 2) && code <= 0x10'ffff && (code < 0xd800 || code > 0xdfff);
    const bool affectsLayout = (code >= 0x2028 && code <= 0x202e) || (code >= 0x2066 && code <= 0x2069);
    return isValid && !affectsLayout ? length : 0;
}

// Writes each unprintable byte, and each of `reserved`, as \xNN.
std::string escaped(std::string_view text, std::string_view reserved = {})
{
    std::string out;
    while (!text.empty()) {
        const std::size_t length = reserved.find(text.front()) == std::string_view::npos ? printableLength(text) : 0;
        if (length > 0)
            out += text.substr(0, length);
        else
            out += fmt::format("\\x{:02x}", static_cast<unsigned char>(text.front()));
        text.remove_prefix(std::max<std::size_t>(length, 1));
    }
    return out;
}

std::vector<std::pair<std::string_view, std::string>> namedValues(const Fields& fields)
{
    std::vector<std::pair<std::string_view, std::string>> values{
        {"request", std::string(fields.request)},
        {"client", std::string(fields.client)},
        {"merchant", std::string(fields.merchant)},
        {"key", std::string(fields.key)},
        {"operation", fields.operation.isNil() ? "" : fields.operation.text()},
        {"provider", std::string(fields.provider)},
        {"status", fields.status == 0 ? "" : std::to_string(fields.status)},
        {"alarm", std::string(fields.alarm)},
        {"subject", std::string(fields.subject)}};
    std::erase_if(values, [](const auto& each) { return each.second.empty(); });
    return values;
}

std::string asText(std::string_view text, const Fields& fields)
{
    std::string line = escaped(text, "|");
    std::string_view separator = " | ";
    for (const auto& [name, value] : namedValues(fields))
        line += fmt::format("{}{}={}", std::exchange(separator, " "), name, escaped(value, " |=\"\\"));
    return line;
}

std::string asJsonMembers(std::string_view text, const Fields& fields)
{
    std::string members = "\"text\":" + quoteJson(escaped(text));
    for (const auto& [name, value] : namedValues(fields))
        members += fmt::format(",\"{}\":{}", name, name == "status" ? value : quoteJson(escaped(value)));
    return members;
}

// %* in a pattern: a line's text and fields.
class LineBody : public spdlog::custom_flag_formatter {
public:
    explicit LineBody(Format format) : m_format(format) {}

    void format(const spdlog::details::log_msg& message, const std::tm&, spdlog::memory_buf_t& out) override
    {
        const std::string_view text(message.payload.data(), message.payload.size());
        const Fields fields = currentFields() != nullptr ? *currentFields() : Fields();
        const std::string body = m_format == Format::Json ? asJsonMembers(text, fields) : asText(text, fields);
        out.append(body.data(), body.data() + body.size());
    }
    std::unique_ptr<spdlog::custom_flag_formatter> clone() const override
    {
        return std::make_unique<LineBody>(m_format);
    }

private:
    Format m_format;
};

} // namespace

std::optional<Level> levelFromName(std::string_view name)
{
    for (std::size_t index = 0; index < kLevels.size(); ++index)
        if (kLevels.at(index).first == name)
            return static_cast<Level>(index);
    return std::nullopt;
}

void configure(spdlog::logger& logger, Format format, Level level)
{
    auto formatter = std::make_unique<spdlog::pattern_formatter>(spdlog::pattern_time_type::utc);
    formatter->add_flag<LineBody>('*', format)
        .set_pattern(format == Format::Json ? R"({"at":"%Y-%m-%dT%H:%M:%S.%eZ","level":"%l","pid":%P,%*})"
                                            : "%Y-%m-%dT%H:%M:%S.%eZ %l %*");
    logger.set_formatter(std::move(formatter));
    logger.set_level(spdlogLevel(level));
}

void write(Level level, std::string_view text, const Fields& fields)
{
    currentFields() = &fields;
    spdlog::log(spdlogLevel(level), "{}", text);
    currentFields() = nullptr;
}

bool Limit::admits(const std::string& kind, Level level, std::chrono::steady_clock::time_point now)
{
    std::unique_lock lock(m_mutex);
    Window& window = m_windows[kind];
    if (now >= window.end)
        window = {.end = now + std::chrono::minutes(1)};
    const int count = ++window.count;
    lock.unlock();
    if (count == kLinesPerMinute + 1)
        write(level, "further " + kind + " are not logged for up to a minute");
    return count <= kLinesPerMinute;
}

} // namespace tekil::logging
