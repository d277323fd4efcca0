// Its lists are read when their tab is opened: a file may have a million lines.
#include "ui/records/files/file_detail.h"

#include "ui/records/cases/case_requests.h"
#include "ui/records/files/file_words.h"
#include "ui/records/files/proof_block.h"
#include "ui/records/files/stored_reason.h"
#include "ui/records/transfers/record_link.h"
#include "ui/toolkit/exports/export_dialog.h"
#include "ui/toolkit/widgets/inputs/count_tabs.h"
#include "ui/toolkit/widgets/panels/facts_list.h"
#include "ui/toolkit/widgets/tables/record_table.h"
#include "ui/toolkit/widgets/tables/record_view.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QBoxLayout>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr std::array<FileRows, 3> kEach{FileRows::Lines, FileRows::Open, FileRows::Rejects};
enum Tab : int { ProofTab, OpenTab, LinesTab, RejectsTab };

Tab tabOf(FileRows what)
{
    switch (what) {
    case FileRows::Lines: return LinesTab;
    case FileRows::Open: return OpenTab;
    case FileRows::Rejects: return RejectsTab;
    }
    return ProofTab;
}

std::size_t at(FileRows what)
{
    return static_cast<std::size_t>(what);
}

} // namespace

FileDetail::FileDetail(Session* session)
    : RecordInspector(session), m_aside(new MessageBand(MessageBand::Kind::Failed)), m_tabs(new CountTabs),
      m_pages(new QStackedWidget), m_proof(new ProofBlock), m_facts(new FactsList),
      m_places{new QWidget, new QWidget, new QWidget}, m_sources{}
{
    for (const FileRows what : kEach)
        m_sources.at(at(what)) = new ListSource(session, fileRowList(what), this);
    build();
    connect(session, &Session::stateChanged, this, &FileDetail::showActs);
    connect(m_tabs, &QTabBar::currentChanged, this, [this](int tab) {
        m_pages->setCurrentIndex(tab);
        showRows();
        showActs();
    });
    makeTables();
    m_tabs->setAccessibleName(tr("File tabs"));
    m_tabs->setTabText(ProofTab, tr("Validation"));
    m_tabs->setTabText(OpenTab, tr("Open"));
    m_tabs->setTabText(LinesTab, tr("Lines"));
    m_tabs->setTabText(RejectsTab, tr("Rejected"));
    showNotice(tr("No file selected."), tr("Select one in the list, or import one with Ctrl+O."));
}

FileDetail::~FileDetail()
{
    for (RecordTable* table : m_tables)
        delete table; // before their models
}

void FileDetail::build()
{
    arrange(m_pages, {{u"payment"_s, tr("Open payment")},
                      {u"release"_s, tr("Request approval…")},
                      {u"layout"_s, tr("Confirm layout…")},
                      {u"void"_s, tr("Void…")},
                      {u"export"_s, tr("Export")}});
    acts()->button(u"export"_s)->setLineIcon(Icon::Export);
    body()->insertWidget(1, m_aside);
    body()->insertWidget(body()->indexOf(m_pages), m_tabs);
    for (int i = 0; i < 4; ++i)
        m_tabs->add({});
    m_pages->addWidget(stacked({m_notes, m_proof, m_facts}));
    for (const FileRows what : {FileRows::Open, FileRows::Lines, FileRows::Rejects}) {
        QWidget* place = m_places.at(at(what));
        auto* room = new QVBoxLayout(place);
        room->setContentsMargins(0, 0, 0, 0);
        m_pages->addWidget(place);
    }
}

void FileDetail::makeTables()
{
    const std::array<QString, kLists> names{tr("Lines"), tr("Open"), tr("Rejected")};
    for (const FileRows what : kEach) {
        KeysetModel*& model = m_models.at(at(what));
        RecordTable*& table = m_tables.at(at(what));
        model = new KeysetModel(m_sources.at(at(what))->list().columns, m_sources.at(at(what)), this);
        table = new RecordTable(names.at(at(what)));
        table->setModel(model);
        table->setStateKey(u"settlement/%1"_s.arg(at(what)));
        table->setSort(u"line"_s, Qt::AscendingOrder);
        table->mainView()->setSelectionMode(QAbstractItemView::SingleSelection);
        m_places.at(at(what))->layout()->addWidget(table);
        connect(table, &RecordTable::sortRequested, this, [model](const QString& column, Qt::SortOrder order) {
            model->setQuery({model->query().filter, column, order});
        });
        connect(table, &RecordTable::currentChanged, this, &FileDetail::showActs);
        connect(table, &RecordTable::activated, this, [this](const QString& id) {
            if (const QString payment = paymentOfRow(id); !payment.isEmpty())
                Q_EMIT recordWanted(u"record"_s, payment);
        });
    }
    table(FileRows::Open)
        ->setEmptyText({EmptyText::Kind::AllDone, tr("No open lines."), tr("All lines are reconciled."), {}});
    table(FileRows::Lines)->setEmptyText({EmptyText::Kind::NothingYet, tr("No lines were imported."), {}, {}});
    table(FileRows::Rejects)->setEmptyText({EmptyText::Kind::AllDone, tr("No rejected rows."), {}, {}});
}

void FileDetail::received(const Answer& got)
{
    m_notes->read(u"file"_s, recordId());
    std::optional<FileRecord> read = fileOf(got);
    if (!read)
        return showNotice(tr("File not found."), {});
    if (m_record == read)
        return showBody(); // a reading before may have failed
    const bool isOther = !m_record || m_record->id != read->id;
    m_record = std::move(read);
    if (isOther)
        m_proof->setFollows({}, {});
    showRecord();
    if (m_record->isHeld())
        foresee();
    else
        m_proof->setFollows({}, {});
}

void FileDetail::showRecord()
{
    showBody();
    const FileRecord& file = *m_record;
    head()->setHead({standingWord(file.state, file.consequences, file.open),
                     file.report.provider,
                     file.name,
                     channelWord(file.channel) + u" · "_s + file.importedBy,
                     {}});
    m_proof->setReport(file.report);
    m_facts->setFacts(originFacts(file) + readingFacts(file.report));
    m_tabs->setCount(OpenTab, static_cast<int>(std::min<std::int64_t>(file.open, INT_MAX)));
    m_tabs->setCount(LinesTab, static_cast<int>(std::min<std::int64_t>(file.report.inserted, INT_MAX)));
    m_tabs->setCount(RejectsTab, static_cast<int>(std::min<std::int64_t>(file.report.rejected, INT_MAX)));
    m_aside->setVisible(file.isKeptAside());
    m_aside->setText(tr("None of its lines were imported."), file.report.why.text());
    if (file.postedLines)
        showPending(tr("Posting its fees: %1 of %2 lines.")
                        .arg(formatter().count(*file.postedLines), formatter().count(file.report.inserted)),
                    tr("Its payouts are posted after that."));
    else if (!file.requestId.isEmpty() && (!file.questions.isEmpty() || (file.isHeld() && !file.isKeptAside())))
        showPending(tr("Pending approval."), {}, file.requestId);
    else if (!file.questions.isEmpty() && !file.isHeld() && !file.isKeptAside())
        showPending(tr("Its layout is not confirmed."), file.questions.front().text());
    else if (!file.isHeld() || file.isKeptAside())
        showPending({});
    else
        showPending(tr("Approval required."), tr("Request approval to apply this file."));
    showRows();
    showActs();
}

void FileDetail::showRows()
{
    if (!m_record)
        return;
    const QString filter = QString::number(m_record->id);
    for (const FileRows what : kEach) {
        KeysetModel* model = this->model(what);
        if (m_tabs->currentIndex() != tabOf(what))
            continue;
        if (model->query().filter == filter)
            model->refresh();
        else
            model->startOver({filter, u"line"_s, table(what)->sortOrder()});
    }
}

// What a release would do is asked for apart: it looks at every line that waits.
void FileDetail::foresee()
{
    session()->cancel(m_foreseen);
    m_foreseen = session()->ask(Lane::Inspector, {foreseenQuery(recordId().toLongLong())}, this,
                                [this, wanted = recordId()](const Answer& got) {
                                    if (wanted == recordId() && !got.failed())
                                        m_proof->setFollows(foreseenOf(got.rows.front()), tr("Effects on approval"));
                                });
}

QString FileDetail::chosenPayment() const
{
    for (const FileRows what : kEach)
        if (m_tabs->currentIndex() == tabOf(what))
            return paymentOfRow(table(what)->currentId());
    return {};
}

void FileDetail::showActs()
{
    const bool isList = m_tabs->currentIndex() == OpenTab || m_tabs->currentIndex() == LinesTab;
    const bool isHeld = m_record && m_record->isHeld() && m_record->requestId.isEmpty();
    const bool canVoid = m_record && m_record->state == u"imported"_s && !m_record->isHeld()
                         && m_record->requestId.isEmpty() && m_tabs->currentIndex() == ProofTab;
    const bool canConfirm = m_record && !m_record->questions.isEmpty() && m_record->requestId.isEmpty()
                            && (!m_record->isHeld() || m_record->isKeptAside());
    const QString blocked = obstacle(false);
    acts()->button(u"payment"_s)->setText(transfers::openLinkText(chosenPayment()));
    acts()->setOffered(u"payment"_s, isList);
    acts()->setAllowed(u"payment"_s, !chosenPayment().isEmpty());
    acts()->setOffered(u"release"_s, isHeld);
    acts()->setObstacle(u"release"_s, blocked);
    acts()->setOffered(u"layout"_s, canConfirm);
    acts()->setObstacle(u"layout"_s, blocked);
    acts()->setOffered(u"void"_s, canVoid);
    acts()->setObstacle(u"void"_s, blocked);
    acts()->setOffered(u"export"_s, m_tabs->currentIndex() != ProofTab);
    acts()->fold({u"layout"_s, u"release"_s, u"payment"_s, u"void"_s, u"export"_s}, isHeld || canConfirm);
    acts()->setVisible(m_tabs->currentIndex() != ProofTab || isHeld || canVoid || canConfirm
                       || !acts()->actions().isEmpty());
}

void FileDetail::exportRows()
{
    static const QHash<int, std::pair<FileRows, QString>> lists{{LinesTab, {FileRows::Lines, u"file_lines"_s}},
                                                                {OpenTab, {FileRows::Open, u"file_open"_s}},
                                                                {RejectsTab, {FileRows::Rejects, u"file_rejects"_s}}};
    const auto [what, id] = lists.value(m_tabs->currentIndex());
    if (std::optional<TableExport> list = listExport(id, m_tabs->tabText(m_tabs->currentIndex()),
                                                     *m_sources.at(at(what)), m_models.at(at(what))->query())) {
        list->filter.prepend(u"file:"_s);
        exportCsv(this, *session(), *list);
    }
}

void FileDetail::act(const QString& id)
{
    static const QHash<QString, QString> requests{
        {u"release"_s, u"apply_settlement"_s}, {u"void"_s, u"void_settlement"_s}, {u"layout"_s, u"confirm_layout"_s}};
    if (requests.contains(id))
        requestOfFile(session(), requests.value(id), m_record->id, m_record->name, m_record->report.provider, this,
                      [this](const QString&) { refresh(); });
    else if (id == u"export"_s)
        exportRows();
    else if (const QString payment = chosenPayment(); !payment.isEmpty())
        Q_EMIT recordWanted(u"record"_s, payment);
}

} // namespace tekil::ui::reconciliation
