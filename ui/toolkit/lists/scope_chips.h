// Choices of which one is on, each with how many it holds: "Open 12", "Overdue 3".
#pragma once

#include <QStringList>
#include <QVector>
#include <QWidget>

namespace tekil::ui {

class Chip;

class ScopeChips : public QWidget {
    Q_OBJECT
public:
    explicit ScopeChips(const QVector<std::pair<QString, QString>>& scopes); // each id and its label
    void setWord(const QString& id, const QString& word, int count = -1); // -1: no count
    void setCount(const QString& id, int count); // after its first label
    void choose(const QString& id); // one that there is not clears the choice; says nothing
    QString chosen() const { return m_chosen; }
    Chip* chip(const QString& id) const;

Q_SIGNALS:
    void scopeChosen(const QString& id);

private:
    QStringList m_ids, m_labels;
    QVector<Chip*> m_chips;
    QString m_chosen;
};

} // namespace tekil::ui
