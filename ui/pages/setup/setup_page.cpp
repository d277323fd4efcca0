#include "ui/pages/setup/setup_page.h"

#include "sql_console.h"
#include "ui/pages/setup/setup_dialog.h"
#include "ui/pages/setup/setup_panel.h"
#include "ui/pages/setup/setup_source.h"
#include "ui/records/operation/operation.h"
#include "ui/toolkit/db/problem.h"

namespace tekil::ui::setup {

using namespace Qt::Literals::StringLiterals;

SetupPage::SetupPage(Session* session) : m_session(session)
{
    QVector<DeskPage*> panels;
    for (const QString& list : setupListIds())
        panels << new SetupPanel(session, list);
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

ListPage* SetupPage::showListOf(const QString& noun)
{
    tabs()->setCurrentIndex(static_cast<int>(setupListIds().indexOf(listOfNoun(noun))));
    return static_cast<ListPage*>(current());
}

void SetupPage::showFiltered(const QString& filter)
{
    const QString field = filter.section(u':', 0, 0), value = filter.section(u':', 1);
    if (field == u"revise"_s) {
        m_session->ask(Lane::Inspector, {statement(sql::console::setup::returned, {{u":request_id"_s, value}})}, this,
                       [this](const Answer& answer) { revise(answer); });
    } else if (field != u"tab"_s) {
        open(field + u'/' + value);
    } else if (setupNounIds().contains(value)) {
        ListPage* list = showListOf(value);
        if (listOfNoun(value) == u"settings"_s)
            list->showFiltered(u"kind:"_s + value);
    }
}

void SetupPage::open(const QString& recordId)
{
    const QString noun = recordId.section(u'/', 0, 0);
    if (noun != u"merchant"_s && noun != u"provider"_s)
        return;
    ListPage* list = showListOf(noun);
    if (!list->filter().isEmpty())
        list->showFiltered({});
    list->open(recordId.section(u'/', 1));
}

void SetupPage::find(const QString& text, std::function<void(const FindAnswer&)> then)
{
    m_session->cancel(m_find);
    const Query query = statement(sql::console::setup::find, {{u":prefix"_s, QString(likeEscaped(text) + u'%')}});
    m_find = m_session->ask(Lane::Inspector, {query}, this, [then = std::move(then)](const Answer& got) {
        FindAnswer answer;
        if (got.failed())
            answer.problem = problemOf(*got.error).what;
        for (const Row& row : got.rows.value(0)) {
            const bool isMerchant = row.text(0) == u"merchant";
            answer.hits << FindHit{.id = row.text(0) + u'/' + row.text(1),
                                   .icon = Icon::Setup,
                                   .title = (isMerchant ? tr("Merchant %1") : tr("Provider %1")).arg(row.text(1)),
                                   .amount = {},
                                   .detail = tr("Health, open work and settings"),
                                   .by = tr("name")};
        }
        then(answer);
    });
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
    showListOf(row.text(3));
    const QJsonObject draft = jsonOf(row.text(6));
    // A provider has several forms for the change "set". The request came from the one that has its fields.
    const auto fit = [&](const SetupAction& one) {
        const auto isDrafted = [&draft](const QString& field) { return draft.contains(field); };
        return one.kind == row.text(4) && one.change == row.text(5) ? std::ranges::count_if(one.fields, isDrafted) : -1;
    };
    const SetupAction action = std::ranges::max(setupNoun(row.text(3)).actions, {}, fit);
    if (fit(action) < 0 || (row.isNull(0) && !action.addsEntry()))
        return fail();
    SetupEntry entry = action.addsEntry() ? SetupEntry() : SetupEntry::from(row);
    if (action.addsEntry() && row.text(3) == u"webhook"_s)
        entry.id = draft[u"merchant"].toString();
    auto* dialog = new SetupDialog(m_session, action, entry, this, draft);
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
