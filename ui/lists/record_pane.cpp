// The notice stands a little above the middle.
#include "ui/lists/record_pane.h"

#include <QPainter>
#include <QScrollArea>
#include <QVBoxLayout>

namespace tekil::ui {

RecordPane::RecordPane(QWidget* parent)
    : DetailView(parent), m_body(new QWidget), m_notice(new QWidget), m_column(new QVBoxLayout(m_body)),
      m_what(new Label({}, Face::Body, QFont::Bold)), m_wayOut(new Label({}, Face::Second, QFont::Normal, Ink::Second))
{
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins(1, 0, 0, 0);
    whole->setSpacing(0);
    auto* notice = new QVBoxLayout(m_notice);
    notice->setContentsMargins(px(24), px(24), px(24), px(24));
    notice->addStretch(1);
    for (Label* line : {m_what, m_wayOut}) {
        line->setAlignment(Qt::AlignCenter);
        line->setWordWrap(true);
        notice->addWidget(line);
    }
    notice->addStretch(2);
    m_column->setContentsMargins(0, 0, 0, 0);
    m_column->setSpacing(0);
    whole->addWidget(m_notice, 1);
    whole->addWidget(m_body, 1);
    m_body->hide();
}

void RecordPane::showNotice(const QString& what, const QString& wayOut)
{
    m_what->setText(what);
    m_wayOut->setText(wayOut);
    m_notice->show();
    m_body->hide();
}

void RecordPane::showBody()
{
    m_notice->hide();
    m_body->show();
}

QScrollArea* RecordPane::scrolled(QWidget* content)
{
    auto* area = new QScrollArea;
    area->setWidget(content);
    area->setWidgetResizable(true);
    area->setFrameShape(QFrame::NoFrame);
    area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    area->setFocusPolicy(Qt::NoFocus);
    content->setAutoFillBackground(false);
    area->viewport()->setAutoFillBackground(false);
    return area;
}

void RecordPane::paintEvent(QPaintEvent*)
{
    const Tokens& t = tokensFor(this);
    QPainter painter(this);
    painter.fillRect(rect(), t.base);
    if (!t.current && m_body->isVisible())
        drawHatch(painter, rect(), t);
    drawHairline(painter, rect(), Qt::LeftEdge, t.lineStrong);
}

} // namespace tekil::ui
