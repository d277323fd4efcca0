// The merchant API's responses to Try a payment. Equal ones of one request are folded into a row with a count.
#pragma once

#include "ui/shell/embedded_engine.h"

#include <QWidget>

class QPlainTextEdit;
class QTreeWidget;

namespace tekil::ui {

class ResponseList : public QWidget {
    Q_OBJECT
public:
    explicit ResponseList(QWidget* parent = nullptr);

    void add(const QString& request, const QVector<MerchantResponse>& responses);

Q_SIGNALS:
    void paymentChosen(const QString& operationId); // the reader has selected a response that names one

private:
    QTreeWidget* m_rows;
    QPlainTextEdit* m_body; // of the selected row
    bool m_isAdding = false;
};

} // namespace tekil::ui
