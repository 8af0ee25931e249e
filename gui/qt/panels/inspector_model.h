// InspectorModel adapts the inspector's tree to Qt's tree view, with a gutter that marks changes.
#pragma once

#include <memory>

#include <QAbstractItemModel>

#include "gui/qt/paint/theme.h"
#include "gui/scene/queries/inspect.h"

namespace orrery::gui {

class InspectorModel : public QAbstractItemModel {
 public:
  enum Column : std::uint8_t { Name, Value, ColumnEnd };

  InspectorModel(const Theme* theme, QObject* parent) : QAbstractItemModel(parent), theme_(theme) {}

  void show(InspectorNode root);
  const InspectorNode& root() const { return root_; }
  const InspectorNode& node_at(const QModelIndex& index) const { return *spot(index).node; }

  QModelIndex index(int row, int column, const QModelIndex& parent) const override;
  QModelIndex parent(const QModelIndex& child) const override;
  int rowCount(const QModelIndex& parent) const override;
  int columnCount(const QModelIndex& parent) const override;
  QVariant data(const QModelIndex& index, int role) const override;

 private:
  // A node's parent and row. Nodes are kept in a flat list, so that a model index can refer to one by number.
  struct Spot {
    const InspectorNode* node = nullptr;
    std::size_t parent = 0;
    int row = 0;
    std::size_t first_child = 0;  // in spots_; children stand together
  };
  void flatten();
  const Spot& spot(const QModelIndex& index) const;

  const Theme* theme_;
  InspectorNode root_;
  std::vector<Spot> spots_;  // [0] = the root, which is not shown as a row of its own
};

}  // namespace orrery::gui
