#include "why/question/slice.h"

#include <ranges>
#include <utility>

#include "base/text.h"
#include "narration/condition_text.h"
#include "narration/key_and_entry_format.h"
#include "narration/sentence_template.h"
#include "narration/step_context.h"
#include "sim/branches.h"
#include "sim/invariants/member_status.h"
#include "sim/world_lookups.h"
#include "trace/request_text.h"
#include "why/question/follow.h"
#include "why/question/panic_reasons.h"

namespace orrery::explain {
namespace {

using FactPart = SlicedFact::Part;

constexpr std::size_t kMaxReasonsInOpening = 4;
constexpr std::size_t kMaxRemarksInOpening = 2;

template <class Item>
void add_once(std::vector<Item>& items, Item item) {
  if (!std::ranges::contains(items, item)) items.push_back(std::move(item));
}

std::string subject_of_fact(const narration::Fact& fact) {
  for (const std::string_view name : {"call", "request", "watch", "lease", "program", "key"}) {
    if (const narration::Operand* operand = fact.find(name)) return operand->text;
  }
  return fact.at.no == 0 ? "" : server::to_text(fact.at);
}

bool is_repeat(const SlicedFact& one, const SlicedFact& other) {
  const narration::Fact& a = one.link.fact;
  const narration::Fact& b = other.link.fact;
  // Two looks at a state that has not changed find the same fact.
  const bool is_same_state = one.link.is_of_state && other.link.is_of_state && a.until == b.until &&
                             a.operands == b.operands;
  return (a.step == b.step || is_same_state) && a.id == b.id && a.at == b.at && a.to == b.to;
}

std::vector<trace::Blocker> of_kind(std::vector<trace::Blocker> all, trace::Blocker::Kind kind) {
  std::erase_if(all, [&](const trace::Blocker& one) { return one.kind != kind; });
  return all;
}

// The command that removed a member, which has stopped in this step because of it.
void suspect_removal(Slice& slice, std::uint32_t no, std::size_t step) {
  const server::Member& member = slice.world_at(step).member(no);
  if (!invariants::was_removed(member)) return;
  const FoundCall call = last_call(slice.world_at(step), [&](const client::Call& one) {
    const auto* remove =
        trace::message_in<rpc::MemberRemoveRequest, rpc::ClusterRequest>(one.request);
    return remove != nullptr && remove->id == member.id();
  });
  if (call) add_sending(slice, call, LinkRole::Trigger);
}

// A fact is in the present tense while it lasts. After "because", the outcome's own subject is "it".
std::string opening_clause(const SlicedFact& one, const WhyLink& end, bool follows_outcome) {
  const narration::Operand* call = end.fact.find("call");
  const bool is_now =
      end.is_of_state && one.link.is_of_state && one.link.fact.last_step >= end.step;
  const std::string_view known =
      follows_outcome && call != nullptr ? call->text : std::string_view();
  narration::Fact fact = one.link.fact;
  for (narration::Operand& operand : fact.operands) {
    const narration::Operand* named = end.fact.find(operand.name);
    const bool is_its_subject = follows_outcome && named != nullptr && *named == operand &&
                                (operand.name == "program" || operand.name == "watch");
    if (is_its_subject && one.words.starts_with(text("{{{}}} ", operand.name))) operand.text = "it";
  }
  return narration::fill_pattern(one.words, fact, {!is_now, known});
}

// Says when each reason of an opening happened, as seen from the one before it.
class OpeningOrder {
 public:
  std::string_view connective_of(const SlicedFact& one) {
    const WhyLink& next = one.link;
    if (next.step == 0 || one.part != FactPart::Reason) return {};
    const WhyLink* last = std::exchange(last_, &next);
    const bool was_earlier = std::exchange(is_earlier_, false);
    // A state, and what a check has found, have no moment of their own.
    if (last == nullptr || next.is_of_state || one.kind == nullptr || next.time == last->time)
      return {};
    const bool is_wait = last->is_of_state && last->fact.until != Nanos(0);
    if (next.step > last->step)
      return is_wait && next.time <= last->fact.until ? "meanwhile, " : "later, ";
    is_earlier_ = true;
    return was_earlier ? "before that, " : "earlier, ";
  }

 private:
  const WhyLink* last_ = nullptr;  // not state
  bool is_earlier_ = false;
};

}  // namespace

SlicedFact& SlicedFact::as(Part new_part) {
  part = new_part;
  return *this;
}

SlicedFact& SlicedFact::as(LinkRole role) {
  link.role = role;
  return *this;
}

SlicedFact& SlicedFact::in_view(std::string_view panel) {
  link.panel = panel;
  return *this;
}

SlicedFact& SlicedFact::cites(const std::optional<GuardRecord>& condition) {
  if (!condition) return *this;
  link.file = condition->file;
  link.line = condition->line;
  link.values = narration::operands_text(*condition, " = ");
  return *this;
}

Slice::Slice(const sim::Timeline& timeline, WhyTopic topic, ProgressCallback progress_callback)
    : RunPast(timeline),
      progress_callback_(std::move(progress_callback)),
      position_(timeline.position()) {
  question_.topic = std::move(topic);
}

// -- the run

Nanos Slice::time_between(std::size_t from, std::size_t until) {
  return Nanos(world_at(until).now() - world_at(from).now());
}

std::size_t Slice::position_at(Nanos time) {
  if (world().now() <= time) return position_;
  const std::size_t later =
      since(position_, [&](const sim::World& then) { return then.now() > time; });
  return later == 0 ? 0 : later - 1;
}

std::size_t Slice::timeouts_before(std::size_t position, std::int64_t tenths) {
  const sim::World& then = world_at(position);
  const std::int64_t span = then.config().settings.raft.election_timeout().value() * tenths / 10;
  return std::min(position, position_at(then.now() - span));
}

flow::RunFlow* Slice::flow() {
  if (!flow_ && run().config().program.empty()) flow_ = std::make_shared<flow::RunFlow>(run());
  return flow_.get();
}

std::optional<GuardRecord> Slice::condition_at(std::size_t step,
                                               std::initializer_list<std::string_view> functions) {
  if (step == 0) return std::nullopt;
  const sim::Explanation explanation = world_at(step - 1).explain(run().action_before(step));
  for (const GuardRecord& guard : explanation.guards | std::views::reverse) {
    for (const std::string_view function : functions) {
      if (narration::is_tested_in(guard, function)) return guard;
    }
  }
  return std::nullopt;
}

// -- the question

void Slice::ask(std::string text, std::string about) {
  question_.text = std::move(text);
  question_.about = std::move(about);
}

void Slice::involve(const Blob& key) {
  add_once(question_.involved.keys, std::string(key.view()));
}

void Slice::involve(LeaseId lease) {
  if (lease != LeaseId(0)) add_once(question_.involved.leases, lease);
}

void Slice::expect(WhyOutcome outcome, Nanos grace) {
  question_.outcome = std::move(outcome);
  question_.grace = grace;
}

void Slice::expect_result(ResultOutcome outcome) {
  // Only a walk from the first step can tell a result.
  if (world_at(0).steps() == 0) expect(std::move(outcome));
}

void Slice::expect_result(const RequestTopic& request) {
  const client::Call* call = find_call(world(), request.client, request.call);
  if (call == nullptr) return;
  expect_result({.work = {.client = request.client, .call = request.call},
                 .name = short_call_name(call->request),
                 .until = std::max(position_, run().position())});
}

void Slice::expect_result(const WatchTopic& watch, std::string name) {
  const std::string& own = find_watch(world(), watch.client, watch.watch)->name;
  expect_result({.work = {.kind = result::StartedWork::Kind::Watch,
                          .client = watch.client,
                          .call = own.empty() ? watch.watch : 0,
                          .name = own},
                 .name = std::move(name),
                 .until = position_});
}

void Slice::expect_result(std::uint32_t client, const client::Program& program) {
  expect_result(
      {.work = {.kind = result::StartedWork::Kind::Program, .client = client, .name = program.name},
       .name = program_name(client, program),
       .until = std::max(position_, run().position())});
}

// -- the facts

SlicedFact& Slice::add(KindName kind, std::size_t step, FactPlaces places,
                       narration::Operands operands) {
  SlicedFact& out = add_worded(kind.row(), step, places, std::move(operands));
  out.kind = &kind.row();
  return out;
}

SlicedFact& Slice::add_check(narration::WordedFact check, std::size_t step, std::uint32_t member,
                             std::string_view panel) {
  return add_worded(
      {check.kind, LinkRole::Rule, FactGroup::Decision, panel, "decides", check.words}, step,
      {member}, std::move(check.operands));
}

SlicedFact& Slice::add_worded(const FactKind& row, std::size_t step, FactPlaces places,
                              narration::Operands operands) {
  WhyLink link{.role = row.role, .step = step, .time = world_at(step).now(), .group = row.group};
  link.panel = row.panel;
  link.fact = {.at = places.at,
               .to = places.to,
               .operands = std::move(operands),
               .step = step,
               .last_step = step,
               .time = link.time};
  link.fact.id = {.kind = row.name, .subject = subject_of_fact(link.fact)};
  link.sentence = as_sentence(narration::fill_pattern(row.text, link.fact));
  link.label =
      narration::cut(narration::fill_pattern(row.label, link.fact), narration::kMaxLabelCharacters);
  for (const server::Address& place : {places.at, places.to}) {
    if (place.no == 0) continue;
    if (place.kind == server::Address::Kind::Client) {
      link.about.client = place.no;
    } else if (place.no <= world_at(step).member_count()) {
      add_once(link.about.members, place.no);
    }
  }
  return facts_.emplace_back(nullptr, row.text, std::move(link));
}

SlicedFact& Slice::add_state(KindName kind, std::size_t position, FactPlaces places,
                             narration::Operands operands) {
  SlicedFact& out = add(kind, position, places, std::move(operands));
  out.link.is_of_state = true;
  return out;
}

SlicedFact& Slice::add_wait(KindName kind, Stretch stretch, FactPlaces places,
                            narration::Operands operands) {
  const std::size_t end = std::max(stretch.end, stretch.position);
  operands.emplace_back("time", time_between(stretch.step, end));
  SlicedFact& out = add_state(kind, stretch.step, places, std::move(operands));
  out.link.fact.last_step = stretch.position;
  out.link.fact.until = world_at(end).now();
  out.link.fact.is_ongoing = stretch.end == 0;
  return out;
}

SlicedFact& Slice::add_narrated(std::size_t step, LinkRole role) {
  const sim::Action action = run().action_before(step);
  const narration::StepScene scene(world_at(step - 1), action, world_at(step));
  narration::Fact fact = narration::fact_of_step(scene, step);
  if (role <= LinkRole::Spread && is_fault_or_repair(action)) {
    if (SlicedFact* whole = add_whole_fault(*this, fact)) return whole->as(role);
  }
  narration::Sentence sentence = narration::narrate(scene.before, action, scene.after).sentence;
  return facts_.emplace_back(
      nullptr, "",
      WhyLink{.role = role,
              .step = step,
              .sentence = std::move(sentence.text),
              .label = std::move(sentence.label),
              .about = std::move(sentence.about),
              .time = scene.after.now(),
              .fact = std::move(fact),
              .group = role == LinkRole::Trigger ? FactGroup::Fault : FactGroup::Decision});
}

void Slice::suspect_one(const trace::Blocker& blocker, std::size_t position) {
  for (const std::size_t step : steps_behind({blocker}, position)) {
    const sim::Action action = run().action_before(step);
    const auto is_there = [&](const SlicedFact& one) {
      return one.link.step == step && one.link.role == LinkRole::Trigger;
    };
    if (std::ranges::any_of(facts_, is_there)) continue;
    if (const auto* call = sim::submitted<client::BeginCall>(action)) {
      add_request(*this, step, {server::client_address(get<sim::Submit>(action).client)},
                  call->request)
          .as(LinkRole::Trigger);
      continue;
    }
    add_narrated(step, narration::is_act_of_people(action) ? LinkRole::Trigger : LinkRole::Spread);
    if (blocker.kind == trace::Blocker::Kind::Down) suspect_removal(*this, blocker.at.no, step);
  }
}

void Slice::suspect(const std::vector<trace::Blocker>& blockers, std::size_t position) {
  using Kind = trace::Blocker::Kind;
  for (const trace::Blocker& blocker : blockers) {
    if (blocker.kind != Kind::DegradedLink) suspect_one(blocker, position);
    if (blocker.kind == Kind::NotStarted)
      add_state("not-started", position, {blocker.at}).remarks();
  }
  const std::vector<trace::Blocker> degraded = of_kind(blockers, Kind::DegradedLink);
  const std::vector<std::size_t> steps = steps_behind(degraded, position);
  if (steps.empty()) return;
  std::size_t step = std::ranges::max(steps);
  while (step < position && holds_alternative<sim::SetLink>(run().action_before(step + 1)) &&
         !sim::begins_line(run(), step + 1))
    ++step;
  add_narrated(step, LinkRole::Trigger);
}

void Slice::keep_out_of_opening(std::size_t first) {
  for (SlicedFact& one : facts_ | std::views::drop(first)) {
    if (one.part == FactPart::Reason) one.link.weight = FactWeight::Deciding;
    one.part = std::min(one.part, FactPart::Row);
  }
}

// -- the answer

void Slice::conclude(SlicedFact& outcome) {
  outcome_ = outcome;
  outcome_->link.weight = FactWeight::InOpening;
  question_.position = outcome.link.step;
  question_.until = std::max(question_.position, run().position());
}

const WhyLink& Slice::conclude_step(std::size_t step, LinkRole role) {
  conclude(add_narrated(step, role));
  follow_step(*this, step);
  // The headline has said that the leader steps down.
  std::erase_if(facts_, [&](const SlicedFact& one) {
    return one.link.step == step && one.link.group == FactGroup::Deposed;
  });
  const sim::Action action = run().action_before(step);
  const narration::StepScene scene(world_at(step - 1), action, world_at(step));
  if (scene.member != 0 && scene.member <= scene.after.member_count() && scene.is == nullptr)
    step_reason_ = panic_reason(scene.after.member(scene.member).panic_text());
  const std::vector<narration::MatchedSentence> rows = narration::spoken_of(scene);
  if (step_reason_.empty() && !rows.empty() &&
      !std::ranges::contains(facts_, FactPart::Reason, &SlicedFact::part))
    step_reason_ = rows.front().values.fill(rows.front().row->because);
  return outcome_->link;
}

// A fact that was found on two ways keeps the larger of its two parts.
void Slice::drop_repeats() {
  std::deque<SlicedFact> kept;
  for (SlicedFact& one : facts_) {
    if (outcome_ && is_repeat(one, *outcome_)) continue;
    const auto known =
        std::ranges::find_if(kept, [&](const SlicedFact& other) { return is_repeat(one, other); });
    if (known == kept.end()) {
      kept.push_back(std::move(one));
      continue;
    }
    known->part = std::max(known->part, one.part);
    if (one.link.role == LinkRole::Trigger) known->link.role = one.link.role;
  }
  facts_ = std::move(kept);
}

std::vector<SlicedFact*> Slice::opening_facts() {
  std::vector<SlicedFact*> out;
  for (const auto& [part, limit] : {std::pair(FactPart::Reason, kMaxReasonsInOpening),
                                    std::pair(FactPart::Remark, kMaxRemarksInOpening)}) {
    std::size_t count = 0;
    for (SlicedFact& one : facts_) {
      if (one.part == part && !one.words.empty() && count++ < limit) out.push_back(&one);
    }
  }
  return out;
}

std::string Slice::opening() {
  const WhyLink& end = outcome_->link;
  std::vector<SlicedFact*> chosen = opening_facts();
  for (SlicedFact* one : chosen) one->link.weight = FactWeight::InOpening;
  std::vector<std::string> out;
  const auto add_rule = [&](const SlicedFact& one) {
    if (one.kind != nullptr && !one.kind->rule.empty()) out.emplace_back(one.kind->rule);
  };
  OpeningOrder order;
  if (outcome_->words.empty()) {
    // The question about a step quotes its headline.
    if (!holds_alternative<StepTopic>(question_.topic)) out.push_back(end.sentence);
    if (!step_reason_.empty()) out.push_back(step_reason_);
  } else if (chosen.empty() || chosen.front()->part != FactPart::Reason) {
    out.push_back(as_sentence(opening_clause(*outcome_, end, false)));
  } else {
    out.push_back(as_sentence(text("{}, because {}", opening_clause(*outcome_, end, false),
                                   opening_clause(*chosen.front(), end, true))));
    add_rule(*chosen.front());
    order.connective_of(*chosen.front());
    chosen.erase(chosen.begin());
  }
  for (const SlicedFact* one : chosen) {
    out.push_back(
        as_sentence(text("{}{}", order.connective_of(*one), opening_clause(*one, end, false))));
    add_rule(*one);
  }
  add_rule(*outcome_);
  return joined(out, " ");
}

std::vector<WhyLink> Slice::take_facts() {
  drop_repeats();
  std::vector<WhyLink> out;
  std::size_t reasons = 0;
  for (SlicedFact& one : facts_) {
    if (one.link.step == 0) continue;
    if (one.part == FactPart::Reason && ++reasons <= kMaxReasonsInOpening + 1)
      one.link.weight = std::max(one.link.weight, FactWeight::Deciding);
    if (one.part == FactPart::Detail || (outcome_ && one.link.step > outcome_->link.step))
      one.link.weight = FactWeight::Detail;
    out.push_back(std::move(one.link));
  }
  // Within a step, the fault or request comes first, and a later finding is an earlier cause.
  std::ranges::reverse(out);
  std::ranges::stable_sort(out, {}, [](const WhyLink& one) {
    return std::tuple(one.step, one.role > LinkRole::Trigger, one.is_of_state);
  });
  return out;
}

WhyQuestion Slice::take_question() {
  drop_repeats();
  question_.found.sentence = opening();
  std::vector<WhyLink>& out = question_.found.links = take_facts();
  if (question_.position == 0) {
    // Before the first step, there is nothing that a replay could leave out.
    question_.outcome = {};
    out.clear();
  } else {
    out.push_back(std::move(outcome_->link));
  }
  for (const WhyLink& link : out | std::views::reverse) {
    for (const std::uint32_t member : link.about.members)
      add_once(question_.involved.members, member);
  }
  return std::move(question_);
}

}  // namespace orrery::explain
