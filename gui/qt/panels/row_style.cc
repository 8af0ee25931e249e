#include "gui/qt/panels/row_style.h"

#include <QHeaderView>
#include <QPainter>

#include "gui/qt/controls/background_widget.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/text_layout_cache.h"

namespace orrery::gui {

QSize RowDelegate::sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const {
  const QSize text_size = QStyledItemDelegate::sizeHint(option, index);
  return {text_size.width(), std::max(text_size.height(), whole(*theme_, height_))};
}

// Single-line text needs no layout of its own.
void RowDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option,
                        const QModelIndex& index) const {
  QStyleOptionViewItem row = option;
  initStyleOption(&row, index);
  const QRect at = row.rect.adjusted(kTextMargin, 0, -kTextMargin, 0);
  const QStyleOptionViewItem::ViewItemFeatures text_features =
      QStyleOptionViewItem::WrapText | QStyleOptionViewItem::HasDisplay;
  const bool has_more = (row.features | text_features) != text_features;
  const bool wraps = (row.features & QStyleOptionViewItem::WrapText) != 0 &&
                     (row.text.contains(u'\n') ||
                      TextLayoutCache::shared().width(row.font, row.text) > at.width());
  if (has_more || wraps) return QStyledItemDelegate::paint(painter, option, index);
  painter->save();
  painter->setFont(row.font);
  painter->setPen(row.palette.color(QPalette::Text));
  TextLayoutCache::shared().draw(*painter, at, row.displayAlignment, row.textElideMode, row.text);
  painter->restore();
}

void RowDelegate::initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const {
  QStyledItemDelegate::initStyleOption(option, index);
  option->state &= ~QStyle::State_HasFocus;
  option->backgroundBrush = Qt::NoBrush;
}

RowTree::RowTree(const Theme* theme, QWidget* parent) : QTreeView(parent), theme_(theme) {
  make_calm(*this, theme);
  setHeaderHidden(true);
  setUniformRowHeights(true);
}

void RowTree::drawRow(QPainter* painter, const QStyleOptionViewItem& option,
                      const QModelIndex& index) const {
  const bool is_chosen = selectionModel()->isSelected(index);
  const QVariant ground = index.siblingAtColumn(0).data(Qt::BackgroundRole);
  if (is_chosen || ground.isValid()) {
    painter->save();
    paint_box(*painter, QRectF(option.rect).adjusted(4.5, 1.5, -4.5, -1.5), 5,
              is_chosen ? theme_->color(Color::SelectedTint) : ground.value<QColor>(),
              is_chosen ? QPen(theme_->color(Color::Accent), 1) : QPen(Qt::NoPen));
    painter->restore();
  }
  QTreeView::drawRow(painter, option, index);
}

void make_calm(QAbstractItemView& view, const Theme* theme) {
  view.setFrameShape(QFrame::NoFrame);
  view.setSelectionBehavior(QAbstractItemView::SelectRows);
  view.setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
  view.setEditTriggers(QAbstractItemView::NoEditTriggers);
  // A view with its own palette does not reliably follow the application's, so it sets all colors itself.
  const auto restyle = [&view, theme] {
    QPalette colors = theme->palette();
    colors.setColor(QPalette::Highlight, Qt::transparent);
    if (view.palette() != colors) view.setPalette(colors);
  };
  restyle();
  on_events(&view, {QEvent::PaletteChange}, restyle);
}

}  // namespace orrery::gui
