// Buttons from left to right, wrapped; then the reason.
#include "ui/toolkit/widgets/inputs/action_bar.h"

#include <QEvent>
#include <QMenu>
#include <QPainter>

namespace tekil::ui {

namespace {

const QString kMore = QStringLiteral("more");

} // namespace

ActionBar::ActionBar(QWidget* parent)
    : QWidget(parent), m_selection(new Label({}, Face::Body, QFont::DemiBold, Ink::First, this)),
      m_reason(new Label({}, Face::Second, QFont::Normal, Ink::Second, this))
{
    m_selection->hide();
    m_reason->hide();
    m_reason->setElided(true);
    QSizePolicy policy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
}

Button* ActionBar::add(const QString& id, const QString& text, const QString& key, bool startsLine)
{
    auto* button = new Button(text, this);
    button->setFocusPolicy(Qt::TabFocus); // a click leaves the focus in the list
    if (!key.isEmpty())
        button->setKeyCap(key);
    connect(button, &Button::clicked, this, [this, id] { Q_EMIT triggered(id); });
    m_acts << Act{id, button, startsLine};
    button->show();
    updateGeometry();
    arrange(width(), true);
    return button;
}

Button* ActionBar::button(const QString& id) const
{
    for (const Act& act : m_acts)
        if (act.id == id)
            return act.button;
    return nullptr;
}

void ActionBar::setAllowed(const QString& id, bool allowed)
{
    if (Button* act = button(id))
        act->setEnabled(allowed);
}

void ActionBar::setOffered(const QString& id, bool offered)
{
    Act* act = find(id);
    if (!act)
        return;
    act->isOffered = offered;
    act->button->setVisible(offered && act->menu.isEmpty() && (!m_shown || m_shown->contains(id)));
    updateGeometry();
    arrange(width(), true);
}

ActionBar::Act* ActionBar::find(const QString& id)
{
    const auto found = std::ranges::find(m_acts, id, &Act::id);
    return found == m_acts.end() ? nullptr : &*found;
}

bool ActionBar::isOffered(const QString& id) const
{
    return std::ranges::any_of(m_acts, [&id](const Act& act) { return act.id == id && act.isOffered; });
}

void ActionBar::setObstacle(const QString& id, const QString& reason)
{
    Act* act = find(id);
    if (!act)
        return;
    act->obstacle = reason;
    act->button->setEnabled(reason.isEmpty());
    act->button->setAccessibleDescription(reason);
}

void ActionBar::fold(const QStringList& shown, bool hasPrimary)
{
    if (!button(kMore)) {
        add(kMore, {});
        addMenu(kMore);
    }
    button(kMore)->setText(tr("More"));
    m_shown = shown;
    m_shown->removeIf([this](const QString& id) { return id == kMore || !isOffered(id); });
    const bool hasMore = !actions().isEmpty()
                         || std::ranges::any_of(m_acts, [this](const Act& act) { return isUnder(act, kMore); });
    if (hasMore)
        *m_shown << kMore;
    std::ranges::stable_sort(m_acts, {}, [this](const Act& act) { return std::size_t(m_shown->indexOf(act.id)); });
    QString reason;
    Button* previous = nullptr;
    for (const Act& act : std::as_const(m_acts)) {
        const bool isShown = m_shown->contains(act.id);
        const bool isPrimary = hasPrimary && isShown && !previous && act.id != kMore;
        act.button->setVisible(isShown);
        act.button->setWeight(isPrimary ? Button::Weight::Primary : Button::Weight::Plain);
        if (!isShown)
            continue;
        if (reason.isEmpty())
            reason = act.obstacle;
        if (previous)
            setTabOrder(previous, act.button);
        previous = act.button;
    }
    setReason(reason);
}

QString ActionBar::primary() const
{
    for (const Act& act : m_acts)
        if (!act.button->isHidden() && act.button->weight() == Button::Weight::Primary)
            return act.id;
    return {};
}

void ActionBar::setMembers(const QString& id, const QStringList& members)
{
    if (!button(id)->menu())
        addMenu(id);
    for (Act& act : m_acts)
        if (members.contains(act.id) || act.menu == id)
            act.menu = members.contains(act.id) ? id : QString();
}

void ActionBar::addMenu(const QString& id)
{
    auto* menu = new QMenu(button(id));
    connect(menu, &QMenu::aboutToShow, this, [this, id] { fillMenu(id); });
    button(id)->setMenu(menu);
}

// A menu's members move to "more" while its own button is not shown.
bool ActionBar::isUnder(const Act& act, const QString& menu) const
{
    if (!act.isOffered || act.button->menu() || (m_shown && m_shown->contains(act.id)))
        return false;
    return menu == (!m_shown || m_shown->contains(act.menu) ? act.menu : kMore);
}

void ActionBar::fillMenu(const QString& id)
{
    QMenu* menu = button(id)->menu();
    menu->clear();
    QString obstacle; // stands once below the actions that it prevents
    const auto explain = [&] {
        if (!obstacle.isEmpty())
            menu->addAction(QStringLiteral("    ") + obstacle)->setEnabled(false);
    };
    for (const Act& act : std::as_const(m_acts)) {
        if (!isUnder(act, id))
            continue;
        if (act.obstacle != obstacle)
            explain();
        obstacle = act.obstacle;
        QAction* entry = menu->addAction(act.button->text(), act.button, &Button::click);
        entry->setData(act.id);
        entry->setEnabled(act.button->isEnabled());
    }
    explain();
    if (id != kMore)
        return;
    menu->addSeparator();
    menu->addActions(actions());
}

void ActionBar::closeMenus()
{
    for (const Act& act : std::as_const(m_acts))
        if (QMenu* menu = act.button->menu()) {
            menu->close();
            menu->clear();
        }
}

void ActionBar::setReason(const QString& reason)
{
    m_reason->setText(reason);
    m_reason->setToolTip(reason);
    m_reason->setVisible(!reason.isEmpty());
    // The reason belongs to each act it disables, for those who hear the window.
    for (const Act& act : m_acts)
        act.button->setAccessibleDescription(act.button->isEnabled()  ? QString()
                                             : act.obstacle.isEmpty() ? reason
                                                                      : act.obstacle);
    updateGeometry();
    arrange(width(), true);
    update();
}

void ActionBar::setSelectionText(const QString& text)
{
    m_selection->setText(text);
    m_selection->setVisible(!text.isEmpty());
    updateGeometry();
    arrange(width(), true);
}

int ActionBar::arrange(int width, bool apply) const
{
    const int margin = px(16), gap = px(8);
    int x = margin, y = px(11), line = 0;
    const auto place = [&](QWidget* widget, bool startsLine) {
        const QSize size(widget->sizeHint().width(), px(28));
        if (x > margin && (startsLine || x + size.width() > width - margin)) {
            x = margin;
            y += px(28) + px(6);
        }
        if (apply)
            widget->setGeometry(x, y, std::min(size.width(), width - 2 * margin), size.height());
        x += size.width() + gap;
        line = y + px(28);
    };
    if (!m_selection->text().isEmpty()) {
        place(m_selection, false);
        x += px(16);
    }
    for (const Act& act : m_acts)
        if (!act.button->isHidden())
            place(act.button, act.startsLine);
    if (!m_reason->text().isEmpty()) {
        const int top = line + px(4);
        if (apply)
            m_reason->setGeometry(margin + px(20), top, width - 2 * margin - px(20), px(20));
        line = top + px(20) - px(4);
    }
    return line + px(11);
}

int ActionBar::heightForWidth(int width) const
{
    return arrange(width, false);
}

QSize ActionBar::sizeHint() const
{
    const int width = std::max(this->width(), px(320));
    return {width, arrange(width, false)};
}

QSize ActionBar::minimumSizeHint() const
{
    return {px(200), arrange(std::max(width(), px(200)), false)};
}

// There is no QLayout, so a button that appears or changes its text asks this widget for a place.
bool ActionBar::event(QEvent* event)
{
    if (event->type() == QEvent::LayoutRequest || event->type() == QEvent::Show) {
        if (height() != arrange(width(), true))
            updateGeometry();
    }
    return QWidget::event(event);
}

void ActionBar::paintEvent(QPaintEvent*)
{
    const Tokens& t = tokensFor(this);
    QPainter painter(this);
    painter.fillRect(rect(), t.sunken);
    drawHairline(painter, rect(), Qt::TopEdge, t.lineStrong);
    if (!m_reason->text().isEmpty()) {
        const int size = px(14);
        drawIcon(painter, QRect(px(16), m_reason->geometry().center().y() - size / 2, size, size), Icon::Lock, t.ink2);
    }
}

void ActionBar::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    if (height() != heightForWidth(width())) // the layout has cached the size hint of another width
        updateGeometry();
    arrange(width(), true);
}

void ActionBar::changeEvent(QEvent* event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::ApplicationFontChange) {
        updateGeometry();
        arrange(width(), true);
    }
}

} // namespace tekil::ui
