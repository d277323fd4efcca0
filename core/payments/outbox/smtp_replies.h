// Collects a mail server's refusals from the lines of a session, because libcurl reports only the last status.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace tekil::messages {

struct RefusedRecipient {
    std::string address, reply; // the reply's first line, with its status
};

class SmtpReplies {
public:
    void onCommand(std::string_view line);
    void onReply(std::string_view line);

    const std::vector<RefusedRecipient>& refusedRecipients() const { return m_refused; }
    // The text of the last refusal of any other command, without its status.
    const std::string& refusalText() const { return m_text; }

private:
    bool m_expectsReply = true;
    std::string m_recipient; // of the last command
    std::vector<RefusedRecipient> m_refused;
    std::string m_text;
};

} // namespace tekil::messages
