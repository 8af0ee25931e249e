#include "gui/session/view_members.h"

#include "gui/session/controller.h"
#include "gui/session/explainer.h"

namespace orrery::gui {

std::uint32_t ViewMembers::member_for(scene::MemberTopic topic) const {
  return member_for(topic, host_.selected(), host_.pinned_member());
}

HeldMembers ViewMembers::shown() const {
  return std::array{member_for(scene::MemberTopic::Store),
                    member_for(scene::MemberTopic::Watchers)};
}

std::uint32_t ViewMembers::member_for(scene::MemberTopic topic, const scene::Ref& selected,
                                      std::uint32_t pinned) const {
  scene::MemberChoice choice{pinned, selected};
  if (pinned == 0 && held_members_)
    choice.pinned = held_members_->at(static_cast<std::size_t>(topic));
  if (host_.explainer().overrides_selection()) choice = {};
  return scene::member_for(topic, host_.narrator().cursor_narration().evidence, host_.world(),
                           choice);
}

std::uint32_t ViewMembers::offered_member(scene::MemberTopic topic, std::uint32_t shown) const {
  const CursorNarration& headline = host_.narrator().cursor_narration();
  const narration::Evidence& evidence = headline.evidence;
  if (headline.telling.sentence.rank == narration::Rank::Quiet || shown == evidence.compared_with)
    return 0;
  const std::uint32_t wanted = scene::member_for(topic, evidence, host_.world());
  // A view that the headline says nothing about has a default member, which is no better than the shown one.
  const bool is_subject =
      wanted == evidence.subject || (topic == scene::MemberTopic::Watchers &&
                                     evidence.names(narration::NamedItem::Kind::Watcher));
  return is_subject && wanted != shown ? wanted : 0;
}

void ViewMembers::offer_member(scene::Scene& scene, std::string_view view) const {
  const scene::PictureRow* row = scene::find_picture_row(view);
  if (row == nullptr || !row->of_one || view == kSideBySidePanel ||
      !host_.world().config().program.empty())
    return;
  scene.offered_member = offered_member(row->topic, scene.member);
  if (scene.offered_member == 0) return;
  scene.evidence.compared_with = 0;
  // A permission check belongs to the request, and is the same on every member.
  std::erase_if(scene.evidence.items, [](const narration::NamedItem& one) {
    return one.kind != narration::NamedItem::Kind::Permission;
  });
}

}  // namespace orrery::gui
