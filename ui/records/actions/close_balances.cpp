#include "ui/records/actions/close_balances.h"

#include <QBoxLayout>

#include <algorithm>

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
    const RecordModel* model = m_balances->model();
    QVector<Fact> facts;
    for (int row = 0; row < model->rowCount(); ++row) {
        if (model->rank(row) != RowRank::Heading)
            continue;
        const auto amount = [model, row](const QString& column) {
            return model->data(model->index(row, model->columnOf(column)), Qt::DisplayRole).toString();
        };
        facts << Fact{tr("Total in %1", "a currency").arg(model->recordId(row)),
                      tr("Debit %1, credit %2").arg(amount(u"debit"_s), amount(u"credit"_s)), true};
    }
    m_title->setText(tr("Trial balance"));
    m_totals->setFacts(facts);
    m_balances->setFixedHeight(px(28) * (std::clamp(model->rowCount(), 3, 10) + 1) + px(8));
}

} // namespace tekil::ui::actions
