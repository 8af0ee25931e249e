// Answers Why? about a member: why it is down, has panicked, is behind, or has its role.
#include <algorithm>

#include "base/text.h"
#include "explain/narration/key_and_entry_format.h"
#include "explain/narration/why/why.h"
#include "explain/question/topics.h"
#include "explain/question/world_facts.h"
#include "sim/world_lookups.h"

namespace orrery::explain {
namespace {

trace::Blocker blocker_on(trace::Blocker::Kind kind, std::uint32_t member) {
  return {.kind = kind, .at = server::member_address(member)};
}

// Adds the disk faults that were in force when the member stopped, or that damaged its data before.
void add_disk_faults(Inquiry& inquiry, std::uint32_t no, std::size_t step) {
  const server::Member& member = inquiry.world_at(step).member(no);
  if (member.faults().is_damaged || member.installs() > 0)
    return inquiry.add_faults({blocker_on(trace::Blocker::Kind::LostDisk, no)}, step);
  const bool is_failpoint = member.panic_text().starts_with("failpoint");
  if (!member.faults().stopped_by_fault && !is_failpoint) return;
  inquiry.add_narrated(LinkRole::Trigger,
                       trace::last_action(inquiry.run(), step, [&](const sim::Action& action) {
                         const auto* fault = get_if<sim::MemberFault>(&action);
                         if (fault == nullptr || fault->member != no) return false;
                         return is_failpoint ? holds_alternative<sim::SetFailpoint>(fault->what)
                                             : holds_alternative<sim::FailDisk>(fault->what) ||
                                                   holds_alternative<sim::LimitDisk>(fault->what);
                       }));
}

void conclude_stop(Inquiry& inquiry, std::uint32_t no, std::size_t step) {
  const std::string about = text("member n{}", no);
  if (step == 0) {
    inquiry.ask(text("Why is n{} down?", no), about);
    return inquiry.conclude(text("n{} has not been started in this run.", no), LinkRole::Outcome,
                            inquiry.position(), text("n{} is down.", no), {"cluster", no});
  }
  const bool has_panicked = inquiry.world_at(step).member(no).status() == server::Status::Panicked;
  inquiry.ask(has_panicked ? text("Why did n{} panic?", no) : text("Why is n{} down?", no), about);
  const narration::Answer answer = narration::why(inquiry.run(), step);
  const std::string ending =
      answer.causes.empty() ? text("n{} stops.", no) : answer.causes.back().text;
  inquiry.add_causes_of(step);
  if (has_panicked) {
    add_disk_faults(inquiry, no, step);
    inquiry.expect({.kind = WhyOutcome::Kind::MemberDown, .member = no});
  }
  inquiry.conclude(has_panicked ? answer.text : ending + " It has not been restarted since.",
                   has_panicked ? LinkRole::Harm : LinkRole::Outcome, step, ending,
                   {"cluster", no});
}

void conclude_behind(Inquiry& inquiry, std::uint32_t no) {
  const sim::World& world = inquiry.world();
  inquiry.ask(text("Why is n{} behind?", no), text("member n{}", no));
  const std::string state = text("n{} has applied the log up to index {}, and n{} up to {}", no,
                                 world.member(no).running().applied.value(), furthest_member(world),
                                 sim::find_furthest(world)->applied.value());
  const std::string lag = explain_lag(inquiry, no, inquiry.position());
  inquiry.expect({.kind = WhyOutcome::Kind::MemberBehind, .member = no}, millis(300));
  inquiry.conclude(text("{}: {}.", state, lag), LinkRole::Outcome, inquiry.position(), state + ".",
                   {"raft-logs", no});
}

}  // namespace

std::string explain_lag(Inquiry& inquiry, std::uint32_t member, std::size_t position) {
  const sim::World& world = inquiry.world_at(position);
  const Index applied = world.member(member).running().applied;
  trace::Obstacle obstacle =
      trace::apply_obstacle(world, member, sim::find_furthest(world)->applied);
  if (!obstacle.blockers.empty()) {
    inquiry.add_faults(obstacle.blockers, position);
    return obstacle.text;
  }
  // The fault has ended, so look at the step in which the member began to fall behind.
  const std::size_t began = inquiry.since(position, [&](const sim::World& then) {
    const server::VolatileState* furthest = sim::find_furthest(then);
    return furthest != nullptr && furthest->applied > applied;
  });
  if (began == 0 || member > inquiry.world_at(began).member_count()) return obstacle.text;
  const trace::Obstacle earlier =
      trace::apply_obstacle(inquiry.world_at(began), member, applied + 1);
  if (earlier.blockers.empty()) return obstacle.text;
  inquiry.add_faults(earlier.blockers, began);
  return text("it has not caught up since step {} ({})", began, earlier.text);
}

Result<void> ask_about_member(Inquiry& inquiry) {
  const sim::World& world = inquiry.world();
  const std::uint32_t no = inquiry.topic().member;
  const server::VolatileState* memory = sim::find_running(world, no);
  if (memory == nullptr) {
    conclude_stop(inquiry, no,
                  trace::step_behind(blocker_on(trace::Blocker::Kind::Down, no), inquiry.run(),
                                     inquiry.position()));
    return {};
  }
  const Index furthest = sim::find_furthest(world)->applied;
  if (memory->applied < furthest && !trace::apply_obstacle(world, no, furthest).blockers.empty()) {
    conclude_behind(inquiry, no);
    return {};
  }
  const trace::Obstacle obstacle = trace::leader_obstacle(world, no);
  const std::uint32_t leader = sim::leader_number(world);
  if (obstacle.blockers.empty() || leader == 0)
    return leader == no || leader == 0 ? ask_about_election(inquiry) : ask_about_candidate(inquiry);
  inquiry.ask(text("Why can n{} not serve writes?", no), text("member n{}", no));
  inquiry.add_faults(obstacle.blockers, inquiry.position());
  inquiry.conclude(trace::with_obstacle("A write needs a leader with a quorum", obstacle).text,
                   LinkRole::Outcome, inquiry.position(), text("n{} cannot commit anything.", no),
                   {"cluster", no});
  return {};
}

Result<void> ask_about_panic(Inquiry& inquiry) {
  WhyTopic& topic = inquiry.topic();
  // A member that has panicked is down until a restart, so each restart is a place to look.
  std::size_t position =
      topic.step != 0 ? std::min(topic.step, inquiry.position()) : inquiry.position();
  while (true) {
    const sim::World& world = inquiry.world_at(position);
    for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
      if (world.member(no).status() != server::Status::Panicked ||
          (topic.member != 0 && topic.member != no))
        continue;
      topic.member = no;
      conclude_stop(
          inquiry, no,
          trace::step_behind(blocker_on(trace::Blocker::Kind::Down, no), inquiry.run(), position));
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
