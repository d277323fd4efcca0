#include "ui/pages/audit/audit_detail.h"

#include "core/base/json.h"
#include "sql_console.h"
#include "ui/pages/audit/audit_sentence.h"
#include "ui/records/actions/action_words.h"
#include "ui/records/transfers/record_link.h"
#include "ui/toolkit/db/filter_syntax.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/texts/act_words.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QClipboard>
#include <QGridLayout>
#include <QGuiApplication>
#include <QRegularExpression>

namespace tekil::ui::audit {

using namespace Qt::Literals::StringLiterals;

namespace {

using Values = QMap<QString, QString>;

// Names nested values by their path: "filter.text". Numbers keep their digits, which QJsonDocument would round.
void flatten(const JsonValue& value, const QString& path, Values& into)
{
    const QString prefix = path.isEmpty() ? path : path + u'.';
    if (value.isObject()) {
        for (const auto& [name, member] : value.members)
            flatten(member, prefix + QString::fromStdString(name), into);
    } else if (value.isArray()) {
        for (std::size_t i = 0; i < value.items.size(); ++i)
            flatten(value.items.at(i), prefix + QString::number(i + 1), into);
    } else if (value.isBool()) {
        into.insert(path, value.boolean ? u"true"_s : u"false"_s);
    } else if (!value.isNull()) {
        into.insert(path, QString::fromStdString(value.text));
    }
}

// Removes "before" or "after" from the facts and returns its values.
Values takeSide(Values& facts, const QString& side)
{
    Values values;
    for (const QString& name : facts.keys())
        if (name.section(u'.', 0, 0) == side)
            values.insert(name.section(u'.', 1), facts.take(name));
    return values;
}

// A label wraps only between words, and ids and URLs have none.
Label* wrappingLabel(QString text, QFont::Weight weight, Ink ink)
{
    static const QRegularExpression longWord(u"(\\S{14})(?=\\S)"_s);
    auto* label = new Label(text.isEmpty() ? u"–"_s : text.replace(longWord, u"\\1\u200b"_s), Face::Second, weight,
                            ink);
    label->setWordWrap(true);
    return label;
}

} // namespace

AuditDetail::AuditDetail(Session* session) : RecordInspector(session), m_grid(new QGridLayout(new QWidget))
{
    arrange(stacked({m_grid->parentWidget()}), {{u"request"_s, tr("Open request")},
                                                {u"payment"_s, {}},
                                                {u"person"_s, tr("Same person")},
                                                {u"object"_s, tr("Same object")},
                                                {u"raw"_s, {}},
                                                {u"copy"_s, tr("Copy details")}});
    m_grid->setContentsMargins(0, 0, 0, 0);
    m_grid->setHorizontalSpacing(px(12));
    m_grid->setVerticalSpacing(px(6));
    for (int i = 0; i < 3; ++i)
        m_grid->setColumnStretch(i, 1);
    present();
}

void AuditDetail::act(const QString& action)
{
    if (!m_entry)
        return;
    if (action == u"copy"_s) {
        QGuiApplication::clipboard()->setText(m_entry->text("facts"));
    } else if (action == u"raw"_s) {
        m_showsRaw = !m_showsRaw;
        present();
    } else if (action == u"request"_s) {
        Q_EMIT recordWanted(u"approvals"_s, requestOf(*m_entry));
    } else if (action == u"payment"_s) {
        Q_EMIT recordWanted(u"record"_s, paymentOf(*m_entry));
    } else {
        Q_EMIT listWanted(u"audit"_s,
                          quotedTerm(action + u':', m_entry->text(action == u"person"_s ? "actor" : "object")));
    }
}

QVector<Query> AuditDetail::queries() const
{
    ListQuery list(sql::console::audit::list);
    return {list.where(u"entry"_s, {{u":entry_id"_s, recordId().toLongLong()}}).value(u":limit"_s, 1).build()};
}

void AuditDetail::received(const Answer& answer)
{
    if (answer.rows.front().isEmpty()) {
        m_entry.reset();
        return showNotice(tr("This audit entry does not exist."), {});
    }
    const Row& entry = answer.rows.front().front();
    const bool isShown = m_entry && m_entry->int64("entry_id") == entry.int64("entry_id")
                         && m_entry->isNull("number") == entry.isNull("number");
    m_entry = entry;
    if (isShown)
        showBody();
    else
        showEntry(entry);
}

void AuditDetail::addHeading(const QStringList& texts)
{
    for (int i = 0; i < texts.size(); ++i) {
        auto* label = new Label(texts.at(i), Face::Body, QFont::Bold);
        label->setContentsMargins(0, px(12), 0, 0);
        m_grid->addWidget(label, m_lines, i);
    }
    ++m_lines;
}

void AuditDetail::addLine(const QString& name, const QStringList& values, bool isChanged)
{
    m_grid->addWidget(wrappingLabel(name, QFont::Normal, Ink::Second), m_lines, 0, Qt::AlignTop);
    for (int i = 0; i < values.size(); ++i)
        m_grid->addWidget(wrappingLabel(values.at(i), isChanged ? QFont::Bold : QFont::Normal, Ink::First), m_lines,
                          i + 1, 1, values.size() == 1 ? 2 : 1, Qt::AlignTop);
    ++m_lines;
}

void AuditDetail::showEntry(const Row& entry)
{
    constexpr int kMostLines = 200;
    clearLayout(m_grid);
    m_lines = 0;
    const bool isSealed = !entry.isNull("number");
    head()->setHead({isSealed ? StateWord{Shape::Completed, tr("Sealed"), {}}
                              : StateWord{Shape::Processing, tr("Not sealed yet"), {}},
                     isSealed ? tr("entry %1").arg(entry.int64("number")) : QString(),
                     auditSentence(entry),
                     formatter().full(entry.int64("at_us")),
                     {}});
    const QString kind = entry.text("actor_kind");
    acts()->setOffered(u"request"_s, !requestOf(entry).isEmpty());
    acts()->button(u"payment"_s)->setText(transfers::openLinkText(paymentOf(entry)));
    acts()->setOffered(u"payment"_s, !paymentOf(entry).isEmpty());
    if (m_showsRaw || kind != u"engine"_s)
        addLine(tr("Person"), {entry.text("actor")});
    addLine(tr("Source"), {kind == u"person"_s   ? tr("Operator")
                           : kind == u"engine"_s ? tr("Engine")
                                                 : tr("Command line")});
    Values facts;
    if (const auto json = parseJson(entry.text("facts").toStdString()))
        flatten(*json, {}, facts);
    else
        facts.insert({}, entry.text("facts"));
    if (facts.contains(u"reasonCode"_s))
        addLine(tr("Reason"), {actions::reasonWord(facts.value(u"reasonCode"_s))});
    if (const QString code = facts.value(u"code"_s); !code.isEmpty() && facts.value(u"outcome"_s) != u"done"_s)
        addLine(tr("Cause"), {refusalWords(code, {}).sentence});
    if (m_showsRaw) {
        addLine(tr("Action"), {entry.text("act")});
        addLine(tr("Object"), {entry.text("object")});
        addLine(tr("Action ID"), {entry.text("client_action_id")});
    } else { // the sentence and the lines above say these
        for (const char* name :
             {"outcome", "code", "requestId", "state", "decision", "kind", "object", "refundId", "reasonCode"})
            facts.remove(QLatin1StringView(name));
        if (entry.text("act").startsWith(u"action."))
            facts.remove(u"amountMinor"_s);
    }
    const Values before = takeSide(facts, u"before"_s);
    const Values after = takeSide(facts, u"after"_s);
    Values both = before;
    both.insert(after);
    if (!both.isEmpty())
        addHeading({tr("Changes"), tr("Before"), tr("After")});
    for (const QString& name : both.keys().mid(0, kMostLines))
        addLine(name, {before.value(name), after.value(name)}, before.value(name) != after.value(name));
    if (!facts.isEmpty())
        addHeading({tr("Details")});
    for (const QString& name : facts.keys().mid(0, kMostLines))
        addLine(name, {facts.value(name)});
    if (std::max(both.size(), facts.size()) > kMostLines)
        addLine(u"…"_s, {tr("Copy the details to see the rest.")});
    showBody();
}

void AuditDetail::present()
{
    acts()->button(u"raw"_s)->setText(m_showsRaw ? tr("Hide raw fields") : tr("Show raw fields"));
    if (m_entry)
        showEntry(*m_entry);
    else
        showNotice(tr("No audit entry selected."), tr("Select one in the list."));
}

} // namespace tekil::ui::audit
