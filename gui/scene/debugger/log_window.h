// Decides what the Raft logs view shows: which entry the last step touched on each member, which
// indexes get a column, and what applying the visible entries did on each member.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "gui/scene/base/key_labels.h"
#include "gui/scene/base/scene.h"
#include "gui/scene/changes/shown_changes.h"
#include "gui/scene/queries/member_status.h"

namespace orrery::scene {

struct LogRow {
  std::uint32_t no = 0;
  NodeId id = {};
  MemberLog log;
  std::uint64_t touched = 0;                 // an index; 0 if the step did not touch this log
  const char* touched_how = "";              // "applied", "appended", ...
  const raft::Progress* progress = nullptr;  // the leader's, for a follower
  std::string divergence = {};
  std::map<std::uint64_t, std::int64_t> effects = {};  // see recent_effects()
  const narration::StateChange* change = nullptr;      // the one to draw below the row
};

class LogWindow {
 public:
  explicit LogWindow(const Scene& scene);

  // Chooses at most `count` indexes: the newest ones or the surroundings of the touched entry, plus
  // other members' touched entries and the selected one wherever they are. After a step it keeps the indexes that it
  // had, if the step's subject is among them.
  void choose_columns(std::size_t count, std::uint64_t selected);

  const std::vector<LogRow>& rows() const { return rows_; }
  const std::vector<std::uint64_t>& columns() const { return columns_; }  // ascending
  std::uint32_t leader() const { return leader_; }
  std::uint64_t last() const { return last_; }  // counting removed entries
  // How many of the newest indexes are not yet the same and committed in every log.
  std::uint64_t unsettled() const;
  // The last index of the scrolled part of the columns.
  std::uint64_t window_end() const { return window_end_; }
  // The row whose touched entry the view follows; null if the step touched no log.
  const LogRow* followed() const { return followed_; }
  // A row that has the entry, preferably that of member `no`; null if there is none.
  const LogRow* row_with(std::uint64_t index, std::uint32_t no) const;

  // Whether the last step's comparison looked at this place in the member's log, even if no entry is there.
  bool is_compared(std::uint32_t member, std::uint64_t index) const;
  bool conflicts(const LogRow& row, const raftpb::Entry& entry) const;
  // Whether applying the entry failed on the member, or created no revision although it did on another member.
  bool was_refused(const LogRow& row, std::uint64_t index) const;

 private:
  bool keep_columns(std::size_t count, std::uint64_t selected);
  void follow_subject(std::size_t count, std::uint64_t selected);
  std::vector<std::uint64_t> subject_indexes(std::size_t count) const;
  std::uint64_t first_conflict() const;
  void choose_matching(std::size_t count, std::uint64_t end);
  void pin(const std::vector<std::uint64_t>& pinned_indexes, std::size_t count);

  const Scene& scene_;
  std::uint32_t leader_;
  std::vector<LogRow> rows_;
  const LogRow* followed_ = nullptr;
  std::uint64_t last_ = 0;
  std::uint64_t window_end_ = 0;
  std::vector<std::uint64_t> columns_;
  std::vector<std::pair<std::uint32_t, std::uint64_t>> compared_;  // members and indexes
};

// A word that fits into a narrow cell, such as "put" or "conf"; empty if there is none.
std::string entry_kind(const raftpb::Entry& entry);
// "put /registry/pods/web-7 = Running". A key loses `prefix` if it starts with it.
std::string entry_summary(const sim::World& world, const raftpb::Entry& entry,
                          BytesView prefix = {});
// As much of that as fits into a cell, and for a put at least the key.
std::string entry_content(const sim::World& world, const raftpb::Entry& entry, BytesView prefix,
                          const LabelSpace& space);

}  // namespace orrery::scene
