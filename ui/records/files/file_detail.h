// One settlement file in the inspector: its proof, what it leaves open, its lines with their payments, and what could
// not be read.
#pragma once

#include "ui/records/assignments/item_notes.h"
#include "ui/records/files/file_record.h"
#include "ui/records/files/file_rows.h"
#include "ui/toolkit/lists/record_inspector.h"

#include <QStackedWidget>

#include <array>

namespace tekil::ui {
class CountTabs;
class FactsList;
class KeysetModel;
class RecordTable;
} // namespace tekil::ui

namespace tekil::ui::reconciliation {

class ProofBlock;

class FileDetail : public RecordInspector {
    Q_OBJECT
public:
    explicit FileDetail(Session* session);
    ~FileDetail() override;

    const std::optional<FileRecord>& record() const { return m_record; }
    RecordTable* table(FileRows what) const { return m_tables.at(static_cast<std::size_t>(what)); }
    KeysetModel* model(FileRows what) const { return m_models.at(static_cast<std::size_t>(what)); }
    CountTabs* tabs() const { return m_tabs; }
    ProofBlock* proof() const { return m_proof; }

private:
    void build();
    void makeTables();
    void exportRows();
    QVector<Query> queries() const override { return fileQueries(recordId().toLongLong()); }
    void received(const Answer& got) override;
    void showRecord();
    void showRows();
    void showActs();
    void foresee();
    void act(const QString& id) override;
    QString chosenPayment() const;

    static constexpr std::size_t kLists = 3;

    quint64 m_foreseen = 0;
    std::optional<FileRecord> m_record;
    MessageBand* m_aside;
    CountTabs* m_tabs;
    QStackedWidget* m_pages;
    ProofBlock* m_proof;
    FactsList* m_facts;
    std::array<QWidget*, kLists> m_places;
    std::array<ListSource*, kLists> m_sources;
    std::array<KeysetModel*, kLists> m_models{};
    std::array<RecordTable*, kLists> m_tables{};
    recovery::ItemNotes* m_notes = new recovery::ItemNotes(session());
};

} // namespace tekil::ui::reconciliation
