#include "core/reconciliation/readers/title_words.h"

#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/vocabulary.h"
#include "core/reconciliation/readers/common/word_list.h"

#include <algorithm>
#include <vector>

namespace tekil::reconciliation {

namespace {

constexpr std::string_view kRows
    = "islem|islemi|islemler*|satis*|odeme|odemeler*|tahsilat*|hareket*|kayit|kayitlar*|transaction|transactions|"
      "payment|payments|sale|sales|charge|charges|order|orders|entries|rows|items|umsatz|umsatze|umsaetze|"
      "kartenumsatze|zahlungen|kartenzahlungen|transaktionen|buchungen|paiements|ventes|operations|pagos|ventas|"
      "operaciones|transacciones|movimientos|pagamenti|transazioni|movimenti|betalingen|transacties";
constexpr std::string_view kNameLabels
    = "isyeri|yeri|firma|sirket|kurulus|kurum|unvan*|musteri|magaza|sube*|banka|kullanici|hazirlayan|olusturan|"
      "sahibi|adres*|dairesi|hesap|terminal|posta|merchant|company|customer|store|shop|branch|bank|user|author|"
      "address|account|email|zone|timezone|prepared|generated|created|exported|handler|haendler|kunde|filiale|"
      "konto|kontoinhaber|benutzer|commercant|comercio|esercente";
constexpr std::string_view kCompanies
    = "a s|ltd|sti|tic|ticaret|sirketi|magaza*|market*|bank|bankasi|akbank|vakifbank|halkbank|denizbank|"
      "sekerbank|finansbank|bbva|yapi kredi|kuveyt turk|inc|llc|plc|corp|co|company|shop|store|gmbh|ag|kg|"
      "s a|sarl|srl|b v|gida|tekstil|giyim|turizm|insaat|yazilim|bilisim|teknoloji|elektronik|sanayi|san|holding";
constexpr std::string_view kPlainWords
    = "rapor*|liste*|dokum*|ekstre*|ozet*|detay*|mutabakat*|sanal|pos|vpos|uye|is|kart|karti|kartli|kredi|"
      "gun|gunu|gunluk|gunsonu|sonu|haftalik|aylik|yillik|ay|ayi|donem*|tarih*|saat*|zamani|aralig*|arasi|"
      "baslangic|bitis|olusturma|olusturulma|sayfa*|tablo*|veri*|genel|toplam*|ara|adet|adedi|sayisi|tutar*|"
      "brut|net|komisyon*|valor|bakiye*|hesab*|vadesiz|iban|no|numarasi|kodu|ad|adi|ve|ile|ait|icin|bazli|"
      "bazinda|tipi|turu|durum|durumu|sonuc|para|birimi|doviz|cinsi|turk|lirasi|vergi|tel|telefon|bilgi*|"
      "iade|iadeler|pesin|taksit*|tek|cekim|basarili|onaylanan|onayli|onaylandi|tamamlanan|tamamlandi|"
      "gerceklesen|hakedis*|garanti|ziraat|teb|qnb|ing|iyzico|param|paytr|stripe|adyen|paypal|checkout|ocak|"
      "subat|mart|nisan|mayis|haziran|temmuz|agustos|eylul|ekim|kasim|aralik|report|reports|list|statement|"
      "summary|detail|details|detailed|overview|export|extract|settlement|reconciliation|activity|history|"
      "itemized|balance|payout|payouts|refund|refunds|batch|card|credit|online|virtual|daily|weekly|monthly|"
      "quarterly|annual|day|week|month|year|period|date|time|range|start|end|printed|downloaded|page|sheet*|"
      "worksheet|table|data|total|totals|count|amount|amounts|gross|fee|fees|currency|number|name|id|type|"
      "status|version|this|these|does|do|dieser|diese|enthalt|bu|and|of|for|from|to|by|on|at|in|as|the|"
      "am|pm|utc|gmt|cet|cest|successful|approved|completed|settled|captured|paid|confidential|january|"
      "february|march|april|may|june|july|august|september|october|november|december|jan|feb|mar|apr|jun|jul|"
      "aug|sep|oct|nov|dec|bericht|tagesbericht|umsatzliste|umsatzubersicht|ubersicht|abrechnung|tagesabrechnung|"
      "kontoauszug|zeitraum|datum|erstellt|stand|seite|tabelle*|blatt*|summe|anzahl|betrag|wahrung|nr|und|von|"
      "vom|bis|der|fur|erfolgreiche|januar|februar|marz|mai|juni|juli|oktober|dezember|note|hinweis|rapport|"
      "releve|periode|feuil*|de|des|du|au|informe|resumen|fecha|periodo|hoja*|del|al|rapporto|elenco|foglio*|"
      "di|overzicht|blad*|van";
// Turkish suffixes for "without" and "not".
constexpr std::string_view kNegations = "*siz|*sizlar|*sizler|*suz|*mayan*|*meyen*|*madi|*medi|*mamis*|*memis*";

// These exclude what follows them, and those below what precedes them.
constexpr std::string_view kExcludesNext
    = "excluding|excludes|excl|except|without|not include|not including|not contain|not show|no|ohne|keine|"
      "exklusive|hors|sans|pas les|sin|no incluye|excluye|senza|non include|zonder|exclusief";
constexpr std::string_view kExcludesPrevious
    = "haric*|dahil degil*|dahil edilmez|dahil edilmem*|dahil edilmed*|yer almaz|yer almam*|yer almad*|yer verilmez|"
      "yer verilmem*|yer verilmed*|icermez|icermem*|icermed*|gosterilmez|gosterilmem*|gosterilmed*|listelenmez|"
      "listelenmem*|listelenmed*|goruntulenmez|goruntulenmem*|goruntulenmed*|bulunmaz|bulunmam*|bulunmad*|excluded|"
      "omitted|left out|not included|not shown|not listed|not displayed|not part|not appear|ausgeschlossen|"
      "ausgenommen|ausgeblendet|pas inclus*|non inclus*|pas compris*|figurent pas|exclues|exclus|no se incluyen|"
      "no incluid*|no estan incluid*|excluid*|non sono inclus*|esclus*|niet opgenomen|niet inbegrepen|uitgesloten";
// With these, the clause may exclude something else, or deny the exclusion.
constexpr std::string_view kOtherExclusions
    = "basarili|onaylanan|successful|approved|erfolgreich*|kdv|vat|mwst|fee|fees|komisyon*|test*|only|sadece|"
      "yalniz*|nur|not excluded|not omitted|not left|nicht ausgesch*|nicht ausgen*|haric degil*|haric tutulma*|but|"
      "ama|ancak|aber|olup|dahildir|are included";

std::vector<std::string> split(std::string_view text, std::string_view separators)
{
    std::vector<std::string> parts;
    while (!text.empty()) {
        parts.emplace_back(text.substr(0, text.find_first_of(separators)));
        text.remove_prefix(std::min(text.size(), parts.back().size() + 1));
    }
    return parts;
}

bool mentionsUnbooked(const std::string& words)
{
    const auto isUnbooked = [](const std::string& word) {
        const auto meaning = meaningOfValue(word);
        return meaning == Meaning::Pending || meaning == Meaning::Failed || meaning == Meaning::Void;
    };
    return mentions(words, "nicht gebucht*|en attente|in attesa|in behandeling|on hold|bekleyen*|provizyonda*")
           || std::ranges::any_of(split(words, " "), isUnbooked);
}

// What is left of a folded clause without its notice. "Not included in the balance" says nothing of the rows.
std::string withoutExclusion(const std::string& clause)
{
    if (!mentionsUnbooked(clause) || namesTotal(clause) || mentions(clause, kOtherExclusions))
        return clause;
    if (mentions(clause, kExcludesPrevious)
        || (mentions(clause, "sind|werden|wurden|nicht enthalten") && mentions(clause, "nicht")
            && !mentions(clause, "sind enthalten|werden angezeigt|auch")
            && mentions(clause, "enthalten|bestandteil|berucksichtigt|angezeigt|aufgefuhrt|exportiert")))
        return {};
    std::string before;
    for (const std::string& word : split(clause, " ")) {
        const std::string with = before.empty() ? word : std::string(before).append(" ").append(word);
        if (mentions(with, kExcludesNext))
            return mentionsUnbooked(before)
                       ? clause
                       : before.substr(0, before.ends_with("not") ? before.size() - 3 : before.size());
        before = with;
    }
    return clause;
}

bool isPlainWord(const std::string& word)
{
    constexpr std::ptrdiff_t kMostCodeLetters = 3;
    const auto letters = std::ranges::count_if(word, [](char c) { return c < '0' || c > '9'; });
    const bool isDash = word.size() == 3 && word.starts_with("\xE2\x80");
    return word.size() <= 1 || isDash || (hasDigit(word) && letters <= kMostCodeLetters) || mentions(word, kPlainWords)
           || mentions(word, kRows) || mentions(word, kNameLabels) || currencyInText(upperCase(word));
}

} // namespace

std::string withoutExclusions(std::string_view title)
{
    constexpr std::size_t kLongestNotice = 400;
    if (title.size() > kLongestNotice)
        return folded(title);
    std::string left;
    for (const std::string& clause : split(title, ".,;:()-"))
        left.append(withoutExclusion(folded(clause))).append(" ");
    return folded(left);
}

bool isExclusion(std::string_view label, std::string_view value)
{
    const std::string words = folded(label), answer = folded(value);
    return (isOneOf(answer, "haric|dahil degil|excluded|not included|nicht enthalten|ausgeschlossen")
            || (isOneOf(answer, "hayir|no|nein") && mentions(words, "dahil|include*|show|enthalten|anzeigen")))
           && mentionsUnbooked(words);
}

bool isPlainTitle(std::string_view title)
{
    const std::string words = withoutExclusions(title);
    if (mentionsUnbooked(words) || mentionsFailure(words) || mentions(words, kNegations) || words.starts_with("no "))
        return false;
    // Unknown words are a name if they open the title, and a word for a company follows them.
    bool isPlain = true, mayBeName = true;
    std::string last;
    for (const std::string& word : split(words, " ")) {
        mayBeName = mayBeName && !mentions(word, kRows) && !isOneOf(word, "by|at|von|par|por");
        const bool isCompany = mentions(word, kCompanies) || isOneOf(last.append(" ").append(word), kCompanies);
        isPlain = isCompany ? isPlain || mayBeName : isPlain && isPlainWord(word);
        last = word;
    }
    return isPlain;
}

bool labelsName(std::string_view label)
{
    const std::string words = folded(label);
    return mentions(words, kNameLabels) && !mentions(words, kRows)
           && !mentions(words, "rapor|raporu|report|liste*|list|ekstre*|statement|note") && isPlainTitle(label);
}

bool describesRows(std::string_view text)
{
    return std::ranges::any_of(split(text, ".;"), [](const std::string& sentence) {
        const std::string words = withoutExclusions(sentence);
        if (mentions(words, "yukarida*|above|obige*"))
            return true;
        // "For failed payments, contact your branch" is advice.
        if (mentions(words, "basvur*|arayin*|iletisim*|contact|call|wenden")
            && mentions(words, "icin|halinde|for|if|about|bei"))
            return false;
        return mentions(words, kRows) || mentions(words, kNegations) || mentions(words, "*enler|*anlar")
               || mentionsFailure(words) || mentionsUnbooked(words);
    });
}

} // namespace tekil::reconciliation
