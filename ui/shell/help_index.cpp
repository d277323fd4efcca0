#include "ui/shell/help_index.h"

#include "ui/toolkit/widgets/text/format.h"

#include <QFile>
#include <QHash>

#include <algorithm>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

QStringList pageIds()
{
    return u"getting-started role-support role-operations role-finance role-auditor role-admin overview inbox unknown "
           u"approvals "
           "reconciliation settlement profiles record payments refunds accounts disputes transfers messages customers "
           u"engines metrics insights handover days reports audit setup workspace"_s.split(u' ');
}

QString headingOf(const QString& markdown)
{
    return markdown.section(u'\n', 0, 0).remove(u'#').remove(u'`').trimmed();
}

QString markdownIn(const QString& page, Language language)
{
    static const QHash<QString, QString> shared{
        {u"withdrawals"_s, u"transfers"_s},   {u"requests"_s, u"overview"_s}, {u"payouts"_s, u"reconciliation"_s},
        {u"clearing"_s, u"reconciliation"_s}, {u"import"_s, u"settlement"_s}, {u"alarms"_s, u"metrics"_s},
        {u"providers"_s, u"setup"_s},         {u"settings"_s, u"setup"_s}};
    QFile file(u":/help/%1.%2.md"_s.arg(shared.value(page, page), language == Language::Turkish ? u"tr"_s : u"en"_s));
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

} // namespace

QString foldedForSearch(const QString& text)
{
    return text.normalized(QString::NormalizationForm_D)
        .removeIf([](QChar c) { return c.isMark(); })
        .toCaseFolded()
        .replace(u'ı', u'i');
}

QString helpMarkdown(const QString& page)
{
    return markdownIn(page, formatter().language());
}

QStringList helpTitles(const QString& page)
{
    return {headingOf(markdownIn(page, Language::English)), headingOf(markdownIn(page, Language::Turkish))};
}

QVector<HelpHit> helpContents()
{
    QVector<HelpHit> pages;
    for (const QString& page : pageIds())
        pages << HelpHit{page, headingOf(helpMarkdown(page))};
    return pages;
}

QVector<HelpHit> searchHelp(const QString& words)
{
    const QStringList wanted = foldedForSearch(words).split(u' ', Qt::SkipEmptyParts);
    const auto matches = [&wanted](const QString& text) {
        return std::ranges::all_of(
            wanted, [plain = foldedForSearch(text)](const QString& word) { return plain.contains(word); });
    };
    QVector<HelpHit> inHeadings, inText;
    for (const HelpHit& page : helpContents()) {
        const QStringList sections = helpMarkdown(page.page).split(u"\n## "_s);
        for (qsizetype i = 0; i < sections.size(); ++i) {
            const QString heading = headingOf(sections.at(i));
            if (matches(sections.at(i)))
                (matches(heading) ? inHeadings : inText)
                    << HelpHit{page.page, page.title, i == 0 ? QString() : heading};
        }
    }
    return inHeadings + inText;
}

} // namespace tekil::ui
