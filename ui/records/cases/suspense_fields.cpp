#include "ui/records/cases/suspense_fields.h"

#include "ui/records/days/account_picker.h"

#include <QBoxLayout>
#include <QComboBox>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

SuspenseFields::SuspenseFields(Session* session, const QString& currency)
    : m_target(new QComboBox), m_account(new AccountPicker(session, AccountPicker::Scope::Holders)),
      m_targetRow(new FormRow({}, m_target)), m_accountRow(new FormRow({}, m_account))
{
    m_target->addItems({QString(), QString()});
    m_account->setCurrency(currency);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(px(12));
    row->addWidget(m_targetRow, 1, Qt::AlignTop);
    row->addWidget(m_accountRow, 2, Qt::AlignTop);
    connect(m_target, &QComboBox::currentIndexChanged, this, &RequestFields::changed);
    connect(m_account, &AccountPicker::accountChanged, this, &RequestFields::changed);
}

bool SuspenseFields::isLoss() const
{
    return m_target->currentIndex() == 1;
}

std::optional<QJsonObject> SuspenseFields::members() const
{
    if (isLoss())
        return QJsonObject();
    if (m_account->number() == 0)
        return std::nullopt;
    return QJsonObject{{u"accountId"_s, m_account->number()}};
}

void SuspenseFields::updateTexts()
{
    m_targetRow->setLabel(tr("Move to"));
    m_target->setItemText(0, tr("An account"));
    m_target->setItemText(1, tr("Losses"));
    m_accountRow->setLabel(tr("Account"));
    m_accountRow->setEnabled(!isLoss());
}

} // namespace tekil::ui::reconciliation
