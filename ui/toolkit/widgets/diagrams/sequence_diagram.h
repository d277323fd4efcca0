// A sequence diagram of merchant, Tekil and provider. Each step is a row of a list, so the keyboard and screen readers
// treat it like any other list.
#pragma once

#include "ui/toolkit/widgets/theme/state_shape.h"

#include <QListView>

#include <optional>

class QStandardItemModel;

namespace tekil::ui {

struct SequenceLine {
    // Request: a solid arrow. Response: a dashed one. Lost: a dashed one that ends in a cross. Note and State: text
    // beside Tekil's line.
    enum class Kind : std::uint8_t { Request, Response, Lost, Note, State };
    enum class Way : std::uint8_t { FromMerchant, ToMerchant, FromProvider, ToProvider };
    enum class Tone : std::uint8_t { Plain, First, Repeat, Success, Failure };

    Kind kind = Kind::Note;
    QString label;
    Way way = Way::FromMerchant;
    Tone tone = Tone::Plain;
    std::optional<Shape> state = {}; // Tekil's line has its colour from here on; a State also names it
};

struct SequenceStep {
    std::int64_t atUs = 0;
    QString text; // the step as a sentence, for screen readers
    QVector<SequenceLine> lines;
};

class SequenceDiagram : public QListView {
    Q_OBJECT
public:
    explicit SequenceDiagram(QWidget* parent = nullptr);

    void setParties(const QString& merchant, const QString& provider); // the titles; without one, no provider is drawn
    // Keeps the selected row and the scroll position, or stays at the end if it was there.
    void setSteps(const QVector<SequenceStep>& steps);
    const QVector<SequenceStep>& steps() const { return m_steps; }
    void setFollowsEnd(bool follows) { m_followsEnd = follows; }

Q_SIGNALS:
    void stepChosen(int step); // -1: none

protected:
    void currentChanged(const QModelIndex& current, const QModelIndex& previous) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    class Heads;
    class Rows;
    struct Columns {
        int merchant, tekil, provider, right;
    };
    Columns columns() const;
    void placeHeads();
    void spreadLines();

    QVector<SequenceStep> m_steps;
    QVector<std::optional<ui::Shape>> m_statesBefore; // of each step, and then the last one
    QString m_merchant, m_provider;
    QStandardItemModel* m_model;
    Heads* m_heads;
    bool m_followsEnd = false;
    int m_spread = 0; // added below each line of a short history
};

} // namespace tekil::ui
