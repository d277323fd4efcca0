// The one table of the console: frozen columns, chooser, copies, live head, and what stands there when rows do not.
#pragma once

#include "ui/toolkit/widgets/tables/record_model.h"

#include <QPersistentModelIndex>
#include <QPointer>
#include <QSet>
#include <QStringList>
#include <QTimer>
#include <QWidget>

class QAbstractItemDelegate;
class QMenu;
class QVBoxLayout;

namespace tekil::ui {

class Button;
class ChangeMarks;
struct ColumnNeed;
class MessageBand;
class RecordHeader;
class RecordView;
class TableNotice;

enum class Density : std::uint8_t { Compact, Normal, Wide };

// Three kinds of empty, three texts: nothing has ever been there, nothing matches, all is done.
struct EmptyText {
    enum class Kind : std::uint8_t { NothingYet, NothingMatches, AllDone };
    Kind kind = Kind::NothingYet;
    QString what;   // "No payment matches state:unknown amount>1000."
    QString wayOut; // "Clear the filter to see all." or when the last one was
    QString action; // the button's word, empty for none; emits emptyActionRequested
};

class RecordTable : public QWidget {
    Q_OBJECT
public:
    explicit RecordTable(const QString& accessibleName, QWidget* parent = nullptr);
    ~RecordTable() override;

    void setModel(RecordModel* model); // not owned; once
    RecordModel* model() const { return m_model; }

    // Order, widths and hidden columns are kept in QSettings under this name and a hash of the column ids.
    void setStateKey(const QString& page);
    bool hasStoredState() const;
    void resetColumns();
    // Spare width goes to this column instead of the last one, until the reader sizes a column.
    void setFillingColumn(const QString& columnId) { m_filling = columnId; }
    void setDensity(Density density);
    void showAsCards(QAbstractItemDelegate* delegate, int height); // one column, no header; px at 96 dpi
    void setEmptyText(const EmptyText& text);
    void setSort(const QString& columnId, Qt::SortOrder order); // only shows it; the server sorts
    QString sortColumn() const;
    Qt::SortOrder sortOrder() const;

    QVector<int> selectedRows() const; // from the first on
    QStringList selectedIds() const;   // in the order of the rows
    QString currentId() const;       // empty when there is none
    // False when it is not in the window: nothing else is chosen then, and it is as soon as it comes.
    bool select(const QString& id);
    void clearSelection();
    // What was selected is not in the window, and the reader has chosen nothing since: that is not "nothing".
    bool isSelectionAway() const { return !m_lost.isEmpty() && selectedRows().isEmpty(); }
    bool isColumnShown(const QString& columnId) const;
    void setColumnHidden(const QString& columnId, bool hidden);
    QStringList shownColumns() const; // ids in the order on screen
    QStringList chosenColumns() const; // the reader's choice, whatever there is room for
    QMenu* columnMenu();              // filled anew whenever it opens

    // The pointer has just moved over the rows, so a click may follow: rows should not move until aimEnded().
    bool isAiming() const { return m_aim.isActive(); }

    void copySelection(bool csvWithHeader);
    QMenu* rowMenu(int row, int column); // the context menu of a cell, filled anew
    // "Show new" stands below the rows, unless the caller adds it to a layout of its own.
    Button* newRowsButton() const { return m_newRows; }

    RecordView* mainView() const { return m_main; }
    RecordView* frozenView() const { return m_frozen; }

Q_SIGNALS:
    void sortRequested(const QString& columnId, Qt::SortOrder order);
    void activated(const QString& recordId); // Enter or double click
    void windowWanted(const QString& recordId); // Ctrl+Enter
    void currentChanged(const QString& recordId);
    void selectionChanged(const QStringList& ids);
    void copied(int rows);
    void emptyActionRequested();
    void aimEnded();
    void rowMenuFilled(QMenu* menu, int row, int column); // a receiver may add its own entries

protected:
    bool event(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void makeViews();
    void connectBeforeViews();
    void connectModel();
    void connectHeaders();
    void layoutFrozen();
    void applyColumns();
    void measureRows(int first, int last, int onlyColumn = -1);
    void measureAllRows();
    void fillColumnMenu(QMenu* menu);
    void restoreState();
    void saveState();
    QString settingsKey() const;
    int rowHeight() const;
    ColumnNeed needOf(int column) const;
    bool takesSpare(int column) const;
    void showRowMenu(RecordView* view, const QPoint& at);
    QVector<int> columnsInOrder() const;
    void onHeaderClicked(int column);
    void onHover(int row);
    void onScrolled();
    void updateFollowing();
    void keepPlace();
    void restorePlace();
    void rememberRemoved(int first, int last);
    void reselect(int first, int last);
    void captureIds();
    void restoreIds();
    void showStatus();
    void showHeldBack();

    RecordModel* m_model = nullptr;
    ChangeMarks* m_marks;
    MessageBand* m_failure;
    Button* m_retry;
    RecordView* m_main;
    RecordView* m_frozen;
    TableNotice* m_notice;
    Button* m_newRows;
    QMenu* m_columnMenu = nullptr;
    QMenu* m_rowMenu = nullptr;
    QString m_stateKey, m_filling;
    EmptyText m_empty;
    Density m_density = Density::Normal;
    int m_cardHeight = 0;
    QSet<QString> m_hidden;  // by the reader
    QSet<QString> m_dropped; // for want of room
    QHash<QString, int> m_widths; // by the reader
    QHash<QString, int> m_content; // the width of each column's widest text
    QSet<QString> m_lost; // selected rows that are not in the window and may come back
    QString m_lostCurrent;
    QPersistentModelIndex m_place;
    int m_placeRow = -1;
    int m_placeOffset = 0;
    bool m_keeping = false;
    bool m_laying = false;
    bool m_pointing = false; // from a row until the pointer leaves the table, which includes "Show new"
    QTimer m_save, m_aim;
};

} // namespace tekil::ui
