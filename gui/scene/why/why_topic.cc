#include "gui/scene/why/why_topic.h"

namespace orrery::scene {

std::optional<explain::WhyTopic> topic_of(const Ref& item) {
  using explain::WhyTopic;
  using Kind = WhyTopic::Kind;
  const auto number = static_cast<std::int64_t>(item.number);
  if (item.kind == Ref::Kind::Request) return WhyTopic{.kind = Kind::Request, .name = item.text};
  if (item.kind == Ref::Kind::Watcher)
    return WhyTopic{.kind = Kind::Watch, .member = item.member, .name = item.text};
  if (item.kind == Ref::Kind::Member) return WhyTopic{.kind = Kind::Member, .member = item.member};
  if (item.kind == Ref::Kind::Entry)
    return WhyTopic{.kind = Kind::Entry, .member = item.member, .number = number};
  if (item.kind == Ref::Kind::Lease) return WhyTopic{.kind = Kind::Lease, .number = number};
  if (item.kind == Ref::Kind::Revision && !item.text.empty())
    return WhyTopic{.kind = Kind::Key, .member = item.member, .name = item.text};
  if (item.kind == Ref::Kind::Step)
    return WhyTopic{.kind = Kind::Step, .step = static_cast<std::size_t>(item.number)};
  return std::nullopt;
}

}  // namespace orrery::scene
