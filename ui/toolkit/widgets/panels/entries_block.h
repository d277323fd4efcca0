// The legs of a posting, each a positive debit or credit as on every other page, and their total in each currency.
#pragma once

#include "ui/toolkit/widgets/tables/amount_sums.h"

#include <QVector>
#include <QWidget>

namespace tekil::ui {

struct EntryLine {
    QString account; // "101"
    QString name;    // "C-20418"
    Amount amount;   // negative: debit
};

class EntriesBlock : public QWidget {
    Q_OBJECT
public:
    explicit EntriesBlock(QWidget* parent = nullptr);
    // `note` says what the entries are where they are not written: "none written; if charged:".
    void setEntries(const QVector<EntryLine>& lines, const QString& note = {});
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;
    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    // Where names and the words for the two sides begin. Narrow: the amount stands below its account.
    struct Columns {
        int names, side;
        bool isNarrow;
    };
    Columns columnsFor(int width) const;
    // One for each currency: what both sides add up to, or their difference if they do not agree.
    QVector<std::pair<QString, Amount>> totals() const;

    QVector<EntryLine> m_lines;
    QString m_note;
};

} // namespace tekil::ui
