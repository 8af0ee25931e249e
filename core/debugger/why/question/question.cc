// Hands each topic to the function that answers it, and turns a step into the thing that it ends.
#include "why/question/question.h"

#include <algorithm>
#include <optional>

#include "base/overloaded.h"
#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "narration/lock_holders.h"
#include "narration/step_context.h"
#include "sim/world_lookups.h"
#include "trace/step_subject.h"
#include "why/question/condition.h"
#include "why/question/indexed_run.h"
#include "why/question/subjects.h"

namespace orrery::explain {
namespace {

// The call that the step ended, or the watch that it ended or gave its latest event. A call that succeeded counts only
// if a user made it.
std::optional<WhyTopic> request_ended_by(const narration::StepScene& scene) {
  if (scene.client_was == nullptr || scene.client_is == nullptr) return std::nullopt;
  std::optional<WhyTopic> out;
  const auto found = [&](WhyTopic topic) {
    if (!out) out = std::move(topic);
  };
  difference(scene.client_was->open_calls(), scene.client_is->open_calls(),
             [&](std::uint64_t number, const bool* /*was*/, const bool* is) {
               const client::Call* call = scene.client_is->calls().find(number);
               if (is == nullptr && call->answer && (call->program == 0 || call->answer->error))
                 found(RequestTopic{scene.client, number});
             });
  difference(scene.client_was->watches(), scene.client_is->watches(),
             [&](std::uint64_t number, const client::Watch* was, const client::Watch* is) {
               if (was == nullptr) return;
               const bool has_ended =
                   is->state == client::Watch::State::Canceled && was->state != is->state;
               const bool has_caught_up =
                   is->events > was->events && !first_missing_event(scene.after, *is);
               if (has_ended || has_caught_up) found(WatchTopic{scene.client, number});
             });
  for (const client::ExternalClientResponse& response : scene.after.external_responses()) {
    if (response.error && holds_alternative<rpc::Response>(response.what))
      found(RequestTopic{scene.client, response.ticket});
  }
  return out;
}

std::optional<WhyTopic> topic_ended_by(Slice& slice, std::size_t step) {
  const sim::Action action = slice.run().action_before(step);
  const narration::StepScene scene(slice.world_at(step - 1), action, slice.world_at(step));
  if (!narration::new_holders_text(scene.before, scene.after).empty())
    return LockTopic{.name = narration::most_holders(scene.after).back(), .is_about_holders = true};
  if (auto request = request_ended_by(scene)) return request;
  if (!scene.runs()) return std::nullopt;
  if (scene.is->raft.is_leader() && !scene.was->raft.is_leader() &&
      sim::leader_number(scene.after) == scene.member &&
      !std::ranges::any_of(sim::all_running(scene.before),
                           [&](const server::VolatileState* memory) {
                             return memory->raft.term() >= scene.is->raft.term() &&
                                    memory->raft.leader() != NodeId(0);
                           })) {
    return ElectionTopic{.term = scene.is->raft.term()};
  }
  if (scene.is->lessor.leases().size() >= scene.was->lessor.leases().size()) return std::nullopt;
  const LeaseId lease = revoked_lease(write_of_step(slice, step));
  return lease != LeaseId(0) ? std::optional<WhyTopic>(LeaseTopic{lease}) : std::nullopt;
}

// The first member to revoke a lease counts as ahead of the others only once it has finished the entry.
bool move_past_revocation(Slice& slice, LeaseId id, std::size_t length) {
  constexpr std::size_t kMaxSteps = 50;
  const std::size_t last = std::min(length, slice.position() + kMaxSteps);
  while (has_lease(slice.world(), id) && slice.position() < last)
    slice.move_to(slice.position() + 1);
  return !has_lease(slice.world(), id);
}

void ask_about_step(Slice& slice, std::size_t step) {
  slice.move_to(step);
  slice.ask(text("Why did step {} happen?", step), text("step {}", step));
  if (step == 0) return slice.conclude(slice.add_state("initial-state", 0, {}));
  if (const std::string& what = slice.conclude_step(step).sentence; !what.empty())
    slice.ask(text("Why did this happen? {}", what), text("step {}", step));
  slice.involve(trace::subject_of(slice.world_at(step - 1), slice.run().action_before(step)).lease);
}

Result<void> answer_topic(Slice& slice) {
  const WhyTopic topic = slice.topic();
  const auto not_here = []() -> Result<void> {
    return fail(Errc::InvalidArgument, "this question needs the run from its first step");
  };
  return visit(Overloaded{[&](const ViolationTopic&) { return not_here(); },
                          [&](const ConditionTopic&) { return not_here(); },
                          [&](const StepTopic&) {
                            ask_about_step(slice, slice.position());
                            return Result<void>();
                          },
                          [&](const auto& one) { return ask_about(slice, one); }},
               topic);
}

Result<WhyQuestion> answered(Slice slice) {
  const auto done = answer_topic(slice);
  if (slice.is_canceled()) return question_canceled();
  if (!done) return fail(done.error());
  return slice.take_question();
}

Result<WhyQuestion> question_about_step(const sim::Timeline& timeline, const StepTopic& topic,
                                        const ProgressCallback& progress_callback) {
  const std::size_t length = timeline.branches()[timeline.branch()].length();
  if (topic.step > length) {
    return fail(
        Errc::NotFound,
        text("expected a step number from 1 to {}, the last step of this timeline branch", length));
  }
  Slice slice(timeline, topic, progress_callback);
  slice.move_to(topic.step);
  if (Slice lost = slice; topic.step != 0 && ask_about_lost_entry(lost, topic.step))
    return lost.take_question();
  if (const auto ended = topic.step == 0 ? std::nullopt : topic_ended_by(slice, topic.step)) {
    Slice about_thing = slice;
    about_thing.topic() = *ended;
    const auto* lease = get_if<LeaseTopic>(&*ended);
    if (lease == nullptr || move_past_revocation(about_thing, lease->id, length)) {
      if (auto question = answered(std::move(about_thing))) return question;
    }
  }
  return answered(std::move(slice));
}

// The member that the topic names, if it is of a kind that can name one.
std::optional<std::uint32_t> member_in(const WhyTopic& topic) {
  return visit(
      [](const auto& one) -> std::optional<std::uint32_t> {
        if constexpr (requires { one.member; }) return one.member;
        return std::nullopt;
      },
      topic);
}

}  // namespace

Result<WhyTopic> topic_of_watcher(const IndexedRun& run, std::uint32_t member,
                                  std::string_view name) {
  const sim::Timeline& timeline = run.timeline;
  const std::vector<std::string_view> parts = split_fields(name, "s/");
  const server::VolatileState* memory = sim::find_running(timeline.world(), member);
  const server::StreamLane* stream = memory == nullptr || parts.size() != 2
                                         ? nullptr
                                         : memory->streams.find(leading_number(parts[0]));
  const client::Client* owner =
      stream == nullptr ? nullptr : sim::find_client(timeline.world(), stream->client.no);
  if (owner == nullptr)
    return fail(Errc::NotFound, text("n{} has no watcher {}", member, excerpt(name)));
  const auto id = leading_number<std::int64_t>(parts[1]);
  WatchTopic out{.client = stream->client.no};
  for (const auto& [number, watch] : owner->watches()) {
    if (watch.stream == stream->client_stream && watch.watch_id == id) out.watch = number;
  }
  if (out.watch != 0) return out;
  for (const trace::TracedRequest& one : run.requests()) {
    const trace::RpcAttempt* attempt = one.attempt_at(timeline.position());
    if (!one.is_watch || one.client != out.client || one.call != stream->client_stream ||
        attempt == nullptr)
      continue;
    const trace::Milestone* received =
        attempt->find(trace::TraceStage::Received, timeline.position());
    if (received != nullptr && received->number == id) out.created = one.first_step;
  }
  out.watch = stream->client_stream;
  return out;
}

Result<WhyQuestion> question_about(const sim::Timeline& timeline, const WhyTopic& topic,
                                   const ProgressCallback& progress_callback) {
  if (const auto* step = get_if<StepTopic>(&topic))
    return question_about_step(timeline, *step, progress_callback);
  if (const auto* condition = get_if<ConditionTopic>(&topic))
    return question_about_condition(timeline, *condition);
  const std::uint32_t members = timeline.world().member_count();
  const std::uint32_t member = member_in(topic).value_or(0);
  const bool needs_member =
      holds_alternative<MemberStateTopic>(topic) || holds_alternative<CandidateTopic>(topic);
  if (member > members || (needs_member && member == 0)) {
    return fail(Errc::NotFound,
                text("there is no member n{}: the members are n1 to n{}", member, members));
  }
  return answered(Slice(timeline, topic, progress_callback));
}

}  // namespace orrery::explain
