#include "gui/qt/controls/flow_layout.h"

#include <algorithm>
#include <iterator>

namespace orrery::gui {
namespace {

int height_of_item(const QLayoutItem& item, int width) {
  return item.hasHeightForWidth() ? item.heightForWidth(width) : item.sizeHint().height();
}

struct Place {
  QLayoutItem* item;
  int left;
  int width;
};

}  // namespace

Flow::Flow(QWidget* parent, int across, int down) : QLayout(parent), across_(across), down_(down) {
  setContentsMargins(0, 0, 0, 0);
}

Flow::~Flow() {
  for (const QLayoutItem* item : items_) delete item;
}

QLayoutItem* Flow::itemAt(int index) const {
  return index >= 0 && index < count() ? items_[static_cast<std::size_t>(index)] : nullptr;
}

QLayoutItem* Flow::takeAt(int index) {
  QLayoutItem* taken = itemAt(index);
  if (taken != nullptr) items_.erase(items_.begin() + index);
  return taken;
}

std::vector<QLayoutItem*> Flow::shown() const {
  std::vector<QLayoutItem*> out;
  std::ranges::copy_if(items_, std::back_inserter(out),
                       [](const QLayoutItem* item) { return !item->isEmpty(); });
  return out;
}

QSize Flow::sizeHint() const {
  QSize out(0, 0);
  for (const QLayoutItem* item : shown()) {
    const QSize size = item->sizeHint();
    out = QSize(out.width() + size.width() + (out.width() > 0 ? across_ : 0),
                std::max(out.height(), size.height()));
  }
  return out;
}

QSize Flow::minimumSize() const {
  QSize out(0, 0);
  for (const QLayoutItem* item : shown()) out = out.expandedTo(item->minimumSize());
  return out;
}

void Flow::setGeometry(const QRect& area) {
  QLayout::setGeometry(area);
  arrange(area, true);
}

// Gives the height of all lines.
int Flow::arrange(const QRect& area, bool moves) const {
  const int end = area.left() + area.width();
  const std::vector<QLayoutItem*> items = shown();
  const int needed = sizeHint().width();
  const int widgets = std::max(1, needed - across_ * (static_cast<int>(items.size()) - 1));
  const int spare = stretched_ ? std::max(0, area.width() - needed) : 0;
  int top = area.top();
  std::vector<Place> line;
  const auto end_line = [&] {
    int height = 0;
    for (const Place& one : line) height = std::max(height, height_of_item(*one.item, one.width));
    for (const Place& one : line) {
      if (moves) one.item->setGeometry(QRect(one.left, top, one.width, height));
    }
    line.clear();
    top += height + down_;
  };
  int left = area.left();
  for (QLayoutItem* item : items) {
    const int wished = item->sizeHint().width();
    int width = std::min(area.width(), wished + spare * wished / widgets);
    if (!line.empty() && left + width > end) {
      end_line();
      left = area.left();
    }
    // The last item takes the rounding remainder.
    if (spare > 0 && item == items.back()) width = end - left;
    line.push_back({item, left, width});
    left += width + across_;
  }
  end_line();
  return top - down_ - area.top();
}

}  // namespace orrery::gui
