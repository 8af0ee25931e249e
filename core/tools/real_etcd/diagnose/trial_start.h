// TrialStart runs the simulated server on a copy of a scanned data directory: first the code that starts every member
// (server/startup/restart.cc), and then its apply lane. Whether a member will start is decided only here.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "real_etcd/diagnose/directory_scan.h"
#include "real_etcd/diagnose/start_check.h"
#include "server/member.h"

namespace orrery::diagnose {

// The member's flags are unknown, so no limit that a flag can raise applies.
server::Settings trial_settings();
// The plan of a member that starts on this directory. `all` supplies the etcd version if its store has none.
server::ClusterPlan trial_plan(const DirectoryScan& one, std::span<const DirectoryScan> all);
// Returns the directory's disk with the empty store that bbolt creates if there is none.
disk::Disk disk_to_start(const DirectoryScan& one);
// Takes a file or a folder away, as the repair steps' `mv` does.
void move_aside(disk::Disk& disk, const std::string& path);

class TrialStart {
 public:
  // Starts the directory as it is. Without a log, etcd would bootstrap the member from its flags, so only the store is
  // tried.
  TrialStart(const DirectoryScan& one, std::span<const DirectoryScan> all);

  // Starts the directory's store with a new log, as after `snapshot restore`.
  static StartCheck try_store(const DirectoryScan& one);

  const StartCheck& check() const { return check_; }

  // Whether the member has started on its own log, and has applied no entries yet.
  bool is_running() const { return member_.has_value(); }

  // Applies the membership changes in the member's own log up to `last`, and stops the member.
  void replay_membership(const DirectoryScan& one, Index last);

  // Replays the member's log, applies `newer`, and stops the member. Returns its store, or nothing if check() tells why
  // there is none. Compactions are recorded, but delete nothing.
  // requires: `newer` begins after the store's applied index
  std::optional<StoreScan> catch_up(const DirectoryScan& one, std::vector<raftpb::Entry> newer);

 private:
  TrialStart() = default;

  template <class Work>
  bool run(const DirectoryScan& one, Work work);
  void start_on_store(const DirectoryScan& one);
  std::vector<raftpb::Entry> membership_changes(Index last) const;

  server::Settings settings_;
  std::optional<server::Member> member_;
  StartCheck check_;
};

}  // namespace orrery::diagnose
