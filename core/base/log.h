// The format of the log, and lines that name the merchant, key and operation that they concern. See docs/log.md.
#pragma once

#include "core/base/uuid.h"

#include <spdlog/fwd.h>

#include <chrono>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>

namespace tekil::logging {

enum class Level : std::uint8_t { Debug, Info, Warning, Error, Critical };
std::optional<Level> levelFromName(std::string_view name);

// A line omits the fields that are empty. None may hold a secret or a customer's data.
struct Fields {
    std::string_view request = {}; // the Request-Id
    std::string_view client = {}; // its address
    std::string_view merchant = {}, key = {};
    Uuid operation = {};
    std::string_view provider = {};
    int status = 0; // of an HTTP response
    std::string_view alarm = {}, subject = {};
};

enum class Format : std::uint8_t { Text, Json };

// Every line of this logger is then one line of valid UTF-8, whatever its text and fields contain.
void configure(spdlog::logger& logger, Format format = Format::Text, Level level = Level::Info);

// To the default logger, from any thread.
void write(Level level, std::string_view text, const Fields& fields = {});

// Bounds each kind of line, so that a flood neither fills the disk nor hides another kind. Thread-safe.
class Limit {
public:
    static constexpr int kLinesPerMinute = 60;

    // `kind` is a plural, such as "404 responses". The first refusal of a minute is logged at this level.
    bool admits(const std::string& kind, Level level,
                std::chrono::steady_clock::time_point now = std::chrono::steady_clock::now());

private:
    struct Window {
        std::chrono::steady_clock::time_point end;
        int count = 0;
    };

    std::mutex m_mutex;
    std::map<std::string, Window> m_windows;
};

} // namespace tekil::logging
