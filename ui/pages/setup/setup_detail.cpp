#include "ui/pages/setup/setup_detail.h"

#include "ui/records/actions/setup_text.h"
#include "ui/records/setup/setup_forms.h"
#include "ui/toolkit/texts/setup_fields.h"

#include <QBoxLayout>
#include <QMenu>

namespace tekil::ui::setup {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kTwoColumnsFrom = 780;

QString actionName(const SetupAction& action, const SetupEntry& entry)
{
    return entry.noun + u'.' + action.id;
}

} // namespace

SetupDetail::SetupDetail(Session* session, QString list)
    : RecordInspector(session), m_list(std::move(list)), m_settings(new RecordSection), m_menu(new QMenu(this))
{
    arrange(stacked({buildContent()}), {{u"primary"_s, {}}, {u"more"_s, {}}});
    if (m_summary)
        head()->setInOwnWindow(true); // a page has nothing to close
    acts()->button(u"primary"_s)->setWeight(Button::Weight::Primary);
    acts()->button(u"more"_s)->setMenu(m_menu);
    connect(m_menu, &QMenu::aboutToShow, this, &SetupDetail::fillMenu);
    connect(session, &Session::stateChanged, this, &SetupDetail::updateActions);
    present();
}

QWidget* SetupDetail::buildContent()
{
    if (m_list != u"merchant"_s && m_list != u"provider"_s)
        return m_settings;
    m_summary = new PartySummary;
    connect(m_summary, &PartySummary::recordWanted, this, &DetailView::recordWanted);
    connect(m_summary, &PartySummary::listWanted, this, &DetailView::listWanted);
    auto* content = new QWidget;
    m_columns = new QBoxLayout(QBoxLayout::TopToBottom, content);
    m_columns->setContentsMargins(0, 0, 0, 0);
    m_columns->setSpacing(px(24));
    for (QWidget* part : std::initializer_list<QWidget*>{m_summary, m_settings}) {
        part->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred); // both get the same width
        m_columns->addWidget(part, 1, Qt::AlignTop);
    }
    return content;
}

void SetupDetail::resizeEvent(QResizeEvent* event)
{
    RecordInspector::resizeEvent(event);
    if (m_columns)
        m_columns->setDirection(width() >= px(kTwoColumnsFrom) ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
}

void SetupDetail::open(const QString& id)
{
    RecordInspector::open(id);
    updateActions();
}

QVector<Query> SetupDetail::queries() const
{
    if (m_list == u"settings"_s)
        return {entryQuery(recordId().section(u'/', 0, 0), recordId().section(u'/', 1))};
    const QVector<Query> entry{entryQuery(m_list, recordId())};
    return m_summary ? entry + PartySummary::queries(m_list, recordId()) : entry;
}

void SetupDetail::received(const Answer& answer)
{
    const Rows& rows = answer.rows.front();
    const auto entry = rows.isEmpty() ? std::nullopt : std::optional(SetupEntry::from(rows.front()));
    const bool isNew = std::exchange(m_entry, entry) != entry;
    m_readId = recordId();
    if (m_summary && entry)
        m_summary->setRows(*entry, answer.rows.mid(1));
    present();
    if (isNew)
        Q_EMIT changed();
}

void SetupDetail::present()
{
    if (!m_entry)
        return showNotice(tr("Nothing selected."), tr("Select a row to see its settings."));
    showBody();
    const bool isLimit = m_entry->noun == u"limit"_s;
    QVector<Fact> facts = factsOf(*m_entry, setupNoun(m_entry->noun).facts);
    if (isLimit)
        facts = {
            {setupField(u"value"_s).label, actions::limitValueText(m_entry->id, m_entry->settings[u"value"_s]), true},
            {tr("ID"), m_entry->id, false, true}};
    m_settings->setContent(m_summary ? tr("Settings") : QString(), facts);
    head()->setHead({m_entry->status(), {}, isLimit ? actions::limitTitle(m_entry->id) : m_entry->id, {}, {}});
    QString requestId = m_entry->requestId;
    if (m_summary) {
        m_summary->present();
        if (requestId.isEmpty())
            requestId = m_summary->webhook().value_or(SetupEntry()).requestId;
    }
    showPending(requestId.isEmpty() ? QString() : tr("A request is pending approval."), {}, requestId);
    updateActions();
}

void SetupDetail::updateActions()
{
    if (!m_entry)
        return;
    const QVector<SetupAction> offered = actionsFor(*m_entry);
    const QString why = setupObstacle(*session());
    if (!offered.isEmpty()) {
        acts()->button(u"primary"_s)->setText(offered.front().button);
        acts()->button(u"primary"_s)->setObjectName(actionName(offered.front(), *m_entry));
    }
    acts()->button(u"more"_s)->setText(tr("More"));
    acts()->setOffered(u"primary"_s, !offered.isEmpty());
    acts()->setOffered(u"more"_s, offered.size() > 1);
    for (const QString& button : {u"primary"_s, u"more"_s})
        acts()->setAllowed(button, why.isEmpty() && m_readId == recordId());
    acts()->setReason(why);
}

void SetupDetail::act(const QString& button)
{
    if (button == u"primary"_s && m_entry)
        Q_EMIT actionChosen(actionsFor(*m_entry).front(), *m_entry);
}

void SetupDetail::fillMenu()
{
    m_menu->clear();
    qDeleteAll(m_menu->findChildren<QMenu*>());
    if (!m_entry)
        return;
    for (const SetupAction& action : actionsFor(*m_entry).mid(1))
        addToMenu(m_menu, action, *m_entry);
    if (m_entry->noun != u"merchant"_s)
        return;
    const SetupNoun webhooks = setupNoun(u"webhook"_s);
    const std::optional<SetupEntry> webhook = m_summary->webhook();
    m_menu->addSeparator();
    QMenu* menu = webhook ? m_menu->addMenu(webhooks.title) : m_menu;
    for (const SetupAction& action : webhooks.actions)
        if (action.addsEntry() != webhook.has_value())
            addToMenu(menu, action, webhook.value_or(SetupEntry{m_entry->id, {}, {}, webhooks.id}));
}

void SetupDetail::addToMenu(QMenu* menu, const SetupAction& action, const SetupEntry& entry)
{
    QAction* item = menu->addAction(action.button, this, [this, action, entry] { Q_EMIT actionChosen(action, entry); });
    item->setObjectName(actionName(action, entry));
}

} // namespace tekil::ui::setup
