// A few dozen rows that come at once; the text only of the one that is chosen.
#include "ui/pages/books/reconciliation/profiles/profiles_panel.h"

#include "ui/pages/books/reconciliation/profiles/profile_dialog.h"
#include "ui/pages/books/reconciliation/profiles/profile_text.h"
#include "ui/toolkit/texts/act_words.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QBoxLayout>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

ProfileDetail::ProfileDetail(Session* session)
    : RecordInspector(session), m_problem(new Label({}, Face::Second)), m_text(new ProfileText)
{
    auto* content = new QWidget;
    auto* rows = new QVBoxLayout(content);
    rows->setContentsMargins(px(12), px(12), px(12), px(12));
    rows->addWidget(m_problem);
    rows->addWidget(m_text, 1);
    arrange(content);
    m_problem->setWordWrap(true);
    m_problem->setSelectable();
    m_text->setReadOnly(true);
    m_text->setAccessibleName(tr("Profile definition"));
    present();
}

void ProfileDetail::received(const Answer& answer)
{
    const QVector<SettlementProfile> found = profilesOf(answer.rows.front());
    if (!found.isEmpty() && m_record == found.front())
        return showBody();
    m_record = found.isEmpty() ? std::nullopt : std::optional(found.front());
    present();
    Q_EMIT changed();
}

void ProfileDetail::present()
{
    const std::optional<SettlementProfile>& profile = m_record;
    if (!profile)
        return showNotice(tr("No profile selected."), tr("Select one in the list."));
    showBody();
    const QString when = profile->isShipped() ? tr("included with Tekil")
                                              : tr("version %1, %2 by %3")
                                                    .arg(profile->version)
                                                    .arg(formatter().full(profile->changedUs), profile->changedBy);
    head()->setHead({verdictWord(*profile), when, profile->name, profile->title, {}});
    m_problem->setText(profile->problem.text());
    m_problem->setVisible(!profile->problem.isEmpty());
    if (m_text->toPlainText() != profile->content)
        m_text->setPlainText(profile->content);
    m_text->markLine(profile->problem.line());
}

ProfilesPanel::ProfilesPanel(Session* session)
    : ListPage(session, {.id = u"profiles"_s,
                         .source = new ListSource(session, profileList()),
                         .detail = new ProfileDetail(session),
                         .actions = {{u"edit"_s, tr("Edit…")}, {u"new"_s, tr("Duplicate…")}}})
{
    // An edit starts from the current version, even while the inspector is closed.
    connect(model(), &RecordModel::dataChanged, detail(), &DetailView::refresh);
    start();
}

EmptyText ProfilesPanel::emptyText() const
{
    return {EmptyText::Kind::NothingYet,
            tr("No profiles yet."),
            tr("The built-in profiles appear when an engine with the reconcile role starts."),
            {}};
}

void ProfilesPanel::trigger(const QString& action)
{
    auto* dialog = new ProfileDialog(session(), *detail()->record(), action == u"new"_s, this);
    connect(dialog, &ProfileDialog::saved, this, [this](const QString& name) {
        table()->select(name);
        showRecord(name);
        refreshRows();
    });
    dialog->open();
}

void ProfilesPanel::updateActions()
{
    const std::optional<SettlementProfile>& profile = detail()->record();
    const QString& role = session()->facts().role;
    // Admins set up, and so does whoever works with the files.
    const QString why = role == u"admin"_s ? QString() : whyNot(role, u"operations"_s);
    const bool connected = session()->state().reads(), ready = why.isEmpty() && connected && profile;
    acts()->setAllowed(u"edit"_s, ready && !profile->isShipped());
    acts()->setAllowed(u"new"_s, ready);
    acts()->setReason(!why.isEmpty()         ? why
                      : !connected           ? tr("Not connected. Actions are unavailable.")
                      : !profile             ? tr("Select a profile.")
                      : profile->isShipped() ? tr("Built-in profiles cannot be edited. Duplicate it first.")
                                             : QString());
}

} // namespace tekil::ui::reconciliation
