#include "ui/shell/news_band.h"

#include <QEvent>

namespace tekil::ui {

NewsBand::NewsBand(QWidget* parent) : MessageBand(Kind::Quiet, parent), m_show(addButton({})), m_dismiss(addButton({}))
{
    connect(m_show, &Button::clicked, this, [this] {
        const Item item = m_items.takeFirst();
        showNext();
        Q_EMIT recordWanted(item.page, item.news.id);
    });
    connect(m_dismiss, &Button::clicked, this, [this] {
        if (isSuccess(m_items.front().news.kind))
            return expire();
        m_items.removeFirst();
        showNext();
    });
    showNext();
}

void NewsBand::add(const QString& pageId, const News& news)
{
    m_items.removeIf([&](const Item& item) { return item.page == pageId && item.news.id == news.id; });
    if (!news.sentence.isEmpty()) // else it only ends the earlier notice
        m_items.insert(isSuccess(news.kind) ? 0 : m_items.size(), {pageId, news}); // the latest success comes first
    std::ranges::stable_partition(m_items, [](const Item& item) { return !isSuccess(item.news.kind); });
    if (isSuccess(news.kind))
        expiry()->start();
    showNext();
}

void NewsBand::expire()
{
    m_items.removeIf([](const Item& item) { return isSuccess(item.news.kind); });
    showNext();
}

void NewsBand::showNext()
{
    setVisible(!m_items.isEmpty());
    if (m_items.isEmpty())
        return;
    const News& news = m_items.front().news;
    setKind(news.kind);
    setText(news.sentence, news.whatToDo);
    const int more = static_cast<int>(m_items.size()) - 1;
    m_show->setText(tr("Show"));
    m_dismiss->setText(more > 0 ? tr("Dismiss (%n more)", nullptr, more) : tr("Dismiss"));
}

} // namespace tekil::ui
