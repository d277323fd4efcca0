// The actions at the foot of a record. The database says which outcomes fit it; an action that the role may not take
// stays visible, with the reason.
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
    void finished(const tekil::ui::ActMessage& message); // a note or a status inquiry
    void copyWanted();
    void recordWanted(const QString& pageId, const QString& recordId);

private:
    QStringList offered() const;
    QString obstacleTo(const QString& action) const;
    QString textOf(const QString& action) const;
    void addMenu(const QString& id, const std::function<QStringList()>& entries);
    void request(const QString& kind);
    void submit(recovery::Work work, const Operation& subject, const QString& note);
    void openProvider();

    Session* m_session;
    const std::optional<payments::PaymentRecord>& m_record;
};

} // namespace tekil::ui
