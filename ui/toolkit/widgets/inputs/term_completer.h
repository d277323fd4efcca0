// Completes the last word of a filter field: what is offered depends on what the word is so far.
#pragma once

#include <QCompleter>

#include <functional>

class QLineEdit;
class QStringListModel;

namespace tekil::ui {

class TermCompleter : public QCompleter {
    Q_OBJECT
public:
    // Every word that could stand there; those that begin with what is written are shown. "state:" goes on,
    // "state:unknown" is whole.
    using Offers = std::function<QStringList()>;
    TermCompleter(QLineEdit* field, Offers offers);

Q_SIGNALS:
    void completed(const QString& text); // the whole field's, once its last word is whole too

protected:
    QString pathFromIndex(const QModelIndex& index) const override; // the whole text with its last word completed
    QStringList splitPath(const QString& path) const override;      // its last word alone

private:
    QLineEdit* m_field;
    QStringListModel* m_words;
};

} // namespace tekil::ui
