// ChecksModel has one row with a status light per invariant, and a last row for adding the user's own.
#pragma once

#include <QAbstractTableModel>

#include "gui/qt/session/session.h"

namespace orrery::gui {

class ChecksModel : public QAbstractTableModel {
 public:
  enum Column : std::uint8_t { Status, Invariant, ColumnEnd };
  // A custom role that holds a CheckStatus::State as a number. It is invalid in the last row.
  enum Role : std::uint16_t { StateRole = Qt::UserRole + 1 };

  ChecksModel(const Session* session, const Theme* theme, QObject* parent);

  int rowCount(const QModelIndex& parent) const override;
  int columnCount(const QModelIndex& parent) const override;
  QVariant data(const QModelIndex& index, int role) const override;

  // False = nothing has changed.
  bool rebuild();

  // Returns null for the last row, which adds an invariant.
  const CheckStatus* status_at(const QModelIndex& index) const;

 private:
  QVariant own_data(int column, int role) const;

  const Session* session_;
  const Theme* theme_;
  std::vector<CheckStatus> lights_;
};

}  // namespace orrery::gui
