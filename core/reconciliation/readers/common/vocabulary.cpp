#include "core/reconciliation/readers/common/vocabulary.h"

#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/reasons.h"
#include "core/reconciliation/readers/common/word_list.h"

#include <algorithm>
#include <array>
#include <string>

namespace tekil::reconciliation {

namespace {

constexpr std::string_view kOtherSubjects = "kart*|card*|3d*|3ds|threed*|secure|avs|cvv|cvc|fraud*|risk|adres*|address|"
                                            "kargo*|shipping|teslimat*|musteri*|customer*|buyer*|payer*|trace|"
                                            "hesap durumu|account status|funding|kampanya*|fatura*|ulke*|country|"
                                            "soyad*|isim|adi|*name|urun*|product*|item|beden|size";
constexpr std::string_view kFigures = "tutar*|kur|kuru|oran*|tarih*|saat*|karsilig*|*amount*|*rate|*date|*time|"
                                      "*betrag*|*kurs*|*datum*|bakiye*|balance|*saldo*";
constexpr std::string_view kReversals = "iade*|iptal*|*refund*|*revers*|*cancel*|void*|*storn*|*chargeback*";
constexpr std::string_view kStatusNames
    = "*durum*|*sonuc*|cevap*|cevab*|yanit*|hata*|basari*|onaylan*|statu*|onay mi|netice*|rc|"
      "red|ret|donus kod*|*returncode*|return code|"
      "*status*|state|*result*|*response*|*outcome*|*error*|*success*|approved|"
      "declin*|fail*|pending|*ergebnis*|zustand|etat|estado|stato|esito";
constexpr std::string_view kDirectionNames = "b a|ba|a b|s h|sh|d c|dc|c d|cd|dr cr|cr dr|drcr|*borc*|*alacak*|yon|"
                                             "yonu|isaret*|giris cikis|soll*|haben*|*debit*|*credit*|*direction*|sign|"
                                             "sens|signo|segno|*cdtdbt*|*vorzeichen*|*richtung*|af bij|in out";
constexpr std::string_view kCurrencyNames = "*doviz*|dvz*|para birim*|para cins*|para kod*|parabirim*|pb|*currenc*|"
                                            "ccy|cur|curr|*wahrung*|*waehrung*|whg|moneda|devise|divisa|valuta|munt*";
constexpr std::string_view kTypeNames = "tip|tipi|tur|turu|type|typ|tipo|art|kind|category|kategori|islem|hareket|"
                                        "transaction|operation|vorgang|umsatzart|buchungsart";
constexpr std::string_view kTypeWords = "*tip|*tipi|*tur|*turu|*cinsi|*type|*typ|*art|*category|kategori*|tipo|*kind";
constexpr std::string_view kRowWords = "islem*|mesaj*|hareket*|kayit*|provizyon*|transa*|txn*|trx*|record*|row|entry|"
                                       "message*|event*|action*|operation*|report*|journal|movement";

struct Words {
    Meaning meaning;
    std::string_view anywhere; // in a short cell
    std::string_view whole; // as the whole cell
};

// In order of precedence: "Başarısız iade" has failed, and "Satış iade" is a refund.
constexpr std::array kMeanings{
    Words{Meaning::Failed,
          "basarisiz*|reddedil*|onaylanmadi|tamamlanmadi|tamamlanamadi|gerceklesmedi|odenmedi|hatali|olumsuz|yetersiz|"
          "gecersiz|zaman asimi|fail*|declin*|denied|reject*|refused|unsuccessful|not approved|not paid|not settled|"
          "not completed|not successful|unpaid|expired|timeout|insufficient|do not honor|abgelehnt|fehlgeschlagen|"
          "nicht ausgefuhrt|nicht erfolgreich|refuse|refusee|rejete*|echec|echoue*|rechazad*|fallid*|denegad*|"
          "rifiutat*|geweigerd|mislukt",
          "red|ret|hata|error|fehler|nok|ko"},
    Words{Meaning::Pending,
          "bekleme*|bekleyen|bekleniyor|bekliyor|askida|provizyonda|on provizyon|on otorizasyon|isleniyor|pending|on "
          "hold|in progress|"
          "unsettled|uncaptured|not booked|preauth*|pre auth*|vorgemerkt*|vormerk*|ausstehend*|nicht gebucht|"
          "in bearbeitung|en attente|pendiente*|in attesa|in behandeling",
          "provizyon|bloke|blokeli|processing|authorized|authorised|reserved|scheduled|offen|pdng|en cours"},
    Words{Meaning::Chargeback, "chargeback*|charge back|ters ibraz*|harcama itiraz*|rucklastschrift*",
          "dispute|itiraz"},
    Words{Meaning::Refund, "iade*|refund*|*erstattung*|rembours*|reembolso*|devolucion*|rimborso",
          "iad|return|returned"},
    Words{Meaning::Void, "iptal*|cancel*|void*|reversal*|reversed|storn*|annul*|anulad*", ""},
    Words{Meaning::Debit, "",
          "b|s|d|dr|db|dbit|-|borc|cikis|giden|para cikisi|odenen|debit|out|outgoing|withdrawal|soll|belastung|"
          "lastschrift|abbuchung|ausgang|ausgabe|cargo|debe|debito|addebito|dare|af"},
    Words{Meaning::Credit, "",
          "a|h|c|cr|crdt|+|alacak|giris|gelen|para girisi|credit|in|incoming|deposit|haben|gutschrift|eingang|"
          "einnahme|abono|haber|credito|accredito|avere|bij"},
    Words{Meaning::Fee, "", "komisyon|ucret|masraf|hizmet bedeli|fee|fees|commission|gebuhr|entgelt|frais|comision"},
    Words{Meaning::Booked, "basarili|onaylandi|tamamlandi|gerceklesti|success*|succeeded|approved|gebucht*",
          "onay|onayli|odendi|olumlu|kabul|ok|completed|complete|paid|settled|captured|booked|posted|cleared|accepted|"
          "processed|done|book|erfolgreich|ausgefuhrt|abgeschlossen|bezahlt|aprobado|completado|accepte|approuve"},
    Words{Meaning::Sale, "satis*|pesin*|taksit*|tek cekim",
          "tahsilat|odeme|sale|sales|charge|payment|purchase|capture|verkauf|zahlung|vente|venta|pago"},
};

constexpr std::string_view kCommonCodes = "TRY|USD|EUR|GBP|CHF|JPY|CAD|AUD|NZD|SEK|NOK|DKK|PLN|CZK|HUF|BGN|RUB|UAH|CNY|"
                                          "HKD|SGD|INR|AED|SAR|QAR|KWD|AZN|BRL|MXN|ZAR|KRW|ILS";

constexpr std::array<std::pair<std::string_view, std::string_view>, 7> kCurrencyWords{{
    {"TRY", "tl|ytl|turk lirasi|turkish lira|lira|\xE2\x82\xBA"},
    {"USD", "dolar|abd dolari|amerikan dolari|dollar|us dollar|$"},
    {"EUR", "euro|avro|\xE2\x82\xAC"},
    {"GBP", "sterlin|ingiliz sterlini|pound sterling|\xC2\xA3"},
    {"CHF", "isvicre frangi|swiss franc|schweizer franken"},
    {"JPY", "japon yeni|japanese yen"},
    {"RUB", "rus rublesi|ruble"},
}};

std::optional<Currency> known(std::string_view code)
{
    const auto currency = Currency::fromCode(code);
    return currency ? std::optional(*currency) : std::nullopt;
}

} // namespace

std::string_view nameOf(Aspect aspect)
{
    switch (aspect) {
    case Aspect::Status: return "status";
    case Aspect::Direction: return "direction";
    case Aspect::Type: return "type";
    case Aspect::Currency: return "currency";
    }
    return "";
}

Reason reasonOf(Aspect aspect)
{
    switch (aspect) {
    case Aspect::Status: return reason("aspect_status");
    case Aspect::Direction: return reason("aspect_direction");
    case Aspect::Type: return reason("aspect_type");
    case Aspect::Currency: return reason("aspect_currency");
    }
    return {};
}

bool isAboutSomethingElse(std::string_view columnName)
{
    const std::string name = folded(columnName);
    return mentions(name, kOtherSubjects) && !mentions(name, "islem*|transa*")
           && !(mentions(name, "kart*|card*")
                && mentions(name, "durum*|cevab*|cevap*|yanit*|sonuc*|*status*|*response*|*result*"));
}

bool mentionsAccount(std::string_view text)
{
    return mentions(folded(text), "hesap|hesabi|iban|*konto*|account|cuenta|compte|conto|rekening*")
           && !isBalanceLabel(text);
}

bool namesOwnAccount(std::string_view columnName)
{
    return isOneOf(folded(columnName),
                   "auftragskonto|iban auftragskonto|konto|konto nr|eigenes konto|hesap|hesap no|"
                   "hesap numarasi|iban|iban no|account|account no|account number|cuenta|compte|conto|rekening");
}

bool namesTimeOfDay(std::string_view columnName)
{
    return isOneOf(folded(columnName),
                   "saat|islem saati|time|booking time|uhrzeit|zeit|buchungszeit|hora|heure|ora|tijd");
}

std::optional<Aspect> aspectOfName(std::string_view columnName)
{
    const std::string name = folded(columnName);
    if (trimmed(columnName) == "+/-")
        return Aspect::Direction;
    if (isAboutSomethingElse(columnName))
        return std::nullopt;
    if (mentions(name, kReversals))
        return Aspect::Type;
    if (mentions(name, kFigures))
        return std::nullopt;
    if (mentions(name, kCurrencyNames))
        return Aspect::Currency;
    if (mentions(name, kStatusNames) || isOneOf(name, "onay|approval|ok|odendi|paid|settled|booked|gebucht"))
        return Aspect::Status;
    if (mentions(name, kDirectionNames) && !mentions(name, "creditor*|debitor*|alacakli*|borclu*|term|*fee*|id"))
        return Aspect::Direction;
    if (isOneOf(name, kTypeNames) || (mentions(name, kTypeWords) && mentions(name, kRowWords)))
        return Aspect::Type;
    return std::nullopt;
}

std::optional<Meaning> meaningOfValue(std::string_view cell)
{
    constexpr std::size_t kMostBytes = 48;
    constexpr std::ptrdiff_t kMostWords = 4;
    if (cell.size() > kMostBytes)
        return std::nullopt;
    const std::string word = wordOf(cell);
    if (std::count(word.begin(), word.end(), ' ') >= kMostWords)
        return std::nullopt;
    for (const Words& words : kMeanings)
        if (isOneOf(word, words.whole) || mentions(word, words.anywhere))
            return words.meaning;
    return std::nullopt;
}

bool mentionsFailure(std::string_view text)
{
    constexpr std::size_t kMostBytes = 200;
    static_assert(kMeanings.front().meaning == Meaning::Failed);
    return mentions(folded(text.substr(0, kMostBytes)), kMeanings.front().anywhere);
}

std::optional<Currency> currencyOfNumber(std::string_view cell)
{
    for (const auto& [number, code] : {std::pair{"949", "TRY"},
                                       {"840", "USD"},
                                       {"978", "EUR"},
                                       {"826", "GBP"},
                                       {"756", "CHF"},
                                       {"392", "JPY"},
                                       {"643", "RUB"}})
        if (cell == number)
            return known(code);
    return std::nullopt;
}

bool namesForeignAccount(std::string_view text)
{
    const std::string words = folded(text);
    return mentions(words, "fremdwahrungskonto|foreign currency account")
           || (mentions(words, "doviz|yabanci para") && mentions(words, "hesab*|vadesiz|tevdiat"));
}

std::optional<Currency> currencyOfValue(std::string_view cell)
{
    constexpr std::size_t kMostBytes = 24;
    if (cell.size() > kMostBytes)
        return std::nullopt;
    const std::string word = wordOf(cell);
    for (const auto& [code, words] : kCurrencyWords)
        if (isOneOf(word, words))
            return known(code);
    return word.size() == 3 ? known(upperCase(word)) : std::nullopt;
}

std::optional<Currency> currencyInText(std::string_view text)
{
    const auto isLetter = [](char c) { return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || (c & 0x80) != 0; };
    for (std::size_t at = 0; at < text.size();) {
        std::size_t end = at;
        while (end < text.size() && isLetter(text[end]))
            ++end;
        const std::string word(text.substr(at, end - at));
        if (word == "TL" || isOneOf(word, kCommonCodes)
            || (word.size() == 3 && isOneOf(upperCase(word), "USD|EUR|GBP|CHF")))
            return currencyOfValue(word);
        at = end + 1;
    }
    for (const std::string_view symbol : {"\xE2\x82\xBA", "\xE2\x82\xAC", "\xC2\xA3", "$"})
        if (text.find(symbol) != std::string_view::npos)
            return currencyOfValue(symbol);
    // "Euro" is also part of company names, so a word counts only beside a word for an account.
    const std::string words = folded(text);
    if (!mentions(words, "hesab*|hesap*|vadesiz|account|konto"))
        return std::nullopt;
    for (const auto& [code, names] : kCurrencyWords)
        for (std::string_view left = names; !left.empty();) {
            const std::string name(left.substr(0, left.find('|')));
            left.remove_prefix(std::min(left.size(), name.size() + 1));
            if (mentions(words,
                         name + " hesab*|" + name + " hesap*|" + name + " account|" + name + " konto|vadesiz " + name))
                return known(code);
        }
    return std::nullopt;
}

std::optional<TotalLabel> totalLabelOf(std::string_view cell, bool isDatedRow)
{
    constexpr std::size_t kMostBytes = 48, kMostDatedBytes = 20;
    if (cell.size() > (isDatedRow ? kMostDatedBytes : kMostBytes) || (isDatedRow && hasDigit(cell)))
        return std::nullopt;
    const std::string label = folded(cell);
    // A dated row may be a payment to a company named Total.
    if (isDatedRow
            ? !isOneOf(label, "toplam|genel toplam|ara toplam|gun toplami|gunluk toplam|gun sonu toplami|grand total|"
                              "subtotal|daily total|summe|gesamtsumme|zwischensumme|tagessumme")
            : !mentions(label, "toplam*|total*|subtotal|sum|*summe*|gesamt*"))
        return std::nullopt;
    if (mentions(label, "satis*|iade*|iptal*|alacak*|borc*|giris*|cikis*|adet|adedi|sayi*|komisyon*|net|sale*|refund*|"
                        "debit*|credit*|count|fee*|soll|haben|anzahl"))
        return TotalLabel::Partial;
    return mentions(label, "genel|grand|gesamt*") ? TotalLabel::Grand : TotalLabel::Plain;
}

bool isBalanceLabel(std::string_view cell)
{
    constexpr std::size_t kMostBytes = 64;
    if (cell.size() > kMostBytes)
        return false;
    const std::string label = folded(cell);
    return mentions(label, "bakiye*|*saldo*|balance|kontostand")
           && mentions(label,
                       "devreden bakiye*|devir bakiye*|onceki bakiye|acilis bakiye*|kapanis bakiye*|basi bakiye*|"
                       "sonu bakiye*|anfangssaldo|endsaldo|saldovortrag|kontostand|opening balance|"
                       "closing balance|beginning balance|balance carried forward|"
                       "balance brought forward|saldo inicial|saldo final");
}

bool mentionsCarryOver(std::string_view cell)
{
    return mentions(folded(cell), "devir|devreden|ubertrag|brought forward|carried forward");
}

bool namesTotal(std::string_view label)
{
    return mentions(folded(label), "toplam*|adet|adedi|islem sayisi|kayit sayisi|bakiye*|total*|subtotal|sum|count|"
                                   "balance|*summe*|gesamt*|anzahl|*saldo*|*kontostand*|solde");
}

} // namespace tekil::reconciliation
