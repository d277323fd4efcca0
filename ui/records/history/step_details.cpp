#include "ui/records/history/step_details.h"

#include "ui/records/history/event_words.h"
#include "ui/records/payments/payment_words.h"
#include "ui/toolkit/widgets/panels/facts_list.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QBoxLayout>
#include <QJsonDocument>
#include <QPlainTextEdit>

namespace tekil::ui::history {

using namespace Qt::Literals::StringLiterals;

namespace {

// Lets a label wrap inside a long key or reference, which it would otherwise cut.
QString breakable(const QString& text)
{
    constexpr qsizetype kLongestWord = 24;
    QString result;
    qsizetype run = 0;
    for (const QChar letter : text) {
        run = letter.isSpace() ? 0 : run + 1;
        if (run > kLongestWord && !letter.isLowSurrogate()) {
            result += QChar(0x200B); // a zero-width space
            run = 1;
        }
        result += letter;
    }
    return result;
}

QString rawFields(const payments::KeyEvent& event)
{
    QStringList lines{event.kind};
    for (auto fact = event.facts.begin(); fact != event.facts.end(); ++fact)
        lines << fact.key() + u' ' + fact.value().toVariant().toString();
    return lines.join(u'\n');
}

QVector<Fact> stepFacts(const HistoryStep& step, const payments::Attempt* attempt)
{
    const QString& kind = step.event.kind;
    QVector<Fact> facts{{StepDetails::tr("Time"), formatter().full(step.atUs)}};
    if (step.lastUs > step.atUs)
        facts << Fact{StepDetails::tr("Last time"), formatter().full(step.lastUs)};
    if (kind == u"replay" || kind == u"duplicate" || kind == u"mismatch" || kind == u"refused" || kind == u"refusal")
        facts << Fact{StepDetails::tr("Effect"), StepDetails::tr("None")};
    if (!attempt)
        return facts;
    facts << Fact{StepDetails::tr("Provider"), attempt->provider}
          << Fact{StepDetails::tr("Result"), payments::attemptOutcome(*attempt)};
    if (attempt->endedUs > 0)
        facts << Fact{StepDetails::tr("Duration"), formatter().duration(attempt->endedUs - attempt->startedUs)};
    return facts << Fact{StepDetails::tr("Send deadline"), formatter().timeOfDay(attempt->sendBeforeUs)};
}

} // namespace

QWidget* bodyBlock(const QString& text, const QString& name)
{
    QJsonParseError error{};
    const QJsonDocument json = QJsonDocument::fromJson(text.toUtf8(), &error);
    const bool isObject = error.error == QJsonParseError::NoError && json.isObject();
    auto* view = new QPlainTextEdit(isObject ? QString::fromUtf8(json.toJson()).trimmed()
                                             : QString(text).replace(u'&', u"\n&"_s)); // a form's fields
    view->setReadOnly(true);
    view->setFont(faceFont(Face::Mono));
    view->setAccessibleName(name);
    view->setFrameShape(QFrame::NoFrame);
    view->setTabChangesFocus(true);
    QPalette palette = view->palette();
    palette.setColor(QPalette::Base, palette.color(QPalette::AlternateBase));
    view->setPalette(palette);
    const int lines = std::min(view->document()->blockCount(), 14);
    view->setFixedHeight(lines * QFontMetrics(view->font()).lineSpacing() + px(14));
    return view;
}

StepDetails::StepDetails()
    : m_column(new QVBoxLayout), m_raw(new Label({}, Face::Mono, QFont::Normal, Ink::Second)), m_showRaw(new Button({}))
{
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins(0, 0, 0, 0);
    m_column->setSpacing(px(6));
    whole->addLayout(m_column);
    whole->addWidget(m_showRaw, 0, Qt::AlignLeft);
    whole->addWidget(m_raw);
    m_raw->setWordWrap(true);
    m_raw->setSelectable();
    m_showRaw->setCheckable(true);
    m_showRaw->setWeight(Button::Weight::Quiet);
    connect(m_showRaw, &Button::toggled, m_raw, &QWidget::setVisible);
}

void StepDetails::setStep(const payments::PaymentRecord& record, const HistoryStep* step)
{
    clearLayout(m_column);
    m_showRaw->setText(tr("Show raw fields"));
    m_showRaw->setVisible(step && !step->event.kind.isEmpty());
    m_raw->setVisible(step && m_showRaw->isChecked());
    if (!step)
        return addParagraph(tr("Select an arrow to see what is stored about it."), Face::Second, QFont::Normal,
                            Ink::Third);
    m_raw->setText(breakable(rawFields(step->event)));
    addParagraph(step->text, Face::Body, QFont::Bold, Ink::First);
    if (!step->details.isEmpty())
        addParagraph(step->details, Face::Second, QFont::Normal, Ink::Second);
    const payments::Attempt* attempt = attemptOf(record, step->event);
    auto* facts = new FactsList;
    facts->setFacts(stepFacts(*step, attempt));
    m_column->addWidget(facts);
    if (attempt)
        addBodies(*attempt);
}

void StepDetails::addParagraph(const QString& text, Face face, QFont::Weight weight, Ink ink)
{
    auto* label = new Label(breakable(text), face, weight, ink);
    label->setWordWrap(true);
    m_column->addWidget(label);
}

void StepDetails::addBodies(const payments::Attempt& attempt)
{
    if (attempt.requestBody.isEmpty())
        addParagraph(tr("Your role cannot view request and response bodies."), Face::Second, QFont::Normal,
                     Ink::Second);
    for (const auto& [body, name] :
         {std::pair(attempt.requestBody, tr("Request body")), std::pair(attempt.answerBody, tr("Response body"))}) {
        if (body.isEmpty())
            continue;
        addParagraph(name, Face::Second, QFont::Normal, Ink::Third);
        m_column->addWidget(bodyBlock(body, name));
    }
}

} // namespace tekil::ui::history
