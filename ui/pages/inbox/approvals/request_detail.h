// One request in reading order: the sentence, what changes, the entries, why, the evidence, who did what; and the
// decision, which is always in sight.
#pragma once

#include "ui/records/actions/action_record.h"
#include "ui/toolkit/db/acts.h"
#include "ui/toolkit/lists/record_pane.h"
#include "ui/toolkit/widgets/inputs/controls.h"
#include "ui/toolkit/widgets/theme/state_shape.h"

class QBoxLayout;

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
class ShapeLabel;

class RequestDetail : public RecordPane {
    Q_OBJECT
public:
    explicit RequestDetail(Session* session, QWidget* parent = nullptr);

    void open(const QString& requestId) override; // reads it; the one before stays until the answer is there
    QString recordId() const override { return m_wanted; }
    const std::optional<RequestRecord>& record() const { return m_record; }
    void refresh() override;
    void tick() override;
    void showNothing(const QString& what, const QString& wayOut);

    Button* approveButton() const { return m_approve; }
    Button* sendBackButton() const { return m_sendBack; }
    Button* rejectButton() const { return m_reject; }
    Button* editButton() const { return m_edit; }
    evidence::EvidenceView* evidenceView() const { return m_found; }
    Button* withdrawButton() const { return m_withdraw; }
    Button* openPaymentButton() const { return m_openPayment; }
    MessageBand* changedBand() const { return m_changed; }
    MessageBand* warningBand() const { return m_warnings; }
    MessageBand* actBand() const { return m_act; }
    MessageBand* failureBand() const { return m_failure; }
    BulkView* bulkView() const { return m_bulk; }
    QString sentence() const { return m_sentence->text(); }
    QString footNote() const { return m_note->text(); }

Q_SIGNALS:
    void decided();
    // What was decided about a request that is not in sight any more, and was not done.
    void refusedUnseen(const QString& requestId, const tekil::ui::ActState& state);

protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void build();
    QWidget* buildHead();
    QWidget* buildMiddle();
    QWidget* buildFooter();
    void arrangeColumns();
    void connectParts();
    void answer(const QString& requestId, const Answer& got);
    void take(RequestRecord record);
    void showRecord();
    void showEffect();
    void showReview();
    void showLink();
    void showSide();
    void showFooter();
    void showMarks();
    bool readsFiles() const;
    void openEvidence(const EvidenceFile& file);
    void decide(const QString& decision, const QString& reason);
    void askReason(const QString& decision);
    void withdraw();
    void edit();
    RequestHead currentHead() const; // a bulk request counts only the items that still apply
    void send(const Act& act);
    void onAct(const QString& requestId, const ActState& state);
    QString blockedBy() const; // why this person cannot decide; empty where it may

    Session* m_session;
    QString m_wanted;
    quint64 m_request = 0;
    std::optional<RequestRecord> m_record;
    QString m_openAct; // an act of this request that is under way
    std::pair<QString, int> m_decided; // the request and version that were last decided here
    bool m_isNarrow = false; // in a side panel: one column

    QBoxLayout *m_headColumn = nullptr, *m_columns = nullptr, *m_mainColumn = nullptr, *m_footColumn = nullptr;
    QWidget* m_sideColumn = nullptr;
    ShapeLabel* m_state;
    Label *m_number, *m_expiry, *m_sentence;
    QBoxLayout* m_marks;
    MessageBand *m_failure, *m_changed, *m_warnings, *m_act;
    Label *m_changesTitle, *m_entriesTitle, *m_entriesWhen;
    ChangeTable* m_changes;
    PostingTable* m_postings;
    QVBoxLayout* m_side;
    Button *m_openPayment, *m_approve, *m_sendBack, *m_reject, *m_withdraw;
    Label *m_note, *m_unchanged, *m_hash;
    Label* m_recentTitle;
    FactsList *m_review, *m_recent;
    BulkView* m_bulk;
    CloseBalances* m_balances;
    Button* m_edit;
    evidence::EvidenceView* m_found;
    FactsList* m_summary;
    DryRun* m_dryRun;
};

} // namespace tekil::ui::actions
