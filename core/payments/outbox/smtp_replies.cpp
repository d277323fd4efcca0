#include "core/payments/outbox/smtp_replies.h"

#include <utility>

namespace tekil::messages {

void SmtpReplies::onCommand(std::string_view line)
{
    constexpr std::string_view kRecipient = "RCPT TO:<";
    m_expectsReply = !line.starts_with("QUIT");
    m_recipient = line.starts_with(kRecipient) ? line.substr(0, line.find('>')).substr(kRecipient.size()) : "";
}

void SmtpReplies::onReply(std::string_view line)
{
    const bool isRefusal = line.size() > 3 && (line[0] == '4' || line[0] == '5');
    if (!isRefusal || !std::exchange(m_expectsReply, false))
        return;
    if (m_recipient.empty())
        m_text = line.substr(4);
    else
        m_refused.push_back({m_recipient, std::string(line)});
}

} // namespace tekil::messages
