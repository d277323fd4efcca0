// The port between rows and the one table: whoever has records implements it, RecordTable shows them.
#pragma once

#include "ui/toolkit/widgets/theme/state_shape.h"

#include <QAbstractTableModel>
#include <QMetaType>
#include <QVector>

#include <cstdint>
#include <optional>

namespace tekil::ui {

// What a column holds. The raw value's type in brackets; an invalid QVariant is absence and shows as "–".
enum class ColumnKind : std::uint8_t {
    Text,        // [QString] elided at the end
    Id,          // [QString] Hack, the last eight characters
    Key,         // [QString] Hack, elided in the middle
    Money,       // [Amount] right
    Currency,    // [QString] in its own narrow column beside the money
    State,       // [Shape] shape and word, or [StateWord]
    Reservation, // [Shape]
    Age,         // [qint64, µs since 1970 of the beginning] two units up to now()
    Time,        // [qint64, µs since 1970]
    Person,      // [QString]
    Number,      // [qint64] right
};

// A state whose word is not the shape's own: "Proved" beside the tick of Completed.
struct StateWord {
    Shape shape = Shape::Processing;
    QString word;
    QString code; // that machines know it by
    friend bool operator==(const StateWord&, const StateWord&) = default;
};
Shape shapeIn(const QVariant& raw); // of a state's cell

struct Amount {
    std::int64_t minor = 0;
    int exponent = 2;
    QString currency;
    friend bool operator==(const Amount&, const Amount&) = default;
};

struct Column {
    QString id;    // stable: sorting, saved widths and export know the column by it
    QString title; // translated
    ColumnKind kind = ColumnKind::Text;
    int width = 96;          // px at 96 dpi
    bool frozen = false;     // frozen columns stand first
    bool sortable = false;   // the server offers this sort
    bool hideable = true;    // false for what names the record
    int dropOrder = 0;       // 0 never; else the highest goes first when the page is narrow
    bool secondary = false;  // in ink2: facts that are read after the first ones
    bool whole = false;      // words that are figures, as an account's number: never cut
    bool showsMilliseconds = true; // of today's times
    const char* field = nullptr;   // the statement's column, if its name is not the id

    // Each returns a changed copy, for declarations.
    Column from(const char* statementColumn) const;
    Column required() const; // not hideable
    Column pinned() const; // frozen and required
    Column withSort() const;
    Column uncut() const;
    Column inSeconds() const;
    Column dropped(int order) const;
    Column quiet(int order = 0) const; // secondary, and dropped in that order
};

Column currencyColumn();

// In a list of groups, a heading is bold, and the rows beneath it are indented.
enum class RowRank : std::uint8_t { Plain, Heading, Nested };

enum RecordRole : int {
    RawRole = Qt::UserRole + 1, // the typed value
    RecordIdRole,               // QString
    PendingRole,                // bool: a request waits for this record
    AttentionRole,              // bool: the row's id stands in ink
};

// Whether rows can be trusted to be what was asked for.
struct RecordStatus {
    enum class Kind : std::uint8_t { Ready, Loading, Failed };
    Kind kind = Kind::Ready;
    QString what;     // Failed: what happened, one sentence
    QString whatToDo; // Failed: what still holds and what to do
    QString code;     // Failed: SQLSTATE or the like, to be copied
};

// An estimated total is shown with "~".
struct RecordTotal {
    std::int64_t count = 0;
    bool exact = false;
};

class RecordModel : public QAbstractTableModel {
    Q_OBJECT
public:
    using QAbstractTableModel::QAbstractTableModel;

    virtual const QVector<Column>& columns() const = 0;
    virtual QString recordId(int row) const = 0;
    virtual QVariant raw(int row, int column) const = 0;
    virtual bool isPending(int) const { return false; }
    virtual RowRank rank(int) const { return RowRank::Plain; }
    virtual int rowOf(const QString& id) const; // -1 when it is not in the window

    virtual RecordStatus status() const { return {}; }
    virtual std::optional<RecordTotal> total() const { return std::nullopt; }
    virtual void reload() {} // asks again after a failure

    // The live head: rows that arrived while the reader was scrolled away are counted, and shown on request.
    virtual int heldBack() const { return 0; }
    virtual void showHeldBack() {}
    virtual void setFollowing(bool) {} // true while the reader is at the top
    virtual bool atHead() const { return true; } // false: rows were dropped before the first one
    virtual bool canFetchHead() const { return false; }
    virtual void fetchHead() {}

    // Ages count up to here; the shell moves it once a second while data is current.
    void setNow(std::int64_t us);
    std::int64_t now() const { return m_nowUs; }

    int columnOf(const QString& columnId) const; // -1
    QString sheetText(int row, int column) const; // for sheets: whole ids, full times, no grouping
    QString machineText(int row, int column) const; // for CSV: no language, ISO 8601 UTC, decimal point

    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

Q_SIGNALS:
    void statusChanged();
    void totalChanged();
    void heldBackChanged(int count);

private:
    QString display(int row, int column) const;
    QString accessible(int row, int column) const;

    std::int64_t m_nowUs = 0;
};

QString machineTextOf(const QVariant& value, ColumnKind kind); // as RecordModel::machineText
bool isRightAligned(ColumnKind kind);
// Half a number is another number: the column is as wide as its widest cell.
bool isFigure(const Column& column);

// Where a list has no rows because nothing was read, a count would be a lie: words to say instead. Else empty.
QString notReadWords(const RecordModel& model);

// Rows as text. A cell of words that a sheet would read as a formula is led by an apostrophe.
QString tsvOf(const RecordModel& model, const QVector<int>& rows, const QVector<int>& columns);
QString csvOf(const RecordModel& model, const QVector<int>& rows, const QVector<int>& columns);

} // namespace tekil::ui

Q_DECLARE_METATYPE(tekil::ui::Amount)
Q_DECLARE_METATYPE(tekil::ui::StateWord)
