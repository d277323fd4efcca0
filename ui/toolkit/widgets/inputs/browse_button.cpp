#include "ui/toolkit/widgets/inputs/browse_button.h"

#include <QCoreApplication>
#include <QFileDialog>
#include <QLineEdit>

namespace tekil::ui {

Button* browseButton(QLineEdit* path, const QString& title)
{
    auto* button = new Button(QCoreApplication::translate("BrowseButton", "Browse…"));
    button->setAutoDefault(false);
    QObject::connect(button, &Button::clicked, path, [path, title] {
        auto* chooser = new QFileDialog(path, title);
        chooser->setAttribute(Qt::WA_DeleteOnClose);
        chooser->setFileMode(QFileDialog::ExistingFile);
        QObject::connect(chooser, &QFileDialog::fileSelected, path, &QLineEdit::setText);
        chooser->open();
    });
    return button;
}

} // namespace tekil::ui
