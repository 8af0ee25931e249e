// FoldedPanels is the row of chips below the dock area's cards, one for each panel that has nothing to show.
#pragma once

#include <functional>
#include <vector>

#include "gui/qt/controls/button.h"

namespace orrery::gui {

class FoldedPanels : public QWidget {
 public:
  struct Chip {
    QString panel;
    QString title;

    friend bool operator==(const Chip&, const Chip&) = default;
  };

  // A click on a chip calls `open` with its panel.
  FoldedPanels(const Theme* theme, std::function<void(const QString&)> open, QWidget* parent);

  // Takes the bottom of `area`, or hides if there are no chips.
  void show_chips(const std::vector<Chip>& chips, const QRect& area);

 private:
  const Theme* theme_;
  std::function<void(const QString&)> open_;
  std::vector<Chip> chips_;
  std::vector<Button*> buttons_;
};

}  // namespace orrery::gui
