// With Config::async_storage_writes, a Ready's writes become messages to two local workers, one that appends and one
// that applies. Each message carries the responses to deliver when its work is done. Several Readys may then be
// outstanding, and advance() is not used. Only etcd's test scripts run in this mode.
//   from: etcd raft rawnode.go (newStorageAppendMsg, newStorageApplyMsg)
#include <utility>

#include "raft/raft.h"

namespace orrery::raft {

namespace {

Message append_done(const State& raft, const Ready& ready, const Written& written) {
  Message m;
  m.type = MessageType::StorageAppendResp;
  m.to = raft.id();
  m.from = kAppendThread;
  m.term = written.term;
  m.index = written.last.index;
  m.log_term = written.last.term;
  m.snapshot = ready.snapshot;
  return m;
}

Message apply_done(const State& raft, const Ready& ready) {
  Message m;
  m.type = MessageType::StorageApplyResp;
  m.to = raft.id();
  m.from = kApplyThread;
  m.entries = ready.committed_entries;
  return m;
}

Message storage_append(State& raft, const Ready& ready) {
  Message m;
  m.type = MessageType::StorageAppend;
  m.to = kAppendThread;
  m.from = raft.id();
  m.entries = ready.entries;
  if (ready.hard_state) {
    m.term = ready.hard_state->term;
    m.vote = ready.hard_state->vote;
    m.commit = ready.hard_state->commit;
  }
  m.snapshot = ready.snapshot;
  m.responses = std::exchange(raft.after_append, {});
  if (const auto written = when_written(raft, ready)) {
    m.responses.push_back(append_done(raft, ready, *written));
  }
  return m;
}

Message storage_apply(const State& raft, const Ready& ready) {
  Message m;
  m.type = MessageType::StorageApply;
  m.to = kApplyThread;
  m.from = raft.id();
  m.entries = ready.committed_entries;
  m.responses.push_back(apply_done(raft, ready));
  return m;
}

}  // namespace

void Raft::add_storage_messages(Ready& ready) {
  const bool writes = !ready.entries.empty() || ready.hard_state || !ready.snapshot.empty() ||
                      !state_.after_append.empty();
  if (writes) ready.messages.push_back(storage_append(state_, ready));
  if (!ready.committed_entries.empty()) ready.messages.push_back(storage_apply(state_, ready));
}

}  // namespace orrery::raft
