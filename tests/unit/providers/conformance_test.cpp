// The rules that every adapter must follow. Its sample responses are in tests/data/providers/<kind>.json, where $ID
// stands for the operation id, $AMOUNT for the amount as a string and #AMOUNT as a number. PRIVATE marks what must not
// be stored, and $SIGNATURE is an iyzico signature. In "stages", $PAYMENT is the payment that a step acts on.
#include "core/http/problem.h"
#include "core/providers/adapters.h"
#include "core/providers/answer_rules.h"
#include "core/providers/backoff_rules.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "tests/unit/providers/iyzico_signature.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

#include <set>

namespace {

using namespace tekil;
using namespace tekil::providers;
using namespace Qt::Literals::StringLiterals;

const char* const kId = "019cbdae-17be-7d51-84cb-d30304861d02";
const char* const kPayment = "019cbdae-17be-7d51-84cb-d30304861d03";

Subject subjectOf(OperationKind kind)
{
    Subject subject{.kind = kind,
                    .operationId = *Uuid::fromText(kId),
                    .amount = Money(1'050, *Currency::fromCode("TRY")),
                    .reference = "ref1",
                    .invoiceId = "A \"1\" & 2",
                    .paymentId = *Uuid::fromText(kPayment),
                    .paymentReference = "1001",
                    .destination = "ba_1"};
    subject.method.add("token", "tok&amount=1\r\n");
    subject.method.add("customer", "cus_1");
    for (const char* name :
         {"name", "surname", "identityNumber", "email", "registrationAddress", "city", "country", "ip"})
        subject.buyer.add(name, "PRIVATE");
    return subject;
}

class AdapterConformanceTest : public QObject {
    Q_OBJECT

    const Adapter* m_adapter = nullptr;
    QJsonObject m_samples;

    http::Answered sample(const QString& name, const QString& from = {}, const QString& to = {}) const
    {
        return responseOf(m_samples[name].toArray(), from, to);
    }
    http::Answered responseOf(const QJsonArray& pair, const QString& from = {}, const QString& to = {}) const
    {
        const QString amount = m_samples[from == u"amount"_s ? u"otherAmount"_s : u"amount"_s].toString();
        QString body = QString::fromUtf8(QJsonDocument(pair[1].toObject()).toJson(QJsonDocument::Compact));
        if (!to.isEmpty())
            body.replace(from, to);
        body.replace(u"$ID"_s, QString::fromLatin1(kId))
            .replace(u"$PAYMENT"_s, QString::fromLatin1(kPayment))
            .replace(u"\"#AMOUNT\""_s, amount)
            .replace(u"$AMOUNT"_s, amount);
        return {pair[0].toInt(), {}, test::withIyzicoSignature(body.toStdString())};
    }
    const Flow& flow(OperationKind kind) const { return m_adapter->flowOf(subjectOf(kind)); }
    std::vector<OperationKind> supportedKinds() const
    {
        std::vector supported(kOperationKinds.begin(), kOperationKinds.end());
        std::erase_if(supported, [this](OperationKind kind) { return m_adapter->findFlow(kind) == nullptr; });
        return supported;
    }
    std::string secret() const { return m_samples[u"secret"_s].toString().toStdString(); }
    ChargeOutcome sent(const http::Outcome& response, OperationKind kind = OperationKind::Charge,
                       bool isFirst = true) const
    {
        ProviderRow row;
        row.credentials.apiSecret = secret();
        return classify(*m_adapter, response,
                        {.subject = subjectOf(kind), .body = {}, .sendBefore = {}, .firstAttempt = isFirst}, row);
    }
    InquiryOutcome asked(const http::Outcome& response, OperationKind kind = OperationKind::Charge) const
    {
        return classifyInquiry(*m_adapter, response, subjectOf(kind), secret());
    }
    InquiryOutcome staged(const QJsonObject& row, const http::Answered& response) const
    {
        Subject subject = subjectOf(operationKindFromName(row[u"kind"_s].toString().toStdString()).value());
        subject.reference = row[u"reference"_s].toString(u"ref1"_s).toStdString();
        subject.paymentReference
            = row[u"paymentReference"_s].toString(m_samples[u"paymentReference"_s].toString(u"pi_1"_s)).toStdString();
        subject.isOverdue = row[u"overdue"_s].toBool();
        if (row[u"inquiry"_s].toBool())
            return classifyInquiry(*m_adapter, response, subject, secret());
        ProviderRow provider;
        provider.credentials.apiSecret = secret();
        return {.charge = classify(*m_adapter, response, {.subject = subject, .body = {}, .sendBefore = {}}, provider)};
    }
    // The four ways to hear of a success, each changed in the same way.
    std::vector<ChargeOutcome> successes(const QString& from = {}, const QString& to = {}) const
    {
        return {sent(sample(u"captured"_s, from, to)), asked(sample(u"found"_s, from, to)).charge,
                sent(sample(u"refunded"_s, from, to), OperationKind::Refund),
                asked(sample(u"refundFound"_s, from, to), OperationKind::Refund).charge};
    }

private Q_SLOTS:
    void initTestCase_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        QTest::addColumn<QString>("kind");
        for (const Adapter* adapter : adapters()) {
            const std::string name(adapter->kind().name);
            QTest::newRow(name.c_str()) << QString::fromStdString(name);
        }
    }

    void init()
    {
        QFETCH_GLOBAL(QString, kind);
        m_adapter = findAdapter(kind.toStdString());
        kind = QString::fromStdString(std::string(m_adapter->kind().name));
        QFile file(QString::fromStdString(test::sourceDirectory()) + u"/tests/data/providers/"_s + kind + u".json"_s);
        QVERIFY2(file.open(QIODevice::ReadOnly), "the adapter has no samples");
        m_samples = QJsonDocument::fromJson(file.readAll()).object();
    }

    void aSuccessOfOurOperationAndAmountIsProof()
    {
        for (const ChargeOutcome& outcome : successes())
            QVERIFY(outcome.proof == Proof::Captured && !outcome.code);
        QVERIFY(successes().front().reference == "ref1");
        const ChargeOutcome declined = sent(sample(u"declined"_s));
        QVERIFY(declined.proof == Proof::Declined && declined.code != "declined");
    }

    void pagesAndHoldsProveWhatTheirSamplesSay()
    {
        std::set<QString> proven;
        const QJsonObject rows = m_samples[u"stages"_s].toObject();
        for (const QString& name : rows.keys()) {
            const QJsonObject row = rows[name].toObject();
            const auto [notFound, outcome, isUnconfirmed] = staged(row, responseOf(row[u"response"_s].toArray()));
            const std::string result = notFound ? "not_found"
                                                : std::string(nameOf(outcome.proof))
                                                      + (outcome.code ? " " + *outcome.code : "");
            QCOMPARE(name + u": "_s + QString::fromStdString(result), name + u": "_s + row[u"expect"_s].toString());
            QVERIFY2(outcome.answer->find("PRIVATE") == std::string::npos, qPrintable(name));
            if (row.contains(u"reason"_s))
                QCOMPARE(parseJson(*outcome.answer)->at("pendingReason").text,
                         row[u"reason"_s].toString().toStdString());
            if (row.contains(u"until"_s))
                QCOMPARE(QString::fromStdString(outcome.stage.value().until), row[u"until"_s].toString());
            QCOMPARE(std::string(outcome.stage.value_or(StageDetails()).method["token"]),
                     row[u"token"_s].toString().toStdString());
            if (outcome.proof != Proof::Unknown)
                proven.insert(row[u"kind"_s].toString());
        }
        QCOMPARE(proven.size(), supportedKinds().size() - 2); // all but charges and refunds
    }

    void aStageIsProvenOnlyByOurObjectAndAmount()
    {
        const QJsonObject rows = m_samples[u"stages"_s].toObject();
        for (const QString& name : rows.keys()) {
            const QJsonObject row = rows[name].toObject();
            const QJsonArray response = row[u"response"_s].toArray();
            QByteArray foreign = QJsonDocument(response).toJson();
            for (const char* ours : {"$ID", "$PAYMENT", "pi_1", "1001"})
                foreign.replace(ours, "019cbdae-17be-7d51-84cb-d30304861d09");
            const Proof ofAnother = staged(row, responseOf(QJsonDocument::fromJson(foreign).array())).charge.proof;
            QVERIFY2(ofAnother == Proof::Unknown || ofAnother == Proof::Refused, qPrintable(name));
            const Proof ofMore = staged(row, responseOf(response, u"amount"_s)).charge.proof;
            QVERIFY2(ofMore != Proof::Captured && ofMore != Proof::Authorized, qPrintable(name));
            http::Answered broken = responseOf(response);
            broken.status = 500;
            QVERIFY2(staged(row, broken).charge.proof == Proof::Unknown, qPrintable(name));
        }
    }

    void anotherAmountIsAMismatch()
    {
        for (const ChargeOutcome& outcome : successes(u"amount"_s)) {
            QVERIFY(outcome.proof == Proof::Unknown && outcome.code == "amount_mismatch");
            QVERIFY(parseJson(*outcome.answer)->textOf("amount").starts_with("10.51")); // the case shows it
        }
    }

    void anotherOperationCurrencyOrStatusProvesNothing()
    {
        const QString other = u"019cbdae-17be-7d51-84cb-d30304861d09"_s;
        const QString currency = sample(u"captured"_s).body.find("TRY") == std::string::npos ? u"\"try\""_s
                                                                                             : u"\"TRY\""_s;
        for (const auto& [from, to] : {std::pair(u"$ID"_s, other), {currency, u"\"EUR\""_s}})
            for (const ChargeOutcome& outcome : successes(from, to))
                QVERIFY(outcome.proof == Proof::Unknown);
        for (const QJsonValue word : m_samples[u"successWords"_s].toArray()) {
            const QString quoted = u'"' + word.toString() + u'"';
            int unknown = 0, changed = 0;
            for (const ChargeOutcome& outcome : successes(quoted, u"\"settled\""_s))
                unknown += outcome.proof == Proof::Unknown ? 1 : 0;
            for (const QString& name : {u"captured"_s, u"found"_s, u"refunded"_s, u"refundFound"_s})
                changed += QString::fromStdString(sample(name).body).contains(quoted) ? 1 : 0;
            QVERIFY(changed > 0);
            QCOMPARE(unknown, changed);
        }
    }

    void pendingIsUnknownWithItsReference()
    {
        const ChargeOutcome outcome = sent(sample(u"pending"_s));
        QVERIFY(outcome.proof == Proof::Unknown && outcome.code == "pending" && outcome.reference == "ref1");
    }

    void errorsSilenceAndBrokenBodiesAreUnknown()
    {
        for (const QString& name : {u"captured"_s, u"declined"_s}) {
            for (const int status : {302, 500, 502, 503, 504}) {
                http::Answered response = sample(name);
                response.status = status;
                QVERIFY(sent(response).proof == Proof::Unknown);
                QVERIFY(asked(response).failed());
            }
            http::Answered cut = sample(name);
            while (!cut.body.empty()) {
                cut.body.pop_back();
                QVERIFY(sent(cut).proof == Proof::Unknown && asked(cut).failed());
            }
        }
        for (const int status : {200, 400, 402, 404, 409, 422})
            for (const char* body : {"{}", "[]", "null", "<html>", R"({"status":"failure","errorCode":"98765"})",
                                     R"({"error":{"type":"new_type","code":"new_code"}})"})
                for (const OperationKind kind : supportedKinds()) {
                    const http::Answered response{status, {}, body};
                    QVERIFY(sent(response, kind).proof == Proof::Unknown);
                    QVERIFY(asked(response, kind).charge.proof == Proof::Unknown && !asked(response, kind).notFound);
                }
        QVERIFY(sent(http::NoAnswer{"reset"}).proof == Proof::Unknown);
        QVERIFY(sent(http::NotSent{"refused"}).proof == Proof::NotSent);
    }

    void notFoundIsNoDecline()
    {
        const InquiryOutcome outcome = asked(sample(u"notFound"_s));
        QVERIFY(outcome.notFound && outcome.charge.proof == Proof::Unknown);
    }

    void aRejectedCallerOpensTheBreakerAndWasNotSent()
    {
        for (const auto& [name, cause] :
             {std::pair(u"unauthorized"_s, BreakerCause::Unauthorized), {u"rateLimited"_s, BreakerCause::RateLimited}})
            for (const OperationKind kind : supportedKinds()) {
                for (const bool isFirst : {true, false}) {
                    const ChargeOutcome outcome = sent(sample(name), kind, isFirst);
                    QVERIFY(outcome.proof == Proof::NotSent && backoffCause(outcome) == cause);
                }
                const InquiryOutcome inquiry = asked(sample(name), kind);
                QVERIFY(inquiry.failed() && inquiry.charge.proof == Proof::Unknown
                        && backoffCause(inquiry.charge) == cause);
            }
    }

    void anInquirysOwnErrorFailsNothing()
    {
        http::Answered error = sample(u"declined"_s);
        error.status = 402;
        for (const OperationKind kind : supportedKinds())
            QVERIFY(asked(error, kind).failed() && asked(error, kind).charge.proof == Proof::Unknown);
    }

    void nothingPrivateIsStored()
    {
        QVERIFY(m_adapter->checkSecret(secret()).ok() && !m_adapter->checkSecret(secret() + "\r\nX: 1").ok());
        for (const OperationKind kind : supportedKinds()) {
            http::OutRequest request = *flow(kind).request(subjectOf(kind), "2026-01-01T00:00:00Z");
            const std::string stored = flow(kind).mask(subjectOf(kind), request.body);
            QVERIFY(stored.find("PRIVATE") == std::string::npos);
            QVERIFY(stored.find("tok&") == std::string::npos && stored.find("cus_1") == std::string::npos);
            // A re-send builds a masked body again.
            QCOMPARE(flow(kind).request(subjectOf(kind), "2026-01-02T00:00:00Z")->body, request.body);
            const http::OutRequest before = request;
            m_adapter->authorize(request, secret(), "123");
            QVERIFY(request.body == before.body && request.path == before.path);
            QVERIFY(request.headers.size() > before.headers.size());
        }
        auto outcomes = successes();
        outcomes.push_back(sent(sample(u"declined"_s)));
        for (const ChargeOutcome& outcome : outcomes)
            QVERIFY(outcome.answer->find("PRIVATE") == std::string::npos);
    }

    void requestsAreRepeatableAndUserTextStaysText()
    {
        const auto build = [this](Subject subject) {
            std::vector requests{*flow(subject.kind).request(subject, {}), flow(subject.kind).inquiry(subject)};
            if (const auto first = flow(subject.kind).prepare(subject))
                requests.push_back(*first);
            std::string text;
            for (const http::OutRequest& request : requests) {
                text += request.path + " " + request.body;
                for (const auto& [name, value] : request.headers)
                    text += value;
            }
            return text;
        };
        for (const OperationKind kind : supportedKinds()) {
            const std::string text = build(subjectOf(kind));
            QCOMPARE(build(subjectOf(kind)), text);
            QVERIFY(text.find(kId) != std::string::npos && text.find('\r') == std::string::npos);
        }
        const auto key
            = flow(OperationKind::Charge).request(subjectOf(OperationKind::Charge), {})->headers.find("Idempotency-Key")
              != nullptr;
        QVERIFY(key || m_adapter->kind().capability == "inquiry" || m_adapter->kind().capability == "none");
    }

    void anUnsupportedKindIsRefusedBeforeTheClaim()
    {
        // NOLINTNEXTLINE(clang-analyzer-optin.core.EnumCastOutOfRange): stands for a kind that no provider has
        const Subject unsupported = subjectOf(static_cast<OperationKind>(255));
        for (const std::string_view provider : {m_adapter->kind().name, kInternal.name}) {
            QVERIFY(checkSubject(provider, subjectOf(OperationKind::Refund)).ok());
            const auto checked = checkSubject(provider, unsupported);
            QVERIFY(!checked.ok());
            QVERIFY(checked.error().detail.starts_with("provider: does not support"));
            QCOMPARE(http::problemOf(checked.error()).status, 400);
            QVERIFY(refusingKinds(unsupported).find(provider) != std::string::npos);
        }
        QCOMPARE(refusingKinds(subjectOf(OperationKind::Refund)), "");
        QCOMPARE(checkSubject(kInternal.name, subjectOf(OperationKind::Checkout)).error().detail,
                 "provider: does not support checkout");
    }

    void anUnsignedEventIsRefused()
    {
        http::Request event;
        event.body = sample(u"captured"_s).body;
        QVERIFY(m_adapter->checkEvent(event, secret(), {}) != SignatureCheck::Good);
        for (const char* header : {"Tekil-Signature", "Stripe-Signature", "X-IYZ-SIGNATURE-V3"})
            event.headers.add(header, "t=0,v1=" + std::string(64, '0'));
        QVERIFY(m_adapter->checkEvent(event, secret(), {}) == SignatureCheck::Wrong);
    }
};

TEKIL_TEST(AdapterConformanceTest)

} // namespace

#include "conformance_test.moc"
