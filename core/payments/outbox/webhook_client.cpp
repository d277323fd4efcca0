#include "core/payments/outbox/webhook_client.h"

#include "core/base/clock.h"
#include "core/base/digest.h"
#include "core/http/url/url.h"
#include "core/payments/outbox/envelope.h"
#include "core/providers/backoff_rules.h"

#include <curl/curl.h>
#include <netdb.h>

#include <array>
#include <cstdlib>
#include <deque>
#include <unordered_map>

namespace tekil::messages {

namespace {

constexpr long kConnectTimeoutMs = 5'000;
constexpr long kKeptConnections = 256;
constexpr std::size_t kMaxUrl = 2'000;
constexpr std::size_t kMaxResponseBytes = std::size_t{64} * 1024; // reading this much keeps the connection
constexpr std::size_t kKeptResponseBytes = 4'096;

template <class T, auto Free>
struct Freeing {
    void operator()(T* pointer) const { Free(pointer); }
};
template <class T, auto Free>
using Owned = std::unique_ptr<T, Freeing<T, Free>>;

// A proxy could resolve a name to a private address. So unless those are allowed, a transfer first runs as a Lookup,
// which resolves the name here and opens no socket. The proxy is then given an address that passed the check.
enum class Route : std::uint8_t { Direct, Lookup, Tunnel };

struct Transfer {
    std::uint64_t ticket = 0;
    WebhookRequest request;
    WebhookClient::Classify classify = nullptr;
    Route route = Route::Direct;
    std::chrono::steady_clock::time_point deadline;
    std::deque<std::string> untried; // the public addresses that the lookup found
    std::string refusedAddress;
    std::size_t responseBytes = 0;
    std::string responseStart;
    SmtpReplies replies;
    std::size_t uploadedBytes = 0;
    std::array<char, CURL_ERROR_SIZE> error{};
    Owned<curl_slist, curl_slist_free_all> headers;
    Owned<curl_slist, curl_slist_free_all> recipients;
    Owned<curl_slist, curl_slist_free_all> proxyHeaders;
    Owned<curl_slist, curl_slist_free_all> tunnelTarget;
    Owned<CURL, curl_easy_cleanup> handle;

    bool mayReach(const std::string& address)
    {
        const bool allowed = request.allowPrivate || route == Route::Tunnel || classify(address) == AddressKind::Public;
        refusedAddress = allowed ? "" : address;
        return allowed;
    }
};

// Sees the very address that is about to be connected to, so a name cannot change between the check and its use.
curl_socket_t openSocket(void* pointer, curlsocktype, curl_sockaddr* target)
{
    auto* const transfer = static_cast<Transfer*>(pointer);
    std::array<char, NI_MAXHOST> address{};
    if (getnameinfo(&target->addr, target->addrlen, address.data(), address.size(), nullptr, 0, NI_NUMERICHOST) != 0
        || !transfer->mayReach(address.data()))
        return CURL_SOCKET_BAD;
    if (transfer->route != Route::Lookup)
        return socket(target->family, target->socktype | SOCK_CLOEXEC, target->protocol);
    if (target->family == AF_INET) // first, because many proxies have no IPv6
        transfer->untried.emplace_front(address.data());
    else
        transfer->untried.push_back('[' + std::string(address.data()) + ']');
    return CURL_SOCKET_BAD;
}

// A kept connection may have been opened for an endpoint that allows private addresses.
int beforeRequest(void* transfer, char* remoteAddress, char*, int, int)
{
    return static_cast<Transfer*>(transfer)->mayReach(remoteAddress) ? CURL_PREREQFUNC_OK : CURL_PREREQFUNC_ABORT;
}

std::size_t download(char* bytes, std::size_t size, std::size_t count, void* pointer)
{
    auto* const transfer = static_cast<Transfer*>(pointer);
    transfer->responseStart.append(bytes, std::min(size * count, kKeptResponseBytes - transfer->responseStart.size()));
    transfer->responseBytes += size * count;
    return transfer->responseBytes <= kMaxResponseBytes ? size * count : 0;
}

int traceMail(CURL*, curl_infotype type, char* bytes, std::size_t size, void* replies)
{
    if (type == CURLINFO_HEADER_OUT)
        static_cast<SmtpReplies*>(replies)->onCommand({bytes, size});
    else if (type == CURLINFO_HEADER_IN)
        static_cast<SmtpReplies*>(replies)->onReply({bytes, size});
    return 0;
}

std::size_t upload(char* buffer, std::size_t size, std::size_t count, void* pointer)
{
    auto* const transfer = static_cast<Transfer*>(pointer);
    const std::size_t copied = transfer->request.body.copy(buffer, size * count, transfer->uploadedBytes);
    transfer->uploadedBytes += copied;
    return copied;
}

void configureMail(Transfer& transfer, const MailEnvelope& mail, std::chrono::milliseconds timeout)
{
    CURL* const handle = transfer.handle.get();
    for (const std::string& recipient : mail.recipients)
        transfer.recipients.reset(curl_slist_append(transfer.recipients.release(), recipient.c_str()));
    curl_easy_setopt(handle, CURLOPT_PROTOCOLS_STR, "smtp,smtps");
    curl_easy_setopt(handle, CURLOPT_USE_SSL, static_cast<long>(mail.requiresTls ? CURLUSESSL_ALL : CURLUSESSL_TRY));
    if (!mail.user.empty()) {
        curl_easy_setopt(handle, CURLOPT_USERNAME, mail.user.c_str());
        curl_easy_setopt(handle, CURLOPT_PASSWORD, mail.password.c_str());
    }
    curl_easy_setopt(handle, CURLOPT_MAIL_FROM, mail.sender.c_str());
    curl_easy_setopt(handle, CURLOPT_MAIL_RCPT, transfer.recipients.get());
    curl_easy_setopt(handle, CURLOPT_MAIL_RCPT_ALLLOWFAILS, 1L); // the only spelling before libcurl 8.2
    curl_easy_setopt(handle, CURLOPT_DEBUGFUNCTION, traceMail);
    curl_easy_setopt(handle, CURLOPT_DEBUGDATA, &transfer.replies);
    curl_easy_setopt(handle, CURLOPT_VERBOSE, 1L);
    curl_easy_setopt(handle, CURLOPT_UPLOAD, 1L);
    curl_easy_setopt(handle, CURLOPT_READFUNCTION, upload);
    curl_easy_setopt(handle, CURLOPT_READDATA, &transfer);
    // The transfer's timeout does not cover QUIT. This one does, if the transfer itself closes the connection.
    curl_easy_setopt(handle, CURLOPT_FORBID_REUSE, 1L);
    curl_easy_setopt(handle, CURLOPT_SERVER_RESPONSE_TIMEOUT,
                     static_cast<long>(std::chrono::ceil<std::chrono::seconds>(timeout).count()));
}

void configurePost(Transfer& transfer)
{
    CURL* const handle = transfer.handle.get();
    for (const std::string& line : transfer.request.headers)
        transfer.headers.reset(curl_slist_append(transfer.headers.release(), line.c_str()));
    curl_easy_setopt(handle, CURLOPT_PROTOCOLS_STR, "http,https");
    curl_easy_setopt(handle, CURLOPT_HTTP_VERSION, static_cast<long>(CURL_HTTP_VERSION_1_1));
    curl_easy_setopt(handle, CURLOPT_HTTPHEADER, transfer.headers.get());
    curl_easy_setopt(handle, CURLOPT_POSTFIELDSIZE, static_cast<long>(transfer.request.body.size()));
    curl_easy_setopt(handle, CURLOPT_POSTFIELDS, transfer.request.body.c_str());
}

void configure(Transfer& transfer, std::chrono::milliseconds timeout)
{
    CURL* const handle = transfer.handle.get();
    if (transfer.request.mail)
        configureMail(transfer, *transfer.request.mail, timeout);
    else
        configurePost(transfer);
    curl_easy_setopt(handle, CURLOPT_URL, transfer.request.url.c_str());
    curl_easy_setopt(handle, CURLOPT_SSLVERSION, static_cast<long>(CURL_SSLVERSION_TLSv1_2));
    curl_easy_setopt(handle, CURLOPT_PROXY, "");
    curl_easy_setopt(handle, CURLOPT_TIMEOUT_MS, static_cast<long>(timeout.count()));
    curl_easy_setopt(handle, CURLOPT_CONNECTTIMEOUT_MS, kConnectTimeoutMs);
    curl_easy_setopt(handle, CURLOPT_NOSIGNAL, 1L);
    curl_easy_setopt(handle, CURLOPT_QUICK_EXIT, 1L); // a timeout does not wait for the resolver thread
    curl_easy_setopt(handle, CURLOPT_CAPATH, nullptr); // libcurl caches the CA bundle only without a directory
    if (const char* const bundle = std::getenv("SSL_CERT_FILE"))
        curl_easy_setopt(handle, CURLOPT_CAINFO, bundle);
    curl_easy_setopt(handle, CURLOPT_ERRORBUFFER, transfer.error.data());
    curl_easy_setopt(handle, CURLOPT_OPENSOCKETFUNCTION, openSocket);
    curl_easy_setopt(handle, CURLOPT_OPENSOCKETDATA, &transfer);
    curl_easy_setopt(handle, CURLOPT_PREREQFUNCTION, beforeRequest);
    curl_easy_setopt(handle, CURLOPT_PREREQDATA, &transfer);
    curl_easy_setopt(handle, CURLOPT_WRITEFUNCTION, download);
    curl_easy_setopt(handle, CURLOPT_WRITEDATA, &transfer);
}

void configureTunnel(Transfer& transfer, const Proxy& proxy)
{
    CURL* const handle = transfer.handle.get();
    transfer.route = Route::Tunnel;
    transfer.refusedAddress.clear();
    if (!proxy.login.empty())
        transfer.proxyHeaders.reset(
            curl_slist_append(nullptr, ("Proxy-Authorization: Basic " + base64(proxy.login)).c_str()));
    curl_easy_setopt(handle, CURLOPT_PROXY, proxy.url.c_str());
    curl_easy_setopt(handle, CURLOPT_NOPROXY, ""); // otherwise the variable no_proxy applies
    curl_easy_setopt(handle, CURLOPT_HTTPPROXYTUNNEL, 1L);
    curl_easy_setopt(handle, CURLOPT_PROXYHEADER, transfer.proxyHeaders.get());
}

long proxyStatusOf(const Transfer& transfer)
{
    long status = 0;
    curl_easy_getinfo(transfer.handle.get(), CURLINFO_HTTP_CONNECTCODE, &status);
    return status;
}

// After a lookup, or an address that the proxy could not reach. False: the transfer has ended.
bool aimAtNextAddress(Transfer& transfer, const Proxy& proxy)
{
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(transfer.deadline
                                                                   - std::chrono::steady_clock::now());
    if (transfer.untried.empty() || left.count() <= 0
        || (transfer.route == Route::Tunnel && proxyStatusOf(transfer) < 500))
        return false;
    configureTunnel(transfer, proxy);
    transfer.tunnelTarget.reset(curl_slist_append(nullptr, ("::" + transfer.untried.front() + ":").c_str()));
    transfer.untried.pop_front();
    curl_easy_setopt(transfer.handle.get(), CURLOPT_CONNECT_TO, transfer.tunnelTarget.get());
    curl_easy_setopt(transfer.handle.get(), CURLOPT_TIMEOUT_MS, static_cast<long>(left.count()));
    return true;
}

std::chrono::seconds retryAfterOf(const Transfer& transfer)
{
    curl_header* header = nullptr;
    if (curl_easy_header(transfer.handle.get(), "Retry-After", 0, CURLH_HEADER, -1, &header) != CURLHE_OK)
        return {};
    const std::chrono::seconds now(wallClockMs() / 1'000);
    return providers::parseRetryAfter(header->value, now).value_or(std::chrono::seconds(0));
}

// A final status decides, even if its body never arrives.
WebhookResult resultOf(const Transfer& transfer, CURLcode code)
{
    long status = 0;
    curl_easy_getinfo(transfer.handle.get(), CURLINFO_RESPONSE_CODE, &status);
    WebhookResult result{.ticket = transfer.ticket, .refusedRecipients = transfer.replies.refusedRecipients()};
    const bool isMail = transfer.request.mail.has_value();
    if (isMail && code == CURLE_OK)
        return result;
    if (const long refusal = proxyStatusOf(transfer); refusal >= 300) {
        result.error = (refusal == 407 ? "the proxy needs a valid login: HTTP "
                                       : "the proxy refused the connection: HTTP ")
                       + std::to_string(refusal);
    } else if (!isMail && status >= 200) {
        result.httpStatus = status;
        result.retryAfter = retryAfterOf(transfer);
        if (status >= 400)
            result.refusalText = transfer.responseStart;
        if (status >= 300)
            result.error = "HTTP " + std::to_string(status) + (status < 400 ? ": redirects are not followed" : "");
    } else if (!transfer.refusedAddress.empty()) {
        result.error = "the private address " + transfer.refusedAddress + " is not allowed for this "
                       + (isMail ? "channel" : "webhook");
    } else if (isMail && status >= 400 && code != CURLE_USE_SSL_FAILED) {
        result.error = (code == CURLE_LOGIN_DENIED ? "the mail server rejected the login: SMTP "
                                                   : "the mail server refused the message: SMTP ")
                       + std::to_string(status);
        result.refusalText = transfer.replies.refusalText();
    } else {
        result.error = printable(transfer.error[0] != '\0' ? transfer.error.data() : curl_easy_strerror(code),
                                 CURL_ERROR_SIZE)
                       + (transfer.route == Route::Tunnel ? " (through the proxy)" : "");
    }
    return result;
}

} // namespace

Result<void> checkWebhookUrl(const std::string& url, bool allowPrivate)
{
    const auto invalid = [](const std::string& why) {
        return Error{ErrorCode::InvalidArgument, "webhook URL: " + why};
    };
    if (url.size() > kMaxUrl)
        return invalid("it is longer than " + std::to_string(kMaxUrl) + " characters");
    if (!url.starts_with("https://") && !url.starts_with("http://"))
        return invalid("it must start with https:// or http://");
    if (url != printable(url, kMaxUrl))
        return invalid("only ASCII is allowed; use punycode in the host name and percent-encoding in the path");
    const auto parts = tekil::url::parse(url, tekil::url::Mode::Request);
    if (!parts)
        return invalid(parts.error().detail);
    if (parts->hasCredentials)
        return invalid("credentials (user:password@) are not allowed; receivers authenticate by the signature");
    if (!allowPrivate && classifyAddress(parts->host) == AddressKind::Private)
        return invalid(parts->host + " is a private address; use --allow-private if that is intended");
    return {};
}

struct WebhookClient::Impl {
    std::chrono::milliseconds timeout{};
    Proxy proxy;
    Classify classify = nullptr;
    std::uint64_t tickets = 0;
    Owned<CURLM, curl_multi_cleanup> multi;
    std::unordered_map<CURL*, std::unique_ptr<Transfer>> transfers;

    void collectFinished(std::vector<WebhookResult>& results)
    {
        int queued = 0;
        while (const CURLMsg* const message = curl_multi_info_read(multi.get(), &queued)) {
            CURL* const handle = message->easy_handle;
            Transfer& transfer = *transfers.at(handle);
            WebhookResult result = resultOf(transfer, message->data.result);
            curl_multi_remove_handle(multi.get(), handle);
            if (aimAtNextAddress(transfer, proxy)) {
                TEKIL_CHECK(curl_multi_add_handle(multi.get(), handle) == CURLM_OK);
            } else {
                results.push_back(std::move(result));
                transfers.erase(handle);
            }
        }
    }
};

WebhookClient::WebhookClient(std::chrono::milliseconds timeout, Proxy proxy, Classify classify)
    : m_impl(std::make_unique<Impl>())
{
    static const CURLcode initialized = curl_global_init(CURL_GLOBAL_DEFAULT);
    m_impl->timeout = timeout;
    m_impl->proxy = std::move(proxy);
    m_impl->classify = classify;
    m_impl->multi.reset(curl_multi_init());
    TEKIL_CHECK(initialized == CURLE_OK && m_impl->multi != nullptr);
    curl_multi_setopt(m_impl->multi.get(), CURLMOPT_MAXCONNECTS, kKeptConnections);
}

WebhookClient::~WebhookClient()
{
    for (const auto& [handle, transfer] : m_impl->transfers)
        curl_multi_remove_handle(m_impl->multi.get(), handle);
}

std::uint64_t WebhookClient::post(WebhookRequest request)
{
    auto transfer = std::make_unique<Transfer>();
    transfer->ticket = ++m_impl->tickets;
    transfer->request = std::move(request);
    transfer->classify = m_impl->classify;
    transfer->deadline = std::chrono::steady_clock::now() + m_impl->timeout;
    transfer->handle.reset(curl_easy_init());
    CURL* const handle = transfer->handle.get();
    TEKIL_CHECK(handle != nullptr);
    configure(*transfer, m_impl->timeout);
    if (m_impl->proxy.isUsedFor(transfer->request.url)) {
        if (transfer->request.allowPrivate)
            configureTunnel(*transfer, m_impl->proxy);
        else
            transfer->route = Route::Lookup;
    }
    TEKIL_CHECK(curl_multi_add_handle(m_impl->multi.get(), handle) == CURLM_OK);
    m_impl->transfers.emplace(handle, std::move(transfer));
    return m_impl->tickets;
}

std::vector<WebhookResult> WebhookClient::run(std::chrono::milliseconds duration)
{
    CURLM* const multi = m_impl->multi.get();
    const auto end = std::chrono::steady_clock::now() + duration;
    std::vector<WebhookResult> results;
    int running = 0;
    while (curl_multi_perform(multi, &running) == CURLM_OK) {
        m_impl->collectFinished(results);
        const auto left = std::chrono::ceil<std::chrono::milliseconds>(end - std::chrono::steady_clock::now()).count();
        if (m_impl->transfers.empty() || left <= 0
            || curl_multi_poll(multi, nullptr, 0, static_cast<int>(left), nullptr) != CURLM_OK)
            break;
    }
    return results;
}

} // namespace tekil::messages
