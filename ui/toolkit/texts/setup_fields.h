// The fields of setup forms: their types, labels and values as text. The IDs are those of sql/routines/admin/setup.
#pragma once

#include <QJsonObject>
#include <QVector>

#include <cstdint>

namespace tekil::ui {

struct SetupField {
    enum class Type : std::uint8_t {
        Text,
        Password, // not trimmed
        File, // a path on this computer
        Whole,
        Decimal, // sent as text, with a decimal point
        Duration, // sent in milliseconds
        Flag,
        Choice,
        Statuses,
        Time // only shown
    };
    Type type = Type::Text;
    QString label;
    QString hint = {};
    bool isOptional = false;
};

SetupField setupField(const QString& id);
QStringList fixedChoices(const QString& id); // empty if the database provides them
QString choiceText(const QString& id, const QString& code);
QString setupValueText(const QString& id, const QJsonValue& value);

// The sentence for the facts of a change_invalid refusal. Empty if the console does not know the problem.
QString setupProblemText(const QJsonObject& facts);

struct DurationUnit {
    std::int64_t ms;
    QString name;
};
QVector<DurationUnit> durationUnits(); // the largest first

} // namespace tekil::ui
