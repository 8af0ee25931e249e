#include "real_etcd/diagnose/repair_trial.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/assert.h"
#include "base/strings/plural.h"
#include "base/switches/changes.h"
#include "base/text.h"
#include "datadir/paths.h"
#include "datadir/restore.h"
#include "real_etcd/diagnose/agreement_groups.h"
#include "real_etcd/diagnose/repair_advice.h"
#include "real_etcd/diagnose/trial_cluster.h"
#include "real_etcd/diagnose/trial_start.h"
#include "server/startup/start_checks.h"

namespace orrery::diagnose {
namespace {

// A restore and each snapshot that the leader sends copy a whole store in memory.
constexpr std::uint64_t kMaxTriedStoreBytes = 100'000'000;

class RepairTrial {
 public:
  explicit RepairTrial(std::span<const DirectoryScan> members)
      : found_(members), directories_(members.begin(), members.end()) {}

  RepairOutcome run(std::span<const RepairAction> actions) {
    try {
      for (const RepairAction& action : actions) {
        if (const Stop stop = perform(action)) return *stop;
      }
      if (const Stop stop = settle()) return *stop;
      return compare_members();
    } catch (const server::MemberPanic& panic) {
      const bool depends_on_flags = server::is_refusal_to_start(panic.reason);
      const bool is_certain = interpret_panic(found_[cluster_.active()], panic).fails();
      const std::string detail = text("{} stops with \"{}\"", active_name(), panic.text);
      return is_certain && !depends_on_flags ? fails(detail) : untried(detail);
    } catch (const ContractViolation& violation) {
      return untried(
          text("the simulated {} expected that {}", active_name(), violation.invariant()));
    }
  }

 private:
  using Kind = RepairAction::Kind;
  using Stop = std::optional<RepairOutcome>;  // set if the trial cannot continue

  static RepairOutcome fails(std::string detail) {
    return {.verdict = RepairOutcome::Verdict::Fails, .detail = std::move(detail)};
  }

  static RepairOutcome untried(std::string detail) { return {.detail = std::move(detail)}; }

  const std::string& active_name() const { return found_[cluster_.active()].name; }

  Stop perform(const RepairAction& action) {
    switch (action.kind) {
      case Kind::MoveAside: move_aside(directories_[action.member].disk, action.path); return {};
      case Kind::CopyStore:
      case Kind::Restore: return take_store(action);
      case Kind::RestoreUnknown: return untried("they need your snapshot");
      case Kind::Start:
      case Kind::ForceNewCluster: return start(action);
      case Kind::Remove: return remove(action);
      case Kind::Add: return add(action);
    }
    return {};
  }

  static Stop check_size(const DirectoryScan& one) {
    if (one.store.bytes <= kMaxTriedStoreBytes) return {};
    return untried(
        text("{}'s store has more than {} MB", one.name, kMaxTriedStoreBytes / 1'000'000));
  }

  Stop take_store(const RepairAction& action) {
    const DirectoryScan& from = found_[action.source];
    if (Stop stop = check_size(from)) return stop;
    const auto db = from.disk.read_all(from.store.path);
    if (!db) return untried(db.error().detail);
    if (action.kind == Kind::Restore) return restore(action, *db);
    directories_[action.member].disk.install(datadir::kDbPath, *db);
    return {};
  }

  // The operator fills in a URL that no directory has.
  static std::vector<std::string> peer_urls_of(const datadir::MemberInfo& info) {
    if (server::can_dial(info.peer_urls)) return info.peer_urls;
    return {text("http://member-{:x}:2380", info.id.value())};
  }

  Stop restore(const RepairAction& action, BytesView db) {
    const DirectoryScan& from = found_[action.source];
    const server::Behavior behavior =
        server::resolve_behavior(trial_plan(from, found_).release(), {});
    datadir::RestoreOptions options;
    options.name = action.info.name;
    options.cluster.clear();
    for (const datadir::MemberInfo& info : action.cluster)
      options.cluster.push_back({.name = info.name, .url = joined(peer_urls_of(info), ",")});
    options.token = "rebuilt";
    options.skip_hash_check = true;
    options.release = behavior.entry_format;
    options.keeps_old_members = behavior.release_does(server::Change::RestoreKeepsOldMembers);
    auto disk = datadir::restore_snapshot(db, options);
    if (!disk) return fails(text("the restore fails: {}", disk.error().detail));
    DirectoryScan& restored = directories_[action.member];
    restored = directory_scan(restored.name, *disk);
    history_ = log_up_to(from, from.store.applied);
    return {};
  }

  server::ClusterPlan plan_of(const RepairAction& action) const {
    server::ClusterPlan out = trial_plan(directories_[action.member], found_);
    server::ClusterPlan::Peer& self = out.peers.front();
    self.name = action.info.name;
    self.peer_url = joined(peer_urls_of(action.info), ",");
    if (!action.info.client_urls.empty()) self.client_url = joined(action.info.client_urls, ",");
    return out;
  }

  Stop start(const RepairAction& action) {
    const DirectoryScan& one = directories_[action.member];
    if (Stop stop = check_size(one)) return stop;
    if (one.log.segments.empty()) return untried(text("{} has no log", one.name));
    cluster_.start(action.member, plan_of(action), disk_to_start(one),
                   action.kind == Kind::ForceNewCluster);
    return {};
  }

  const server::Membership& member_list() const {
    return cluster_.leader()->member.running().membership;
  }

  Stop remove(const RepairAction& action) {
    if (Stop stop = settle()) return stop;
    const NodeId id = action.info.id;
    if (member_list().find(id) == nullptr)
      return fails(text("`member remove {:x}` finds no such member", id.value()));
    raftpb::ConfChange change;
    change.type = raftpb::ConfChangeType::RemoveNode;
    change.node_id = id;
    cluster_.propose(change);
    return settle();
  }

  Stop add(const RepairAction& action) {
    if (Stop stop = settle()) return stop;
    rpc::Member added;
    added.peer_urls = peer_urls_of(action.info);
    added.is_learner = action.info.is_learner;
    added.id = datadir::member_id(added.peer_urls, text("added-{}", cluster_.processes().size()));
    raftpb::ConfChange change;
    change.type =
        added.is_learner ? raftpb::ConfChangeType::AddLearnerNode : raftpb::ConfChangeType::AddNode;
    change.node_id = added.id;
    change.context = Blob(datadir::to_json(added));
    cluster_.propose(change);
    if (Stop stop = settle()) return stop;
    if (member_list().find(added.id) == nullptr)
      return fails(text("the cluster rejects `member add` for {}", found_[action.member].name));
    server::ClusterPlan plan = plan_of(action);
    plan.peers.front().id = added.id;
    plan.cluster_id = cluster_.leader()->member.plan().cluster_id;
    cluster_.join(action.member, std::move(plan));
    return {};
  }

  bool lacks_unopened_voter() const {
    const auto is_unopened = [&](const auto& row) {
      const auto is_it = [&](const DirectoryScan& one) { return one.identity.node == row.first; };
      const auto runs = [&](const auto& one) { return one.member.id() == row.first; };
      return !row.second.is_learner && std::ranges::none_of(found_, is_it) &&
             std::ranges::none_of(cluster_.processes(), runs);
    };
    return std::ranges::any_of(cluster_.processes(), [&](const TrialCluster::Process& one) {
      return one.member.up() &&
             std::ranges::any_of(one.member.running().membership.members(), is_unopened);
    });
  }

  Stop settle() {
    if (cluster_.processes().empty()) return untried("they start no member");
    if (cluster_.settle()) return {};
    if (cluster_.has_run_out()) return untried("the logs are too long");
    Which stuck;
    for (const TrialCluster::Process& one : cluster_.processes()) {
      if (!cluster_.has_caught_up(one)) stuck.push_back(one.directory);
    }
    const bool has_quorum =
        cluster_.leader() != nullptr && stuck.size() < cluster_.processes().size();
    if (has_quorum) return fails(text("{} cannot catch up", names_of(found_, stuck)));
    if (lacks_unopened_voter()) return untried("a quorum needs members that you have not opened");
    return fails(
        text("{} {} no quorum", names_of(found_, stuck), plural(stuck.size(), "has", "have")));
  }

  RepairOutcome compare_members() {
    std::vector<DirectoryScan> ended;
    Which started;
    for (const TrialCluster::Process& one : cluster_.processes()) {
      const auto disk = server::close(one.member, cluster_.settings());
      if (!disk) return untried(disk.error().detail);
      started.push_back(one.directory);
      const DirectoryScan& last =
          ended.emplace_back(directory_scan(found_[one.directory].name, *disk));
      if (!last.store.is_readable) return fails(text("{}'s store is damaged", last.name));
      const DirectoryScan& first = ended.front();
      if (last.store.revision != first.store.revision || difference_of_stores(first, last) != 0)
        return fails(text("{} and {} end with different keys", first.name, last.name));
      if (!history_ && &one == cluster_.leader()) history_ = last.log;
    }
    return {.verdict = RepairOutcome::Verdict::Works,
            .detail = text("{} {} at revision {}", names_of(found_, started),
                           plural(started.size(), "serves", "serve the same keys"),
                           ended.front().store.revision),
            .history = history_.value_or(LogScan())};
  }

  std::span<const DirectoryScan> found_;
  std::vector<DirectoryScan> directories_;  // as the steps so far have left them
  TrialCluster cluster_;
  std::optional<LogScan> history_;
};

}  // namespace

RepairOutcome try_repair(std::span<const DirectoryScan> members,
                         std::span<const RepairAction> actions) {
  return RepairTrial(members).run(actions);
}

}  // namespace orrery::diagnose
