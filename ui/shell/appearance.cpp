// Translations are embedded; Qt's own come from its package.
#include "ui/shell/appearance.h"

#include "ui/toolkit/widgets/theme/broadcast.h"

#include <QApplication>
#include <QDialog>
#include <QLibraryInfo>
#include <QLocale>
#include <QSettings>
#include <QTranslator>
#include <algorithm>

// Outside any namespace, as Qt wants it.
static void initTekilResources()
{
    Q_INIT_RESOURCE(tekil);
}

// Qt exports it and declares it in its documentation alone.
// NOLINTNEXTLINE(readability-identifier-naming): the name is that of Qt
extern Q_GUI_EXPORT void qt_set_sequence_auto_mnemonic(bool on);

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

// Holds both languages. English has a file too, for the plural forms.
class Catalog : public QTranslator {
public:
    static inline thread_local std::optional<Language> borrowed; // see inEveryLanguage

    Catalog()
    {
        initTekilResources();
        [[maybe_unused]] const bool hasEnglish = m_english.load(u":/translations/tekil_en.qm"_s);
        [[maybe_unused]] const bool hasTurkish = m_turkish.load(u":/translations/tekil_tr.qm"_s);
    }
    void setLanguage(Language language) { m_language = language; }
    bool isEmpty() const override { return false; }
    QString translate(const char* context, const char* source, const char* comment, int n) const override
    {
        const QTranslator& texts = borrowed.value_or(m_language) == Language::Turkish ? m_turkish : m_english;
        return texts.translate(context, source, comment, n);
    }

private:
    QTranslator m_english, m_turkish;
    Language m_language = Language::English;
};

struct Translators {
    Catalog tekil;
    QTranslator qt;
};

Translators& translators()
{
    static auto* one = new Translators; // outlives every window
    return *one;
}

void install(Language language)
{
    Translators& t = translators();
    QCoreApplication::removeTranslator(&t.tekil);
    QCoreApplication::removeTranslator(&t.qt);
    t.tekil.setLanguage(language);
    QCoreApplication::installTranslator(&t.tekil);
    const QString code = language == Language::Turkish ? u"tr"_s : u"en"_s;
    if (t.qt.load(u"qtbase_%1"_s.arg(code), QLibraryInfo::path(QLibraryInfo::TranslationsPath)))
        QCoreApplication::installTranslator(&t.qt);
}

QApplication& application()
{
    return *static_cast<QApplication*>(QCoreApplication::instance());
}

QTimeZone zoneInSettings()
{
    return QSettings().value(u"appearance/utc"_s, false).toBool() ? QTimeZone::utc() : QTimeZone::systemTimeZone();
}

} // namespace

void applyAppearance(std::optional<Language> language)
{
    // Buttons say names that others chose: an ampersand in one is no key.
    qt_set_sequence_auto_mnemonic(false);
    const QSettings settings;
    const QString kept = settings.value(u"appearance/language"_s).toString();
    const bool desktopTurkish = QLocale().language() == QLocale::Turkish;
    const Language chosen = language.value_or(
        kept == u"tr"_s || (kept.isEmpty() && desktopTurkish) ? Language::Turkish : Language::English);
    const QString theme = settings.value(u"appearance/theme"_s).toString();
    const Theme wanted = theme == u"dark"_s    ? Theme::Dark
                         : theme == u"light"_s ? Theme::Light
                                               : themeOfDesktop(QGuiApplication::palette());
    applyTheme(application(), wanted);
    setFormatter(Formatter(chosen, zoneInSettings()));
    install(chosen);
}

// A locked window has hidden its forms without closing them.
bool hasOpenForm()
{
    return std::ranges::any_of(QApplication::topLevelWidgets(), [](const QWidget* window) {
        return qobject_cast<const QDialog*>(window)
               && (window->isVisible() || window->property(kHiddenByLock).toBool());
    });
}

void setLanguage(Language language)
{
    if (hasOpenForm())
        return;
    QSettings().setValue(u"appearance/language"_s, language == Language::Turkish ? u"tr"_s : u"en"_s);
    setFormatter(Formatter(language, formatter().zone()));
    install(language);
    broadcast(QApplication::topLevelWidgets(), QEvent::LanguageChange);
}

QStringList inEveryLanguage(const std::function<QString()>& text)
{
    QStringList all;
    for (const Language language : {Language::English, Language::Turkish}) {
        Catalog::borrowed = language;
        all << text();
    }
    Catalog::borrowed.reset();
    return all;
}

void toggleTheme()
{
    const Theme next = currentTheme() == Theme::Light ? Theme::Dark : Theme::Light;
    QSettings().setValue(u"appearance/theme"_s, next == Theme::Dark ? u"dark"_s : u"light"_s);
    applyTheme(application(), next);
}

void toggleZone()
{
    if (hasOpenForm())
        return;
    const bool utc = formatter().zone() != QTimeZone::utc();
    QSettings().setValue(u"appearance/utc"_s, utc);
    setFormatter(Formatter(formatter().language(), zoneInSettings()));
    broadcast(QApplication::topLevelWidgets(), QEvent::LanguageChange);
}

} // namespace tekil::ui
