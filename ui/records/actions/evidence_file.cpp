// A name that came from somebody else is no path: only its last part is used, in a directory of the program's own.
// Files may be large, disks and wires slow: the GUI thread reads, writes and counts none of them.
#include "ui/records/actions/evidence_file.h"

#include "ui/records/actions/request_store.h"
#include "ui/toolkit/db/aside.h"

#include <QCryptographicHash>
#include <QDesktopServices>
#include <QDir>
#include <QFile>
#include <QFileDialog>
#include <QFileInfo>
#include <QSaveFile>
#include <QTemporaryDir>
#include <QUrl>

#include <memory>

namespace tekil::ui::actions {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr qint64 kMostBytes = 10LL * 1024 * 1024;
const QStringList kTypes{u"pdf"_s, u"png"_s, u"csv"_s}; // the database looks into the file

struct Words {
    Q_DECLARE_TR_FUNCTIONS(EvidenceFile)
};

ReadFile readNow(const QString& path)
{
    QFile file(path);
    ReadFile read;
    read.name = QFileInfo(path).fileName();
    if (!kTypes.contains(QFileInfo(path).suffix(), Qt::CaseInsensitive)) {
        read.problem = Words::tr("%1 is not a PDF, PNG or CSV file.").arg(read.name);
    } else if (!file.open(QIODevice::ReadOnly)) {
        read.problem = Words::tr("Cannot read %1: %2").arg(read.name, file.errorString());
    } else {
        const QByteArray content = file.read(kMostBytes + 1);
        read.bytes = content.size();
        if (file.error() != QFileDevice::NoError)
            read.problem = Words::tr("Cannot read %1: %2").arg(read.name, file.errorString());
        else if (content.isEmpty())
            read.problem = Words::tr("%1 is empty.").arg(read.name);
        else if (read.bytes > kMostBytes)
            read.problem = Words::tr("%1 is larger than 10 MiB.").arg(read.name);
        else
            read.base64 = QString::fromLatin1(content.toBase64());
    }
    return read;
}

// A file on its way from the database, piece by piece: a slow wire is not taken for a silent server.
struct Fetching {
    Session* session;
    EvidenceFile file;
    QPointer<QObject> context;
    std::function<void(const QString&)> then;
    QByteArray base64; // each piece is whole groups of three bytes, so that they join
    qint64 bytes = 0;
};

struct Kept {
    QString path, problem;
};

Kept keep(const EvidenceFile& file, const QByteArray& base64)
{
    const QByteArray content = QByteArray::fromBase64(base64);
    if (QString::fromLatin1(QCryptographicHash::hash(content, QCryptographicHash::Sha256).toHex()) != file.sha256)
        return {{}, Words::tr("The download does not match the attachment: its SHA-256 differs.")};
    const QDir directory(evidenceDirectory());
    if (!directory.mkpath(file.sha256.left(16)))
        return {{}, Words::tr("Could not save the file.")};
    const QString path = directory.filePath(file.sha256.left(16) + u'/' + QFileInfo(file.name).fileName());
    QFile out(path);
    if (!out.open(QIODevice::WriteOnly) || out.write(content) != content.size() || !out.flush()
        || !out.setPermissions(QFileDevice::ReadOwner | QFileDevice::WriteOwner))
        return {{}, Words::tr("Could not save the file: %1").arg(out.errorString())};
    return {path, {}};
}

// The problem, or nothing.
QString copyNow(const QString& from, const QString& to)
{
    QFile source(from);
    if (!source.open(QIODevice::ReadOnly))
        return Words::tr("Could not save the file: %1").arg(source.errorString());
    QSaveFile target(to);
    const bool saved = target.open(QIODevice::WriteOnly) && target.write(source.readAll()) == source.size()
                       && target.commit();
    return saved ? QString() : Words::tr("Could not save the file: %1").arg(target.errorString());
}

// A Remote Desktop session has no viewer, so the operator saves the file to their own computer.
void offerToSave(const QString& kept, QObject* context, const std::function<void(const QString&)>& then)
{
    auto* chooser = new QFileDialog(qobject_cast<QWidget*>(context),
                                    Words::tr("No viewer is available: save the file"));
    chooser->setAttribute(Qt::WA_DeleteOnClose);
    chooser->setAcceptMode(QFileDialog::AcceptSave);
    chooser->selectFile(QFileInfo(kept).fileName());
    QObject::connect(chooser, &QFileDialog::fileSelected, context, [kept, context, then](const QString& path) {
        workAside([kept, path] { return copyNow(kept, path); }, context, then);
    });
    chooser->open();
}

void show(const Kept& kept, QObject* context, const std::function<void(const QString&)>& then)
{
    then(kept.problem);
    if (kept.problem.isEmpty() && !QDesktopServices::openUrl(QUrl::fromLocalFile(kept.path)))
        offerToSave(kept.path, context, then);
}

void fetch(const std::shared_ptr<Fetching>& fetching)
{
    fetching->session->ask(
        Lane::Inspector, {fileQuery(fetching->file.sha256, fetching->bytes)}, fetching->context,
        [fetching](const Answer& got) {
            if (got.failed())
                return fetching->then(
                    Words::tr("Could not read the file: %1").arg(QString::fromStdString(got.error->detail)));
            if (got.rows.front().isEmpty())
                return fetching->then(Words::tr("File not found."));
            const Row& piece = got.rows.front().front();
            fetching->base64 += piece.text(0).toLatin1();
            fetching->bytes += piece.int64(1);
            if (piece.int64(1) > 0 && fetching->bytes < piece.int64(2))
                return fetch(fetching);
            workAside(
                [file = fetching->file, base64 = fetching->base64] { return keep(file, base64); }, fetching->context,
                [context = fetching->context, then = fetching->then](const Kept& kept) { show(kept, context, then); });
        });
}

} // namespace

void readFile(const QString& path, QObject* context, std::function<void(const ReadFile&)> then)
{
    workAside([path] { return readNow(path); }, context, std::move(then));
}

QString evidenceDirectory()
{
    static const QTemporaryDir directory(QDir::tempPath() + u"/tekil-evidence-XXXXXX"_s);
    return directory.path();
}

void openFile(Session* session, const EvidenceFile& file, QObject* context, std::function<void(const QString&)> then)
{
    fetch(std::make_shared<Fetching>(Fetching{session, file, context, std::move(then), {}, 0}));
}

} // namespace tekil::ui::actions
