#include "gui/qt/panels/wrapping_delegate.h"

#include <QHeaderView>
#include <QPainter>
#include <QTextLayout>

#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/text_layout_cache.h"

namespace orrery::gui {
namespace {

constexpr double kWrappedLinePitch = 15;

}  // namespace

WrappingDelegate::WrappingDelegate(const Theme* theme, double height, QTreeView* tree)
    : RowDelegate(theme, height, tree), tree_(tree), first_line_height_(height) {
  connect(tree->header(), &QHeaderView::sectionResized, this,
          [this] { Q_EMIT sizeHintChanged({}); });
}

QStringList WrappingDelegate::lines_of(const QModelIndex& index) const {
  const QString text = index.data().toString();
  if (text.isEmpty() || tree_->uniformRowHeights()) return {text};
  const bool spans = tree_->isFirstColumnSpanned(index.row(), index.parent());
  const int cell = spans ? tree_->viewport()->width() - tree_->indentation()
                         : tree_->columnWidth(index.column());
  const int width = cell - 2 * kTextMargin;
  const auto font = index.data(Qt::FontRole).value<QFont>();
  if (width <= 0 || TextLayoutCache::shared().width(font, text) <= width) return {text};
  QTextOption option;
  option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
  QTextLayout layout(text, font);
  layout.setTextOption(option);
  layout.beginLayout();
  QStringList out;
  for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
    line.setLineWidth(width);
    out << text.mid(line.textStart(), line.textLength()).trimmed();
  }
  layout.endLayout();
  return out;
}

QSize WrappingDelegate::sizeHint(const QStyleOptionViewItem& /*option*/,
                                 const QModelIndex& index) const {
  const auto more_lines = static_cast<double>(lines_of(index).size() - 1);
  return {0, whole(theme(), first_line_height_ + more_lines * kWrappedLinePitch)};
}

void WrappingDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option,
                             const QModelIndex& index) const {
  QStyleOptionViewItem row = option;
  initStyleOption(&row, index);
  QRectF at = row.rect.adjusted(kTextMargin, 0, -kTextMargin, 0);
  at.setHeight(whole(theme(), first_line_height_));
  painter->save();
  painter->setFont(row.font);
  painter->setPen(row.palette.color(QPalette::Text));
  for (const QString& line : lines_of(index)) {
    TextLayoutCache::shared().draw(*painter, at, row.displayAlignment, row.textElideMode, line);
    at.translate(0, scaled(theme(), kWrappedLinePitch));
  }
  painter->restore();
}

}  // namespace orrery::gui
