// Finds out how far each event of a watcher has come: to the client, into a buffer, or nowhere. It looks into the
// buffers themselves, so an event that a bug has dropped appears in none of them.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>

#include "gui/scene/debugger/watcher_list.h"
#include "gui/scene/queries/acknowledged_writes.h"
#include "gui/scene/queries/watch_knowledge.h"

namespace orrery::scene {

enum class EventProgress : std::uint8_t {
  Read,  // by the client's get, before the watch began
  Received,
  UnderWay,
  Held,  // by the member, for a retry
  Owed,
  Missed,  // the client will never see it
};

class WatcherEvents {
 public:
  // requires: the shown member is running, and `lost` are its lost_writes()
  WatcherEvents(const Scene& scene, const WatcherLine& line, const WatcherOwner& owner,
                std::span<const AcknowledgedWriteStatus> lost);

  const WatchKnowledge& knowledge() const { return knowledge_; }
  // The revision of an event that it will never get, because the member has lost the record. 0 if there is none.
  std::int64_t lost_revision() const { return lost_revision_; }
  // The latest ones, by revision.
  const std::map<std::int64_t, EventProgress>& recent() const { return recent_; }
  // Nothing if the watcher has no event there, or if a compaction has deleted the record.
  std::optional<EventProgress> at(std::int64_t revision) const;

 private:
  bool wants(const mvccpb::KeyValue& kv, bool is_deletion) const;
  bool wants(std::int64_t revision) const;
  std::optional<EventProgress> progress_of_unsent() const;
  void add_client_events(const Scene& scene, std::uint32_t client);

  const server::VolatileState& memory_;
  const watch::Watcher& watcher_;
  bool is_removed_;
  const client::Watch* watch_;  // null for an external client
  WatchKnowledge knowledge_;
  std::map<std::int64_t, EventProgress> recent_;
  std::int64_t last_received_ = 0;
  std::int64_t lost_revision_ = 0;
};

}  // namespace orrery::scene
