// The shape and its word are painted into the room that the note leaves for them.
#include "ui/lists/record_head.h"

#include "ui/widgets/text/format.h"

#include <QBoxLayout>
#include <QEvent>
#include <QPainter>

namespace tekil::ui {

RecordHead::RecordHead(QWidget* parent)
    : QWidget(parent), m_note(new Label({}, Face::Second, QFont::Normal, Ink::Second)),
      m_amount(new Label({}, Face::Figure, QFont::DemiBold)), m_title(new Label({}, Face::Block, QFont::DemiBold)),
      m_subtitle(new Label({}, Face::Second, QFont::Normal, Ink::Second)), m_close(new IconButton(Icon::Close, {}))
{
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(px(16), px(12), px(12), px(12));
    rows->setSpacing(px(4));
    auto* first = new QHBoxLayout;
    m_note->setElided(true);
    first->addWidget(m_note, 1);
    first->addWidget(m_close);
    rows->addLayout(first);
    rows->addWidget(m_amount);
    m_title->setWordWrap(true);
    m_subtitle->setElided(true);
    for (Label* label : {m_amount, m_title, m_subtitle}) {
        label->setSelectable();
        rows->addWidget(label);
    }
    connect(m_close, &IconButton::clicked, this, &RecordHead::closeRequested);
    say();
}

void RecordHead::setFace(const RecordFace& face)
{
    m_face = face;
    say();
}

void RecordHead::setNote(const QString& note)
{
    m_face.note = note;
    m_note->setText(note);
}

void RecordHead::say()
{
    const int word = QFontMetrics(faceFont(Face::Block, QFont::Bold)).horizontalAdvance(m_face.standing.word);
    m_note->setContentsMargins(px(24) + word + px(10), 0, 0, 0);
    m_note->setText(m_face.note);
    m_amount->setVisible(m_face.amount.has_value());
    if (m_face.amount)
        m_amount->setText(formatter().money(m_face.amount->minor, m_face.amount->exponent, m_face.amount->currency));
    m_title->setText(m_face.title);
    m_subtitle->setText(m_face.subtitle);
    m_subtitle->setToolTip(plainToolTip(m_face.subtitle));
    m_close->setIcon(Icon::Close, tr("Close"));
    setAccessibleName(m_face.standing.word + QStringLiteral(": ") + m_face.title);
    update();
}

void RecordHead::paintEvent(QPaintEvent*)
{
    const Tokens& t = tokensFor(this);
    QPainter painter(this);
    const QRect line = m_note->geometry();
    const int size = px(16);
    const Shape shape = m_face.standing.shape;
    drawShape(painter, QRect(line.left(), line.center().y() - size / 2 + 1, size, size), shape, Strength::Subject, t);
    painter.setFont(faceFont(Face::Block, QFont::Bold));
    painter.setPen(wordColorOf(shape, Strength::Subject, t));
    painter.drawText(QPoint(line.left() + px(24), baselineOf(line)), m_face.standing.word);
    drawHairline(painter, rect(), Qt::BottomEdge, t.line);
}

void RecordHead::changeEvent(QEvent* event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::ApplicationFontChange)
        say();
}

} // namespace tekil::ui
