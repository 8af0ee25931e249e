#include "gui/session/selection.h"

#include <algorithm>

#include "gui/scene/queries/inspect.h"

namespace orrery::gui {
namespace {

constexpr std::size_t kSelectionHistory = 200;

}  // namespace

bool Selection::select(const scene::Ref& ref) {
  const bool unpins = ref == scene::Ref() && pinned_member_ != 0;
  if (item_ == ref && !unpins) return false;
  if (ref.kind != scene::Ref::Kind::Nothing) {
    if (history_.size() == kSelectionHistory) history_.erase(history_.begin());
    history_.resize(std::min(history_end_, history_.size()));
    history_.push_back(ref);
    history_end_ = history_.size();
  }
  show(ref);
  return true;
}

bool Selection::move(int by, const sim::World& world) {
  const bool is_left = by < 0 && item_.kind == scene::Ref::Kind::Nothing;
  std::size_t at = is_left ? history_end_ + 1 : history_end_;
  while (by < 0 ? at > 1 : at < history_.size()) {
    at = by < 0 ? at - 1 : at + 1;
    const scene::Ref& ref = history_[at - 1];
    if (ref == item_ || !scene::is_there(world, ref)) continue;
    history_end_ = at;
    show(ref);
    return true;
  }
  return false;
}

void Selection::show(const scene::Ref& ref) {
  item_ = ref;
  // Selecting a message keeps the chosen member; clearing the selection clears it.
  if (ref.kind != scene::Ref::Kind::Message &&
      (ref.member != 0 || ref.kind == scene::Ref::Kind::Nothing)) {
    member_ = ref.member;
  }
  if (ref.kind == scene::Ref::Kind::Member || ref == scene::Ref()) pinned_member_ = ref.member;
}

}  // namespace orrery::gui
