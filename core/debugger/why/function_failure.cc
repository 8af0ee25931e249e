#include "why/function_failure.h"

#include <algorithm>
#include <utility>

#include "base/invariant_catalog.h"
#include "base/strings/plural.h"
#include "base/text.h"
#include "replay/replay_source.h"
#include "sim/invariants/program_diagnostics.h"
#include "sim/student_function.h"
#include "sim/world_lookups.h"
#include "why/answer.h"
#include "why/program_failure.h"
#include "why/step_link.h"

namespace orrery::explain {
namespace {

WhyLink wrong_call_link(sim::Timeline& timeline, const sim::WrongCall& wrong, LinkRole role) {
  const sim::StudentFunction& function = *timeline.config().function;
  WhyLink out{.role = role,
              .step = wrong.step,
              .sentence = sim::describe_call(function, wrong.call),
              .label = "wrong call",
              .file = function.file,
              .line = function.line,
              .values = sim::to_text(wrong.call.arguments),
              .panel = function.panel};
  if (wrong.call.member != 0) out.about.members = {wrong.call.member};
  return out;
}

// The first wrong call, the last one, and as many of etcd's own steps after the first as fit.
std::vector<WhyLink> links_from_mistake(sim::Timeline& timeline,
                                        const std::vector<sim::WrongCall>& wrong,
                                        std::vector<WhyLink> links) {
  std::erase_if(links, [&](const WhyLink& link) {
    const bool is_background = link.step < wrong.front().step && link.role != LinkRole::Trigger;
    return is_background || link.step == wrong.front().step || link.step == wrong.back().step;
  });
  while (links.size() > kMaxLinks - 3) links.erase(links.begin());
  links.push_back(wrong_call_link(timeline, wrong.front(), LinkRole::Mistake));
  if (wrong.size() > 1) {
    links.push_back(wrong_call_link(timeline, wrong.back(), LinkRole::Spread));
    links.back().sentence +=
        text(" It is the last of {} with a wrong call.", count_text(wrong.size(), "step"));
  }
  std::ranges::stable_sort(links, {}, &WhyLink::step);
  return links;
}

// The vote that the member had already cast when the call cast another.
std::optional<WhyLink> earlier_vote_link(const sim::Timeline& timeline,
                                         const sim::WrongCall& wrong) {
  const std::uint32_t no = wrong.call.member;
  std::optional<WhyLink> out;
  std::pair<Term, NodeId> cast;
  sim::World world(timeline.config());
  for (std::size_t step = 1; step < wrong.step && world.perform(timeline.action_before(step));
       ++step) {
    const server::VolatileState* memory = sim::find_running(world, no);
    if (memory == nullptr) continue;
    const std::pair now{memory->raft.term(), memory->raft.state().vote};
    if (std::exchange(cast, now) == now) continue;
    out.reset();
    if (now.second == raft::kNobody) continue;
    const std::uint32_t candidate = world.number_of(now.second);
    out = WhyLink{
        .role = LinkRole::Setup,
        .step = step,
        .sentence = text("n{} casts its first vote of term {}, for {}.", no, now.first.value(),
                         candidate == no ? "itself" : text("n{}", candidate)),
        .label = "first vote"};
    out->about.members = {no};
  }
  return out;
}

}  // namespace

std::optional<FoundViolation> function_failure_at_end(const sim::Timeline& timeline) {
  const std::size_t end = branch_length(timeline);
  auto failure = invariants::recorded_failure(timeline);
  if (!failure && !sim::wrong_calls(timeline, end).empty()) {
    failure = Violation{std::string(kLabRequirement),
                        "The run ends here. Its wrong call breaks a requirement of the starter "
                        "code, whether or not a client notices."};
  }
  if (!failure) return std::nullopt;
  return FoundViolation{.step = end, .what = *failure, .is_of_state = true};
}

WhyQuestion with_wrong_calls(sim::Timeline& timeline, const FoundViolation& failure,
                             WhyQuestion question) {
  std::vector<WhyLink>& links = question.found.links;
  WhyLink ending = std::move(links.back());
  links.pop_back();
  if (failure.what.invariant == kLabRequirement) {
    question.text = "Why did your function miss the lab's requirement?";
    question.about = "the lab's requirement";
    question.outcome = {};
    question.found.sentence = ending.sentence = failure.what.sentence;
    ending.role = LinkRole::Outcome;
    ending.label = "outcome";
    ending.panel = timeline.config().function->panel;
  }
  const std::vector<sim::WrongCall> wrong = sim::wrong_calls(timeline, failure.step);
  if (!wrong.empty()) {
    // The faults only expose the mistake, and a right function survives them, so replays have nothing to add.
    question.outcome = {};
    links = links_from_mistake(timeline, wrong, std::move(links));
    question.found.sentence = first_mistake(links)->sentence;
    if (failure.what.invariant == "one vote in a term"_invariant) {
      if (auto vote = earlier_vote_link(timeline, wrong.back())) links.push_back(std::move(*vote));
      std::ranges::stable_sort(links, {}, &WhyLink::step);
    }
  }
  links.push_back(std::move(ending));
  return question;
}

void mention_wrong_call(sim::Timeline timeline, WhyQuestion& question) {
  const WhyTopic& topic = question.topic;
  const bool is_about_data = request_in(topic) != nullptr || watch_in(topic) != nullptr ||
                             holds_alternative<KeyTopic>(topic) ||
                             holds_alternative<LeaseTopic>(topic) ||
                             holds_alternative<LockTopic>(topic);
  std::vector<WhyLink>& links = question.found.links;
  if (!is_about_data || links.empty()) return;
  const std::vector<sim::WrongCall> wrong = sim::wrong_calls(timeline, question.position);
  if (wrong.empty()) return;
  WhyLink link = wrong_call_link(timeline, wrong.front(), LinkRole::Mistake);
  question.found.sentence =
      text("At step {}, {} {}", link.step, link.sentence, question.found.sentence);
  question.outcome = {};
  const auto later = std::ranges::lower_bound(links, link.step, {}, &WhyLink::step);
  links.insert(later, std::move(link));
}

}  // namespace orrery::explain
