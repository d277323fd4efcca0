// The log's format: no text can add a line or a field, and a flood is cut off.
#include "core/base/json.h"
#include "core/base/log.h"
#include "tests/support/test_main.h"

#include <QTest>
#include <spdlog/sinks/ostream_sink.h>
#include <spdlog/spdlog.h>

#include <sstream>

using namespace tekil;
using namespace std::string_literals;

class LogTest : public QObject {
    Q_OBJECT

    std::ostringstream m_out;
    std::shared_ptr<spdlog::logger> m_usual;

    void capture(logging::Format format, logging::Level level = logging::Level::Info)
    {
        m_out.str("");
        spdlog::set_default_logger(
            std::make_shared<spdlog::logger>("test", std::make_shared<spdlog::sinks::ostream_sink_mt>(m_out)));
        logging::configure(*spdlog::default_logger(), format, level);
    }
    std::string afterTheTime() const { return m_out.str().substr(m_out.str().find(' ') + 1); }

private Q_SLOTS:
    void initTestCase() { m_usual = spdlog::default_logger(); }
    void cleanup() { spdlog::set_default_logger(m_usual); }

    void bothFormatsHaveTheFieldsThatAreSet()
    {
        const Uuid id = Uuid::next();
        const logging::Fields fields{.merchant = "shop", .key = "order 1", .operation = id, .status = 502};
        capture(logging::Format::Text);
        logging::write(logging::Level::Warning, "ödeme {}", fields);
        QCOMPARE(afterTheTime(),
                 "warning ödeme {} | merchant=shop key=order\\x201 operation=" + id.text() + " status=502\n");

        capture(logging::Format::Json);
        logging::write(logging::Level::Warning, "ödeme {}", fields);
        const auto line = parseJson(m_out.str());
        QVERIFY2(line.ok(), m_out.str().c_str());
        QCOMPARE(line->at("level").text + line->at("text").text + line->at("key").text, "warningödeme {}order 1"s);
        QVERIFY(line->at("at").isString() && line->at("pid").isNumber() && line->at("status").isNumber());
        QVERIFY(line->find("client") == nullptr);
    }

    void noTextAddsALineOrAField()
    {
        for (const auto& [hostile, shown] : {std::pair("\n"s, R"(\x0a)"s),
                                             {"\r", R"(\x0d)"},
                                             {"\0"s, R"(\x00)"},
                                             {"\x1b", R"(\x1b)"},
                                             {"\x7f", R"(\x7f)"},
                                             {"\xc2\x85", R"(\xc2\x85)"},
                                             {"\xe2\x80\xa8", R"(\xe2\x80\xa8)"},
                                             {"\xe2\x80\xae", R"(\xe2\x80\xae)"},
                                             {"\xff", R"(\xff)"},
                                             {"\xc0\x8a", R"(\xc0\x8a)"},
                                             {"\xed\xa0\x80", R"(\xed\xa0\x80)"},
                                             {"\xe2\x82", R"(\xe2\x82)"},
                                             {"|", R"(\x7c)"}}) {
            capture(logging::Format::Text);
            spdlog::default_logger()->log(spdlog::level::info, spdlog::string_view_t(hostile));
            QCOMPARE(afterTheTime(), "info " + shown + "\n");
            capture(logging::Format::Text);
            logging::write(logging::Level::Info, "a", {.key = hostile + " merchant=b"});
            QCOMPARE(afterTheTime(), "info a | key=" + shown + "\\x20merchant\\x3db\n");
            capture(logging::Format::Json);
            logging::write(logging::Level::Info, hostile, {.key = hostile + R"(","merchant":"b)"});
            const auto line = parseJson(m_out.str());
            QVERIFY2(line.ok() && line->find("merchant") == nullptr, shown.c_str());
        }
    }

    void eachLevelHidesThoseBelowIt()
    {
        const std::array names{"debug", "info", "warning", "error", "critical"};
        auto shown = std::ssize(names);
        for (const char* lowest : names) {
            capture(logging::Format::Text, *logging::levelFromName(lowest));
            for (const char* name : names)
                logging::write(*logging::levelFromName(name), name);
            QVERIFY(afterTheTime().starts_with(lowest + " "s + lowest));
            QCOMPARE(std::ranges::count(m_out.str(), '\n'), shown--);
        }
        QVERIFY(!logging::levelFromName("verbose"));
    }

    void theLimitIsForEachKindAndMinute()
    {
        capture(logging::Format::Text);
        logging::Limit limit;
        const auto now = std::chrono::steady_clock::now();
        for (int line = 0; line < 2 * logging::Limit::kLinesPerMinute; ++line)
            QCOMPARE(limit.admits("errors", logging::Level::Info, now), line < logging::Limit::kLinesPerMinute);
        QCOMPARE(afterTheTime(), "info further errors are not logged for up to a minute\n"s);
        QVERIFY(limit.admits("others", logging::Level::Info, now));
        QVERIFY(limit.admits("errors", logging::Level::Info, now + std::chrono::minutes(1)));
    }
};

TEKIL_TEST(LogTest)

#include "log_test.moc"
