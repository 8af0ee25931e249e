#include "why/steps/why.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <ranges>
#include <set>
#include <utility>

#include "base/text.h"
#include "narration/entry_durability.h"
#include "narration/key_and_entry_format.h"
#include "narration/plain_names.h"
#include "why/steps/causal_chain.h"
#include "why/steps/direct_cause.h"

namespace orrery::narration {
namespace {

constexpr std::size_t kMaxExamined = 40;    // bounds the backward search
constexpr std::size_t kMaxChainLength = 5;  // including the step itself
// The weight of the step that decided an error, and of the election that cost a write its place in the log. They are
// shown in addition to the other causes, because the answer makes no sense without them.
constexpr int kAlwaysShown = 5;

struct Found {
  Cause cause;
  int weight = 0;  // the lowest weights are dropped first
};

StepNarration telling_at(CausalChain& trail, std::size_t position) {
  return narrate(trail.at(position - 1), trail.action(position), trail.at(position));
}

// Kinds that are worth listing although they are not landmarks.
constexpr std::array<std::string_view, 4> kTelling{"leader-takes", "lease-run-out",
                                                   "out-of-space-too", "watch-lost-past"};
// Commits are landmarks, but nearly every chain has one, so they explain little.
constexpr std::string_view kPlain = "committed";

int weight_of(const Sentence& sentence, const sim::Action& action, bool is_nearest) {
  if (is_nearest) return 4;
  if (is_act_of_people(action)) return 3;
  const bool tells = std::ranges::find(kTelling, sentence.kind) != kTelling.end();
  return (sentence.rank == Rank::Landmark && sentence.kind != kPlain) || tells ? 2 : 1;
}

// Whether the step overwrote entries of its member with those of a newer leader.
bool overwrites_entries(CausalChain& trail, std::size_t position) {
  const sim::Action taken = trail.action(position);
  const StepScene scene(trail.at(position - 1), taken, trail.at(position));
  const raftpb::Message* append = scene.arrived(raftpb::MessageType::App);
  return append != nullptr && taken_from(scene, *append).thrown_away.has_value();
}

bool is_election(const Sentence& sentence) {
  return sentence.kind == "leads" || sentence.kind == "two-lead";
}

// Collects the causes of a step, newest first.
std::vector<Found> way_back(trace::RunPast& past, std::size_t position) {
  CausalChain trail(past);
  std::vector<Found> out;
  std::set<std::size_t> ahead;
  bool needs_election = false;
  const auto add = [&](std::size_t from) {
    needs_election = needs_election || overwrites_entries(trail, from);
    for (const std::size_t one : trail.causes_of(from)) {
      if (one < from) ahead.insert(trace::end_of_partition(past.run(), one, from - 1));
    }
  };
  add(position);
  const std::set<std::size_t> nearest = ahead;
  for (std::size_t i = 0; i < kMaxExamined && !ahead.empty(); ++i) {
    const std::size_t at = *ahead.rbegin();
    ahead.erase(at);
    const Sentence sentence = telling_at(trail, at).sentence;
    const bool is_new = std::ranges::none_of(
        out, [&](const Found& one) { return one.cause.text == sentence.text; });
    if (sentence.rank <= Rank::Story && is_new) {
      out.push_back({.cause = {.position = at, .text = sentence.text, .about = sentence.about},
                     .weight = weight_of(sentence, trail.action(at), nearest.contains(at))});
      if (is_election(sentence) && std::exchange(needs_election, false)) {
        out.back().weight = kAlwaysShown;
      }
    }
    add(at);
  }
  return out;
}

// Keeps the causes with the highest weight, preferring the newest among equals.
void choose(std::vector<Found>& found, std::size_t max_count) {
  max_count += static_cast<std::size_t>(std::ranges::count(found, kAlwaysShown, &Found::weight));
  while (found.size() > max_count) {
    const auto lightest =
        std::ranges::min_element(found.rbegin(), found.rend(), {}, &Found::weight);
    found.erase(std::next(lightest).base());
  }
}

// Lists the step in which a member decided the outcome, even if it is a minor one.
void add_deciding_step(std::vector<Found>& found, CausalChain& trail, std::size_t step,
                       std::size_t position) {
  if (step == 0 || step >= position) return;
  const Sentence sentence = telling_at(trail, step).sentence;
  std::erase_if(found, [&](const Found& one) { return one.cause.position == step; });
  const auto earlier =
      std::ranges::find_if(found, [&](const Found& one) { return one.cause.position < step; });
  found.insert(earlier,
               {.cause = {.position = step, .text = sentence.text, .about = sentence.about},
                .weight = kAlwaysShown});
}

// Lets a view highlight the members that were in the way.
void add_blocking_members(About& about, const std::vector<trace::Blocker>& blockers) {
  for (const trace::Blocker& blocker : blockers) {
    for (const server::Address& one : {blocker.at, blocker.to}) {
      const bool is_member = one.kind == server::Address::Kind::Member && one.no != 0;
      if (is_member && std::ranges::count(about.members, one.no) == 0)
        about.members.push_back(one.no);
    }
  }
}

}  // namespace

Answer why(const sim::Timeline& timeline, std::size_t position) {
  trace::RunPast past(timeline);
  return why(past, position);
}

Answer why(trace::RunPast& past, std::size_t position) {
  if (position == 0) {
    return {.text = "This is the initial state: nothing has happened yet.", .causes = {}};
  }
  CausalChain trail(past);
  const sim::Action taken = trail.action(position);
  const StepScene scene(trail.at(position - 1), taken, trail.at(position));
  const std::vector<MatchedSentence> matches = spoken_of(scene);
  if (matches.empty()) return {};
  DirectCause reason = because(scene, matches.front());
  const std::optional<trace::DecidingFact> fact = trail.deciding_fact(position);
  if (fact) {
    reason.text = fact->sentence;
    add_blocking_members(reason.about, fact->blockers);
  }
  Answer out{.text = with_plain_names(std::move(reason.text), scene.after), .causes = {}};
  std::vector<Found> found = way_back(past, position);
  if (fact) add_deciding_step(found, trail, fact->step, position);
  out.names_fact = fact.has_value();
  choose(found, kMaxChainLength - 1);
  for (Found& one : found | std::views::reverse) out.causes.push_back(std::move(one.cause));
  out.causes.push_back({.position = position,
                        .text = telling_at(trail, position).sentence.text,
                        .about = std::move(reason.about)});
  return out;
}

}  // namespace orrery::narration
