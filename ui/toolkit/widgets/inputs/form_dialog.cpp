// Cancel is the default and comes first; the act stands last and is pressed on purpose.
#include "ui/toolkit/widgets/inputs/form_dialog.h"

#include "ui/toolkit/widgets/theme/tekil_style.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPainter>
#include <QPlainTextEdit>
#include <QScreen>
#include <QScrollArea>
#include <QScrollBar>
#include <QShortcut>
#include <QStyle>

#include <algorithm>
#include <utility>

namespace tekil::ui {

namespace {

class Footer : public QWidget {
protected:
    void paintEvent(QPaintEvent*) override
    {
        QPainter painter(this);
        drawHairline(painter, rect(), Qt::TopEdge, tokensFor(this).lineStrong);
    }
};

constexpr int kNoteIndent = 20;

} // namespace

FieldNote::FieldNote(QWidget* parent) : QWidget(parent)
{
    QSizePolicy policy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
    hide();
}

void FieldNote::setNote(Kind kind, const QString& text)
{
    m_kind = kind;
    m_text = text;
    setAccessibleName(text);
    setVisible(!text.isEmpty());
    updateGeometry();
    update();
}

int FieldNote::heightForWidth(int width) const
{
    const int indent = m_kind == Kind::Plain ? 0 : px(kNoteIndent);
    const QRect room(0, 0, std::max(px(40), width - indent), 10'000);
    return QFontMetrics(faceFont(Face::Second)).boundingRect(room, Qt::TextWordWrap, m_text).height() + px(6);
}

QSize FieldNote::sizeHint() const
{
    return {px(200), heightForWidth(std::max(width(), px(200)))};
}

void FieldNote::paintEvent(QPaintEvent*)
{
    const Tokens& t = tokensOf(currentTheme());
    QPainter painter(this);
    const int size = px(14);
    const QRect sign(0, px(4), size, size);
    if (m_kind == Kind::Wrong)
        drawShape(painter, sign, Shape::Failed, Strength::Subject, t);
    else if (m_kind == Kind::Understood)
        drawIcon(painter, sign, Icon::Check, t.ink2);
    painter.setFont(faceFont(Face::Second));
    painter.setPen(m_kind == Kind::Wrong ? t.ink : t.ink2);
    const int indent = m_kind == Kind::Plain ? 0 : px(kNoteIndent);
    painter.drawText(rect().adjusted(indent, px(3), 0, 0), Qt::TextWordWrap, m_text);
}

FormRow::FormRow(const QString& label, QWidget* field, QWidget* parent)
    : QWidget(parent), m_label(new Label(label, Face::Second, QFont::Normal, Ink::Second)), m_field(field),
      m_note(new FieldNote), m_line(new QHBoxLayout)
{
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(px(4));
    column->addWidget(m_label);
    m_line->setSpacing(px(8));
    m_line->addWidget(field);
    column->addLayout(m_line);
    column->addWidget(m_note);
    m_label->setBuddy(field);
    field->setAccessibleName(label);
}

void FormRow::setLabel(const QString& label)
{
    m_label->setText(label);
    m_field->setAccessibleName(label);
}

void FormRow::setNote(FieldNote::Kind kind, const QString& text)
{
    m_note->setNote(kind, text);
    m_field->setAccessibleDescription(text);
    m_field->setProperty(kFieldError, kind == FieldNote::Kind::Wrong);
    m_field->update();
    if (auto* area = qobject_cast<QAbstractScrollArea*>(m_field))
        area->viewport()->update();
}

void FormRow::setBeside(QWidget* widget)
{
    m_line->addWidget(widget);
    m_line->addStretch(1);
}

FormDialog::FormDialog(QWidget* over, int width)
    : QDialog(over), m_title(new Label({}, Face::Title, QFont::Bold)),
      m_subtitle(new Label({}, Face::Body, QFont::Normal, Ink::Second)), m_scroll(new QScrollArea),
      m_band(new MessageBand(MessageBand::Kind::Failed)), m_cancel(new Button(tr("Cancel"))), m_act(new Button({})),
      m_width(width)
{
    setWindowModality(Qt::WindowModal);
    setAttribute(Qt::WA_DeleteOnClose);
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins(0, 0, 0, 0);
    whole->setSpacing(0);
    auto* head = new QVBoxLayout;
    head->setContentsMargins(px(24), px(20), px(24), px(12));
    head->setSpacing(px(8));
    auto* titleLine = new QHBoxLayout;
    titleLine->setSpacing(px(8));
    titleLine->addWidget(new EnvironmentTag(environmentOf(over)), 0, Qt::AlignVCenter);
    titleLine->addWidget(m_title, 1);
    head->addLayout(titleLine);
    m_subtitle->setWordWrap(true);
    head->addWidget(m_subtitle);
    whole->addLayout(head);

    auto* content = new QWidget;
    m_body = new QVBoxLayout(content);
    m_body->setContentsMargins(px(24), px(8), px(24), px(16));
    m_body->setSpacing(px(16));
    m_body->setAlignment(Qt::AlignTop);
    m_scroll->setWidget(content);
    m_scroll->setWidgetResizable(true);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_scroll->setFocusPolicy(Qt::NoFocus);
    content->setAutoFillBackground(false);
    m_scroll->viewport()->setAutoFillBackground(false);
    whole->addWidget(m_scroll, 1);
    m_band->hide();
    whole->addWidget(m_band);

    auto* footer = new Footer;
    auto* buttons = new QHBoxLayout(footer);
    buttons->setContentsMargins(px(24), px(16), px(24), px(16));
    buttons->setSpacing(px(8));
    buttons->addStretch(1);
    buttons->addWidget(m_cancel);
    buttons->addWidget(m_act);
    m_act->setWeight(Button::Weight::Primary);
    m_cancel->setDefault(true);
    connect(m_cancel, &Button::clicked, this, &QDialog::reject);
    // From any field, and only while the act's button can be pressed.
    for (const Qt::Key enter : {Qt::Key_Return, Qt::Key_Enter})
        connect(new QShortcut(QKeySequence(Qt::CTRL | enter), this), &QShortcut::activated, m_act, &Button::click);
    whole->addWidget(footer);
}

void FormDialog::setHeading(const QString& title, const QString& subtitle)
{
    m_title->setText(title);
    m_subtitle->setText(subtitle);
    m_subtitle->setVisible(!subtitle.isEmpty());
    setWindowTitle(title);
}

// As high as its body, and never higher than the window it stands over.
int FormDialog::wantedHeight() const
{
    const QWidget* over = parentWidget() ? parentWidget()->window() : nullptr;
    const int most = std::min(over ? over->height() : px(720), screen()->availableGeometry().height()) - px(32);
    QLayout* body = m_scroll->widget()->layout();
    const int bodyHeight = body->hasHeightForWidth() ? body->heightForWidth(px(m_width)) : body->sizeHint().height();
    const int rest = sizeHint().height() - m_scroll->sizeHint().height();
    return std::min(most, m_steadyHeight > 0 ? px(m_steadyHeight) : bodyHeight + rest + px(8));
}

void FormDialog::grow()
{
    if (!isVisible())
        return;
    if (wantedHeight() > height())
        resize(width(), wantedHeight());
    // It grows downwards, and its buttons must stay on the screen.
    const QRect available = screen()->availableGeometry();
    if (const int overflow = geometry().bottom() - available.bottom(); overflow > 0)
        move(x(), std::max(available.top(), y() - overflow));
}

bool FormDialog::isChanged() const
{
    const auto hasLines = [](const QPlainTextEdit* field) {
        return field->document()->isModified() && !field->document()->isEmpty();
    };
    return m_isChanged || std::ranges::any_of(findChildren<QLineEdit*>(), &QLineEdit::isModified)
           || std::ranges::any_of(findChildren<QPlainTextEdit*>(), hasLines);
}

// Asking again, as a second Escape does, keeps the form.
void FormDialog::askToDiscard()
{
    if (m_discard) {
        m_discard->hide();
        return std::exchange(m_discard, nullptr)->deleteLater();
    }
    m_discard = new MessageBand(MessageBand::Kind::Warning);
    m_discard->setText(tr("Discard what you have entered?"));
    connect(m_discard->addButton(tr("Keep editing")), &Button::clicked, this, &FormDialog::askToDiscard);
    connect(m_discard->addButton(tr("Discard")), &Button::clicked, this, &QDialog::reject);
    auto* whole = static_cast<QVBoxLayout*>(layout());
    whole->insertWidget(whole->indexOf(m_band) + 1, m_discard);
    m_discard->show();
    grow();
}

void FormDialog::closeEvent(QCloseEvent* event)
{
    if (!event->spontaneous() || !isChanged())
        return QDialog::closeEvent(event);
    event->ignore();
    if (!m_discard)
        askToDiscard();
}

void FormDialog::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape && isChanged())
        return askToDiscard();
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (!isEnter || focusWidget() == m_cancel)
        QDialog::keyPressEvent(event);
}

void FormDialog::showEvent(QShowEvent* event)
{
    resize(px(m_width), wantedHeight()); // first, because it is centred at this size
    QDialog::showEvent(event);
    // These signals come only from the operator, never from filling the form.
    for (const QComboBox* list : findChildren<QComboBox*>())
        connect(list, &QComboBox::activated, this, &FormDialog::setChanged, Qt::UniqueConnection);
    for (const QAbstractButton* button : findChildren<QAbstractButton*>())
        if (button->isCheckable())
            connect(button, &QAbstractButton::clicked, this, &FormDialog::setChanged, Qt::UniqueConnection);
    grow();
}

void FormDialog::paintEvent(QPaintEvent*)
{
    const Tokens& t = tokensFor(this);
    QPainter painter(this);
    painter.fillRect(rect(), t.raised);
}

} // namespace tekil::ui
