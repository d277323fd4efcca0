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
QStringList helpTitles(const QString& page); // in both languages

// "İADE", "iade" and "ıade" become the same word, as do "ödeme" and "odeme".
QString foldedForSearch(const QString& text);

} // namespace tekil::ui
