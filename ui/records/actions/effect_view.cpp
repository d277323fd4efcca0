// The database computes what would be posted; here it is only laid side by side. Amounts are added up per account,
// never decided.
#include "ui/records/actions/effect_view.h"

#include "core/base/currency.h"
#include "ui/records/actions/action_words.h"
#include "ui/records/actions/day_words.h"
#include "ui/records/actions/provider_evidence.h"
#include "ui/records/actions/record_changes.h"
#include "ui/records/actions/setup_text.h"
#include "ui/records/days/account_names.h"
#include "ui/records/files/stored_reason.h"
#include "ui/records/operation/operation.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QJsonArray>

#include <algorithm>
#include <map>

namespace tekil::ui::actions {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(EffectView)
};

constexpr qsizetype kMostEnds = 1'000; // payments of one file that are shown each
constexpr qsizetype kMostLedgerLines = 4; // in the summary

struct Account {
    QString name;
    bool debitNormal = false;
    std::int64_t postedMinor = 0;   // what the entries add to its balance, on its own side
    std::int64_t reservedMinor = 0; // what the reservation holds on it
};

std::int64_t int64Of(const QJsonValue& value)
{
    return value.toInteger();
}

class EffectReader {
public:
    EffectReader(const QJsonObject& effect, const RequestHead& head) : m_effect(effect), m_head(head)
    {
        m_currency = effect.value(u"currency"_s).toString(head.amount ? head.amount->currency : QString());
        m_exponent = head.amount ? head.amount->exponent : 0;
        if (effect.contains(u"exponent"_s))
            m_exponent = effect.value(u"exponent"_s).toInt();
    }

    EffectView view()
    {
        readEntries();
        const RecordChanges records = recordChangesOf(m_effect, m_currency);
        const QJsonObject call = m_effect.value(u"providerCall"_s).toObject();
        m_inTwoSteps = !call.isEmpty();
        const QString provider = call.value(u"provider"_s).toString(m_head.provider);
        m_view.steps = {Words::tr("Before"), Words::tr("After")};
        if (m_inTwoSteps)
            m_view.steps.insert(1, Words::tr("On approval"));
        m_view.when = m_effect.value(u"booking"_s).isObject()
                          ? Words::tr("the refund only when %1 confirms").arg(provider)
                      : m_inTwoSteps ? Words::tr("only when %1 confirms", "the provider's name").arg(provider)
                                     : Words::tr("on approval");
        if (m_head.kind == u"refund_charge"_s)
            extraChargeRows(call);
        else if (m_head.kind == u"reverse_payment"_s)
            reversalRows();
        else if (isStep())
            stepRows();
        else if (actionKind(m_head.kind).object == ActionObject::Withdrawal)
            withdrawalRows();
        else if (m_head.kind.startsWith(u"resolve_"_s))
            resolutionRows();
        else if (m_head.kind == u"void_settlement"_s)
            voidRows(m_effect.value(u"voids"_s).toObject());
        else if (m_head.kind == u"record_dispute"_s)
            disputeRows(m_effect.value(u"dispute"_s).toObject());
        else if (m_head.kind == u"apply_settlement"_s)
            settlementRows();
        else if (m_head.kind == u"confirm_layout"_s)
            m_view.changes << ChangeRow{Words::tr("File layout"), {Words::tr("not confirmed"), Words::tr("confirmed")}};
        else if (m_head.kind == u"force_match"_s && !m_effect.contains(u"payouts"_s))
            matchRows();
        else if (m_head.kind == u"journal_entry"_s)
            journalRows(m_effect.value(u"journal"_s).toObject());
        else if (m_head.kind == u"close_day"_s)
            m_view.changes = dayCloseRows(m_effect);
        else if (m_head.kind.startsWith(u"change_"_s))
            m_view.changes = setupRows(m_effect);
        else
            plainRows(records.hasCases);
        merge(records.rows);
        summarize(records.notices);
        const qsizetype firstAccountRow = m_view.changes.size();
        accountRows();
        m_view.details << m_view.changes.mid(firstAccountRow);
        const QJsonArray warnings = m_effect.value(u"warnings"_s).toArray();
        for (const QJsonValue warning : warnings)
            m_view.warnings << warningWords(warning.toString());
        for (const reconciliation::StoredReason& question : reconciliation::reasonsOf(m_effect.value(u"layout"_s)))
            m_view.warnings << Words::tr("Approval confirms this for later files too. %1").arg(question.text());
        m_view.warnings << setupNotes(m_effect) << dayCloseNotes(m_effect);
        if (!records.problem.isEmpty())
            m_view.warnings << records.problem;
        return m_view;
    }

private:
    bool isStep() const { return m_head.kind == u"capture_payment"_s || m_head.kind == u"cancel_payment"_s; }

    QString money(std::int64_t minor) const { return formatter().amount(minor, m_exponent); }

    // A booking may have entries in a second currency.
    QString money(std::int64_t minor, const QString& currency) const
    {
        return currency.isEmpty() || currency == m_currency
                   ? money(minor)
                   : moneyIn({{u"amountMinor"_s, qint64(minor)}, {u"currency"_s, currency}});
    }

    void readEntries()
    {
        QJsonArray entries = m_effect.value(u"entries"_s).toArray();
        for (const QJsonValue change : m_effect.value(u"changes"_s).toArray()) // what the dry run posted besides
            if (change[u"object"] == u"entry"_s)
                entries << QJsonObject{{u"accountId"_s, change[u"id"].toString().toLongLong()},
                                       {u"accountName"_s, change[u"name"].toString()},
                                       {u"purpose"_s, change[u"field"]},
                                       {u"amountMinor"_s, change[u"after"].toString().toLongLong()},
                                       {u"currency"_s, change[u"currency"]}};
        std::map<QString, std::pair<std::int64_t, std::int64_t>> sums; // debit and credit by currency
        for (const QJsonValue one : std::as_const(entries)) {
            const QJsonObject entry = one.toObject();
            const std::int64_t id = int64Of(entry.value(u"accountId"_s)),
                               minor = int64Of(entry.value(u"amountMinor"_s));
            const QString currency = entry.value(u"currency"_s).toString();
            const QString purpose = entry.value(u"purpose"_s).toString();
            Account& account = m_accounts[id];
            account.name = nameOf(entry.value(u"accountName"_s).toString(), purpose);
            if (entry[u"owner"].isString())
                account.name += u' ' + entry[u"owner"].toString();
            account.debitNormal = purpose == u"clearing"_s || purpose == u"funding"_s || purpose == u"loss"_s;
            account.postedMinor += account.debitNormal ? -minor : minor;
            PostingLine line{id > 0 ? QString::number(id) : u"–"_s, account.name, {}, {}};
            (minor < 0 ? line.debit : line.credit) = money(minor < 0 ? -minor : minor, currency);
            (minor < 0 ? sums[currency].first : sums[currency].second) += minor < 0 ? -minor : minor;
            m_view.postings << line;
        }
        for (const auto& [currency, sum] : sums) {
            m_view.sums << PostingLine{
                sums.size() > 1 ? currency : QString(), {}, money(sum.first, currency), money(sum.second, currency)};
            m_view.balanced = m_view.balanced && sum.first == sum.second;
        }
        const QJsonObject held = m_effect.value(u"reservation"_s).toObject();
        if (!held.isEmpty())
            m_accounts[int64Of(held.value(u"accountId"_s))].reservedMinor = int64Of(held.value(u"amountMinor"_s));
    }

    // A row that the effect has already takes its values from the dry run, and keeps its step on approval.
    void merge(const QVector<ChangeRow>& rows)
    {
        qsizetype place = 0; // of the other rows
        QVector<ChangeRow> added;
        for (ChangeRow row : rows) {
            const auto same = std::ranges::find(m_view.changes, row.label, &ChangeRow::label);
            if (same != m_view.changes.end() && !same->indented && !same->cells.isEmpty()) {
                if (m_inTwoSteps && same->cells.at(1) == same->cells.first())
                    same->cells[1] = row.cells.first();
                same->cells.first() = row.cells.first();
                same->cells.last() = row.cells.last();
                place = std::max(place, same - m_view.changes.begin() + 1);
                continue;
            }
            if (m_inTwoSteps)
                row.cells.insert(1, QString());
            added << row;
        }
        for (const ChangeRow& row : std::as_const(added))
            m_view.changes.insert(place++, row);
    }

    void summarize(const QVector<Fact>& notices)
    {
        for (const ChangeRow& row : std::as_const(m_view.changes)) {
            if (row.indented || row.cells.isEmpty())
                m_view.details << row;
            else if (const QString& before = row.cells.first(), &after = row.cells.last(); before != after)
                m_view.summary << Fact{row.label, before == u"–"_s ? after : before + u" → "_s + after};
        }
        summarizeEntries();
        m_view.summary << notices;
        for (const Fact& notice : notices)
            m_view.changes << ChangeRow{notice.label + u": "_s + notice.value, {}, true};
    }

    void summarizeEntries()
    {
        const QVector<PostingLine>& lines = m_view.postings;
        for (qsizetype next = 0, shown = 0; next < lines.size(); ++shown) {
            if (shown == kMostLedgerLines && next + 1 < lines.size())
                return m_view.summary.append(
                    {{}, Words::tr("and %n more", nullptr, static_cast<int>(lines.size() - next))});
            const QString label = next == 0 ? Words::tr("Ledger") : QString();
            const PostingLine& line = lines.at(next++);
            if (!line.debit.isEmpty() && line.debit == lines.value(next).credit)
                m_view.summary << Fact{label, u"%1 → %2, %3"_s.arg(line.name, lines.at(next++).name, line.debit)};
            else if (line.debit.isEmpty())
                m_view.summary << Fact{label, Words::tr("%1 is credited %2").arg(line.name, line.credit)};
            else
                m_view.summary << Fact{label, Words::tr("%1 is debited %2").arg(line.name, line.debit)};
        }
    }

    static QString nameOf(const QString& owner, const QString& purpose)
    {
        if (!purpose.isEmpty() && purpose != u"general" && (purpose != u"collection" || owner.isEmpty()))
            return purposeName(purpose);
        return owner.isEmpty() ? u"–"_s : collectionName(owner);
    }

    static QString stateWordOf(const QString& name)
    {
        const std::optional<Shape> status = statusFromName(name);
        return status ? wordOf(*status) : name;
    }

    static QString heldWordOf(const QString& name)
    {
        const std::optional<ReservationState> state = reservationStateFromName(name.toStdString());
        return state ? wordOf(tekil::ui::shapeOf(*state)) : name;
    }

    void reversalRows()
    {
        const QJsonObject before = m_effect.value(u"before"_s).toObject(),
                          after = m_effect.value(u"after"_s).toObject();
        const std::int64_t amount = int64Of(after.value(u"refundedMinor"_s))
                                    - int64Of(before.value(u"refundedMinor"_s));
        const std::int64_t held = int64Of(before.value(u"refundHeldMinor"_s)),
                           refunded = int64Of(before.value(u"refundedMinor"_s));
        const std::int64_t charged = refunded + held + int64Of(before.value(u"leftMinor"_s));
        const auto status = [charged](std::int64_t refundedMinor) {
            return statusWord(refundedMinor == 0        ? u"Completed"_s
                              : refundedMinor < charged ? u"PartlyRefunded"_s
                                                        : u"Refunded"_s)
                .word;
        };
        m_view.changes << ChangeRow{Words::tr("Payment"),
                                    {status(refunded), status(refunded), status(refunded + amount)}}
                       << ChangeRow{Words::tr("Refund reserved"), {money(held), money(held + amount), money(held)}}
                       << ChangeRow{Words::tr("Refunded"),
                                    {money(refunded), money(refunded), money(refunded + amount)}};
    }

    void extraChargeRows(const QJsonObject& call)
    {
        const QString due = Words::tr("refund due"), kept = Words::tr("charged");
        const auto charge = [&call](const QString& member) {
            return Words::tr("Charge %1", "the provider's reference").arg(call.value(member).toString());
        };
        m_view.changes << ChangeRow{charge(u"chargeReference"_s), {due, Words::tr("refunding"), Words::tr("refunded")}};
        if (call.value(u"paymentReference"_s).isString())
            m_view.changes << ChangeRow{charge(u"paymentReference"_s), {kept, kept, kept}};
        m_view.changes << ChangeRow{Words::tr("Refunded"),
                                    {money(0), money(0), money(int64Of(call.value(u"amountMinor"_s)))}};
    }

    void stepRows()
    {
        const QJsonObject before = m_effect.value(u"before"_s).toObject(),
                          after = m_effect.value(u"after"_s).toObject();
        const auto add = [this](const QString& label, QStringList values) {
            if (!m_inTwoSteps)
                values.removeAt(1);
            m_view.changes << ChangeRow{label, values};
        };
        add(Words::tr("Payment"), {stateWordOf(before.value(u"status"_s).toString()), wordOf(Shape::Processing),
                                   stateWordOf(after.value(u"status"_s).toString())});
        if (const std::int64_t captured = int64Of(after.value(u"capturedMinor"_s)); captured > 0)
            add(Words::tr("Captured"), {money(0), money(0), money(captured)});
        if (const std::int64_t released = int64Of(m_effect.value(u"releasedMinor"_s)); released > 0)
            add(Words::tr("Released to the customer"), {money(0), money(0), money(released)});
    }

    void withdrawalRows()
    {
        const QJsonValue before = m_effect[u"before"_s], after = m_effect[u"after"_s];
        const auto status = [](const QJsonValue& side) { return stateWordOf(side[u"status"_s].toString()); };
        const auto held = [](const QJsonValue& side) { return heldWordOf(side[u"reservation"_s].toString()); };
        ChangeRow withdrawal{Words::tr("Withdrawal"), {status(before), status(after)}};
        ChangeRow reservation{Words::tr("Reservation"), {held(before), held(after)}};
        if (m_inTwoSteps) {
            withdrawal.cells.prepend(statusWord(u"AwaitingApproval"_s).word);
            reservation.cells.prepend(held(before));
        }
        m_view.changes << withdrawal << reservation;
    }

    void resolutionRows()
    {
        const QJsonObject before = m_effect.value(u"before"_s).toObject(),
                          after = m_effect.value(u"after"_s).toObject();
        m_view.changes << ChangeRow{
            m_head.kind.endsWith(u"refunded"_s) ? Words::tr("Refund") : Words::tr("Payment"),
            {stateWordOf(before.value(u"status"_s).toString()), stateWordOf(after.value(u"status"_s).toString())}};
        if (after.value(u"status"_s) == u"Authorized"_s && m_head.kind == u"resolve_not_charged"_s)
            m_view.warnings << Words::tr("Only the capture fails. The payment can be captured or canceled again.");
        if (after.value(u"status"_s) == u"Canceled"_s)
            m_view.warnings << Words::tr("The provider is not called. Confirm that it no longer holds this money.");
        if (before.value(u"reservation"_s).isNull()) // a token payment has none
            return;
        m_view.changes << ChangeRow{Words::tr("Reservation"),
                                    {heldWordOf(before.value(u"reservation"_s).toString()),
                                     heldWordOf(after.value(u"reservation"_s).toString())}}
                       << ChangeRow{Words::tr("Reserved"),
                                    {money(int64Of(before.value(u"heldMinor"_s))),
                                     money(int64Of(after.value(u"heldMinor"_s)))}};
    }

    // What a file that was brought by hand proves: sums first, then every payment, refund and withdrawal that it ends.
    void settlementRows()
    {
        const auto text = [](const QJsonObject& of, const QString& member) { return of.value(member).toString(); };
        m_view.changes << ChangeRow{Words::tr("File results"), {Words::tr("approval required"), Words::tr("applied")}};
        const QJsonArray totals = m_effect.value(u"totals"_s).toArray(), ends = m_effect.value(u"ends"_s).toArray();
        for (const QJsonValue one : totals) {
            const QJsonObject total = one.toObject();
            m_view.changes << ChangeRow{
                verdictWord(text(total, u"verdict"_s)),
                {u"–"_s, formatter().count(int64Of(total.value(u"count"_s))) + u" · "_s + moneyIn(total)}};
        }
        std::int64_t cases = 0;
        for (const QJsonValue one : m_effect.value(u"cases"_s).toObject())
            cases += int64Of(one);
        if (cases > 0)
            m_view.changes << ChangeRow{Words::tr("Cases to review"), {u"–"_s, formatter().count(cases)}};
        if (!ends.isEmpty())
            m_view.changes << ChangeRow{Words::tr("Details"), {}, true};
        for (qsizetype i = 0; i < std::min(ends.size(), kMostEnds); ++i) {
            const QJsonObject end = ends.at(i).toObject();
            const QString verdict = text(end, u"verdict"_s);
            m_view.changes << ChangeRow{endSubject(end),
                                        {verdict == u"returned"_s ? u"–"_s : stateWordOf(u"Unknown"_s),
                                         endWord(verdict) + u" · "_s + moneyIn(end)},
                                        false,
                                        true};
        }
        if (ends.size() > kMostEnds)
            m_view.changes << ChangeRow{
                Words::tr("and %n more", nullptr, static_cast<int>(ends.size() - kMostEnds)), {}, true};
    }

    void journalRows(const QJsonObject& journal)
    {
        m_view.changes << ChangeRow{Words::tr("Posting date"),
                                    {u"–"_s, dayText(journal[u"date"].toString(Words::tr("on approval")))}};
        if (journal.contains(u"item"))
            m_view.changes << ChangeRow{
                Words::tr("Clearing item %1").arg(journal[u"itemReference"].toString()),
                {money(int64Of(journal[u"itemMinor"])), money(int64Of(journal[u"itemLeftMinor"]))}};
    }

    void voidRows(const QJsonObject& counts)
    {
        const QString removed = Words::tr("removed"), unmatched = Words::tr("unmatched");
        m_view.changes << ChangeRow{Words::tr("File results"), {Words::tr("applied"), Words::tr("voided")}};
        for (const auto& [member, label, after] :
             {std::tuple(u"lines"_s, Words::tr("Lines"), removed),
              {u"inheritedLines"_s, Words::tr("Lines also in other files"), Words::tr("kept")},
              {u"matches"_s, Words::tr("Matched lines"), unmatched},
              {u"chargebacks"_s, Words::tr("Chargeback lines"), removed},
              {u"payouts"_s, Words::tr("Payouts"), removed},
              {u"deposits"_s, Words::tr("Bank entries"), removed},
              {u"arrivals"_s, Words::tr("Matched deposits"), unmatched},
              {u"cases"_s, Words::tr("Open cases"), Words::tr("resolved")},
              {u"outcomes"_s, Words::tr("Outcomes that it decided"), Words::tr("kept, with a case")}})
            if (const std::int64_t count = int64Of(counts.value(member)); count > 0)
                m_view.changes << ChangeRow{label, {formatter().count(count), after}};
    }

    void disputeRows(const QJsonObject& dispute)
    {
        const QString status = dispute.value(u"status"_s).toString();
        const QString word = status == u"won"_s || status == u"inquiry_closed"_s ? Words::tr("won")
                             : status == u"lost"_s                               ? Words::tr("lost")
                             : dispute.value(u"isAnswered"_s).toBool()           ? Words::tr("evidence submitted")
                                                                                 : Words::tr("open");
        m_view.changes << ChangeRow{Words::tr("Dispute"),
                                    {dispute.value(u"isNew"_s).toBool() ? u"–"_s : Words::tr("recorded"), word}};
        if (const QString reference = dispute.value(u"reference"_s).toString(); !reference.isEmpty())
            m_view.changes << ChangeRow{Words::tr("Provider's reference"), {u"–"_s, reference}};
        if (const QDateTime due = QDateTime::fromString(dispute.value(u"evidenceDueAt"_s).toString(), Qt::ISODate);
            due.isValid())
            m_view.changes << ChangeRow{Words::tr("Evidence due"),
                                        {u"–"_s, formatter().date(due.toMSecsSinceEpoch() * 1'000)}};
    }

    void bookingRows()
    {
        const QJsonArray bookings = m_effect.value(u"bookings"_s).toArray();
        for (const QJsonValue one : bookings) {
            const QJsonObject booking = one.toObject();
            const std::int64_t minor = int64Of(booking.value(u"amountMinor"_s));
            m_view.changes << ChangeRow{bookingLabel(booking.value(u"kind"_s).toString(), minor > 0),
                                        {u"–"_s, money(std::abs(minor), booking.value(u"currency"_s).toString())}};
        }
    }

    static QString bookingLabel(const QString& kind, bool providerHoldsMore)
    {
        if (kind == u"reversal"_s)
            return Words::tr("Refund made at the provider");
        if (kind == u"refund_failure"_s)
            return Words::tr("Failed refund reversed");
        if (kind == u"chargeback"_s)
            return providerHoldsMore ? Words::tr("Chargeback reversed") : Words::tr("Chargeback");
        return providerHoldsMore ? Words::tr("Excess at the provider") : Words::tr("Shortfall at the provider");
    }

    QString endSubject(const QJsonObject& end) const
    {
        const QString id = end.value(u"operationId"_s).toString(end.value(u"withdrawalId"_s).toString());
        const QString kind = end.contains(u"withdrawalId"_s) ? u"withdrawal"_s
                             : end.contains(u"refundId"_s)   ? u"refund"_s
                                                             : u"payment"_s;
        return operationTitle(kind, m_effect[u"names"_s][id].toString());
    }

    static QString verdictWord(const QString& verdict)
    {
        return verdict == u"charged"_s       ? Words::tr("Charged payments")
               : verdict == u"not_charged"_s ? Words::tr("Payments not charged")
               : verdict == u"refunded"_s    ? Words::tr("Completed refunds")
               : verdict == u"withdrawn"_s   ? Words::tr("Paid withdrawals")
               : verdict == u"returned"_s    ? Words::tr("Returned withdrawals")
                                             : Words::tr("Other pending results");
    }

    static QString endWord(const QString& verdict)
    {
        return verdict == u"charged"_s || verdict == u"refunded"_s || verdict == u"withdrawn"_s
                   ? stateWordOf(u"Completed"_s)
               : verdict == u"returned"_s    ? statusWord(u"Returned"_s).word
               : verdict == u"not_charged"_s ? stateWordOf(u"Failed"_s)
                                             : Words::tr("approval required");
    }

    void matchRows()
    {
        const QJsonObject before = m_effect.value(u"before"_s).toObject(),
                          after = m_effect.value(u"after"_s).toObject(), line = after.value(u"line"_s).toObject();
        m_view.changes << ChangeRow{Words::tr("Payment"),
                                    {stateWordOf(before.value(u"status"_s).toString()),
                                     stateWordOf(after.value(u"status"_s).toString())}}
                       << ChangeRow{Words::tr("Settled by"),
                                    {u"–"_s, Words::tr("line %1, %2", "of a file, the provider's reference")
                                                 .arg(formatter().count(int64Of(line.value(u"physicalLine"_s))),
                                                      line.value(u"providerReference"_s).toString(u"–"_s))}};
    }

    // Acts that move no money: what was said before and is said after, member by member.
    // `namesCases`: a dry run lists the cases by their numbers.
    void plainRows(bool namesCases)
    {
        const QJsonObject before = m_effect.value(u"before"_s).toObject(),
                          after = m_effect.value(u"after"_s).toObject();
        const QString caseKind = m_effect.value(u"caseKind"_s).toString();
        const bool staysDue = m_head.kind == u"book_difference"_s
                              && (caseKind == u"duplicate_charge"_s || caseKind == u"late_capture"_s);
        for (auto one = after.begin(); one != after.end(); ++one)
            if (!namesCases || one.key() != u"case")
                m_view.changes << ChangeRow{
                    one.key() == u"payouts" ? payoutLabel() : plainWord(one.key()),
                    {plainWord(before.value(one.key()).toVariant().toString()),
                     plainWord(staysDue ? u"refund_due"_s : one.value().toVariant().toString())}};
        bookingRows();
        if (m_head.kind == u"return_charge"_s)
            chargeRows();
        if (const std::int64_t difference = int64Of(m_effect.value(u"differenceMinor"_s)); difference != 0)
            m_view.changes << ChangeRow{difference < 0 ? Words::tr("Underpaid") : Words::tr("Overpaid"),
                                        {u"–"_s, money(difference < 0 ? -difference : difference)}};
    }

    QString payoutLabel() const
    {
        QStringList words{Words::tr("Payout")};
        for (const QJsonValue payout : m_effect.value(u"payouts"_s).toArray())
            words << payout[u"reference"].toString();
        return words.join(u' ').simplified();
    }

    // The charges that no payment here is, each by the reference under which the provider can find it.
    void chargeRows()
    {
        const QJsonArray charges = m_effect.value(u"told"_s).toArray();
        for (const QJsonValue one : charges) {
            const QString reference = one.toObject().value(u"providerReference"_s).toString(u"–"_s);
            m_view.changes << ChangeRow{
                Words::tr("Charge %1", "the provider's reference").arg(reference),
                {money(int64Of(one.toObject().value(u"amountMinor"_s))), Words::tr("refunded")}};
        }
    }

    static QString plainWord(const QString& told)
    {
        return told == u"case"_s         ? Words::tr("Case")
               : told == u"open"_s       ? Words::tr("open")
               : told == u"resolved"_s   ? Words::tr("resolved")
               : told == u"refund_due"_s ? Words::tr("refund due")
               : told == u"expected"_s   ? Words::tr("expected")
               : told == u"arrived"_s    ? Words::tr("received")
               : told == u"charge"_s     ? Words::tr("Charge")
               : told == u"matched"_s    ? Words::tr("matched")
               : told == u"missing"_s    ? Words::tr("missing")
                                         : told;
    }

    // The balances are of this moment and no part of what is bound by the hash.
    void accountRows()
    {
        const QJsonArray balances = m_effect.value(u"balances"_s).toArray();
        const bool createsDebt = m_effect.value(u"warnings"_s).toArray().contains(u"creates_debt"_s);
        for (const QJsonValue one : balances) {
            const QJsonObject balance = one.toObject();
            const std::int64_t id = int64Of(balance.value(u"accountId"_s));
            const std::int64_t available = int64Of(balance.value(u"availableMinor"_s)),
                               reserved = int64Of(balance.value(u"reservedMinor"_s));
            const Account account = m_accounts[id];
            const QString name = account.name.isEmpty() ? balance.value(u"accountName"_s).toString() : account.name;
            m_view.changes << ChangeRow{
                name.isEmpty() || name == u"–" ? Words::tr("Account %1").arg(id) : name, {}, true};
            // Each step as posted and reserved; what is available is their difference.
            QVector<std::pair<std::int64_t, std::int64_t>> steps{{available + reserved, reserved}};
            // A refund reserves its money on approval. Everything else ends a reservation that exists already.
            const std::int64_t pending = m_inTwoSteps && !isStep() && !m_head.isMerchants()
                                             ? reserved + account.reservedMinor
                                             : reserved;
            if (m_inTwoSteps)
                steps << std::pair(available + reserved, pending);
            steps << std::pair(available + reserved + account.postedMinor, pending - account.reservedMinor);
            const std::int64_t owed = balance[u"owedMinor"].toInteger(); // a credit repays it at once
            const std::int64_t repaid = std::clamp<std::int64_t>(steps.back().first - steps.back().second, 0, owed);
            steps.back().first -= repaid;
            std::vector<std::int64_t> debts(steps.size(), owed);
            debts.back() -= repaid;
            if (createsDebt && !balance[u"mayOverdraw"].toBool()) { // what the account lacks is advanced to it
                for (int step = 0; step < steps.size(); ++step) {
                    auto& [all, kept] = steps[step];
                    debts[step] += std::max<std::int64_t>(kept - all, 0);
                    all = std::max(all, kept);
                }
            }
            if (debts.back() != owed) {
                QStringList cells;
                for (const std::int64_t debt : debts)
                    cells << money(debt);
                m_view.changes << ChangeRow{Words::tr("Debt"), cells, false, true};
            }
            QStringList posted, held, free;
            for (const auto& [all, kept] : steps) {
                posted << money(all);
                held << money(kept);
                free << money(all - kept);
            }
            m_view.changes << ChangeRow{Words::tr("Posted"), posted, false, true};
            if (account.reservedMinor == 0)
                continue;
            m_view.changes << ChangeRow{Words::tr("Reserved"), held, false, true}
                           << ChangeRow{Words::tr("Available"), free, false, true};
        }
    }

    const QJsonObject& m_effect;
    const RequestHead& m_head;
    QString m_currency;
    int m_exponent = 0;
    bool m_inTwoSteps = false;
    std::map<std::int64_t, Account> m_accounts;
    EffectView m_view;
};

} // namespace

EffectView viewOf(const QJsonObject& effect, const RequestHead& head)
{
    return EffectReader(effect, head).view();
}

bool isSameEffect(const RequestHead& head, const QJsonObject& now)
{
    if (now.value(u"outcome"_s).toString() == u"refused"_s) {
        // Whoever may not ask is told nothing; that says nothing of the request.
        const QString code = now.value(u"code"_s).toString();
        return code == u"not_allowed"_s || code == u"not_an_operator"_s || code == u"operator_disabled"_s;
    }
    return now.isEmpty() || now.value(u"effectHash"_s).toString() == head.effectHash;
}

} // namespace tekil::ui::actions
