#include "ui/shell/setup/setup_form.h"

#include "core/base/currency.h"
#include "ui/toolkit/widgets/inputs/browse_button.h"
#include "ui/toolkit/widgets/text/amount_reading.h"
#include "ui/toolkit/widgets/text/language_change.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QComboBox>
#include <QJsonArray>
#include <QLineEdit>
#include <QRegularExpression>
#include <QScrollArea>
#include <QTimer>

#include <algorithm>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;
using enum SetupField::Type;

namespace {

constexpr int kMostDecimals = 4;

// In the notation of the window. An amount has its currency's decimals checked later.
QJsonValue numberOf(const QString& typed, int decimals, QString& problem)
{
    using Kind = AmountReading::Kind;
    const AmountReading reading = readAmount(typed, decimals, formatter().language());
    if (reading.kind != Kind::Read && reading.kind != Kind::Zero) {
        problem
            = reading.kind == Kind::TooLarge ? SetupForm::tr("This value is too large.")
              : decimals == 0
                  ? SetupForm::tr("Enter a whole number.")
                  : SetupForm::tr("Enter a number such as %1.").arg(typedAmount(125'050, 2, formatter().language()));
        return {};
    }
    if (decimals == 0)
        return qint64(reading.minor);
    static const QRegularExpression zeros(u"\\.?0+$"_s);
    return typedAmount(reading.minor, decimals, Language::English).remove(zeros);
}

QJsonValue statusesOf(const QString& typed, QString& problem)
{
    static const QRegularExpression separators(u"[,;\\s]+"_s);
    QJsonArray statuses;
    for (const QString& part : typed.split(separators, Qt::SkipEmptyParts)) {
        bool isNumber = false;
        statuses << part.toInt(&isNumber);
        if (!isNumber)
            problem = setupProblemText({{u"problem"_s, u"statuses"_s}});
    }
    return statuses;
}

// Selects the largest unit that divides the duration, and returns the duration in it.
QString fillUnits(QComboBox* box, std::int64_t ms)
{
    std::int64_t count = -1;
    for (const DurationUnit& unit : durationUnits()) {
        box->addItem(unit.name, qint64(unit.ms));
        if (count < 0 && ms % unit.ms == 0) {
            count = ms / unit.ms;
            box->setCurrentIndex(box->count() - 1);
        }
    }
    return QString::number(count);
}

// Focuses a field, and scrolls to it once its note has been laid out.
void reveal(QWidget* input)
{
    input->setFocus();
    QTimer::singleShot(0, input, [input] {
        for (QWidget* parent = input; parent; parent = parent->parentWidget())
            if (auto* area = qobject_cast<QScrollArea*>(parent))
                area->ensureWidgetVisible(input->parentWidget());
    });
}

} // namespace

SetupForm::SetupForm(const QStringList& ids, const QJsonObject& initial, QWidget* parent)
    : QWidget(parent), m_initial(initial)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(px(12));
    column->setAlignment(Qt::AlignTop);
    for (const QString& id : ids)
        add(id);
    retranslate();
    onLanguageChange(this, [this] { retranslate(); });
}

void SetupForm::add(const QString& id)
{
    Entry entry{id, setupField(id)};
    entry.isOptional = entry.field.isOptional;
    const QJsonValue initial = m_initial[id];
    const auto onEdit = [this, id] {
        showHint(*find(id));
        Q_EMIT edited(id);
    };
    if (entry.field.type == Flag) {
        auto* box = new QCheckBox;
        box->setChecked(initial.toBool());
        connect(box, &QCheckBox::toggled, this, onEdit);
        entry.input = box;
    } else if (entry.field.type == Choice) {
        auto* box = new QComboBox;
        box->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
        connect(box, &QComboBox::currentIndexChanged, this, onEdit);
        entry.input = box;
    } else {
        const QString shown = setupValueText(id, initial);
        auto* line = new QLineEdit(shown == u"–"_s ? QString() : shown);
        line->setFixedHeight(px(32));
        // A secret that is typed only once stays visible, as a generated one is, so that a typo is noticed.
        line->setEchoMode(entry.field.type == Password && !entry.isOptional ? QLineEdit::Password : QLineEdit::Normal);
        if (entry.field.type == Duration) {
            entry.unit = new QComboBox;
            line->setText(fillUnits(entry.unit, initial.toInteger()));
            connect(entry.unit, &QComboBox::currentIndexChanged, this, onEdit);
        }
        connect(line, &QLineEdit::textChanged, this, onEdit);
        entry.input = line;
    }
    entry.input->setObjectName(id);
    entry.row = new FormRow({}, entry.input);
    if (entry.unit)
        entry.row->setBeside(entry.unit);
    if (entry.field.type == File) {
        entry.row->setBeside(browseButton(static_cast<QLineEdit*>(entry.input), entry.field.label));
        entry.input->setMinimumWidth(360);
    }
    if (entry.field.type == Flag)
        entry.row->findChild<Label*>()->hide(); // the box has its own label
    layout()->addWidget(entry.row);
    m_entries << entry;
    if (entry.field.type == Choice)
        setChoices(id, fixedChoices(id));
}

void SetupForm::setChoices(const QString& id, const QStringList& codes)
{
    const Entry* entry = find(id);
    if (!entry)
        return;
    auto* box = static_cast<QComboBox*>(entry->input);
    const QSignalBlocker quiet(box);
    const QString initial = m_initial[id].toString();
    QStringList all = codes;
    if (initial.isEmpty() || entry->isOptional)
        all.prepend(QString());
    if (!all.contains(initial))
        all << initial;
    box->clear();
    for (const QString& code : all)
        box->addItem(choiceText(id, code), code);
    box->setCurrentIndex(static_cast<int>(all.indexOf(initial)));
}

void SetupForm::setShown(const QString& id, bool shown)
{
    find(id)->row->setVisible(shown);
}

void SetupForm::setHint(const QString& id, const QString& hint)
{
    find(id)->hint = hint;
    showHint(*find(id));
}

void SetupForm::setOptional(const QString& id, bool isOptional)
{
    find(id)->isOptional = isOptional;
}

void SetupForm::showHint(const Entry& entry)
{
    entry.row->setNote(FieldNote::Kind::Plain, entry.hint.value_or(entry.field.hint));
}

QJsonValue SetupForm::valueOf(const Entry& entry, QString& problem)
{
    const SetupField::Type type = entry.field.type;
    if (type == Flag)
        return static_cast<QCheckBox*>(entry.input)->isChecked();
    QString text = type == Choice ? static_cast<QComboBox*>(entry.input)->currentData().toString()
                                  : static_cast<QLineEdit*>(entry.input)->text();
    if (type != Password)
        text = text.trimmed();
    if (type == Statuses)
        return statusesOf(text, problem);
    if (text.isEmpty()) {
        if (!entry.isOptional)
            problem = type == Choice ? tr("Select a value.") : tr("Enter a value.");
        return {};
    }
    // These limits apply to every currency, so no exponent can decide whether "5.000" is five or five thousand.
    if (const QString meant = readAmount(text, 2, formatter().language()).meant;
        QStringList{u"limit"_s, u"approveAbove"_s, u"dailyLimit"_s}.contains(entry.id) && !meant.isEmpty()) {
        problem = tr("Did you mean %1?").arg(meant) + u' ' + tr("For three decimals, add a zero at the end.");
        return {};
    }
    if (type == Whole || type == Decimal)
        return numberOf(text, type == Whole ? 0 : kMostDecimals, problem);
    if (type != Duration)
        return text;
    constexpr qint64 kLargest = 1'000'000'000; // no overflow in any unit; the database has the real bounds
    return std::min(numberOf(text, 0, problem).toInteger(), kLargest) * entry.unit->currentData().toLongLong();
}

std::optional<QJsonObject> SetupForm::read()
{
    QJsonObject values;
    QWidget* firstWrong = nullptr;
    for (const Entry& entry : std::as_const(m_entries)) {
        if (!entry.row->isVisibleTo(this))
            continue;
        QString problem;
        values[entry.id] = valueOf(entry, problem);
        showHint(entry);
        if (!problem.isEmpty()) {
            entry.row->setNote(FieldNote::Kind::Wrong, problem);
            firstWrong = firstWrong ? firstWrong : entry.input;
        }
    }
    if (!firstWrong)
        return values;
    reveal(firstWrong);
    return std::nullopt;
}

// Reads the typed text again, because "5.000" passes as a decimal but is no amount in a currency with two decimals.
std::optional<std::int64_t> SetupForm::minorUnits(const QString& id, const QString& currency)
{
    const int exponent = Currency::fromCode(currency.toStdString())->exponent();
    const QString typed = static_cast<QLineEdit*>(find(id)->input)->text();
    const AmountReading reading = readAmount(typed, exponent, formatter().language());
    if (reading.kind == AmountReading::Kind::Read)
        return reading.minor;
    QString problem = reading.kind == AmountReading::Kind::Zero ? tr("Enter an amount above zero.")
                      : exponent == 0                           ? tr("%1 has no decimals.").arg(currency)
                                                                : tr("%1 has %2 decimals.").arg(currency).arg(exponent);
    if (!reading.meant.isEmpty())
        problem += u' ' + tr("Did you mean %1?").arg(reading.meant);
    markWrong(id, problem);
    return std::nullopt;
}

bool SetupForm::markWrong(const QString& id, const QString& problem)
{
    const Entry* entry = find(id);
    if (!entry || !entry->row->isVisibleTo(this))
        return false;
    entry->row->setNote(FieldNote::Kind::Wrong, problem);
    reveal(entry->input);
    return true;
}

QString SetupForm::problemAt(const QString& id) const
{
    for (const Entry& entry : m_entries)
        if (entry.id == id && entry.row->note()->kind() == FieldNote::Kind::Wrong)
            return entry.row->note()->text();
    return {};
}

void SetupForm::focusFirst()
{
    if (!m_entries.isEmpty())
        m_entries.front().input->setFocus();
}

SetupForm::Entry* SetupForm::find(const QString& id)
{
    const auto found = std::ranges::find(m_entries, id, &Entry::id);
    return found == m_entries.end() ? nullptr : &*found;
}

void SetupForm::retranslate()
{
    for (Entry& entry : m_entries) {
        entry.field = setupField(entry.id);
        entry.row->setLabel(entry.field.label);
        showHint(entry);
        if (auto* box = qobject_cast<QCheckBox*>(entry.input))
            box->setText(entry.field.label);
        if (auto* box = qobject_cast<QComboBox*>(entry.input))
            for (int i = 0; i < box->count(); ++i)
                box->setItemText(i, choiceText(entry.id, box->itemData(i).toString()));
        if (entry.unit)
            entry.unit->setAccessibleName(tr("%1: unit").arg(entry.field.label));
    }
}

} // namespace tekil::ui
