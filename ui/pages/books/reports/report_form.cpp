#include "ui/pages/books/reports/report_form.h"

#include "sql_console.h"
#include "ui/records/days/business_day.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/db/problem.h"

#include <QBoxLayout>
#include <QComboBox>

#include <algorithm>

namespace tekil::ui::reports {

using namespace Qt::Literals::StringLiterals;

ReportForm::ReportForm(Session* session)
    : m_session(session), m_period(new PeriodPicker(businessToday(*session))), m_owner(new QComboBox),
      m_account(new AccountPicker(session, AccountPicker::Scope::All)), m_periodRow(new FormRow({}, m_period)),
      m_ownerRow(new FormRow(tr("Provider or merchant"), m_owner)), m_accountRow(new FormRow({}, m_account))
{
    auto* line = new QHBoxLayout(this);
    line->setContentsMargins(px(16), px(12), px(16), px(4));
    line->setSpacing(px(12));
    m_accountRow->setFixedWidth(px(340));
    m_ownerRow->setFixedWidth(px(260));
    m_owner->setAccessibleName(tr("Provider or merchant"));
    line->addWidget(m_periodRow, 0, Qt::AlignTop);
    line->addWidget(m_ownerRow, 0, Qt::AlignTop);
    line->addWidget(m_accountRow, 0, Qt::AlignTop);
    line->addStretch();
    m_period->choose(PeriodPicker::Preset::ThirtyDays);
    connect(m_period, &PeriodPicker::chosen, this, &ReportForm::changed);
    connect(m_period, &PeriodPicker::errorChanged, this, [this](const QString& error) {
        m_periodRow->setNote(error.isEmpty() ? FieldNote::Kind::Plain : FieldNote::Kind::Wrong, error);
    });
    connect(m_owner, &QComboBox::activated, this, [this](int index) {
        m_ownerKey = m_owners.at(index).key();
        Q_EMIT changed();
    });
    connect(m_account, &AccountPicker::accountChanged, this, [this] {
        if (m_report == Report::Statement)
            Q_EMIT changed();
    });
}

void ReportForm::setReport(Report report)
{
    m_report = report;
    m_session->cancel(m_lookup);
    const QString zone = QString::fromUtf8(businessZone(*m_session).id());
    m_periodRow->setLabel(tr("Period") + u" · "_s + zone);
    m_ownerRow->setVisible(report == Report::Period);
    m_accountRow->setLabel(tr("Account"));
    m_accountRow->setVisible(report == Report::Statement);
    m_account->setAccessibleName(tr("Account"));
}

void ReportForm::chooseAccount(const QString& number)
{
    const qint64 id = number.toLongLong();
    if (id != m_account->number())
        m_account->choose(id > 0 ? QJsonObject{{u"accountId"_s, id}} : QJsonObject());
}

void ReportForm::chooseOwner(const QString& key)
{
    if (std::exchange(m_ownerKey, key) == key || key.isEmpty())
        return;
    m_session->ask(Lane::Inspector, {statement(sql::console::reports::owners)}, this, [this](const Answer& answer) {
        if (!answer.error)
            showOwners(answer.rows.front());
    });
}

void ReportForm::submit(std::function<void(const Parameters&)> then)
{
    m_session->cancel(m_lookup);
    const QDate today = businessToday(*m_session);
    m_period->setToday(today);
    if (m_periodRow->note()->kind() == FieldNote::Kind::Wrong)
        return;
    const Parameters given{m_period->first(), std::min(m_period->last(), today), businessZone(*m_session),
                           m_account->number(), m_account->text()};
    if (m_report == Report::Period)
        return submitWithOwner(given, std::move(then));
    if (m_report != Report::Statement)
        return then(given);
    const bool isChosen = given.accountId > 0;
    m_accountRow->setNote(FieldNote::Kind::Plain, isChosen ? QString() : tr("Choose an account from the list."));
    if (isChosen)
        then(given);
}

void ReportForm::submitWithOwner(const Parameters& given, std::function<void(const Parameters&)> then)
{
    const auto received = [this, given, then = std::move(then)](const Answer& answer) {
        if (answer.error)
            return m_ownerRow->setNote(FieldNote::Kind::Wrong, problemOf(*answer.error).what);
        showOwners(answer.rows.front());
        if (m_owners.isEmpty())
            return m_ownerRow->setNote(FieldNote::Kind::Plain, tr("There is no provider or merchant yet."));
        if (given.firstDay > given.lastDay || given.firstDay.daysTo(given.lastDay) > 365)
            return m_ownerRow->setNote(FieldNote::Kind::Wrong, tr("Choose a period of 1 to 366 days."));
        m_ownerRow->setNote(FieldNote::Kind::Plain, {});
        Parameters parameters = given;
        parameters.owner = m_owners.at(m_owner->currentIndex());
        then(parameters);
    };
    m_lookup = m_session->ask(Lane::Inspector, {statement(sql::console::reports::owners)}, this, received);
}

void ReportForm::showOwners(const Rows& rows)
{
    QVector<Owner> owners;
    for (const Row& row : rows)
        owners.append({row.text("kind"), row.int64("owner_id"), row.text("name")});
    if (owners != m_owners) {
        m_owners = owners;
        m_owner->clear();
        for (const Owner& owner : std::as_const(m_owners))
            m_owner->addItem((owner.isProvider() ? tr("%1 (provider)") : tr("%1 (merchant)")).arg(owner.name),
                             owner.key());
    }
    m_owner->setCurrentIndex(std::max(m_owner->findData(m_ownerKey), 0));
}

} // namespace tekil::ui::reports
