// Words blockers as one clause. Members that share a fault are named together: "n1 and n2 are down".
#include <algorithm>
#include <utility>

#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "narration/list_format.h"
#include "narration/plain_names.h"
#include "sim/invariants/member_invariants.h"
#include "trace/blocker.h"

namespace orrery::trace {
namespace {

// In `one` and `many`, @ stands for the names.
struct SharedClause {
  std::string one;
  std::string many;
  std::vector<std::string> names;
};

bool are_all_links_alike(const sim::World& world, const sim::LinkQuality& quality) {
  const auto alike = std::ranges::count_if(world.network().degraded(), [&](const auto& row) {
    return row.first.first.kind == row.first.second.kind && row.second.quality == quality;
  });
  return std::cmp_equal(alike, world.member_count() * (world.member_count() - 1));
}

class BlockerWording {
 public:
  explicit BlockerWording(const sim::World& world) : world_(world) {}

  SharedClause clause_of(const Blocker& blocker) const {
    using Kind = Blocker::Kind;
    const std::uint32_t no = blocker.at.no;
    const std::string name = no == 0 ? "a new member" : to_text(blocker.at);
    switch (blocker.kind) {
      case Kind::Down:
        if (invariants::was_removed(world_.member(no)))
          return {"@ was removed from the cluster", "@ were removed from the cluster", {name}};
        return state(name, "down");
      case Kind::NotStarted:
        return {"@ was added and has not started", "@ were added and have not started", {name}};
      case Kind::Paused: return state(name, "paused");
      case Kind::HeldLane: return state(lane_name(world_, no, blocker.lane), "held");
      case Kind::Failpoint:
        return state(lane_name(world_, no, blocker.lane), "asleep in a failpoint");
      case Kind::Defragmenting: return state(name, "defragmenting");
      case Kind::SlowDisk: {
        const std::string rest =
            text("take {}", narration::time_text(world_.member(no).faults().fsync_latency));
        return {"@'s fsyncs " + rest, "the fsyncs of @ " + rest, {name}};
      }
      case Kind::SlowClock:
        return alone(
            text("{}'s clock runs at {}% of normal speed", name, world_.clocks().find(no)->pace()));
      case Kind::LostDisk: return alone(name + "'s data was erased or replaced");
      case Kind::CutLink: return cut(blocker.at, blocker.to);
      case Kind::HeldLink: {
        const std::string held = text("messages from {} to @ are held", name);
        return {held, held, {to_text(blocker.to)}};
      }
      case Kind::DegradedLink: return degraded(blocker.at, blocker.to);
      case Kind::UnreadWatch: return alone(text("{} has stopped reading", name));
    }
    return {};
  }

 private:
  static SharedClause alone(const std::string& clause) { return {clause, clause, {}}; }

  static SharedClause state(std::string name, std::string_view what) {
    return {text("@ is {}", what), text("@ are {}", what), {std::move(name)}};
  }

  SharedClause cut(const server::Address& from, const server::Address& to) const {
    if (!world_.network().is_cut(to, from)) {
      return {text("the link from {} to @ is cut", to_text(from)),
              text("the links from {} to @ are cut", to_text(from)),
              {to_text(to)}};
    }
    for (const server::Address& end : {from, to}) {
      if (from.kind == to.kind && is_isolated(world_, end))
        return state(to_text(end), "partitioned from the other members");
    }
    return {text("the link between {} and @ is cut", to_text(from)),
            text("{} is partitioned from @", to_text(from)),
            {to_text(to)}};
  }

  SharedClause degraded(const server::Address& from, const server::Address& to) const {
    const sim::LinkQuality& quality =
        world_.network().degraded().find(std::pair(from, to))->quality;
    const auto effect = [&](std::string_view ending) {
      std::vector<std::string> parts;
      if (quality.latency != Nanos(0))
        parts.push_back(text("add{} {} of latency", ending, narration::time_text(quality.latency)));
      if (quality.loss != 0 && from.kind == to.kind)
        parts.push_back(text("lose{} {}% of the messages", ending, quality.loss));
      return narration::format_list(parts);
    };
    if (from.kind == to.kind && are_all_links_alike(world_, quality))
      return alone("the links between the members " + effect(""));
    return {text("the link from {} to @ {}", to_text(from), effect("s")),
            text("the links from {} to @ {}", to_text(from), effect("")),
            {to_text(to)}};
  }

  const sim::World& world_;
};

}  // namespace

std::string lane_name(const sim::World& world, std::uint32_t member, const server::LaneId& lane) {
  const server::HandlerLane* handler = lane.kind == server::LaneKind::Handler
                                           ? world.member(member).running().handlers.find(lane.no)
                                           : nullptr;
  if (handler == nullptr) return text("n{}'s {}", member, narration::plain_lane_name(lane.kind));
  if (defrag_of(*handler) != nullptr) return text("n{}'s defragmentation", member);
  const bool is_get = holds_alternative<rpc::RangeRequest>(handler->request);
  return text("n{}'s {} handler", member, is_get ? "get" : server::name_of(handler->request));
}

std::string blockers_text(const sim::World& world, const std::vector<Blocker>& blockers) {
  std::vector<SharedClause> clauses;
  for (const Blocker& blocker : blockers) {
    SharedClause clause = BlockerWording(world).clause_of(blocker);
    const auto same = std::ranges::find(clauses, clause.one, &SharedClause::one);
    if (same == clauses.end()) {
      clauses.push_back(std::move(clause));
    } else if (!clause.names.empty() && std::ranges::count(same->names, clause.names[0]) == 0) {
      same->names.push_back(clause.names[0]);
    }
  }
  std::vector<std::string> out;
  out.reserve(clauses.size());
  for (SharedClause& clause : clauses) {
    std::ranges::sort(clause.names);
    std::string& words = out.emplace_back(clause.names.size() > 1 ? clause.many : clause.one);
    if (!clause.names.empty())
      words.replace(words.find('@'), 1, narration::format_list(clause.names));
  }
  std::ranges::sort(out);
  return narration::format_list(out);
}

}  // namespace orrery::trace
