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
#include "why/question/slice.h"
#include "why/step_link.h"

namespace orrery::explain {
namespace {

// `count` is set for the last of several.
WhyLink wrong_call_link(sim::Timeline& timeline, const sim::WrongCall& wrong,
                        std::size_t count = 0) {
  const sim::StudentFunction& function = *timeline.config().function;
  const std::string call = sim::describe_call(function, wrong.call);
  WhyLink out{.role = count == 0 ? LinkRole::Mistake : LinkRole::Spread,
              .step = wrong.step,
              .sentence = count == 0 ? call
                                     : text("{} It is the last of {} with a wrong call.", call,
                                            count_text(count, "step")),
              .label = "wrong call",
              .file = function.file,
              .line = function.line,
              .values = sim::to_text(wrong.call.arguments),
              .panel = function.panel,
              .time = timeline.world_at(wrong.step).now()};
  out.fact = {
      .id = {.kind = count == 0 ? "wrong-call" : "last-wrong-call", .subject = function.name},
      .at = server::member_address(wrong.call.member),
      .operands = {{"function", function.name},
                   {"arguments", out.values},
                   {"result", sim::to_text(wrong.call.result)},
                   {"expected", sim::to_text(wrong.call.expected)}},
      .step = wrong.step,
      .last_step = wrong.step,
      .time = out.time};
  if (count != 0) out.fact.operands.emplace_back("count", count);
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
  links.push_back(wrong_call_link(timeline, wrong.front()));
  if (wrong.size() > 1) links.push_back(wrong_call_link(timeline, wrong.back(), wrong.size()));
  std::ranges::stable_sort(links, {}, &WhyLink::step);
  return links;
}

// The vote that the member had already cast when the call cast another.
std::optional<WhyLink> earlier_vote_link(const sim::Timeline& timeline,
                                         const sim::WrongCall& wrong) {
  const std::uint32_t no = wrong.call.member;
  Slice slice(timeline, StepTopic{});
  const server::VolatileState* memory = sim::find_running(slice.world_at(wrong.step - 1), no);
  if (memory == nullptr || memory->raft.vote() == raft::kNobody) return std::nullopt;
  const Term term = memory->raft.term();
  const std::size_t step =
      slice.first_time(wrong.step - 1, trace::of_member(no, [&](const server::VolatileState& then) {
                         return then.raft.term() == term && then.raft.vote() != raft::kNobody;
                       }));
  if (step == 0) return std::nullopt;
  const sim::World& world = slice.world_at(step);
  const std::uint32_t candidate = world.number_of(world.member(no).running().raft.vote());
  return slice
      .add(candidate == no ? KindName("first-vote-own") : KindName("first-vote"), step,
           {no, candidate}, {{"term", term}})
      .link;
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
  WhyLink link = wrong_call_link(timeline, wrong.front());
  question.found.sentence =
      text("At step {}, {} {}", link.step, link.sentence, question.found.sentence);
  question.outcome = {};
  const auto later = std::ranges::lower_bound(links, link.step, {}, &WhyLink::step);
  links.insert(later, std::move(link));
}

}  // namespace orrery::explain
