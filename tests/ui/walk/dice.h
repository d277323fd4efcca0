// The walk's random choices.
#pragma once

#include <QRandomGenerator>
#include <QRect>

namespace tekil::test::walk {

class Dice : public QRandomGenerator {
public:
    using QRandomGenerator::QRandomGenerator;

    bool oneIn(int count) { return bounded(count) == 0; }
    QPoint pointIn(const QRect& area)
    {
        return area.topLeft() + QPoint{bounded(std::max(1, area.width())), bounded(std::max(1, area.height()))};
    }
    template <class T>
    T oneOf(const QList<T>& choices)
    {
        return choices.at(bounded(choices.size()));
    }
    // Takes a card out of `deck`, which is refilled when it is empty. Each of `all` thus comes once in every round.
    template <class T>
    T draw(QList<T>& deck, const QList<T>& all)
    {
        if (deck.isEmpty())
            deck = all;
        return deck.takeAt(bounded(deck.size()));
    }
};

} // namespace tekil::test::walk
