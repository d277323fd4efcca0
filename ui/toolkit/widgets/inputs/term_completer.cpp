// The line edit's own completer: its popup is gone over with the arrows, Enter takes, Esc closes it and nothing else.
#include "ui/toolkit/widgets/inputs/term_completer.h"

#include <QAbstractItemView>
#include <QLineEdit>
#include <QStringListModel>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kShown = 8;

qsizetype lastWordAt(const QString& text)
{
    return text.lastIndexOf(u' ') + 1;
}

} // namespace

TermCompleter::TermCompleter(QLineEdit* field, Offers offers)
    : QCompleter(field), m_field(field), m_words(new QStringListModel(this))
{
    setModel(m_words);
    setCaseSensitivity(Qt::CaseInsensitive);
    setMaxVisibleItems(kShown);
    // A word that is whole needs no list; nor does a place where none has begun.
    connect(field, &QLineEdit::textEdited, this, [this, offers = std::move(offers)](const QString& text) {
        const QString word = text.mid(lastWordAt(text));
        QStringList words;
        if (!word.isEmpty())
            for (const QString& one : offers())
                if (one.startsWith(word, Qt::CaseInsensitive) && one.size() > word.size())
                    words << one;
        // "state:" is offered before its values are.
        if (!word.contains(u':'))
            words.removeIf([](const QString& one) { return one.contains(u':') && !one.endsWith(u':'); });
        m_words->setStringList(words);
        if (words.isEmpty())
            popup()->hide();
    });
    field->setCompleter(this);
    // The field takes the word in the same turn.
    connect(
        this, qOverload<const QString&>(&QCompleter::activated), field,
        [this] {
            if (!m_field->text().endsWith(u':')) // its value comes next
                Q_EMIT completed(m_field->text());
        },
        Qt::QueuedConnection);
}

QString TermCompleter::pathFromIndex(const QModelIndex& index) const
{
    const QString text = m_field->text();
    return text.left(lastWordAt(text)) + QCompleter::pathFromIndex(index);
}

QStringList TermCompleter::splitPath(const QString& path) const
{
    return {path.mid(lastWordAt(path))};
}

} // namespace tekil::ui
