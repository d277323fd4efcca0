#include "ui/pages/books/reconciliation/mapping/profile_draft.h"

#include <QJsonArray>

#include <algorithm>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

// A profile may write one word or a list.
QStringList wordsAt(const QJsonObject& table, const QString& key)
{
    return table.value(key).toVariant().toStringList();
}

void append(QJsonObject& table, const QString& key, const QStringList& more)
{
    QStringList words = wordsAt(table, key) + more;
    words.removeDuplicates();
    table.insert(key, QJsonArray::fromStringList(words));
}

void setFlag(QJsonObject& table, const QString& key, bool isSet)
{
    table.insert(key, isSet ? QJsonValue(true) : QJsonValue::Undefined);
}

void removeWord(QJsonObject& table, const QStringList& keys, const QString& word)
{
    const QString unwanted = comparable(word);
    for (const QString& key : keys) {
        QStringList words = wordsAt(table, key);
        if (words.removeIf([&](const QString& old) { return !old.endsWith(u'*') && comparable(old) == unwanted; }) == 0)
            continue;
        if (words.isEmpty())
            table.remove(key);
        else
            table.insert(key, QJsonArray::fromStringList(words));
    }
}

// A final asterisk would make it a prefix. The reader ignores punctuation, so it can go.
QString literal(QString word)
{
    while (word.endsWith(u'*'))
        word.chop(1);
    return word;
}

// Where a row takes the first filled one of several columns, the base profile's order decides.
void keepFallbacks(QJsonObject& columns, const QJsonObject& before)
{
    for (const QString& role : wordsAt(before, u"first_filled"_s)) {
        QStringList order, names = wordsAt(columns, role);
        if (names.isEmpty())
            continue;
        for (const QString& name : wordsAt(before, role))
            order << comparable(name);
        std::stable_sort(names.begin(), names.end(), [&](const QString& a, const QString& b) {
            return order.indexOf(comparable(a)) < order.indexOf(comparable(b));
        });
        columns.insert(role, QJsonArray::fromStringList(names));
        append(columns, u"first_filled"_s, {role});
    }
}

void writeColumns(QJsonObject& draft, const Mapping& mapping)
{
    const QJsonObject before = draft.value(u"columns").toObject();
    QJsonObject columns = mapping.baseVersion > 0 ? before : QJsonObject();
    for (const QString& list : {u"required"_s, u"key"_s, u"one_of"_s, u"first_filled"_s})
        columns.remove(list);
    for (qsizetype i = 0; i < mapping.columns.size(); ++i) {
        for (const QString& name : {mapping.columns[i].header, u"#%1"_s.arg(i + 1)}) {
            removeWord(columns, columns.keys(), name);
            removeWord(draft, {u"ignore"_s}, name);
        }
    }
    append(draft, u"ignore"_s, {});
    for (const MappedColumn& column : mapping.columns) {
        if (column.role == u"ignore"_s) {
            append(draft, u"ignore"_s, {literal(column.name)});
            continue;
        }
        append(columns, column.role, {column.name});
        // A later file without this column must not be read as if nothing were missing.
        if (column.role != u"fees"_s && column.role != u"deductions"_s && column.role != u"texts"_s)
            append(columns, u"required"_s, {column.role});
    }
    // Deposits are matched by their booking date.
    if (mapping.kind == u"statement"_s && !mapping.has(u"booking_date"_s) && mapping.has(u"event_at"_s))
        append(columns, u"booking_date"_s, wordsAt(columns, u"event_at"_s));
    keepFallbacks(columns, before);
    const QStringList key = wordsAt(before, u"key"_s);
    if (!key.isEmpty() && std::ranges::all_of(key, [&](const QString& role) { return mapping.has(role); }))
        append(columns, u"key"_s, key);
    draft.insert(u"columns", columns);
}

void writeValues(QJsonObject& draft, const Mapping& mapping)
{
    const QStringList statuses{u"booked_words"_s, u"pending_words"_s, u"refused_words"_s};
    const QStringList directions{u"debit_words"_s, u"credit_words"_s};
    QJsonObject kinds = draft.value(u"kinds").toObject(), currencies = draft.value(u"currency_names").toObject();
    const QString other = kinds.take(u"other").toString();
    const QJsonValue withoutGross = kinds.take(u"without_gross");
    for (const MappedColumn& column : mapping.columns) {
        const QString key = meaningKeyOf(column.role);
        for (const MappedValue& value : column.values) {
            const QString meaning = value.meanings.value(key);
            if (meaning.isEmpty())
                continue;
            if (key == u"currency"_s) {
                if (meaning != value.text)
                    currencies.insert(value.text, meaning);
            } else if (key == u"type"_s) {
                removeWord(kinds, kinds.keys(), value.text);
                append(kinds, meaning, {literal(value.text)});
            } else {
                removeWord(draft, key == u"status"_s ? statuses : directions, value.text);
                append(draft, meaning + u"_words"_s, {value.text});
            }
        }
    }
    if (!mapping.has(u"type"_s))
        kinds.insert(u"other", mapping.kind == u"statement"_s ? u"entry"_s : u"sale"_s);
    else if (!other.isEmpty() && mapping.base.value(u"columns").toObject().contains(u"type"))
        kinds.insert(u"other", other);
    // Without a type column, only its sign shows that a row is no charge.
    if (!mapping.has(u"type"_s) && mapping.kind != u"statement"_s && !draft.contains(u"reversed_kinds"))
        draft.insert(u"reversed_kinds", QJsonObject{{u"sale"_s, u"refund"_s}});
    kinds.insert(u"without_gross", withoutGross);
    draft.insert(u"kinds", kinds);
    draft.insert(u"currency_names", currencies);
}

void writeNumbers(QJsonObject& draft, const Mapping& mapping)
{
    QJsonObject number = draft.value(u"number").toObject();
    const bool isPoint = mapping.decimal != u","_s;
    number.insert(u"decimal", isPoint ? u"."_s : u","_s);
    setFlag(number, u"minor_units"_s, mapping.decimal == u"minor"_s);
    setFlag(draft, u"fee_negated"_s, mapping.feeSign == u"negative"_s);
    number.insert(u"grouping", QJsonArray{isPoint ? u","_s : u"."_s, u" "_s, u"\u00a0"_s, u"'"_s});
    number.remove(u"any_decimal");
    for (const MappedColumn& column : mapping.columns) {
        if (!isAmountRole(column.role))
            continue;
        for (const QString& flag : column.numberFlags)
            number.insert(flag, true);
    }
    draft.insert(u"number", number);
}

void writeDates(QJsonObject& draft, const Mapping& mapping)
{
    const bool isMonthFirst = mapping.dateOrder == u"month"_s;
    QStringList patterns;
    for (const MappedColumn& column : mapping.columns) {
        if (!isDateRole(column.role))
            continue;
        for (QString pattern : column.datePatterns) {
            if (isMonthFirst && pattern.startsWith(u"dd"_s))
                pattern = u"MM"_s + pattern.at(2) + u"dd"_s + pattern.mid(5);
            patterns << pattern;
        }
    }
    for (const QString& pattern : wordsAt(draft, u"dates"_s))
        if (mapping.dateOrder == u"year"_s || !pattern.startsWith(isMonthFirst ? u'd' : u'M'))
            patterns << pattern;
    draft.remove(u"dates");
    append(draft, u"dates"_s, patterns.isEmpty() ? QStringList{u"yyyy-MM-dd"_s} : patterns);
}

void writeRows(QJsonObject& draft, const Mapping& mapping)
{
    for (const MappedRow& row : mapping.titleRows) {
        const QString label = literal(row.label) + (row.isPrefix ? u"*"_s : QString());
        removeWord(draft, {u"currency_labels"_s, u"ignore"_s}, row.label);
        if (row.use != u"check"_s)
            append(draft, row.use == u"currency"_s ? u"currency_labels"_s : u"ignore"_s, {label});
    }
    QJsonArray controls = draft.value(u"control").toArray();
    for (const MappedRow& row : mapping.summaryRows) {
        if (row.use == u"line"_s)
            continue;
        const QJsonObject control{{u"act"_s, row.use}, {row.isPrefix ? u"prefix"_s : u"equals"_s, row.label}};
        controls << control;
    }
    if (!controls.isEmpty())
        draft.insert(u"control", controls);
}

} // namespace

QString comparable(const QString& text)
{
    if (text.startsWith(u'#') && text.mid(1).toInt() > 0)
        return text;
    QString plain;
    const QString lower = text.normalized(QString::NormalizationForm_D).toLower();
    for (const QChar c : lower) {
        if (c == u'ı' || c == u'ß')
            plain += c == u'ı' ? u"i"_s : u"ss"_s;
        else if (!c.isMark())
            plain += c.unicode() < 0x80 && !c.isLetterOrNumber() ? QChar(u' ') : c;
    }
    plain = plain.simplified();
    return plain.isEmpty() ? text : plain;
}

QJsonObject draftOf(const Mapping& mapping)
{
    QJsonObject draft = mapping.base;
    if (mapping.baseVersion == 0)
        draft.remove(u"title");
    draft.insert(u"kind", mapping.kind);
    draft.insert(u"sign", mapping.sign);
    draft.insert(u"zone", mapping.zone);
    if (asksForDifference(mapping))
        draft.insert(u"difference", mapping.difference);
    if (mapping.sheets.isEmpty() || !draft.contains(u"separator"))
        draft.insert(u"separator", mapping.separator);
    if (draft.contains(u"sheet") && !mapping.sheet.isEmpty())
        draft.insert(u"sheet", mapping.sheet);

    if (mapping.baseVersion == 0)
        draft.remove(u"charsets");
    append(draft, u"charsets"_s, {u"utf-8"_s, u"windows-1254"_s});
    if (mapping.hasShortRows)
        draft.insert(u"padded_cells", true);
    if (!mapping.has(u"currency"_s))
        draft.insert(u"currency", mapping.currency);
    else if (mapping.baseVersion == 0)
        draft.remove(u"currency");
    draft.remove(u"detect_formats"); // the user has chosen them
    writeRows(draft, mapping);
    writeColumns(draft, mapping);
    writeValues(draft, mapping);
    writeNumbers(draft, mapping);
    writeDates(draft, mapping);
    return draft;
}

} // namespace tekil::ui::reconciliation
