// One case in the inspector: what happened, what stands here beside what the provider tells, what to do, and the
// requests that could end it.
#pragma once

#include "ui/db/session.h"
#include "ui/lists/record_pane.h"
#include "ui/reconciliation/cases/case_record.h"

class QVBoxLayout;

namespace tekil::ui {
class ActionBar;
class ChangeTable;
class MessageBand;
namespace payments {
class NotesBlock;
} // namespace payments
} // namespace tekil::ui

namespace tekil::ui::reconciliation {

class RecordHead;

class CaseDetail : public RecordPane {
    Q_OBJECT
public:
    explicit CaseDetail(Session* session, QWidget* parent = nullptr);

    void open(std::int64_t caseId); // reads it; the one before stays until the answer is there
    void refresh();
    void tick();
    std::int64_t caseId() const { return m_wanted; }
    const std::optional<CaseRecord>& record() const { return m_record; }
    ActionBar* acts() const { return m_acts; }
    ChangeTable* differences() const { return m_differences; }

Q_SIGNALS:
    void closeRequested();
    void paymentWanted(const QString& operationId);
    void fileWanted(qint64 fileId);
    void requestWanted(const QString& requestId); // to be shown on its own page
    void endWanted(const QString& act, const QString& objectId); // a request that could end it is to be asked for
    void changed(); // another record is shown, or it stands otherwise

protected:
    void changeEvent(QEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    void build();
    void answer(std::int64_t caseId, const Answer& got);
    void showRecord();
    void showActs();
    void act(const QString& id);
    QString standingNote() const;
    qint64 tellingFile() const; // the latest that tells of it; 0: none
    void retranslate();

    Session* m_session;
    std::int64_t m_wanted = 0;
    quint64 m_request = 0;
    std::optional<CaseRecord> m_record;
    RecordHead* m_head;
    MessageBand* m_pending;
    Button* m_toRequest;
    Label* m_whatToDo;
    ChangeTable* m_differences;
    Label* m_toldTitle;
    QVBoxLayout* m_told;
    payments::NotesBlock* m_notes;
    ActionBar* m_acts;
};

} // namespace tekil::ui::reconciliation
