#include "ui/reports/report_form.h"

#include "sql_console.h"
#include "ui/db/list_query.h"
#include "ui/db/problem.h"
#include "ui/widgets/text/day.h"
#include "ui/widgets/text/format.h"

#include <QBoxLayout>
#include <QLineEdit>

namespace tekil::ui::reports {

using namespace Qt::Literals::StringLiterals;

ReportForm::ReportForm(Session* session) : m_session(session)
{
    auto* line = new QHBoxLayout(this);
    line->setContentsMargins(px(16), px(12), px(16), px(4));
    line->setSpacing(px(12));
    for (std::size_t i = 0; i < m_fields.size(); ++i) {
        m_fields.at(i) = new QLineEdit;
        m_rows.at(i) = new FormRow({}, m_fields.at(i));
        m_rows.at(i)->setMaximumWidth(px(220));
        line->addWidget(m_rows.at(i), 1, Qt::AlignTop);
        connect(m_fields.at(i), &QLineEdit::returnPressed, this, &ReportForm::returnPressed);
        connect(m_fields.at(i), &QLineEdit::textEdited, this, [this, i] {
            m_session->cancel(m_lookup);
            m_rows.at(i)->setNote(FieldNote::Kind::Plain, {});
            Q_EMIT edited();
        });
    }
    line->addStretch();
    const std::int64_t now = session->serverNowUs();
    const QDate today = dayAt(now, formatter().zone());
    field(Input::FirstDay)->setText(formatter().date(dayStartUs(today.addDays(1 - today.day()), formatter().zone())));
    field(Input::LastDay)->setText(formatter().date(now));
    field(Input::Zone)->setText(QString::fromUtf8(formatter().zone().id()));
}

void ReportForm::setReport(Report report)
{
    m_report = report;
    m_session->cancel(m_lookup);
    const std::array labels{tr("Account number"), tr("From"), report == Report::TrialBalance ? tr("As of") : tr("To"),
                            tr("Time zone")};
    for (std::size_t i = 0; i < labels.size(); ++i) {
        m_rows.at(i)->setLabel(labels.at(i));
        m_rows.at(i)->setNote(FieldNote::Kind::Plain, {});
        m_fields.at(i)->setAccessibleName(labels.at(i));
    }
    row(Input::Account)->setVisible(report == Report::Statement);
    row(Input::FirstDay)->setVisible(report != Report::TrialBalance);
}

void ReportForm::mark(Input input, const QString& error) const
{
    row(input)->setNote(FieldNote::Kind::Wrong, error);
    field(input)->setFocus();
}

// From the last field to the first, so that the first invalid one gets the focus.
std::optional<Parameters> ReportForm::validate()
{
    for (FormRow* each : m_rows)
        each->setNote(FieldNote::Kind::Plain, {});
    bool isValid = true;
    const auto require = [&](Input input, bool holds, const QString& error) {
        if (holds || row(input)->isHidden())
            return;
        mark(input, error);
        isValid = false;
    };
    const QByteArray zoneId = field(Input::Zone)->text().trimmed().toUtf8();
    const bool isZone = zoneId == formatter().zone().id() || QTimeZone::isTimeZoneIdAvailable(zoneId);
    require(Input::Zone, isZone, tr("Enter a time zone such as Europe/Istanbul or UTC."));
    const QTimeZone zone = isZone ? QTimeZone(zoneId) : formatter().zone();
    const std::int64_t now = m_session->serverNowUs();
    const QDate today = dayAt(now, zone);
    const Parameters parameters{parseDay(field(Input::FirstDay)->text(), today),
                                parseDay(field(Input::LastDay)->text(), today), zone,
                                field(Input::Account)->text().trimmed().toLongLong()};
    const QString noDate = tr("Enter a date such as %1.").arg(formatter().date(now));
    const auto isDay = [](QDate day) { return day.year() >= 1970; }; // bounds the number of days in a report
    require(Input::LastDay, isDay(parameters.lastDay), noDate);
    require(Input::LastDay, parameters.lastDay <= today, tr("The date cannot be in the future."));
    require(Input::FirstDay, isDay(parameters.firstDay), noDate);
    require(Input::FirstDay, !parameters.lastDay.isValid() || parameters.firstDay <= parameters.lastDay,
            tr("The start date cannot be after the end date."));
    require(Input::Account, parameters.accountId > 0, tr("Enter a number from the Accounts page."));
    return isValid ? std::optional(parameters) : std::nullopt;
}

void ReportForm::submit(std::function<void(const Parameters&)> then)
{
    m_session->cancel(m_lookup);
    const std::optional<Parameters> valid = validate();
    if (!valid)
        return;
    if (m_report != Report::Statement)
        return then(*valid);
    const Query query = statement(sql::console::reports::account, {{u":account_id"_s, qint64{valid->accountId}}});
    const auto received = [this, given = *valid, then = std::move(then)](const Answer& answer) {
        if (answer.error)
            return mark(Input::Account, problemOf(*answer.error).what);
        if (answer.rows.front().isEmpty())
            return mark(Input::Account, tr("Account %1 does not exist.").arg(given.accountId));
        Parameters parameters = given;
        parameters.accountName = accountName(answer.rows.front().front());
        row(Input::Account)->setNote(FieldNote::Kind::Understood, parameters.accountName);
        then(parameters);
    };
    m_lookup = m_session->ask(Lane::Inspector, {query}, this, received);
}

} // namespace tekil::ui::reports
