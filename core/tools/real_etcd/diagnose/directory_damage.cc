#include "real_etcd/diagnose/directory_damage.h"

#include <utility>

#include "base/strings/plural.h"
#include "base/text.h"

namespace orrery::diagnose {
namespace {

class DamageFinder {
 public:
  DamageFinder(const DirectoryScan& one, const StartCheck& start)
      : one_(one), start_(start), snapshot_(start_snapshot(one)) {}

  std::vector<DirectoryDamage> find() {
    find_in_log();
    find_in_store();
    find_in_snapshots();
    find_leftovers();
    return std::move(out_);
  }

 private:
  // `what` continues "n1's" and "its".
  void needs_repair(const std::string& what, std::string why) {
    out_.push_back({.summary = text("{}'s {}", one_.name, what),
                    .why = std::move(why),
                    .evidence = "its " + what});
  }

  void leftover(std::string summary, std::string why) {
    out_.push_back(
        {.kind = DamageKind::Leftover, .summary = std::move(summary), .why = std::move(why)});
  }

  void find_in_log() {
    const LogScan& log = one_.log;
    if (!one_.stranger.empty() && log.segments.empty()) return report_missing_log();
    if (log.is_damaged) {
      return needs_repair("log has " + log.end,
                          text("{} cannot read the entries after that point.", one_.name));
    }
    if (!one_.stranger.empty()) return needs_repair("log can't be read", one_.stranger + ".");
    if (has_short_log(one_) || log.is_cut) return report_lost_end();
    if (start_.obstacle == StartObstacle::DamagedLog) {
      return needs_repair("log has " + log.end, "etcd repairs only the last WAL segment.");
    }
    if (start_.obstacle == StartObstacle::NoMetadata) {
      return needs_repair("log can't be read", "The WAL segments that etcd needs are empty.");
    }
    if (start_.obstacle == StartObstacle::LogGap) report_gap();
  }

  void report_missing_log() {
    out_.push_back(
        {.summary = one_.path_or_name() + " has no log",
         .why = "There is no WAL segment in member/wal. If etcd ran with --wal-dir, open that "
                "folder too. Without a log, etcd would bootstrap the member again: it would forget "
                "its votes, and skip new entries up to its store's applied index.",
         .evidence = "it has no log",
         .caveat = "its log still exists (--wal-dir): with that log it can start normally."});
  }

  void report_lost_end() {
    const std::string what = has_short_log(one_)
                                 ? text("log ends at entry {}, and its store has applied entry {}",
                                        one_.log.last.value(), one_.store.applied.value())
                                 : text("log was truncated: {}", one_.log.end);
    const char* const cause =
        one_.log.is_cut
            ? "an incomplete copy of the file: etcd preallocates WAL segments, so an intact one "
              "never ends within a record"
            : "a log from an older backup than the store, a missing WAL segment, or a disk that "
              "lost fsynced writes";
    needs_repair("log is missing its last entries",
                 text("Its {}. A member that loses acknowledged entries can cause the other "
                      "members to lose them too. The likely cause is {}.",
                      what, cause));
    out_.back().evidence = "its " + what;
  }

  void report_gap() {
    const std::string from = snapshot_ == nullptr
                                 ? "has no usable snapshot, so it needs all entries from 1 on"
                                 : text(
                                       "starts from the snapshot at entry {}, so it needs all "
                                       "entries after that",
                                       snapshot_->index.value());
    needs_repair("log has a gap", text("etcd {}, and the log lacks some. A .snap file or a WAL "
                                       "segment is missing or damaged.",
                                       from));
  }

  void find_in_store() {
    const StoreScan& store = one_.store;
    if (store.is_absent) return report_missing_store();
    if (!store.is_readable) {
      needs_repair(text("store is damaged ({})", store.fault),
                   store.may_open ? "etcd may not notice that the file is truncated."
                                  : "etcd cannot open the file.");
      out_.back().evidence = "its store is damaged";
      return;
    }
    if (!store.danger.empty()) {
      needs_repair("store has a corrupt freelist",
                   text("The keys are still readable, but the next write may overwrite them ({}).",
                        store.danger));
    }
    if (start_.obstacle != StartObstacle::StaleStore) return;
    needs_repair("store is older than its Raft snapshot",
                 text("The store has applied entries up to {}, but etcd replays the log only from "
                      "the snapshot at entry {} on. The likely cause is a db file from an older "
                      "backup.",
                      store.applied.value(), snapshot_->index.value()));
  }

  void report_missing_store() {
    const std::string what = text("store is lost ({})", one_.store.fault);
    if (snapshot_ != nullptr) {
      return needs_repair(what, text("etcd replays the log only from the snapshot at entry {} on, "
                                     "so it cannot rebuild the store.",
                                     snapshot_->index.value()));
    }
    if (began_with_restore(one_.log)) {
      return needs_repair(what,
                          "The cluster was restored from a snapshot, whose keys are not in the "
                          "log. etcd would rebuild the store without them.");
    }
    if (!out_.empty()) return needs_repair(what, "etcd cannot rebuild it from this log.");
    out_.push_back({.kind = DamageKind::SelfHealing,
                    .summary = text("{}'s {}", one_.name, what),
                    .why = "The log has every entry from the first on, so etcd rebuilds the store "
                           "when it starts."});
  }

  void find_in_snapshots() {
    if (snapshot_ != nullptr && snapshot_->is_foreign) {
      return needs_repair("Raft snapshot belongs to another cluster",
                          text("The log mentions none of the members in {}, and etcd would take "
                               "its configuration from that file.",
                               snapshot_->name));
    }
    std::vector<std::string> skipped;
    for (const SnapScan& snap : one_.snaps) {
      if (&snap == snapshot_) break;  // etcd does not read the older ones
      if (!snap.is_readable || snap.is_foreign) skipped.push_back(snap.name);
    }
    if (skipped.empty()) return;
    leftover(text("{} has {}", one_.name, count_text(skipped.size(), "unusable .snap file")),
             text("etcd skips a snapshot that is damaged or that the log does not record: {}.",
                  joined(skipped, ", ")));
  }

  void find_leftovers() {
    const LogScan& log = one_.log;
    const bool has_all = !log.is_damaged && !log.is_cut && !has_short_log(one_);
    if (!log.end.empty() && has_all && !start_.fails()) {
      leftover(text("{}'s log ends in a half-written record, which etcd truncates at startup",
                    one_.name),
               text("The member stopped during a write: {}.", log.end));
    }
    const StoreScan& store = one_.store;
    if (store.is_readable && store.faults > 0 && store.danger.empty()) {
      leftover(text("{}'s store has {} leaked pages", one_.name, store.faults),
               text("{}; defragmentation reclaims them.", store.fault));
    }
  }

  const DirectoryScan& one_;
  const StartCheck& start_;
  const SnapScan* snapshot_;  // the one that etcd starts from; null = none
  std::vector<DirectoryDamage> out_;
};

}  // namespace

std::vector<DirectoryDamage> damage_of(const DirectoryScan& one, const StartCheck& start) {
  return DamageFinder(one, start).find();
}

}  // namespace orrery::diagnose
