#include "gui/qt/panels/checks_model.h"

#include <algorithm>
#include <utility>

#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

// A state always has a symbol, never only a color.
struct LightSign {
  const char* sign;
  Color color;
};

LightSign sign_of(CheckLight::State state) {
  switch (state) {
    case CheckLight::State::Holds: return {"\u2713", Color::Good};
    case CheckLight::State::Broken: return {"\u2717", Color::Bad};
    case CheckLight::State::Healed: return {"!", Color::Warn};
    case CheckLight::State::Unknown: break;
  }
  return {"?", Color::Muted};
}

// Violated invariants come first, then those that were violated earlier.
std::vector<CheckLight> worst_first(std::vector<CheckLight> lights) {
  const auto rank = [](const CheckLight& light) {
    if (light.state == CheckLight::State::Broken) return 0;
    return light.state == CheckLight::State::Healed ? 1 : 2;
  };
  std::ranges::stable_sort(lights, {}, rank);
  return lights;
}

QString words_of(const CheckLight& light) {
  const QString since = light.since ? phrase(" (first at step %1)").arg(*light.since) : QString();
  if (light.state == CheckLight::State::Broken) {
    return q(light.name) + u": "_s + q(light.sentence) + since;
  }
  if (light.state == CheckLight::State::Healed) {
    return q(light.name) + phrase(": holds again, but was violated") + since + u": "_s +
           q(light.sentence);
  }
  if (light.state == CheckLight::State::Unknown && !light.sentence.empty()) {
    return q(light.name) + u": "_s + q(light.sentence);
  }
  return q(light.name);
}

}  // namespace

ChecksModel::ChecksModel(const Session* session, const Theme* theme, QObject* parent)
    : QAbstractTableModel(parent),
      session_(session),
      theme_(theme),
      lights_(worst_first(session->checks())) {}

bool ChecksModel::rebuild() {
  std::vector<CheckLight> lights = worst_first(session_->checks());
  if (lights == lights_) return false;
  beginResetModel();
  lights_ = std::move(lights);
  endResetModel();
  return true;
}

const CheckLight* ChecksModel::light_at(const QModelIndex& index) const {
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
  const CheckLight& light = lights_[static_cast<std::size_t>(index.row())];
  if (role == StateRole) return static_cast<int>(light.state);
  if (role == Qt::ToolTipRole) {
    const QString meaning = light.invariant.empty()
                                ? q(light.meaning)
                                : QString(q(light.invariant) + u": "_s + q(light.meaning));
    return light.sentence.empty() ? meaning : QString(meaning + u"\n"_s + q(light.sentence));
  }
  if (role == Qt::ForegroundRole) {
    return index.column() == Light || light.state == CheckLight::State::Broken
               ? QVariant(theme_->color(sign_of(light.state).color))
               : QVariant();
  }
  if (role != Qt::DisplayRole) return {};
  if (index.column() == Light) return q(sign_of(light.state).sign);
  return words_of(light);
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
