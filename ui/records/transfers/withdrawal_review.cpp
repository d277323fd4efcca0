#include "ui/records/transfers/withdrawal_review.h"

#include "sql_console.h"
#include "ui/records/transfers/movement_text.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>

namespace tekil::ui::transfers {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kRecentWithdrawals = 10;

struct ReviewText {
    Q_DECLARE_TR_FUNCTIONS(WithdrawalReview)
};

QString destinationHistory(const WithdrawalReview& review)
{
    const QString paid = review.timesPaid == 0
                             ? ReviewText::tr("Never")
                             : ReviewText::tr("%1×, first on %2")
                                   .arg(formatter().count(review.timesPaid), formatter().date(review.firstPaidUs));
    return review.timesReturned == 0
               ? paid
               : ReviewText::tr("%1; returned %2×").arg(paid, formatter().count(review.timesReturned));
}

} // namespace

QVector<Query> reviewQueries(const QString& requestId)
{
    const QVector<std::pair<QString, QVariant>> id{{u":request_id"_s, requestId}};
    return {operationList().where(u"withdrawal"_s, {}).where(u"of_request"_s, id).value(u":limit"_s, 1).build(),
            statement(sql::console::transfers::review, id),
            operationList()
                .where(u"withdrawal"_s, {})
                .where(u"beside_request"_s, id)
                .order(u"newest"_s)
                .value(u":limit"_s, kRecentWithdrawals)
                .build()};
}

std::optional<WithdrawalReview> reviewOf(const QVector<Rows>& results)
{
    if (results.at(0).isEmpty() || results.at(1).isEmpty())
        return std::nullopt;
    const Row& row = results.at(1).front();
    const auto limit = [&row](int field) { return row.isNull(field) ? std::nullopt : std::optional(row.int64(field)); };
    WithdrawalReview review{.withdrawal = operationOf(jsonOf(results.at(0).front().text(1))),
                            .timesPaid = row.int64(0),
                            .firstPaidUs = row.int64Or(1, 0),
                            .timesReturned = row.int64(2),
                            .availableMinor = row.int64(3),
                            .reservedMinor = row.int64(4),
                            .dailyUseMinor = row.int64(7),
                            .thresholdMinor = limit(5),
                            .dailyLimitMinor = limit(6)};
    for (const Row& other : results.at(2))
        review.recent << operationOf(jsonOf(other.text(1)));
    return review;
}

QVector<Fact> reviewFacts(const WithdrawalReview& review)
{
    const Operation& withdrawal = review.withdrawal;
    const auto money = [&withdrawal](std::optional<std::int64_t> minor) {
        return minor ? amountText({*minor, withdrawal.exponent, withdrawal.currency}) : ReviewText::tr("No limit");
    };
    QVector<Fact> facts{
        {ReviewText::tr("Destination"), destinationText(withdrawal), true, !withdrawal.destination.isEmpty()},
        {ReviewText::tr("Paid there before"), destinationHistory(review)},
        {ReviewText::tr("Account %1 now").arg(withdrawal.accountId),
         ReviewText::tr("%1 available, %2 reserved").arg(money(review.availableMinor), money(review.reservedMinor))},
        {ReviewText::tr("Approval above"), money(review.thresholdMinor)},
        {ReviewText::tr("Daily limit"), money(review.dailyLimitMinor)},
        {ReviewText::tr("Daily limit used"), money(review.dailyUseMinor)}};
    if (!withdrawal.description.isEmpty())
        facts << Fact{ReviewText::tr("Description"), withdrawal.description};
    return facts;
}

QVector<Fact> recentFacts(const WithdrawalReview& review)
{
    QVector<Fact> facts;
    for (const Operation& other : review.recent)
        facts << Fact{
            timeText(other.createdUs),
            QStringList{amountText(other.amount()), statusWord(other.shownStatus).word, destinationText(other)}.join(
                u" · "_s)};
    if (facts.isEmpty())
        facts << Fact{ReviewText::tr("None"), {}};
    return facts;
}

} // namespace tekil::ui::transfers
