// What fits is looked for by the database; whether the match can be made is decided by the request's own preview.
#include "ui/records/cases/match_dialog.h"

#include "core/base/payment_state.h"
#include "sql_console.h"
#include "ui/records/cases/case_words.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/widgets/inputs/field.h"
#include "ui/toolkit/widgets/tables/record_table.h"
#include "ui/toolkit/widgets/tables/record_view.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>
#include <QVBoxLayout>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

QVector<Column> candidateColumns(MatchKind kind)
{
    const auto word = [](const char* text) { return QCoreApplication::translate("CandidateColumns", text); };
    const Column currency{u"currency"_s, {}, ColumnKind::Currency, 44};
    const QString amount = word(QT_TRANSLATE_NOOP("CandidateColumns", "Amount"));
    if (kind == MatchKind::Deposit)
        return {{u"amount"_s, amount, ColumnKind::Money, 108, false, false, false},
                currency,
                {u"name"_s, word(QT_TRANSLATE_NOOP("CandidateColumns", "Reference")), ColumnKind::Text, 190},
                {u"day"_s, word(QT_TRANSLATE_NOOP("CandidateColumns", "Date")), ColumnKind::Text, 96},
                {u"about"_s, word(QT_TRANSLATE_NOOP("CandidateColumns", "File")), ColumnKind::Text, 150}};
    return {{u"state"_s, word(QT_TRANSLATE_NOOP("CandidateColumns", "Status")), ColumnKind::State, 108, false, false,
             false},
            {u"amount"_s, amount, ColumnKind::Money, 92},
            currency,
            {u"name"_s, word(QT_TRANSLATE_NOOP("CandidateColumns", "Invoice")), ColumnKind::Text, 110},
            {u"about"_s, word(QT_TRANSLATE_NOOP("CandidateColumns", "Merchant")), ColumnKind::Text, 90},
            {u"created"_s, word(QT_TRANSLATE_NOOP("CandidateColumns", "Time")), ColumnKind::Time, 140}};
}

Candidate paymentIn(const Row& row)
{
    const std::optional<Shape> state = statusFromName(row.text(1));
    TEKIL_CHECK(state.has_value());
    const Amount amount{row.int64(2), static_cast<int>(row.int64(4)), row.text(3)};
    return {row.text(0), row.text(6), row.text(7), amount, *state, row.int64(5), {}};
}

Candidate depositIn(const Row& row)
{
    const Amount amount{row.int64(1), static_cast<int>(row.int64(3)), row.text(2)};
    return {QString::number(row.int64(0)), row.text(4), row.text(6), amount, {}, 0, row.text(5)};
}

} // namespace

CandidateModel::CandidateModel(MatchKind kind, QObject* parent) : RecordModel(parent), m_columns(candidateColumns(kind))
{
}

void CandidateModel::setCandidates(const QVector<Candidate>& candidates)
{
    beginResetModel();
    m_rows = candidates;
    endResetModel();
}

const Candidate* CandidateModel::at(const QString& id) const
{
    const int row = rowOf(id);
    return row < 0 ? nullptr : &m_rows.at(row);
}

int CandidateModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

QVariant CandidateModel::raw(int row, int column) const
{
    const Candidate& one = m_rows.at(row);
    const QString& id = m_columns.at(column).id;
    if (id == u"state"_s)
        return QVariant::fromValue(one.state);
    if (id == u"amount"_s)
        return QVariant::fromValue(one.amount);
    if (id == u"currency"_s)
        return one.amount.currency;
    if (id == u"name"_s)
        return one.name.isEmpty() ? QVariant() : QVariant(one.name);
    if (id == u"about"_s)
        return one.about;
    return id == u"day"_s ? QVariant(dayWord(one.day)) : QVariant(qint64(one.createdUs));
}

MatchDialog::MatchDialog(Session* session, const CaseRecord& about, QWidget* over)
    : FormDialog(over, 640), m_session(session), m_caseId(about.id),
      m_kind(about.kind.startsWith(u"payout"_s) ? MatchKind::Deposit : MatchKind::Payment),
      m_model(new CandidateModel(m_kind, this)),
      m_table(new RecordTable(isDeposit() ? tr("Matching deposits") : tr("Matching payments"))),
      m_find(new Field(Field::Kind::Filter, isDeposit() ? tr("Search deposits") : tr("Search payments")))
{
    const QString money = about.atRisk
                              ? formatter().money(about.atRisk->minor, about.atRisk->exponent, about.atRisk->currency)
                              : u"–"_s;
    if (isDeposit())
        setHeading(tr("Match to a deposit"),
                   tr("Select the bank deposit for this %1 payout.", "a provider").arg(about.provider));
    else
        setHeading(
            tr("Match to a payment"),
            tr("Select the payment for the %1 charge at %2.", "an amount, a provider").arg(money, about.provider));
    m_find->setPlaceholderText(isDeposit() ? tr("Part of the bank reference") : tr("Invoice or payment ID"));
    body()->addWidget(m_find);
    m_model->setNow(session->serverNowUs());
    m_table->setModel(m_model);
    m_table->mainView()->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->setFixedHeight(px(240));
    body()->addWidget(m_table);
    actButton()->setText(tr("Continue"));
    actButton()->setEnabled(false);
    connect(m_find, &Field::settled, this, &MatchDialog::look);
    connect(m_table, &RecordTable::currentChanged, this,
            [this](const QString& id) { actButton()->setEnabled(!id.isEmpty()); });
    connect(m_table, &RecordTable::activated, this, &MatchDialog::choose);
    connect(actButton(), &Button::clicked, this, &MatchDialog::choose);
    look({});
    m_find->setFocus();
}

MatchDialog::~MatchDialog()
{
    delete m_table; // before its model
}

void MatchDialog::look(const QString& word)
{
    const sql::Statement& source = isDeposit() ? sql::console::reconciliation::depositCandidates
                                               : sql::console::reconciliation::matchCandidates;
    const QString named = word.trimmed().isEmpty() ? u""_s : word.trimmed(); // a null one would be no text at all
    m_session->cancel(m_request);
    m_request = m_session->ask(Lane::Inspector,
                               {statement(source, {{u":case_id"_s, qlonglong(m_caseId)}, {u":word"_s, named}})}, this,
                               [this, named](const Answer& got) { showCandidates(got, named); });
}

void MatchDialog::showCandidates(const Answer& got, const QString& word)
{
    QVector<Candidate> candidates;
    if (!got.failed())
        for (const Row& row : got.rows.front())
            candidates << (isDeposit() ? depositIn(row) : paymentIn(row));
    const QString what = got.failed()      ? tr("Could not load the candidates.")
                         : !word.isEmpty() ? tr("No results for %1.").arg(word)
                         : isDeposit()     ? tr("All deposits are already matched to payouts.")
                                           : tr("No Unknown payment has this amount.");
    const QString wayOut = got.failed() || isDeposit() ? QString() : tr("Enter the payment's invoice number.");
    m_table->setEmptyText({EmptyText::Kind::NothingMatches, what, wayOut, {}});
    m_model->setCandidates(candidates);
    if (!candidates.isEmpty())
        m_table->select(candidates.front().id);
    actButton()->setEnabled(!candidates.isEmpty());
}

void MatchDialog::choose()
{
    const Candidate* one = m_model->at(m_table->currentId());
    if (!one)
        return;
    const Candidate found = *one;
    Q_EMIT chosen({{isDeposit() ? u"deposit"_s : u"payment"_s, found.id}}, found.name);
    accept();
}

} // namespace tekil::ui::reconciliation
