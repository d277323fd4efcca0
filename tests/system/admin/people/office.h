// A laboratory with operators who sign in over the wire.
#pragma once

#include "core/db/connection.h"
#include "tests/support/engine_lab.h"
#include "tests/support/sql_pool.h"

#include <QJsonDocument>
#include <QJsonObject>

#include <fstream>
#include <map>
#include <regex>

namespace tekil::test {

using namespace Qt::Literals::StringLiterals;

inline const std::string kEvidence = R"('{"kind":"provider_statement","text":"ref 77"}')";

// One workspace with people on it, each with the password that the command told.
class Office {
public:
    explicit Office(const LabOptions& options);

    std::string dsnOf(const std::string& login) const;
    Result<db::Connection> signIn(const std::string& login) const;
    QJsonObject call(const std::string& login, const std::string& function) const;
    QJsonObject request(const std::string& login, const std::string& kind, const std::string& payment,
                        const std::string& minor, const std::string& reason = "customer_request",
                        const std::string& evidence = kEvidence) const;
    QJsonObject decide(const std::string& login, const QJsonObject& asked,
                       const std::string& decision = "approve") const;
    // Asked for by one and approved by another; its id.
    std::string approved(const std::string& kind, const std::string& payment, const std::string& minor) const;
    std::unique_ptr<Engine> start(const std::string& roles, const std::string& fault = {}) const;
    std::string stateOf(const std::string& request) const;
    std::string statement(const std::string& request) const;
    int refundsAtTheBank(const std::string& request) const;
    std::string pay(const std::string& amount);

    mutable EngineLab lab;

private:
    std::map<std::string, std::string> m_passwords;
};

} // namespace tekil::test
