#include "why/other_run.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "base/assert.h"
#include "replay/result_check.h"
#include "sim/world_lookups.h"
#include "trace/backward_search.h"
#include "trace/lease_names.h"
#include "why/member_roles.h"

namespace orrery::explain {
namespace {

StoryEvent event_of_fact(const WhyLink& link) {
  const std::uint32_t member = link.about.members.empty() ? 0 : link.about.members.front();
  return {.kind = link.group,
          .step = link.step,
          .time = link.time,
          .member = member,
          .sentence = link.sentence};
}

// The last position up to `until` at which the simulated time is not past `time`.
std::size_t position_by_time(sim::Timeline& timeline, std::size_t until, Nanos time) {
  const std::size_t later = trace::first_step_since(
      timeline, until, [&](const sim::World& world) { return world.now() > time; });
  return later == 0 ? until : later - 1;
}

// A replay can give a lease another ID, and a call or a watch another number.
std::optional<WhyTopic> topic_in_replay(const WhyTopic& topic, const sim::World& run,
                                        const result::StartedWork& work, const sim::World& replay) {
  if (const auto* lease = get_if<LeaseTopic>(&topic)) {
    const auto id =
        trace::LeaseNames(replay).id_of(trace::LeaseNames(run).name_of(lease->id), replay);
    return LeaseTopic{id.value_or(lease->id)};
  }
  const client::Client* owner = sim::find_client(replay, work.client);
  if (owner == nullptr) return std::nullopt;
  if (work.kind == result::StartedWork::Kind::Call) return RequestTopic{work.client, work.call};
  if (work.kind == result::StartedWork::Kind::Program) return topic;
  for (const auto& [number, watch] : owner->watches()) {
    if (work.name.empty() ? number == work.call : watch.name == work.name)
      return WatchTopic{work.client, number};
  }
  return std::nullopt;
}

bool is_same_fact(const narration::Fact& one, const narration::Fact& other) {
  return one.id.kind == other.id.kind && one.id.subject == other.id.subject && one.at == other.at &&
         one.to == other.to && one.operands == other.operands;
}

// If the other run has the same fact, this takes it out of `unmatched`.
StoryRow row_of_fact(const WhyLink& link, std::size_t fork, std::vector<WhyLink>& unmatched) {
  StoryRow row{.here = event_of_fact(link), .link = link};
  if (link.group == FactGroup::Fault && link.step > fork) return row;
  const auto twin = std::ranges::find_if(
      unmatched, [&](const WhyLink& one) { return is_same_fact(one.fact, link.fact); });
  if (twin != unmatched.end()) {
    row.there = event_of_fact(*twin);
    unmatched.erase(twin);
  } else if (std::max(link.step, link.fact.last_step) <= fork) {
    row.there = row.here;
  }
  row.is_shared = row.there.has_value();
  return row;
}

// The other run can be a little faster, but its fact must still follow the shared ones that led to it.
void add_turn(sim::Timeline& timeline, const WhyLink& turn, std::size_t until,
              std::vector<StoryRow>& rows) {
  const auto place =
      std::ranges::find_if(rows | std::views::reverse, [&](const StoryRow& row) {
        return row.link.time <= turn.time || (row.is_shared && row.there->step < turn.step);
      }).base();
  const Nanos time =
      place == rows.begin() ? turn.time : std::max(turn.time, std::prev(place)->link.time);
  WhyLink link{.step = position_by_time(timeline, until, time),
               .sentence = "In the other run: " + turn.sentence,
               .label = "other run",
               .panel = turn.panel,
               .time = time,
               .is_of_state = true};
  rows.insert(place, {.there = event_of_fact(turn), .link = std::move(link)});
}

}  // namespace

StoryBuilder::StoryBuilder(sim::Timeline timeline, Counterfactual other, OutcomeCheck check)
    : timeline_(std::move(timeline)), story_{.other = std::move(other)}, check_(std::move(check)) {
  Counterfactual start = story_.other;
  start.actions.clear();
  timeline_ = with_branch(std::move(timeline_), start);
}

std::size_t StoryBuilder::advance(std::size_t steps) {
  const std::size_t count = std::min(steps, story_.other.actions.size() - played_);
  for (const sim::Action& action : std::span(story_.other.actions).subspan(played_, count))
    check(timeline_.perform(action).has_value(), "a replayed action can be performed again");
  played_ += count;
  return count;
}

void StoryBuilder::find_facts(const sim::World& world, const WhyAnswer& answer) {
  const auto topic =
      topic_in_replay(answer.question.topic, world, check_.result.work, timeline_.world());
  if (!topic) return;
  // A call or a watch has its own end. The state of anything else is compared at the time of the outcome.
  if (request_in(*topic) == nullptr && watch_in(*topic) == nullptr) {
    static_cast<void>(timeline_.jump(position_by_time(timeline_, timeline_.position(),
                                                      answer.question.found.links.back().time)));
  }
  if (auto question = question_about(timeline_, *topic))
    story_.other_facts = std::move(question->found.links);
  story_.other_roles = roles_around(timeline_, story_.other_facts);
}

Story StoryBuilder::story_for(sim::Timeline& timeline, const WhyAnswer& answer) {
  const auto& outcome = get<ResultOutcome>(answer.question.outcome);
  const std::size_t fork = story_.other.fork;
  const StoryEvent other_end{.step = timeline_.position(), .time = timeline_.world().now()};
  find_facts(timeline.world_at(outcome.until), answer);
  std::vector<WhyLink> unmatched = story_.other_facts;
  std::vector<StoryRow>& rows = story_.rows;
  const WhyLink& end = answer.question.found.links.back();
  // The fact of a call's or a watch's end says no more than its result.
  const bool ends_in_result =
      request_in(answer.question.topic) != nullptr || watch_in(answer.question.topic) != nullptr;
  StoryRow last{
      .here = StoryEvent{.step = outcome.until, .time = timeline.world_at(outcome.until).now()},
      .there = other_end};
  if (!unmatched.empty()) {
    if (ends_in_result) last.there = event_of_fact(unmatched.back());
    unmatched.pop_back();
  }
  for (const WhyLink& link : answer.links) {
    if (link.step == end.step && link.fact.id.kind == end.fact.id.kind) {
      last.link = link;
      if (ends_in_result && &link == &answer.links.back()) {
        last.here = event_of_fact(link);
        continue;
      }
    }
    rows.push_back(row_of_fact(link, fork, unmatched));
  }
  // The first thing that decided the other result, and that this run lacks.
  const auto turn = std::ranges::find_if(unmatched, [&](const WhyLink& one) {
    const auto is_here = [&](const WhyLink& own) { return is_same_fact(one.fact, own.fact); };
    return one.step > fork && !one.is_of_state && one.time <= last.here->time &&
           (one.weight >= FactWeight::Deciding || one.group == FactGroup::Renewed) &&
           std::ranges::none_of(answer.details, is_here);
  });
  if (turn != unmatched.end()) add_turn(timeline, *turn, last.here->step, rows);
  last.here->kind = last.there->kind = FactGroup::Result;
  // A result that is read at the end may have come about long before.
  const bool is_dated = last.link.step == last.here->step && !last.link.is_of_state;
  last.here->sentence =
      as_sentence((is_dated ? "" : "in the end, ") + clause_of(outcome, outcome.result));
  last.here->is_bad = outcome.result.is_bad();
  last.there->sentence = as_sentence(check_.clause);
  last.there->is_bad = check_.result.is_bad();
  last.link.step = last.here->step;
  last.link.time = last.here->time;
  last.link.sentence = last.here->sentence;
  rows.push_back(std::move(last));
  return std::move(story_);
}

}  // namespace orrery::explain
