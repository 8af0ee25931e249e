// Translates the focus of a lab part into the selection that the views highlight and keep visible.
#pragma once

#include "course/lab_initial_view.h"
#include "gui/scene/base/picture.h"

namespace orrery::scene {

inline Ref focused_item(const course::LabInitialView& focus) {
  using Kind = Ref::Kind;
  if (focus.member == 0) return {};
  if (focus.entry != 0) return {Kind::Entry, focus.member, focus.entry, {}};
  if (focus.revision != 0) return {Kind::Revision, focus.member, focus.revision, focus.key};
  if (!focus.watcher.empty()) return {Kind::Watcher, focus.member, 0, focus.watcher};
  return {Kind::Member, focus.member, 0, {}};
}

}  // namespace orrery::scene
