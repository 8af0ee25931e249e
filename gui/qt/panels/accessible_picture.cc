#include "gui/qt/panels/accessible_picture.h"

#include <vector>

#include <QAccessibleWidget>

#include "gui/qt/panels/picture_panel.h"

namespace orrery::gui {
namespace {

class AccessibleItem : public QAccessibleInterface {
 public:
  AccessibleItem(PicturePanel* panel, int item) : panel_(panel), item_(item) {}

  bool isValid() const override { return item() != nullptr; }
  QObject* object() const override { return nullptr; }
  QWindow* window() const override { return panel_->window()->windowHandle(); }
  QAccessibleInterface* parent() const override {
    return QAccessible::queryAccessibleInterface(panel_);
  }
  QAccessibleInterface* child(int /*index*/) const override { return nullptr; }
  QAccessibleInterface* childAt(int /*x*/, int /*y*/) const override { return nullptr; }
  int childCount() const override { return 0; }
  int indexOfChild(const QAccessibleInterface* /*child*/) const override { return -1; }

  QString text(QAccessible::Text what) const override {
    const Item* one = item();
    if (one == nullptr) return {};
    if (what == QAccessible::Name) return q(one->name);
    return what == QAccessible::Description ? q(one->command) : QString();
  }
  void setText(QAccessible::Text /*what*/, const QString& /*text*/) override {}

  QRect rect() const override { return isValid() ? panel_->area_on_screen(item_) : QRect(); }

  QAccessible::Role role() const override { return QAccessible::ListItem; }

  QAccessible::State state() const override {
    QAccessible::State out;
    out.focusable = true;
    out.selectable = true;
    out.invalid = !isValid();
    out.focused = out.selected = panel_->focused_item() == item_;
    return out;
  }

 private:
  const Item* item() const {
    const std::vector<Item>& items = panel_->picture().items;
    const auto at = static_cast<std::size_t>(item_);
    return at < items.size() ? &items[at] : nullptr;
  }

  PicturePanel* panel_;
  int item_;
};

class AccessiblePicture : public QAccessibleWidget {
 public:
  explicit AccessiblePicture(PicturePanel* panel)
      : QAccessibleWidget(panel, QAccessible::List), panel_(panel) {}

  ~AccessiblePicture() override {
    for (const QAccessible::Id id : children_) QAccessible::deleteAccessibleInterface(id);
  }

  int childCount() const override { return static_cast<int>(panel_->picture().items.size()); }

  QAccessibleInterface* child(int index) const override {
    if (index < 0 || index >= childCount()) return nullptr;
    while (static_cast<int>(children_.size()) <= index) {
      const int next = static_cast<int>(children_.size());
      children_.push_back(
          QAccessible::registerAccessibleInterface(new AccessibleItem(panel_, next)));
    }
    return QAccessible::accessibleInterface(children_[static_cast<std::size_t>(index)]);
  }

  int indexOfChild(const QAccessibleInterface* child) const override {
    for (std::size_t i = 0; i < children_.size(); ++i) {
      if (QAccessible::accessibleInterface(children_[i]) == child) return static_cast<int>(i);
    }
    return -1;
  }

  QAccessibleInterface* focusChild() const override { return child(panel_->focused_item()); }

 private:
  PicturePanel* panel_;
  mutable std::vector<QAccessible::Id> children_;
};

QAccessibleInterface* make_interface(const QString& /*name*/, QObject* object) {
  auto* panel = qobject_cast<PicturePanel*>(object);
  return panel == nullptr ? nullptr : new AccessiblePicture(panel);
}

}  // namespace

void make_pictures_accessible() {
  QAccessible::installFactory(make_interface);  // Qt keeps it once
}

}  // namespace orrery::gui
