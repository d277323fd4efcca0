// The merchant's metadata, in the inspector of a payment, transfer or withdrawal.
#pragma once

#include "ui/records/metadata/metadata_pair.h"

#include <QWidget>

class QVBoxLayout;

namespace tekil::ui {

class MetadataBlock : public QWidget {
    Q_OBJECT
public:
    MetadataBlock();
    void setPairs(const QVector<MetadataPair>& pairs); // hidden if there are none

private:
    QVBoxLayout* m_column;
};

} // namespace tekil::ui
