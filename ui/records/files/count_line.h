// How many records a file has, written as a sum: read = new + known + skipped + rejected. It holds or the file is
// wrong.
#pragma once

#include "ui/records/files/file_record.h"

#include "ui/toolkit/widgets/theme/theme.h"

#include <QWidget>

namespace tekil::ui::reconciliation {

class CountLine : public QWidget {
    Q_OBJECT
public:
    explicit CountLine(QWidget* parent = nullptr);
    void setReport(const FileReport& report);
    QString sentence() const { return accessibleName(); }
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return {px(280), sizeHint().height()}; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    struct Figure {
        QString caption, text;
        bool isNothing = false;
    };
    QVector<Figure> figures() const;
    void say();

    FileReport m_report;
};

} // namespace tekil::ui::reconciliation
