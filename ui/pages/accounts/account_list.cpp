#include "ui/pages/accounts/account_list.h"

#include "core/base/currency.h"
#include "sql_console.h"
#include "ui/pages/accounts/account_words.h"
#include "ui/records/days/account_names.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace tekil::ui::ledger {

using namespace Qt::Literals::StringLiterals;

namespace {

struct ListText {
    Q_DECLARE_TR_FUNCTIONS(AccountList)
};

FilterField accountChoices(const QString& name, const QString& label, const QStringList& codes,
                           QString (*labelOf)(const QString&))
{
    FilterField field{.name = name, .type = FilterField::Type::Choice, .label = label, .offersLabels = true};
    for (const QString& code : codes)
        field.choices.append({code, labelOf(code)});
    return field;
}

QString fieldOfAccountWord(const QVector<FilterField>& fields, const QString& word)
{
    static const QRegularExpression number(u"\\A[0-9]{1,18}(\\.\\.[0-9]{1,18})?\\z"_s);
    if (number.match(word).hasMatch())
        return u"account"_s;
    for (const FilterField& field : fields)
        for (const FilterChoice& choice : field.choices)
            if (QStringList{choice.code, choice.label}.contains(word, Qt::CaseInsensitive))
                return field.name;
    return Currency::fromCode(word.toUpper().toStdString()).ok() ? u"currency"_s : QString();
}

FilterTerm ownerSearch(const QString& name)
{
    return {u"owner"_s,
            {{u":owner"_s, QString(u'%' + likeEscaped(name).replace(u' ', u'%') + u'%')},
             {u":purposes"_s, purposeNamesJson()}}};
}

FilterSyntax accountSyntax()
{
    using Type = FilterField::Type;
    const QVector<FilterField> fields{
        accountChoices(u"kind"_s, ListText::tr("Kind"), {u"customer"_s, u"merchant"_s, u"system"_s}, kindWord),
        accountChoices(u"state"_s, ListText::tr("Status"), {u"open"_s, u"closed"_s}, statusWord),
        commonFields(u"currency").front(),
        {u"owner"_s, Type::Words, ListText::tr("Owner")},
        {u"account"_s, Type::Number},
        {.name = u"id"_s, .type = Type::Number, .fragment = u"account"_s, .isOffered = false}};
    return {.fields = fields,
            .presets = {{ListText::tr("Merchant accounts"), u"kind:merchant"_s},
                        {ListText::tr("Open customer accounts"), u"kind:customer state:open"_s},
                        {ListText::tr("System accounts"), u"kind:system"_s},
                        {ListText::tr("Closed accounts"), u"state:closed"_s}},
            .hint = ListText::tr("Number, owner, currency"),
            .words = FilterSyntax::Words::Many,
            .fieldOfWord = [fields](const QString& word) { return fieldOfAccountWord(fields, word); },
            .search = ownerSearch};
}

Cells accountCells(const Row& row)
{
    const bool isClosed = row.text("status") == u"closed";
    return {
        {"owner", isClosed ? ListText::tr("closed · %1", "an account's owner").arg(ownerOf(row)) : ownerOf(row)},
        {"reserved", row.int64("reserved_minor") == 0 ? QVariant() : cellOf(row, "reserved_minor", ColumnKind::Money)}};
}

} // namespace

QString ownerOf(const Row& row)
{
    return nameOf(
        {row.int64("account_id"), row.text("owner_name"), row.text("kind"), row.text("purpose"), row.text("provider")});
}

ListDeclaration accountList()
{
    using enum ColumnKind;
    return {.statement = ListQuery(sql::console::ledger::accounts),
            .columns
            = {Column{u"account"_s, ListText::tr("No."), Text, 96}.from("account_id").withSort().required().uncut(),
               Column{u"owner"_s, ListText::tr("Owner"), Text, 400},
               Column{u"reserved"_s, ListText::tr("Reserved"), Money, 160}.dropped(1),
               Column{u"available"_s, ListText::tr("Available"), Money, 160}.from("available_minor").required(),
               currencyColumn().required()},
            .id = "account_id",
            .cursor = {{u":cursor_id"_s, "account_id"}},
            .cells = accountCells,
            .filter = accountSyntax(),
            .estimate = statement(sql::console::ledger::estimate)};
}

} // namespace tekil::ui::ledger
