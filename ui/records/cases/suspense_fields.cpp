#include "ui/records/cases/suspense_fields.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QLineEdit>
#include <QRegularExpressionValidator>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

SuspenseFields::SuspenseFields()
    : m_target(new QComboBox), m_account(new QLineEdit), m_targetRow(new FormRow({}, m_target)),
      m_accountRow(new FormRow({}, m_account))
{
    m_target->addItems({QString(), QString()});
    m_account->setFixedHeight(px(32));
    m_account->setValidator(new QRegularExpressionValidator(QRegularExpression(u"[0-9]{1,15}"_s), this));
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(px(12));
    row->addWidget(m_targetRow, 1, Qt::AlignTop);
    row->addWidget(m_accountRow, 1, Qt::AlignTop);
    connect(m_target, &QComboBox::currentIndexChanged, this, &RequestFields::changed);
    connect(m_account, &QLineEdit::textChanged, this, &RequestFields::changed);
}

bool SuspenseFields::isLoss() const
{
    return m_target->currentIndex() == 1;
}

std::optional<QJsonObject> SuspenseFields::members() const
{
    if (isLoss())
        return QJsonObject();
    if (m_account->text().isEmpty())
        return std::nullopt;
    return QJsonObject{{u"accountId"_s, m_account->text().toLongLong()}};
}

void SuspenseFields::updateTexts()
{
    m_targetRow->setLabel(tr("Move to"));
    m_target->setItemText(0, tr("An account"));
    m_target->setItemText(1, tr("Losses"));
    m_accountRow->setLabel(tr("Account number"));
    m_accountRow->setEnabled(!isLoss());
}

} // namespace tekil::ui::reconciliation
