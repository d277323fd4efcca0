// The returnUrl of a test checkout: a page on loopback that sends the customer back to the console.
#pragma once

#include <QTcpServer>

namespace tekil::ui {

class ReturnPage : public QTcpServer {
    Q_OBJECT
public:
    explicit ReturnPage(QObject* parent);
    QString url() const;
};

} // namespace tekil::ui
