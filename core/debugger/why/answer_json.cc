#include "why/answer_json.h"

#include <array>
#include <functional>

#include "base/text.h"
#include "replay/margin_text.h"
#include "replay/replay_source.h"
#include "replay/scenario_replays.h"
#include "trace/fact_identity.h"

namespace orrery::explain {
namespace {

template <class Items, class Convert>
AnswerJson json_list(const Items& items, const Convert& convert) {
  AnswerJson out = AnswerJson::array();
  for (const auto& item : items) out.push_back(convert(item));
  return out;
}

AnswerJson link_json(const WhyLink& link) {
  return {{"role", to_text(link.role)}, {"step", link.step},          {"sentence", link.sentence},
          {"file", link.file},          {"line", link.line},          {"values", link.values},
          {"panel", link.panel},        {"tested", link.is_tested()}, {"test", link.test},
          {"time", link.time.value()}};
}

AnswerJson bounds_json(const VariedLine& varied, const MarginBounds& bounds) {
  const auto line = [&](std::int64_t amount) {
    return amount == 0 ? AnswerJson() : AnswerJson(varied.with(amount));
  };
  return {{"seed", bounds.seed},
          {"survived", line(bounds.survived)},
          {"not_survived", line(bounds.not_survived)}};
}

AnswerJson margin_json(const Margin& margin) {
  constexpr std::array kQuantities{"period", "delay", "rate", "clock", "clock"};
  AnswerJson out = {{"line", margin.line.label},
                    {"command", margin.line.text},
                    {"quantity", kQuantities.at(static_cast<std::size_t>(margin.varied.quantity))},
                    {"left_out", json_list(margin.left_out, std::identity())}};
  out.update(bounds_json(margin.varied, margin.bounds));
  out["other_seeds"] = json_list(
      margin.other_seeds, [&](const MarginBounds& one) { return bounds_json(margin.varied, one); });
  out["sentence"] = margin_text(margin);
  return out;
}

AnswerJson fact_json(const WhyLink& link, trace::LastingFacts& identities) {
  const narration::Fact& fact = link.fact;
  const narration::FactId step_id = identities.identify(link.step);
  const auto place = [](const server::Address& one) {
    return one.no == 0 ? "" : server::to_text(one);
  };
  AnswerJson operands = AnswerJson::object();
  for (const narration::Operand& one : fact.operands) {
    operands[std::string(one.name)] =
        one.type == narration::Operand::Type::Text ? AnswerJson(one.text) : AnswerJson(one.number);
  }
  return {{"line", step_id.line},
          {"kind", fact.id.kind},
          {"subject", fact.id.subject},
          {"step_id", trace::to_text(step_id)},
          {"step", link.step},
          {"last_step", fact.last_step},
          {"time", link.time.value()},
          {"until", fact.until.value()},
          {"at", place(fact.at)},
          {"to", place(fact.to)},
          {"operands", std::move(operands)},
          {"sentence", link.sentence}};
}

// Without a scenario, the run is one line without a label.
std::vector<trace::LabeledSteps> labeled_steps(const sim::Timeline& timeline,
                                               const ScenarioReplays* scenario) {
  if (scenario == nullptr) return {{.label = "", .end = branch_length(timeline)}};
  std::vector<trace::LabeledSteps> out;
  for (const ReplayedLine& one : scenario->lines()) {
    if (one.steps.end > one.steps.begin)
      out.push_back({one.row.label, one.steps.begin, one.steps.end});
  }
  return out;
}

AnswerJson facts_json(const WhyAnswer& answer, const sim::Timeline& timeline,
                      const ScenarioReplays* scenario) {
  std::vector<WhyLink> facts = all_facts(answer);
  std::erase_if(facts,
                [](const WhyLink& one) { return one.fact.id.kind.empty() || one.step == 0; });
  trace::FactRecord record;
  trace::LastingFacts identities(timeline, labeled_steps(timeline, scenario), record);
  return json_list(facts, [&](const WhyLink& one) { return fact_json(one, identities); });
}

AnswerJson fault_json(const TestedFault& one) {
  constexpr std::array kRoles{"needed", "substitute", "irrelevant", "untested"};
  return {{"step", one.step},
          {"name", one.name},
          {"line", one.line.label},
          {"command", one.line.text},
          {"role", kRoles.at(static_cast<std::size_t>(one.role))},
          {"result", one.result}};
}

AnswerJson event_json(const std::optional<StoryEvent>& one) {
  constexpr std::array kKinds{"fault",    "repair",       "faulty-line", "elected",  "deposed",
                              "sent",     "stuck",        "decision",    "served",   "took-effect",
                              "ended",    "disconnected", "resumed",     "received", "renewed",
                              "extended", "expired",      "acquired",    "result"};
  if (!one) return nullptr;
  return {{"kind", kKinds.at(static_cast<std::size_t>(one->kind))},
          {"step", one->step},
          {"time", one->time.value()},
          {"member", one->member},
          {"sentence", one->sentence}};
}

AnswerJson story_json(const Story& story) {
  const auto row_json = [](const StoryRow& row) -> AnswerJson {
    return {{"here", event_json(row.here)},
            {"there", event_json(row.there)},
            {"shared", row.is_shared}};
  };
  return {{"title", story.other.title},
          {"command", story.other.command},
          {"rows", json_list(story.rows, row_json)}};
}

AnswerJson subject_json(const WhyQuestion& question) {
  const RequestTopic* request = request_in(question.topic);
  const WatchTopic* watch = watch_in(question.topic);
  const Involved& things = question.involved;
  return {
      {"request", request == nullptr ? "" : text("c{}:{}", request->client, request->call)},
      {"watch", watch == nullptr ? "" : text("c{}:{}", watch->client, watch->watch)},
      {"members", json_list(things.members, [](std::uint32_t no) { return text("n{}", no); })},
      {"keys", json_list(things.keys, std::identity())},
      {"leases", json_list(things.leases, [](LeaseId id) { return text("{:x}", id.value()); })}};
}

AnswerJson difference_json(const std::optional<StateDifference>& one) {
  if (!one) return nullptr;
  return {{"step", one->step},
          {"member", one->member},
          {"path", one->path},
          {"here", one->here},
          {"with_fix", one->with_fix}};
}

AnswerJson remedy_json(const Remedy& one) {
  return {{"name", one.name},
          {"setting", one.setting},
          {"verdict", to_text(one.verdict)},
          {"helps", one.helps()},
          {"tested", one.is_tested()},
          {"current", one.current},
          {"instead", one.instead},
          {"limit", one.limit},
          {"price", one.price},
          {"step", one.step},
          {"command", one.command},
          {"worse", json_list(one.worse, std::identity())},
          {"other_seeds", one.other_seeds},
          {"helped_seeds", one.helped_seeds}};
}

}  // namespace

AnswerJson json_of(const WhyAnswer& answer, const sim::Timeline& timeline,
                   const ScenarioReplays* scenario) {
  const auto non_cause = [](const NonCause& one) -> AnswerJson {
    return {{"step", one.step}, {"name", one.name}};
  };
  const auto offer = [](const WhatIfOffer& one) -> AnswerJson {
    return {{"question", one.question}, {"command", one.command}};
  };
  return {{"question", answer.question.text},
          {"step", answer.question.position},
          {"answer", answer.sentence},
          {"links", json_list(answer.links, link_json)},
          {"facts", facts_json(answer, timeline, scenario)},
          {"not_causes", json_list(answer.non_causes, non_cause)},
          {"notes", json_list(answer.notes, std::identity())},
          {"bug", answer.bug},
          {"rule", answer.rule},
          {"first_difference", difference_json(answer.first_difference)},
          {"what_if", json_list(answer.what_if, offer)},
          {"with_fix", answer.with_fix ? answer.with_fix->command : ""},
          {"complete", answer.is_complete},
          {"replays", answer.replays},
          {"remedies", json_list(answer.remedies, remedy_json)},
          {"subject", subject_json(answer.question)},
          {"result", answer.result},
          {"faults", json_list(answer.faults, fault_json)},
          {"result_without_faults",
           answer.result_without_faults ? AnswerJson(*answer.result_without_faults) : AnswerJson()},
          {"verdicts", json_list(answer.verdicts, std::identity())},
          {"stories", json_list(answer.stories, story_json)},
          {"margins", json_list(answer.margins, margin_json)}};
}

std::string json_line(const AnswerJson& value) {
  return value.dump(-1, ' ', false, AnswerJson::error_handler_t::replace);
}

}  // namespace orrery::explain
