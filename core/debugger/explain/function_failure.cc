#include "explain/function_failure.h"

#include <algorithm>

#include "base/strings/plural.h"
#include "base/text.h"
#include "explain/answer.h"
#include "explain/program_failure.h"
#include "explain/replay_source.h"
#include "explain/step_link.h"
#include "sim/invariants/program_diagnostics.h"
#include "sim/student_function.h"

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
