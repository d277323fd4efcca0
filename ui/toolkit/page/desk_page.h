// What a room of the console brings into the window: a page, an inspector beside it, and what can be found in it.
#pragma once

#include "ui/toolkit/widgets/panels/message_band.h"
#include "ui/toolkit/widgets/tables/record_model.h"
#include "ui/toolkit/widgets/theme/icons.h"

#include <QWidget>

#include <functional>
#include <optional>

namespace tekil::ui {

class DeskPage;
class Session;

// A record that the find field shows; its words are made by the page.
struct FindHit {
    QString id; // for DeskPage::open
    Shape shape = Shape::Processing;
    Icon icon = Icon::None; // in the shape's place, where the record has no state
    QString title;  // "Invoice 45982"
    QString amount; // "1,000.00 TRY"
    QString detail; // "shop · key shop-45982 · 14:07:09"
    QString by;     // what matched: "operation", "invoice", "key"
    QString pageId = {}; // that opens it; by default the one that found it
};

struct FindAnswer {
    QVector<FindHit> hits;
    QString problem; // why nothing could be looked up; empty where the answer stands
};

// Something has come to its end that this person waits for, whatever page is open.
struct News {
    QString id; // of the record, for DeskPage::open
    MessageBand::Kind kind = MessageBand::Kind::Quiet;
    QString sentence, whatToDo;
};

// What would become of files that are held over the window.
struct FileOffer {
    bool isTaken = false;
    QString words; // "Drop to import 2 files", or why not; empty where nobody takes files
};

// Work that a page has begun and that goes on whatever page is open.
struct PageJob {
    QString words;
    int percent = -1; // how far is not known
};

// Where a reader is on a page: what it is narrowed to, and which record is open.
struct PagePlace {
    QString filter, record;
    friend bool operator==(const PagePlace&, const PagePlace&) = default;
};

class DeskPage : public QWidget {
    Q_OBJECT
public:
    explicit DeskPage(QWidget* parent = nullptr);

    virtual QString id() const = 0;
    virtual QString word() const = 0; // in the rail, or on its tab
    virtual Icon icon() const { return Icon::None; }
    virtual bool hasTab() const { return true; } // false: its tab shows only while it is open; see badgeChanged

    virtual QWidget* inspector() { return nullptr; } // the window owns it; null: the page has the whole width
    bool showsInspector() const { return m_showsInspector; } // the last inspectorWanted(); false at first
    virtual QStringList statusParts() const = 0; // "26 of ~2,418 payments", "1 selected: 1,000.00 TRY"
    virtual void focusContent() = 0;
    virtual void refreshNow() = 0;
    virtual void focusFilter() {}
    virtual void showColumns() {}
    virtual void showFiltered(const QString& /*filter*/) {} // as if it were typed in
    virtual bool clearFilter() { return false; } // by Esc; false where there is none to clear
    virtual PagePlace place() const { return {}; }
    virtual void goTo(const PagePlace& place) // back to where place() was
    {
        if (!place.record.isEmpty())
            open(place.record);
    }
    virtual int badge() const { return 0; } // work that waits for this person here
    virtual void tick() {} // once a second: ages go on
    virtual std::optional<PageJob> job() const { return {}; }
    virtual void stopJob() {}

    // Only of a page that finds(). `then` comes on the GUI thread, once, unless a later find() replaced it.
    virtual bool finds() const { return false; }
    virtual void find(const QString& /*text*/, std::function<void(const FindAnswer&)> /*then*/) {}
    virtual void open(const QString& /*recordId*/) {}

    // Only of a page that takesFiles(): dropped anywhere on the window, or chosen with Ctrl+O.
    virtual bool takesFiles() const { return false; }
    virtual FileOffer offerFor(const QStringList& /*paths*/) const { return {}; }
    virtual void takeFiles(const QStringList& /*paths*/) {}
    virtual void chooseFiles() {}

Q_SIGNALS:
    void statusChanged();
    void badgeChanged();
    void windowOpened(QWidget* window); // a record in a window of its own: it hides while the person is locked out
    void inspectorWanted(bool shown); // a record was selected or opened; or none is, or its inspector was closed
    void listWanted(const QString& pageId, const QString& filter); // another page's list, narrowed
    void newsCame(const tekil::ui::News& news);
    void recordWanted(const QString& pageId, const QString& recordId); // a record on its own page

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    bool m_showsInspector = false;
};

// Makes one page of a session; the window owns it.
using MakePage = std::function<DeskPage*(Session*)>;

template <typename Page>
MakePage pageMaker()
{
    return [](Session* session) { return new Page(session); };
}

} // namespace tekil::ui
