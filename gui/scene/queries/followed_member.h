// Decides which member each of the debugger's single-member views shows. A view follows the steps that
// touch its subject, unless the user has pinned a member or selected one of its items. Stores and
// watchers are followed separately, because every member has a store but often only one has watchers.
#pragma once

#include <cstdint>

#include "gui/scene/base/picture.h"
#include "sim/world.h"

namespace orrery::scene {

enum class MemberTopic : std::uint8_t {
  Other,  // the view does not follow the steps
  Store,
  Watchers,
};

struct MemberChoice {
  std::uint32_t default_member = 1;  // shown if nothing else speaks for a member
  std::uint32_t pinned = 0;          // 0 if none
  Ref selected = {};
};

class MemberFollower {
 public:
  // Notes which members the steps between the two worlds touched. Of several, `default_member` is preferred.
  void follow(const sim::World& before, const sim::World& now, std::uint32_t default_member);
  // Notes the step that the headline describes. If it is a member's work on its store, or a request to it or its
  // response, the store views show that member, even though a read changes nothing.
  void follow_action(const sim::Action& action);

  std::uint32_t member_for(MemberTopic topic, const sim::World& world,
                           const MemberChoice& choice) const;

 private:
  // The members last touched; 0 if none.
  std::uint32_t store_ = 0;
  std::uint32_t watchers_ = 0;
};

}  // namespace orrery::scene
