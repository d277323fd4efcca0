// A list of inbox items, with the tools that all kinds share: assignment, notes and the filter's common fields.
#pragma once

#include "ui/records/assignments/work_store.h"
#include "ui/toolkit/lists/list_page.h"

namespace tekil::ui::recovery {

inline constexpr int kMostIds = 1'000; // in one action

FilterSyntax workSyntax(const QString& hint = {});
QVector<std::pair<QString, QString>> workActions();

class WorkPage : public ListPage {
    Q_OBJECT
protected:
    // `prefix` makes an inbox id of a row's id: "case/". The spec's actions include workActions().
    WorkPage(Session* session, QString prefix, ListSpec spec);

    void updateActions() override;
    void trigger(const QString& id) override; // "take", "note", "handOver" and "ask"

    // The items that an action applies to: the selection, unless a page overrides these.
    virtual int subjectCount() const { return static_cast<int>(table()->selectedRows().size()); }
    virtual void forSubjects(std::function<void(const QStringList&)> then) { then(table()->selectedIds()); }
    virtual QString subjectLine() const;
    virtual int assigneeCell() const { return model()->columnOf(QStringLiteral("with")); }
    void send(Work work, QStringList ids, const QString& subject, const QString& text = {});

private:
    bool isAllMine() const;
    void showTally(Work work, const Tally& tally, bool isQueued);

    const QString m_prefix;
};

} // namespace tekil::ui::recovery
