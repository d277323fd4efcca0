#include "tests/system/admin/people/office.h"

namespace tekil::test {

Office::Office(const LabOptions& options) : lab(options)
{
    for (const auto& [login, role] :
         {std::pair("ops1", "operations"), std::pair("fin1", "finance"), std::pair("fin2", "finance")})
        m_passwords[login] = lab.admin({"operator", "add", "--login", login, "--role", role}, "password");
    std::ofstream(lab.directory() / "lease.toml") << "lease = \"2s\"\n";
}

std::string Office::dsnOf(const std::string& login) const
{
    std::string dsn = std::regex_replace(lab.engine().dsn(), std::regex("passfile=('[^']*'|\\S+)"), "");
    dsn = std::regex_replace(dsn, std::regex("user=\\S+"), "user=" + login);
    return dsn + " password=" + m_passwords.at(login);
}

Result<db::Connection> Office::signIn(const std::string& login) const
{
    return db::Connection::open(dsnOf(login));
}

QJsonObject Office::call(const std::string& login, const std::string& function) const
{
    const std::string text = runSql(dsnOf(login), "select console." + function);
    return QJsonDocument::fromJson(QByteArray(text.data(), static_cast<qsizetype>(text.size()))).object();
}

QJsonObject Office::request(const std::string& login, const std::string& kind, const std::string& payment,
                            const std::string& minor, const std::string& reason, const std::string& evidence) const
{
    const QJsonObject seen = call(login,
                                  "preview_action('" + kind + "','" + payment + "'," + minor + "," + evidence + ")");
    return call(login, "request_action(gen_random_uuid(),'" + kind + "','" + payment + "',"
                           + std::to_string(seen["objectVersion"_L1].toInteger()) + ",'"
                           + seen["effectHash"_L1].toString().toStdString() + "'," + minor + ",'" + reason
                           + "','because'," + evidence + ")");
}

QJsonObject Office::decide(const std::string& login, const QJsonObject& asked, const std::string& decision) const
{
    const QJsonObject request = asked["request"_L1].toObject();
    return call(login, "decide_action(gen_random_uuid(),'" + request["requestId"_L1].toString().toStdString() + "',"
                           + std::to_string(request["requestVersion"_L1].toInt()) + ",'"
                           + request["effectHash"_L1].toString().toStdString() + "','" + decision + "','seen')");
}

std::string Office::approved(const std::string& kind, const std::string& payment, const std::string& minor) const
{
    const QJsonObject asked = request("ops1", kind, payment, minor), decided = decide("fin1", asked);
    if (decided["request"_L1].toObject()["state"_L1].toString() != "approved"_L1)
        qFatal("not approved: %s", QJsonDocument(decided).toJson().constData());
    return asked["request"_L1].toObject()["requestId"_L1].toString().toStdString();
}

std::unique_ptr<Engine> Office::start(const std::string& roles, const std::string& fault) const
{
    static int count = 0;
    return Engine::start({"--workspace", lab.workspace(), "--listen", "127.0.0.1:0", "--admin-listen", "127.0.0.1:0",
                          "--roles", roles, "--config", (lab.directory() / "lease.toml").string()},
                         fault.empty() ? Texts{} : Texts{"TEKIL_FAULT=" + fault},
                         lab.directory() / ("office-" + std::to_string(++count) + ".log"));
}

std::string Office::stateOf(const std::string& request) const
{
    return lab.sql("select state from tekil.action_request where request_id = '" + request + "'");
}

std::string Office::statement(const std::string& request) const
{
    return "select state from tekil.action_request where request_id = '" + request + "'";
}

int Office::refundsAtTheBank(const std::string& request) const
{
    const std::string id = lab.sql("select refund_id from tekil.action_request where request_id = '" + request + "'");
    int times = 0;
    for (const BankRefund& each : lab.refunds())
        times += each.refundId == id ? 1 : 0;
    return times;
}

std::string Office::pay(const std::string& amount)
{
    const Reply reply = lab.post(payment(amount), freshKey(), {"Prefer: wait=30"});
    if (reply.status != 201 && reply.status != 202)
        qFatal("not paid: %s", reply.body.c_str());
    return reply.member("operationId");
}

} // namespace tekil::test
