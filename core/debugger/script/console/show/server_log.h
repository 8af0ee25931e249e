// Derives each member's server log, in etcd's words, from a timeline.
//
// The log is not part of the world, so it changes no digest. Its lines come from replaying the run and comparing each
// member before and after every step. A crashed process logs nothing, as with kill -9. The same replay notes
// which of etcd's own assertions fail. They are no lines of the log, because etcd checks them only on request.
//   from: etcd-io/raft raft.go and node.go; etcd server/etcdserver/{bootstrap,server}.go, server/storage/mvcc,
//         server/etcdserver/raft.go (processMessages), server/storage/wal/wal.go (sync)
//   differs: etcd only counts slow watchers in a gauge. Orrery also logs each change of that gauge.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/progress_callback.h"
#include "narration/run_reader.h"
#include "script/console/show/etcd_assertions.h"
#include "sim/timeline.h"

namespace orrery::script {

class MessagePattern;

struct ServerLogLine {
  enum class Level : std::uint8_t { Info, Warn, Panic };
  std::size_t position = 0;  // of the step that logged it; 0 for the first start
  Nanos when;
  std::uint32_t member = 0;
  Level level = Level::Info;
  std::string text;

  friend bool operator==(const ServerLogLine&, const ServerLogLine&) = default;
};

std::string_view to_text(ServerLogLine::Level level);

// How long the WAL fsync that the member is waiting for takes in all; 0 unless it is waiting for a slow disk.
Nanos slow_wal_fsync(const server::Member& member);

// What a member's loops were waiting for before a step.
struct LoopState {
  Nanos read_retry_at;  // 0 unless the read loop waits for a read index
  Index slow_entry;     // the last one that the apply loop has traced
};

class ServerLog final : public narration::RunReader {
 public:
  ServerLog() : RunReader(Needs::Nothing) {}

  // Returns the lines up to the cursor, of one member or (for 0) of all.
  std::vector<ServerLogLine> lines(const sim::Timeline& timeline, std::uint32_t member);
  // Those of all the steps that have been read.
  const std::vector<ServerLogLine>& lines_so_far() const { return lines_; }
  // These two look at the steps of the current branch up to `position`.
  bool has_logged(const sim::Timeline& timeline, std::uint32_t member, std::size_t position,
                  const MessagePattern& pattern);
  std::vector<std::string> assertions_failed_by(const sim::Timeline& timeline, std::uint32_t member,
                                                std::size_t position);
  // Does the replay that lines() needs. Returns false if the callback has canceled it.
  bool catch_up(const sim::Timeline& timeline, const ProgressCallback& progress_callback);

  // The fields of a member whose changes are logged.
  struct MemberState {
    server::Status status = server::Status::Down;
    std::uint64_t starts = 0;
    raft::RoleName role = raft::RoleName::Follower;
    AssertedState asserted = {};
    Term term = {};
    NodeId leader = {};
    Index snapshot = {};
    Index first_index = {};
    std::int64_t compacting = 0;  // the revision of the compaction that is deleting records
    std::size_t victims = 0;
    OrderedMap<NodeId, Nanos> active_peers = {};
    Nanos wal_fsync = {};  // see slow_wal_fsync()
    std::vector<NodeId> heartbeats_to =
        {};  // the receivers of the heartbeats that it is about to send
  };

 private:
  struct SentHeartbeat {
    std::size_t position = 0;
    Nanos clock;  // the sender's
    Term term;
  };

  void forget_after(std::size_t position, const sim::World& world) override;
  void before_step(const sim::World& world, const sim::Action& action) override;
  void read(const narration::ReadStep& step) override;

  // Records a heartbeat, and returns the time since the previous one on that link in the same term (0 for the first).
  Nanos heartbeat_gap(const sim::World& world, std::size_t position, std::uint32_t from, NodeId to,
                      Term term);
  void observe(const sim::World& world, std::size_t position, const sim::Action* action);

  LoopState loops_;  // of the member that takes the step which is being read
  std::vector<MemberState> members_;
  std::vector<ServerLogLine> lines_;
  std::vector<std::string> words_;  // message_words() of each line
  std::vector<ServerLogLine> failed_assertions_;
  // By sender and receiver. All are kept, because a rewind needs the last one before any position.
  std::map<std::pair<std::uint32_t, NodeId>, std::vector<SentHeartbeat>> heartbeats_;
};

}  // namespace orrery::script
