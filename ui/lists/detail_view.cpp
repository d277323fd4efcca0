// Holds the interface's meta-object.
#include "ui/lists/detail_view.h"
