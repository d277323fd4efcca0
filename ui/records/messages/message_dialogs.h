// The confirmations of the Messages page. Each reports the operator's choice by a signal and closes.
#pragma once

#include "ui/records/messages/message_source.h"
#include "ui/toolkit/widgets/inputs/form_dialog.h"

class QPlainTextEdit;

namespace tekil::ui::messages {

// Reads the messages that match a filter and shows their count. Exactly those messages are confirmed.
class RetryAllDialog : public FormDialog {
    Q_OBJECT
public:
    RetryAllDialog(Session* session, QWidget* over, MessageList list, const QString& filter);

Q_SIGNALS:
    void confirmed(const QStringList& ids);

private:
    void showMatches(const Answer& answer);

    Label* m_count;
    QStringList m_ids;
};

class DiscardDialog : public FormDialog {
    Q_OBJECT
public:
    DiscardDialog(QWidget* over, qsizetype messages);
    QPlainTextEdit* reasonField() const { return m_reason; }

Q_SIGNALS:
    void confirmed(const QString& reason);

private:
    void finish();

    QPlainTextEdit* m_reason;
    FormRow* m_row;
};

} // namespace tekil::ui::messages
