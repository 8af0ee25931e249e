#include "why/question/inquiry.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "base/text.h"
#include "narration/condition_text.h"
#include "narration/key_and_entry_format.h"
#include "sim/branches.h"
#include "sim/invariants/member_invariants.h"
#include "sim/world_lookups.h"
#include "trace/request_text.h"
#include "why/question/world_facts.h"
#include "why/steps/why.h"

namespace orrery::explain {
namespace {

// One fewer than an answer has, because the tests may add a trigger or a faulty line.
constexpr std::size_t kMaxUntestedLinks = 6;

WhyLink link_at(LinkRole role, std::size_t step, std::string sentence, LinkView view) {
  WhyLink out{.role = role, .step = step, .sentence = std::move(sentence)};
  out.panel = view.panel;
  if (view.member != 0) out.about.members.push_back(view.member);
  return out;
}

LinkRole role_of_action(const sim::Action& action) {
  const auto* pause = sim::submitted<client::PauseWatch>(action);
  if (holds_alternative<sim::Submit>(action) && pause == nullptr) return LinkRole::Setup;
  return narration::is_act_of_people(action) ? LinkRole::Trigger : LinkRole::Spread;
}

// On the timeline, "del k1" says more than the start of "c1 sends n1 a request: del k1".
std::string label_of_command(const sim::World& world, const sim::Action& action) {
  if (const auto* call = sim::submitted<client::BeginCall>(action))
    return narration::request_label(world, call->request);
  const auto* watch = sim::submitted<client::BeginWatch>(action);
  return watch == nullptr ? ""
                          : narration::cut("watch " + narration::shown_key(watch->request.key));
}

// requires: the step is 0, or begins a simulated client's call
void add_command(Inquiry& inquiry, std::size_t step) {
  if (step == 0) return;
  const sim::Action action = inquiry.run().action_before(step);
  const sim::World& world = inquiry.world_at(step);
  const rpc::Request& request = sim::submitted<client::BeginCall>(action)->request;
  inquiry.add(LinkRole::Trigger, step,
              text("c{} sends \"{}\".", get<sim::Submit>(action).client,
                   trace::request_text(request, trace::LeaseNames(world), world)),
              {"request-trace"});
}

// Those of the blockers that are cuts in this world.
std::string cuts_sentence(const sim::World& world, std::vector<trace::Blocker> blockers) {
  std::erase_if(blockers, [&](const trace::Blocker& one) {
    return one.kind != trace::Blocker::Kind::CutLink || !world.network().is_cut(one.at, one.to);
  });
  return as_sentence(trace::blockers_text(world, blockers, trace::Tense::Present));
}

// A series of cuts counts as one fault, at its last step. Returns the step from which these blockers' cuts were made.
std::size_t step_of_cuts(Inquiry& inquiry, const std::vector<trace::Blocker>& blockers,
                         std::size_t step) {
  const std::string sentence = cuts_sentence(inquiry.world_at(step), blockers);
  const std::size_t kind = inquiry.run().action_before(step).index();
  while (step > 1 && inquiry.run().action_before(step - 1).index() == kind &&
         cuts_sentence(inquiry.world_at(step - 1), blockers) == sentence)
    --step;
  return step;
}

bool is_partition_step(Inquiry& inquiry, std::size_t step) {
  const narration::StepNarration narration_of_step = narration::narrate(
      inquiry.world_at(step - 1), inquiry.run().action_before(step), inquiry.world_at(step));
  return narration_of_step.sentence.kind == "cut-off";
}

template <class Item>
void add_once(std::vector<Item>& items, Item item) {
  if (std::ranges::count(items, item) == 0) items.push_back(std::move(item));
}

// Drops the oldest links of the least telling roles.
void shorten(std::vector<WhyLink>& links, std::size_t max_count) {
  for (const LinkRole role :
       {LinkRole::Spread, LinkRole::Setup, LinkRole::Rule, LinkRole::Trigger}) {
    while (links.size() > max_count) {
      const auto dropped = std::ranges::find(links, role, &WhyLink::role);
      if (dropped == links.end()) break;
      links.erase(dropped);
    }
  }
}

}  // namespace

std::string as_sentence(std::string clause) {
  // Members and clients keep their names: n1, c2.
  const bool is_word = clause.size() > 1 && clause[0] >= 'a' && clause[0] <= 'z' &&
                       (clause[1] < '0' || clause[1] > '9');
  if (is_word) clause[0] = static_cast<char>(clause[0] - 'a' + 'A');
  return clause.ends_with('.') || clause.ends_with('?') ? clause : clause + ".";
}

Inquiry::Inquiry(const sim::Timeline& timeline, WhyTopic topic, ProgressCallback progress_callback)
    : RunPast(timeline),
      progress_callback_(std::move(progress_callback)),
      position_(timeline.position()) {
  question_.topic = std::move(topic);
}

std::size_t Inquiry::position_at(Nanos time) {
  if (world().now() <= time) return position_;
  const std::size_t later =
      since(position_, [&](const sim::World& then) { return then.now() > time; });
  return later == 0 ? 0 : later - 1;
}

std::size_t Inquiry::timeouts_before(std::size_t position, std::int64_t tenths) {
  const sim::World& then = world_at(position);
  const std::int64_t span = then.config().settings.raft.election_timeout().value() * tenths / 10;
  return std::min(position, position_at(then.now() - span));
}

void Inquiry::ask(std::string text, std::string about) {
  question_.text = std::move(text);
  question_.about = std::move(about);
}

void Inquiry::involve(const Blob& key) {
  add_once(question_.involved.keys, std::string(key.view()));
}

void Inquiry::involve(LeaseId lease) {
  if (lease != LeaseId(0)) add_once(question_.involved.leases, lease);
}

void Inquiry::expect(WhyOutcome outcome, Nanos grace) {
  question_.outcome = std::move(outcome);
  question_.grace = grace;
}

void Inquiry::expect_result(ResultOutcome outcome) {
  // Only a walk from the first step can tell a result.
  if (world_at(0).steps() == 0) expect(std::move(outcome));
}

void Inquiry::expect_result(const RequestTopic& request) {
  const client::Call* call = find_call(world(), request.client, request.call);
  if (call == nullptr) return;
  const bool is_get = holds_alternative<rpc::RangeRequest>(call->request);
  expect_result({.work = {.client = request.client, .call = request.call},
                 .name = text("the {}", is_get ? "get" : server::name_of(call->request)),
                 .until = std::max(position_, run().position())});
}

void Inquiry::expect_result(const WatchTopic& watch, std::string name) {
  const std::string& own = find_watch(world(), watch.client, watch.watch)->name;
  expect_result({.work = {.kind = result::StartedWork::Kind::Watch,
                          .client = watch.client,
                          .call = own.empty() ? watch.watch : 0,
                          .name = own},
                 .name = std::move(name),
                 .until = position_});
}

void Inquiry::expect_result(std::uint32_t client, const client::Program& program) {
  expect_result(
      {.work = {.kind = result::StartedWork::Kind::Program, .client = client, .name = program.name},
       .name = text("c{}'s program {}", client, program.name),
       .until = std::max(position_, run().position())});
}

void Inquiry::add_wait(std::size_t step, std::string sentence, LinkView view) {
  add(LinkRole::Rule, step, std::move(sentence), view);
  if (step != 0) links_.back().is_of_state = true;
}

void Inquiry::add(LinkRole role, std::size_t step, std::string sentence, LinkView view) {
  if (step != 0) links_.push_back(link_at(role, step, std::move(sentence), view));
}

WhyLink Inquiry::narrated(LinkRole role, std::size_t step) {
  narration::Sentence sentence =
      narration::narrate(world_at(step - 1), run().action_before(step), world_at(step)).sentence;
  return {.role = role,
          .step = step,
          .sentence = std::move(sentence.text),
          .label = std::move(sentence.label),
          .about = std::move(sentence.about)};
}

void Inquiry::add_narrated(LinkRole role, std::size_t step) {
  if (step != 0) links_.push_back(narrated(role, step));
}

void Inquiry::add_rule(std::size_t step, std::string sentence, LinkView view,
                       const std::optional<GuardRecord>& condition) {
  add(LinkRole::Rule, step, std::move(sentence), view);
  if (step == 0 || !condition) return;
  links_.back().file = condition->file;
  links_.back().line = condition->line;
  links_.back().values = narration::operands_text(*condition, " = ");
}

std::optional<GuardRecord> Inquiry::condition_at(
    std::size_t step, std::initializer_list<std::string_view> functions) {
  if (step == 0) return std::nullopt;
  const sim::Explanation explanation = world_at(step - 1).explain(run().action_before(step));
  for (const GuardRecord& guard : explanation.guards | std::views::reverse) {
    for (const std::string_view function : functions) {
      if (narration::is_tested_in(guard, function)) return guard;
    }
  }
  return std::nullopt;
}

// One command can degrade many links, and they share a link of the answer.
void Inquiry::add_degraded_links(const std::vector<trace::Blocker>& links, std::size_t position) {
  const std::vector<std::size_t> steps = steps_behind(links, position);
  if (steps.empty()) return;
  std::size_t step = std::ranges::max(steps);
  while (step < position && holds_alternative<sim::SetLink>(run().action_before(step + 1)) &&
         !sim::begins_line(run(), step + 1))
    ++step;
  add(LinkRole::Trigger, step,
      as_sentence(trace::blockers_text(world_at(step), links, trace::Tense::Present)), {"cluster"});
}

void Inquiry::add_faults(const std::vector<trace::Blocker>& blockers, std::size_t position) {
  std::vector<trace::Blocker> degraded;
  for (const trace::Blocker& blocker : blockers) {
    if (blocker.kind == trace::Blocker::Kind::DegradedLink) {
      degraded.push_back(blocker);
      continue;
    }
    for (const std::size_t step : steps_behind({blocker}, position)) {
      const sim::Action action = run().action_before(step);
      if (sim::submitted<client::BeginCall>(action) != nullptr) {
        add_command(*this, step);
      } else {
        add_narrated(narration::is_act_of_people(action) ? LinkRole::Trigger : LinkRole::Spread,
                     step);
      }
      // Only some sets of cuts are narrated as a partition, and the last cut alone may not be the one that matters.
      if (blocker.kind == trace::Blocker::Kind::CutLink && !is_partition_step(*this, step)) {
        const std::size_t cut = step_of_cuts(*this, blockers, step);
        links_.back() = narrated(links_.back().role, cut);
        links_.back().sentence = cuts_sentence(world_at(cut), blockers);
      }
      if (blocker.kind == trace::Blocker::Kind::Down) add_removal(blocker.at.no, step);
    }
  }
  add_degraded_links(degraded, position);
}

std::string Inquiry::blame(const std::vector<trace::Blocker>& blockers, std::size_t position) {
  add_faults(blockers, position);
  return trace::blockers_text(world_at(position), blockers, trace::Tense::Past);
}

void Inquiry::add_removal(std::uint32_t no, std::size_t step) {
  const server::Member& member = world_at(step).member(no);
  if (!invariants::was_removed(member)) return;
  add_command(*this, trace::last_action(run(), step, [&](const sim::Action& action) {
    const auto* call = sim::submitted<client::BeginCall>(action);
    const auto* remove =
        call == nullptr
            ? nullptr
            : trace::message_in<rpc::MemberRemoveRequest, rpc::ClusterRequest>(call->request);
    return remove != nullptr && remove->id == member.id();
  }));
}

void Inquiry::add_causes_of(std::size_t step) {
  if (step == 0) return;
  for (narration::Cause& cause : narration::why(*this, step).causes) {
    if (cause.position == step) continue;
    links_.push_back({.role = role_of_action(run().action_before(cause.position)),
                      .step = cause.position,
                      .sentence = std::move(cause.text),
                      .about = std::move(cause.about)});
  }
}

void Inquiry::conclude(std::string sentence, LinkRole role, std::size_t step, std::string ending,
                       LinkView view) {
  question_.found.sentence =
      correction_.empty() ? std::move(sentence) : correction_ + " " + sentence;
  if (!question_.found.consequence.empty())
    question_.found.sentence += " " + question_.found.consequence;
  question_.position = step;
  question_.until = std::max(step, run().position());
  last_link_ = ending.empty() && step != 0 ? narrated(role, step)
                                           : link_at(role, step, std::move(ending), view);
  last_link_.panel = view.panel;
}

WhyQuestion Inquiry::take_question() {
  std::vector<WhyLink>& out = question_.found.links;
  std::ranges::stable_sort(links_, {}, &WhyLink::step);
  for (WhyLink& link : links_) {
    const bool is_repeated = !out.empty() && out.back().step == link.step;
    const bool is_last = link.step == last_link_.step && link.role != LinkRole::Rule &&
                         link.role != LinkRole::Trigger;
    if (is_repeated && link.role == LinkRole::Rule && out.back().role != LinkRole::Trigger)
      out.pop_back();
    if ((is_repeated && link.role != LinkRole::Rule) || is_last || link.step > last_link_.step)
      continue;
    if (link.label.empty()) link.label = label_of_command(world(), run().action_before(link.step));
    out.push_back(std::move(link));
  }
  if (!out.empty() && out.back().sentence == last_link_.sentence) out.pop_back();
  shorten(out, kMaxUntestedLinks - 1);
  // Before the first step, there is nothing that a replay could leave out.
  if (last_link_.step == 0) question_.outcome = {};
  if (last_link_.step != 0) out.push_back(std::move(last_link_));
  for (const WhyLink& link : out | std::views::reverse) {
    for (const std::uint32_t member : link.about.members)
      add_once(question_.involved.members, member);
  }
  return std::move(question_);
}

}  // namespace orrery::explain
