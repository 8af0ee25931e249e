// Hands each topic to the function that answers it, and turns a step into the thing that it ends.
#include "explain/question/question.h"

#include <algorithm>
#include <optional>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "explain/narration/step_context.h"
#include "explain/narration/why/why.h"
#include "explain/question/topics.h"
#include "explain/question/write_origin.h"
#include "explain/trace/event_index.h"
#include "sim/world_lookups.h"

namespace orrery::explain {
namespace {

using Kind = WhyTopic::Kind;

// The call that the step ended, or the watch that it ended or gave its latest event. A call that succeeded counts only
// if a user made it.
std::optional<WhyTopic> request_ended_by(const narration::StepScene& scene) {
  if (scene.client_was == nullptr || scene.client_is == nullptr) return std::nullopt;
  std::optional<WhyTopic> out;
  const auto found = [&](Kind kind, std::uint64_t number) {
    if (!out)
      out = {.kind = kind, .client = scene.client, .number = static_cast<std::int64_t>(number)};
  };
  difference(scene.client_was->open_calls(), scene.client_is->open_calls(),
             [&](std::uint64_t number, const bool* /*was*/, const bool* is) {
               const client::Call* call = scene.client_is->calls().find(number);
               if (is == nullptr && call->answer && (call->program == 0 || call->answer->error))
                 found(Kind::Request, number);
             });
  difference(scene.client_was->watches(), scene.client_is->watches(),
             [&](std::uint64_t number, const client::Watch* was, const client::Watch* is) {
               if (was == nullptr) return;
               const bool has_ended =
                   is->state == client::Watch::State::Canceled && was->state != is->state;
               const bool has_caught_up =
                   is->events > was->events && !first_missing_event(scene.after, *is);
               if (has_ended || has_caught_up) found(Kind::Watch, number);
             });
  for (const client::ExternalClientResponse& response : scene.after.external_responses()) {
    if (response.error && holds_alternative<rpc::Response>(response.what))
      found(Kind::Request, response.ticket);
  }
  return out;
}

std::optional<WhyTopic> topic_ended_by(Inquiry& inquiry, std::size_t step) {
  const sim::Action action = inquiry.run().action_before(step);
  const narration::StepScene scene(inquiry.world_at(step - 1), action, inquiry.world_at(step));
  if (auto request = request_ended_by(scene)) return request;
  if (!scene.runs()) return std::nullopt;
  if (scene.is->raft.is_leader() && !scene.was->raft.is_leader() &&
      sim::leader_number(scene.after) == scene.member &&
      !std::ranges::any_of(sim::all_running(scene.before),
                           [&](const server::VolatileState* memory) {
                             return memory->raft.term() >= scene.is->raft.term() &&
                                    memory->raft.leader() != NodeId(0);
                           })) {
    return WhyTopic{.kind = Kind::Election,
                    .number = static_cast<std::int64_t>(scene.is->raft.term().value())};
  }
  if (scene.is->lessor.leases().size() >= scene.was->lessor.leases().size()) return std::nullopt;
  const LeaseId lease = revoked_lease(origin_of_step(inquiry, step));
  const bool is_gone =
      lease != LeaseId(0) && sim::find_furthest(scene.after)->lessor.find(lease) == nullptr;
  return is_gone ? std::optional(WhyTopic{.kind = Kind::Lease, .number = lease.value()})
                 : std::nullopt;
}

// Explains a step by the messages and lanes that led to it.
void conclude_step(Inquiry& inquiry, std::size_t step) {
  const narration::Answer answer = narration::why(inquiry.run(), step);
  const std::string what = answer.causes.empty() ? "" : answer.causes.back().text;
  inquiry.ask(
      what.empty() ? text("Why did step {} happen?", step) : text("Why did this happen? {}", what),
      text("step {}", step));
  inquiry.add_causes_of(step);
  inquiry.conclude(answer.text, LinkRole::Outcome, step, "", {});
}

Result<void> answer_topic(Inquiry& inquiry) {
  switch (inquiry.topic().kind) {
    case Kind::Step: conclude_step(inquiry, inquiry.position()); return {};
    case Kind::Violation: return fail(Errc::InvalidArgument, "ask_why() asks about violations");
    case Kind::Panic: return ask_about_panic(inquiry);
    case Kind::Request: return ask_about_request(inquiry);
    case Kind::Watch: return ask_about_watch(inquiry);
    case Kind::Key: return ask_about_key(inquiry);
    case Kind::Lease: return ask_about_lease(inquiry);
    case Kind::Entry: return ask_about_entry(inquiry);
    case Kind::Member: return ask_about_member(inquiry);
    case Kind::Election: return ask_about_election(inquiry);
    case Kind::Candidate: return ask_about_candidate(inquiry);
    case Kind::Compaction: return ask_about_compaction(inquiry);
    case Kind::Snapshot: return ask_about_snapshot(inquiry);
    case Kind::FileSize: return ask_about_file_size(inquiry);
  }
  return {};
}

Result<WhyQuestion> answered(Inquiry inquiry) {
  if (const auto done = answer_topic(inquiry); !done) return fail(done.error());
  return inquiry.take_question();
}

Result<WhyQuestion> question_about_step(const sim::Timeline& timeline, const WhyTopic& topic) {
  const std::size_t length = timeline.branches()[timeline.branch()].length();
  if (topic.step > length) {
    return fail(
        Errc::NotFound,
        text("expected a step number from 1 to {}, the last step of this timeline branch", length));
  }
  Inquiry inquiry(timeline, topic);
  inquiry.move_to(topic.step);
  if (const auto ended = topic.step == 0 ? std::nullopt : topic_ended_by(inquiry, topic.step)) {
    Inquiry about_thing = inquiry;
    about_thing.topic() = *ended;
    if (auto question = answered(std::move(about_thing))) return question;
  }
  return answered(std::move(inquiry));
}

// The client's watch behind a member's watcher, whose name is "s3/0".
Result<WhyTopic> watch_behind(const sim::Timeline& timeline, const WhyTopic& watcher) {
  const std::vector<std::string_view> parts = split_fields(watcher.name, "s/");
  const server::VolatileState* memory = sim::find_running(timeline.world(), watcher.member);
  const server::StreamLane* stream = memory == nullptr || parts.size() != 2
                                         ? nullptr
                                         : memory->streams.find(leading_number(parts[0]));
  const client::Client* owner =
      stream == nullptr ? nullptr : sim::find_client(timeline.world(), stream->client.no);
  if (owner == nullptr) {
    return fail(Errc::NotFound,
                text("n{} has no watcher {}", watcher.member, excerpt(watcher.name)));
  }
  const auto id = leading_number<std::int64_t>(parts[1]);
  WhyTopic out{.kind = Kind::Watch, .client = stream->client.no};
  for (const auto& [number, watch] : owner->watches()) {
    if (watch.stream == stream->client_stream && watch.watch_id == id)
      out.number = static_cast<std::int64_t>(number);
  }
  if (out.number != 0) return out;
  trace::EventIndex index;
  index.follow(timeline, timeline.position());
  for (const trace::TracedRequest& one : index.requests().all()) {
    if (!one.is_watch || one.client != out.client || one.call != stream->client_stream ||
        one.attempts.empty())
      continue;
    const trace::Milestone* received =
        one.attempts.back().find(trace::TraceStage::Received, timeline.position());
    if (received != nullptr && received->number == id) out.step = one.first_step;
  }
  out.number = static_cast<std::int64_t>(stream->client_stream);
  return out;
}

// A front end may know a request or a watch only by the name that it shows.
Result<WhyTopic> resolve_name(const sim::Timeline& timeline, const WhyTopic& topic) {
  if (topic.member != 0 && topic.name.find('/') != std::string::npos)
    return watch_behind(timeline, topic);
  return parse_topic(timeline, (topic.name.empty() || trace::request_number(topic.name) != 0) &&
                                       topic.kind == Kind::Request
                                   ? "request " + topic.name
                                   : "watch " + topic.name);
}

}  // namespace

Result<WhyQuestion> question_about(const sim::Timeline& timeline, const WhyTopic& topic) {
  if (topic.kind == Kind::Step) return question_about_step(timeline, topic);
  if ((topic.kind == Kind::Request || topic.kind == Kind::Watch) && topic.client == 0) {
    const auto named = resolve_name(timeline, topic);
    if (!named) return fail(named.error());
    return answered(Inquiry(timeline, *named));
  }
  const std::uint32_t members = timeline.world().member_count();
  const bool needs_member = topic.kind == Kind::Member || topic.kind == Kind::Candidate;
  if (topic.member > members || (needs_member && topic.member == 0)) {
    return fail(Errc::NotFound,
                text("there is no member n{}: the members are n1 to n{}", topic.member, members));
  }
  return answered(Inquiry(timeline, topic));
}

UntestedAnswer untested_answer(const sim::Timeline& timeline, const WhyQuestion& question) {
  if (!question.found.sentence.empty()) return question.found;
  Inquiry inquiry(timeline, question.topic);
  conclude_step(inquiry, question.position);
  return inquiry.take_question().found;
}

}  // namespace orrery::explain
