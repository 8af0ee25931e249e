// Selection holds the item that the user has selected, the earlier selections, and the member that they imply.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "gui/scene/base/picture.h"
#include "sim/world.h"

namespace orrery::gui {

// select() and move() return whether they changed the selection.
class Selection {
 public:
  bool select(const scene::Ref& ref);
  // Moves through the history: -1 is the previous selection and 1 the next. Skips items that `world` does not have.
  bool move(int by, const sim::World& world);
  // Keeps the chosen member and the history.
  void drop_item() { item_ = {}; }

  const scene::Ref& item() const { return item_; }
  // The member that was last selected, directly or through one of its items; 0 if none.
  std::uint32_t chosen_member(const sim::World& world) const {
    return member_ <= world.member_count() ? member_ : 0;
  }
  // The member that was itself selected, as opposed to one of its items; 0 if none. select({}) unpins it.
  std::uint32_t pinned_member(const sim::World& world) const {
    return pinned_member_ <= world.member_count() ? pinned_member_ : 0;
  }

 private:
  void show(const scene::Ref& ref);

  scene::Ref item_;
  std::vector<scene::Ref> history_;  // newest last
  std::size_t history_end_ = 0;      // one past the current entry
  std::uint32_t member_ = 0;
  std::uint32_t pinned_member_ = 0;
};

}  // namespace orrery::gui
