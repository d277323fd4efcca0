// The guide's pages in the current language, and the search over them.
#pragma once

#include <QString>
#include <QVector>

namespace tekil::ui {

struct HelpHit {
    QString page;
    QString title;
    QString section = {}; // its heading; empty for the top of the page
};

QString helpMarkdown(const QString& page); // empty if there is no such page
QVector<HelpHit> helpContents();
// The sections that contain every word, ignoring case and diacritics. Matches in headings come first.
QVector<HelpHit> searchHelp(const QString& words);

} // namespace tekil::ui
