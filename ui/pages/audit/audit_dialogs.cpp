#include "ui/pages/audit/audit_dialogs.h"

#include "ui/pages/audit/chain_check.h"
#include "ui/pages/audit/signed_export.h"
#include "ui/toolkit/exports/export_dialog.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QBoxLayout>
#include <QCoreApplication>
#include <QFileDialog>
#include <QLineEdit>

namespace tekil::ui::audit {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(AuditDialogs)
};

void showFindings(TaskDialog& dialog, const Findings& findings, const QStringList& notes, bool isConclusive = true)
{
    if (findings.count == 0)
        return dialog.showResult(isConclusive ? MessageBand::Kind::Quiet : MessageBand::Kind::Warning,
                                 Text::tr("No problems found."), notes.join(u"\n\n"_s));
    QStringList lines = findings.listed;
    if (findings.count > lines.size())
        lines << Text::tr("Run tekild verify for the full list.");
    dialog.showResult(MessageBand::Kind::Failed, Text::tr("Problems found: %1").arg(formatter().count(findings.count)),
                      lines.join(u'\n'));
}

QStringList notesOn(const ChainCheck& check, bool hasKeyFile)
{
    const Formatter& format = formatter();
    QStringList notes{Text::tr("Entries checked: %1. Seals: %2, of which unsigned: %3. Entries not sealed yet: %4.")
                          .arg(format.count(check.entries), format.count(check.seals),
                               format.count(check.unsignedSeals), format.count(check.unsealedEntries))};
    if (check.seals == 0)
        return notes;
    const QString keyId = QString::fromStdString(check.lastSeal.keyId);
    if (keyId.isEmpty())
        notes << Text::tr(
            "The log is not signed, so the database owner could rewrite it. Give the engines an audit key.");
    else if (hasKeyFile)
        notes << Text::tr("The signatures match your key file (key %1).").arg(keyId);
    else
        notes << Text::tr("The signatures match key %1, which is stored in the database. To rule out a replaced key, "
                          "check again with your own key file.")
                     .arg(keyId);
    const QString head = QString::fromStdString(hex(check.lastSeal.head));
    notes << Text::tr("The log ends at entry %1. To detect entries removed from its end, compare this with the "
                      "engine's log or an earlier export. Its hash:")
                     .arg(check.lastSeal.last)
                 + u'\n' + head.left(32) + u'\n' + head.mid(32);
    return notes;
}

} // namespace

void startLedgerCheck(QWidget* owner, const Session& session)
{
    auto* dialog = new TaskDialog(owner, Text::tr("Verify the ledger"),
                                  Text::tr("Recalculates all balances and checks them against the stored records."));
    const auto result = std::make_shared<LedgerCheck>();
    dialog->start(
        session, [result](TaskContext& context) { return checkLedger(context, *result); },
        [dialog, result] {
            showFindings(*dialog, result->findings, {Text::tr("Checks passed: %1").arg(result->checks.size())});
        });
}

void startSignedExport(QWidget* owner, const Session& session, const Filter& filter)
{
    const auto start = [owner, &session, filter](const QString& path, qsizetype) {
        auto* dialog = new TaskDialog(
            owner, Text::tr("Signed export"),
            Text::tr("Contains every sealed entry of the filter's period. Other filters do not apply."));
        const auto file = std::make_shared<SignedExport>(
            SignedExport{path, filter.value(u":from"_s).toLongLong(), filter.value(u":until"_s).toLongLong()});
        const auto succeeded = [dialog, file] {
            const bool isSigned = !file->keyId.isEmpty();
            const QString note
                = isSigned ? Text::tr("Signed with key %1. Verify it with tekild audit check.").arg(file->keyId)
                           : Text::tr("The file is not signed, because the engines have no audit key.");
            dialog->showResult(isSigned ? MessageBand::Kind::Quiet : MessageBand::Kind::Warning,
                               Text::tr("Exported entries %1 to %2.").arg(file->first).arg(file->last),
                               file->path + u"\n\n"_s + note);
        };
        dialog->start(session, [file](TaskContext& context) { return writeSignedExport(context, *file); }, succeeded);
    };
    chooseExportFile(owner, u"audit"_s, u"jsonl"_s, {u"JSON Lines (*.jsonl)"_s}, start);
}

ChainCheckDialog::ChainCheckDialog(QWidget* owner, const Session& session)
    : TaskDialog(owner, tr("Check the audit chain"),
                 tr("Detects audit entries that were changed or removed after sealing.")),
      m_session(session), m_keyFile(new QLineEdit), m_keyRow(new FormRow(tr("Public key file (optional)"), m_keyFile))
{
    auto* browse = new Button(tr("Browse…"));
    m_keyFile->setMinimumWidth(px(340));
    m_keyRow->setBeside(browse);
    m_keyFile->setAccessibleName(tr("Public key file (optional)"));
    body()->insertWidget(0, m_keyRow);
    actButton()->setText(tr("Check"));
    actButton()->show();
    connect(browse, &Button::clicked, this, &ChainCheckDialog::chooseKeyFile);
    connect(actButton(), &Button::clicked, this, &ChainCheckDialog::check);
}

void ChainCheckDialog::chooseKeyFile()
{
    auto* chooser = new QFileDialog(this, tr("Public key file"));
    chooser->setAttribute(Qt::WA_DeleteOnClose);
    chooser->setFileMode(QFileDialog::ExistingFile);
    connect(chooser, &QFileDialog::fileSelected, m_keyFile, &QLineEdit::setText);
    chooser->open();
}

void ChainCheckDialog::check()
{
    constexpr qint64 kMostKeyBytes = 65'536;
    tekil::audit::PublicKeys keys;
    m_keyRow->setNote(FieldNote::Kind::Plain, {});
    if (QFile file(m_keyFile->text().trimmed()); !file.fileName().isEmpty()) {
        if (!QFileInfo(file).isFile() || !file.open(QIODevice::ReadOnly))
            return m_keyRow->setNote(FieldNote::Kind::Wrong, tr("The file does not exist or cannot be read."));
        if (!keys.add(file.read(kMostKeyBytes).toStdString()))
            return m_keyRow->setNote(FieldNote::Kind::Wrong,
                                     tr("The file has no Ed25519 public key. Use the output of tekild audit key."));
    }
    const auto result = std::make_shared<ChainCheck>();
    start(
        m_session, [keys, result](TaskContext& context) { return checkChain(context, keys, *result); },
        [this, result, hasKeyFile = !keys.isEmpty()] {
            showFindings(*this, result->findings, notesOn(*result, hasKeyFile), !result->lastSeal.keyId.empty());
        });
}

} // namespace tekil::ui::audit
