// The Reconciliation page: settlement files and their import, payouts and clearing. Cases are in the inbox.
#pragma once

#include "ui/toolkit/db/session.h"
#include "ui/toolkit/lists/tabbed_page.h"

namespace tekil::ui::reconciliation {

class ClearingPanel;
class FilesPanel;
class ImportPanel;
class PayoutsPanel;
class ProfilesPanel;

class ReconciliationPage : public TabbedPage {
    Q_OBJECT
public:
    explicit ReconciliationPage(Session* session);

    enum class Tab : std::uint8_t {
        Files,
        Payouts,
        Clearing,
        Profiles,
        Import
    }; // Import only while there is something to import
    void showTab(Tab tab);
    Tab tab() const;

    QString id() const override;
    QString word() const override;
    Icon icon() const override { return Icon::Reconciliation; }
    void showFiltered(const QString& filter) override; // "tab:files", "tab:clearing" or "import"
    void open(const QString& recordId) override; // "payout/ID", "file/12", "profile/my-bank"
    bool finds() const override { return true; }
    void find(const QString& text, std::function<void(const FindAnswer&)> then) override;
    std::optional<PageJob> job() const override;
    void stopJob() override;
    bool takesFiles() const override { return true; }
    FileOffer offerFor(const QStringList& paths) const override;
    void takeFiles(const QStringList& paths) override;
    void chooseFiles() override;

    PayoutsPanel* payouts() const { return m_payouts; }
    ClearingPanel* clearing() const { return m_clearing; }
    FilesPanel* files() const { return m_files; }
    ProfilesPanel* profiles() const { return m_profiles; }
    ImportPanel* imports() const { return m_import; }

protected:
    void showEvent(QShowEvent* event) override;

private:
    void showImportButton();
    void showImport();
    static FindHit hitOf(const Row& row);
    void retranslate() override;

    Session* m_session;
    quint64 m_find = 0;
    Button* m_toImport;
    PayoutsPanel* m_payouts;
    ClearingPanel* m_clearing;
    FilesPanel* m_files;
    ProfilesPanel* m_profiles;
    ImportPanel* m_import;
    bool m_resumed = false;
};

} // namespace tekil::ui::reconciliation
