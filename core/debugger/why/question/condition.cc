// Names the values that decide a condition, and continues with the answers about the things behind them.
#include "why/question/condition.h"

#include <algorithm>

#include "base/text.h"
#include "why/question/slice.h"

namespace orrery::explain {
namespace {

// More would not fit an answer's links.
constexpr std::size_t kMaxThingsBehind = 2;
constexpr std::size_t kMaxPartsNamed = 4;
constexpr std::size_t kMaxLinksBehind = 5;

// Two topics can lead to the same fact, as a key and its lease do.
bool have_one_outcome(const WhyQuestion& one, const WhyQuestion& other) {
  if (one.found.links.empty() || other.found.links.empty()) return one.topic == other.topic;
  return one.found.links.back().fact == other.found.links.back().fact;
}

std::vector<WhyQuestion> questions_behind(const sim::Timeline& timeline,
                                          const WhyCondition& condition) {
  std::vector<WhyQuestion> out;
  for (const ConditionPart& part : condition.parts) {
    for (const WhyTopic& topic : part.behind) {
      if (out.size() == kMaxThingsBehind) return out;
      auto question = question_about(timeline, topic);
      if (!question) continue;
      const bool is_new = std::ranges::none_of(
          out, [&](const WhyQuestion& one) { return have_one_outcome(one, *question); });
      if (is_new) out.push_back(*std::move(question));
      break;
    }
  }
  return out;
}

std::string values_text(const WhyCondition& condition) {
  std::vector<std::string> values;
  for (const ConditionPart& part : condition.parts) {
    if (!part.values.empty() && std::ranges::count(values, part.values) == 0)
      values.push_back(part.values);
  }
  if (values.empty()) return "it reads nothing of the run";
  const std::size_t more = values.size() - std::min(values.size(), kMaxPartsNamed);
  values.resize(values.size() - more);
  return joined(values, "; ") + (more == 0 ? "" : text("; and {} more", more));
}

// Merges the links of the answers. Of too many, the steps between a cause and its outcome go first.
std::vector<WhyLink> links_behind(const std::vector<WhyQuestion>& questions, std::size_t position) {
  std::vector<WhyLink> out;
  for (const WhyQuestion& question : questions) {
    for (WhyLink link : question.found.links) {
      const bool is_ending = link.role == LinkRole::Harm || link.role == LinkRole::Outcome;
      if ((is_ending && link.step >= position) ||
          std::ranges::count(out, link.step, &WhyLink::step) > 0)
        continue;
      if (is_ending) link.role = LinkRole::Spread;
      out.push_back(std::move(link));
    }
  }
  std::ranges::stable_sort(out, {}, &WhyLink::step);
  while (out.size() > kMaxLinksBehind) {
    auto dropped = std::ranges::find(out, LinkRole::Spread, &WhyLink::role);
    if (dropped == out.end()) dropped = std::ranges::find(out, LinkRole::Setup, &WhyLink::role);
    out.erase(dropped == out.end() ? out.begin() : dropped);
  }
  return out;
}

// It is shown where the first thing behind it is.
WhyLink outcome_of_condition(const sim::Timeline& timeline, const WhyCondition& condition,
                             const std::vector<WhyQuestion>& behind) {
  Slice slice(timeline, StepTopic{});
  WhyLink out = slice
                    .add_state("condition", timeline.position(), {},
                               {{"condition", condition.text},
                                {"value", std::string(condition.is_true ? "true" : "false")}})
                    .link;
  if (!behind.empty() && !behind.front().found.links.empty()) {
    out.panel = behind.front().found.links.back().panel;
    out.about = behind.front().found.links.back().about;
  }
  return out;
}

}  // namespace

Result<WhyQuestion> question_about_condition(const sim::Timeline& timeline,
                                             const ConditionTopic& topic) {
  if (!topic.condition) return fail(Errc::InvalidArgument, "expected a condition");
  const WhyCondition& condition = *topic.condition;
  const std::string_view value = condition.is_true ? "true" : "false";
  const std::vector<WhyQuestion> behind = questions_behind(timeline, condition);
  WhyQuestion out{.topic = topic,
                  .outcome = {},
                  .text = text("Why is `{}` {}?", condition.text, value),
                  .about = text("the condition `{}`", condition.text),
                  .position = timeline.position()};
  std::vector<std::string> openings{text(
      "It is {}{}: {}.", value, condition.is_as_expected ? " now" : "", values_text(condition))};
  for (const WhyQuestion& one : behind) {
    openings.push_back(one.found.sentence);
    out.grace = std::max(out.grace, one.grace);
  }
  out.found.sentence = joined(openings, " ");
  if (out.position == 0) return out;
  if (condition.value_in) out.outcome = ConditionFalseOutcome{};
  out.found.links = links_behind(behind, out.position);
  out.found.links.push_back(outcome_of_condition(timeline, condition, behind));
  return out;
}

OutcomeCheck check_condition(const ConditionTopic& topic, const sim::World& world) {
  const WhyCondition& condition = *topic.condition;
  const Result<bool> value = condition.value_in(world);
  if (!value && value.error().code == Errc::NotFound)
    return {OutcomeCheck::Kind::Unknown, value.error().detail};
  // As for `expect`, a condition without a value does not hold.
  const bool is_true = value.value_or(false);
  return {is_true == condition.is_true ? OutcomeCheck::Kind::Same : OutcomeCheck::Kind::Different,
          text("`{}` is {}", condition.text, is_true ? "true" : "false")};
}

}  // namespace orrery::explain
