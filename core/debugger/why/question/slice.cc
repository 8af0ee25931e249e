#include "why/question/slice.h"

#include <ranges>
#include <utility>

#include "base/text.h"
#include "narration/condition_text.h"
#include "narration/key_and_entry_format.h"
#include "narration/step_context.h"
#include "sim/branches.h"
#include "sim/invariants/member_status.h"
#include "sim/world_lookups.h"
#include "trace/request_text.h"
#include "why/question/follow.h"
#include "why/steps/why.h"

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
    if (is_its_subject && one.kind->text.starts_with(text("{{{}}} ", operand.name)))
      operand.text = "it";
  }
  return narration::fill_pattern(one.kind->text, fact, {!is_now, known});
}

}  // namespace

std::string as_sentence(std::string clause) {
  // Members and clients keep their names: n1, c2.
  const bool is_word = clause.size() > 1 && clause[0] >= 'a' && clause[0] <= 'z' &&
                       (clause[1] < '0' || clause[1] > '9');
  if (is_word) clause[0] = static_cast<char>(clause[0] - 'a' + 'A');
  return clause.ends_with('.') || clause.ends_with('?') ? clause : clause + ".";
}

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
  const FactKind& row = kind.row();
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
  return facts_.emplace_back(&row, std::move(link));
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
  narration::Sentence sentence = narration::narrate(scene.before, action, scene.after).sentence;
  return facts_.emplace_back(
      nullptr,
      WhyLink{.role = role,
              .step = step,
              .sentence = std::move(sentence.text),
              .label = std::move(sentence.label),
              .about = std::move(sentence.about),
              .time = scene.after.now(),
              .fact = narration::fact_of_step(scene, step),
              .group = role == LinkRole::Trigger ? FactGroup::Fault : FactGroup::Decision});
}

// One command can cut or degrade many links, and its last step alone does not say so.
void Slice::suspect_links(const std::vector<trace::Blocker>& links, std::size_t step) {
  std::vector<trace::Blocker> then = links;
  std::size_t first = step;
  while (first > 1 && holds_alternative<sim::Cut>(run().action_before(first - 1)) &&
         !sim::begins_line(run(), first))
    --first;
  // The links that an earlier line has cut have a fact of their own.
  std::erase_if(then, [&](const trace::Blocker& one) {
    return one.kind == trace::Blocker::Kind::CutLink &&
           (!world_at(step).network().is_cut(one.at, one.to) ||
            world_at(first - 1).network().is_cut(one.at, one.to));
  });
  if (then.empty()) return;
  add("links", step, {then.front().at, then.front().to},
      {{"links", trace::blockers_text(world_at(step), then, trace::Tense::Present)}});
}

void Slice::suspect_one(const trace::Blocker& blocker, const std::vector<trace::Blocker>& all,
                        std::size_t position) {
  using Kind = trace::Blocker::Kind;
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
    const bool is_injected = narration::is_act_of_people(action);
    const SlicedFact& fault =
        add_narrated(step, is_injected ? LinkRole::Trigger : LinkRole::Spread);
    if (blocker.kind == Kind::CutLink && fault.link.fact.id.kind != "cut-off") {
      facts_.pop_back();
      suspect_links(of_kind(all, Kind::CutLink), step);
    }
    if (blocker.kind == Kind::Down) suspect_removal(*this, blocker.at.no, step);
  }
}

void Slice::suspect(const std::vector<trace::Blocker>& blockers, std::size_t position) {
  using Kind = trace::Blocker::Kind;
  for (const trace::Blocker& blocker : blockers) {
    if (blocker.kind != Kind::DegradedLink) suspect_one(blocker, blockers, position);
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
  suspect_links(degraded, step);
}

// -- the answer

void Slice::conclude(SlicedFact& outcome) {
  outcome_ = outcome;
  outcome_->link.weight = FactWeight::InOpening;
  question_.position = outcome.link.step;
  question_.until = std::max(question_.position, run().position());
}

void Slice::conclude_step(std::size_t step, LinkRole role) {
  const narration::Answer answer = narration::why(*this, step);
  question_.found.sentence = answer.text;
  for (const narration::Cause& cause : answer.causes) {
    if (cause.position == step) continue;
    const sim::Action action = run().action_before(cause.position);
    const bool is_command = holds_alternative<sim::Submit>(action) &&
                            sim::submitted<client::PauseWatch>(action) == nullptr;
    SlicedFact& fact = add_narrated(
        cause.position, narration::is_act_of_people(action) ? LinkRole::Trigger : LinkRole::Spread);
    if (!is_command) continue;
    fact.as(LinkRole::Setup).link.group = FactGroup::Sent;
    if (const auto* call = sim::submitted<client::BeginCall>(action))
      fact.link.label = narration::request_label(world(), call->request);
    if (const auto* watch = sim::submitted<client::BeginWatch>(action))
      fact.link.label = narration::cut("watch " + narration::shown_key(watch->request.key));
  }
  SlicedFact none;
  SlicedFact& outcome = step == 0 ? none : add_narrated(step, role);
  // The reason for a panic is general, and does not say who stopped.
  if (std::ranges::any_of(outcome.link.about.members, [&](std::uint32_t no) {
        return no != 0 && no <= world_at(step).member_count() &&
               narration::panic_reason(world_at(step).member(no).panic_text()) == answer.text;
      }))
    question_.found.sentence = text("{} {}", outcome.link.sentence, answer.text);
  conclude(outcome);
}

// A fact that was found on two ways keeps the larger of its two parts.
void Slice::drop_repeats() {
  std::deque<SlicedFact> kept;
  for (SlicedFact& one : facts_) {
    if (is_repeat(one, *outcome_)) continue;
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

std::string Slice::opening() {
  std::vector<SlicedFact*> chosen;
  for (const auto& [part, limit] : {std::pair(FactPart::Reason, kMaxReasonsInOpening),
                                    std::pair(FactPart::Remark, kMaxRemarksInOpening)}) {
    std::size_t count = 0;
    for (SlicedFact& one : facts_) {
      if (one.part == part && one.kind != nullptr && count++ < limit) chosen.push_back(&one);
    }
  }
  std::vector<std::string> sentences{outcome_->kind == nullptr
                                         ? question_.found.sentence
                                         : opening_clause(*outcome_, outcome_->link, false)};
  for (SlicedFact* one : chosen) {
    one->link.weight = FactWeight::InOpening;
    // `trace` words a member's check as a whole sentence.
    const bool is_because = one == chosen.front() && one->part == FactPart::Reason &&
                            outcome_->kind != nullptr && one->kind != &KindName("checked").row();
    if (is_because) {
      sentences.front() += ", because " + opening_clause(*one, outcome_->link, true);
    } else {
      sentences.push_back(opening_clause(*one, outcome_->link, false));
    }
    if (!one->kind->rule.empty()) sentences.emplace_back(one->kind->rule);
  }
  if (outcome_->kind != nullptr && !outcome_->kind->rule.empty())
    sentences.emplace_back(outcome_->kind->rule);
  for (std::string& one : sentences) {
    if (!one.ends_with('.')) one = as_sentence(std::move(one));
  }
  return joined(sentences, " ");
}

WhyQuestion Slice::take_question() {
  drop_repeats();
  question_.found.sentence = opening();
  std::vector<WhyLink>& out = question_.found.links;
  std::size_t reasons = 0;
  for (SlicedFact& one : facts_) {
    if (one.link.step == 0) continue;
    if (one.part == FactPart::Reason && ++reasons <= kMaxReasonsInOpening + 1)
      one.link.weight = std::max(one.link.weight, FactWeight::Deciding);
    if (one.part == FactPart::Detail || one.link.step > question_.position)
      one.link.weight = FactWeight::Detail;
    out.push_back(std::move(one.link));
  }
  // Within a step, the fault or request comes first, and a later finding is an earlier cause.
  std::ranges::reverse(out);
  std::ranges::stable_sort(out, {}, [](const WhyLink& one) {
    return std::tuple(one.step, one.role > LinkRole::Trigger, one.is_of_state);
  });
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
