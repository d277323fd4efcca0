// What changes, step by step: a column for each step, and the cells that differ from the step before in a box.
#pragma once

#include "ui/toolkit/widgets/theme/theme.h"

#include <QStringList>
#include <QVector>
#include <QWidget>

namespace tekil::ui {

struct ChangeRow {
    QString label;
    QStringList cells;     // one for each step; a step that the row says nothing of is empty
    bool isGroup = false;  // names what the indented rows after it belong to
    bool indented = false;
};

class ChangeTable : public QWidget {
    Q_OBJECT
public:
    explicit ChangeTable(QWidget* parent = nullptr);
    void setSteps(const QStringList& steps); // "Now", "On approval", "When bank confirms"
    void setRows(const QVector<ChangeRow>& rows);
    const QVector<ChangeRow>& rows() const { return m_rows; }
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    int neededStep(Face face) const;
    int stepWidth() const;
    bool isNarrow(int width) const;
    int lineCount() const;
    void paintCell(QPainter& painter, const QRect& cell, const QString& text, bool changed) const;

    QStringList m_steps;
    QVector<ChangeRow> m_rows;
};

// Entries that will be written: debit and credit in columns of their own, one sum a currency below.
struct PostingLine {
    QString account;
    QString name;
    QString debit, credit; // one of them is empty
};

class PostingTable : public QWidget {
    Q_OBJECT
public:
    explicit PostingTable(QWidget* parent = nullptr);
    // `sums`: account holds the currency where there is more than one. `balanced` is said in words and with a tick.
    void setPostings(const QVector<PostingLine>& lines, const QVector<PostingLine>& sums, bool balanced);
    QString text() const; // as it would be read out
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    // Names and the figures of the debit column begin here; both columns of money end here.
    struct Columns {
        int names, debitLeft, debit, credit;
    };
    Columns columnsFor(int width) const;

    QVector<PostingLine> m_lines, m_sums;
    bool m_balanced = true;
};

} // namespace tekil::ui
