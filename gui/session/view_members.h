// ViewMembers decides which member a view of one member shows: the chosen one, else the one that it showed before a
// step, else the one that the headline is about.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

#include "gui/scene/base/scene.h"
#include "gui/scene/views/view_registry.h"

namespace orrery::gui {

class Controller;

using HeldMembers = std::optional<std::array<std::uint32_t, 2>>;  // by MemberTopic

class ViewMembers {
 public:
  explicit ViewMembers(const Controller& host) : host_(host) {}

  std::uint32_t member_for(scene::MemberTopic topic) const;
  // The web app passes its own selection.
  std::uint32_t member_for(scene::MemberTopic topic, const scene::Ref& selected,
                           std::uint32_t pinned) const;
  // The member that the headline is about, if a view that shows `shown` misses that; otherwise 0.
  std::uint32_t offered_member(scene::MemberTopic topic, std::uint32_t shown) const;
  // If the headline is about another member than this view shows, the view offers that member and marks nothing.
  void offer_member(scene::Scene& scene, std::string_view view) const;

  // Whether a step led here, so that each view keeps its member and its framing (gui/scene/base/framing.h).
  bool holds_views() const { return held_members_.has_value(); }
  // The members that the views show now.
  HeldMembers shown() const;
  void hold(HeldMembers members) { held_members_ = members; }

 private:
  const Controller& host_;
  HeldMembers held_members_;
};

}  // namespace orrery::gui
