// What a mapping still lacks before the engine can try it.
#pragma once

#include "ui/pages/books/reconciliation/mapping/mapping.h"

namespace tekil::ui::reconciliation {

struct MappingGap {
    enum class Place : std::uint8_t {
        HeaderRow,
        Columns,
        Column,
        Value,
        Row,
        Kind,
        Decimal,
        DateOrder,
        Sign,
        FeeSign,
        Difference,
        Currency
    };
    Place place = Place::Columns;
    QString message;
    int column = -1;
};

// Whether the user must say what this value means. An empty currency or direction cell has no meaning to choose.
bool needsMeaning(const MappedColumn& column, const MappedValue& value);

// In the order in which the user should deal with them.
QVector<MappingGap> gapsOf(const Mapping& mapping);

} // namespace tekil::ui::reconciliation
