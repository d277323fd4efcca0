#include "tests/support/lab_traffic.h"

#include <charconv>

namespace tekil::test {

using namespace std::chrono_literals;

LabTraffic::LabTraffic(const EngineLab& lab, int clients, Texts headers) : m_lab(lab), m_headers(std::move(headers))
{
    for (int i = 0; i < clients; ++i)
        m_clients.emplace_back([this] {
            while (!m_stopping)
                pay();
        });
}

void LabTraffic::pay()
{
    const std::string body = payment("1.00");
    const std::string key = freshKey();
    const Reply first = m_lab.post(body, key, m_headers);
    std::this_thread::sleep_for(40ms); // paces the client
    const Reply second = m_lab.post(body, key, m_headers);
    ++m_payments;
    if (first.status == 201 ? second.status == 201 && second.body == first.body
                            : first.status == 202 && (second.status == 201 || second.status == 409))
        return;
    const std::lock_guard lock(m_mutex);
    m_complaints += std::to_string(first.status) + " " + first.body + ", then " + std::to_string(second.status) + " "
                    + second.body + "\n";
}

bool LabTraffic::awaitMore(std::int64_t count) const
{
    return eventually([this, target = m_payments + count] { return m_payments >= target; });
}

std::string LabTraffic::stop()
{
    m_stopping = true;
    for (std::thread& client : m_clients)
        client.join();
    m_clients.clear();
    return m_complaints;
}

std::int64_t seriesOf(const EngineLab& lab, const Engine& engine, const std::string& name)
{
    const std::string text = lab.send("GET", "/metrics", {}, {}, engine.adminPort()).body;
    std::int64_t value = -1;
    if (const std::size_t at = text.find("\n" + name + " "); at != std::string::npos)
        std::from_chars(text.data() + at + name.size() + 2, text.data() + text.size(), value);
    return value;
}

bool eventually(const std::function<bool()>& condition, std::chrono::seconds timeout)
{
    const auto end = std::chrono::steady_clock::now() + timeout;
    while (!condition()) {
        if (std::chrono::steady_clock::now() > end)
            return false;
        std::this_thread::sleep_for(20ms);
    }
    return true;
}

} // namespace tekil::test
