// A titled list at the side of the Overview. It shows the rows that fit, and each opens what it is about.
#pragma once

#include "ui/toolkit/widgets/theme/theme.h"

#include <QWidget>

namespace tekil::ui::overview {

// A page with a filter, or with one record.
struct Target {
    QString page, filter = {}, record = {};
};

struct SideRow {
    QString lead = {}; // a time, in a column of its own
    QString title, value = {}, detail = {};
    QColor Tokens::* detailHue = &Tokens::ink3;
    Target target = {};
    int dropOrder = 0; // if not all rows fit, the highest goes first, and of those the last
};

class SideButton;

class SideList : public QWidget {
    Q_OBJECT
public:
    SideList();
    void setRows(const QString& title, const QString& note, const QVector<SideRow>& rows, const QString& emptyText);
    QStringList lines() const; // of all rows: "bank, 93% · 162 ms, reconciled to 3 Mar"
    QSize sizeHint() const override; // for all rows
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void opened(const tekil::ui::overview::Target& target);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    int shownRows() const;
    void arrange();

    QString m_title, m_note, m_emptyText;
    QVector<SideRow> m_rows;
    QVector<SideButton*> m_buttons; // reused, so that a refresh keeps the focus
};

} // namespace tekil::ui::overview
