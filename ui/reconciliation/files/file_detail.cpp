// Its lists are read when their tab is opened: a file may have a million lines.
#include "ui/reconciliation/files/file_detail.h"

#include "ui/exports/export_dialog.h"
#include "ui/reconciliation/files/file_words.h"
#include "ui/reconciliation/files/proof_block.h"
#include "ui/reconciliation/files/stored_reason.h"
#include "ui/records/transfers/record_link.h"
#include "ui/shell/act_words.h"
#include "ui/widgets/inputs/action_bar.h"
#include "ui/widgets/inputs/count_tabs.h"
#include "ui/widgets/panels/facts_list.h"
#include "ui/widgets/panels/message_band.h"
#include "ui/widgets/tables/record_table.h"
#include "ui/widgets/tables/record_view.h"
#include "ui/widgets/text/format.h"

#include <QBoxLayout>
#include <QScrollArea>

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
    : RecordInspector(session), m_head(new RecordHead), m_aside(new MessageBand(MessageBand::Kind::Failed)),
      m_band(new MessageBand(MessageBand::Kind::Pending)), m_toRequest(m_band->addButton({}, Button::Weight::Quiet)),
      m_tabs(new CountTabs), m_pages(new QStackedWidget), m_proof(new ProofBlock), m_facts(new FactsList),
      m_places{new QWidget, new QWidget, new QWidget}, m_sources{}, m_acts(new ActionBar)
{
    for (const FileRows what : kEach)
        m_sources.at(at(what)) = new FileRowsSource(what, session, this);
    build();
    connect(session, &Session::stateChanged, this, &FileDetail::showActs);
    connect(m_head, &RecordHead::closeRequested, this, &FileDetail::closeRequested);
    connect(m_acts, &ActionBar::triggered, this, &FileDetail::act);
    connect(m_toRequest, &Button::clicked, this, [this] {
        if (m_record)
            Q_EMIT recordWanted(u"approvals"_s, m_record->requestId);
    });
    connect(m_tabs, &QTabBar::currentChanged, this, [this](int tab) {
        m_pages->setCurrentIndex(tab);
        showRows();
        showActs();
    });
    retranslate();
}

FileDetail::~FileDetail()
{
    for (RecordTable* table : m_tables)
        delete table; // before their models
}

void FileDetail::build()
{
    QVBoxLayout* column = body();
    column->addWidget(m_head);
    column->addWidget(m_aside);
    column->addWidget(m_band);
    for (int i = 0; i < 4; ++i)
        m_tabs->add({});
    column->addWidget(m_tabs);
    auto* summary = new QWidget;
    auto* facts = new QVBoxLayout(summary);
    facts->setContentsMargins(px(16), px(12), px(16), px(16));
    facts->setSpacing(px(16));
    facts->addWidget(m_proof);
    facts->addWidget(m_facts);
    facts->addStretch(1);
    m_pages->addWidget(scrolled(summary));
    for (const FileRows what : {FileRows::Open, FileRows::Lines, FileRows::Rejects}) {
        QWidget* place = m_places.at(at(what));
        auto* room = new QVBoxLayout(place);
        room->setContentsMargins(0, 0, 0, 0);
        m_pages->addWidget(place);
    }
    column->addWidget(m_pages, 1);
    m_acts->add(u"payment"_s, {});
    m_acts->add(u"release"_s, {});
    m_acts->add(u"void"_s, {});
    m_acts->add(u"export"_s, {})->setLineIcon(Icon::Export);
    column->addWidget(m_acts);
}

// Made anew after a change of language, since the columns' words are the models'.
void FileDetail::makeTables()
{
    const std::array<QString, kLists> names{tr("Lines"), tr("Open"), tr("Rejected")};
    for (const FileRows what : kEach) {
        KeysetModel*& model = m_models.at(at(what));
        RecordTable*& table = m_tables.at(at(what));
        delete table;
        delete model;
        model = new KeysetModel(columnsOf(what), m_sources.at(at(what)), this);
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
    m_head->setFace({standingWord(file.state, file.consequences, file.open),
                     file.report.provider,
                     file.name,
                     channelWord(file.channel) + u" · "_s + file.importedBy,
                     {}});
    m_proof->setReport(file.report);
    m_facts->setFacts(originFacts(file) + readingFacts(file.report));
    m_tabs->setCount(OpenTab, static_cast<int>(std::min<std::int64_t>(file.open, INT_MAX)));
    m_tabs->setCount(LinesTab, static_cast<int>(std::min<std::int64_t>(file.report.inserted, INT_MAX)));
    m_tabs->setCount(RejectsTab, static_cast<int>(std::min<std::int64_t>(file.report.rejected, INT_MAX)));
    showBand();
    showRows();
    showActs();
}

void FileDetail::showBand()
{
    const FileRecord& file = *m_record;
    m_aside->setVisible(file.isKeptAside());
    m_aside->setText(tr("None of its lines were imported."), file.report.why.text());
    m_band->setVisible(file.isHeld() && !file.isKeptAside());
    m_toRequest->setVisible(!file.requestId.isEmpty());
    m_band->setText(file.requestId.isEmpty() ? tr("Approval required.") : tr("Pending approval."),
                    file.requestId.isEmpty() ? tr("Request approval to apply this file.") : QString());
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
    const QString role = whyNot(session()->facts().role, u"operations"_s);
    m_acts->button(u"payment"_s)->setText(transfers::openLinkText(chosenPayment()));
    m_acts->setOffered(u"payment"_s, isList);
    m_acts->setAllowed(u"payment"_s, !chosenPayment().isEmpty());
    m_acts->setOffered(u"release"_s, isHeld);
    m_acts->setAllowed(u"release"_s, role.isEmpty() && session()->state().reads());
    m_acts->setOffered(u"void"_s, canVoid);
    m_acts->setAllowed(u"void"_s, role.isEmpty() && session()->state().reads());
    m_acts->setReason(!isHeld && !canVoid           ? QString()
                      : !role.isEmpty()             ? role
                      : !session()->state().reads() ? tr("Not connected. Actions are unavailable.")
                                                    : QString());
    m_acts->setOffered(u"export"_s, m_tabs->currentIndex() != ProofTab);
    m_acts->setVisible(m_tabs->currentIndex() != ProofTab || isHeld || canVoid);
}

void FileDetail::exportRows()
{
    static const QHash<int, std::pair<FileRows, QString>> lists{{LinesTab, {FileRows::Lines, u"file_lines"_s}},
                                                                {OpenTab, {FileRows::Open, u"file_open"_s}},
                                                                {RejectsTab, {FileRows::Rejects, u"file_rejects"_s}}};
    const auto [what, id] = lists.value(m_tabs->currentIndex());
    if (std::optional<TableExport> list = listExport(id, m_tabs->tabText(m_tabs->currentIndex()),
                                                     *m_sources.at(at(what)), m_models.at(at(what))->query(),
                                                     columnsOf(what))) {
        list->filter.prepend(u"file:"_s);
        exportCsv(this, *session(), *list);
    }
}

void FileDetail::act(const QString& id)
{
    if (id == u"release"_s || id == u"void"_s)
        Q_EMIT requestWanted(id == u"void"_s ? u"void_settlement"_s : u"apply_settlement"_s);
    else if (id == u"export"_s)
        exportRows();
    else if (const QString payment = chosenPayment(); !payment.isEmpty())
        Q_EMIT recordWanted(u"record"_s, payment);
}

void FileDetail::retranslate()
{
    makeTables();
    m_tabs->setAccessibleName(tr("File tabs"));
    m_tabs->setTabText(ProofTab, tr("Validation"));
    m_tabs->setTabText(OpenTab, tr("Open"));
    m_tabs->setTabText(LinesTab, tr("Lines"));
    m_tabs->setTabText(RejectsTab, tr("Rejected"));
    m_toRequest->setText(tr("Show request"));
    m_acts->button(u"export"_s)->setText(tr("Export"));
    m_acts->button(u"payment"_s)->setText(tr("Open payment"));
    m_acts->button(u"void"_s)->setText(tr("Void…"));
    m_acts->button(u"release"_s)->setText(tr("Request approval…"));
    if (m_record) {
        showRecord();
        if (m_record->isHeld())
            foresee();
    } else if (recordId().isEmpty()) {
        showNotice(tr("No file selected."), tr("Select one in the list, or import one with Ctrl+O."));
    }
}

} // namespace tekil::ui::reconciliation
