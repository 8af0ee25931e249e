// What people do to links, messages and clocks, and what becomes of the network as a whole.
#include <set>

#include "sim/narration/finders.h"
#include "sim/narration/list_format.h"
#include "sim/narration/naming.h"

namespace orrery::narration {
namespace {

using server::Address;

// Whom this member can tell something or hear from, others in between counted.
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

// The last of the links that held the network together; the smaller part is named.
bool parts_network(const StepScene& s, Values& v) {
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
  v.set("parted", list_words(names));
  v.set("who", list_words(names) + (names.size() == 1 ? " is" : " are"));
  return true;
}

// Both ends: {a}, {b}. False = there is no link.
template <class Link>
bool names_ends(const Link* link, Values& v) {
  if (link == nullptr) return false;
  v.set_party("a", link->from);
  v.set_party("b", link->to);
  return true;
}

template <class Act>
bool on_link(const StepScene& s, Values& v) {
  return names_ends(s.act<Act>(), v);
}

bool cut_both_ways(const StepScene& s, Values& v) {
  const auto* link = s.act<sim::Cut>();
  return names_ends(link, v) && s.after.network().is_cut(link->to, link->from);
}

bool healed(const StepScene& s, Values& v) {
  const auto* link = s.act<sim::HealLink>();
  return names_ends(link, v) && !s.after.network().is_cut(link->to, link->from);
}

bool heals_last(const StepScene& s, Values& v) {
  return s.after.network().cuts().empty() && healed(s, v);
}

template <class Act>
bool on_message(const StepScene& s, Values& v) {
  if (s.act<Act>() == nullptr) return false;
  v.set("what", s.payload == nullptr ? "message" : carries(s.before, *s.payload));
  return names_ends(&*s.message, v);
}

bool delays(const StepScene& s, Values& v) {
  if (!on_message<sim::Delay>(s, v)) return false;
  v.set("time", time_words(s.act<sim::Delay>()->by));
  return true;
}

// Of Hold and ReleaseHold.
template <class Act>
bool on_channel(const StepScene& s, Values& v) {
  return s.act<Act>() != nullptr && names_ends(get_if<sim::ChannelId>(&s.act<Act>()->what), v);
}

template <class Act>
bool on_part(const StepScene& s, Values& v) {
  if (s.act<Act>() == nullptr) return false;
  v.set_member("n", get<sim::RunLane>(s.act<Act>()->what).member);
  return true;
}

bool clock_runs(const StepScene& s, Values& v) {
  if (s.act<sim::SetClock>() == nullptr) return false;
  v.set("pace", s.act<sim::SetClock>()->pace);
  return true;
}

bool clock_stands(const StepScene& s, Values& v) {
  return clock_runs(s, v) && s.act<sim::SetClock>()->pace == 0;
}

bool clock_right(const StepScene& s, Values& v) {
  return clock_runs(s, v) && s.act<sim::SetClock>()->pace == sim::kRightPace;
}

bool waits(const StepScene& s, Values& v) {
  if (s.act<sim::Wait>() == nullptr) return false;
  v.set("time", time_words(s.after.now() - s.before.now().value()));
  return true;
}

}  // namespace

constexpr auto kLinkActRows = std::to_array<Row>({
    {"cut-off", kMark, kLost, parts_network, "{who} cut off from the others.",
     "The links in between were cut. All run on, and to each side the other is only silent.", "",
     "{parted} cut off"},
    {"cut", kMark, kLost, cut_both_ways, "{a} and {b} can't reach each other.",
     "The link was cut. Both run on, and to each the other is only silent.", "", "{a} x {b}"},
    {"cut-one-way", kMark, kLost, on_link<sim::Cut>, "{a} can't send to {b}.",
     "The link was cut in this direction. The other way it still carries.", "", "{a} x {b}"},
    {"mended-all", kMark, kSafe, heals_last,
     "{a} and {b} reach each other again: the network is whole.",
     "The last cut link was mended. What was lost meanwhile is sent again by who misses an answer.",
     "", "network whole"},
    {"mended", kMark, kSafe, healed, "{a} and {b} reach each other again.",
     "The link was mended. What was lost meanwhile is sent again by who misses an answer.", "",
     "{a} - {b}"},
    {"mended-one-way", kMark, kSafe, on_link<sim::HealLink>, "{a} can send to {b} again.",
     "The link was mended in this direction.", "", "{a} - {b}"},
    {"drops", kStory, kLost, on_message<sim::Drop>, "The network loses {a}'s \"{what}\" to {b}.",
     "Networks lose messages, and members must live with it. This one was chosen by hand."},
    {"duplicates", kStory, kNeutral, on_message<sim::Duplicate>,
     "{a}'s \"{what}\" is on its way to {b} twice.",
     "Networks may bring a message twice, and members must live with it. This one was chosen by "
     "hand."},
    {"delays", kStory, kNeutral, delays, "{a}'s \"{what}\" to {b} takes {time} longer.",
     "Networks may be slow, and members must live with it. This one was chosen by hand."},
    {"holds-link", kStory, kNeutral, on_channel<sim::Hold>,
     "Messages from {a} to {b} wait until you let them go.",
     "They are held back by hand. Until they go on, {b} hears nothing of them."},
    {"holds-lane", kStory, kNeutral, on_part<sim::Hold>,
     "A part of {n} waits until you let it go on.",
     "It is held back by hand. The rest of {n} runs on."},
    {"releases-link", kStory, kNeutral, on_channel<sim::ReleaseHold>,
     "Messages from {a} to {b} go on.", "They were held back by hand, and are so no more."},
    {"releases-lane", kStory, kNeutral, on_part<sim::ReleaseHold>, "A part of {n} goes on again.",
     "It was held back by hand, and is so no more."},
    {"clock-stands", kStory, kLost, clock_stands, "{n}'s clock stands still.",
     "It was stopped by hand. Now {n}'s patience lasts for ever."},
    {"clock-right", kStory, kSafe, clock_right, "{n}'s clock goes right.",
     "It was set right by hand."},
    {"clock-runs", kStory, kNeutral, clock_runs, "{n}'s clock runs at {pace} percent.",
     "It was set so by hand: {n} has more patience than others."},
    {"waits", kQuiet, kNeutral, waits, "{time} pass. Nothing else happens.",
     "Nothing was due in that time."},
    {"arrives-from-outside", kQuiet, kNeutral, is_act<sim::Arrive>,
     "Something is on its way to {n} from another process.",
     "That member runs in another process and has just sent something."},
});
constexpr RowTable kLinkActs = kLinkActRows;

}  // namespace orrery::narration
