#include "gui/scene/timeline/branch_comparison.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/cluster/fault_lines.h"
#include "gui/scene/queries/entry_effects.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "gui/scene/queries/member_status.h"
#include "gui/scene/queries/metric_samples.h"
#include "sim/branches.h"
#include "sim/narration/narration.h"
#include "sim/replay.h"
#include "sim/world_lookups.h"

namespace orrery::scene {
namespace {

constexpr std::size_t kMaxComparedSteps = 3'000;  // narrated on each side
constexpr std::size_t kFirstDifferingEvents = 3;  // after these, only landmarks are listed
constexpr std::size_t kMaxListedEvents = 24;
constexpr std::int64_t kNewestRecordsCompared = 8;  // the newest

// The command lines that made a branch after the fork, some of which its ancestors hold.
std::vector<std::string> commands_after(const sim::Timeline& timeline, sim::BranchId no,
                                        std::size_t fork) {
  std::vector<std::string> out;
  for (std::size_t end = timeline.branches()[no].length(); end > fork;) {
    const sim::Branch& branch = timeline.branches()[no];
    for (std::size_t i = branch.commands.size(); i > 0 && branch.commands[i - 1].at >= fork; --i) {
      if (branch.commands[i - 1].at < end) out.push_back(branch.commands[i - 1].line);
    }
    end = std::min(end, branch.fork);
    no = branch.parent;
  }
  std::vector<std::string> grouped;
  for (auto at = out.rbegin(); at != out.rend();) {
    const auto next =
        std::find_if(at, out.rend(), [&](const std::string& one) { return one != *at; });
    grouped.push_back(next - at == 1 ? *at : text("repeat {} {}", next - at, *at));
    at = next;
  }
  return grouped;
}

// Leaves out the commands at the start and at the end that both branches have.
std::vector<BranchDifference> differing_commands(std::vector<std::string> own,
                                                 std::vector<std::string> other) {
  while (!own.empty() && !other.empty() && own.back() == other.back()) {
    own.pop_back();
    other.pop_back();
  }
  std::vector<BranchDifference> out;
  for (std::size_t i = 0; i < std::max(own.size(), other.size()) && out.size() < kMaxListedEvents;
       ++i) {
    const std::string here = i < own.size() ? own[i] : "";
    const std::string there = i < other.size() ? other[i] : "";
    if (here != there) out.push_back({"", command_text(here), command_text(there)});
  }
  return out;
}

// A subject's rank orders the rows: faults first, then roles, and then numbers.
using BranchFacts = std::map<std::pair<int, std::string>, std::string>;

void add_member_facts(const sim::World& world, std::uint32_t no, BranchFacts& out) {
  const auto add = [&](int rank, const char* what, const auto& value) {
    out[{rank, text("n{} {}", no, what)}] = text("{}", value);
  };
  add(1, "restarts", std::max<std::uint64_t>(world.member(no).restarts(), 1) - 1);
  add(2, "role", role_label(world, no));
  const server::VolatileState* memory = sim::find_running(world, no);
  if (memory == nullptr) return;
  add(3, "term", memory->raft.term().value());
  add(4, "revision", memory->store.current_revision());
  add(4, "keys", key_count(*memory));
  add(4, "auth revision", memory->auth.revision());
  add(5, "watchers", live_watcher_count(memory));
  add(6, "commitIndex", memory->raft.log().committed().value());
  add(6, "last index", memory->raft.log().last_index().value());
  if (memory->store.compact_revision() > 0)
    add(4, "compacted at", memory->store.compact_revision());
}

BranchFacts facts_at_end(const sim::World& world) {
  BranchFacts out;
  std::vector<std::string> faults;
  for (const FaultLine& fault : fault_lines({.now = world, .before = world})) {
    faults.push_back(fault.description);
  }
  out[{0, "faults"}] = faults.empty() ? "none" : joined(faults, "; ");
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) add_member_facts(world, no, out);
  return out;
}

std::string revision_summary(const server::VolatileState& memory, std::int64_t revision) {
  const auto changes = changes_of(memory.backend, revision, 2);
  if (changes.empty()) return "no record";
  const mvccpb::KeyValue& first = changes.front();
  const std::string what = mvcc::is_tombstone(first) ? " deleted" : " = " + bytes_text(first.value);
  return key_text(first.key) + what + (changes.size() > 1 ? " and more" : "");
}

// The newest records of the first member whose stores differ. The others' usually repeat them.
void add_differing_records(const sim::World& own, const sim::World& other,
                           std::vector<BranchDifference>& out) {
  const std::size_t earlier = out.size();
  for (std::uint32_t no = 1; no <= own.member_count() && out.size() == earlier; ++no) {
    const server::VolatileState* here = sim::find_running(own, no);
    const server::VolatileState* there = sim::find_running(other, no);
    if (here == nullptr || there == nullptr) continue;
    const std::int64_t newest =
        std::max(here->store.current_revision(), there->store.current_revision());
    for (std::int64_t at = newest; at > std::max<std::int64_t>(1, newest - kNewestRecordsCompared);
         --at) {
      BranchDifference row{text("n{} record {}", no, at), revision_summary(*here, at),
                           revision_summary(*there, at)};
      if (row.own != row.other) out.push_back(std::move(row));
    }
  }
}

std::vector<BranchDifference> differing_state(const sim::World& own, const sim::World& other) {
  BranchFacts here = facts_at_end(own);
  BranchFacts there = facts_at_end(other);
  for (const auto& [subject, value] : there) here.try_emplace(subject);
  std::vector<BranchDifference> out;
  for (const auto& [subject, value] : here) {
    const std::string& theirs = there[subject];
    // A member that is down has no numbers, and its role already says so.
    const bool is_unknown = (value.empty() || theirs.empty()) && subject.first > 2 &&
                            !subject.second.ends_with("compacted at");
    if (value != theirs && !is_unknown) out.push_back({subject.second, value, theirs});
  }
  add_differing_records(own, other, out);
  return out;
}

}  // namespace

void BranchComparer::catch_up(sim::Timeline& timeline, std::size_t fork,
                              std::optional<Side>& side) {
  if (!side) side = Side{.world = timeline.world_at(fork), .read = fork};
  side->length = timeline.branches()[timeline.branch()].length();
  side->end = timeline.at_tip() ? timeline.world() : timeline.world_at(side->length);
  while (side->read < std::min(side->length, fork + kMaxComparedSteps)) {
    const sim::World before = side->world;
    sim::walk_on(timeline, side->read++, side->world);
    const narration::Sentence sentence =
        narration::narrate(before, timeline.action_before(side->read), side->world).sentence;
    if (sentence.rank > narration::Rank::Story) continue;
    side->events.push_back({side->read, sentence.text, sentence.rank == narration::Rank::Landmark});
  }
}

void BranchComparer::list_events(std::span<const Event> events, std::span<const Event> rival,
                                 bool is_own) {
  std::size_t row = 0;
  // An event that both branches have is only shifted, and one that repeats is listed once.
  std::set<std::string_view> known;
  for (const Event& event : rival) known.insert(event.sentence);
  for (const Event& event : events) {
    if (row == kMaxListedEvents) break;
    if (row >= kFirstDifferingEvents && !event.is_landmark) continue;
    if (!known.insert(event.sentence).second) continue;
    if (row == result_.events.size()) result_.events.emplace_back();
    BranchDifference& out = result_.events[row++];
    (is_own ? out.own : out.other) = event.sentence;
    if (is_own) out.position = event.position;
  }
}

void BranchComparer::compare_events() {
  const auto [here, there] =
      std::ranges::mismatch(own_->events, other_->events, {}, &Event::sentence, &Event::sentence);
  result_.equal_events = static_cast<std::size_t>(here - own_->events.begin());
  result_.events.clear();
  list_events({here, own_->events.end()}, {there, other_->events.end()}, true);
  list_events({there, other_->events.end()}, {here, own_->events.end()}, false);
}

const BranchComparison& BranchComparer::compare(const sim::Timeline& timeline,
                                                const StepIndex& steps, sim::BranchId other) {
  if (epoch_ != steps.epoch() || other_id_ != other) *this = {};
  epoch_ = steps.epoch();
  other_id_ = other;
  if (own_ && own_->length == timeline.branches()[timeline.branch()].length()) return result_;
  sim::Timeline copy = timeline;  // its cursor may move
  result_.fork = sim::common_past(timeline, timeline.branch(), other);
  catch_up(copy, result_.fork, own_);
  if (!other_) {
    check(copy.switch_to(timeline.branches()[other].name).has_value(), "the branch exists");
    catch_up(copy, result_.fork, other_);
  }
  result_.commands = differing_commands(commands_after(timeline, timeline.branch(), result_.fork),
                                        commands_after(timeline, other, result_.fork));
  result_.state = differing_state(own_->end, other_->end);
  compare_events();
  return result_;
}

}  // namespace orrery::scene
