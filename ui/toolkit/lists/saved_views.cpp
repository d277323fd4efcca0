#include "ui/toolkit/lists/saved_views.h"

#include "ui/toolkit/widgets/tables/record_table.h"
#include "ui/toolkit/widgets/text/figures.h"

#include <QLineEdit>
#include <QMenu>
#include <QSettings>
#include <QWidgetAction>

#include <algorithm>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

QString settingOf(const QString& page, const QString& person)
{
    return u"views/"_s + page + u'/' + person;
}

void keep(const QString& page, const QString& person, const QVector<SavedView>& all)
{
    QSettings settings;
    settings.remove(settingOf(page, person));
    settings.beginWriteArray(settingOf(page, person), static_cast<int>(all.size()));
    for (int i = 0; i < all.size(); ++i) {
        settings.setArrayIndex(i);
        settings.setValue(u"name"_s, all.at(i).name);
        settings.setValue(u"filter"_s, all.at(i).filter);
        settings.setValue(u"sort"_s, all.at(i).sortColumn);
        settings.setValue(u"ascending"_s, all.at(i).order == Qt::AscendingOrder);
        settings.setValue(u"columns"_s, all.at(i).columns);
    }
    settings.endArray();
}

} // namespace

QVector<SavedView> savedViews(const QString& page, const QString& person)
{
    QVector<SavedView> all;
    QSettings settings;
    const int count = settings.beginReadArray(settingOf(page, person));
    for (int i = 0; i < count; ++i) {
        settings.setArrayIndex(i);
        all << SavedView{settings.value(u"name"_s).toString(), settings.value(u"filter"_s).toString(),
                         settings.value(u"sort"_s).toString(),
                         settings.value(u"ascending"_s).toBool() ? Qt::AscendingOrder : Qt::DescendingOrder,
                         settings.value(u"columns"_s).toStringList()};
    }
    settings.endArray();
    return all;
}

void saveView(const QString& page, const QString& person, const SavedView& view)
{
    QVector<SavedView> all = savedViews(page, person);
    const auto same = std::find_if(all.begin(), all.end(), [&](const SavedView& one) { return one.name == view.name; });
    if (same == all.end())
        all << view;
    else
        *same = view;
    keep(page, person, all);
}

void removeView(const QString& page, const QString& person, const QString& name)
{
    QVector<SavedView> all = savedViews(page, person);
    all.removeIf([&](const SavedView& one) { return one.name == name; });
    keep(page, person, all);
}

QString keptFilter(const QString& page, const QString& person)
{
    return QSettings().value(u"filters/"_s + page + u'/' + person).toString();
}

void keepFilter(const QString& page, const QString& person, const QString& filter)
{
    QSettings().setValue(u"filters/"_s + page + u'/' + person, filter);
}

ViewsButton::ViewsButton(const QString& page, const QString& person, std::function<SavedView()> shown, QWidget* parent)
    : Button(tr("Views"), parent), m_page(page), m_person(person), m_shown(std::move(shown)), m_menu(new QMenu(this))
{
    connect(m_menu, &QMenu::aboutToShow, this, &ViewsButton::fill);
    setMenu(m_menu);
}

void ViewsButton::setChosen(const QString& name)
{
    m_chosen = name;
    setText(name.isEmpty() ? tr("Views") : elideWhole(fontMetrics(), name, px(160)));
    setShortcut({}); // setText takes an ampersand for a mnemonic
    setToolTip(plainToolTip(name));
    setAccessibleName(name.isEmpty() ? tr("Saved views") : tr("Saved views, %1").arg(name));
}

QSize ViewsButton::minimumSizeHint() const
{
    const int extra = fontMetrics().horizontalAdvance(text()) - fontMetrics().horizontalAdvance(tr("Views"));
    return sizeHint() - QSize(std::max(extra, 0), 0);
}

void ViewsButton::fill()
{
    m_menu->clear();
    const QVector<SavedView> all = savedViews(m_page, m_person);
    QVector<SavedView> offered = all;
    const SavedView shown = m_shown();
    for (const PresetView& preset : std::as_const(m_presets))
        offered << SavedView{preset.name, preset.filter, shown.sortColumn, shown.order, shown.columns + preset.columns};
    for (const SavedView& view : std::as_const(offered))
        connect(m_menu->addAction(QString(view.name).replace(u'&', u"&&"_s)), &QAction::triggered, this, [this, view] {
            Q_EMIT chosen(view);
            setChosen(view.name);
        });
    if (!all.isEmpty()) {
        QMenu* remove = m_menu->addMenu(tr("Remove"));
        for (const SavedView& view : all)
            connect(remove->addAction(QString(view.name).replace(u'&', u"&&"_s)), &QAction::triggered, this,
                    [this, name = view.name] { removeView(m_page, m_person, name); });
        m_menu->addSeparator();
    }
    m_name = new QLineEdit; // the action deletes it with the menu's next filling
    m_name->setPlaceholderText(tr("Name this view, then press Enter"));
    m_name->setAccessibleName(tr("Save view"));
    m_name->setMinimumWidth(px(280));
    m_name->setMaxLength(60);
    connect(m_name, &QLineEdit::returnPressed, this, [this] {
        SavedView view = m_shown();
        view.name = m_name->text().simplified();
        if (view.name.isEmpty())
            return;
        saveView(m_page, m_person, view);
        setChosen(view.name);
        m_menu->hide();
    });
    auto* save = new QWidgetAction(m_menu);
    save->setDefaultWidget(m_name);
    m_menu->addAction(save);
    if (all.isEmpty())
        m_menu->setActiveAction(save);
}

void applyColumns(RecordTable& table, const SavedView& view)
{
    RecordModel* model = table.model();
    for (int column = 0; column < model->columnCount(); ++column) {
        const QString id = model->columns().at(column).id;
        table.setColumnHidden(id, !view.columns.contains(id));
    }
}

} // namespace tekil::ui
