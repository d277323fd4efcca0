// The Overview's first row: the period's requests, operations, duplicates and double charges, and the ledger check.
#pragma once

#include "ui/records/overview/overview_words.h"

#include <QWidget>

class QAbstractButton;

namespace tekil::ui::overview {

class HeadlineFigure;
class LedgerCheck;

class Headline : public QWidget {
    Q_OBJECT
public:
    Headline();
    void setReading(const Reading& reading);
    QAbstractButton* figure(const QString& flow) const; // requests, operations, duplicates or double_charge
    QAbstractButton* ledgerCheck() const;

Q_SIGNALS:
    void flowWanted(const QString& flow);
    void ledgerWanted();

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QMap<QString, HeadlineFigure*> m_figures;
    LedgerCheck* m_ledger;
};

} // namespace tekil::ui::overview
