#include "ui/pages/setup/setup_page.h"

#include "sql_console.h"
#include "ui/pages/setup/setup_dialog.h"
#include "ui/pages/setup/setup_panel.h"
#include "ui/records/operation/operation.h"

namespace tekil::ui::setup {

using namespace Qt::Literals::StringLiterals;

SetupPage::SetupPage(Session* session) : m_session(session)
{
    QVector<DeskPage*> panels;
    for (const QString& noun : setupNounIds())
        panels << new SetupPanel(session, setupNoun(noun));
    setTabs(panels);
    connect(session, &Session::stateChanged, this, &SetupPage::retranslate);
}

void SetupPage::retranslate()
{
    TabbedPage::retranslate();
    header().subtitle->setText(tr("Business time zone: %1").arg(QString::fromUtf8(m_session->facts().businessZone)));
    header().subtitle->setToolTip(
        tr("Day close, Reports and Insights count days in it. Change it with “tekild day zone”."));
}

void SetupPage::showFiltered(const QString& filter)
{
    if (const qsizetype tab = setupNounIds().indexOf(filter.section(u':', 1)); tab >= 0)
        tabs()->setCurrentIndex(static_cast<int>(tab));
    else if (filter.startsWith(u"revise:"))
        m_session->ask(Lane::Inspector,
                       {statement(sql::console::setup::returned, {{u":request_id"_s, filter.section(u':', 1)}})}, this,
                       [this](const Answer& answer) { revise(answer); });
}

void SetupPage::revise(const Answer& answer)
{
    const auto fail = [this] {
        static_cast<ListPage*>(current())->resultBand()->showResult(
            MessageBand::Kind::Failed, tr("This request cannot be edited."), tr("Enter the change again."));
    };
    if (answer.failed() || answer.rows.front().isEmpty()
        || !setupNounIds().contains(answer.rows.front().front().text(3)))
        return fail();
    const Row& row = answer.rows.front().front();
    showFiltered(u"tab:"_s + row.text(3));
    const QJsonObject draft = jsonOf(row.text(6));
    // A provider has several forms for the change "set". The request came from the one that has its fields.
    const auto fit = [&](const SetupAction& one) {
        const auto isDrafted = [&draft](const QString& field) { return draft.contains(field); };
        return one.kind == row.text(4) && one.change == row.text(5) ? std::ranges::count_if(one.fields, isDrafted) : -1;
    };
    const SetupAction action = std::ranges::max(setupNoun(row.text(3)).actions, {}, fit);
    if (fit(action) < 0 || (row.isNull(0) && !action.addsEntry()))
        return fail();
    auto* dialog = new SetupDialog(m_session, action, action.addsEntry() ? SetupEntry() : SetupEntry::from(row), this,
                                   draft);
    const Act withdrawal{statement(sql::console::actions::withdraw, {{u":request_id"_s, row.text(2)}}),
                         tr("withdraw the earlier request")};
    connect(dialog, &SetupDialog::changed, this, [this, dialog, withdrawal](const QJsonObject& made) {
        m_session->acts().submit(withdrawal, this, [](const ActState&) {});
        const QString id = made[u"request"][u"requestId"].toString();
        connect(dialog, &QDialog::finished, this, [this, id] { Q_EMIT recordWanted(u"approvals"_s, id); });
    });
    dialog->open();
}

} // namespace tekil::ui::setup
