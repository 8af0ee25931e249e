// Turns a sentence's evidence into the views that it needs and the member that each of them shows. The debugger, the
// web app and the figures all ask here. gui/scene/base/evidence_marks.h marks the items in the pictures.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "gui/scene/base/picture.h"
#include "narration/evidence.h"

namespace orrery::scene {

// Every member has a store, but often only one has watchers.
enum class MemberTopic : std::uint8_t { Store, Watchers };

// What the user has chosen, which takes precedence over the evidence.
struct MemberChoice {
  std::uint32_t pinned = 0;  // 0 if none
  Ref selected = {};
};

// The member that a view of one member shows.
std::uint32_t member_for(MemberTopic topic, const narration::Evidence& evidence,
                         const sim::World& world, const MemberChoice& choice = {});
// The member to show if no sentence and no choice speaks for one: one with watchers, else the leader.
std::uint32_t default_member(const sim::World& world);

// The one of `shown` that the sentence is most about; empty if there is none.
std::string_view subject_view(const narration::Evidence& evidence,
                              std::span<const std::string> shown);

struct NeededView {
  std::string_view name;
  // Most steps name an entry, a key or a watcher. A view that came and went for those would never stand still.
  bool is_routine = true;

  friend bool operator==(const NeededView&, const NeededView&) = default;
};

// Some views draw only the latest few entries or keys of another view's subject.
enum class PartialViews : std::uint8_t { Count, DoNotCount };

// The views that draw what `shown` does not, the most telling first.
std::vector<NeededView> missing_views(const narration::Evidence& evidence,
                                      std::span<const std::string> shown, PartialViews partial);

}  // namespace orrery::scene
