#include "gui/qt/dock/folded_panels.h"

#include <utility>

#include "gui/qt/controls/flow_layout.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

FoldedPanels::FoldedPanels(const Theme* theme, std::function<void(const QString&)> open,
                           QWidget* parent)
    : QWidget(parent), theme_(theme), open_(std::move(open)) {
  auto* row = new Flow(this, 6, 4);
  auto* label = new Label(theme, Face::Label, Color::Muted, this);
  label->setText(phrase("Empty, so folded:"));
  row->addWidget(label);
  hide();
}

void FoldedPanels::show_chips(const std::vector<Chip>& chips, const QRect& area) {
  if (std::exchange(chips_, chips) != chips) {
    discard_all(buttons_);
    for (const Chip& chip : chips) {
      auto* button = new Button(theme_, Button::Kind::Chip, Icon::None, chip.title, this);
      button->set_compact(true);
      button->setObjectName(chip.panel + u"-chip"_s);
      button->setToolTip(
          phrase("Open this panel. It opens by itself when it has something to show."));
      connect(button, &QAbstractButton::clicked, this, [this, chip] { open_(chip.panel); });
      layout()->addWidget(button);
      button->show();
      buttons_.push_back(button);
    }
  }
  setVisible(!chips.empty());
  const QRect inner = area.adjusted(12, 0, -12, -5);
  const int height = layout()->heightForWidth(inner.width());
  setGeometry(inner.left(), inner.bottom() + 1 - height, inner.width(), height);
}

}  // namespace orrery::gui
