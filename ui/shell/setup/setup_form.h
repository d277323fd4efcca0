// A column of setup fields. It reads them as JSON, marks a wrong one, and never clears what was typed.
#pragma once

#include "ui/toolkit/texts/setup_fields.h"
#include "ui/toolkit/widgets/inputs/form_dialog.h"

#include <optional>

class QComboBox;

namespace tekil::ui {

class SetupForm : public QWidget {
    Q_OBJECT
public:
    // Each field's widget has the field's ID as its object name.
    SetupForm(const QStringList& ids, const QJsonObject& initial, QWidget* parent = nullptr);

    void setChoices(const QString& id, const QStringList& codes);
    void setShown(const QString& id, bool shown); // a hidden field is not read
    void setHint(const QString& id, const QString& hint);
    void setOptional(const QString& id, bool isOptional = true);
    bool has(const QString& id) { return find(id) != nullptr; }

    // An empty optional field is null. Nothing if a field is wrong: those are marked, and the first gets the focus.
    std::optional<QJsonObject> read();
    // A decimal field's amount. Nothing, and the field is marked, unless it is above zero and fits the currency.
    std::optional<std::int64_t> minorUnits(const QString& id, const QString& currency);
    bool markWrong(const QString& id, const QString& problem); // false if the form has no such field
    QString problemAt(const QString& id) const;
    void focusFirst();

Q_SIGNALS:
    void edited(const QString& id);

private:
    struct Entry {
        QString id;
        SetupField field;
        QWidget* input = nullptr;
        QComboBox* unit = nullptr; // of a duration
        FormRow* row = nullptr;
        std::optional<QString> hint = {};
        bool isOptional = false;
    };
    void add(const QString& id);
    static void showHint(const Entry& entry);
    static QJsonValue valueOf(const Entry& entry, QString& problem);
    void retranslate();
    Entry* find(const QString& id);

    const QJsonObject m_initial;
    QVector<Entry> m_entries;
};

} // namespace tekil::ui
