#include "ui/records/metadata/metadata_block.h"

#include "ui/toolkit/widgets/inputs/controls.h"

#include <QVBoxLayout>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

MetadataBlock::MetadataBlock() : m_column(new QVBoxLayout(this))
{
    m_column->setContentsMargins(0, px(8), 0, px(8));
    m_column->setSpacing(px(2));
    hide();
}

void MetadataBlock::setPairs(const QVector<MetadataPair>& pairs)
{
    qDeleteAll(findChildren<Label*>());
    setVisible(!pairs.isEmpty());
    const MetadataPair* previous = nullptr;
    for (const MetadataPair& pair : pairs) {
        if (!previous || previous->refundId != pair.refundId)
            m_column->addWidget(new Label(
                pair.refundId.isEmpty() ? tr("Metadata") : tr("Metadata of refund …%1").arg(pair.refundId.right(8)),
                Face::Body, QFont::Bold));
        previous = &pair;
        auto* line = new Label(pair.name + u": "_s + pair.value, Face::Second);
        line->setElided(true);
        line->setSelectable();
        line->setToolTip(plainToolTip(line->text()));
        m_column->addWidget(line);
    }
}

} // namespace tekil::ui
