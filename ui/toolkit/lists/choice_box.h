// A drop-down list of a filter's values, led by "All".
#pragma once

#include "ui/toolkit/db/connection.h"

#include <QComboBox>

namespace tekil::ui {

class ChoiceBox : public QComboBox {
    Q_OBJECT
public:
    explicit ChoiceBox(QWidget* parent = nullptr);

    static Query namesQuery(); // the merchants, providers and currencies of the database
    void addNames(const Rows& names, const QString& field); // those of its rows that are not listed yet

    QString value() const { return currentData().toString(); } // empty for all
    void setValue(const QString& value); // one that is not listed is offered until another is set

private:
    QString m_unlisted;
};

} // namespace tekil::ui
