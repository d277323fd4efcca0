// Files that are dragged over the window: what would become of them is said before they are let go.
#pragma once

#include "ui/toolkit/page/desk_page.h"

#include <QStringList>
#include <QWidget>

#include <functional>

namespace tekil::ui {

// Lies over the whole window while files are held above it.
class FileDrop : public QWidget {
    Q_OBJECT
public:
    using Offer = std::function<FileOffer(const QStringList&)>;
    FileDrop(QWidget* window, Offer offer);
    QString words() const { return m_offer.words; }

Q_SIGNALS:
    void dropped(const QStringList& paths);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    Offer m_ask;
    FileOffer m_offer;
};

} // namespace tekil::ui
