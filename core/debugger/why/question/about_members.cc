// Answers Why? about a member: why it is down, has panicked, is behind, or has its role.
#include <algorithm>
#include <array>

#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "sim/invariants/member_invariants.h"
#include "sim/invariants/member_status.h"
#include "sim/world_lookups.h"
#include "why/question/topics.h"
#include "why/question/world_facts.h"
#include "why/steps/why.h"

namespace orrery::explain {
namespace {

trace::Blocker blocker_on(trace::Blocker::Kind kind, std::uint32_t member) {
  return {.kind = kind, .at = server::member_address(member)};
}

// The step since which the member is down. One that refuses to start never comes up, so that is the last attempt.
std::size_t step_of_stop(Inquiry& inquiry, std::uint32_t no, std::size_t position) {
  const std::size_t attempt =
      trace::last_action(inquiry.run(), position, [&](const sim::Action& action) {
        const auto* restart = get_if<sim::Restart>(&action);
        const auto* join = get_if<sim::Join>(&action);
        return (restart != nullptr && restart->member == no) ||
               (join != nullptr && join->member == no);
      });
  return std::max(attempt, trace::step_behind(blocker_on(trace::Blocker::Kind::Down, no),
                                              inquiry.run(), position));
}

struct OrderlyExit {
  server::StopReason stop = {};
  std::string_view reason;
};

// etcd exits on purpose for these reasons.
constexpr auto kOrderlyExits = std::to_array<OrderlyExit>({
    {server::StopReason::Removed,
     "was removed from the cluster. Its ID stays removed, so it must be added again and start with "
     "an empty data directory."},
    {server::StopReason::AlreadyBootstrapped,
     "started with an empty data directory, but its peers know that it has run before. It has lost "
     "its votes and "
     "entries, so it must be removed and added again."},
    {server::StopReason::NotListed,
     "refused to join, because its list of members differs from the cluster's. A new member starts "
     "right after its own `member add`."},
    {server::StopReason::DiskFull, "exited, because its disk is full and it could not write."},
    {server::StopReason::DiskError, "exited, because a write to its disk failed."},
});

void conclude_stop(Inquiry& inquiry, std::uint32_t no, std::size_t step) {
  const std::string about = text("member n{}", no);
  inquiry.ask(text("Why is n{} down?", no), about);
  if (step == 0) {
    return inquiry.conclude(text("n{} is down.", no), LinkRole::Outcome, inquiry.position(),
                            text("n{} is down.", no), {"cluster", no});
  }
  const server::Member& member = inquiry.world_at(step).member(no);
  if (member.status() != server::Status::Panicked) {
    return inquiry.conclude(
        text("n{} {}, and has not been restarted since.", no, explain_stop(inquiry, no, step)),
        LinkRole::Outcome, step, "", {"cluster", no});
  }
  inquiry.add_removal(no, step);
  inquiry.expect(MemberDownOutcome{no});
  const auto orderly = std::ranges::find(kOrderlyExits, member.stop_reason(), &OrderlyExit::stop);
  if (orderly != kOrderlyExits.end() && invariants::has_exited(member)) {
    inquiry.ask(text("Why did n{} exit?", no), about);
    return inquiry.conclude(text("n{} {}", no, orderly->reason), LinkRole::Harm, step, "",
                            {"cluster", no});
  }
  inquiry.ask(text("Why did n{} panic?", no), about);
  inquiry.add_causes_of(step);
  inquiry.conclude(narration::why(inquiry, step).text, LinkRole::Harm, step, "", {"cluster", no});
}

// A sentence after a space, if the member's term keeps rising.
std::string rising_term_text(const sim::World& world, std::uint32_t no) {
  const raft::Raft& raft = world.member(no).running().raft;
  if (raft.role() != raft::RoleName::Candidate || raft.state().config.pre_vote ||
      world.member(no).program() != nullptr)
    return {};
  return text(" Pre-vote is off, so each of its campaigns raises its term, which is now {}.",
              raft.term().value());
}

void conclude_behind(Inquiry& inquiry, std::uint32_t no) {
  const sim::World& world = inquiry.world();
  inquiry.ask(text("Why is n{} behind?", no), text("member n{}", no));
  const std::string state = text("n{} has applied the log up to index {}, and n{} up to {}", no,
                                 world.member(no).running().applied.value(), furthest_member(world),
                                 sim::find_furthest(world)->applied.value());
  const std::string lag = explain_lag(inquiry, no, inquiry.position());
  inquiry.expect(MemberBehindOutcome{no}, millis(300));
  inquiry.conclude(
      text("{}{}.{}", state, lag.empty() ? "" : ": " + lag, rising_term_text(world, no)),
      LinkRole::Outcome, inquiry.position(), state + ".", {"raft-logs", no});
}

}  // namespace

std::string explain_lag(Inquiry& inquiry, std::uint32_t member, std::size_t position) {
  const sim::World& world = inquiry.world_at(position);
  const trace::Obstacle obstacle =
      trace::apply_obstacle(world, member, sim::find_furthest(world)->applied);
  inquiry.add_faults(obstacle.blockers, position);
  return obstacle.text;
}

std::string explain_stop(Inquiry& inquiry, std::uint32_t no, std::size_t step) {
  inquiry.add_faults({blocker_on(trace::Blocker::Kind::Down, no)}, step);
  const server::Member& member = inquiry.world_at(step).member(no);
  const sim::Action action = inquiry.run().action_before(step);
  if (holds_alternative<sim::Crash>(action)) return "crashed";
  if (holds_alternative<sim::Install>(action)) return "was stopped to replace its data";
  if (invariants::was_removed(member)) return "was removed from the cluster";
  if (sim::is_wiped(member)) return "was killed and lost its data";
  if (member.status() != server::Status::Panicked) return "was shut down";
  return member.faults().stopped_by_fault ? "exited after a fault" : "panicked";
}

void add_member_addition(Inquiry& inquiry, std::uint32_t member) {
  inquiry.add_faults({blocker_on(trace::Blocker::Kind::NotStarted, member)}, inquiry.position());
}

Result<void> ask_about(Inquiry& inquiry, const MemberStateTopic& topic) {
  const sim::World& world = inquiry.world();
  const std::uint32_t no = topic.member;
  const server::VolatileState* memory = sim::find_running(world, no);
  if (memory == nullptr) {
    conclude_stop(inquiry, no, step_of_stop(inquiry, no, inquiry.position()));
    return {};
  }
  const Index furthest = sim::find_furthest(world)->applied;
  if (memory->applied < furthest && !trace::apply_obstacle(world, no, furthest).blockers.empty()) {
    conclude_behind(inquiry, no);
    return {};
  }
  const trace::Obstacle obstacle = trace::leader_obstacle(world, no);
  const std::uint32_t leader = sim::leader_number(world);
  if (obstacle.blockers.empty() || leader == 0) {
    return leader == no || leader == 0 ? ask_about(inquiry, ElectionTopic{})
                                       : ask_about(inquiry, CandidateTopic{no});
  }
  const bool may_be_slow = std::ranges::any_of(obstacle.blockers, [](const trace::Blocker& one) {
    return one.kind == trace::Blocker::Kind::SlowDisk ||
           one.kind == trace::Blocker::Kind::DegradedLink;
  });
  inquiry.ask(may_be_slow ? text("Why are writes through n{} held up?", no)
                          : text("Why can n{} not serve writes?", no),
              text("member n{}", no));
  inquiry.add_faults(obstacle.blockers, inquiry.position());
  inquiry.conclude(trace::with_obstacle("A write needs a leader with a quorum", obstacle).text +
                       rising_term_text(world, no),
                   LinkRole::Outcome, inquiry.position(),
                   text("Writes through n{} are held up.", no), {"cluster", no});
  return {};
}

Result<void> ask_about(Inquiry& inquiry, const PanicTopic& topic) {
  // A member that has panicked is down until a restart, so each restart is a place to look.
  std::size_t position = inquiry.position();
  while (true) {
    const sim::World& world = inquiry.world_at(position);
    for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
      if (world.member(no).status() != server::Status::Panicked ||
          (topic.member != 0 && topic.member != no))
        continue;
      inquiry.topic() = PanicTopic{no};
      conclude_stop(inquiry, no, step_of_stop(inquiry, no, position));
      return {};
    }
    position = trace::last_action(inquiry.run(), position, [](const sim::Action& action) {
      return holds_alternative<sim::Restart>(action) || holds_alternative<sim::Join>(action);
    });
    if (position-- == 0) break;
  }
  return fail(Errc::NotFound, topic.member == 0
                                  ? "no member has panicked up to this step"
                                  : text("n{} has not panicked up to this step", topic.member));
}

}  // namespace orrery::explain
