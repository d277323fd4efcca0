#include "ui/records/evidence/evidence_view.h"

#include "ui/records/actions/provider_evidence.h"
#include "ui/toolkit/widgets/inputs/controls.h"
#include "ui/toolkit/widgets/theme/state_shape.h"

#include <QBoxLayout>
#include <QJsonObject>
#include <QPainter>

namespace tekil::ui::evidence {

using namespace Qt::Literals::StringLiterals;

namespace {

// Evidence that supports an outcome and has not been applied has a warning sign.
class EvidenceLine : public QWidget {
public:
    explicit EvidenceLine(const QJsonObject& item)
        : m_isWarning(item[u"supports"_s].isString() && item[u"source"_s] != u"settlement_line"_s)
    {
        auto* text = new Label(actions::evidenceSentence(item), Face::Second,
                               m_isWarning ? QFont::DemiBold : QFont::Normal);
        text->setWordWrap(true);
        auto* row = new QHBoxLayout(this);
        row->setContentsMargins(px(22), px(2), 0, px(2));
        row->addWidget(text, 1);
    }

private:
    void paintEvent(QPaintEvent* /*event*/) override
    {
        QPainter painter(this);
        const QRect sign(0, (height() - px(14)) / 2, px(14), px(14));
        if (m_isWarning)
            drawShape(painter, sign, Shape::Warning, Strength::Subject, tokensFor(this));
        else
            drawIcon(painter, sign, Icon::Dot, tokensFor(this).ink3);
    }

    bool m_isWarning;
};

} // namespace

EvidenceView::EvidenceView(QWidget* parent) : QWidget(parent), m_column(new QVBoxLayout(this))
{
    m_column->setContentsMargins(0, 0, 0, 0);
    m_column->setSpacing(0);
    hide();
}

void EvidenceView::setEvidence(const QJsonArray& evidence)
{
    if (evidence == m_evidence)
        return;
    m_evidence = evidence;
    showLines();
    setHidden(evidence.isEmpty());
}

QStringList EvidenceView::lines() const
{
    return actions::evidenceLines({{u"evidence"_s, m_evidence}});
}

void EvidenceView::showLines()
{
    for (QWidget* old : findChildren<QWidget*>(Qt::FindDirectChildrenOnly)) {
        old->hide();
        old->deleteLater(); // its link may have caused this call
    }
    for (const QJsonValue item : std::as_const(m_evidence)) {
        auto* line = new EvidenceLine(item.toObject());
        m_column->addWidget(line);
        if (!m_isLinked || !item[u"page"_s].isString())
            continue;
        auto* link = new Button(item[u"source"_s] == u"suggested_match"_s ? tr("Compare") : tr("Open"));
        link->setAccessibleDescription(actions::evidenceSentence(item.toObject()));
        line->layout()->addWidget(link);
        connect(link, &Button::clicked, this,
                [this, item] { Q_EMIT recordWanted(item[u"page"_s].toString(), item[u"recordId"_s].toString()); });
    }
}

} // namespace tekil::ui::evidence
