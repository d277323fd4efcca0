// Seals with the files that hold their keys. The signed text is defined in core/base/audit_seal.h.
#pragma once

#include "core/admin/audit/files.h"
#include "core/base/audit_seal.h"
