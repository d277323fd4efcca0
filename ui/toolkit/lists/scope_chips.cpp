// Tab meets the chosen one, arrows the others.
#include "ui/toolkit/lists/scope_chips.h"

#include "ui/toolkit/widgets/inputs/controls.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QButtonGroup>
#include <QHBoxLayout>

namespace tekil::ui {

ScopeChips::ScopeChips(const QVector<std::pair<QString, QString>>& scopes)
{
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(px(16), px(10), px(16), px(10));
    row->setSpacing(px(6));
    auto* only = new QButtonGroup(this);
    for (const auto& [id, label] : scopes) {
        auto* chip = new Chip(label);
        m_ids << id;
        m_labels << label;
        only->addButton(chip);
        row->addWidget(chip);
        m_chips << chip;
        connect(chip, &Chip::clicked, this, [this, id = id] {
            if (m_chosen == id)
                return;
            m_chosen = id;
            Q_EMIT scopeChosen(id);
        });
    }
    row->addStretch(1);
    choose(m_ids.front());
}

Chip* ScopeChips::chip(const QString& id) const
{
    const qsizetype at = m_ids.indexOf(id);
    return at < 0 ? nullptr : m_chips.at(at);
}

void ScopeChips::setWord(const QString& id, const QString& word, int count)
{
    Chip* chip = this->chip(id);
    chip->setText(count < 0 ? word : word + QChar(u' ') + formatter().count(count));
    chip->updateGeometry();
}

void ScopeChips::setCount(const QString& id, int count)
{
    setWord(id, m_labels.at(m_ids.indexOf(id)), count);
}

void ScopeChips::choose(const QString& id)
{
    m_chosen = id;
    auto* only = m_chips.front()->group();
    only->setExclusive(false);
    for (qsizetype i = 0; i < m_ids.size(); ++i)
        m_chips.at(i)->setChecked(m_ids.at(i) == id);
    only->setExclusive(true);
}

} // namespace tekil::ui
