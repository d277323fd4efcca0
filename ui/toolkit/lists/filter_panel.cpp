#include "ui/toolkit/lists/filter_panel.h"

#include "ui/toolkit/db/session.h"
#include "ui/toolkit/lists/choice_box.h"
#include "ui/toolkit/widgets/inputs/controls.h"
#include "ui/toolkit/widgets/inputs/day_field.h"

#include <QGridLayout>

#include <algorithm>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kCellWidth = 136;

struct FoundTerm {
    qsizetype index = -1;
    QString sign, value;
};

FoundTerm findTerm(const QStringList& terms, const FilterControl& control)
{
    for (qsizetype i = 0; i < terms.size(); ++i) {
        const QString term = unquoted(terms.at(i));
        for (const QString& sign : control.signs) // ">=" is listed before ">"
            if (term.startsWith(control.field.name + sign, Qt::CaseInsensitive))
                return {i, sign, term.mid(control.field.name.size() + sign.size())};
    }
    return {};
}

bool listsNames(const FilterField& field)
{
    return field.type == FilterField::Type::Name || field.type == FilterField::Type::Currency;
}

QString signSymbol(const QString& sign)
{
    return sign == u">="_s ? u"≥"_s : sign == u"<="_s ? u"≤"_s : sign == u":"_s ? u"="_s : sign;
}

void showText(QLineEdit* field, const QString& text)
{
    if (field->text() == text)
        return;
    field->setText(text);
    field->setCursorPosition(0);
}

} // namespace

QVector<FilterControl> controlsOf(const FilterSyntax& syntax)
{
    QVector<FilterControl> controls;
    for (const FilterField& field : syntax.fields) {
        if (field.type == FilterField::Type::Amount)
            controls << FilterControl{field, field.label, {u">="_s, u">"_s, u":"_s}}
                     << FilterControl{field, FilterPanel::tr("Maximum amount"), {u"<="_s, u"<"_s}};
        else if (!field.label.isEmpty())
            controls << FilterControl{field, field.label};
    }
    return controls;
}

FilterPanel::FilterPanel(Session* session, const QVector<FilterControl>& controls)
    : m_session(session), m_grid(new QGridLayout(this))
{
    m_grid->setContentsMargins(0, px(4), 0, 0);
    m_grid->setHorizontalSpacing(px(8));
    m_grid->setVerticalSpacing(px(4));
    for (const FilterControl& control : controls)
        addEditor(control);
    arrange(static_cast<int>(m_cells.size()));
}

void FilterPanel::addEditor(const FilterControl& control)
{
    using Type = FilterField::Type;
    const Type type = control.field.type;
    Editor editor{control};
    const auto changed = [this, index = m_editors.size()] { apply(m_editors.at(index)); };
    if (control.signs.size() > 1) {
        editor.sign = new QComboBox;
        editor.sign->setAccessibleName(tr("%1: comparison").arg(control.label));
        for (const QString& sign : control.signs)
            editor.sign->addItem(signSymbol(sign), sign);
        connect(editor.sign, &QComboBox::activated, this, changed);
    }
    if (!control.field.choices.isEmpty() || listsNames(control.field)) {
        editor.box = new ChoiceBox;
        for (const FilterChoice& choice : control.field.choices)
            editor.box->addItem(choice.label, choice.code);
        connect(editor.box, &QComboBox::activated, this, changed);
        addCell(control.label, editor.box);
    } else {
        editor.first = type == Type::Period || type == Type::From || type == Type::Until ? new DayField : new QLineEdit;
        connect(editor.first, &QLineEdit::editingFinished, this, changed);
        addCell(type == Type::Period ? tr("%1 from").arg(control.label) : control.label, editor.first, editor.sign);
    }
    if (type == Type::Period) {
        editor.last = new DayField;
        connect(editor.last, &QLineEdit::editingFinished, this, changed);
        addCell(tr("%1 to").arg(control.label), editor.last);
    }
    m_editors << editor;
}

void FilterPanel::addCell(const QString& label, QWidget* input, QWidget* before)
{
    auto* cell = new QWidget(this);
    cell->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    auto* column = new QVBoxLayout(cell);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(px(1));
    auto* title = new Label(label, Face::Small, QFont::Normal, Ink::Second);
    title->setElided(true);
    title->setFixedHeight(px(16)); // a capital İ would make its label taller
    column->addWidget(title);
    auto* line = new QHBoxLayout;
    column->addLayout(line);
    line->setSpacing(px(4));
    if (before)
        line->addWidget(before);
    line->addWidget(input, 1);
    input->setAccessibleName(label);
    m_cells << cell;
}

void FilterPanel::arrange(int columns)
{
    if (std::exchange(m_columns, columns) == columns)
        return;
    for (int i = 0; i < m_cells.size(); ++i) {
        m_grid->removeWidget(m_cells.at(i));
        m_grid->addWidget(m_cells.at(i), i / columns, i % columns);
    }
    for (int column = 0; column < std::max(columns, m_grid->columnCount()); ++column)
        m_grid->setColumnStretch(column, column < columns ? 1 : 0);
}

void FilterPanel::setText(const QString& text)
{
    m_terms = splitTerms(text);
    for (const Editor& editor : std::as_const(m_editors)) {
        const FoundTerm term = findTerm(m_terms, editor.control);
        if (editor.sign && term.index >= 0)
            editor.sign->setCurrentIndex(editor.sign->findData(term.sign));
        if (editor.box) {
            editor.box->setValue(term.value);
        } else if (editor.last) {
            const QStringList ends = term.value.split(u".."_s);
            showText(editor.first, ends.front());
            showText(editor.last, ends.back());
        } else {
            showText(editor.first, term.value);
        }
    }
}

void FilterPanel::apply(const Editor& editor)
{
    QString value = editor.box ? editor.box->value() : editor.first->text().simplified();
    if (editor.last && editor.last->text().simplified() != value)
        value += u".."_s + editor.last->text().simplified();
    const QString sign = editor.sign ? editor.sign->currentData().toString() : editor.control.signs.front();
    const FoundTerm old = findTerm(m_terms, editor.control);
    if (value == old.value && (value.isEmpty() || sign == old.sign))
        return;
    const QString term = quotedTerm(editor.control.field.name + sign, value);
    if (old.index < 0)
        m_terms << term;
    else if (value.isEmpty())
        m_terms.removeAt(old.index);
    else
        m_terms[old.index] = term;
    Q_EMIT edited(m_terms.join(u' '));
}

QSize FilterPanel::minimumSizeHint() const
{
    return {px(kCellWidth), QWidget::minimumSizeHint().height()};
}

void FilterPanel::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    arrange(std::max(1, (width() + px(8)) / px(kCellWidth + 8)));
}

void FilterPanel::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    m_session->ask(Lane::Inspector, {ChoiceBox::namesQuery()}, this, [this](const Answer& answer) {
        for (const Editor& editor : std::as_const(m_editors))
            if (!answer.failed() && listsNames(editor.control.field))
                editor.box->addNames(answer.rows.front(), editor.control.field.name);
    });
}

} // namespace tekil::ui
