// Three lines: state, amount, id.
#include "ui/toolkit/widgets/panels/inspector_header.h"

#include "ui/toolkit/widgets/text/format.h"

#include <QClipboard>
#include <QGridLayout>
#include <QGuiApplication>
#include <QPainter>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

InspectorHeader::InspectorHeader(bool isOperation)
    : m_age(new Label({}, Face::Body, QFont::Normal, Ink::Second)), m_amount(new Label({}, Face::Figure, QFont::Bold)),
      m_currency(new Label({}, Face::Body, QFont::Normal, Ink::Third)),
      m_id(new Label({}, Face::Mono, QFont::Normal, Ink::Second)),
      m_title(new Label({}, isOperation ? Face::Second : Face::Block, QFont::Bold)),
      m_subtitle(new Label({}, Face::Second, QFont::Normal, Ink::Second)),
      m_copyId(new IconButton(Icon::Copy, tr("Copy ID"))), m_copy(new IconButton(Icon::Copy, tr("Copy summary"))),
      m_open(new IconButton(Icon::Open, tr("Open in new window"))), m_close(new IconButton(Icon::Close, tr("Close")))
{
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(px(16), px(10), px(16), px(6));
    rows->setSpacing(px(4));
    auto* first = new QHBoxLayout;
    first->setSpacing(px(4));
    first->addWidget(m_age, 1);
    for (IconButton* button : {m_copy, m_open, m_close})
        first->addWidget(button);
    m_age->setElided(true);
    rows->addLayout(first);

    auto* second = new QHBoxLayout;
    second->setSpacing(px(6));
    second->addWidget(m_amount, 0, Qt::AlignBottom);
    second->addWidget(m_currency, 0, Qt::AlignBottom);
    m_currency->setContentsMargins(0, 0, 0, px(2));
    second->addStretch(1);
    auto* names = new QVBoxLayout;
    names->setSpacing(0);
    m_subtitle->setElided(true);
    for (Label* label : {m_title, m_subtitle}) {
        label->setAlignment((isOperation ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter);
        label->setSelectable();
        names->addWidget(label);
    }
    m_title->setWordWrap(!isOperation);
    rows->addLayout(second);
    (isOperation ? static_cast<QBoxLayout*>(second) : rows)->addLayout(names);

    auto* third = new QHBoxLayout;
    third->setSpacing(px(2));
    third->addWidget(m_id);
    third->addWidget(m_copyId);
    third->addStretch(1);
    rows->addLayout(third);
    m_amount->setSelectable();
    m_id->setSelectable();
    for (QWidget* part : QWidgetList{m_id, m_copyId, m_copy, m_open})
        part->setVisible(isOperation);

    connect(m_copyId, &IconButton::clicked, this, [this] { QGuiApplication::clipboard()->setText(m_head.id); });
    connect(m_copy, &IconButton::clicked, this, &InspectorHeader::copyRequested);
    connect(m_open, &IconButton::clicked, this, &InspectorHeader::openRequested);
    connect(m_close, &IconButton::clicked, this, &InspectorHeader::closeRequested);
}

void InspectorHeader::setHead(const InspectorHead& head)
{
    m_head = head;
    m_id->setText(head.id);
    m_title->setText(head.title);
    m_subtitle->setText(head.subtitle);
    m_subtitle->setToolTip(plainToolTip(head.subtitle));
    showAmount();
    setAge(head.age);
}

void InspectorHeader::showAmount()
{
    m_amount->setText(m_head.amount ? formatter().amount(m_head.amount->minor, m_head.amount->exponent) : QString());
    m_currency->setText(m_head.amount ? m_head.amount->currency : QString());
    for (Label* label : {m_amount, m_currency})
        label->setVisible(m_head.amount.has_value());
}

void InspectorHeader::setAge(const QString& age)
{
    m_head.age = age;
    const QFontMetrics metrics(faceFont(Face::Block, QFont::Bold));
    const int clock = m_head.pending ? px(22) : 0;
    m_age->setContentsMargins(px(24) + metrics.horizontalAdvance(m_head.status.word) + px(8) + clock, 0, 0, 0);
    m_age->setText(age);
    setAccessibleName(
        tr("%1 %2, %3")
            .arg(m_head.status.word, age, m_head.amount ? m_amount->text() + u' ' + m_currency->text() : m_head.title));
    setAccessibleDescription(m_head.pending ? tr("A request is pending approval.") : QString());
    update();
}

void InspectorHeader::setOneLine()
{
    delete layout();
    delete std::exchange(m_title, new Label({}, Face::Title, QFont::Bold));
    delete std::exchange(m_amount, new Label({}, Face::Title, QFont::Bold));
    m_amount->setSelectable();
    m_title->setSelectable();
    m_title->setElided(true);
    m_subtitle->setAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    m_currency->setContentsMargins(0, 0, px(8), 0);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(px(16), px(10), px(16), px(2));
    row->setSpacing(px(8));
    row->addWidget(m_title);
    row->addWidget(m_subtitle, 1);
    for (QWidget* part : QWidgetList{m_age, m_amount, m_currency, m_copy})
        row->addWidget(part);
    m_id->hide(); // the page shows it beside the key
    m_copyId->hide();
    m_isOneLine = true;
    setInOwnWindow(true);
}

void InspectorHeader::setInOwnWindow(bool own)
{
    m_open->setVisible(!own);
    m_close->setVisible(!own);
}

void InspectorHeader::paintEvent(QPaintEvent*)
{
    const Tokens& t = tokensFor(this);
    QPainter painter(this);
    const QRect line = m_age->geometry();
    const int size = px(16);
    drawShape(painter, QRect(line.left(), line.center().y() - size / 2 + 1, size, size), m_head.status.shape,
              Strength::Subject, t);
    painter.setFont(faceFont(Face::Block, QFont::Bold));
    painter.setPen(wordColorOf(m_head.status.shape, Strength::Subject, t));
    painter.drawText(QPoint(line.left() + px(24), baselineOf(line)), m_head.status.word);
    if (m_id->isHidden() && !m_isOneLine)
        drawHairline(painter, rect(), Qt::BottomEdge, t.line);
    if (!m_head.pending)
        return;
    const int word = QFontMetrics(faceFont(Face::Block, QFont::Bold)).horizontalAdvance(m_head.status.word);
    drawShape(painter, QRect(line.left() + px(24) + word + px(8), line.center().y() - size / 2 + 1, size, size),
              Shape::Waiting, Strength::Subject, t);
}

} // namespace tekil::ui
