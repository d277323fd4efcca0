// The form is bound to what its preview showed. One id is made when it is first sent, and stays with it until its end
// is known or the form is changed.
#include "ui/records/actions/request_dialog.h"

#include "ui/records/actions/action_words.h"
#include "ui/records/actions/bulk_view.h"
#include "ui/records/actions/close_balances.h"
#include "ui/records/actions/dry_run.h"
#include "ui/records/actions/effect_view.h"
#include "ui/records/actions/evidence_file.h"
#include "ui/records/actions/held_evidence.h"
#include "ui/records/actions/provider_evidence.h"
#include "ui/records/actions/reason_dialog.h"
#include "ui/records/evidence/evidence_view.h"
#include "ui/toolkit/texts/act_words.h"
#include "ui/toolkit/widgets/tables/change_table.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QEvent>
#include <QFileDialog>
#include <QFileInfo>
#include <QJsonDocument>
#include <QLineEdit>
#include <QPlainTextEdit>

#include <algorithm>
#include <utility>

namespace tekil::ui::actions {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kPreviewPauseMs = 300;

// A file that is attached, and the way to take it off again.
class FileRow : public QWidget {
public:
    FileRow(const QString& text, const QString& takeOff) : m_remove(new IconButton(Icon::Close, takeOff))
    {
        auto* row = new QHBoxLayout(this);
        row->setContentsMargins(0, 0, 0, 0);
        auto* name = new Label(text, Face::Second);
        name->setElided(true);
        row->addWidget(name, 1);
        row->addWidget(m_remove);
    }
    IconButton* removeButton() const { return m_remove; }

private:
    IconButton* m_remove;
};

} // namespace

RequestSubject subjectOf(const QString& kind, const std::function<ActionFacts()>& facts)
{
    RequestSubject subject;
    subject.operationId = facts().objectId;
    subject.provider = facts().provider;
    subject.words = [kind, facts] {
        const ActionText text = actionKind(kind).text(facts());
        return RequestWords{text.formTitle, text.formSubtitle, text.formButton, facts().object};
    };
    return subject;
}

RequestDialog::RequestDialog(Session* session, const QString& kind, const RequestSubject& subject, QWidget* over)
    : FormDialog(over, 1000), m_session(session), m_kind(kind), m_subject(subject), m_dryRun(new DryRun(session, this)),
      m_reasonCodeRow(nullptr), m_reasonRow(nullptr), m_kindRow(nullptr), m_reasonCode(new QComboBox),
      m_evidenceKind(new QComboBox), m_reason(linesField(4)), m_attach(new Button(tr("Attach file…"))),
      m_fileRows(new QVBoxLayout), m_effectTitle(new Label(tr("Preview"), Face::Body, QFont::Bold)),
      m_effectNote(new Label({}, Face::Second, QFont::Normal, Ink::Second)), m_found(new evidence::EvidenceView),
      m_warnings(new MessageBand(MessageBand::Kind::Warning)), m_changes(new ChangeTable), m_postings(new PostingTable)
{
    build();
    m_previewSoon.setSingleShot(true);
    m_previewSoon.setInterval(kPreviewPauseMs);
    connect(&m_previewSoon, &QTimer::timeout, this, &RequestDialog::askPreview);
    connect(actButton(), &Button::clicked, this, &RequestDialog::submit);
    connect(session, &Session::stateChanged, this, [this] {
        if (m_reasonCode->count() == 0 && m_session->state().reads())
            readChoices();
        if (m_preview.isEmpty())
            askPreview();
        showAct();
    });
    connect(session, &Session::changed, this, [this] { // the record may be resolved while the form is filled in
        // A bulk preview is slow, so it is renewed only when it turns out to be outdated.
        if (!m_previewSoon.isActive() && !m_bulk)
            m_previewSoon.start();
    });
    readChoices();
    if (hasAmount())
        onAmount();
    askPreview();
    showPreview();
    showAct();
    (m_amount                                         ? static_cast<QWidget*>(m_amount)
     : m_fields && (m_bulk || m_fields->focusProxy()) ? static_cast<QWidget*>(m_fields)
                                                      : m_reasonCode)
        ->setFocus();
}

void RequestDialog::fillFrom(const RequestRecord& request)
{
    if (const auto sent = std::ranges::find(request.events, u"send_back"_s, &RequestEvent::what);
        sent != request.events.end()) {
        auto* objection = new Label(u"%1: “%2”"_s.arg(sent->who, sent->note), Face::Second, QFont::DemiBold);
        objection->setWordWrap(true);
        body()->insertWidget(0, objection);
    }
    m_isFilled = true;
    m_firstReason = request.reasonCode;
    m_firstEvidenceKind = request.evidenceKind;
    m_firstAmount.clear();
    if (m_amount && request.head.amount)
        m_amount->setText(typedAmount(request.head.amount->minor, m_subject.amount.exponent, formatter().language()));
    if (m_fields)
        m_fields->setMembers(request.members);
    if (m_bulk)
        m_bulk->setExcluded(request.members[u"exclude"].toVariant().toStringList());
    m_reason->setPlainText(request.reason);
    if (!request.evidenceText.isEmpty() && request.evidenceText != request.reason)
        m_reason->setPlainText(request.reason + u'\n' + request.evidenceText);
    for (const EvidenceFile& file : request.files)
        m_files << File{m_nextFile++, file.name, file.sha256, file.bytes};
    showFiles();
    resetPreview();
}

ActionText RequestDialog::kindText(const QString& money) const
{
    const bool namesCount = m_bulk && hasPreview();
    return actionKind(m_kind).text({.money = money,
                                    .invoice = m_subject.invoice,
                                    .provider = m_subject.provider,
                                    .objectId = m_subject.operationId,
                                    .object = namesCount ? bulkCountText(m_preview[u"bulk"_s].toObject()) : QString(),
                                    .operation = m_operation});
}

bool RequestDialog::hasAmount() const
{
    return m_subject.fields ? !m_subject.hasFixedAmount
                            : !m_subject.words
                                  && (m_kind == u"reverse_payment"_s || m_kind == u"capture_payment"_s
                                      || m_kind == u"resolve_charged"_s);
}

void RequestDialog::build()
{
    auto* form = new QVBoxLayout;
    form->setSpacing(px(16));
    auto* columns = new QHBoxLayout;
    columns->setSpacing(px(32));
    columns->addLayout(form, 2);
    body()->addLayout(columns);
    if (hasAmount())
        addAmount(form);
    if (m_subject.fields) {
        m_fields = m_subject.fields();
        form->addWidget(m_fields);
        connect(m_fields, &RequestFields::changed, this, &RequestDialog::resetPreview);
    }
    m_reasonCode->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_reasonCodeRow = new FormRow({}, m_reasonCode);
    form->addWidget(m_reasonCodeRow);
    addEvidence(form);
    form->addStretch(1);
    columns->addWidget(buildPreview(), 3); // last, for the tab order
    m_reasonCodeRow->setLabel(tr("Reason"));
    m_kindRow->setLabel(tr("Evidence"));
    showTexts();
    connect(m_reasonCode, &QComboBox::currentIndexChanged, this, [this] {
        m_reasonCodeRow->setNote({}, {});
        if (dependsOnReason())
            askPreview();
        forgetSent();
    });
    connect(m_reason, &QPlainTextEdit::textChanged, this, [this] {
        m_reasonRow->setNote({}, {});
        forgetSent();
    });
}

void RequestDialog::showTexts()
{
    const QString money = formatter().money(m_subject.amount.minor, m_subject.amount.exponent,
                                            m_subject.amount.currency);
    const QString left = formatter().money(m_subject.leftMinor, m_subject.amount.exponent, m_subject.amount.currency);
    const bool reverses = m_kind == u"reverse_payment"_s;
    if (m_subject.words && !m_bulk)
        setHeading(m_subject.words().title, m_subject.words().subtitle);
    else if (!kindText().formSubtitle.isEmpty())
        setHeading(kindText().formTitle, kindText(money).formSubtitle);
    else
        setHeading(
            kindText().formTitle,
            reverses
                ? tr("Invoice %1 from %2, %3. Refundable: %4.").arg(m_subject.invoice, m_subject.merchant, money, left)
                : tr("Invoice %1 from %2, %3 through %4.")
                      .arg(m_subject.invoice, m_subject.merchant, money, m_subject.provider));
    if (m_amountRow)
        m_amountRow->setLabel(reverses                         ? tr("Refund amount")
                              : m_kind == u"capture_payment"_s ? tr("Amount to capture")
                              : m_fields                       ? tr("Amount")
                                                               : tr("Charged amount"));
    if (m_fields)
        m_fields->updateTexts();
    m_reasonRow->setLabel(needsEvidence() ? tr("What the evidence says, and its source")
                                          : tr("Comment for the approver"));
    const auto nameItems = [](QComboBox* box, const QString& none, QString (*word)(const QString&)) {
        for (int i = 0; i < box->count(); ++i) {
            const QString code = box->itemData(i).toString();
            box->setItemText(i, code.isEmpty() ? none : word(code));
        }
    };
    nameItems(m_reasonCode, tr("Select a reason"), reasonWord);
    nameItems(m_evidenceKind, needsEvidence() ? tr("Select the evidence type") : tr("None"), evidenceWord);
}

void RequestDialog::addAmount(QVBoxLayout* form)
{
    m_amount = new QLineEdit;
    m_amount->setFixedSize(px(220), px(32));
    m_amount->setText(typedAmount(m_kind == u"reverse_payment"_s ? m_subject.leftMinor : m_subject.amount.minor,
                                  m_subject.amount.exponent, formatter().language()));
    if (m_kind == u"resolve_charged"_s)
        m_firstAmount = m_amount->text();
    m_amountRow = new FormRow({}, m_amount);
    m_amountRow->setBeside(new Label(m_subject.amount.currency, Face::Body, QFont::Normal, Ink::Third));
    form->addWidget(m_amountRow);
    connect(m_amount, &QLineEdit::textChanged, this, &RequestDialog::onAmount);
}

void RequestDialog::addEvidence(QVBoxLayout* form)
{
    m_evidenceKind->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_kindRow = new FormRow({}, m_evidenceKind);
    form->addWidget(m_kindRow);
    m_reasonRow = new FormRow({}, m_reason);
    form->addWidget(m_reasonRow);
    auto* files = new QVBoxLayout;
    files->setSpacing(px(4));
    m_attach->setLineIcon(Icon::Plus);
    files->addWidget(m_attach, 0, Qt::AlignLeft);
    files->addLayout(m_fileRows);
    form->addLayout(files);
    connect(m_attach, &Button::clicked, this, &RequestDialog::chooseFile);
    connect(m_evidenceKind, &QComboBox::currentIndexChanged, this, [this] {
        m_kindRow->setNote({}, {});
        onEvidence();
    });
}

// It has its room from the start, so that the dialog keeps its size while previews come and go.
QWidget* RequestDialog::buildPreview()
{
    auto* preview = new QWidget;
    auto* effect = new QVBoxLayout(preview);
    effect->setContentsMargins(0, 0, 0, 0);
    setSteadyHeight(m_subject.fields ? 800 : 660);
    effect->setSpacing(px(8));
    effect->addWidget(m_effectTitle);
    m_effectNote->setWordWrap(true);
    effect->addWidget(m_effectNote);
    m_found->setLinked(false);
    effect->addWidget(m_warnings);
    effect->addWidget(m_found);
    effect->addWidget(m_changes);
    effect->addWidget(m_postings);
    if (actionKind(m_kind).object == ActionObject::Day) {
        m_balances = new CloseBalances(m_session);
        effect->insertWidget(effect->indexOf(m_changes), m_balances);
    }
    if (isBulk(m_kind)) {
        m_summary = new FactsList;
        m_bulk = new BulkView(m_session);
        m_bulk->hide();
        effect->addWidget(m_bulk, 100);
        effect->addWidget(m_summary);
        connect(m_bulk, &BulkView::choiceChanged, this, [this] {
            setChanged();
            m_dryRun->cancel();
            m_preview = {};
            onEvidence();
            askPreview();
        });
    }
    effect->addStretch(1);
    return preview;
}

void RequestDialog::readChoices()
{
    m_session->ask(Lane::Inspector, choiceQueries(m_kind), this, [this](const Answer& got) {
        if (got.failed() || m_reasonCode->count() > 0)
            return; // asked again when the connection is back
        m_reasonCode->addItem(QString(), QVariant(QString()));
        for (const Row& row : got.rows.at(0))
            m_reasonCode->addItem(QString(), QVariant(row.text(0)));
        m_evidenceKind->addItem(QString(), QVariant(QString()));
        for (const Row& row : got.rows.at(1)) {
            m_evidenceKind->addItem(QString(), QVariant(row.text(0)));
            if (row.boolean(1))
                m_kindsWithFile << row.text(0);
        }
        selectFirstChoices();
    });
}

// What the operator has chosen meanwhile stays.
void RequestDialog::selectFirstChoices()
{
    if (m_reasonCode->count() == 0)
        return;
    if (m_firstReason == u"suggested" && m_reasonCode->findData(m_firstReason) < 0) // offered only where it is true
        m_reasonCode->insertItem(1, QString(), QVariant(m_firstReason));
    for (const auto& [list, code] : {std::pair(m_reasonCode, m_firstReason), {m_evidenceKind, m_firstEvidenceKind}})
        if (list->currentIndex() <= 0)
            list->setCurrentIndex(std::max(list->findData(code), 0));
    showTexts();
}

void RequestDialog::fillHeldEvidence()
{
    const HeldEvidence held = heldEvidenceOf(m_kind, m_preview);
    if (std::exchange(m_isFilled, true) || held.text.isEmpty() || !m_reason->document()->isEmpty())
        return;
    m_firstReason = held.reasonCode;
    m_firstEvidenceKind = held.kind;
    m_reason->setPlainText(held.text);
    selectFirstChoices();
}

void RequestDialog::onAmount()
{
    const int exponent = m_subject.amount.exponent;
    m_reading = readAmount(m_amount->text(), exponent, formatter().language());
    const QString example = typedAmount(m_subject.amount.minor, exponent, formatter().language());
    const auto wrong = [this](const QString& text) { m_amountRow->setNote(FieldNote::Kind::Wrong, text); };
    const QString typed = m_amount->text().trimmed();
    switch (m_reading.kind) {
    case AmountReading::Kind::Nothing:
        m_amountRow->setNote(FieldNote::Kind::Plain, tr("Enter an amount such as %1.").arg(example));
        break;
    case AmountReading::Kind::Read:
        if (m_kind == u"reverse_payment"_s && m_reading.minor > m_subject.leftMinor)
            wrong(tr("At most %1 can be refunded.")
                      .arg(formatter().money(m_subject.leftMinor, exponent, m_subject.amount.currency)));
        else if (m_kind == u"capture_payment"_s && m_reading.minor > m_subject.amount.minor)
            wrong(tr("At most %1 can be captured.")
                      .arg(formatter().money(m_subject.amount.minor, exponent, m_subject.amount.currency)));
        else
            m_amountRow->setNote(
                FieldNote::Kind::Understood,
                formatter().money(m_reading.minor, exponent, m_subject.amount.currency) + u": "_s
                    + amountInWords(m_reading.minor, exponent, m_subject.amount.currency, formatter().language()));
        break;
    case AmountReading::Kind::NotANumber:
        wrong(tr("“%1” is not a valid amount. Use the format %2.").arg(typed, example));
        break;
    case AmountReading::Kind::OtherNotation:
        wrong(m_reading.meant.isEmpty()
                  ? tr("“%1” has the wrong separators. Use the format %2.").arg(typed, example)
                  : tr("“%1” has the wrong separators. Did you mean %2?").arg(typed, m_reading.meant));
        break;
    case AmountReading::Kind::TooManyDecimals:
        wrong(m_reading.meant.isEmpty()
                  ? tr("%1 has %n decimal places.", nullptr, exponent).arg(m_subject.amount.currency)
                  : tr("%1 has %n decimal places. Did you mean %2?", nullptr, exponent)
                        .arg(m_subject.amount.currency, m_reading.meant));
        break;
    case AmountReading::Kind::Zero: wrong(tr("Enter an amount above zero.")); break;
    case AmountReading::Kind::TooLarge: wrong(tr("The amount is too large.")); break;
    }
    resetPreview();
}

void RequestDialog::resetPreview()
{
    if (m_fields)
        m_fields->updateTexts();
    m_preview = {};
    if (m_bulk)
        m_bulk->hide();
    m_session->cancel(m_previewRequest);
    m_dryRun->cancel();
    m_previewSoon.start();
    forgetSent();
    showPreview();
    showAct();
}

void RequestDialog::onEvidence()
{
    forgetSent();
    showAct();
}

// The act before never arrived, or has been refused.
void RequestDialog::forgetSent()
{
    const ActState* before = m_session->acts().find(m_actId);
    if (!before || !before->isOver())
        return;
    m_session->acts().dismiss(m_actId);
    m_actId.clear();
    band()->hide();
    showAct();
}

Wanted RequestDialog::wanted() const
{
    Wanted wanted{m_kind,
                  m_fields && m_subject.operationId.isEmpty() ? m_fields->objectId() : m_subject.operationId,
                  m_subject.limitValue,
                  m_reasonCode->currentData().toString(),
                  m_reason->toPlainText().trimmed(),
                  {}};
    if (hasAmount() && m_reading.kind == AmountReading::Kind::Read)
        wanted.amountMinor = m_reading.minor;
    wanted.evidence.kind = m_evidenceKind->currentData().toString();
    if (!wanted.evidence.kind.isEmpty())
        wanted.evidence.text = wanted.reason;
    for (const File& file : m_files)
        wanted.evidence.files << file.sha256;
    wanted.evidence.beside = m_fields ? m_fields->members().value_or(QJsonObject()) : m_subject.beside;
    if (m_bulk && !m_bulk->chosen().isEmpty())
        wanted.evidence.beside[u"include"_s] = QJsonArray::fromStringList(m_bulk->chosen());
    if (m_bulk && !m_bulk->excluded().isEmpty())
        wanted.evidence.beside[u"exclude"_s] = QJsonArray::fromStringList(m_bulk->excluded());
    if (m_amount && m_amount->text() == m_firstAmount)
        wanted.amountMinor.reset(); // an open capture may be for less than the payment
    return wanted;
}

void RequestDialog::askPreview()
{
    if ((hasAmount() && m_reading.kind != AmountReading::Kind::Read) || (m_fields && !m_fields->members()))
        return;
    if (m_frozen || !m_session->state().reads())
        return;
    m_session->cancel(m_previewRequest);
    m_previewRequest = m_session->ask(Lane::Inspector, {previewQuery(wanted())}, this,
                                      [this](const Answer& got) { takeAnswer(got); });
}

// The operator chose the amount for the payment as it was. After another refund, a new preview would repeat that one.
bool RequestDialog::isOvertakenRefund(const QJsonObject& preview) const
{
    return m_kind == u"reverse_payment"_s
           && preview[u"before"_s][u"leftMinor"_s].toInteger(m_subject.leftMinor) < m_subject.leftMinor;
}

// A preview counts only together with its dry run, so that nothing is requested before all of it is shown.
void RequestDialog::takeAnswer(const Answer& got)
{
    const bool hasFailed = got.failed() || got.rows.front().isEmpty();
    const QJsonObject answer = hasFailed ? QJsonObject()
                                         : QJsonDocument::fromJson(got.rows.front().front().text(0).toUtf8()).object();
    const bool isOvertaken = isOvertakenRefund(answer);
    if (answer.contains(u"effectHash"_s) && !isOvertaken) {
        const QString key = answer[u"effectHash"_s].toString() + (dependsOnReason() ? wanted().reasonCode : QString());
        return m_dryRun->run(changesQuery(wanted()), key,
                             [this, answer, key] { takePreview(m_dryRun->addTo(answer, key)); });
    }
    m_dryRun->cancel();
    m_preview = {};
    if (hasFailed)
        band()->setText(tr("Could not load the preview."),
                        got.failed() ? QString::fromStdString(got.error->detail) : QString());
    else if (isOvertaken)
        band()->setText(tr("The refundable amount has gone down since this form was opened."),
                        tr("Someone may have made this refund already. Close the form and check the payment."));
    else
        takeRefusal(answer);
    band()->setKind(MessageBand::Kind::Failed);
    band()->show();
    m_previewFailed = true;
    showPreview();
    showAct();
}

void RequestDialog::takeRefusal(const QJsonObject& refusal)
{
    const QString code = refusal[u"code"_s].toString();
    const QJsonObject facts = refusal[u"facts"_s].toObject();
    const bool listsItems = m_bulk && code == u"object_state"_s;
    if (m_bulk) {
        m_bulk->showPreview(facts);
        m_bulk->setVisible(listsItems);
    }
    const RefusalWords words = listsItems ? RefusalWords{tr("None of these payments can be resolved."),
                                                         tr("The list shows why.")}
                                          : refusalWords(code, facts);
    band()->setText(words.sentence, (evidenceLines(facts) << words.whatToDo).join(u' '));
}

void RequestDialog::takePreview(const QJsonObject& preview)
{
    if (std::exchange(m_previewFailed, false))
        band()->hide();
    m_preview = preview;
    m_operation = preview[u"operation"_s].toString();
    if (m_bulk) {
        m_bulk->showPreview(preview);
        m_bulk->show();
    }
    fillHeldEvidence();
    showTexts();
    if (const QString first = std::exchange(m_firstAmount, {}); m_amount && m_amount->text() == first) {
        const QString own = typedAmount(preview[u"amountMinor"_s].toInteger(), m_subject.amount.exponent,
                                        formatter().language());
        if (own != first)
            m_amount->setText(own);
    }
    showPreview();
    showAct();
}

void RequestDialog::showPreview()
{
    m_found->setEvidence(m_preview.value(u"evidence"_s).toArray());
    if (m_balances)
        m_balances->showEffect(m_preview);
    m_effectNote->setText(hasPreview()      ? approversText(m_preview)
                          : m_previewFailed ? QString()
                                            : tr("Complete the form to see the preview."));
    showEffect();
}

void RequestDialog::showEffect()
{
    RequestHead head;
    head.kind = m_kind;
    head.provider = m_subject.provider;
    head.merchant = m_subject.merchant;
    if (!m_subject.words)
        head.amount = Amount{m_reading.minor, m_subject.amount.exponent, m_subject.amount.currency};
    const EffectView view = hasPreview() ? viewOf(m_preview, head) : EffectView();
    m_warnings->setText(view.warnings.value(0), view.warnings.mid(1).join(u' '));
    m_warnings->setVisible(!view.warnings.isEmpty());
    if (m_summary)
        m_summary->setFacts(view.summary);
    m_changes->setSteps(view.steps);
    m_changes->setRows(view.changes);
    m_changes->setVisible(hasPreview() && !m_bulk);
    m_postings->setPostings(view.postings, view.sums, view.balanced);
    m_postings->setVisible(!view.postings.isEmpty() && !m_bulk);
}

QString RequestDialog::previewNote() const
{
    return m_effectNote->text();
}

QString RequestDialog::actText() const
{
    if (m_bulk)
        return kindText().formButton;
    if (m_subject.words)
        return m_subject.words().act;
    const bool read = m_reading.kind == AmountReading::Kind::Read;
    const QString money = formatter().money(read ? m_reading.minor : m_subject.amount.minor, m_subject.amount.exponent,
                                            m_subject.amount.currency);
    return kindText(read || !hasAmount() ? money : QString()).formButton;
}

void RequestDialog::showAct()
{
    const ActState* act = m_session->acts().find(m_actId);
    const bool again = act && act->maySendAgain();
    actButton()->setText(m_frozen ? tr("Sending…") : again ? tr("Resend") : actText());
    const bool ready = again || (!m_preview.isEmpty() && !isAttaching());
    actButton()->setEnabled(!m_frozen && ready && m_session->state().reads());
    cancelButton()->setText(m_frozen ? tr("Close") : tr("Cancel"));
}

void RequestDialog::attach(const QString& path)
{
    File file;
    file.id = m_nextFile++;
    file.name = QFileInfo(path).fileName();
    m_files << file;
    setChanged();
    m_kindRow->setNote({}, {});
    m_reasonRow->setNote({}, {});
    showFiles();
    onEvidence();
    readFile(path, this, [this, id = file.id](const ReadFile& read) { send(id, read); });
}

void RequestDialog::send(int id, const ReadFile& read)
{
    File* file = find(id);
    if (!file)
        return; // taken off again while it was read
    if (!read.problem.isEmpty())
        return refuseFile(id, read.problem);
    file->bytes = read.bytes;
    m_session->acts().submit(attachAct(read.name, read.base64, tr("attach %1").arg(read.name)), this,
                             [this, id](const ActState& state) { onAttached(id, state); });
}

void RequestDialog::onAttached(int id, const ActState& state)
{
    File* file = find(id);
    if (!file || !state.isOver())
        return; // on its way, or taken off again
    if (state.kind != ActState::Kind::Answered || state.answer.value(u"outcome"_s).toString() != u"done"_s) {
        m_session->acts().dismiss(state.id);
        return refuseFile(id, messageOf(state).sentence);
    }
    file->sha256 = state.answer.value(u"facts"_s).toObject().value(u"sha256"_s).toString();
    showFiles();
    onEvidence();
}

void RequestDialog::refuseFile(int id, const QString& problem)
{
    takeOff(id);
    m_reasonRow->setNote(FieldNote::Kind::Wrong, problem);
}

void RequestDialog::takeOff(int id)
{
    m_files.removeIf([id](const File& file) { return file.id == id; });
    showFiles();
    onEvidence();
}

RequestDialog::File* RequestDialog::find(int id)
{
    const auto file = std::find_if(m_files.begin(), m_files.end(), [id](const File& one) { return one.id == id; });
    return file == m_files.end() ? nullptr : &*file;
}

bool RequestDialog::isAttaching() const
{
    return std::any_of(m_files.begin(), m_files.end(), [](const File& file) { return file.sha256.isEmpty(); });
}

void RequestDialog::chooseFile()
{
    auto* chooser = new QFileDialog(this, tr("Attach evidence"), {}, tr("Evidence (*.pdf *.png *.csv)"));
    chooser->setAttribute(Qt::WA_DeleteOnClose);
    chooser->setFileMode(QFileDialog::ExistingFile);
    connect(chooser, &QFileDialog::fileSelected, this, &RequestDialog::attach);
    chooser->open();
}

void RequestDialog::showFiles()
{
    clearLayout(m_fileRows);
    for (const File& file : std::as_const(m_files)) {
        const QString text = file.name + u", "_s + (file.sha256.isEmpty() ? tr("uploading…") : sizeWords(file.bytes));
        auto* row = new FileRow(text, tr("Remove %1").arg(file.name));
        connect(row->removeButton(), &IconButton::clicked, this, [this, id = file.id] { takeOff(id); });
        m_fileRows->addWidget(row);
    }
}

bool RequestDialog::isComplete()
{
    QWidget* first = nullptr;
    const auto missing = [&first](FormRow* row, QWidget* field, const QString& text) {
        row->setNote(FieldNote::Kind::Wrong, text);
        if (!first)
            first = field;
    };
    if (m_reasonCode->currentData().toString().isEmpty())
        missing(m_reasonCodeRow, m_reasonCode, tr("Select a reason."));
    const Wanted filled = wanted();
    if (filled.evidence.kind.isEmpty() && (!m_files.isEmpty() || needsEvidence()))
        missing(m_kindRow, m_evidenceKind, tr("Select the evidence type."));
    else if (m_kindsWithFile.contains(filled.evidence.kind) && m_files.isEmpty())
        missing(m_kindRow, m_attach, tr("Attach the file."));
    if (filled.reason.isEmpty())
        missing(m_reasonRow, m_reason, tr("Enter a comment for the approver."));
    if (first)
        first->setFocus();
    return !first;
}

void RequestDialog::submit()
{
    if (m_frozen)
        return;
    if (const ActState* act = m_session->acts().find(m_actId); act && act->maySendAgain()) {
        freeze(true);
        m_session->acts().sendAgain(m_actId);
        return showAct();
    }
    if (m_preview.isEmpty() || !isComplete())
        return;
    const QString what = actText() + u", "_s
                         + (m_bulk            ? bulkTotalsText(m_preview[u"bulk"_s].toObject())
                            : m_subject.words ? m_subject.words().object
                            : actionKind(m_kind).object == ActionObject::Withdrawal
                                ? m_subject.invoice
                                : tr("invoice %1").arg(m_subject.invoice));
    freeze(true);
    m_actId = m_session->acts().submit(requestAct(wanted(), m_preview, what), this,
                                       [this](const ActState& state) { onAct(state); });
    showAct();
}

void RequestDialog::onAct(const ActState& state)
{
    const bool done = state.kind == ActState::Kind::Answered
                      && state.answer.value(u"outcome"_s).toString() == u"done"_s;
    if (done) {
        Q_EMIT requested(state.answer.value(u"request"_s).toObject().value(u"requestId"_s).toString());
        return accept();
    }
    freeze(!state.isOver());
    const ActMessage message = messageOf(state);
    band()->setKind(message.kind);
    band()->setText(message.sentence, message.whatToDo);
    band()->show();
    if (state.isOver() && !state.maySendAgain())
        askPreview(); // what it was bound to may have changed
    showAct();
}

void RequestDialog::freeze(bool frozen)
{
    m_frozen = frozen;
    const QVector<QWidget*> fields{m_fields, m_amount, m_reasonCode, m_reason, m_evidenceKind, m_attach};
    for (QWidget* field : fields)
        if (field)
            field->setEnabled(!frozen);
}

} // namespace tekil::ui::actions
