// The numbers stand in a margin of the field, and scroll with it.
#include "ui/pages/books/reconciliation/profiles/profile_text.h"

#include "ui/toolkit/widgets/theme/tekil_style.h"
#include "ui/toolkit/widgets/theme/theme.h"

#include <QEvent>
#include <QPainter>
#include <QTextBlock>

namespace tekil::ui::reconciliation {

class ProfileText::Gutter : public QWidget {
public:
    explicit Gutter(ProfileText* text) : QWidget(text), m_text(text) {}

protected:
    void paintEvent(QPaintEvent* event) override { m_text->paintGutter(event); }

private:
    ProfileText* m_text;
};

ProfileText::ProfileText(QWidget* parent) : QPlainTextEdit(parent), m_gutter(new Gutter(this))
{
    setFont(faceFont(Face::Mono));
    setLineWrapMode(QPlainTextEdit::NoWrap);
    setFrameShape(QFrame::NoFrame);
    setTabChangesFocus(true);
    document()->setDocumentMargin(px(6));
    connect(this, &QPlainTextEdit::blockCountChanged, this, &ProfileText::arrange);
    connect(this, &QPlainTextEdit::updateRequest, this, [this](const QRect& rect, int dy) {
        if (dy != 0)
            m_gutter->scroll(0, dy);
        else
            m_gutter->update(0, rect.y(), m_gutter->width(), rect.height());
    });
    arrange();
}

int ProfileText::gutterWidth() const
{
    const auto digits = QString::number(std::max(99, blockCount())).size();
    return px(16) + QFontMetrics(font()).horizontalAdvance(u'0') * static_cast<int>(digits);
}

void ProfileText::arrange()
{
    setViewportMargins(gutterWidth(), 0, 0, 0);
    const QRect inside = contentsRect();
    m_gutter->setGeometry(inside.left(), inside.top(), gutterWidth(), inside.height());
}

void ProfileText::markLine(int line)
{
    m_marked = line;
    if (line > 0 && line <= blockCount()) {
        QTextCursor at(document()->findBlockByNumber(line - 1));
        at.select(QTextCursor::LineUnderCursor);
        setTextCursor(at);
        centerCursor();
    }
    m_gutter->update();
}

void ProfileText::resizeEvent(QResizeEvent* event)
{
    QPlainTextEdit::resizeEvent(event);
    arrange();
}

void ProfileText::changeEvent(QEvent* event)
{
    QPlainTextEdit::changeEvent(event);
    if (event->type() == QEvent::FontChange && m_gutter)
        arrange();
}

void ProfileText::paintEvent(QPaintEvent* event)
{
    QPlainTextEdit::paintEvent(event);
    const Tokens& t = tokensFor(this);
    QPainter painter(viewport());
    const QColor border = property(kFieldError).toBool() ? t.failed : hasFocus() ? t.focus : t.control;
    drawRing(painter, viewport()->rect(), hasFocus() ? px(2) : 1, px(4), border);
}

void ProfileText::paintGutter(QPaintEvent* event)
{
    const Tokens& t = tokensFor(this);
    QPainter painter(m_gutter);
    painter.setFont(font());
    QTextBlock block = firstVisibleBlock();
    qreal top = blockBoundingGeometry(block).translated(contentOffset()).top();
    while (block.isValid() && top <= event->rect().bottom()) {
        const qreal height = blockBoundingRect(block).height();
        const int line = block.blockNumber() + 1;
        painter.setPen(line == m_marked ? t.failed : t.ink3);
        painter.drawText(QRectF(0, top, m_gutter->width() - px(8), height), Qt::AlignRight | Qt::AlignVCenter,
                         QString::number(line));
        block = block.next();
        top += height;
    }
}

} // namespace tekil::ui::reconciliation
