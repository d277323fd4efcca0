// Chooses an account from a list that shows code, number and name. Typed text only searches: "1000" may be the code of
// Bank or the number of a customer's account, so nothing is chosen until the operator selects a row.
#pragma once

#include "ui/toolkit/db/session.h"

#include <QJsonObject>
#include <QLineEdit>

#include <cstdint>

class QCompleter;
class QStandardItemModel;
class QTimer;

namespace tekil::ui {

class IconButton;

class AccountPicker : public QLineEdit {
    Q_OBJECT
public:
    enum class Scope : std::uint8_t {
        All,     // every existing account, in any currency
        Holders, // the open accounts of customers and merchants
        Journal, // also system accounts, even if they do not exist yet
    };

    AccountPicker(Session* session, Scope scope);

    // A system or collection account is chosen again in the new currency; any other choice ends.
    void setCurrency(const QString& currency);
    // Chooses the account that `wanted` names like a line of a journal entry, if only one fits.
    void choose(const QJsonObject& wanted);

    QJsonObject account() const; // as a line of a journal entry names it; empty if none is chosen
    qint64 number() const;       // 0 if none is chosen, or if it does not exist yet
    QCompleter* choices() const { return m_completer; }

Q_SIGNALS:
    void accountChanged();

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void search();
    void ask(const QString& typed, const QJsonObject& wanted);
    void offer(const Rows& rows, const QString& emptyText);
    void take(const Row& row);
    void drop();
    QString labelOf(const Row& row) const;

    Session* m_session;
    Scope m_scope;
    QString m_currency;
    QCompleter* m_completer;
    QStandardItemModel* m_list;
    QTimer* m_pause;
    IconButton* m_button;
    quint64 m_lookup = 0;
    Rows m_offered;
    QJsonObject m_account;
    qint64 m_number = 0;
};

} // namespace tekil::ui
