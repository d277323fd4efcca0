// Files that are put into a watched folder: taken once they are whole, moved aside with a text, and never followed out.
#include "core/reconciliation/import/watched_folder.h"
#include "tests/support/test_main.h"
#include "tests/unit/reconciliation/reading.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>

#include <sys/file.h>
#include <sys/stat.h>

using namespace tekil;
using namespace tekil::reconciliation;
using namespace tekil::test;

namespace {

using Fate = WatchedFolder::Fate;

struct Desk {
    Desk() : folder(directory.path().toStdString(), std::chrono::milliseconds(0)) {}

    std::string at(const std::string& name) const { return directory.path().toStdString() + "/" + name; }
    void put(const std::string& name, const std::string& text) const
    {
        std::ofstream(at(name), std::ios::binary) << text;
    }
    int look()
    {
        const auto taken = folder.look([this](int fd, const std::string& name) {
            std::string text(100, '\0');
            text.resize(static_cast<std::size_t>(std::max<ssize_t>(0, read(fd, text.data(), text.size()))));
            given.push_back(name + "=" + text);
            return WatchedFolder::Outcome{fate, "told"};
        });
        return taken ? *taken : -1;
    }
    QStringList in(const char* place) const
    {
        return QDir(directory.filePath(QString::fromUtf8(place)))
            .entryList(QDir::Files | QDir::System | QDir::Hidden, QDir::Name);
    }

    QTemporaryDir directory;
    WatchedFolder folder;
    Fate fate = Fate::Done;
    std::vector<std::string> given;
};

} // namespace

class WatchedFolderTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void whatIsImportedIsMovedWithAText();
    void onlyWhatHasStoppedGrowingIsTaken();
    void whatIsLeftForLaterStays();
    void aNameThatIsTakenGetsANumber();
    void nothingIsFollowedOutOfTheFolder();
    void aFileThatWasNotMovedComesAgain();
    void onlyOneLooksAtATime();
    void aFolderThatIsNotThereSaysSo();
};

void WatchedFolderTest::whatIsImportedIsMovedWithAText()
{
    Desk desk;
    desk.put("b.csv", "two");
    desk.put("c.csv.part", "unfinished");
    desk.put(".hidden", "x");
    QCOMPARE(desk.look(), 1);
    QCOMPARE(desk.given, (std::vector<std::string>{"b.csv=two"}));
    QCOMPARE(desk.in("done"), (QStringList{QStringLiteral("b.csv"), QStringLiteral("b.csv.result.txt")}));
    QCOMPARE(bytesOf(desk.at("done/b.csv")), std::string("two"));
    QCOMPARE(bytesOf(desk.at("done/b.csv.result.txt")), std::string("told\n"));
    desk.fate = Fate::Refused;
    desk.put("a.csv", "bad");
    QCOMPARE(desk.look(), 1);
    QCOMPARE(bytesOf(desk.at("refused/a.csv")), std::string("bad"));
    QCOMPARE(desk.look(), 0);
    QCOMPARE(desk.in("."), (QStringList{QStringLiteral(".hidden"), QStringLiteral("c.csv.part")}));
}

void WatchedFolderTest::onlyWhatHasStoppedGrowingIsTaken()
{
    Desk desk;
    desk.folder = WatchedFolder(desk.directory.path().toStdString(), std::chrono::milliseconds(300));
    desk.put("a.csv", "one");
    QCOMPARE(desk.look(), 0);
    QTest::qWait(200);
    desk.put("a.csv", "one and two");
    QTest::qWait(200);
    QCOMPARE(desk.look(), 0); // it changed since
    int taken = 0;
    for (int i = 0; i < 100 && taken == 0; ++i) {
        QTest::qWait(50);
        taken = desk.look();
    }
    QCOMPARE(taken, 1);
    QCOMPARE(desk.given, (std::vector<std::string>{"a.csv=one and two"}));
}

void WatchedFolderTest::whatIsLeftForLaterStays()
{
    Desk desk;
    desk.fate = Fate::Later;
    desk.put("a.csv", "one");
    QCOMPARE(desk.look(), 0);
    QCOMPARE(desk.look(), 0);
    QCOMPARE(desk.given.size(), std::size_t(1)); // it is not tried at every look
    QCOMPARE(desk.in("."), QStringList{QStringLiteral("a.csv")});
    desk.fate = Fate::Done;
    desk.put("a.csv", "another"); // is another file
    QCOMPARE(desk.look(), 1);
}

void WatchedFolderTest::aNameThatIsTakenGetsANumber()
{
    Desk desk;
    for (const char* text : {"one", "two", "three"}) {
        desk.put("day.csv", text);
        QCOMPARE(desk.look(), 1);
    }
    QCOMPARE(bytesOf(desk.at("done/day.csv")), std::string("one"));
    QCOMPARE(bytesOf(desk.at("done/day.csv.2")), std::string("two"));
    QCOMPARE(bytesOf(desk.at("done/day.csv.3")), std::string("three"));
    QVERIFY(desk.in("done").contains(QStringLiteral("day.csv.3.result.txt")));
}

void WatchedFolderTest::nothingIsFollowedOutOfTheFolder()
{
    const QTemporaryDir elsewhere;
    const std::string secret = elsewhere.filePath(QStringLiteral("secret")).toStdString();
    std::ofstream(secret) << "secret";
    Desk desk;
    QCOMPARE(symlink(secret.c_str(), desk.at("link.csv").c_str()), 0);
    QCOMPARE(mkfifo(desk.at("pipe.csv").c_str(), 0600), 0);
    QCOMPARE(desk.look(), 2);
    QVERIFY(desk.given.empty());
    QCOMPARE(bytesOf(secret), std::string("secret"));
    QVERIFY(bytesOf(desk.at("refused/link.csv.result.txt")).find("links") != std::string::npos);
    // A link in place of done/ would put files elsewhere.
    Desk other;
    QCOMPARE(symlink(elsewhere.path().toUtf8().constData(), other.at("done").c_str()), 0);
    other.put("a.csv", "one");
    QCOMPARE(other.look(), -1);
    QVERIFY(other.given.empty());
    QCOMPARE(QDir(elsewhere.path()).entryList(QDir::Files).size(), 1);
}

void WatchedFolderTest::aFileThatWasNotMovedComesAgain()
{
    Desk desk;
    desk.put("a.csv", "one");
    QCOMPARE(desk.look(), 1);
    // As after a crash between the import and the move.
    QCOMPARE(rename(desk.at("done/a.csv").c_str(), desk.at("a.csv").c_str()), 0);
    QCOMPARE(desk.look(), 1);
    QCOMPARE(desk.given.size(), std::size_t(2));
    QCOMPARE(bytesOf(desk.at("done/a.csv.2")), std::string("one"));
}

void WatchedFolderTest::onlyOneLooksAtATime()
{
    Desk desk;
    desk.put("a.csv", "one");
    const int other = open(desk.directory.path().toUtf8().constData(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    QCOMPARE(flock(other, LOCK_EX), 0);
    QCOMPARE(desk.look(), 0);
    close(other);
    QCOMPARE(desk.look(), 1);
}

void WatchedFolderTest::aFolderThatIsNotThereSaysSo()
{
    WatchedFolder folder("/nowhere/at/all", std::chrono::milliseconds(0));
    const auto look = folder.look([](int, const std::string&) { return WatchedFolder::Outcome{}; });
    QVERIFY(!look);
    QVERIFY(look.error().detail.find("/nowhere/at/all") != std::string::npos);
}

TEKIL_TEST(WatchedFolderTest)
#include "watched_folder_test.moc"
