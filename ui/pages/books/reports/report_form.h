// The parameters of a report: its days, in the business time zone, a period report's owner and a statement's account.
#pragma once

#include "ui/pages/books/reports/report.h"
#include "ui/records/days/account_picker.h"
#include "ui/records/days/period_picker.h"
#include "ui/toolkit/db/session.h"
#include "ui/toolkit/widgets/inputs/form_dialog.h"

class QComboBox;

namespace tekil::ui::reports {

class ReportForm : public QWidget {
    Q_OBJECT
public:
    explicit ReportForm(Session* session);

    void setReport(Report report);
    // Calls `then` if every field is valid. The owners of a period report are looked up first.
    void submit(std::function<void(const Parameters&)> then);
    PeriodPicker* period() const { return m_period; }
    QString ownerKey() const { return m_ownerKey; } // see Owner::key
    void chooseAccount(const QString& number);
    void chooseOwner(const QString& key);
    QComboBox* ownerField() const { return m_owner; }
    AccountPicker* accountField() const { return m_account; }
    FormRow* periodRow() const { return m_periodRow; }
    FormRow* accountRow() const { return m_accountRow; }

Q_SIGNALS:
    void changed();

private:
    void submitWithOwner(const Parameters& given, std::function<void(const Parameters&)> then);
    void showOwners(const Rows& rows);

    Session* m_session;
    PeriodPicker* m_period;
    QComboBox* m_owner;
    AccountPicker* m_account;
    FormRow *m_periodRow, *m_ownerRow, *m_accountRow;
    QVector<Owner> m_owners;
    QString m_ownerKey;
    Report m_report = Report::Period;
    quint64 m_lookup = 0;
};

} // namespace tekil::ui::reports
