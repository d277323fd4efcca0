// The fields that one kind of request adds to RequestDialog. Their values go into the evidence.
#pragma once

#include <QJsonObject>
#include <QWidget>

#include <optional>

namespace tekil::ui::actions {

class RequestFields : public QWidget {
    Q_OBJECT
public:
    RequestFields();

    // Nothing while a field is missing or wrong.
    virtual std::optional<QJsonObject> members() const = 0;
    virtual void setMembers(const QJsonObject& /*members*/) {} // of a request that is edited
    virtual QString objectId() const { return {}; } // if the form names its object
    // Sets the labels, and the notes about what is typed.
    virtual void updateTexts() = 0;

Q_SIGNALS:
    void changed();
};

} // namespace tekil::ui::actions
