// The button beside a field that takes the path of an existing file.
#pragma once

#include "ui/toolkit/widgets/inputs/controls.h"

class QLineEdit;

namespace tekil::ui {

// `title` is that of the file dialog.
Button* browseButton(QLineEdit* path, const QString& title);

} // namespace tekil::ui
