#include "script/console/show/show_storage.h"

#include <deque>
#include <vector>

#include "base/strings/plural.h"
#include "base/text.h"
#include "datadir/paths.h"
#include "proto/codec.h"
#include "replay/open_reads.h"
#include "wal/log_reader.h"

namespace orrery::script {

namespace {

constexpr std::size_t kMaxShownRecords = 200;  // of each segment

std::string entry_record_text(const raftpb::Entry& entry) {
  const std::string_view kind =
      entry.type == raftpb::EntryType::Normal ? "" : ", a membership change";
  return text("entry {} of term {}{}, {}", entry.index.value(), entry.term.value(), kind,
              count_text(entry.data.size(), "byte"));
}

std::string state_record_text(const sim::World& world, const raftpb::HardState& state) {
  const std::uint32_t vote = world.number_of(state.vote);
  return text("state: term {}, {}, commit {}", state.term.value(),
              state.vote == NodeId(0) ? "no vote" : text("vote for n{}", vote),
              state.commit.value());
}

std::string wal_record_text(const sim::World& world, const walpb::Record& record) {
  switch (record.type) {
    case walpb::RecordType::Metadata: return "metadata: the IDs of the member and the cluster";
    case walpb::RecordType::Crc: return "crc: the checksum of the earlier segments";
    case walpb::RecordType::Entry:
      if (const auto entry = wire::decode<raftpb::Entry>(record.data))
        return entry_record_text(*entry);
      break;
    case walpb::RecordType::State:
      if (const auto state = wire::decode<raftpb::HardState>(record.data))
        return state_record_text(world, *state);
      break;
    case walpb::RecordType::Snapshot:
      if (const auto at = wire::decode<walpb::Snapshot>(record.data))
        return text("snapshot at entry {} of term {}", at->index.value(), at->term.value());
      break;
  }
  return "a record that cannot be decoded";
}

}  // namespace

std::string show_reads(const server::VolatileState& memory) {
  std::string out = text("read buffer: {}\n", explain::buffer_text(memory.backend.read_buffer()));
  for (const explain::OpenRead& read : explain::open_reads_of(memory)) {
    out += text("c{} reads revision {}: the tree of commit {}, and a buffer with {}\n", read.client,
                read.revision, read.commit, read.buffer);
  }
  if (!memory.backend.has_open_reads()) return out + "no open reads\n";
  return out +
         text("pinned pages: {}\n", explain::pages_text(explain::pinned_pages(memory.backend)));
}

std::string show_wal_records(const sim::World& world, const server::Member& member) {
  std::string out;
  for (wal::LogReader reader(member.disk(), datadir::kWalDir); reader.next_segment();) {
    std::deque<std::string> lines;
    std::size_t count = 0;
    for (const wal::Located* one = reader.next(); one != nullptr; one = reader.next(), ++count) {
      lines.push_back(text("{:>8}  {}\n", one->offset, wal_record_text(world, one->record)));
      if (lines.size() > kMaxShownRecords) lines.pop_front();
    }
    out += text("{}: {}{}\n", reader.name(), count_text(count, "record"),
                count > lines.size() ? text(", of which these are the last {}", lines.size()) : "");
    for (const std::string& line : lines) out += line;
    if (!reader.segment().ends_well()) out += reader.segment().reason + "\n";
  }
  return out.empty() ? text("n{} has no WAL\n", member.no()) : out;
}

}  // namespace orrery::script
