// The database gives codes and facts; the window owns the sentences, and each says what to do.
#include "ui/shell/act_words.h"

#include "ui/widgets/text/format.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(ActWords)
};

struct Refusal {
    const char* code;
    const char* sentence;
    const char* whatToDo;
};

// In the order of tekil.action_code.
constexpr std::array<Refusal, 57> kRefusals{{
    {"id_missing", QT_TRANSLATE_NOOP("ActWords", "It came without an id of its own."),
     QT_TRANSLATE_NOOP("ActWords", "This is an error of the program: report it.")},
    {"other_content", QT_TRANSLATE_NOOP("ActWords", "Its id was used for something else."),
     QT_TRANSLATE_NOOP("ActWords", "This is an error of the program: report it.")},
    {"not_an_operator", QT_TRANSLATE_NOOP("ActWords", "Your login is no person of this database."),
     QT_TRANSLATE_NOOP("ActWords", "Ask an admin to make one.")},
    {"operator_disabled", QT_TRANSLATE_NOOP("ActWords", "Your login is disabled."),
     QT_TRANSLATE_NOOP("ActWords", "Ask an admin to enable it.")},
    {"not_allowed", QT_TRANSLATE_NOOP("ActWords", "Your role may not do that."),
     QT_TRANSLATE_NOOP("ActWords", "Ask a person whose role may.")},
    {"no_such_kind", QT_TRANSLATE_NOOP("ActWords", "The database does not know this kind of act."),
     QT_TRANSLATE_NOOP("ActWords", "Update the older one of console and database.")},
    {"kind_not_available", QT_TRANSLATE_NOOP("ActWords", "This kind of act is not available here yet."),
     QT_TRANSLATE_NOOP("ActWords", "Nothing was changed.")},
    {"no_such_object", QT_TRANSLATE_NOOP("ActWords", "What it is about is not there."),
     QT_TRANSLATE_NOOP("ActWords", "Read the record again with F5.")},
    {"no_such_request", QT_TRANSLATE_NOOP("ActWords", "There is no such request."),
     QT_TRANSLATE_NOOP("ActWords", "Read the list again with F5.")},
    {"object_state", QT_TRANSLATE_NOOP("ActWords", "Its state does not allow that any more."),
     QT_TRANSLATE_NOOP("ActWords", "Look at its state: what was asked for may have happened already.")},
    {"no_change", QT_TRANSLATE_NOOP("ActWords", "It is so already."),
     QT_TRANSLATE_NOOP("ActWords", "There is nothing to do.")},
    {"change_invalid", QT_TRANSLATE_NOOP("ActWords", "This change cannot be made."),
     QT_TRANSLATE_NOOP("ActWords", "Look at what the value may be.")},
    {"amount_invalid", QT_TRANSLATE_NOOP("ActWords", "The amount does not fit this act."),
     QT_TRANSLATE_NOOP("ActWords", "Write another amount.")},
    {"exceeds", QT_TRANSLATE_NOOP("ActWords", "The amount is more than is left."),
     QT_TRANSLATE_NOOP("ActWords", "Write what is left, or less.")},
    {"insufficient", QT_TRANSLATE_NOOP("ActWords", "The account it is taken from has too little."),
     QT_TRANSLATE_NOOP("ActWords", "Ask for less, or wait until money has come in.")},
    {"send_under_way", QT_TRANSLATE_NOOP("ActWords", "A request to the provider may still be under way."),
     QT_TRANSLATE_NOOP("ActWords", "Wait some minutes until it cannot be, and ask again.")},
    {"reason_invalid", QT_TRANSLATE_NOOP("ActWords", "The reason is none for this act."),
     QT_TRANSLATE_NOOP("ActWords", "Choose another reason.")},
    {"text_missing", QT_TRANSLATE_NOOP("ActWords", "A text is missing."),
     QT_TRANSLATE_NOOP("ActWords", "Write some words for the other person.")},
    {"text_invalid", QT_TRANSLATE_NOOP("ActWords", "The text is too long, or has signs that cannot be shown."),
     QT_TRANSLATE_NOOP("ActWords", "Make it shorter.")},
    {"evidence_missing", QT_TRANSLATE_NOOP("ActWords", "This act needs evidence."),
     QT_TRANSLATE_NOOP("ActWords", "Say what proves it, or attach a file.")},
    {"evidence_invalid", QT_TRANSLATE_NOOP("ActWords", "The evidence could not be read."),
     QT_TRANSLATE_NOOP("ActWords", "Attach it anew.")},
    {"no_such_file", QT_TRANSLATE_NOOP("ActWords", "The file is not there."),
     QT_TRANSLATE_NOOP("ActWords", "Attach it anew.")},
    {"file_invalid", QT_TRANSLATE_NOOP("ActWords", "The file is no PDF, PNG or CSV of at most 10 MiB."),
     QT_TRANSLATE_NOOP("ActWords", "Attach another file.")},
    {"stale", QT_TRANSLATE_NOOP("ActWords", "It has changed since you looked at it."),
     QT_TRANSLATE_NOOP("ActWords", "Nothing was changed. Look at what it is now, then decide again.")},
    {"open_request", QT_TRANSLATE_NOOP("ActWords", "The same was asked for already, and is not over."),
     QT_TRANSLATE_NOOP("ActWords", "Follow that request under Approvals.")},
    {"decision_invalid", QT_TRANSLATE_NOOP("ActWords", "The database does not know this decision."),
     QT_TRANSLATE_NOOP("ActWords", "Update the older one of console and database.")},
    {"self_approval", QT_TRANSLATE_NOOP("ActWords", "You made this request; another person must decide."),
     QT_TRANSLATE_NOOP("ActWords", "You can withdraw it.")},
    {"concerns_you", QT_TRANSLATE_NOOP("ActWords", "It is about you; another person must decide."),
     QT_TRANSLATE_NOOP("ActWords", "Leave it to another decider.")},
    {"decided_before", QT_TRANSLATE_NOOP("ActWords", "You have decided this already."),
     QT_TRANSLATE_NOOP("ActWords", "Another decider must follow.")},
    {"not_pending", QT_TRANSLATE_NOOP("ActWords", "It does not wait for a decision any more."),
     QT_TRANSLATE_NOOP("ActWords", "Look at what became of it.")},
    {"expired", QT_TRANSLATE_NOOP("ActWords", "It has expired. Nothing has moved."),
     QT_TRANSLATE_NOOP("ActWords", "Whoever still wants it asks again.")},
    {"request_changed", QT_TRANSLATE_NOOP("ActWords", "The request has changed since you looked at it."),
     QT_TRANSLATE_NOOP("ActWords", "Look at it again, then decide.")},
    {"effect_not_seen", QT_TRANSLATE_NOOP("ActWords", "What you saw is not what was asked for."),
     QT_TRANSLATE_NOOP("ActWords", "Read it again with F5, then decide.")},
    {"above_your_limit", QT_TRANSLATE_NOOP("ActWords", "The amount is above what your role may approve."),
     QT_TRANSLATE_NOOP("ActWords", "Leave it to a person with a higher limit.")},
    {"requester_disabled", QT_TRANSLATE_NOOP("ActWords", "Whoever asked is disabled, or may not ask any more."),
     QT_TRANSLATE_NOOP("ActWords", "Nothing has moved. Another person must ask for it.")},
    {"decider_disabled",
     QT_TRANSLATE_NOOP("ActWords", "Somebody who approved is disabled, or may not decide any more."),
     QT_TRANSLATE_NOOP("ActWords", "Nothing has moved. It must be asked for again.")},
    {"not_yours", QT_TRANSLATE_NOOP("ActWords", "Somebody else asked for it."),
     QT_TRANSLATE_NOOP("ActWords", "Only they can withdraw it.")},
    {"taken_by_other", QT_TRANSLATE_NOOP("ActWords", "Somebody else works on it."),
     QT_TRANSLATE_NOOP("ActWords", "Ask them to hand it over.")},
    {"not_taken", QT_TRANSLATE_NOOP("ActWords", "It is not with you."),
     QT_TRANSLATE_NOOP("ActWords", "Take it first.")},
    {"no_such_person", QT_TRANSLATE_NOOP("ActWords", "There is no such person who may work on it."),
     QT_TRANSLATE_NOOP("ActWords", "Choose another person.")},
    {"cannot_be_asked", QT_TRANSLATE_NOOP("ActWords", "This provider cannot be asked."),
     QT_TRANSLATE_NOOP("ActWords", "Its settlement file or two people with evidence end it.")},
    {"too_often", QT_TRANSLATE_NOOP("ActWords", "It was asked a moment ago."),
     QT_TRANSLATE_NOOP("ActWords", "Wait a little for its answer.")},
    {"shelved_too_long", QT_TRANSLATE_NOOP("ActWords", "An alarm is shelved for a minute to eight hours."),
     QT_TRANSLATE_NOOP("ActWords", "Choose an end within eight hours.")},
    {"not_posted", QT_TRANSLATE_NOOP("ActWords", "The books refused it."),
     QT_TRANSLATE_NOOP("ActWords", "Nothing has moved. Look at the account it is about.")},
    {"declined", QT_TRANSLATE_NOOP("ActWords", "The provider declined it."),
     QT_TRANSLATE_NOOP("ActWords", "Nothing has moved. Ask the provider why.")},
    {"file_known", QT_TRANSLATE_NOOP("ActWords", "This content was imported before."),
     QT_TRANSLATE_NOOP("ActWords", "Nothing was changed. Look at that file.")},
    {"file_too_large", QT_TRANSLATE_NOOP("ActWords", "The file is larger than 128 MiB."),
     QT_TRANSLATE_NOOP("ActWords", "Pack it with gzip or zip, or put it into the provider's folder.")},
    {"upload_invalid", QT_TRANSLATE_NOOP("ActWords", "What was sent is not in its form."),
     QT_TRANSLATE_NOOP("ActWords", "Give the file a shorter name, or report it as an error of the program.")},
    {"pieces_missing", QT_TRANSLATE_NOOP("ActWords", "Parts of the file did not arrive."),
     QT_TRANSLATE_NOOP("ActWords", "Send it again: only what is missing is sent.")},
    {"content_differs", QT_TRANSLATE_NOOP("ActWords", "What arrived is not the file that was announced."),
     QT_TRANSLATE_NOOP("ActWords", "The file may have changed meanwhile. Send it again.")},
    {"too_much_open", QT_TRANSLATE_NOOP("ActWords", "You have too much open already."),
     QT_TRANSLATE_NOOP("ActWords", "End something first, or wait until it has ended.")},
    {"name_invalid", QT_TRANSLATE_NOOP("ActWords", "The name has signs that it may not have."),
     QT_TRANSLATE_NOOP("ActWords", "Write 1 to 63 of a-z, 0-9 and -, with a letter or a digit first.")},
    {"name_taken", QT_TRANSLATE_NOOP("ActWords", "A profile that is shipped has this name."),
     QT_TRANSLATE_NOOP("ActWords", "Choose another name.")},
    {"brought_it", QT_TRANSLATE_NOOP("ActWords", "You brought the file; another person must decide."),
     QT_TRANSLATE_NOOP("ActWords", "Leave it to another decider.")},
    {"login_unbound", QT_TRANSLATE_NOOP("ActWords", "The operator is not bound to its database login."),
     QT_TRANSLATE_NOOP("ActWords", "Ask the administrator to run tekild server restored.")},
    {"needs_superuser", QT_TRANSLATE_NOOP("ActWords", "PostgreSQL refused to change the login's rights."),
     QT_TRANSLATE_NOOP("ActWords", "Ask the administrator to run tekild server restored as a superuser.")},
    {"contrary_evidence", QT_TRANSLATE_NOOP("ActWords", "A settlement file contradicts this."),
     QT_TRANSLATE_NOOP("ActWords", "Apply or reject that file first.")},
}};

const Refusal* refusalOf(const QString& code)
{
    const auto* found = std::find_if(kRefusals.begin(), kRefusals.end(),
                                     [&](const Refusal& one) { return code == QLatin1StringView(one.code); });
    return found == kRefusals.end() ? nullptr : found;
}

QString translated(const char* text)
{
    return QCoreApplication::translate("ActWords", text);
}

ActMessage answerMessage(const ActState& state)
{
    const QString code = state.answer.value(u"code"_s).toString();
    if (state.answer.value(u"outcome"_s).toString() == u"done"_s)
        return {MessageBand::Kind::Quiet, Words::tr("Done: %1.", "what was done").arg(state.what),
                code == u"one_more_decider"_s ? Words::tr("The amount needs one more decider.") : QString()};
    const RefusalWords words = refusalWords(code, state.answer.value(u"facts"_s).toObject());
    return {MessageBand::Kind::Failed, words.sentence, words.whatToDo};
}

} // namespace

RefusalWords refusalWords(const QString& code, const QJsonObject& facts)
{
    const QString by = facts.value(u"by"_s).toString();
    if (code == u"taken_by_other"_s && !by.isEmpty())
        return {Words::tr("%1 works on it.", "a person").arg(by), Words::tr("Ask %1 to hand it over.").arg(by)};
    if (const Refusal* known = refusalOf(code))
        return {translated(known->sentence), translated(known->whatToDo)};
    return {Words::tr("It was refused: %1.").arg(code), Words::tr("Nothing was changed.")};
}

QStringList knownRefusals()
{
    QStringList codes;
    for (const Refusal& one : kRefusals)
        codes << QString::fromLatin1(one.code);
    return codes;
}

ActMessage messageOf(const ActState& state)
{
    const QString at = state.ofAnotherRun ? formatter().full(state.sentAtUs) : formatter().shortTime(state.sentAtUs);
    switch (state.kind) {
    case ActState::Kind::Sending: return {MessageBand::Kind::Quiet, Words::tr("Sending: %1.").arg(state.what), {}};
    case ActState::Kind::Checking:
        return {MessageBand::Kind::Unknown, Words::tr("Outcome not known, checking: %1.").arg(state.what),
                Words::tr("It was sent at %1. It is not sent again.").arg(at)};
    case ActState::Kind::Answered: return answerMessage(state);
    case ActState::Kind::NotSent:
        return {MessageBand::Kind::Warning, Words::tr("Not sent: %1.").arg(state.what),
                Words::tr("There was no connection. Nothing was done.")};
    case ActState::Kind::NeverArrived:
        return {MessageBand::Kind::Warning, Words::tr("It did not arrive: %1.").arg(state.what),
                state.ofAnotherRun
                    ? Words::tr("It was sent at %1, and nothing was done. Do it again if it is wanted.").arg(at)
                    : Words::tr("It was sent at %1, and nothing was done. It may be sent again.").arg(at)};
    case ActState::Kind::Failed: break;
    }
    const QString sqlState = state.error ? QString::fromStdString(state.error->sqlState) : QString();
    if (sqlState == u"55P03"_s || sqlState == u"57014"_s || sqlState == u"40001"_s || sqlState == u"40P01"_s)
        return {MessageBand::Kind::Failed, Words::tr("Something else worked on it just now."),
                Words::tr("Nothing was changed. Try again.")};
    if (state.error && state.error->code == ErrorCode::PermissionDenied)
        return {MessageBand::Kind::Failed, Words::tr("Your role may not do that."), Words::tr("Nothing was changed.")};
    return {MessageBand::Kind::Failed, Words::tr("The database could not do it."),
            Words::tr("Nothing was changed. It said: %1")
                .arg(state.error ? QString::fromStdString(state.error->detail) : QString())};
}

QString roleName(const QString& role)
{
    if (role == u"support"_s)
        return Words::tr("support");
    if (role == u"operations"_s)
        return Words::tr("operations");
    if (role == u"finance"_s)
        return Words::tr("finance");
    if (role == u"auditor"_s)
        return Words::tr("auditor");
    if (role == u"admin"_s)
        return Words::tr("admin");
    return role;
}

QString whyNot(const QString& role, const QString& needed)
{
    const bool may = role == u"finance"_s || (role == u"operations"_s && needed == u"operations"_s);
    if (may)
        return {};
    return needed == u"finance"_s
               ? Words::tr("Your role (%1) does not decide; finance does.").arg(roleName(role))
               : Words::tr("Your role (%1) only reads; operations and finance act.").arg(roleName(role));
}

} // namespace tekil::ui
