// Sentences for faults injected into links, messages and clocks: partitions, drops, delays, holds and clock skew.
#include <set>

#include "base/strings/plural.h"
#include "base/strings/split.h"
#include "compat/safety_rule_table.h"
#include "narration/key_and_entry_format.h"
#include "narration/list_format.h"
#include "narration/plain_names.h"
#include "narration/sentence_conditions.h"

namespace orrery::narration {
namespace {

using server::Address;

// Returns the members that are connected to this one in either direction, directly or through others.
std::set<std::uint32_t> within_reach(const sim::World& world, std::uint32_t no) {
  std::set<std::uint32_t> out;
  std::vector<std::uint32_t> ahead{no};
  while (!ahead.empty()) {
    const Address here = server::member_address(ahead.back());
    ahead.pop_back();
    if (!out.insert(here.no).second) continue;
    for (std::uint32_t other = 1; other <= world.member_count(); ++other) {
      const Address there = server::member_address(other);
      const bool are_apart =
          world.network().is_cut(here, there) && world.network().is_cut(there, here);
      if (!are_apart) ahead.push_back(other);
    }
  }
  return out;
}

// "n1 n2" for each side of a partition.
std::vector<std::string> groups_of_members(const sim::World& world) {
  std::vector<std::string> out;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const std::set<std::uint32_t> group = within_reach(world, no);
    if (*group.begin() != no) continue;
    out.emplace_back();
    for (const std::uint32_t one : group) out.back() += text("{}n{}", one == no ? "" : " ", one);
  }
  return out;
}

// Matches the cut that completes a partition, and names the smaller side.
bool parts_network(const StepScene& s, SentenceValues& v) {
  const auto* link = s.act<sim::Cut>();
  const bool is_between_members = link != nullptr && link->from.kind == Address::Kind::Member &&
                                  link->to.kind == Address::Kind::Member;
  if (!is_between_members || s.after.member_count() < 3) return false;
  const std::set<std::uint32_t> one = within_reach(s.after, link->from.no);
  if (one.contains(link->to.no)) return false;
  const std::set<std::uint32_t> other = within_reach(s.after, link->to.no);
  std::vector<std::string> names;
  for (const std::uint32_t no : one.size() < other.size() ? one : other) {
    names.push_back(text("n{}", no));
    v.about().members.push_back(no);
  }
  const std::vector<std::string> groups = groups_of_members(s.after);
  v.set("side", groups.size() > 2 ? joined(groups, " | ") : format_list(names));
  v.set("who", format_list(names) + plural(names.size(), " is", " are"));
  return true;
}

// Sets {a} and {b} to the ends of the link. Returns false if `link` is null.
template <class Link>
bool names_ends(const Link* link, SentenceValues& v) {
  if (link == nullptr) return false;
  v.set_party("a", link->from);
  v.set_party("b", link->to);
  return true;
}

template <class Act>
bool on_link(const StepScene& s, SentenceValues& v) {
  return names_ends(s.act<Act>(), v);
}

bool cut_both_ways(const StepScene& s, SentenceValues& v) {
  const auto* link = s.act<sim::Cut>();
  return names_ends(link, v) && s.after.network().is_cut(link->to, link->from);
}

bool healed(const StepScene& s, SentenceValues& v) {
  const auto* link = s.act<sim::HealLink>();
  return names_ends(link, v) && !s.after.network().is_cut(link->to, link->from);
}

bool heals_last(const StepScene& s, SentenceValues& v) {
  return s.after.network().cuts().empty() && healed(s, v);
}

template <class Act>
bool on_message(const StepScene& s, SentenceValues& v) {
  if (s.act<Act>() == nullptr) return false;
  v.set("what", s.payload == nullptr ? "message" : carries(s.before, *s.payload));
  return names_ends(&*s.message, v);
}

bool delays(const StepScene& s, SentenceValues& v) {
  if (!on_message<sim::Delay>(s, v)) return false;
  v.set("time", time_text(s.act<sim::Delay>()->by));
  return true;
}

// Act is Hold or ReleaseHold.
template <class Act>
bool on_channel(const StepScene& s, SentenceValues& v) {
  return s.act<Act>() != nullptr && names_ends(get_if<sim::ChannelId>(&s.act<Act>()->what), v);
}

template <class Act>
bool on_part(const StepScene& s, SentenceValues& v) {
  if (s.act<Act>() == nullptr) return false;
  const auto& held = get<sim::RunLane>(s.act<Act>()->what);
  v.set_member("n", held.member);
  v.set("lane", std::string(plain_lane_name(held.lane.kind)));
  return true;
}

bool clock_runs(const StepScene& s, SentenceValues& v) {
  if (s.act<sim::SetClock>() == nullptr) return false;
  v.set("pace", s.act<sim::SetClock>()->pace);
  return true;
}

bool clock_stands(const StepScene& s, SentenceValues& v) {
  return clock_runs(s, v) && s.act<sim::SetClock>()->pace == 0;
}

bool clock_right(const StepScene& s, SentenceValues& v) {
  return clock_runs(s, v) && s.act<sim::SetClock>()->pace == sim::kRightPace;
}

bool switches_rule(const StepScene& s, SentenceValues& v) {
  const auto* action = s.act<sim::SetRule>();
  if (action == nullptr) return false;
  v.set("name", std::string(server::row_of(action->rule).name));
  v.set("whom", action->member == 0 ? "all members" : "n" + std::to_string(action->member));
  return true;
}

bool switches_rule_off(const StepScene& s, SentenceValues& v) {
  return switches_rule(s, v) && !s.act<sim::SetRule>()->on;
}

bool fixes_bug(const StepScene& s, SentenceValues& v) {
  const auto* action = s.act<sim::FixBug>();
  if (action == nullptr) return false;
  v.set("name", std::string(server::to_text(action->bug)));
  return true;
}

bool sets_flags(const StepScene& s, SentenceValues& v) {
  const auto* action = s.act<sim::SetFlags>();
  if (action == nullptr) return false;
  v.set("name", server::to_text(action->flags).substr(1));
  return true;
}

bool chooses_case(const StepScene& s, SentenceValues& v) {
  const auto* action = s.act<sim::SetSelect>();
  if (action == nullptr) return false;
  const server::SelectRow& row = server::row_of(action->select);
  v.set("what", std::string(row.sentence));
  v.set("name", std::string(row.cases[action->choice]));
  return true;
}

bool waits(const StepScene& s, SentenceValues& v) {
  if (s.act<sim::Wait>() == nullptr) return false;
  v.set("time", time_text(s.after.now() - s.before.now().value()));
  return true;
}

}  // namespace

constexpr auto kLinkActRows = std::to_array<SentenceTemplate>({
    {"cut-off", kMark, kLost, parts_network, "{who} partitioned from the other members.",
     "The links between the two sides were cut. The cut stops no process, but no message passes "
     "between the sides.",
     "In a network partition, only a side with a quorum can commit.", "partition {side}"},
    {"cut", kMark, kLost, cut_both_ways, "The link between {a} and {b} is cut.",
     "The link was cut in both directions. The cut stops no process, but no message passes between "
     "the ends.",
     "", "{a} x {b}"},
    {"cut-one-way", kMark, kLost, on_link<sim::Cut>, "The link from {a} to {b} is cut.",
     "The link was cut in this direction only. Messages still pass the other way.", "",
     "{a} x {b}"},
    {"mended-all", kMark, kSafe, heals_last,
     "The link between {a} and {b} is healed: no partition remains.",
     "The last cut link was healed. Senders retry the messages that were lost.", "",
     "heal network"},
    {"mended", kMark, kSafe, healed, "The link between {a} and {b} is healed.",
     "The link was healed. Senders retry the messages that were lost.", "", "heal {a} - {b}"},
    {"mended-one-way", kMark, kSafe, on_link<sim::HealLink>, "The link from {a} to {b} is healed.",
     "The link was healed in this direction only.", "", "heal {a} - {b}"},
    {"drops", kStory, kLost, on_message<sim::Drop>, "The network drops {a}'s \"{what}\" to {b}.",
     "This fault was injected. Raft must tolerate lost messages."},
    {"duplicates", kStory, kNeutral, on_message<sim::Duplicate>,
     "The network duplicates {a}'s \"{what}\" to {b}.",
     "This fault was injected. Raft must tolerate duplicate messages."},
    {"delays", kStory, kNeutral, delays, "The network delays {a}'s \"{what}\" to {b} by {time}.",
     "This fault was injected. Raft must tolerate delayed messages."},
    {"holds-link", kStory, kNeutral, on_channel<sim::Hold>,
     "Messages from {a} to {b} are held until they are released.",
     "You paused delivery on this link. The messages stay in flight and are not lost."},
    {"holds-lane", kStory, kNeutral, on_part<sim::Hold>,
     "{n}'s {lane} is paused until it is released.",
     "You paused this lane (a simulated goroutine). The other lanes of {n} keep running.",
     "A lane is one of etcd's goroutines, which the simulator runs step by step."},
    {"releases-link", kStory, kNeutral, on_channel<sim::ReleaseHold>,
     "Messages from {a} to {b} are released.",
     "You released the messages that were held on this link."},
    {"releases-lane", kStory, kNeutral, on_part<sim::ReleaseHold>, "{n}'s {lane} resumes.",
     "You released this lane (a simulated goroutine), which had been paused."},
    {"clock-stands", kStory, kLost, clock_stands, "{n}'s clock stops.",
     "This fault was injected. {n}'s timers, including its election timeout, no longer fire."},
    {"clock-right", kStory, kSafe, clock_right, "{n}'s clock runs at normal speed.",
     "The clock's speed was reset to 100 percent."},
    {"clock-runs", kStory, kNeutral, clock_runs,
     "{n}'s clock runs at {pace} percent of normal speed.",
     "This fault was injected. {n}'s timeouts follow its clock, unlike those of the others."},
    {"rule-off", kStory, kLost, switches_rule_off,
     "The safety rule {name} is no longer followed by {whom}.",
     "You disabled one of the checks that keep Raft and etcd correct, so an invariant may now be "
     "violated."},
    {"rule-on", kStory, kSafe, switches_rule, "The safety rule {name} is followed again by {whom}.",
     "You enabled the rule again. Damage done while it was off remains."},
    {"bug-fixed", kStory, kSafe, fixes_bug, "The bug {name} is fixed on all members.",
     "The members run the corrected code from here on. Damage that the bug has done remains."},
    {"flags-set", kStory, kNeutral, sets_flags, "From here on, all members run with {name}.",
     "A real etcd needs a restart for that. This replay skips it, so that only the setting "
     "differs."},
    {"select-case", kStory, kNeutral, chooses_case,
     "At {n}, {what} prefers the Go select case \"{name}\".",
     "You chose which case this Go select statement takes when several cases are ready.",
     "When several cases of a select are ready, Go takes one of them at random."},
    {"waits", kQuiet, kNeutral, waits, "The clock advances by {time}.",
     "No timer or message was due during that interval."},
    {"arrives-from-outside", kQuiet, kNeutral, is_act<sim::Arrive>,
     "A message from a member outside the simulator is in flight to {n}.",
     "A member that runs outside this simulator has just sent the message."},
});
constexpr RowTable kLinkActs = kLinkActRows;

}  // namespace orrery::narration
