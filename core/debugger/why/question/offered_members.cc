// Offers the questions about the members as they are now: their state, their role, their log and their storage.
#include <algorithm>
#include <utility>

#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "sim/world_lookups.h"
#include "trace/blocker.h"
#include "why/question/offered_question.h"
#include "why/question/world_facts.h"

namespace orrery::explain {
namespace {

constexpr std::string_view kDownClaims =
    "down | stop | fail | not run | not start | not restart | not back | not respond";

OfferedQuestion member_state_question(const sim::World& world, std::uint32_t no) {
  const auto question = [&](std::string_view state, Notability notability, std::string claims) {
    return OfferedQuestion{.topic = MemberStateTopic{no},
                           .text = text("Why is n{} {}?", no, state),
                           .notability = notability,
                           .subjects = notability == Notability::Ordinary ? "" : "member follower",
                           .claims = std::move(claims),
                           .names = {text("n{}", no)}};
  };
  const server::Member& member = world.member(no);
  if (member.status() == server::Status::Panicked) return panic_question(world, no);
  if (!member.up()) return question("down", Notability::Unusual, std::string(kDownClaims));
  const std::uint32_t leader = sim::leader_number(world);
  const Index furthest = sim::find_furthest(world)->applied;
  const bool is_cut_off = leader != 0 && !trace::leader_obstacle(world, no).blockers.empty();
  const std::string cut_off =
      is_cut_off
          ? "partition | cut off | unreachable | unhealthy | term grow | term keep grow | not serve"
          : "";
  if (member.running().applied < furthest &&
      !trace::apply_obstacle(world, no, furthest).blockers.empty()) {
    OfferedQuestion out = question("behind", Notability::Unusual,
                                   "behind | still behind | fall behind | stale | slow | wait | "
                                   "differ | not catch | not sync | "
                                   "not apply | not replicate | " +
                                       cut_off);
    out.related = "entry log index revision commit data lose receive lower";
    return out;
  }
  if (is_cut_off) return question("cut off from the leader", Notability::Unusual, cut_off);
  const raft::Raft& raft = member.running().raft;
  if (raft.is_leader()) return question("in the role of leader", Notability::Ordinary, "role");
  if (raft.cluster().is_learner(member.id()))
    return question("a learner", Notability::Ordinary, "role | learner | still learner | not vote");
  return raft.role() == raft::RoleName::Follower
             ? question("a follower", Notability::Ordinary, "role | follower | still follower")
             : question("a candidate", Notability::Ordinary, "role | candidate | still candidate");
}

void offer_role(OfferedQuestions& out, const sim::World& world, std::uint32_t no) {
  const std::uint32_t leader = sim::leader_number(world);
  if (leader == no) {
    const auto& faults = world.member(no).faults();
    const bool is_ailing = faults.fsync_latency != Nanos(0) || faults.paused;
    out.push_back({.topic = LeaderStayedTopic{no},
                   .text = text("Why is n{} still the leader?", no),
                   .notability = is_ailing ? Notability::Unusual : Notability::Ordinary,
                   .subjects = "leader elect",
                   .claims =
                       "still leader | keep leader | not change | not step down | not replace "
                       "| not lose | not new | not failover | not elect",
                   .related = "disk slow",
                   .names = {text("n{}", no)}});
  } else if (leader != 0) {
    out.push_back({.topic = CandidateTopic{no},
                   .text = text("Why is n{} the leader, and not n{}?", leader, no),
                   .claims = "not leader | not win | not elect | not become | lose elect | instead "
                             "| win instead | become instead",
                   .related = "vote candidate",
                   .names = {text("n{}", no)},
                   .series = "not the leader"});
  }
}

void offer_storage(OfferedQuestions& out, const sim::World& world, std::uint32_t no) {
  if (!member_to_ask(world, no)) return;
  const server::VolatileState& memory = world.member(no).running();
  const bool is_full = !memory.alarms.list(rpc::AlarmType::NoSpace).empty();
  out.push_back({.topic = FileSizeTopic{no},
                 .text = text("Why is n{}'s backend file so large?", no),
                 .notability = is_full ? Notability::Unwanted : Notability::Possible,
                 .subjects = "database file size space quota",
                 .claims = "big | still big | grow | keep grow | full | same | not shrink | not "
                           "free | not go down",
                 .related = "disk usage compact defrag delete alarm nospace",
                 .series = "size",
                 // Of the members' files, the largest is meant.
                 .when = Nanos(static_cast<std::int64_t>(memory.backend.size()))});
  const std::int64_t compacted = memory.store.compact_revision();
  out.push_back({.topic = CompactionTopic{no},
                 .text = compacted > 0 ? text("Why did n{} compact at revision {}?", no, compacted)
                                       : text("Why has n{} not compacted its history?", no),
                 .notability = compacted > 0 ? Notability::Possible : Notability::Ordinary,
                 .subjects = "compact history",
                 .claims = compacted > 0 ? "compact | not finish" : "not | not run | not work",
                 .related = "automatic auto retention revision",
                 .series = "compaction"});
  const bool has_needed_one = snapshots_sent_to(world, no) > 0;
  out.push_back({.topic = SnapshotTopic{no},
                 .text = has_needed_one ? text("Why did n{} need a snapshot?", no)
                                        : text("Why did n{} take a snapshot, or none?", no),
                 .notability = has_needed_one ? Notability::Unusual : Notability::Ordinary,
                 .subjects = "snapshot",
                 .claims = has_needed_one ? "need | send | receive | get | install | need catch"
                                          : "take | save | not take | not save",
                 .related = "leader follower entry log catch instead",
                 .series = has_needed_one ? "" : "snapshot"});
}

// requires: the log has the entry
OfferedQuestion entry_question(const sim::World& world, const raft::Log& log, EntryTopic topic,
                               bool is_committed) {
  const std::string what =
      topic.index >= log.first_index()
          ? text(" ({})", narration::describe_entry(world, log.at(topic.index)))
          : "";
  return {.topic = topic,
          .text = text("Why is entry {}{} {}committed?", topic.index.value(), what,
                       is_committed ? "" : "not "),
          .notability = is_committed ? Notability::Ordinary : Notability::Unusual,
          .subjects = "entry index commit",
          .claims = is_committed ? "commit" : "not commit | uncommitted | wait | not advance",
          .related = "log quorum replicate leader",
          .series = is_committed ? "committed" : "uncommitted",
          // Of those that are not committed, the oldest is meant.
          .when = Nanos(static_cast<std::int64_t>(topic.index.value()) * (is_committed ? 1 : -1))};
}

}  // namespace

OfferedQuestion panic_question(const sim::World& world, std::uint32_t member) {
  return {.topic = PanicTopic{member},
          .text = text("Why did n{} panic?", member),
          .notability = Notability::Harmful,
          .subjects = "member",
          .claims = text("panic | {}", kDownClaims),
          .names = {text("n{}", member)},
          .error = std::string(world.member(member).panic_text()),
          .when = world.now()};
}

void offer_entries(OfferedQuestions& out, const sim::World& world, const EntryTopic* only) {
  constexpr std::uint64_t kLatestEntries = 64;
  const raft::Log* longest = nullptr;
  Index committed;
  for (const server::VolatileState* memory : sim::all_running(world)) {
    const raft::Log& log = memory->raft.log();
    if (longest == nullptr || log.last_index() > longest->last_index()) longest = &log;
    committed = std::max(committed, log.committed());
  }
  if (longest == nullptr) return;
  const std::uint64_t last = longest->last_index().value();
  if (only != nullptr) {
    const server::VolatileState* own = sim::find_running(world, only->member);
    const bool has_it = own != nullptr && only->index <= own->raft.log().last_index();
    if (only->index != Index(0) && only->index.value() <= last) {
      out.push_back(entry_question(world, has_it ? own->raft.log() : *longest, *only,
                                   only->index <= committed));
    }
    return;
  }
  for (Index at(last - std::min(last, kLatestEntries) + 1); at.value() <= last; ++at)
    out.push_back(entry_question(world, *longest, {.index = at}, at <= committed));
}

void offer_member(OfferedQuestions& out, const sim::World& world, std::uint32_t member) {
  out.push_back(member_state_question(world, member));
  offer_role(out, world, member);
  offer_storage(out, world, member);
}

}  // namespace orrery::explain
