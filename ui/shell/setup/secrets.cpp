#include "ui/shell/setup/secrets.h"

#include "core/base/api_key.h"
#include "core/base/digest.h"
#include "core/base/password.h"
#include "ui/toolkit/widgets/inputs/controls.h"

#include <QApplication>
#include <QBoxLayout>
#include <QClipboard>
#include <QCryptographicHash>
#include <QPlainTextEdit>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr std::size_t kSecretBytes = 32, kPasswordBytes = 18;

QString token(std::size_t bytes)
{
    return QString::fromStdString(randomToken(bytes));
}

NewSecret makePassword(const QString& given)
{
    const QString password = given.isEmpty() ? token(kPasswordBytes) : given;
    const auto verifier = passwordVerifier(password.toStdString());
    if (!verifier)
        return {{}, {}, CopyBox::tr("Use %1 to %2 characters.").arg(kShortestPassword).arg(kLongestPassword)};
    return {given.isEmpty() ? password : QString(), QByteArray::fromStdString(*verifier)};
}

} // namespace

NewSecret makeSecret(SecretKind kind, const QString& given, const QString& cell)
{
    const QString random = token(kSecretBytes);
    switch (kind) {
    case SecretKind::None: break;
    case SecretKind::Password: return makePassword(given);
    case SecretKind::ApiKey: {
        const QByteArray key = QByteArray::fromStdString(newApiKey(cell.toStdString()));
        return {QString::fromLatin1(key), QCryptographicHash::hash(key, QCryptographicHash::Sha256)};
    }
    case SecretKind::EventSecret:
        return given.isEmpty() ? NewSecret{random, random.toLatin1()} : NewSecret{{}, given.toUtf8()};
    case SecretKind::WebhookSecret: {
        const QByteArray bytes = QByteArray::fromBase64(random.toLatin1(), QByteArray::Base64UrlEncoding);
        return {u"whsec_"_s + QString::fromLatin1(bytes.toBase64()), bytes};
    }
    }
    return {};
}

CopyBox::CopyBox(const QString& caption, const QString& text, QWidget* parent) : QWidget(parent), m_text(text)
{
    auto* view = new QPlainTextEdit(text);
    view->setReadOnly(true);
    view->setTabChangesFocus(true);
    view->setFont(faceFont(Face::Mono));
    view->setLineWrapMode(QPlainTextEdit::NoWrap);
    view->setAccessibleName(caption);
    const auto lines = static_cast<int>(text.count(u'\n')) + 1;
    view->setFixedHeight((lines * QFontMetrics(view->font()).lineSpacing()) + px(lines > 1 ? 28 : 16));
    auto* copy = new Button(tr("Copy"));
    copy->setAutoDefault(false);
    copy->setAccessibleName(tr("Copy: %1").arg(caption));
    connect(copy, &Button::clicked, this, [copy, text] {
        QApplication::clipboard()->setText(text);
        copy->setText(tr("Copied"));
    });
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(px(4));
    column->addWidget(new Label(caption, Face::Second, QFont::Normal, Ink::Second));
    auto* row = new QHBoxLayout;
    row->addWidget(view, 1);
    row->addWidget(copy, 0, Qt::AlignTop);
    column->addLayout(row);
}

} // namespace tekil::ui
