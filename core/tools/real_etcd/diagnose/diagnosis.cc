#include "real_etcd/diagnose/diagnosis.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <set>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/strings/plural.h"
#include "base/text.h"
#include "real_etcd/diagnose/directory_damage.h"
#include "real_etcd/diagnose/divergence_report.h"
#include "real_etcd/diagnose/forecast.h"
#include "real_etcd/diagnose/headline.h"
#include "real_etcd/diagnose/identity_check.h"
#include "real_etcd/diagnose/log_replay.h"
#include "real_etcd/diagnose/member_list.h"
#include "real_etcd/diagnose/misplaced_files.h"
#include "real_etcd/diagnose/record_differences.h"
#include "real_etcd/diagnose/stray_folders.h"
#include "real_etcd/diagnose/swapped_volumes.h"
#include "real_etcd/diagnose/trial_start.h"
#include "real_etcd/diagnose/zombie_members.h"

namespace orrery::diagnose {
namespace {

class Finder {
 public:
  explicit Finder(std::span<const DirectoryScan> members)
      : as_found_(members), members_(members.begin(), members.end()) {}

  Diagnosis find() {
    find_misplaced();
    for (std::size_t i = 0; i < members_.size(); ++i) find_damage(i);
    find_strangers();
    find_removed();
    for (std::size_t i = 0; i < members_.size(); ++i) find_unlisted(i);
    replayed_ = members_;
    peers_ = is_one_cluster_ ? everyone(members_) : largest_cluster(members_);
    compare();
    replay_the_rest();
    report_stops();
    if (is_one_cluster_) find_unstarted();
    find_alarms();
    find_zombies();
    find_swapped();
    for (std::size_t i = 0; i < members_.size(); ++i) find_stray_folders(i);
    std::ranges::stable_sort(found_, {}, &Weighed::weight);
    for (Weighed& one : found_) out_.findings.push_back(std::move(one.finding));
    if (!out_.findings.empty()) forecast_and_advise();
    out_.headline = headline_of(members_, replayed_, out_);
    return std::move(out_);
  }

 private:
  void forecast_and_advise() {
    out_.forecast = forecast_of(members_, starts_, agreement_groups_, suspects_);
    if (std::ranges::any_of(replayed_,
                            [](const DirectoryScan& one) { return !one.store.alarms.empty(); })) {
      out_.forecast.emplace_back(
          "A member with an alarm in its store rejects puts until the alarm is disarmed.");
    }
    if (is_one_cluster_ && out_.advice.what.empty()) {
      out_.advice = advice_of(members_, agreement_groups_, suspects_);
    }
    if (out_.advice.what.empty() && !zombies_.empty()) {
      out_.advice = zombie_advice(members_, zombies_);
    }
  }

  enum class Weight : std::uint8_t { Unusable, Diverged, Full, Behind, Harmless };

  struct Weighed {
    Weight weight = Weight::Harmless;
    ScanFinding finding;
  };

  void say(Weight weight, std::string summary, std::string why) {
    const bool is_harmless = weight >= Weight::Behind;
    found_.push_back(
        {weight,
         {.summary = std::move(summary), .why = std::move(why), .is_harmless = is_harmless}});
  }

  void suspect(std::size_t member, std::string why, std::string caveat = {}) {
    suspects_.push_back({.member = member, .why = std::move(why), .caveat = std::move(caveat)});
  }

  bool is_suspect(std::size_t member) const {
    return std::ranges::find(suspects_, member, &Suspect::member) != suspects_.end();
  }

  // Reports a finding because of which the simulator must not run the members together.
  void refuse(const std::string& summary, const std::string& why) {
    say(Weight::Unusable, summary, why);
    if (!out_.refusal) out_.refusal = found_.back().finding;
  }

  void find_misplaced() {
    for (const Misplacement& one : set_aside_misplaced(members_)) {
      if (one.may_be_simulated) {
        say(Weight::Unusable, one.summary, one.why);
      } else {
        refuse(one.summary, one.why);
      }
      suspect(one.member, one.evidence, one.caveat);
      if (one.evidence.empty()) out_.advice = mixed_files_advice(members_, one.member);
    }
  }

  static Weight weight_of(DamageKind kind) {
    if (kind == DamageKind::NeedsRepair) return Weight::Unusable;
    if (kind == DamageKind::SelfHealing) return Weight::Full;
    return Weight::Harmless;
  }

  void find_damage(std::size_t member) {
    const StartCheck& start = trials_.emplace_back(as_found_[member], as_found_).check();
    if (is_suspect(member)) return;  // misplaced files contradict each other in many ways
    if (has_restored_store_only(members_[member])) report_restored_store(member);
    find_forced_learner(member);
    for (DirectoryDamage& one : damage_of(as_found_[member], start)) {
      const Weight weight = weight_of(one.kind);
      say(weight, std::move(one.summary), std::move(one.why));
      if (weight == Weight::Unusable)
        suspect(member, std::move(one.evidence), std::move(one.caveat));
    }
    note_stop(member);
  }

  // Records that the simulated server stopped on a directory against which there is no other evidence.
  void note_stop(std::size_t member) {
    const StartCheck& start = trials_[member].check();
    if (start.obstacle == StartObstacle::None || is_suspect(member)) return;
    if (!start.fails()) {
      return note_unchecked(member, text("the simulated server stops with \"{}\"", start.panic));
    }
    stopped_.push_back(member);
    suspect(member, "it panics at every start",
            "the member is running now: then this copy is damaged or out of date.");
  }

  void note_unchecked(std::size_t member, const std::string& why) {
    out_.unchecked.push_back(
        text("Could not compute {}'s state after startup: {}.", members_[member].name, why));
  }

  // Members whose data is not compared must still get through their logs.
  void replay_the_rest() {
    for (std::size_t member = 0; member < members_.size(); ++member) {
      Index last = committed(as_found_[member]);
      if (!is_suspect(member) && is_among(peers_, member)) {
        for (const std::size_t peer : peers_) last = std::max(last, committed(members_[peer]));
      }
      if (trials_[member].is_running()) {
        trials_[member].replay_membership(as_found_[member], last);
        note_stop(member);
      }
      starts_.push_back(trials_[member].check());
    }
  }

  void report_stops() {
    for (Which left = stopped_; !left.empty();) {
      const StartCheck& first = starts_[left.front()];
      Which alike = left;
      std::erase_if(alike, [&](std::size_t i) {
        return starts_[i].panic != first.panic || starts_[i].entry != first.entry;
      });
      say(Weight::Unusable,
          text("{} {} at every start", names_of(members_, alike),
               plural(alike.size(), "panics", "panic")),
          text("The simulated server stops {}: {}.",
               first.entry == Index(0) ? "while it loads the directory"
                                       : text("when it applies entry {}", first.entry.value()),
               first.panic));
      left = without(left, alike);
    }
    if (stopped_.empty()) find_invalid_peer_urls();
  }

  // A member does not dial itself, so its own invalid URL stops only the others.
  void find_invalid_peer_urls() {
    for (const DirectoryScan& one : members_) {
      const datadir::MemberInfo info = member_info(members_, one.identity.node);
      if (!has_invalid_peer_url(info)) continue;
      say(Weight::Unusable, text("{} has an invalid peer URL", one.name),
          text("Any other member panics when it reads {} from the log or the member list. If the "
               "cluster has other members, open their directories too.",
               excerpt(joined(info.peer_urls, ","))));
    }
  }

  void report_restored_store(std::size_t member) {
    const DirectoryScan& one = members_[member];
    say(Weight::Unusable,
        text("{}'s store was restored from a snapshot, and its log wasn't", one.name),
        text("The store is at revision {}, but counts only {} entries as applied, so etcd would "
             "apply the old log to it again. A restore must replace the whole data directory, and "
             "the --wal-dir folder.",
             one.store.revision, one.store.applied.value()));
    suspect(
        member, "its store was restored without its log",
        "you meant to go back to the snapshot: then restore every member into an empty directory.");
    suspects_.back().has_divergent_store = true;
  }

  void find_forced_learner(std::size_t member) {
    const DirectoryScan& one = members_[member];
    if (one.log.removals.empty() || one.identity.members.empty()) return;
    if (!std::ranges::all_of(one.identity.members, &datadir::MemberInfo::is_learner)) return;
    say(Weight::Unusable, text("{}'s log removes every voter", one.name),
        "It was started with --force-new-cluster while it was a learner. That flag does not "
        "promote it, so no member is left to elect a leader.");
    suspect(member, "its log removes every voter",
            "a voter still has its directory: then open that too.");
  }

  void find_unstarted() {
    const Which all = everyone(members_);
    if (!needs_unstarted_voters(members_, all)) return;
    const datadir::MemberInfo added =
        unstarted_voters(members_, member_list(members_, all)).front();
    say(Weight::Unusable,
        text("the quorum needs member {:x}, which has never started", added.id.value()),
        text("It was added with the peer URL {}. A voter counts from `member add` on, and without "
             "a quorum it cannot be removed.",
             joined(added.peer_urls, ",")));
  }

  // For a mistake that needs no member to be replaced, and that must be corrected before any other repair.
  void advise_first(std::string what, std::string caveat) {
    if (!out_.advice.what.empty()) return;
    out_.advice = keep_copies_of(members_);
    out_.advice.what = std::move(what);
    out_.advice.rests_on = found_.back().finding.summary + ".";
    out_.advice.caveat = std::move(caveat);
  }

  void find_stray_folders(std::size_t member) {
    const DirectoryScan& one = members_[member];
    for (StrayFolder& folder : stray_folders(one)) {
      starts_[member] = {StartObstacle::StrayFolder, std::move(folder.error)};
      say(Weight::Unusable, text("{} has {}", one.name, folder.summary), std::move(folder.why));
      advise_first(
          text("Move each {} folder out of its data directory, and open the directories again.",
               folder.name),
          std::move(folder.caveat));
    }
  }

  void find_swapped() {
    Which swapped;
    std::string why;
    for (const SwappedVolume& one : swapped_volumes(select(members_, peers_))) {
      swapped.push_back(peers_[one.member]);
      why += one.evidence + " ";
      suspect(swapped.back(), "its directory is another member's");
    }
    if (swapped.empty()) return;
    say(Weight::Unusable,
        swapped.size() == 1
            ? text("the directory of {} appears to be swapped", names_of(members_, swapped))
            : text("the directories of {} appear to be swapped", names_of(members_, swapped)),
        why +
            "etcd takes its identity from the log, so its peers would look for it at another "
            "member's address.");
    advise_first(
        "Give each member its own directory back, and open the directories again.",
        "each host has its own directory now: then name these copies after their members.");
  }

  // A member serves only if the configuration includes it.
  void find_unlisted(std::size_t member) {
    const DirectoryScan& one = members_[member];
    const NodeId id = one.identity.node;
    const auto lists_it = [&](const DirectoryScan& other) {
      return is_among(other.store.members, id) ||
             std::ranges::count(other.identity.members, id, &datadir::MemberInfo::id) > 0;
    };
    if (is_suspect(member) || one.log.segments.empty()) return;
    if (std::ranges::any_of(members_, lists_it)) return;
    if (std::ranges::count(one.former, id, &datadir::MemberInfo::id) > 0) return;
    say(Weight::Unusable, text("{} is not in its own member list", one.name),
        text("No member list here includes member {:x}, so it cannot elect a leader or serve "
             "requests.",
             id.value()));
    suspect(member, "it is not in its own member list");
    advise_first(
        "Restore a file from `etcdctl snapshot save` if you have one. Otherwise start a copy of "
        "this directory with --force-new-cluster, and check its keys.",
        "the member had only just joined a cluster: then open the other members' directories too.");
  }

  // The others hold the entries that produced its restored snapshot, and would send them to it again.
  void find_restored() {
    for (std::size_t member = 0; member < members_.size(); ++member) {
      const DirectoryScan& one = members_[member];
      const auto other = std::ranges::find_if(
          members_, [&](const DirectoryScan& all) { return was_restored_beside(one, all); });
      if (other == members_.end() || has_restored_store_only(one)) continue;
      say(Weight::Unusable,
          text("{} was restored from a snapshot, and {} wasn't", one.name, other->name),
          text("{}'s store is at revision {}, which no entry of its log produced. Do not start "
               "this member together with {}: it would receive entries that its store already "
               "includes, and apply them twice.",
               one.name, one.store.revision, other->name));
      suspect(member,
              "its store was restored from a snapshot, and the other members' stores were not",
              "you meant to restore the whole cluster from the snapshot: then restore the other "
              "members too.");
      suspects_.back().has_divergent_store = true;
    }
  }

  void find_strangers() {
    const auto found = strangers_in(members_);
    if (!found) return find_restored();
    is_one_cluster_ = false;
    refuse(found->summary, found->why);
    out_.advice = found->advice;
    out_.keys = key_table(members_, found->agreement_groups);
  }

  static bool is_removed_by(const DirectoryScan& one, const DirectoryScan& by) {
    return has_removed(by, one.identity.node) &&
           (&one == &by || !has_removed(one, by.identity.node));
  }

  // Whether it has written no key since `forced` left it behind, so that nothing is lost with its directory.
  static bool has_nothing_beyond(const DirectoryScan& one, const DirectoryScan& forced) {
    if (!forced.store.is_readable) return false;
    if (committed(one) < forced.log.forced) return true;
    return one.store.is_readable && one.store.applied >= committed(one) &&
           one.store.revision <= forced.store.revision && difference_of_stores(one, forced) == 0;
  }

  // If the members that a --force-new-cluster left behind have accepted writes too, they are diagnosed as diverged
  // instead. One that was forced as well has left them, so its writes are not theirs.
  bool is_sole_heir(const DirectoryScan& forced) const {
    return std::ranges::all_of(members_, [&](const DirectoryScan& one) {
      return !has_forced_out(forced, one.identity.node) ||
             has_forced_out(one, forced.identity.node) ||
             (!has_removed(one, forced.identity.node) && has_nothing_beyond(one, forced));
    });
  }

  void find_removed() {
    for (std::size_t i = 0; i < members_.size(); ++i) {
      const DirectoryScan& one = members_[i];
      const auto by = std::ranges::find_if(members_, [&](const DirectoryScan& other) {
        return is_removed_by(one, other) &&
               (!has_forced_out(other, one.identity.node) || is_sole_heir(other));
      });
      if (by == members_.end()) continue;
      const bool is_forced = has_forced_out(*by, one.identity.node);
      say(Weight::Unusable, text("{} was removed from the cluster", one.name),
          is_forced ? text("{} was started with --force-new-cluster, which removed all other "
                           "members at entry {}. {} has no write that {} lacks.",
                           by->name, by->log.forced.value(), one.name, by->name)
                    : text("{} has recorded the removal of member {:x}. A removed member cannot "
                           "rejoin with its old directory.",
                           by->name, one.identity.node.value()));
      suspects_.push_back(
          {.member = i, .why = text("{} has recorded its removal", by->name), .was_removed = true});
      if (is_forced) forced_out_.push_back(i);
    }
  }

  // A committed entry is in the logs of a majority. If a majority lacks it, they can elect a leader that overwrites it.
  void find_rolled_back() {
    Which current = peers_;
    std::erase_if(current, [&](std::size_t member) {
      return std::ranges::any_of(suspects_, [&](const Suspect& one) {
        return one.member == member && (one.was_removed || one.has_divergent_store);
      });
    });
    if (current.empty()) return;
    const DirectoryScan& newest = members_[*std::ranges::max_element(
        current, {}, [&](std::size_t member) { return committed(members_[member]); })];
    Which lacking = current;
    std::erase_if(lacking, [&](std::size_t member) {
      return is_suspect(member) || last_held(members_[member]) >= committed(newest);
    });
    const MemberList list = member_list(members_, current);
    const std::size_t voters =
        std::max(voter_count(members_, current), voters_among(members_, current, list));
    if (voters_among(members_, lacking, list) <= voters / 2) return;
    say(Weight::Behind,
        text("{} lack entries that {} has committed", names_of(members_, lacking), newest.name),
        text("{} has committed entries up to {}, so a majority had them once. Some directories "
             "come from an earlier time, and together they can elect a leader that discards those "
             "entries.",
             newest.name, committed(newest).value()));
    for (const std::size_t member : lacking) {
      suspect(member, "it lacks committed entries",
              "the directories were copied at different times, and the members' own are newer: "
              "stop all members, and copy them again.");
    }
  }

  static std::vector<DirectoryScan> select(std::span<const DirectoryScan> all,
                                           const Which& places) {
    std::vector<DirectoryScan> out;
    out.reserve(places.size());
    for (const std::size_t member : places) out.push_back(all[member]);
    return out;
  }

  // Turns indexes into `places` into indexes into all members.
  static AgreementGroups in_places(AgreementGroups groups, const Which& places) {
    for (Which& side : groups.sides) {
      for (std::size_t& member : side) member = places[member];
    }
    for (std::size_t& member : groups.behind) member = places[member];
    return groups;
  }

  void replay(Which side) {
    std::erase_if(side,
                  [&](std::size_t i) { return is_suspect(i) || members_[i].log.segments.empty(); });
    if (side.empty()) return;
    const LogReplay logs(members_, side);
    for (const std::size_t member : side) {
      const DirectoryScan& one = members_[member];
      if (!trials_[member].is_running()) continue;
      auto entries = logs.entries_after(one.store.applied);
      if (!entries) {
        note_unchecked(member, entries.error().detail);
        continue;
      }
      auto store = trials_[member].catch_up(one, std::move(*entries));
      if (!store) {
        note_stop(member);
        continue;
      }
      if (logs.held_by(member) == logs.target() || store->revision == one.store.revision) {
        up_to_date_.push_back(member);
      }
      replayed_[member].store = std::move(*store);
      // The leader overwrites what the member has beyond that, so it must not count as committed now.
      replayed_[member].log.last = logs.held_by(member);
    }
  }

  bool was_replayed(std::size_t member) const {
    return replayed_[member].store.applied != members_[member].store.applied;
  }

  // Groups the members by their logs and keys: first as they are, and then after each group has replayed its log.
  void compare_keys(const Which& places) {
    std::vector<DirectoryScan> scans = select(members_, places);
    const AgreementGroups found = agreement_groups_of(scans);
    agreement_groups_ = in_places(found, places);
    if (found.sides.size() > 1) report_divergence(scans, found, places);
    for (const Which& side : agreement_groups_.sides) replay(side);
    if (std::ranges::none_of(places, [&](std::size_t i) { return was_replayed(i); })) return;
    scans = select(replayed_, places);
    const AgreementGroups after = agreement_groups_of(scans);
    if (after.sides.size() <= found.sides.size()) return;
    agreement_groups_ = in_places(after, places);
    DivergenceReport story = story_of(scans, after, std::nullopt);
    say(Weight::Diverged, std::move(story.summary),
        "The difference appears when they replay their logs. " + story.why);
    out_.keys = key_table(scans, after);
    out_.logs = strips_of(scans, after);
  }

  void compare() {
    Which places = without(peers_, forced_out_);
    std::erase_if(places, [&](std::size_t member) { return !members_[member].store.is_readable; });
    compare_keys(places);
    const std::vector<Which> sides = agreement_groups_.sides;
    if (sides.size() <= 1) find_rolled_back();
    for (const std::size_t member : without(places, up_to_date_)) {
      for (const Which& side : sides) {
        if (is_among(side, member) && !is_suspect(member)) find_behind(member, side);
      }
    }
    for (const Which& side : sides) {
      // A member that panics in the middle of an entry may or may not have stored it.
      std::vector<Which> groups = compare_records(without(side, stopped_));
      if (groups.empty() || sides.size() > 1) continue;
      agreement_groups_ = {.sides = std::move(groups), .differ_in_keys = false};
    }
  }

  void report_divergence(std::span<const DirectoryScan> readable,
                         const AgreementGroups& agreement_groups, const Which& places) {
    const std::optional<InconsistentGroup> witness = witness_of(readable, agreement_groups);
    DivergenceReport story = story_of(readable, agreement_groups, witness);
    say(Weight::Diverged, std::move(story.summary), std::move(story.why));
    out_.keys = key_table(readable, agreement_groups);
    out_.logs = strips_of(readable, agreement_groups);
    if (!witness) return;
    for (const std::size_t member : agreement_groups.sides[witness->inconsistent_group]) {
      suspects_.push_back(
          {.member = places[member], .why = witness->summary, .has_divergent_store = true});
    }
  }

  static std::string describe_missing(const DirectoryScan& one, const DirectoryScan& foremost) {
    const std::int64_t from = one.store.revision + 1;
    const std::int64_t to = foremost.store.revision;
    if (from > to) return text("{} is behind", one.name);
    return from == to ? text("{} is missing revision {}", one.name, to)
                      : text("{} is missing revisions {} to {}", one.name, from, to);
  }

  void find_behind(std::size_t member, const Which& side) {
    const DirectoryScan& one = members_[member];
    const DirectoryScan& foremost =
        members_[std::ranges::max(side, {}, [&](std::size_t i) { return committed(members_[i]); })];
    if (committed(one) >= committed(foremost)) return;
    const bool has_rest = one.log.last >= committed(foremost);
    say(Weight::Behind, describe_missing(one, foremost),
        text("It is only behind: it has entries up to {}, {} has entries up to {}, and the entries "
             "that both have are identical. It will catch up {}.",
             committed(one).value(), foremost.name, committed(foremost).value(),
             has_rest ? "from its own log when it starts"
                      : "when it reconnects to the other members"));
  }

  void find_alarms() {
    std::set<std::pair<std::uint64_t, std::string>> reported;
    for (const DirectoryScan& one : replayed_) {
      for (const AlarmRow& alarm : one.store.alarms) {
        if (!reported.emplace(alarm.member.value(), alarm.kind).second) continue;
        const bool is_full = alarm.kind == "NOSPACE";
        say(Weight::Full,
            text("{} {} (alarm {})", name_of(alarm.member),
                 is_full ? "has run out of space, and the cluster rejects writes"
                         : "was found to differ from the other members, and the cluster rejects "
                           "key-value requests",
                 alarm.kind),
            is_full ? "To allow writes again, free space with `etcdctl compact` and `etcdctl "
                      "defrag`, then run `etcdctl alarm disarm`."
                    : "The cluster accepts requests again after `etcdctl alarm disarm`.");
      }
    }
  }

  std::string name_of(NodeId id) const {
    for (const DirectoryScan& one : members_) {
      if (one.identity.node == id) return one.name;
    }
    return text("member {:x}", id.value());
  }

  std::vector<RecordDifference> differences(std::size_t one, std::size_t other) const {
    return record_differences({&members_[one], &replayed_[one]},
                              {&members_[other], &replayed_[other]}, members_);
  }

  // etcd gives a new store the auth revision 1 at startup.
  std::uint64_t auth_revision_of(std::size_t member) const {
    return std::max<std::uint64_t>(1, replayed_[member].store.auth_revision);
  }

  bool have_same_records(std::size_t one, std::size_t other) const {
    return auth_revision_of(one) == auth_revision_of(other) && differences(one, other).empty();
  }

  // Groups the members with this applied index by their records, the largest group first.
  std::vector<Which> record_groups(const Which& side, Index applied) const {
    std::vector<Which> out;
    for (const std::size_t member : side) {
      if (replayed_[member].store.applied != applied) continue;
      const auto group = std::ranges::find_if(out, [&](const Which& others) {
        return std::ranges::all_of(
            others, [&](std::size_t other) { return have_same_records(member, other); });
      });
      if (group == out.end()) {
        out.push_back({member});
      } else {
        group->push_back(member);
      }
    }
    std::ranges::stable_sort(out, std::greater(), &Which::size);
    return out;
  }

  // Returns the first groups that differ, or none.
  std::vector<Which> compare_records(const Which& side) {
    std::vector<Which> out;
    std::set<Index> compared;
    for (const std::size_t member : side) {
      if (!compared.insert(replayed_[member].store.applied).second) continue;
      const std::vector<Which> groups = record_groups(side, replayed_[member].store.applied);
      for (std::size_t i = 1; i < groups.size(); ++i) {
        for (const std::size_t odd : groups[i]) report_records(odd, groups[0]);
      }
      if (out.empty() && groups.size() > 1) out = groups;
    }
    return out;
  }

  void report_records(std::size_t odd, const Which& others) {
    const auto other =
        std::ranges::find_if(others, [&](std::size_t i) { return !have_same_records(odd, i); });
    if (other == others.end()) return;
    const DirectoryScan& one = replayed_[odd];
    const DirectoryScan& first = replayed_[*other];
    if (auth_revision_of(odd) != auth_revision_of(*other)) {
      say(Weight::Diverged,
          text("{} has auth revision {}, and {} has {}", one.name, one.store.auth_revision,
               first.name, first.store.auth_revision),
          "Members with different users and roles authorize requests differently, so their stores "
          "diverge.");
    }
    for (const RecordDifference& found : differences(odd, *other)) {
      say(Weight::Diverged,
          text("{} has different {} than {} ({})", one.name, found.kind, first.name, found.names),
          text("Both applied entries up to {}. {}", one.store.applied.value(), found.details));
    }
  }

  void find_zombies() {
    for (std::size_t member = 0; member < members_.size(); ++member) {
      if (is_suspect(member)) continue;
      const DirectoryScan& one = members_[member];
      std::vector<std::string> names;
      for (const NodeId zombie : zombies_of(one)) {
        names.push_back(zombie_text(one, zombie));
        if (!is_among(zombies_, zombie)) zombies_.push_back(zombie);
      }
      if (names.empty()) continue;
      say(Weight::Diverged,
          text("{}'s store has {}", one.name, count_text(names.size(), "zombie member")),
          text("The store lists members that are not in the Raft configuration: {}. etcd up to "
               "3.5 ignores them, but 3.6 takes its member list from the store (etcd issue "
               "#20967). The usual cause is `snapshot restore` of etcdctl 3.4, or "
               "--force-new-cluster.",
               joined(names, ", ")));
    }
  }

  std::span<const DirectoryScan> as_found_;
  std::vector<DirectoryScan> members_;  // without the files that belong elsewhere
  std::vector<DirectoryScan>
      replayed_;      // the same, with the stores after replay where it succeeded
  Which up_to_date_;  // they need no revision from another member
  std::vector<TrialStart> trials_;
  std::vector<StartCheck> starts_;  // the outcomes of the trials
  Which stopped_;                   // only their trial shows that they cannot start
  bool is_one_cluster_ = true;
  Which peers_;  // the members that are compared with each other
  AgreementGroups agreement_groups_;
  std::vector<Suspect> suspects_;
  std::vector<NodeId> zombies_;
  Which forced_out_;  // removed by --force-new-cluster, with no data of their own
  std::vector<Weighed> found_;
  Diagnosis out_;
};

}  // namespace

Diagnosis account_of(std::span<const DirectoryScan> members) {
  return Finder(members).find();
}

}  // namespace orrery::diagnose
