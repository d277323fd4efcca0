#include "ui/records/suggestions/comparison.h"

#include "ui/records/cases/case_words.h"
#include "ui/records/operation/operation.h"
#include "ui/toolkit/widgets/inputs/controls.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/theme/icons.h"

#include <QPainter>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kComparedRow = 28;
constexpr std::int64_t kSameMomentUs = 5 * 60 * 1'000'000LL;

QString moneyLike(const Proposal& proposal, std::int64_t minor)
{
    return amountText({minor, proposal.amount.exponent, proposal.amount.currency});
}

QVector<ComparedValue> paymentValues(const Proposal& one)
{
    const ComparedValue time = one.eventUs != 0 ? ComparedValue{Comparison::tr("Time"), timeText(one.paymentUs),
                                                                timeText(one.eventUs),
                                                                std::abs(one.eventUs - one.paymentUs) <= kSameMomentUs}
                                                : ComparedValue{Comparison::tr("Date"), formatter().date(one.paymentUs),
                                                                dayWord(one.day),
                                                                formatter().date(one.paymentUs) == dayWord(one.day)};
    return {{Comparison::tr("Amount"), moneyLike(one, one.paymentMinor), amountText(one.amount),
             one.paymentMinor == one.amount.minor},
            time,
            {Comparison::tr("Order"), one.invoice, one.orderReference, one.invoice == one.orderReference}};
}

QVector<ComparedValue> payoutValues(const Proposal& one)
{
    std::int64_t sum = 0;
    QStringList days, references;
    for (const ProposedPayout& payout : one.payouts) {
        sum += payout.amountMinor;
        days << dayWord(payout.day);
        references << (payout.reference.isEmpty() ? u"–"_s : payout.reference);
    }
    days.removeDuplicates();
    return {{Comparison::tr("Amount"), moneyLike(one, sum), amountText(one.amount), sum == one.amount.minor},
            {Comparison::tr("Date"), days.join(u", "_s), dayWord(one.day), days == QStringList{dayWord(one.day)}},
            {Comparison::tr("Reference"), references.join(u", "_s), one.reference, references.contains(one.reference)}};
}

} // namespace

void Comparison::setProposal(const Proposal& proposal)
{
    const bool isDeposit = proposal.paymentId.isEmpty();
    m_source = isDeposit ? tr("Bank statement, line %1").arg(proposal.physicalLine)
                         : tr("%1, line %2").arg(proposal.provider).arg(proposal.physicalLine);
    m_values = isDeposit ? payoutValues(proposal) : paymentValues(proposal);
    QStringList lines{proposal.fileName};
    for (const ComparedValue& value : std::as_const(m_values))
        lines << tr("%1: %2 in Tekil, %3 in the file")
                     .arg(value.label, value.ours, value.theirs.isEmpty() ? tr("missing") : value.theirs);
    setAccessibleName(lines.join(u'\n'));
    setToolTip(plainToolTip(accessibleName()));
    setFixedHeight(px(kComparedRow) * static_cast<int>(m_values.size() + 1));
    update();
}

void Comparison::paintEvent(QPaintEvent* /*event*/)
{
    const Tokens& t = tokensFor(this);
    QPainter painter(this);
    const int ours = px(104), end = width() - px(36), theirs = (ours + end) / 2 - px(4);
    QRect row(0, 0, width(), px(kComparedRow));
    const auto write = [&](int from, int to, const QString& text, const QColor& color, QFont::Weight weight) {
        painter.setFont(faceFont(Face::Second, weight));
        painter.setPen(color);
        painter.drawText(QPoint(from, baselineOf(row)),
                         painter.fontMetrics().elidedText(text, Qt::ElideMiddle, to - from - px(4)));
    };
    painter.fillRect(row, t.sunken);
    drawHairline(painter, row, Qt::BottomEdge, t.lineStrong);
    write(ours, theirs, u"Tekil"_s, t.ink2, QFont::Medium);
    write(theirs, width() - px(12), m_source, t.ink2, QFont::Medium);
    for (const ComparedValue& value : std::as_const(m_values)) {
        row.translate(0, row.height());
        drawHairline(painter, row, Qt::BottomEdge, t.line);
        write(px(16), ours, value.label, t.ink3, QFont::Normal);
        write(ours, theirs, value.ours, t.ink, QFont::Normal);
        if (value.theirs.isEmpty())
            write(theirs, end, tr("missing"), t.warning, QFont::DemiBold);
        else
            write(theirs, end, value.theirs, t.ink, QFont::Normal);
        if (value.agrees)
            drawIcon(painter, QRect(end + px(6), row.center().y() - px(7), px(14), px(14)), Icon::Check, t.completed);
    }
}

} // namespace tekil::ui::reconciliation
