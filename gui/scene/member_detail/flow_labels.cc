#include "gui/scene/member_detail/flow_labels.h"

#include <algorithm>

#include "base/strings/plural.h"
#include "gui/scene/base/utf8_text.h"
#include "narration/key_and_entry_format.h"

namespace orrery::scene {
namespace {

using server::CommitFrame;

// The lane that finds the batch full commits it.
const CommitFrame* commit_under_way(const server::VolatileState& memory) {
  if (memory.commit.commit) return &*memory.commit.commit;
  if (memory.apply.commit) return &*memory.apply.commit;
  if (memory.compact.commit) return &*memory.compact.commit;
  return nullptr;
}

std::string describe_commit(const CommitFrame& commit) {
  const std::string pages = count_text(commit.plan.data.size(), "page");
  switch (commit.phase) {
    case CommitFrame::Phase::Hook: return "is being saved";
    case CommitFrame::Phase::WritePages: return pages + " to write";
    case CommitFrame::Phase::SyncPages: return pages + " not fsynced";
    case CommitFrame::Phase::WriteMeta: return pages + " not yet in use";
    case CommitFrame::Phase::SyncMeta: return "meta page not fsynced";
  }
  return {};
}

bool is_written(const server::RaftLane& lane) {
  using Phase = server::RaftLane::Phase;
  return (lane.phase == Phase::WalSync || lane.phase == Phase::WalCut) &&
         !lane.ready->entries.empty();
}

}  // namespace

std::string log_flow(const server::VolatileState& memory, const LogEnd& log) {
  const auto first = std::ranges::find(log.cells, false, &LogCell::on_disk);
  if (first == log.cells.end()) return {};
  const bool one = first->index == log.last;
  const char* const between = first->index + 1 == log.last ? "and" : "to";
  const std::string which =
      one ? text("{} is", log.last) : text("{} {} {} are", first->index, between, log.last);
  return which + (is_written(memory.raft_lane) ? " being written" : " to be written");
}

std::string apply_flow(const server::VolatileState& memory) {
  const raft::Log& log = memory.raft.log();
  if (memory.applying > memory.applied) return text("applying {}", memory.applying.value());
  const std::uint64_t next = memory.applied.value() + 1;
  if (memory.applied < log.committed()) return text("{} is next", next);
  return memory.applied < log.last_index() ? text("{} isn't committed", next) : std::string();
}

std::string save_flow(const sim::World& world, std::uint32_t no) {
  const server::VolatileState& memory = world.member(no).running();
  if (const CommitFrame* commit = commit_under_way(memory)) return describe_commit(*commit);
  return text("every {}", narration::time_text(world.config().settings.store.commit_interval));
}

}  // namespace orrery::scene
