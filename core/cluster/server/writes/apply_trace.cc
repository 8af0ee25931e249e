// Records the entries that took long to apply, and writes the apply lane's log lines. Nothing here affects
// what an entry does, so a reader can skip this file.
#include "base/text.h"
#include "server/writes/apply_parts.h"

namespace orrery::server {

// A threshold of one nanosecond traces every entry, because most entries take no simulated time at all.
bool is_traced(const Context& context, Nanos took) {
  const Nanos threshold = context.settings().calls.apply_warning;
  return threshold <= Nanos(1) || took > threshold;
}

void trace_if_slow(Context& context, const raftpb::Entry& entry) {
  VolatileState& memory = context.memory;
  const ApplyLane& lane = memory.apply;
  SlowEntryLog& log = memory.apply.slow_entries;
  const Nanos took = context.now() - log.began.value();
  if (!is_traced(context, took)) return;
  log.traces.push_back({.index = entry.index,
                        .request = log.request,
                        .began = log.began,
                        .took = took,
                        .error = lane.error ? lane.error->detail : std::string(),
                        .committed = memory.raft.log().committed(),
                        .applied = memory.applied,
                        .consistent = memory.consistent,
                        .hashes_prose = context.settings().hashes_prose()});
  if (log.traces.size() > kTraces) log.traces.drop_front(1);
  if (!context.effects.noting()) return;
  context.effects.note(text(
      "n{}: apply of entry {} took {} us (committed {}, applied {}, consistent {})",
      context.member.no(), entry.index.value(), took.value() / 1000,
      memory.raft.log().committed().value(), memory.applied.value(), memory.consistent.value()));
}

void note_committed_entries(const Context& context, const std::vector<raftpb::Entry>& entries) {
  if (!context.effects.noting() || entries.empty()) return;
  context.effects.note(text("n{}: entries {}..{} are committed", context.member.no(),
                            entries.front().index.value(), entries.back().index.value()));
}

void note_change(const Context& context, const mvccpb::KeyValue& kv) {
  if (!context.effects.noting()) return;
  context.note("{} {} at revision {}", mvcc::is_tombstone(kv) ? "deletes" : "writes",
               quoted(kv.key.view()), kv.mod_revision);
}

void note_sent(const Context& context, const watch::Sent& sent) {
  if (!context.effects.noting()) return;
  context.note("tells watcher {}: {}", watch::to_text(sent.watcher_key), watch::to_text(sent.kind));
}

void note_applied(const Context& context, const raftpb::Entry& entry) {
  if (!context.effects.noting()) return;
  const std::optional<Error>& error = context.memory.apply.error;
  context.note("has applied entry {}{}", entry.index.value(),
               error ? ", refused: " + error->detail : "");
}

Digest ApplyTrace::digest() const {
  if (hashes_prose || error.empty()) return digest_of_fields(*this);
  ApplyTrace without_prose = *this;
  without_prose.error.clear();
  return digest_of_fields(without_prose);
}

}  // namespace orrery::server
