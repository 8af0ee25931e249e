#include "script/console/show/server_log.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "script/console/show/known_messages.h"
#include "script/console/show/program_log.h"
#include "script/console/show/server_log_messages.h"
#include "script/console/show/world_terms.h"
#include "sim/invariants/member_invariants.h"

namespace orrery::script {
namespace {

using LogLevel = ServerLogLine::Level;
using LoggedState = ServerLog::MemberState;

constexpr Nanos kWarnSyncDuration = seconds(1);

LoggedState logged_state(const server::Member& member) {
  LoggedState out{.status = member.status(), .starts = member.restarts()};
  out.asserted = asserted_state(member);
  if (!member.up()) return out;
  const server::VolatileState& memory = member.running();
  out.role = memory.raft.role();
  out.term = memory.raft.term();
  out.leader = memory.raft.leader();
  out.snapshot = memory.snapshot_index;
  out.first_index = memory.raft.log().first_index();
  const bool deletes = memory.compact.phase != server::CompactLane::Phase::IndexPass;
  if (deletes && !memory.compact.jobs.empty())
    out.compacting = memory.compact.jobs.front().revision;
  out.victims = victim_count(memory);
  out.active_peers = memory.active_since;
  out.wal_fsync = slow_wal_fsync(member);
  if (memory.raft_lane.phase != server::RaftLane::Phase::LeaderSend) return out;
  for (const raftpb::Message& message : memory.raft_lane.ready->messages) {
    if (message.type == raftpb::MessageType::Heartbeat) out.heartbeats_to.push_back(message.to);
  }
  return out;
}

std::string raft_id(NodeId id) {
  return text("{:x}", id.value());
}

// As Go prints a duration, but only to the millisecond: "462ms", "1.5s".
std::string logged_duration(Nanos duration) {
  const std::int64_t ms = duration.value() / 1'000'000;
  if (ms < 1000) return text("{}ms", ms);
  std::string out = text("{}.{:03}", ms / 1000, ms % 1000);
  out.erase(out.find_last_not_of('0') + 1);
  if (out.back() == '.') out.pop_back();
  return out + "s";
}

LoopState loop_state(const server::Member& member) {
  LoopState out;
  if (!member.up()) return out;
  const server::VolatileState& memory = member.running();
  if (memory.read.phase == server::ReadLane::Phase::WaitIndex)
    out.read_retry_at = memory.read.retry_at;
  if (!memory.apply.slow_entries.traces.empty())
    out.slow_entry = memory.apply.slow_entries.traces.back().index;
  return out;
}

bool is_syncing_wal(const server::Member& member) {
  return member.up() && member.running().raft_lane.phase == server::RaftLane::Phase::WalSync;
}

// Writes what one member logs during one step.
class StepLogger {
  using enum LogMessage;

 public:
  StepLogger(const server::Member& member, ServerLogLine stamp, std::vector<ServerLogLine>& lines)
      : member_(member), stamp_(std::move(stamp)), lines_(lines) {}

  void changes(const LoggedState& was, const LoggedState& is, bool runs_snapshot_lane) {
    if (is.status == server::Status::Panicked &&
        (was.status != is.status || was.starts != is.starts)) {
      add(invariants::was_removed(member_) ? LogLevel::Warn : LogLevel::Panic,
          member_.panic_text());
    }
    if (!member_.up()) return;
    if (was.starts != is.starts || was.status != is.status) {
      start(is);
      return;
    }
    fsync(was, is);
    role(was, is);
    leader(was, is);
    peers(was, is);
    store(was, is);
    snapshots(was, is, runs_snapshot_lane);
  }

  void slow_loops(const LoopState& was, const server::CallSettings& calls) {
    const LoopState is = loop_state(member_);
    const server::VolatileState& memory = member_.running();
    if (was.read_retry_at != Nanos(0) && is.read_retry_at > was.read_retry_at)
      log<ReadIndexRetry>(logged_duration(calls.read_index_retry));
    const bool gives_up = was.read_retry_at != Nanos(0) && is.read_retry_at == Nanos(0);
    if (gives_up && memory.read.error && memory.read.error->code == Errc::Timeout)
      log<ReadIndexTimeout>(logged_duration(calls.request_timeout));
    if (is.slow_entry <= was.slow_entry) return;
    const Nanos took = memory.apply.slow_entries.traces.back().took;
    if (took > calls.apply_warning)
      log<SlowApply>(logged_duration(took), logged_duration(calls.apply_warning));
  }

  // For the step in which a handler has got its result. `clock` is the member's.
  void handled(const server::HandlerLane& call, Nanos clock, const server::CallSettings& calls) {
    const auto* revoke = get_if<rpc::LeaseRevokeRequest>(get_if<rpc::LeaseRequest>(&call.request));
    if (revoke != nullptr && call.is_own() && call.error)
      log<FailedRevocation>(text("{:016x}", revoke->id.value()), call.error->detail);
    if (!holds_alternative<rpc::RangeRequest>(call.request) || !call.woken) return;
    const Nanos took = clock - (call.deadline - calls.request_timeout.value()).value();
    if (took <= calls.apply_warning) return;
    const std::string expected = logged_duration(calls.apply_warning);
    if (call.error) return log<SlowFailedRead>(logged_duration(took), expected, call.error->detail);
    log<SlowRead>(logged_duration(took), expected);
  }

  // `gap` is the time since the previous heartbeat to that follower.
  void heartbeat(NodeId to, Nanos gap, Nanos interval) {
    const Nanos expected(2 * interval.value());
    if (gap <= expected) return;
    log<LateHeartbeat>(raft_id(to), logged_duration(interval), logged_duration(expected),
                       logged_duration(gap - expected.value()));
  }

 private:
  void add(LogLevel level, std::string message) {
    lines_.push_back(stamp_);
    lines_.back().level = level;
    lines_.back().text = std::move(message);
  }

  template <LogMessage kMessage, class... Values>
  void log(const Values&... values) {
    static constexpr LogMessageRow kRow = log_message_row(kMessage);
    add(kRow.level, text(kRow.format, values...));
  }

  std::string self() const { return raft_id(member_.id()); }

  void start(const LoggedState& is) {
    const server::VolatileState& memory = member_.running();
    if (is.starts <= 1) {
      log<Starting>(self());
    } else {
      log<Restarting>(self(), memory.raft.log().committed().value());
    }
    log<BecameFollower>(self(), is.term.value());
    log<StoreRestored>(memory.store.current_revision());
    if (!memory.compact.jobs.empty()) log<ResumeCompaction>(memory.compact.jobs.front().revision);
  }

  void fsync(const LoggedState& was, const LoggedState& is) {
    if (was.wal_fsync <= kWarnSyncDuration || is.wal_fsync != Nanos(0)) return;
    log<SlowFsync>(logged_duration(was.wal_fsync), logged_duration(kWarnSyncDuration));
  }

  void role(const LoggedState& was, const LoggedState& is) {
    if (was.role == is.role && was.term == is.term) return;
    if (was.role == raft::RoleName::Leader && was.term == is.term &&
        member_.running().raft.cluster().is_voter(member_.id()))
      log<LostQuorum>(self());
    const bool won_pre_vote =
        was.role == raft::RoleName::PreCandidate && is.role == raft::RoleName::Candidate;
    if (!won_pre_vote &&
        (is.role == raft::RoleName::PreCandidate || is.role == raft::RoleName::Candidate)) {
      log<NewElection>(self(), was.term.value());
    }
    switch (is.role) {
      case raft::RoleName::Follower: return log<BecameFollower>(self(), is.term.value());
      case raft::RoleName::PreCandidate: return log<BecamePreCandidate>(self(), is.term.value());
      case raft::RoleName::Candidate: return log<BecameCandidate>(self(), is.term.value());
      case raft::RoleName::Leader: return log<BecameLeader>(self(), is.term.value());
    }
  }

  void leader(const LoggedState& was, const LoggedState& is) {
    if (was.leader == is.leader) return;
    const auto term = is.term.value();
    if (is.leader == NodeId(0)) return log<LostLeader>(self(), raft_id(was.leader), term);
    if (was.leader == NodeId(0)) return log<ElectedLeader>(self(), raft_id(is.leader), term);
    log<ChangedLeader>(self(), raft_id(was.leader), raft_id(is.leader), term);
  }

  void peers(const LoggedState& was, const LoggedState& is) {
    if (was.active_peers.size() == is.active_peers.size()) return;
    for (const auto& [id, since] : is.active_peers) {
      if (!was.active_peers.contains(id)) log<PeerActive>(raft_id(id));
    }
    for (const auto& [id, since] : was.active_peers) {
      if (!is.active_peers.contains(id)) log<PeerInactive>(raft_id(id));
    }
  }

  void store(const LoggedState& was, const LoggedState& is) {
    if (was.compacting != is.compacting && was.compacting != 0)
      log<FinishedCompaction>(was.compacting);
    if (was.compacting != is.compacting && is.compacting != 0) log<CompactIndex>(is.compacting);
    const std::size_t slow = is.victims + member_.running().watches.unsynced().size();
    if (is.victims > was.victims) log<MoreSlowWatchers>(slow);
    if (is.victims < was.victims) log<FewerSlowWatchers>(slow);
  }

  void snapshots(const LoggedState& was, const LoggedState& is, bool runs_snapshot_lane) {
    const bool says_disk = member_.plan().release().line >= server::Version::V3_6;
    if (is.snapshot > was.snapshot && says_disk) log<SavedSnapshotToDisk>(is.snapshot.value());
    if (is.snapshot > was.snapshot && !says_disk) log<SavedSnapshot>(is.snapshot.value());
    if (is.first_index <= was.first_index) return;
    const std::uint64_t index = is.first_index.value() - 1;
    if (runs_snapshot_lane) return log<CompactedRaftLog>(index);
    const raft::Raft& raft = member_.running().raft;
    log<RestoredSnapshot>(self(), raft.log().committed().value(), index,
                          raft.log().term_or_zero(Index(index)).value());
  }

  const server::Member& member_;
  ServerLogLine stamp_;
  std::vector<ServerLogLine>& lines_;
};

// Logs the warnings of the goroutine that took the step. `was` is its member's state before it.
void warn_of_step(const narration::ReadStep& taken, const LoopState& was,
                  std::vector<ServerLogLine>& lines) {
  const auto* step = get_if<sim::RunLane>(&taken.action);
  if (step == nullptr) return;
  const sim::World& world = taken.after;
  const std::size_t position = taken.position;
  const server::Member& member = world.member(step->member);
  if (!member.up() || member.program() != nullptr) return;
  StepLogger logger(member,
                    {.position = position, .when = world.now(), .member = member.no(), .text = {}},
                    lines);
  const server::CallSettings& calls = world.settings_of(member.no()).calls;
  logger.slow_loops(was, calls);
  if (step->lane.kind != server::LaneKind::Handler) return;
  const server::HandlerLane* call = member.running().handlers.find(step->lane.no);
  if (call != nullptr && phase_of(*call) == server::CallPhase::Answer)
    logger.handled(*call, world.clock_of(member.no()), calls);
}

}  // namespace

std::string_view to_text(ServerLogLine::Level level) {
  switch (level) {
    case LogLevel::Info: return "info";
    case LogLevel::Warn: return "warn";
    case LogLevel::Panic: return "panic";
  }
  return {};
}

Nanos slow_wal_fsync(const server::Member& member) {
  if (!member.up()) return {};
  const server::RaftLane& lane = member.running().raft_lane;
  if (lane.phase != server::RaftLane::Phase::WalSync) return {};
  // The lane may have been held between taking its Ready and writing it, which is not the disk's doing.
  return std::min(lane.due - lane.taken_at.value(), member.faults().fsync_latency);
}

// differs: etcd never calls a leader's first heartbeat late. Orrery measures it from the election, since scripts often
//          stall a leader right after that.
Nanos ServerLog::heartbeat_gap(const sim::World& world, std::size_t position, std::uint32_t from,
                               NodeId to, Term term) {
  std::vector<SentHeartbeat>& sent = heartbeats_[{from, to}];
  const Nanos clock = world.clock_of(from);
  const bool follows = !sent.empty() && sent.back().term == term;
  const Nanos last = follows ? sent.back().clock : world.member(from).running().leader_since;
  const Nanos gap = clock - last.value();
  sent.push_back({.position = position, .clock = clock, .term = term});
  return gap;
}

void ServerLog::observe(const sim::World& world, std::size_t position, const sim::Action* action) {
  const auto* lane = action == nullptr ? nullptr : get_if<sim::RunLane>(action);
  const bool runs_snapshot_lane = lane != nullptr && lane->lane.kind == server::LaneKind::Snapshot;
  members_.resize(world.member_count());
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::Member& member = world.member(no);
    const MemberState was = std::exchange(members_[no - 1], logged_state(member));
    // An fsync takes as long as it did when it began, even if the disk is repaired meanwhile.
    if (was.wal_fsync != Nanos(0) && is_syncing_wal(member))
      members_[no - 1].wal_fsync = was.wal_fsync;
    if (member.program() != nullptr) {
      add_program_lines(member, was.status == server::Status::Running, action,
                        {.position = position, .when = world.now(), .member = no, .text = {}},
                        lines_);
      continue;
    }
    for (std::string& message : failed_assertions(was.asserted, member)) {
      failed_assertions_.push_back({.position = position,
                                    .when = world.now(),
                                    .member = no,
                                    .level = LogLevel::Panic,
                                    .text = std::move(message)});
    }
    StepLogger logger(member, {.position = position, .when = world.now(), .member = no, .text = {}},
                      lines_);
    logger.changes(was, members_[no - 1], runs_snapshot_lane);
    if (!member.up() || !members_[no - 1].heartbeats_to.empty()) continue;
    for (const NodeId to : was.heartbeats_to) {
      logger.heartbeat(to, heartbeat_gap(world, position, no, to, was.term),
                       world.config().settings.raft.tick);
    }
  }
  for (std::size_t i = words_.size(); i < lines_.size(); ++i)
    words_.push_back(message_words(lines_[i].text));
}

bool ServerLog::catch_up(const sim::Timeline& timeline, const ProgressCallback& progress_callback) {
  return follow_to(timeline, timeline.position(), progress_callback);
}

void ServerLog::forget_after(std::size_t position, const sim::World& world) {
  if (members_.empty()) return observe(world, position, nullptr);
  const auto is_later = [&](const auto& one) { return one.position > position; };
  std::erase_if(lines_, is_later);
  std::erase_if(failed_assertions_, is_later);
  words_.resize(lines_.size());
  for (auto& [link, sent] : heartbeats_) std::erase_if(sent, is_later);
  members_.clear();
  for (std::uint32_t no = 1; no <= world.member_count(); ++no)
    members_.push_back(logged_state(world.member(no)));
}

void ServerLog::before_step(const sim::World& world, const sim::Action& action) {
  if (const auto* run = get_if<sim::RunLane>(&action))
    loops_ = loop_state(world.member(run->member));
}

void ServerLog::read(const narration::ReadStep& step) {
  warn_of_step(step, loops_, lines_);
  observe(step.after, step.position, &step.action);
}

std::vector<ServerLogLine> ServerLog::lines(const sim::Timeline& timeline, std::uint32_t member) {
  catch_up(timeline, {});
  std::vector<ServerLogLine> out;
  for (const ServerLogLine& line : lines_) {
    if (line.position > timeline.position()) break;
    if (member == 0 || line.member == member) out.push_back(line);
  }
  return out;
}

bool ServerLog::has_logged(const sim::Timeline& timeline, std::uint32_t member,
                           std::size_t position, const MessagePattern& pattern) {
  follow_to(timeline, position);
  for (std::size_t i = 0; i < lines_.size() && lines_[i].position <= position; ++i) {
    if (lines_[i].member == member && pattern.matches(words_[i])) return true;
  }
  return false;
}

std::vector<std::string> ServerLog::assertions_failed_by(const sim::Timeline& timeline,
                                                         std::uint32_t member,
                                                         std::size_t position) {
  follow_to(timeline, position);
  std::vector<std::string> out;
  for (const ServerLogLine& line : failed_assertions_) {
    if (line.member == member && line.position <= position) out.push_back(line.text);
  }
  return out;
}

}  // namespace orrery::script
