#include "gui/qt/panels/inspector_model.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

void InspectorModel::show(InspectorNode root) {
  beginResetModel();
  root_ = std::move(root);
  flatten();
  endResetModel();
}

// Breadth first, so that a node's children are contiguous.
void InspectorModel::flatten() {
  spots_.assign(1, Spot{.node = &root_});
  for (std::size_t at = 0; at < spots_.size(); ++at) {
    const InspectorNode* node = spots_[at].node;
    spots_[at].first_child = spots_.size();
    int row = 0;
    for (const InspectorNode& child : node->children) {
      spots_.push_back({.node = &child, .parent = at, .row = row++});
    }
  }
}

const InspectorModel::Spot& InspectorModel::spot(const QModelIndex& index) const {
  return spots_[index.isValid() ? static_cast<std::size_t>(index.internalId()) : 0];
}

QModelIndex InspectorModel::index(int row, int column, const QModelIndex& parent) const {
  if (row < 0 || column < 0 || column >= ColumnEnd || row >= rowCount(parent)) return {};
  const std::size_t child = spot(parent).first_child + static_cast<std::size_t>(row);
  return createIndex(row, column, static_cast<quintptr>(child));
}

QModelIndex InspectorModel::parent(const QModelIndex& child) const {
  if (!child.isValid()) return {};
  const std::size_t up = spot(child).parent;
  return up == 0 ? QModelIndex() : createIndex(spots_[up].row, 0, static_cast<quintptr>(up));
}

int InspectorModel::rowCount(const QModelIndex& parent) const {
  if (spots_.empty() || parent.column() > 0) return 0;
  return static_cast<int>(spot(parent).node->children.size());
}

int InspectorModel::columnCount(const QModelIndex&) const {
  return ColumnEnd;
}

QVariant InspectorModel::data(const QModelIndex& index, int role) const {
  if (!index.isValid()) return {};
  const InspectorNode& node = *spot(index).node;
  if (role == Qt::BackgroundRole && node.change != ItemChange::Same) {
    return theme_->color(tint(node.change));
  }
  if (role == Qt::ForegroundRole) {
    return theme_->color(index.column() == Value ? Color::Text : Color::Muted);
  }
  if (role == Qt::FontRole) return theme_->font(Face::Label);
  if (role == Qt::ToolTipRole) return QString(q(node.name) + u": "_s + q(node.value));
  if (role != Qt::DisplayRole) return {};
  if (index.column() == Value) return q(node.value);
  return node.change == ItemChange::Same ? q(node.name)
                                         : QString(q(glyph(node.change)) + u" "_s + q(node.name));
}

}  // namespace orrery::gui
