// The Engines page: instances and their readiness, circuit breakers, lock waits, long transactions and table growth.
#pragma once

#include "ui/pages/metrics/engines/engine_tables.h"
#include "ui/shell/polled_page.h"
#include "ui/toolkit/widgets/tables/record_table.h"

namespace tekil::ui::engine {

class EnginesPage : public PolledPage {
    Q_OBJECT
public:
    enum Part : int { Instances, Breakers, Transactions, Sizes }; // in the order of the queries

    explicit EnginesPage(Session* session, QWidget* parent = nullptr);

    QString id() const override { return QStringLiteral("engines"); }
    QString word() const override { return tr("Engines"); }
    Icon icon() const override { return Icon::Engines; }
    QStringList statusParts() const override { return {}; }
    void focusContent() override;

    RecordTable* table(Part part) const { return m_sections.at(part).table; }

protected:
    Read nextRead() override;
    void present() override;
    QString subtitle() const override { return tr("all engines and the database"); }

private:
    struct Section {
        Label *title, *summary;
        RecordTable* table;
        SnapshotModel* model;
    };
    QStringList titles() const;
    QWidget* addSection(SnapshotModel::MakeColumns columns);
    void fill(Part part, const QString& whenEmpty, const std::function<SnapshotRecord(const Row&)>& recordOf);

    QVector<Section> m_sections;
    QVector<Rows> m_rows;
    ReadinessProbe m_probe;
};

} // namespace tekil::ui::engine
