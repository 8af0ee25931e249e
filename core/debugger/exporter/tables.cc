#include "exporter/tables.h"

#include <algorithm>
#include <array>
#include <vector>

#include "base/text.h"
#include "exporter/csv.h"
#include "mvcc/revision.h"
#include "narration/branch_summary.h"
#include "narration/key_and_entry_format.h"
#include "proto/codec.h"
#include "proto/mvccpb.h"
#include "sim/invariants/member_status.h"
#include "sim/world_lookups.h"

namespace orrery::exporter {
namespace {

using Cells = std::vector<std::string>;

// How much work is done between two calls of the progress callback.
constexpr std::int64_t kKeysAtOnce = 500;
constexpr std::size_t kStepsAtOnce = 100;

template <class Number>
std::string number(Number value) {
  return text("{}", value);
}

// units: seconds
std::string seconds_text(Nanos when) {
  return text("{}.{:09}", when.value() / 1'000'000'000, when.value() % 1'000'000'000);
}

Cells row_of(const mvccpb::KeyValue& one) {
  return {csv_data_cell(one.key), number(one.create_revision), number(one.mod_revision),
          number(one.version),    number(one.lease.value()),   csv_data_cell(one.value)};
}

std::string_view role_text(raft::RoleName role) {
  constexpr std::array<std::string_view, 4> kRoleNames{"follower", "pre-candidate", "candidate",
                                                       "leader"};
  return kRoleNames.at(static_cast<std::size_t>(role));
}

std::string call_outcome_cell(const narration::Bar& call, bool is_open) {
  if (is_open) return "waits";
  // A transaction whose comparison has failed is answered too.
  return call.tone == narration::Tone::Lost ? "refused or given up" : "answered";
}

std::string whole_bytes(BytesView bytes) {
  return bytes.empty() ? "\"\"" : std::string(bytes);
}

std::string whole_range(BytesView key, BytesView range_end) {
  if (range_end.empty()) return whole_bytes(key);
  const bool is_endless = range_end == BytesView("\0", 1);
  return whole_bytes(key) + (is_endless ? " and on" : " to " + whole_bytes(range_end));
}

// A bar's label is cut short, which would make long keys and values look alike.
std::string request_cell(const narration::Bar& bar, const sim::World& world) {
  const client::Client* client = sim::find_client(world, bar.client);
  const client::Call* call = client == nullptr ? nullptr : client->calls().find(bar.call);
  if (call == nullptr) return csv_cell(bar.label);
  const auto whole = [](const auto& operation) {
    return csv_cell(
        narration::describe_operation(operation, {.keys = whole_range, .value = whole_bytes}));
  };
  if (const auto* put = get_if<rpc::PutRequest>(&call->request)) return whole(*put);
  if (const auto* get = get_if<rpc::RangeRequest>(&call->request)) return whole(*get);
  if (const auto* erase = get_if<rpc::DeleteRangeRequest>(&call->request)) return whole(*erase);
  return csv_cell(bar.label);
}

}  // namespace

std::string steps_table(const RunTrace& trace, const ProgressCallback& progress_callback) {
  std::string out = csv_line({"step", "seconds", "at", "part", "rank", "what happened", "action"});
  for (const TracedStep& one : trace.steps) {
    if (!progress_callback.lasts(one.position, trace.steps.size())) break;
    out += csv_line({number(one.position), seconds_text(one.when),
                     one.at.no == 0 ? std::string() : server::to_text(one.at), csv_cell(one.part),
                     std::string(to_text(one.rank)), csv_cell(one.text), csv_cell(one.action)});
  }
  return out;
}

std::string members_table(const sim::Timeline& timeline, const ProgressCallback& /*short*/) {
  const Cells header{"member",  "state",    "role",      "term",      "commit",
                     "applied", "revision", "compacted", "last entry"};
  std::string out = csv_line(header);
  const sim::World& world = timeline.world();
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::Member& member = world.member(no);
    Cells row{text("n{}", no), std::string(server::to_text(invariants::visible_status(member)))};
    if (member.up()) {
      const server::VolatileState& memory = member.running();
      row.emplace_back(role_text(memory.raft.role()));
      for (const std::uint64_t one :
           {memory.raft.term().value(), memory.raft.log().committed().value(),
            memory.applied.value()}) {
        row.push_back(number(one));
      }
      row.push_back(number(memory.store.current_revision()));
      row.push_back(number(std::max<std::int64_t>(0, memory.store.compact_revision())));
      row.push_back(number(memory.raft.log().last_index().value()));
    }
    row.resize(header.size());
    out += csv_line(row);
  }
  return out;
}

std::string keys_table(const sim::Timeline& timeline, const ProgressCallback& progress_callback) {
  std::string out = csv_line({"key", "created", "changed", "version", "lease", "value"});
  const server::VolatileState* const memory = sim::find_furthest(timeline.world());
  if (memory == nullptr) return out;
  rpc::RangeRequest all;
  all.key = Blob(BytesView("\0", 1));
  all.range_end = all.key;
  all.limit = kKeysAtOnce;
  for (std::int64_t done = 0; true; done += kKeysAtOnce) {
    const auto found = memory->store.range(memory->backend, all);
    if (!found) return out;
    for (const mvccpb::KeyValue& one : found->kvs) out += csv_line(row_of(one));
    const auto left = static_cast<std::uint64_t>(done + found->count);
    if (!found->more || !progress_callback.lasts(static_cast<std::uint64_t>(done), left))
      return out;
    // The next key that there can be.
    all.key = Blob(Bytes(found->kvs.back().key.view()) + '\0');
  }
}

std::string changes_table(const sim::Timeline& timeline,
                          const ProgressCallback& progress_callback) {
  std::string out =
      csv_line({"revision", "change", "key", "created", "changed", "version", "lease", "value"});
  const server::VolatileState* const memory = sim::find_furthest(timeline.world());
  if (memory == nullptr) return out;
  std::uint64_t done = 0;
  memory->backend.range(
      backend::View::Batch, backend::Bucket::Key, "", "", 0, [&](BytesView key, BytesView value) {
        if (!progress_callback.lasts(done++, 0)) return;
        const auto row = mvcc::decode_bucket_key(key);
        const auto pair = mvccpb::decode<mvccpb::KeyValue>(value);
        if (!row || !pair) return;
        Cells cells{mvcc::to_text(row->revision), row->tombstone ? "delete" : "put"};
        for (std::string& one : row_of(*pair)) cells.push_back(std::move(one));
        out += csv_line(cells);
      });
  return out;
}

std::string calls_table(const sim::Timeline& timeline, const ProgressCallback& progress_callback) {
  std::string out =
      csv_line({"client", "call", "asked at step", "answered at step", "outcome", "request"});
  narration::BranchSummary branch_summary;
  const std::size_t length = timeline.branches()[timeline.branch()].length();
  while (!branch_summary.follow(timeline, kStepsAtOnce)) {
    if (!progress_callback.lasts(branch_summary.ranks().size(), length)) return out;
  }
  for (const narration::Bar& one : branch_summary.calls()) {
    if (one.from > timeline.position()) continue;
    const bool is_open = one.to == 0 || one.to > timeline.position();
    const std::string outcome = call_outcome_cell(one, is_open);
    out += csv_line({text("c{}", one.client), number(one.call), number(one.from),
                     is_open ? std::string() : number(one.to), outcome,
                     request_cell(one, timeline.world())});
  }
  return out;
}

}  // namespace orrery::exporter
