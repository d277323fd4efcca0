// The find field and what it found: one record opens at Enter, several are chosen from with the arrows.
#pragma once

#include "ui/toolkit/page/desk_page.h"

#include <QWidget>

#include <optional>

namespace tekil::ui {

class Field;

// What was found, under the field. It never takes the focus.
class FindResults : public QWidget {
    Q_OBJECT
public:
    explicit FindResults(QWidget* parent);
    void setHits(const QVector<FindHit>& hits, const QString& notice);
    void step(int by);
    int chosen() const { return m_hits.isEmpty() ? -1 : m_at; }
    const FindHit& hit(int row) const { return m_hits.at(row); }
    int count() const { return static_cast<int>(m_hits.size()); }
    QString notice() const { return m_notice; }
    QSize sizeHint() const override;

Q_SIGNALS:
    void picked(int row);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;

private:
    void paintHit(QPainter& painter, const QRect& row, const FindHit& hit) const;
    int rowAt(const QPoint& point) const;

    QVector<FindHit> m_hits;
    QString m_notice;
    int m_at = 0;
};

class FindBox : public QWidget {
    Q_OBJECT
public:
    explicit FindBox(QWidget* parent = nullptr);
    void addPage(DeskPage* page) { m_pages.append(page); } // what finds first is shown first
    // The pages that a text names. They are listed before the records.
    void setPageFinder(std::function<QVector<FindHit>(const QString&)> finder);
    void focusFind();
    Field* field() const { return m_field; }
    FindResults* results() const { return m_results; }

Q_SIGNALS:
    void left(); // by Esc in an empty field
    void chosen(const QString& pageId, const QString& recordId);
    void pageChosen(const QString& pageId);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void look(const QString& text);
    void take(const QString& text, int page, const FindAnswer& answer);
    void showAnswer();
    void showResults();
    void pick(int row);
    void showPlaceholder();

    Field* m_field;
    FindResults* m_results;
    QVector<DeskPage*> m_pages;
    std::function<QVector<FindHit>(const QString&)> m_findPages;
    qsizetype m_pageHits = 0; // the first results
    QVector<std::optional<FindAnswer>> m_answers; // of m_looked, one a page
    QString m_looked;       // the text that the results belong to
    bool m_openFirst = false; // Enter was pressed before the answer came
};

} // namespace tekil::ui
