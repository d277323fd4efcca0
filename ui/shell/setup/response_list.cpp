#include "ui/shell/setup/response_list.h"

#include "ui/toolkit/widgets/theme/state_shape.h"

#include <QBoxLayout>
#include <QHeaderView>
#include <QJsonDocument>
#include <QPlainTextEdit>
#include <QScopedValueRollback>
#include <QTimer>
#include <QTreeWidget>

#include <algorithm>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

enum Column : std::uint8_t { Request, Response, Count };

QJsonObject jsonOf(const QString& body)
{
    return QJsonDocument::fromJson(body.toUtf8()).object();
}

QString meaningOf(const MerchantResponse& response)
{
    const QJsonObject json = jsonOf(response.body);
    const QString problem = json[u"type"].toString().section(u'/', -1);
    if (response.isReplay)
        return ResponseList::tr("replayed");
    if (json[u"declineCode"] == u"insufficient_funds"_s)
        return ResponseList::tr("insufficient funds");
    if (response.status == 402 && json[u"status"] != u"Failed"_s) // a refused capture or cancellation changes nothing
        return ResponseList::tr("declined");
    if (const std::optional<Shape> status = statusFromName(json[u"status"].toString()))
        return wordOf(*status);
    if (problem == u"key-in-flight")
        return ResponseList::tr("in progress");
    return problem == u"payload-mismatch" ? ResponseList::tr("other payload") : problem;
}

QString summaryOf(const MerchantResponse& response)
{
    return response.status == 0 ? ResponseList::tr("No response")
                                : u"%1 %2"_s.arg(response.status).arg(meaningOf(response));
}

// The responses with an effect come first, then the refusals, then the replays.
std::pair<bool, int> rankOf(const MerchantResponse& response)
{
    return {response.isReplay, response.status};
}

} // namespace

ResponseList::ResponseList(QWidget* parent) : QWidget(parent), m_rows(new QTreeWidget), m_body(new QPlainTextEdit)
{
    m_rows->setObjectName(u"responses"_s);
    m_rows->setAccessibleName(tr("Responses"));
    m_rows->setHeaderLabels({tr("Request"), tr("Response"), tr("Count")});
    m_rows->headerItem()->setTextAlignment(Count, Qt::AlignRight | Qt::AlignVCenter);
    m_rows->setRootIsDecorated(false);
    m_rows->setAllColumnsShowFocus(true);
    m_rows->header()->setStretchLastSection(false);
    m_rows->header()->setSectionResizeMode(QHeaderView::Stretch);
    m_rows->header()->setSectionResizeMode(Count, QHeaderView::Fixed);
    m_rows->header()->resizeSection(Count, px(56));
    m_rows->setMinimumHeight(px(130));
    m_rows->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_body->setAccessibleName(tr("Body of the selected response"));
    m_body->setReadOnly(true);
    m_body->setTabChangesFocus(true);
    m_body->setFont(faceFont(Face::Mono));
    m_body->setFixedHeight(px(88));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(px(4));
    column->addWidget(m_rows, 1);
    column->addWidget(m_body);
    connect(m_rows, &QTreeWidget::currentItemChanged, this, [this](const QTreeWidgetItem* row) {
        const QString body = row ? row->data(Response, Qt::UserRole).toString() : QString();
        m_body->setPlainText(QString(body).replace(u",\""_s, u", \""_s)); // so that it wraps between members
        if (const QString id = jsonOf(body).value(u"operationId").toString(); !id.isEmpty() && !m_isAdding)
            Q_EMIT paymentChosen(id);
    });
}

void ResponseList::add(const QString& request, const QVector<MerchantResponse>& responses)
{
    const QScopedValueRollback adding(m_isAdding, true);
    QVector<MerchantResponse> ranked = responses;
    std::ranges::stable_sort(ranked, {}, rankOf);
    QHash<QString, QTreeWidgetItem*> folded;
    QTreeWidgetItem* first = nullptr;
    for (const MerchantResponse& response : std::as_const(ranked)) {
        const QString summary = summaryOf(response);
        QTreeWidgetItem*& row = folded[summary];
        if (!row) {
            row = new QTreeWidgetItem(m_rows, {first ? QString() : request, summary});
            row->setData(Request, Qt::AccessibleTextRole, request);
            row->setData(Response, Qt::UserRole, response.body);
            row->setTextAlignment(Count, Qt::AlignRight | Qt::AlignVCenter);
            row->setSizeHint(Request, {0, px(24)});
            first = first ? first : row;
        }
        row->setText(Count, QString::number(row->text(Count).toInt() + 1));
    }
    m_rows->setCurrentItem(first);
    QTimer::singleShot(0, m_rows, &QTreeWidget::scrollToBottom); // the caller may still change the room for it
}

} // namespace tekil::ui
