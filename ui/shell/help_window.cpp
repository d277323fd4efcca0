// Links between pages are followed by name; nothing is fetched from anywhere.
#include "ui/shell/help_window.h"

#include "ui/toolkit/widgets/theme/theme.h"

#include <QAbstractTextDocumentLayout>
#include <QBoxLayout>
#include <QEvent>
#include <QKeyEvent>
#include <QLineEdit>
#include <QListWidget>
#include <QPointer>
#include <QScrollBar>
#include <QShortcut>
#include <QTextBlock>
#include <QTextBrowser>
#include <QTextTable>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

// The theme gives links the colour of the text, and Qt does not underline those of Markdown.
void underlineLinks(QTextDocument& page)
{
    QList<QTextCursor> links; // a change of format would invalidate the iterators
    for (QTextBlock block = page.begin(); block.isValid(); block = block.next())
        for (auto part = block.begin(); !part.atEnd(); ++part)
            if (const QTextFragment text = part.fragment(); !text.charFormat().anchorHref().isEmpty()) {
                QTextCursor& link = links.emplace_back(&page);
                link.setPosition(text.position());
                link.setPosition(text.position() + text.length(), QTextCursor::KeepAnchor);
            }
    QTextCharFormat underlined;
    underlined.setFontUnderline(true);
    for (QTextCursor& link : links)
        link.mergeCharFormat(underlined);
}

} // namespace

void HelpWindow::open(const QString& page)
{
    static QPointer<HelpWindow> window;
    if (!window)
        window = new HelpWindow;
    window->m_search->clear();
    window->load(page);
    window->fillList();
    window->show();
    window->raise();
    window->activateWindow();
}

HelpWindow::HelpWindow() : m_search(new QLineEdit), m_list(new QListWidget), m_text(new QTextBrowser)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setAttribute(Qt::WA_QuitOnClose, false);
    auto* side = new QWidget;
    side->setFixedWidth(px(280));
    auto* column = new QVBoxLayout(side);
    column->setContentsMargins(px(12), px(12), 0, px(12));
    m_search->setFixedHeight(px(32));
    column->addWidget(m_search);
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setWordWrap(true);
    m_list->setSpacing(px(2));
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    column->addWidget(m_list);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(side);
    row->addWidget(m_text, 1);
    connect(m_search, &QLineEdit::textChanged, this, &HelpWindow::fillList);
    connect(m_search, &QLineEdit::returnPressed, this, [this] { m_list->setCurrentRow(0); });
    connect(m_list, &QListWidget::currentRowChanged, this, &HelpWindow::showHit);
    connect(new QShortcut(QKeySequence::Find, this), &QShortcut::activated, this, [this] { m_search->setFocus(); });
    m_text->setFrameShape(QFrame::NoFrame);
    m_text->setOpenLinks(false);
    m_text->document()->setResourceProvider([this](const QUrl& name) {
        const qreal ratio = devicePixelRatioF();
        QImage picture
            = QImage(u":/help/"_s + name.path()).scaledToWidth(qRound(px(760) * ratio), Qt::SmoothTransformation);
        picture.setDevicePixelRatio(ratio);
        return QVariant(picture);
    });
    m_text->document()->setDocumentMargin(px(20));
    connect(m_text, &QTextBrowser::anchorClicked, this, [this](const QUrl& link) {
        load(link.toString().section(u'.', 0, 0));
        fillList();
    });
    resize(px(1'120), px(680));
}

void HelpWindow::fillList()
{
    const bool searches = !m_search->text().trimmed().isEmpty();
    m_hits = searches ? searchHelp(m_search->text()) : helpContents();
    const QSignalBlocker quiet(m_list);
    m_list->clear();
    for (const HelpHit& hit : std::as_const(m_hits)) {
        m_list->addItem(hit.section.isEmpty() ? hit.title : hit.title + u" › "_s + hit.section);
        if (!searches && hit.page == m_page)
            m_list->setCurrentRow(m_list->count() - 1);
    }
    if (m_hits.isEmpty())
        (new QListWidgetItem(tr("No results."), m_list))->setFlags(Qt::NoItemFlags);
    m_search->setPlaceholderText(tr("Search the guide"));
    m_search->setAccessibleName(tr("Search the guide"));
    m_list->setAccessibleName(searches ? tr("Search results") : tr("Contents"));
}

void HelpWindow::showHit(int row)
{
    if (row < 0 || row >= m_hits.size())
        return;
    load(m_hits.at(row).page);
    const QTextDocument* document = m_text->document();
    for (QTextBlock block = document->begin(); block.isValid(); block = block.next())
        if (block.blockFormat().headingLevel() == 2 && block.text() == m_hits.at(row).section)
            m_text->verticalScrollBar()->setValue(qRound(document->documentLayout()->blockBoundingRect(block).top()));
}

void HelpWindow::load(const QString& page)
{
    m_page = helpMarkdown(page).isEmpty() ? u"getting-started"_s : page;
    setWindowTitle(tr("Help"));
    m_text->setAccessibleName(tr("Help"));
    m_text->document()->setDefaultFont(faceFont(Face::Body));
    m_text->setMarkdown(helpMarkdown(m_page));
    underlineLinks(*m_text->document());
    // A long command wraps, too.
    for (QTextBlock block = m_text->document()->begin(); block.isValid(); block = block.next()) {
        QTextBlockFormat format = block.blockFormat();
        if (!format.nonBreakableLines())
            continue;
        format.setNonBreakableLines(false);
        QTextCursor(block).setBlockFormat(format);
    }
    for (QTextFrame* frame : m_text->document()->rootFrame()->childFrames())
        if (auto* table = qobject_cast<QTextTable*>(frame)) {
            QTextTableFormat format = table->format();
            format.setBorderCollapse(true);
            format.setBorder(1);
            format.setBorderBrush(palette().mid());
            format.setBorderStyle(QTextFrameFormat::BorderStyle_Solid);
            format.setCellSpacing(0);
            format.setCellPadding(px(4));
            format.setBottomMargin(px(8));
            table->setFormat(format);
        }
}

void HelpWindow::changeEvent(QEvent* event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::LanguageChange && !m_page.isEmpty()) {
        load(m_page);
        fillList();
    }
}

void HelpWindow::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape)
        close();
    else
        QWidget::keyPressEvent(event);
}

} // namespace tekil::ui
