#include "gui/scene/why/why_topic.h"

namespace orrery::scene {
namespace {

std::optional<explain::WhyTopic> if_found(const Result<explain::WhyTopic>& topic) {
  if (!topic) return std::nullopt;
  return *topic;
}

}  // namespace

std::optional<explain::WhyTopic> topic_of(const explain::IndexedRun& run, const Ref& item) {
  using explain::WhyTopic;
  if (item.kind == Ref::Kind::Request) return if_found(explain::parse_topic(run, item.text));
  if (item.kind == Ref::Kind::Watcher)
    return if_found(explain::topic_of_watcher(run, item.member, item.text));
  if (item.kind == Ref::Kind::Member)
    return WhyTopic(explain::MemberStateTopic{.member = item.member});
  if (item.kind == Ref::Kind::Entry)
    return WhyTopic(explain::EntryTopic{.index = Index(item.number), .member = item.member});
  if (item.kind == Ref::Kind::Lease)
    return WhyTopic(explain::LeaseTopic{.id = LeaseId(static_cast<std::int64_t>(item.number))});
  if (item.kind == Ref::Kind::Revision && !item.text.empty())
    return WhyTopic(explain::KeyTopic{.key = item.text, .member = item.member});
  if (item.kind == Ref::Kind::Step)
    return WhyTopic(explain::StepTopic{.step = static_cast<std::size_t>(item.number)});
  return std::nullopt;
}

}  // namespace orrery::scene
