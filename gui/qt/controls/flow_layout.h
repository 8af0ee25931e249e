// Provides a layout that wraps widgets onto further lines, so that nothing is clipped at any window or text size. If
// everything fits on one line, the widgets can stretch in proportion to fill it.
#pragma once

#include <vector>

#include <QLayout>

namespace orrery::gui {

class Flow : public QLayout {
 public:
  // `across` is the gap between widgets, and `down` the gap between lines.
  // units: pixels
  Flow(QWidget* parent, int across, int down);
  ~Flow() override;

  void set_stretched(bool stretched) { stretched_ = stretched; }

  void addItem(QLayoutItem* item) override { items_.push_back(item); }
  int count() const override { return static_cast<int>(items_.size()); }
  QLayoutItem* itemAt(int index) const override;
  QLayoutItem* takeAt(int index) override;
  Qt::Orientations expandingDirections() const override { return {}; }
  bool hasHeightForWidth() const override { return true; }
  int heightForWidth(int width) const override { return arrange(QRect(0, 0, width, 0), false); }
  QSize sizeHint() const override;
  // The size of the widest child, since everything else can wrap.
  QSize minimumSize() const override;
  void setGeometry(const QRect& area) override;

 private:
  std::vector<QLayoutItem*> shown() const;
  int arrange(const QRect& area, bool moves) const;

  std::vector<QLayoutItem*> items_;
  int across_;
  int down_;
  bool stretched_ = false;
};

}  // namespace orrery::gui
