// From a mapping to a profile's text, without a window.
#include "tests/support/test_main.h"
#include "ui/pages/books/reconciliation/mapping/mapping_rules.h"
#include "ui/pages/books/reconciliation/mapping/profile_draft.h"
#include "ui/pages/books/reconciliation/mapping/toml_writer.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace tekil::ui::reconciliation;
using namespace Qt::Literals::StringLiterals;

namespace {

Mapping simpleMapping()
{
    Mapping mapping;
    mapping.columns = {{u"Day"_s, u"Day"_s, u"event_at"_s}, {u"Sum"_s, u"Sum"_s, u"gross"_s}};
    mapping.columns[0].datePatterns = {u"dd/MM/yyyy HH:mm"_s};
    mapping.kind = u"settlement"_s;
    mapping.sign = u"signed"_s;
    mapping.currency = u"EUR"_s;
    mapping.decimal = u"."_s;
    mapping.dateOrder = u"month"_s;
    return mapping;
}

QStringList wordsOf(const QJsonValue& list)
{
    return list.toVariant().toStringList();
}

} // namespace

class ProfileDraftTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void anyTextIsEscaped()
    {
        const QJsonObject settings{{u"b"_s, QJsonArray{u"x\"]\nsign = \\\x7f"_s, u"İş"_s}},
                                   {u"a"_s, QJsonObject{{u"₺.x"_s, true}, {u"n"_s, 3}}},
                                   {u"c"_s, QJsonArray{QJsonObject{{u"none"_s, QJsonArray()}}}}};
        QCOMPARE(tomlOf(settings), u"b = [\"x\\\"]\\u000asign = \\\\\\u007f\", \"İş\"]\n"
                                   "\n[a]\nn = 3\n\"₺.x\" = true\n\n[[c]]\nnone = []\n"_s);
    }

    void choicesBecomeProfileKeys()
    {
        Mapping mapping = simpleMapping();
        QVERIFY(tomlOf(draftOf(mapping)).contains(u"ignore = []\n"_s));
        mapping.columns << MappedColumn{u"Note*"_s, u"Note*"_s, u"ignore"_s};
        const QJsonObject draft = draftOf(mapping);
        QCOMPARE(wordsOf(draft[u"ignore"]), QStringList{u"Note"_s}); // not a prefix
        QCOMPARE(wordsOf(draft[u"dates"]), QStringList{u"MM/dd/yyyy HH:mm"_s});
        QCOMPARE(wordsOf(draft[u"columns"][u"required"]), QStringList({u"event_at"_s, u"gross"_s}));
        QCOMPARE(draft[u"kinds"][u"other"].toString(), u"sale"_s);
    }

    void theNextVersionKeepsWhatThisFileDoesNotShow()
    {
        Mapping mapping = simpleMapping();
        mapping.baseVersion = 2;
        mapping.base = QJsonDocument::fromJson(R"({"cut_off": "23:00", "booked_words": ["AÇIK", "Paid"],
            "dates": "dd/MM/yyyy", "ignore": ["state"], "columns": {"net": "Sum", "fees": "Cost"}})")
                           .object();
        mapping.columns << MappedColumn{
            u"State"_s, u"State"_s, u"status"_s, {{u"açık"_s, 1, {{u"status"_s, u"pending"_s}}}}};
        const QJsonObject draft = draftOf(mapping);
        QCOMPARE(draft[u"cut_off"].toString(), u"23:00"_s);
        QCOMPARE(wordsOf(draft[u"booked_words"]), QStringList{u"Paid"_s});
        QCOMPARE(wordsOf(draft[u"pending_words"]), QStringList{u"açık"_s});
        QCOMPARE(wordsOf(draft[u"dates"]), QStringList{u"MM/dd/yyyy HH:mm"_s});
        QCOMPARE(wordsOf(draft[u"ignore"]), QStringList());
        QCOMPARE(draft[u"columns"].toObject().keys(),
                 QStringList({u"event_at"_s, u"fees"_s, u"gross"_s, u"required"_s, u"status"_s}));
    }

    void contradictoryChoicesAreGaps()
    {
        Mapping mapping = simpleMapping();
        QVERIFY(gapsOf(mapping).isEmpty());
        mapping.columns << MappedColumn{u"Total"_s, u"Total"_s, u"gross"_s};
        QCOMPARE(gapsOf(mapping).size(), 2);
        mapping.columns.back().role = u"status"_s;
        mapping.columns.back().hasMoreValues = true;
        QCOMPARE(gapsOf(mapping).value(0).column, 2);
        mapping.columns.pop_back();
        mapping.sign = u"letter"_s;
        QCOMPARE(gapsOf(mapping).value(0).place, MappingGap::Place::Sign);
    }
};

TEKIL_TEST(ProfileDraftTest)

#include "profile_draft_test.moc"
