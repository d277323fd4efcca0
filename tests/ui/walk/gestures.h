// Chooses what a user does with a control. The choice is separate from its execution, so that it is logged first.
#pragma once

#include "tests/ui/walk/dice.h"
#include "tests/ui/walk/targets.h"

#include <functional>

class QDir;
class QFileDialog;

namespace tekil::ui {
class FormDialog;
}

namespace tekil::test::walk {

struct Gesture {
    QString kind, detail;
    std::function<void()> perform;
};

Gesture gestureFor(const Target& target, Dice& dice);
// Fills the empty fields with plausible values and submits, which single random gestures would rarely achieve.
Gesture completeForm(ui::FormDialog* form, Dice& dice);
Gesture chooseFile(QFileDialog* chooser, const QDir& folder, Dice& dice);

} // namespace tekil::test::walk
