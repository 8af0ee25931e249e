// Styles the lists and trees in panels, with no grid, padded rows and a rounded selection highlight. A model chooses
// only which row is emphasized (BackgroundRole of its first column) and its font.
#pragma once

#include <QStyledItemDelegate>
#include <QTreeView>

#include "gui/qt/paint/theme.h"

namespace orrery::gui {

class RowDelegate : public QStyledItemDelegate {
 public:
  static constexpr int kTextMargin = 3;  // as Qt's own

  // `height` at a text size of 100 %; a row whose words wrap is higher.
  RowDelegate(const Theme* theme, double height, QObject* parent)
      : QStyledItemDelegate(parent), theme_(theme), height_(height) {}

  QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;
  void paint(QPainter* painter, const QStyleOptionViewItem& option,
             const QModelIndex& index) const override;

 protected:
  void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override;
  const Theme& theme() const { return *theme_; }

 private:
  const Theme* theme_;
  double height_;
};

class RowTree : public QTreeView {
 public:
  RowTree(const Theme* theme, QWidget* parent);

 protected:
  void drawRow(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override;

 private:
  const Theme* theme_;
};

// Removes the frame and grid. Each row paints its own background.
void make_calm(QAbstractItemView& view, const Theme* theme);

}  // namespace orrery::gui
