// The parameters of a report: its days, in the business time zone, and a statement's account.
#pragma once

#include "ui/pages/books/reports/report.h"
#include "ui/records/days/period_picker.h"
#include "ui/toolkit/db/session.h"
#include "ui/toolkit/widgets/inputs/form_dialog.h"

class QLineEdit;

namespace tekil::ui::reports {

class ReportForm : public QWidget {
    Q_OBJECT
public:
    explicit ReportForm(Session* session);

    void setReport(Report report);
    // Calls `then` if every field is valid. A statement's account is looked up first.
    void submit(std::function<void(const Parameters&)> then);
    PeriodPicker* period() const { return m_period; }
    QLineEdit* accountField() const { return m_account; }
    FormRow* periodRow() const { return m_periodRow; }
    FormRow* accountRow() const { return m_accountRow; }

Q_SIGNALS:
    void changed();

private:
    Session* m_session;
    PeriodPicker* m_period;
    QLineEdit* m_account;
    FormRow *m_periodRow, *m_accountRow;
    Report m_report = Report::TrialBalance;
    quint64 m_lookup = 0;
};

} // namespace tekil::ui::reports
