#include "raft/ready.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "raft/extensions.h"
#include "raft/log_lines.h"
#include "raft/membership.h"
#include "raft/raft.h"
#include "raft/step.h"

namespace orrery::raft {

// ---- Handing the work out

bool Raft::has_ready() const {
  const Log& log = state_.log;
  return !state_.messages.empty() || !state_.after_append.empty() ||
         log.unstable().has_next_entries() || log.unstable().has_next_snapshot() ||
         log.has_next_committed_entries(applies_unstable()) || !state_.read_states.empty() ||
         soft_state() != last_soft_state_ ||
         (!hard_state().empty() && hard_state() != last_hard_state_);
}

Ready Raft::take_ready() {
  check(!is_advance_due(), "a Ready is advanced before the next one is taken");
  Ready ready;
  Log& log = state_.log;

  // What to write. Other members rely on the entries, the term and the vote, so a change to those must be synced.
  const raftpb::HardState now = hard_state();
  ready.entries = log.unstable().next_entries();
  ready.must_sync = !ready.entries.empty() || now.term != last_hard_state_.term ||
                    now.vote != last_hard_state_.vote;
  if (now != last_hard_state_ && !now.empty()) ready.hard_state = last_hard_state_ = now;
  if (const auto* snapshot = log.unstable().next_snapshot()) ready.snapshot = *snapshot;

  // What to apply, and what to tell clients.
  ready.committed_entries = log.next_committed_entries(applies_unstable());
  ready.read_states = std::exchange(state_.read_states, {});
  if (soft_state() != last_soft_state_) ready.soft_state = last_soft_state_ = soft_state();

  // What to send.
  ready.messages = std::exchange(state_.messages, {});
  if (state_.config.async_storage_writes) {
    add_storage_messages(ready);
  } else {
    schedule_own_answers(ready);
  }

  // None of it is to be handed out again.
  log.accept_unstable();
  if (!ready.committed_entries.empty()) {
    const Applied applied = due_.applied ? *due_.applied : applied_of(ready.committed_entries);
    log.accept_applying(applied.index, applied.encoded_bytes, applies_unstable());
  }
  return ready;
}

// The replies that wait for the disk go out with this Ready, since it is sent after its writes. Those that the member
// has addressed to itself are kept for advance(), along with the news that the work is done.
void Raft::schedule_own_answers(Ready& ready) {
  std::vector<Message>& waiting = state_.after_append;
  const auto is_own = [this](const Message& m) { return m.to == id(); };
  // This shortcut has the same result as the loop below.
  if (ready.messages.empty() && std::ranges::none_of(waiting, is_own)) {
    ready.messages.swap(waiting);
  }
  for (Message& m : waiting) {
    (is_own(m) ? due_.answers : ready.messages).push_back(std::move(m));
  }
  waiting.clear();
  due_.written = when_written(state_, ready);
  if (!ready.committed_entries.empty()) due_.applied = applied_of(ready.committed_entries);
}

// The log's last entry stands for everything that has been handed out so far.
std::optional<Written> when_written(const State& raft, const Ready& ready) {
  const bool has_entries = raft.log.unstable().size() > 0;
  if (!has_entries && ready.snapshot.empty()) return std::nullopt;
  return Written{raft.term, has_entries ? raft.log.last_entry() : EntryId{}, ready.snapshot.index};
}

Applied applied_of(std::span<const raftpb::Entry> entries) {
  return {entries.back().index, encoded_bytes(entries), payload_bytes(entries)};
}

// ---- Hearing that it is done

void Raft::advance(const Io& io) {
  check(!state_.config.async_storage_writes, "asynchronous storage answers by messages");
  for (const Message& m : due_.answers) static_cast<void>(raft::step(state_, io, m));
  if (due_.written) on_written(state_, io, *due_.written);
  if (due_.applied) on_applied(state_, io, *due_.applied);
  due_.answers.clear();
  due_.written.reset();
  due_.applied.reset();
}

void on_written(State& raft, const Io& io, const Written& written) {
  if (written.last.index != Index(0)) {
    // A new leader may have replaced the entries while they were being written. Marking them stable could then discard
    // entries that are not on disk yet. They stay unstable until a write of the current term is acknowledged.
    /// True if the log write began in the current term.
    if (written.term == raft.term) {
      raft.log.stable_to(io, written.last);
    } else {
      note_write_outdated(raft, io, written.term);
    }
  }
  // A snapshot holds only committed state, which no leader overwrites, so its acknowledgment is valid in any term.
  if (written.snapshot != Index(0)) {
    raft.log.stable_snapshot_to(written.snapshot);
    on_applied(raft, io, {.index = written.snapshot});
  }
}

void on_applied(State& raft, const Io& io, const Applied& applied) {
  // A snapshot may have overtaken these entries.
  raft.log.applied_to(std::max(applied.index, raft.log.applied()), applied.encoded_bytes);
  leave_joint_if_due(raft, io);
  reduce_uncommitted(raft, applied.payload_bytes);
}

}  // namespace orrery::raft
