// Answers Why? about a slow request: which of its waits took most of the time, and what caused that wait.
#include <algorithm>

#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "sim/world_lookups.h"
#include "trace/obstacles.h"
#include "why/question/topics.h"

namespace orrery::explain {
namespace {

using trace::AttemptProgress;

// A stretch in which a request waited for one thing.
struct RequestWait {
  const trace::RpcAttempt* attempt = nullptr;  // not state
  AttemptProgress progress = AttemptProgress::InFlight;
  std::size_t from = 0;
  std::size_t until = 0;
  Nanos began;
  std::int64_t length = 0;  // units: nanoseconds
};

RequestWait longest_wait(const trace::TracedRequest& request) {
  std::vector<std::pair<std::size_t, Nanos>> moments{{request.last_step, request.ended}};
  for (const trace::RpcAttempt& attempt : request.attempts) {
    moments.emplace_back(attempt.step, attempt.when);
    for (const trace::Milestone& one : attempt.milestones) moments.emplace_back(one.step, one.when);
  }
  std::ranges::sort(moments);
  RequestWait out;
  RequestWait open;
  for (const auto& [step, when] : moments) {
    if (step > request.last_step) break;
    open.until = step;
    open.length = when - open.began;
    if (open.attempt != nullptr && (out.attempt == nullptr || open.length > out.length)) out = open;
    const trace::RpcAttempt* attempt = request.attempt_at(step);
    if (attempt == nullptr) continue;
    const AttemptProgress progress = attempt->progress_at(step);
    if (attempt != open.attempt || progress != open.progress)
      open = {.attempt = attempt, .progress = progress, .from = step, .began = when};
  }
  return out;
}

// The slow links and disks without which the leader has no quorum.
std::vector<trace::Blocker> slow_quorum(const sim::World& world, std::uint32_t leader,
                                        bool needs_disks) {
  const auto voters = world.member(leader).running().raft.cluster().voters.ids();
  std::vector<trace::Blocker> out;
  std::size_t quick = 0;
  for (const NodeId id : voters) {
    const std::uint32_t no = world.number_of(id);
    if (sim::find_running(world, no) == nullptr) continue;
    const server::Address address = server::member_address(no);
    std::vector<trace::Blocker> own =
        trace::degraded_links(world, server::member_address(leader), address);
    if (needs_disks && world.member(no).faults().fsync_latency != Nanos(0))
      own.push_back({.kind = trace::Blocker::Kind::SlowDisk, .at = address});
    if (own.empty()) ++quick;
    out.insert(out.end(), own.begin(), own.end());
  }
  if (quick >= raft::majority_of(voters.size())) out.clear();
  return out;
}

// Faults that are too mild to block anything still explain a delay.
std::vector<trace::Blocker> mild_faults(const sim::World& world, std::uint32_t client,
                                        const RequestWait& wait) {
  const server::Address member = server::member_address(wait.attempt->member);
  const AttemptProgress progress = wait.progress;
  if (progress == AttemptProgress::InFlight || progress == AttemptProgress::Responded)
    return trace::degraded_links(world, server::client_address(client), member);
  const std::uint32_t leader = sim::leader_number(world);
  if (leader == 0 || progress == AttemptProgress::Handling) return {};
  std::vector<trace::Blocker> out;
  if (progress == AttemptProgress::Replicating || progress == AttemptProgress::ReadIndex)
    out = slow_quorum(world, leader, progress == AttemptProgress::Replicating);
  if (!out.empty() || progress == AttemptProgress::Replicating) return out;
  return trace::degraded_links(world, member, server::member_address(leader));
}

// The cause of the wait as a clause, or nothing. A fault may be in force during only a part of it.
std::string explain_wait(Inquiry& inquiry, const trace::TracedRequest& request,
                         const RequestWait& wait) {
  const auto position_after = [&](std::int64_t quarters) {
    return std::clamp(inquiry.position_at(wait.began + wait.length * quarters / 4), wait.from,
                      std::max(wait.from, wait.until - 1));
  };
  for (const std::int64_t quarters : {2, 0, 3}) {
    const std::size_t position = position_after(quarters);
    const trace::Obstacle obstacle =
        trace::waits_for(request, *wait.attempt, inquiry.world_at(position), position);
    if (!obstacle.blockers.empty()) return inquiry.blame(obstacle.blockers, position);
  }
  const std::size_t middle = position_after(2);
  const std::vector<trace::Blocker> mild =
      mild_faults(inquiry.world_at(middle), request.client, wait);
  if (!mild.empty()) return inquiry.blame(mild, middle);
  return sim::leader_number(inquiry.world_at(middle)) == 0 ? "the cluster had no leader" : "";
}

}  // namespace

std::string awaited_in(const trace::RpcAttempt& attempt, AttemptProgress progress) {
  const std::uint32_t no = attempt.member;
  if (!attempt.aside.empty()) return text("a preparatory request ({})", attempt.aside);
  switch (progress) {
    case AttemptProgress::InFlight: return text("n{} to receive it", no);
    case AttemptProgress::Handling: return text("n{} to handle it", no);
    case AttemptProgress::Proposing: return "a leader";
    case AttemptProgress::Forwarded: return "the leader to receive it";
    case AttemptProgress::Replicating: return "a quorum to write its entry to disk";
    case AttemptProgress::Applying: return text("n{} to apply its entry", no);
    case AttemptProgress::ReadIndex: return "a leader to confirm its read index with a quorum";
    case AttemptProgress::CatchingUp: return text("n{} to apply the log up to its read index", no);
    case AttemptProgress::Responded: return text("n{}'s response to arrive", no);
    case AttemptProgress::Delivered:
    case AttemptProgress::Crashed: return "its client to try again";
  }
  return {};
}

bool is_slow(const trace::TracedRequest& request) {
  // etcd's own threshold for the warning "took too long".
  return request.ended - request.began >= millis(100).value();
}

void conclude_delay(Inquiry& inquiry, const trace::TracedRequest& request) {
  const Nanos took(request.ended - request.began);
  const std::string time = narration::time_text(took);
  inquiry.ask(text("Why did \"{}\" take {}?", request.text, time), "request " + request.text);
  // The comparison of results cannot see a shorter delay, so it would clear every fault.
  inquiry.expect(NoOutcome{});
  if (took >= result::kNotableDelay)
    inquiry.expect_result(RequestTopic{request.client, request.call});
  const RequestWait wait = longest_wait(request);
  const std::string ending =
      text("After {}, c{} receives: {}.", time, request.client, request.result);
  std::string sentence = ending;
  if (wait.attempt != nullptr) {
    const std::string length = narration::time_text(Nanos(wait.length));
    const std::string cause = explain_wait(inquiry, request, wait);
    inquiry.add(
        LinkRole::Spread, wait.until,
        text("The request has waited {} for {}.", length, awaited_in(*wait.attempt, wait.progress)),
        {"request-trace", wait.attempt->member});
    sentence =
        text("Its longest wait was {}, for {}{}.", length, awaited_in(*wait.attempt, wait.progress),
             cause.empty() ? "" : ", because " + cause);
    if (cause.empty() && !is_slow(request)) inquiry.correct_user("No fault held it up.");
  }
  inquiry.conclude(sentence, LinkRole::Outcome, request.last_step, ending, {"request-trace"});
}

}  // namespace orrery::explain
