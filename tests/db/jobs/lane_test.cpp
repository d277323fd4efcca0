// How a lane fills its batches, and what it does with items that meet a lock.
#include "core/jobs/chore_lane.h"
#include "tests/support/cluster.h"
#include "tests/support/test_main.h"

#include <future>

using namespace std::chrono_literals;
using namespace std::string_literals;
using namespace tekil;

class LaneTest : public QObject {
    Q_OBJECT

    static std::string textOf(const std::vector<jobs::Waiting<char>>& batch)
    {
        std::string text;
        for (const auto& waiting : batch)
            text += waiting.item;
        return text;
    }

private Q_SLOTS:
    void ownersAndKindsGetEqualShares()
    {
        std::deque<jobs::Waiting<char>> queue(20, {'a', {.owner = 1}});
        queue.push_back({'b', {.owner = 2}});
        queue.push_back({'c', {.owner = 1, .kind = 1}});
        QCOMPARE(textOf(takeFairly(queue, 4, 1s)), "aabc"s);
    }

    void bulkItemsKeepABatchShortOnlyBesideOthers()
    {
        std::deque<jobs::Waiting<char>> queue(20, {'r', {.kind = 1, .isBulk = true}});
        queue.push_back({'c'});
        QCOMPARE(textOf(takeFairly(queue, 100, 1s, true)), "rrrrrrrrc"s);
        QCOMPARE(textOf(takeFairly(queue, 100, 1s, false)), std::string(12, 'r'));
    }

    void aBatchHoldsOneItemOfASubject()
    {
        std::deque<jobs::Waiting<char>> queue{{'a', {.subject = 7}}, {'b', {.subject = 7}}, {'c', {.subject = 8}}};
        QCOMPARE(textOf(takeFairly(queue, 10, 1s)), "ac"s);
        QVERIFY(queue.front().due == 1s);
        QCOMPARE(textOf(takeFairly(queue, 10, 1s)), "b"s);
    }

    void lockedAndBadItemsHoldNobodyBackAndEachOtherRunsOnce()
    {
        static constexpr sql::Statement kCount{
            "test.count", "-- parameters: id[]\nupdate tekil.tally set n = n + id / id where id = any ($1::int[])"};
        const test::TestDatabase database;
        database.sql("create table tekil.tally as select id, 0 as n from generate_series(0, 40) id; grant all on "
                     "tekil.tally to tekil_engine");
        auto holder = db::Connection::open(database.dsn());
        QVERIFY(holder && holder->exec("begin; select from tekil.tally where id in (3, 17) for update"));
        std::atomic<int> done = 0, failed = 0;
        const auto count = [&done](auto&&...) {
            ++done;
            return Result<void>();
        };
        std::promise<void> queued;
        const auto gate = [ready = queued.get_future().share()] {
            ready.wait();
            return Result<void>();
        };
        jobs::ChoreLane lane({.name = "test", .dsn = database.dsn()}, &jobs::Chore::placement, gate);
        for (int id = 40; id >= 0; --id)
            std::ignore = lane.push({.failed = [&failed](const Error&) { ++failed; },
                                     .query = {&kCount, db::Arguments().set("id", id), db::Mode::Writes, count},
                                     .placement = {.owner = id % 3}});
        queued.set_value();
        QTRY_VERIFY_WITH_TIMEOUT(done + failed >= 39, 60'000);
        QVERIFY(holder->exec("commit"));
        QTRY_COMPARE_WITH_TIMEOUT(done + failed, 41, 60'000);
        QCOMPARE(database.sql("select string_agg(id::text, ' ') from tekil.tally where n <> 1"), "0"s);
    }
};

TEKIL_TEST(LaneTest)

#include "lane_test.moc"
