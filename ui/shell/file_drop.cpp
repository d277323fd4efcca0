// The window hears of everything that none of its fields takes for itself.
#include "ui/shell/file_drop.h"

#include "ui/toolkit/widgets/theme/theme.h"

#include <QDropEvent>
#include <QMimeData>
#include <QPainter>
#include <QUrl>

namespace tekil::ui {

namespace {

// What is not a file of this computer is nothing that could be read.
QStringList pathsIn(const QMimeData* data)
{
    QStringList paths;
    for (const QUrl& url : data->urls())
        if (url.isLocalFile())
            paths << url.toLocalFile();
    return paths;
}

} // namespace

FileDrop::FileDrop(QWidget* window, Offer offer) : QWidget(window), m_ask(std::move(offer))
{
    setAttribute(Qt::WA_TransparentForMouseEvents);
    hide();
    window->setAcceptDrops(true);
    window->installEventFilter(this);
}

bool FileDrop::eventFilter(QObject* watched, QEvent* event)
{
    switch (event->type()) {
    case QEvent::DragEnter: {
        auto* drag = static_cast<QDragEnterEvent*>(event);
        const QStringList paths = pathsIn(drag->mimeData());
        m_offer = paths.isEmpty() ? FileOffer{} : m_ask(paths);
        if (m_offer.words.isEmpty())
            return false;
        // Also where they are not taken: the reason stands there until they are gone.
        drag->acceptProposedAction();
        setGeometry(parentWidget()->rect());
        setAccessibleName(m_offer.words);
        raise();
        show();
        return true;
    }
    case QEvent::DragMove: static_cast<QDragMoveEvent*>(event)->acceptProposedAction(); return isVisible();
    case QEvent::DragLeave: hide(); return true;
    case QEvent::Drop: {
        auto* drop = static_cast<QDropEvent*>(event);
        hide();
        drop->acceptProposedAction();
        if (m_offer.isTaken)
            Q_EMIT dropped(pathsIn(drop->mimeData()));
        return true;
    }
    default: return QWidget::eventFilter(watched, event);
    }
}

void FileDrop::paintEvent(QPaintEvent*)
{
    const Tokens& t = tokensFor(this);
    QPainter painter(this);
    drawRing(painter, rect().adjusted(px(4), px(4), -px(4), -px(4)), px(2), px(6),
             m_offer.isTaken ? t.focus : t.failed);
    const QFont font = faceFont(Face::Title, QFont::Bold);
    const QRect text = QFontMetrics(font).boundingRect(QRect(0, 0, width() - px(160), height()), Qt::TextWordWrap,
                                                       m_offer.words);
    QRect box = text.adjusted(0, 0, px(64), px(40));
    box.moveCenter(rect().center());
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(t.lineStrong, 1));
    painter.setBrush(t.raised);
    painter.drawRoundedRect(box, px(6), px(6));
    painter.setFont(font);
    painter.setPen(t.ink);
    painter.drawText(box, Qt::AlignCenter | Qt::TextWordWrap, m_offer.words);
}

} // namespace tekil::ui
