// The parameters of a report. Errors are marked at their fields.
#pragma once

#include "ui/db/session.h"
#include "ui/reports/report.h"
#include "ui/widgets/inputs/form_dialog.h"

class QLineEdit;

namespace tekil::ui::reports {

class ReportForm : public QWidget {
    Q_OBJECT
public:
    enum class Input : std::uint8_t { Account, FirstDay, LastDay, Zone };

    explicit ReportForm(Session* session);

    void setReport(Report report); // also retranslates
    // Calls `then` if every field is valid. A statement's account is looked up first.
    void submit(std::function<void(const Parameters&)> then);
    QLineEdit* field(Input input) const { return m_fields.at(static_cast<std::size_t>(input)); }
    FormRow* row(Input input) const { return m_rows.at(static_cast<std::size_t>(input)); }

Q_SIGNALS:
    void edited();
    void returnPressed();

private:
    std::optional<Parameters> validate();
    void mark(Input input, const QString& error) const;

    Session* m_session;
    Report m_report = Report::TrialBalance;
    std::array<QLineEdit*, 4> m_fields{};
    std::array<FormRow*, 4> m_rows{};
    quint64 m_lookup = 0;
};

} // namespace tekil::ui::reports
