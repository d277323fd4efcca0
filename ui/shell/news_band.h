// What has ended while the person did something else: one at a time above every page, until it is shown or dismissed.
// Problems come first. Successes go together, by one click or by themselves.
#pragma once

#include "ui/toolkit/page/desk_page.h"

namespace tekil::ui {

class NewsBand : public MessageBand {
    Q_OBJECT
public:
    struct Item {
        QString page;
        News news;
    };

    explicit NewsBand(QWidget* parent = nullptr);
    // Later news of the same record take the place of earlier ones.
    void add(const QString& pageId, const News& news);
    const QVector<Item>& items() const { return m_items; } // not yet dismissed
    Button* showButton() const { return m_show; }
    Button* dismissButton() const { return m_dismiss; }

Q_SIGNALS:
    void recordWanted(const QString& pageId, const QString& recordId);

protected:
    void expire() override;

private:
    void showNext();

    QVector<Item> m_items;
    Button *m_show, *m_dismiss;
};

} // namespace tekil::ui
