// Requests as entries of three lines: what and how much, about what, by whom and how long it is open.
#pragma once

#include "ui/records/actions/action_record.h"

#include <QAbstractListModel>
#include <QListView>

namespace tekil::ui::actions {

class RequestListModel : public QAbstractListModel {
    Q_OBJECT
public:
    using QAbstractListModel::QAbstractListModel;

    // Merged by id, so that selection and place stay.
    void setRequests(const QVector<RequestHead>& requests);
    const RequestHead* at(int row) const;
    int rowOf(const QString& id) const;
    void setNow(std::int64_t serverNowUs);
    std::int64_t now() const { return m_nowUs; }

    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;

private:
    QVector<RequestHead> m_requests;
    std::int64_t m_nowUs = 0;
};

class RequestList : public QListView {
    Q_OBJECT
public:
    explicit RequestList(QWidget* parent = nullptr);
    void setRequests(RequestListModel* model);

protected:
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override; // J and N, K and Shift+N as in tables
};

} // namespace tekil::ui::actions
