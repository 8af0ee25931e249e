// WrappingDelegate gives a tree's row as many lines as its text needs. QTreeView's own word wrap does not make rows
// higher. A tree with uniform row heights keeps one line for each row.
#pragma once

#include <QStringList>

#include "gui/qt/panels/row_style.h"

namespace orrery::gui {

class WrappingDelegate : public RowDelegate {
 public:
  WrappingDelegate(const Theme* theme, double height, QTreeView* tree);

  QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;
  void paint(QPainter* painter, const QStyleOptionViewItem& option,
             const QModelIndex& index) const override;
  QStringList lines_of(const QModelIndex& index) const;

 private:
  QTreeView* tree_;
  double first_line_height_;
};

}  // namespace orrery::gui
