#include "ui/records/actions/request_fields.h"

namespace tekil::ui::actions {

RequestFields::RequestFields() = default;

} // namespace tekil::ui::actions
