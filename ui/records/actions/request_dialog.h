// Asks for an act on one payment: how much, why, on what evidence, and what it would do, before anything is sent.
#pragma once

#include "ui/records/actions/action_kinds.h"
#include "ui/records/actions/request_fields.h"
#include "ui/records/actions/request_store.h"
#include "ui/toolkit/widgets/inputs/form_dialog.h"
#include "ui/toolkit/widgets/text/amount_reading.h"

#include <QTimer>

#include <functional>

class QComboBox;
class QLineEdit;
class QPlainTextEdit;

namespace tekil::ui {
class ChangeTable;
class FactsList;
class PostingTable;
} // namespace tekil::ui

namespace tekil::ui::evidence {
class EvidenceView;
}

namespace tekil::ui::actions {

class BulkView;
class CloseBalances;
class DryRun;
struct ReadFile;

// What the form says of an act that is about no payment.
struct RequestWords {
    QString title, subtitle;
    QString act;    // on the button: "Request release of day.csv"
    QString object; // in the act's line: "day.csv"
};

// The payment that a request is about, as its record shows it; or a file or a case, which brings its own words.
struct RequestSubject {
    QString operationId, invoice, merchant, provider; // operationId: or the object's own id
    Amount amount;              // of the payment
    std::int64_t leftMinor = 0; // what can still be given back
    std::int64_t accountId = 0, collectionAccountId = 0;
    std::function<RequestWords()> words = {};
    QJsonObject beside = {}; // what the kind wants to know beside its evidence: {"payment": "…"}
    std::optional<std::int64_t> limitValue = {}; // for change_limit; none removes the limit
    std::function<RequestFields*()> fields = {}; // the form takes ownership; it then asks for an amount too
    bool hasFixedAmount = false; // unless this is set
};

// For any object but a payment.
RequestSubject subjectOf(const QString& kind, const std::function<ActionFacts()>& facts);

class RequestDialog : public FormDialog {
    Q_OBJECT
public:
    // kind: "reverse_payment", "resolve_charged", "resolve_not_charged", or another one with words of its own.
    RequestDialog(Session* session, const QString& kind, const RequestSubject& subject, QWidget* over);

    void fillFrom(const RequestRecord& request);

    evidence::EvidenceView* evidenceView() const { return m_found; }
    QString previewNote() const;
    QLineEdit* amountField() const { return m_amount; }
    RequestFields* ownFields() const { return m_fields; }
    FormRow* amountRow() const { return m_amountRow; }
    QComboBox* reasonCodeField() const { return m_reasonCode; }
    QPlainTextEdit* reasonField() const { return m_reason; } // the comment, which also describes the evidence
    QComboBox* evidenceKindField() const { return m_evidenceKind; }
    BulkView* bulkView() const { return m_bulk; } // null for other kinds
    bool hasPreview() const { return !m_preview.isEmpty(); }
    // Reads the file and sends it to be kept as evidence; what went wrong is told under the field.
    void attach(const QString& path);
    bool isAttaching() const; // a file is on its way
    QString clientActionId() const { return m_actId; }

Q_SIGNALS:
    void requested(const QString& requestId);

private:
    // A file that is kept has its SHA-256; until then it is read, or the act that sends it is under way.
    struct File {
        int id = 0;
        QString name, sha256;
        qint64 bytes = 0;
    };

    void build();
    void showTexts();
    void addAmount(QVBoxLayout* form);
    void addEvidence(QVBoxLayout* form);
    QWidget* buildPreview();
    void readChoices();
    void send(int id, const ReadFile& read);
    void onAttached(int id, const ActState& state);
    void refuseFile(int id, const QString& problem);
    void takeOff(int id);
    File* find(int id);
    void onAmount();
    void onEvidence();
    void resetPreview();
    void askPreview();
    bool isOvertakenRefund(const QJsonObject& preview) const;
    void takeAnswer(const Answer& got);
    void takePreview(const QJsonObject& preview);
    void takeRefusal(const QJsonObject& refusal);
    void fillHeldEvidence();
    void selectFirstChoices();
    void showEffect();
    void showPreview();
    void showAct();
    void forgetSent(); // a changed form is another act
    void showFiles();
    void chooseFile();
    void submit();
    void onAct(const ActState& state);
    bool isComplete(); // marks what is missing
    void freeze(bool frozen);
    Wanted wanted() const;
    QString actText() const;
    ActionText kindText(const QString& money = {}) const;
    bool hasAmount() const;
    bool dependsOnReason() const { return m_kind == u"close_case"; } // a wrong report is no extra charge
    bool needsEvidence() const { return actionKind(m_kind).needsEvidence; }

    Session* m_session;
    QString m_kind;
    RequestSubject m_subject;
    AmountReading m_reading;
    QVector<File> m_files;
    int m_nextFile = 0;
    QStringList m_kindsWithFile; // evidence that is a file
    QString m_firstReason, m_firstEvidenceKind; // selected once the choices are read
    QString m_operation; // see ActionFacts
    QString m_firstAmount; // the text that the amount field started with, until the database's default is known
    QJsonObject m_preview;
    quint64 m_previewRequest = 0;
    QTimer m_previewSoon;
    QString m_actId; // the act that was sent from here, or empty
    DryRun* m_dryRun;
    bool m_isFilled = false; // from held evidence or an earlier request, which happens once
    bool m_frozen = false;
    bool m_previewFailed = false; // the band tells why

    RequestFields* m_fields = nullptr;
    QLineEdit* m_amount = nullptr;
    FormRow *m_amountRow = nullptr, *m_reasonCodeRow, *m_reasonRow, *m_kindRow;
    QComboBox *m_reasonCode, *m_evidenceKind;
    QPlainTextEdit* m_reason;
    Button* m_attach;
    QVBoxLayout* m_fileRows;
    Label *m_effectTitle, *m_effectNote;
    evidence::EvidenceView* m_found;
    MessageBand* m_warnings;
    ChangeTable* m_changes;
    PostingTable* m_postings;
    FactsList* m_summary = nullptr; // of a bulk request
    BulkView* m_bulk = nullptr;
    CloseBalances* m_balances = nullptr;
};

} // namespace tekil::ui::actions
