#include "ui/records/days/account_picker.h"

#include "sql_console.h"
#include "ui/records/days/account_names.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/db/problem.h"
#include "ui/toolkit/widgets/inputs/controls.h"
#include "ui/toolkit/widgets/theme/theme.h"

#include <QAbstractItemView>
#include <QCompleter>
#include <QJsonDocument>
#include <QKeyEvent>
#include <QStandardItemModel>
#include <QTimer>

#include <algorithm>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

QString scopeCode(AccountPicker::Scope scope)
{
    switch (scope) {
    case AccountPicker::Scope::All: return u"all"_s;
    case AccountPicker::Scope::Holders: return u"holders"_s;
    case AccountPicker::Scope::Journal: return u"journal"_s;
    }
    return {};
}

QJsonObject journalLineOf(const Row& row)
{
    const QString purpose = row.text("purpose");
    if (purpose == u"general")
        return {{u"accountId"_s, qint64{row.int64("account_id")}}};
    QJsonObject line{{u"purpose"_s, purpose}};
    if (!row.isNull("owner"))
        line[purpose == u"collection" ? u"merchant"_s : u"provider"_s] = row.text("owner");
    return line;
}

} // namespace

AccountPicker::AccountPicker(Session* session, Scope scope)
    : m_session(session), m_scope(scope), m_completer(new QCompleter(this)), m_list(new QStandardItemModel(this)),
      m_pause(new QTimer(this)), m_button(new IconButton(Icon::ChevronDown, tr("Show accounts"), this))
{
    setPlaceholderText(tr("Code, number or name"));
    setAccessibleDescription(tr("Type a code, a number or a name, or press Down for the list."));
    setMaxLength(300);
    setFixedHeight(px(28));
    setTextMargins(0, 0, px(24), 0);
    m_button->setFocusPolicy(Qt::NoFocus);
    m_button->setCursor(Qt::ArrowCursor);
    m_completer->setModel(m_list);
    m_completer->setCompletionMode(QCompleter::PopupCompletion); // its prefix stays empty, so no row is preselected
    m_completer->setMaxVisibleItems(12);
    m_completer->setWrapAround(false); // Down must not deselect the only row
    m_completer->setWidget(this);
    m_pause->setSingleShot(true);
    m_pause->setInterval(200);
    connect(m_pause, &QTimer::timeout, this, &AccountPicker::search);
    connect(m_button, &IconButton::clicked, this, [this] {
        setFocus(Qt::PopupFocusReason);
        search();
    });
    connect(this, &QLineEdit::textEdited, this, [this] {
        m_session->cancel(m_lookup);
        m_completer->popup()->setCurrentIndex({});
        drop();
        m_pause->start();
    });
    connect(m_completer, qOverload<const QModelIndex&>(&QCompleter::activated), this, [this](const QModelIndex& at) {
        if (at.isValid() && at.row() < m_offered.size())
            take(m_offered.at(at.row()));
    });
}

void AccountPicker::setCurrency(const QString& currency)
{
    if (std::exchange(m_currency, currency) != currency && !m_account.isEmpty())
        choose(m_account);
}

void AccountPicker::choose(const QJsonObject& wanted)
{
    const QJsonObject named = wanted; // it may be m_account
    clear();
    drop();
    if (!named.isEmpty())
        ask({}, named);
}

QJsonObject AccountPicker::account() const
{
    return m_account;
}

qint64 AccountPicker::number() const
{
    return m_number;
}

void AccountPicker::keyPressEvent(QKeyEvent* event)
{
    const bool isListed = m_completer->popup()->isVisible();
    const int key = event->key();
    if (isListed && (key == Qt::Key_Return || key == Qt::Key_Enter || key == Qt::Key_Escape))
        event->ignore(); // the list takes it, and the form does not
    else if (!isListed && key == Qt::Key_Down)
        search();
    else
        QLineEdit::keyPressEvent(event);
}

void AccountPicker::resizeEvent(QResizeEvent* event)
{
    QLineEdit::resizeEvent(event);
    m_button->setFixedSize(px(24), px(24));
    m_button->move(width() - px(26), (height() - px(24)) / 2);
}

void AccountPicker::search()
{
    m_pause->stop();
    ask(m_account.isEmpty() ? text().trimmed() : QString(), {});
}

void AccountPicker::ask(const QString& typed, const QJsonObject& wanted)
{
    const auto given = [](const QString& text) { return text.isNull() ? u""_s : text; };
    const Query query = statement(
        sql::console::ledger::accountChoices,
        {{u":scope"_s, scopeCode(m_scope)},
         {u":currency"_s, given(m_currency)},
         {u":typed"_s, given(typed)},
         {u":wanted"_s, QString::fromUtf8(QJsonDocument(wanted).toJson(QJsonDocument::Compact))},
         {u":titles"_s, accountTitlesJson()}});
    m_session->cancel(m_lookup);
    m_lookup = m_session->ask(Lane::Inspector, {query}, this, [this, wanted](const Answer& got) {
        const Rows rows = got.error ? Rows() : got.rows.front();
        if (wanted.isEmpty())
            offer(rows, got.error ? problemOf(*got.error).what : tr("No account matches."));
        else if (rows.size() == 1)
            take(rows.front());
        else if (!rows.isEmpty())
            setText(accountTitle(rows.front().text("class_name")));
    });
}

void AccountPicker::offer(const Rows& rows, const QString& emptyText)
{
    m_offered = rows;
    m_list->clear();
    for (const Row& row : rows)
        m_list->appendRow(new QStandardItem(labelOf(row)));
    if (rows.isEmpty()) {
        m_list->appendRow(new QStandardItem(emptyText));
        m_list->item(0)->setEnabled(false);
    }
    if (!isVisible())
        return;
    const int wide = std::min(m_completer->popup()->sizeHintForColumn(0) + px(32), px(640));
    m_completer->complete(QRect(0, 0, std::max(width(), wide), height()));
    if (rows.size() == 1) // Enter selects it
        m_completer->popup()->setCurrentIndex(m_completer->completionModel()->index(0, 0));
}

void AccountPicker::take(const Row& row)
{
    m_pause->stop();
    m_account = journalLineOf(row);
    m_number = row.int64Or("account_id", 0);
    setText(labelOf(row));
    setToolTip(text().toHtmlEscaped());
    setCursorPosition(0);
    Q_EMIT accountChanged();
}

void AccountPicker::drop()
{
    m_account = {};
    m_number = 0;
    setToolTip({});
    Q_EMIT accountChanged();
}

// "2000 · No. 101 · C-20418". A system account has its class's name, and a number only once it exists.
QString AccountPicker::labelOf(const Row& row) const
{
    const QString owner = row.text("owner").simplified(), purpose = row.text("purpose");
    const QString title = accountTitle(row.text("class_name"));
    QStringList parts{row.text("code"),
                      row.isNull("account_id") ? QString() : tr("No. %1").arg(row.asText("account_id")),
                      purpose == u"general" && !owner.isEmpty() ? owner : QString(title + u' ' + owner).trimmed(),
                      m_scope == Scope::All ? row.text("currency") : QString()};
    parts.removeAll(QString());
    return parts.join(u" · "_s);
}

} // namespace tekil::ui
