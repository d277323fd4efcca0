#include "ui/records/actions/provider_evidence.h"

#include "core/base/currency.h"
#include "ui/widgets/text/format.h"

#include <QCoreApplication>
#include <QJsonArray>

namespace tekil::ui::actions {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(ProviderEvidence)
};

QString sentenceOf(const QJsonObject& item)
{
    const QString reference = item.value(u"providerReference"_s).toString(u"–"_s);
    const QString code = item.value(u"code"_s).toString();
    if (code == u"pending"_s)
        return Text::tr("The provider reported it as pending (reference %1).").arg(reference);
    if (code == u"amount_mismatch"_s)
        return Text::tr("The provider reported a different amount (reference %1).").arg(reference);
    if (!code.isEmpty())
        return Text::tr("The provider's response could not be posted (reference %1).").arg(reference);
    return Text::tr("%1, line %2, lists %3 (reference %4).")
        .arg(item.value(u"file"_s).toString(), formatter().count(item.value(u"physicalLine"_s).toInteger()),
             moneyIn(item), reference);
}

} // namespace

QStringList evidenceLines(const QJsonObject& source)
{
    QStringList lines;
    const QJsonArray items = source.value(u"providerEvidence"_s).toArray();
    for (const QJsonValue item : items)
        lines << sentenceOf(item.toObject());
    return lines;
}

QString moneyIn(const QJsonObject& source)
{
    const QString code = source.value(u"currency"_s).toString();
    const auto currency = Currency::fromCode(code.toStdString());
    return formatter().money(source.value(u"amountMinor"_s).toInteger(), currency ? currency->exponent() : 0, code);
}

} // namespace tekil::ui::actions
