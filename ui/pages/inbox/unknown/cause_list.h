// What made operations Unknown, the largest first: each cause is a choice that narrows the list, with its sum and its
// time.
#pragma once

#include "ui/pages/inbox/unknown/unknown_summary.h"

#include <QWidget>

class QAbstractButton;
class QScrollArea;
class QVBoxLayout;

namespace tekil::ui::inbox {

class CauseList : public QWidget {
    Q_OBJECT
public:
    explicit CauseList(QWidget* parent = nullptr);
    void setReading(const InboxSummary& reading, std::int64_t nowUs);
    // The chosen cause; with isSingles() it is all that stand alone.
    const Cause* chosen() const;
    bool isSinglesChosen() const { return m_key == kSingles; }
    bool hasChoice() const { return chosen() || isSinglesChosen(); }
    void clearChoice();
    QAbstractButton* rowOf(const QString& key) const;

    static inline const QString kSingles = QStringLiteral("singles");

Q_SIGNALS:
    void causeChosen(); // or none any more

private:
    void showRows();
    void scrollTo(const QAbstractButton* row);
    void choose(const QString& key, bool checked);

    InboxSummary m_reading;
    std::int64_t m_nowUs = 0;
    QString m_key;
    QWidget* m_content;
    QVBoxLayout* m_column;
    QScrollArea* m_area;
};

// "bank: no answer came, 14:03:20 – 14:14:05"
QString causeSentence(const Cause& cause, std::int64_t nowUs);

} // namespace tekil::ui::inbox
