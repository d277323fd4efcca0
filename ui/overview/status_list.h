// A short titled list at the side of the Overview. A click opens the page that has all of it.
#pragma once

#include "ui/widgets/theme/state_shape.h"

#include <QAbstractButton>

namespace tekil::ui::overview {

struct StatusRow {
    QString name, value;
    std::optional<Shape> shape = {}; // if it needs attention
};

class StatusList : public QAbstractButton {
    Q_OBJECT
public:
    StatusList();
    void setRows(const QString& title, const QVector<StatusRow>& rows, const QString& emptyText);
    QStringList lines() const; // as they are shown
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QVector<StatusRow> m_rows;
};

} // namespace tekil::ui::overview
