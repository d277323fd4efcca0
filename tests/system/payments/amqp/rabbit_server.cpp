#include "tests/system/payments/amqp/rabbit_server.h"

#include "tests/support/lab_traffic.h"
#include "tests/system/payments/amqp/rabbit_client.h"

#include <fstream>

namespace tekil::test {

namespace {

// The programs on PATH are wrappers that switch to the system account and its directories.
std::string program(const std::string& name)
{
    return qEnvironmentVariable("TEKIL_RABBITMQ_BIN", QStringLiteral("/usr/lib/rabbitmq/bin")).toStdString() + "/"
           + name;
}

constexpr std::string_view kErlangOptions = "-start_epmd false -kernel inet_dist_use_interface {127,0,0,1} "
                                            "+sbwt none +sbwtdcpu none +sbwtdio none";

} // namespace

RabbitServer& RabbitServer::instance()
{
    static RabbitServer server;
    return server;
}

RabbitServer::RabbitServer()
{
    makeCertificate("ca", {});
    makeCertificate("other-ca", {});
    makeCertificate("server", {"-CA", caFile(), "-CAkey", file("ca.key"), "-addext", "subjectAltName=IP:127.0.0.1",
                               "-addext", "basicConstraints=CA:FALSE"});
    std::ofstream(file("plugins")) << "[].\n";
    std::ofstream(file("rabbitmq.conf")) << "listeners.tcp.1 = 127.0.0.1:" << m_port
                                         << "\nlisteners.ssl.1 = 127.0.0.1:" << m_tlsPort
                                         << "\nssl_options.certfile = " << file("server.pem")
                                         << "\nssl_options.keyfile = " << file("server.key")
                                         << "\nssl_options.verify = verify_none\ndisk_free_limit.absolute = 1MB\n";
    m_epmd = std::make_unique<Process>(Texts{"epmd", "-address", "127.0.0.1", "-port", m_epmdPort});
    start();
}

void RabbitServer::makeCertificate(const std::string& name, const Texts& arguments) const
{
    Texts command{"openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=" + name};
    command.insert(command.end(), {"-keyout", file(name + ".key"), "-out", file(name + ".pem")});
    command.insert(command.end(), arguments.begin(), arguments.end());
    if (runToEnd(command).exitCode != 0)
        qFatal("openssl cannot create the certificate %s", name.c_str());
}

ProcessOptions RabbitServer::processOptions() const
{
    return {
        .environment = {"HOME=" + file(""), "LANG=C.UTF-8", "ERL_EPMD_PORT=" + m_epmdPort, "ERL_EPMD_ADDRESS=127.0.0.1",
                        "RUNNING_UNDER_SYSTEMD=true", // the script then execs the VM, so signals reach it
                        "RABBITMQ_NODENAME=tekil@localhost", "RABBITMQ_DIST_PORT=" + m_nodePort,
                        "RABBITMQ_CTL_DIST_PORT_MIN=" + m_controlPort, "RABBITMQ_CTL_DIST_PORT_MAX=" + m_controlPort,
                        "RABBITMQ_CONF_ENV_FILE=" + file("none"), "RABBITMQ_ADVANCED_CONFIG_FILE=" + file("none"),
                        "RABBITMQ_CONFIG_FILE=" + file("rabbitmq.conf"), "RABBITMQ_LOG_BASE=" + file("log"),
                        "RABBITMQ_MNESIA_BASE=" + file("data"), "RABBITMQ_ENABLED_PLUGINS_FILE=" + file("plugins"),
                        "RABBITMQ_PID_FILE=" + file("pid"),
                        "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS=" + std::string(kErlangOptions),
                        "RABBITMQ_CTL_ERL_ARGS=" + std::string(kErlangOptions)},
        .errorFile = "",
        .directory = file("")};
}

void RabbitServer::start()
{
    m_server = std::make_unique<Process>(Texts{program("rabbitmq-server")}, processOptions());
    const auto listens = [this] { return RawClient(m_port).isConnected() && RawClient(m_tlsPort).isConnected(); };
    if (!eventually([&] { return !m_server->isRunning() || listens(); }, std::chrono::minutes(5)) || !listens())
        qFatal("RabbitMQ did not start; packaging/setup --check installs it. %s",
               m_server->readAll(std::chrono::seconds(1)).c_str());
}

void RabbitServer::reset()
{
    m_server->goOn();
    if (!m_server->isRunning())
        start();
    RabbitClient client(m_port);
    client.deleteQueue("tekil.worker");
    client.deleteQueue("tekil.worker.dead");
    client.deleteQueue("tekil.worker.retry");
}

bool RabbitServer::control(const Texts& arguments) const
{
    Texts command{program("rabbitmqctl")};
    command.insert(command.end(), arguments.begin(), arguments.end());
    return runToEnd(command, processOptions()).exitCode == 0;
}

} // namespace tekil::test
