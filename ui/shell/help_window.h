// The guide, shown by F1: the pages of resources/help in the reader's language, with contents and search.
#pragma once

#include "ui/shell/help_index.h"

#include <QWidget>

class QLineEdit;
class QListWidget;
class QTextBrowser;

namespace tekil::ui {

class HelpWindow : public QWidget {
    Q_OBJECT
public:
    // One window; raised when it is open already.
    static void open(const QString& page);

protected:
    void changeEvent(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    HelpWindow();
    void load(const QString& page);
    void fillList();
    void showHit(int row);

    QLineEdit* m_search;
    QListWidget* m_list;
    QVector<HelpHit> m_hits; // the list's rows
    QTextBrowser* m_text;
    QString m_page;
};

} // namespace tekil::ui
