// Lists the result of console.outcome_evidence: one line for each item, with a link to its record.
#pragma once

#include <QJsonArray>
#include <QWidget>

class QVBoxLayout;

namespace tekil::ui::evidence {

class EvidenceView : public QWidget {
    Q_OBJECT
public:
    explicit EvidenceView(QWidget* parent = nullptr);

    void setEvidence(const QJsonArray& evidence); // hides the view if there is none
    void setLinked(bool isLinked) { m_isLinked = isLinked; } // a modal form cannot open other pages
    QStringList lines() const;

Q_SIGNALS:
    void recordWanted(const QString& pageId, const QString& recordId);

private:
    void showLines();

    QJsonArray m_evidence;
    QVBoxLayout* m_column;
    bool m_isLinked = true;
};

} // namespace tekil::ui::evidence
