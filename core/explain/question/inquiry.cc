#include "explain/question/inquiry.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "base/text.h"
#include "explain/narration/condition_text.h"
#include "explain/narration/key_and_entry_format.h"
#include "explain/narration/why/why.h"
#include "sim/world_lookups.h"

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
std::string label_of_command(const sim::Action& action) {
  if (const auto* call = sim::submitted<client::BeginCall>(action))
    return narration::request_label(call->request);
  const auto* watch = sim::submitted<client::BeginWatch>(action);
  return watch == nullptr ? ""
                          : narration::cut("watch " + narration::shown_key(watch->request.key));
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

Inquiry::Inquiry(const sim::Timeline& timeline, WhyTopic topic)
    : run_(timeline), position_(timeline.position()) {
  question_.topic = std::move(topic);
  worlds_.emplace(position_, timeline.world());
}

const sim::World& Inquiry::world_at(std::size_t position) {
  const auto known = worlds_.find(position);
  if (known != worlds_.end()) return known->second;
  return worlds_.emplace(position, run_.world_at(position)).first->second;
}

std::size_t Inquiry::position_at(Nanos time) {
  if (world().now() <= time) return position_;
  const std::size_t later =
      since(position_, [&](const sim::World& then) { return then.now() > time; });
  return later == 0 ? 0 : later - 1;
}

void Inquiry::ask(std::string text, std::string about) {
  question_.text = std::move(text);
  question_.about = std::move(about);
}

void Inquiry::expect(WhyOutcome outcome, Nanos grace) {
  question_.outcome = std::move(outcome);
  question_.grace = grace;
}

void Inquiry::add(LinkRole role, std::size_t step, std::string sentence, LinkView view) {
  if (step != 0) links_.push_back(link_at(role, step, std::move(sentence), view));
}

WhyLink Inquiry::narrated(LinkRole role, std::size_t step) {
  narration::Sentence sentence =
      narration::narrate(world_at(step - 1), run_.action_before(step), world_at(step)).sentence;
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
                       std::string_view condition) {
  if (step == 0) return;
  add(LinkRole::Rule, step, std::move(sentence), view);
  if (condition.empty()) return;
  const sim::Explanation explanation = world_at(step - 1).explain(run_.action_before(step));
  for (const GuardRecord& guard : explanation.guards | std::views::reverse) {
    if (guard.description.find(condition) == std::string::npos) continue;
    links_.back().file = guard.file;
    links_.back().line = guard.line;
    links_.back().values = narration::operands_text(guard, " = ");
    return;
  }
}

void Inquiry::add_faults(const std::vector<trace::Blocker>& blockers, std::size_t position) {
  for (const trace::Blocker& blocker : blockers) {
    const std::size_t step = trace::step_behind(blocker, run_, position);
    if (step == 0) continue;
    const bool is_injected = narration::is_act_of_people(run_.action_before(step));
    add_narrated(is_injected ? LinkRole::Trigger : LinkRole::Spread,
                 trace::end_of_partition(run_, step, position));
  }
}

void Inquiry::add_causes_of(std::size_t step) {
  if (step == 0) return;
  for (narration::Cause& cause : narration::why(run_, step).causes) {
    if (cause.position == step) continue;
    links_.push_back({.role = role_of_action(run_.action_before(cause.position)),
                      .step = cause.position,
                      .sentence = std::move(cause.text),
                      .about = std::move(cause.about)});
  }
}

void Inquiry::conclude(std::string sentence, LinkRole role, std::size_t step, std::string ending,
                       LinkView view) {
  question_.found.sentence = std::move(sentence);
  question_.position = step;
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
    if (is_repeated && link.role == LinkRole::Rule) out.pop_back();
    if ((is_repeated && link.role != LinkRole::Rule) || is_last || link.step > last_link_.step)
      continue;
    if (link.label.empty()) link.label = label_of_command(run_.action_before(link.step));
    out.push_back(std::move(link));
  }
  if (!out.empty() && out.back().sentence == last_link_.sentence) out.pop_back();
  shorten(out, kMaxUntestedLinks - 1);
  // Before the first step, there is nothing that a replay could leave out.
  if (last_link_.step == 0) question_.outcome = {};
  if (last_link_.step != 0) out.push_back(std::move(last_link_));
  return std::move(question_);
}

}  // namespace orrery::explain
