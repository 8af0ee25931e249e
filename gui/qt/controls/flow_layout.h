// Flow: widgets in a line that goes on in the next one where the room ends.
//   used by: StartPage    uses: Qt Widgets
//   ideas:   nothing is cut, whatever the size of window and text. Where one line holds everything it may be stretched
//            to the whole width, each widget by its share.
#pragma once

#include <vector>

#include <QLayout>

namespace orrery::gui {

class Flow : public QLayout {
 public:
  // Between two widgets, and between two lines. units: pixels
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
  // The widest one: what is narrower is broken into lines.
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
