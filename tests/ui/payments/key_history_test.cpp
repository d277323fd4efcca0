// The key history in a narrow inspector.
#include "tests/support/test_main.h"
#include "tests/support/ui_contrast.h"
#include "tests/support/ui_misread.h"
#include "ui/records/payments/payment_timeline.h"
#include "ui/shell/appearance.h"

using namespace tekil::test;
using namespace tekil::ui;
using namespace tekil::ui::payments;
using namespace Qt::Literals::StringLiterals;

class KeyHistoryTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init() { applyAppearance(Language::English); }

    void consecutiveRetriesFoldIntoOneRow()
    {
        PaymentRecord record{};
        for (const QString& kind : {u"duplicate"_s, u"duplicate"_s, u"duplicate"_s, u"mismatch"_s, u"duplicate"_s})
            record.events.append({kind, {{u"times"_s, 2}}, record.events.size() * 1'000'000, {}, {}});
        const QVector<TimelineEvent> rows = timelineOf(record, TimelineKind::History);
        QCOMPARE(rows.size(), 3);
        QCOMPARE(rows.front().note, u"6×"_s);
        QVERIFY(rows.front().details.endsWith(u":02.000"_s));
        QCOMPARE(rows.last().note, u"2×"_s);
    }

    void longDetailsWrapWithoutOverprinting()
    {
        PaymentRecord record{};
        record.key = QString(255, u'k');
        const QString request = u"3242341d-a794-46d4-8cbd-f5acb489f6b8"_s;
        record.events = {
            {u"claimed"_s, {}, 1, {}, {}},
            {u"no_answer"_s, {{u"requestId"_s, request}, {u"kind"_s, u"resolve_not_charged"_s}}, 2, {}, {}}};
        Timeline timeline;
        timeline.setEvents(
            {timelineOf(record, TimelineKind::History).front(), timelineOf(record, TimelineKind::Raw).back()});
        timeline.resize(368, timeline.heightForWidth(368));
        timeline.show();
        QCOMPARE(misreadTexts(timeline), QStringList());
        QVector<PaintedText> texts = textsPaintedBy(timeline);
        std::ranges::stable_sort(texts, {}, [](const PaintedText& text) { return text.letters.top(); });
        QString painted;
        for (const PaintedText& text : texts) {
            QVERIFY2(QRectF(timeline.rect()).adjusted(-1, 0, 1, 0).contains(text.letters), qPrintable(text.text));
            painted += text.text;
        }
        for (const QString& whole : {record.key, request, u"No response"_s})
            QVERIFY2(painted.contains(whole), qPrintable(whole));
    }
};

TEKIL_TEST(KeyHistoryTest)

#include "key_history_test.moc"
