// RepairSteps writes the commands of a repair, and follows the member list as they change it. A line that begins with
// "start" is for the operator, who alone knows the member's flags. Every other line is for a shell.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "real_etcd/diagnose/directory_scan.h"
#include "real_etcd/diagnose/member_list.h"
#include "real_etcd/diagnose/rebuild_source.h"
#include "real_etcd/diagnose/repair_trial.h"
#include "real_etcd/diagnose/store_repair.h"

namespace orrery::diagnose {

// Returns a member's data directory and its separate WAL folder, if it has one, as shell words.
std::vector<std::string> folders_of(const DirectoryScan& one);

class RepairSteps {
 public:
  // `list` has the cluster's members before the repair.
  RepairSteps(std::span<const DirectoryScan> members, MemberList list);

  void comment(const std::string& text);
  // Starts intact members. The later etcdctl commands go to the first of them.
  void start(const Which& which);
  // Gives a member that is not running a new store.
  void repair_store(const StoreRepair& repair);
  // Removes all of them before it adds any, because etcd adds a member only while all others are connected.
  void replace(const Which& which);
  // Adds members that are not in the cluster, with empty directories.
  void add(const Which& which);
  // Whether a current member has the name or the peer URLs of this former one.
  bool has_successor(std::size_t member) const;
  // Makes a new cluster of these members. Without a source, the operator supplies a snapshot.
  void rebuild(const Which& which, const std::optional<RebuildSource>& source);

  const std::vector<std::string>& lines() const { return lines_; }
  // What the lines do, for a trial.
  const std::vector<RepairAction>& actions() const { return actions_; }

 private:
  datadir::MemberInfo info_of(std::size_t member) const;
  std::string etcdctl() const;
  std::string initial_cluster() const;
  void start_one(std::size_t member, const std::string& flags);
  void move_aside(std::size_t member);
  void move_aside(std::size_t member, const std::vector<std::string>& paths);
  void remove(NodeId id);
  void record(RepairAction::Kind kind, std::size_t member);
  void restore(const Which& which, const std::string& file,
               const std::optional<RebuildSource>& source);
  void replay(const RebuildSource& source);

  std::span<const DirectoryScan> members_;
  MemberList list_;
  std::string endpoint_;
  bool has_warned_ = false;
  std::vector<std::string> lines_;
  std::vector<RepairAction> actions_;
};

}  // namespace orrery::diagnose
