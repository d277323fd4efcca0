// Keys, passwords and signing secrets. They are made on this computer, and the database gets only what it must store.
#pragma once

#include <QWidget>

#include <cstdint>

namespace tekil::ui {

enum class SecretKind : std::uint8_t { None, ApiKey, Password, EventSecret, WebhookSecret };

struct NewSecret {
    QString shown; // empty if the operator supplied it
    QByteArray stored; // a hash, a verifier or the signing secret
    QString problem = {}; // with what was supplied
};
// Generates one, unless `given` holds a password or an event secret. An API key names the cell.
NewSecret makeSecret(SecretKind kind, const QString& given = {}, const QString& cell = {});

// A caption over selectable text, with a Copy button.
class CopyBox : public QWidget {
    Q_OBJECT
public:
    CopyBox(const QString& caption, const QString& text, QWidget* parent = nullptr);
    QString text() const { return m_text; }

private:
    const QString m_text;
};

} // namespace tekil::ui
