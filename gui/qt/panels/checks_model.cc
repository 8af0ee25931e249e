#include "gui/qt/panels/checks_model.h"

#include <algorithm>
#include <utility>

#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

// A state always has a symbol, never only a color.
struct StatusSymbol {
  const char* sign;
  Color color;
};

StatusSymbol sign_of(CheckStatus::State state) {
  switch (state) {
    case CheckStatus::State::Holds: return {"\u2713", Color::Good};
    case CheckStatus::State::Broken: return {"\u2717", Color::Bad};
    case CheckStatus::State::Healed: return {"!", Color::Warn};
    case CheckStatus::State::Unknown: break;
  }
  return {"?", Color::Muted};
}

// Violated invariants come first, then those that were violated earlier.
std::vector<CheckStatus> worst_first(std::vector<CheckStatus> lights) {
  const auto rank = [](const CheckStatus& status) {
    if (status.state == CheckStatus::State::Broken) return 0;
    return status.state == CheckStatus::State::Healed ? 1 : 2;
  };
  std::ranges::stable_sort(lights, {}, rank);
  return lights;
}

QString describe_check(const CheckStatus& status) {
  const QString since = status.since ? phrase(" (first at step %1)").arg(*status.since) : QString();
  if (status.state == CheckStatus::State::Broken) {
    return q(status.name) + u": "_s + q(status.sentence) + since;
  }
  if (status.state == CheckStatus::State::Healed) {
    return q(status.name) + phrase(": holds again, but was violated") + since + u": "_s +
           q(status.sentence);
  }
  if (status.state == CheckStatus::State::Unknown && !status.sentence.empty()) {
    return q(status.name) + u": "_s + q(status.sentence);
  }
  return q(status.name);
}

}  // namespace

ChecksModel::ChecksModel(const Session* session, const Theme* theme, QObject* parent)
    : QAbstractTableModel(parent),
      session_(session),
      theme_(theme),
      lights_(worst_first(session->checks())) {}

bool ChecksModel::rebuild() {
  std::vector<CheckStatus> lights = worst_first(session_->checks());
  if (lights == lights_) return false;
  beginResetModel();
  lights_ = std::move(lights);
  endResetModel();
  return true;
}

const CheckStatus* ChecksModel::status_at(const QModelIndex& index) const {
  const auto row = static_cast<std::size_t>(index.row());
  return row < lights_.size() ? &lights_[row] : nullptr;
}

int ChecksModel::rowCount(const QModelIndex& parent) const {
  return parent.isValid() ? 0 : static_cast<int>(lights_.size()) + 1;
}

int ChecksModel::columnCount(const QModelIndex& parent) const {
  return parent.isValid() ? 0 : ColumnEnd;
}

QVariant ChecksModel::data(const QModelIndex& index, int role) const {
  if (!index.isValid()) return {};
  if (role == Qt::FontRole) return theme_->font(Face::Label);
  if (index.row() == static_cast<int>(lights_.size())) return own_data(index.column(), role);
  const CheckStatus& status = lights_[static_cast<std::size_t>(index.row())];
  if (role == StateRole) return static_cast<int>(status.state);
  if (role == Qt::ToolTipRole) {
    const QString meaning = status.invariant.empty()
                                ? q(status.meaning)
                                : QString(q(status.invariant) + u": "_s + q(status.meaning));
    return status.sentence.empty() ? meaning : QString(meaning + u"\n"_s + q(status.sentence));
  }
  if (role == Qt::ForegroundRole) {
    return index.column() == Status || status.state == CheckStatus::State::Broken
               ? QVariant(theme_->color(sign_of(status.state).color))
               : QVariant();
  }
  if (role != Qt::DisplayRole) return {};
  if (index.column() == Status) return q(sign_of(status.state).sign);
  return describe_check(status);
}

QVariant ChecksModel::own_data(int column, int role) const {
  if (role == Qt::ForegroundRole) return theme_->color(Color::Muted);
  if (role == Qt::DisplayRole && column == Invariant) return phrase("Add an invariant\u2026");
  if (role == Qt::ToolTipRole) {
    return phrase("A condition that must hold after every step.");
  }
  return {};
}

}  // namespace orrery::gui
