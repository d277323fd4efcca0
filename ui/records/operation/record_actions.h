// The action row of a record. The database says which actions are possible and why others are not; the next step is
// the primary button.
#pragma once

#include "ui/records/assignments/work_store.h"
#include "ui/records/payments/payment_record.h"
#include "ui/toolkit/texts/act_words.h"
#include "ui/toolkit/widgets/inputs/action_bar.h"

namespace tekil::ui {

class RecordActions : public ActionBar {
    Q_OBJECT
public:
    // `record` belongs to the caller, and is empty while another record is being read.
    RecordActions(Session* session, const std::optional<payments::PaymentRecord>& record);

    void showRecord();
    bool allows(const QString& action) const; // a button's id, or that of an entry of its menus
    void run(const QString& action); // nothing unless it is allowed

Q_SIGNALS:
    void requested();
    void finished(const tekil::ui::ActMessage& message); // an action that needs no approval
    void copyWanted();
    void recordWanted(const QString& pageId, const QString& recordId);

private:
    const PossibleAction* possible(const QString& action) const;
    QStringList offered() const;
    QStringList nextSteps() const;
    QString obstacleTo(const QString& action) const;
    QString textOf(const QString& action) const;
    void request(const PossibleAction& action);
    void askNote(const QString& action);
    void submit(const ui::Act& act, const QString& confirmation);
    void openProvider();

    Session* m_session;
    const std::optional<payments::PaymentRecord>& m_record;
};

} // namespace tekil::ui
