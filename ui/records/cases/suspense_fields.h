// Where move_suspense sends the money: to an account, or to losses.
#pragma once

#include "ui/records/actions/request_fields.h"
#include "ui/toolkit/widgets/inputs/form_dialog.h"

class QComboBox;

namespace tekil::ui {
class AccountPicker;
class Session;
} // namespace tekil::ui

namespace tekil::ui::reconciliation {

class SuspenseFields : public actions::RequestFields {
    Q_OBJECT
public:
    SuspenseFields(Session* session, const QString& currency);

    std::optional<QJsonObject> members() const override;
    void updateTexts() override;

private:
    bool isLoss() const;

    QComboBox* m_target;
    AccountPicker* m_account;
    FormRow *m_targetRow, *m_accountRow;
};

} // namespace tekil::ui::reconciliation
