#include "ui/shell/setup/return_page.h"

#include <QNetworkProxy>
#include <QTcpSocket>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

ReturnPage::ReturnPage(QObject* parent) : QTcpServer(parent)
{
    setProxy(QNetworkProxy::NoProxy);
    listen(QHostAddress::LocalHost);
    connect(this, &QTcpServer::newConnection, this, [this] {
        QTcpSocket* socket = nextPendingConnection();
        connect(socket, &QTcpSocket::disconnected, socket, &QObject::deleteLater);
        connect(
            socket, &QTcpSocket::readyRead, socket,
            [socket] {
                socket->readAll();
                socket->write("HTTP/1.1 200 OK\r\nContent-Type: text/plain; charset=utf-8\r\nConnection: close\r\n\r\n"
                              + tr("You can close this tab. The Tekil console shows the payment's outcome.").toUtf8());
                socket->disconnectFromHost();
            },
            Qt::SingleShotConnection);
    });
}

QString ReturnPage::url() const
{
    return u"http://127.0.0.1:%1/"_s.arg(serverPort());
}

} // namespace tekil::ui
