#include "gui/scene/member_detail/member_contents.h"

#include <algorithm>
#include <iterator>

#include "datadir/entry_payload.h"
#include "datadir/paths.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/base/memo.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/member_detail/revision_origins.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "mvcc/revision.h"
#include "narration/key_and_entry_format.h"
#include "proto/codec.h"
#include "proto/mvccpb.h"
#include "replay/open_reads.h"
#include "server/member.h"
#include "sim/external_node/dispatch.h"

namespace orrery::scene {
namespace {

using HandlerPhase = server::CallPhase;

constexpr std::size_t kFewChanges = 512;  // entries are not looked up for a longer history

// The entry that carries the call's request; 0 = this member's log has none.
std::uint64_t entry_with(const server::VolatileState& memory, std::uint64_t request) {
  if (request == 0) return 0;
  const raft::Log& log = memory.raft.log();
  for (Index at = log.last_index(); at >= log.first_index() && at > memory.applied; --at) {
    const raftpb::Entry& entry = log.at(at);
    if (entry.type != raftpb::EntryType::Normal || entry.data.empty()) continue;
    const auto payload = datadir::decode_payload(entry.data);
    if (payload && payload->id == request) return at.value();
  }
  return 0;
}

std::string describe_wait(const server::HandlerLane& handler, std::uint64_t entry,
                          std::uint32_t no) {
  switch (phase_of(handler)) {
    case HandlerPhase::Admit: return "just arrived";
    case HandlerPhase::Propose: return "is being proposed";
    case HandlerPhase::WaitApply:
      return entry == 0 ? "waits for its entry" : text("waits for entry {}", entry);
    case HandlerPhase::WaitRead: return text("waits for n{}'s ReadIndex", no);
    case HandlerPhase::CatchUp:
      return text("waits for entry {}", leader_wait_of(handler)->awaited.value());
    case HandlerPhase::WaitLeader:
    case HandlerPhase::Forward:
    case HandlerPhase::WaitPeer: return "waits for the leader";
    case HandlerPhase::Read:
      return text("is reading revision {}; its copy of the read buffer has {}",
                  held_read_of(handler)->txn.revision,
                  explain::buffer_text(held_read_of(handler)->txn.tx.buffer()));
    case HandlerPhase::Answer: return "its answer is ready";
    case HandlerPhase::Serve:
    case HandlerPhase::CheckPassword:
    case HandlerPhase::Confirm:
    case HandlerPhase::Renew:
    case HandlerPhase::WaitRevoked:
    case HandlerPhase::Refresh:
    case HandlerPhase::Defrag:
    case HandlerPhase::SnapshotCommit:
    case HandlerPhase::SnapshotSend: return text("n{} is processing it", no);
  }
  return {};
}

std::vector<HeldCall> calls_of(const sim::World& world, std::uint32_t no) {
  const server::VolatileState& memory = world.member(no).running();
  std::vector<HeldCall> out;
  for (const auto& [number, handler] : memory.handlers) {
    if (handler.client.kind != server::Address::Kind::Client || handler.client.no == 0) continue;
    const std::uint64_t entry =
        phase_of(handler) == HandlerPhase::WaitApply ? entry_with(memory, handler.request_id) : 0;
    out.push_back({.client = handler.client.no,
                   .asks = narration::describe_request(world, handler.request),
                   .waits = describe_wait(handler, entry, no),
                   .entry = entry});
  }
  return out;
}

// The log as a restart would read it from disk, which may differ from the log in memory.
LogEnd durable_log(const server::Member& member, const LogEnd& in_memory, std::size_t max_count) {
  server::Member copy = member;
  sim::crash_member(copy, {});
  LogEnd out = end_of_log(copy, max_count);
  if (out.is_known) return out;
  // Too long to be read for a picture: the member knows as much.
  out = {.cells = {}, .committed = in_memory.committed};
  std::ranges::copy_if(in_memory.cells, std::back_inserter(out.cells), &LogCell::on_disk);
  if (!out.cells.empty()) out.last = out.cells.back().index;
  return out;
}

// Rows come in the order of their revisions; those of one revision are one change.
void add_row(std::vector<HeldChange>& out, BytesView row_key, BytesView value) {
  const auto at = mvcc::decode_bucket_key(row_key);
  const auto pair = mvccpb::decode<mvccpb::KeyValue>(value);
  if (!at || !pair) return;
  if (!out.empty() && out.back().revision == at->revision.main) {
    if (at->revision.sub == 1) out.back().description += " and more";
    return;
  }
  const std::string key = key_text(pair->key);
  out.push_back({.revision = at->revision.main,
                 .key = pair->key,
                 .value = pair->value,
                 .is_deletion = at->tombstone,
                 .description = at->tombstone ? text("{} is deleted", key)
                                              : text("{} = {}", key, bytes_text(pair->value))});
}

std::vector<HeldChange> unsaved_changes(const backend::Backend& backend) {
  std::vector<HeldChange> out;
  for (const auto& [key, value] : backend.batch()[static_cast<std::size_t>(backend::Bucket::Key)]) {
    if (value) add_row(out, key.view(), value->view());
  }
  return out;
}

template <class Row>
void keep_newest(std::vector<Row>& rows, std::size_t max_count) {
  if (rows.size() > max_count) {
    rows.erase(rows.begin(), rows.end() - static_cast<std::ptrdiff_t>(max_count));
  }
}

// A compaction leaves gaps, so that the reach back may have to grow.
std::vector<HeldChange> newest_changes(const backend::PageFile& file, std::int64_t newest,
                                       std::size_t max_count) {
  const auto& root = file.root_of(backend::Bucket::Key);
  std::vector<HeldChange> out;
  if (!root) return out;
  for (auto reach = static_cast<std::int64_t>(max_count);; reach *= 4) {
    out.clear();
    const mvcc::BucketKeyBytes first(
        mvcc::Revision{.main = std::max<std::int64_t>(newest - reach + 1, 0), .sub = 0});
    for (auto row = backend::TreeCursor::seek(file, *root, first); row.valid(); row.next()) {
      add_row(out, row.key(), row.value());
    }
    if (out.size() >= max_count || reach >= newest) break;
  }
  keep_newest(out, max_count);
  return out;
}

}  // namespace

std::vector<HeldChange> saved_changes(const server::VolatileState& memory, std::int64_t newest,
                                      std::size_t max_count) {
  std::vector<HeldChange> out = newest_changes(memory.backend.committed(), newest, kFewChanges);
  find_makers(memory, out, {Index(1), memory.consistent_on_disk});
  keep_newest(out, max_count);
  return out;
}

MemberContents read_holdings(const sim::World& world, std::uint32_t no, std::size_t max_count) {
  const server::Member& member = world.member(no);
  const server::VolatileState& memory = member.running();
  MemberContents out{.calls = calls_of(world, no), .log = end_of_log(member, max_count)};
  out.log_file = durable_log(member, out.log, max_count);
  out.unsaved = unsaved_changes(memory.backend);
  out.unsaved_count = out.unsaved.size();
  const std::int64_t newest =
      out.unsaved.empty() ? memory.store.current_revision() : out.unsaved.front().revision - 1;
  find_makers(memory, out.unsaved,
              {memory.consistent_on_disk + 1, std::max(memory.applied, memory.applying)});
  keep_newest(out.unsaved, max_count);
  // Matching records to entries is slow, and the result changes only with a backend commit or a shorter log.
  static Memo<std::vector<HeldChange>, 4> memo;
  const disk::File* file = member.disk().find_file(datadir::kDbPath);
  const Digest input = combine(
      combine(file == nullptr ? 0 : file->digest(), digest_of(std::pair(newest, max_count))),
      digest_of(std::pair(memory.consistent_on_disk, memory.raft.log().first_index())));
  out.saved = *memo.get(input, [&] { return saved_changes(memory, newest, max_count); });
  return out;
}

}  // namespace orrery::scene
