// The notice stands a little above the middle.
#include "ui/toolkit/lists/record_pane.h"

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

void RecordPane::arrange(QWidget* content, const QVector<std::pair<QString, QString>>& actions)
{
    m_column->addWidget(m_head = new InspectorHeader(false));
    m_column->addWidget(m_pending = new MessageBand(MessageBand::Kind::Pending));
    m_column->addWidget(content, 1);
    m_column->addWidget(m_acts = new ActionBar);
    m_toRequest = m_pending->addButton(tr("Show request"), Button::Weight::Quiet);
    m_pending->hide();
    m_acts->setHidden(actions.isEmpty());
    for (const auto& [action, label] : actions)
        m_acts->add(action, label);
    connect(m_head, &InspectorHeader::closeRequested, this, &DetailView::closeRequested);
    connect(m_acts, &ActionBar::triggered, this, &RecordPane::act);
    connect(m_toRequest, &Button::clicked, this,
            [this] { Q_EMIT recordWanted(QStringLiteral("approvals"), m_requestId); });
}

QWidget* RecordPane::stacked(std::initializer_list<QWidget*> blocks)
{
    auto* content = new QWidget;
    auto* rows = new QVBoxLayout(content);
    rows->setContentsMargins(px(16), px(12), px(16), px(16));
    rows->setSpacing(px(12));
    for (QWidget* block : blocks) {
        if (auto* label = qobject_cast<Label*>(block)) {
            label->setWordWrap(true);
            label->setSelectable();
        }
        rows->addWidget(block);
    }
    rows->addStretch(1);
    return scrolled(content);
}

void RecordPane::showPending(const QString& sentence, const QString& detail, const QString& requestId)
{
    m_requestId = requestId;
    m_toRequest->setHidden(requestId.isEmpty());
    m_pending->setText(sentence, detail);
    m_pending->setHidden(sentence.isEmpty());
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
