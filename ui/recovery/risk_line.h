// Money at risk and its ages on one ruled line; each age is a choice that narrows the list.
#pragma once

#include "ui/recovery/unknown_reading.h"

#include <QWidget>

#include <optional>

class QAbstractButton;

namespace tekil::ui::recovery {

class RiskLine : public QWidget {
    Q_OBJECT
public:
    explicit RiskLine(QWidget* parent = nullptr);
    void setReading(const UnknownReading& reading);
    std::optional<int> chosenAge() const { return m_chosen; }
    void clearChoice();
    QSize sizeHint() const override;
    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override;

Q_SIGNALS:
    void ageChosen(); // or none any more

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    struct Places {
        QRect sum;
        QVector<QRect> cells;
        int height;
    };
    Places placesIn(int width) const;
    QString figure() const;
    void arrange();
    void retranslate();

    UnknownReading m_reading;
    QVector<QAbstractButton*> m_cells;
    std::optional<int> m_chosen;
};

QString ageWord(int age);

} // namespace tekil::ui::recovery
