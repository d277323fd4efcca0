#include "ui/records/actions/close_balances.h"

#include "ui/toolkit/widgets/text/format.h"

#include <QBoxLayout>

#include <algorithm>
#include <map>

namespace tekil::ui::actions {

using namespace Qt::Literals::StringLiterals;

CloseBalances::CloseBalances(Session* session)
    : m_title(new Label({}, Face::Body, QFont::Bold)), m_totals(new FactsList),
      m_balances(new days::TrialBalanceView(session))
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(px(8));
    column->addWidget(m_title);
    column->addWidget(m_totals);
    column->addWidget(m_balances);
    connect(m_balances, &days::TrialBalanceView::loaded, this, [this] {
        showTotals();
        Q_EMIT loaded();
    });
    showTotals();
    hide();
}

void CloseBalances::showEffect(const QJsonObject& effect, const QString& state)
{
    const QJsonObject close = effect[u"close"_s].toObject();
    setHidden(close.isEmpty());
    if (close.isEmpty())
        return;
    m_balances->showDays(close[u"firstDay"_s].toString(), close[u"lastDay"_s].toString(), state);
    showTotals();
}

void CloseBalances::showTotals()
{
    struct Total {
        std::int64_t debitMinor = 0, creditMinor = 0;
        int exponent = 0;
    };
    const RecordModel* model = m_balances->model();
    std::map<QString, Total> totals;
    for (int row = 0; row < model->rowCount(); ++row) {
        if (!model->recordId(row).front().isDigit()) // bank lines beside the accounts, which have a code
            continue;
        const auto debit = model->raw(row, model->columnOf(u"debit"_s)).value<Amount>();
        Total& total = totals[debit.currency];
        total.debitMinor += debit.minor;
        total.creditMinor += model->raw(row, model->columnOf(u"credit"_s)).value<Amount>().minor;
        total.exponent = debit.exponent;
    }
    QVector<Fact> facts;
    for (const auto& [currency, total] : totals)
        facts << Fact{tr("Total in %1", "a currency").arg(currency),
                      tr("Debit %1, credit %2")
                          .arg(formatter().amount(total.debitMinor, total.exponent),
                               formatter().amount(total.creditMinor, total.exponent)),
                      true};
    m_title->setText(tr("Trial balance"));
    m_totals->setFacts(facts);
    m_balances->setFixedHeight(px(28) * (std::clamp(model->rowCount(), 3, 10) + 1) + px(8));
}

} // namespace tekil::ui::actions
