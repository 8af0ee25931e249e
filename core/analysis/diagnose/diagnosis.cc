#include "analysis/diagnose/diagnosis.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <set>
#include <utility>

#include "analysis/diagnose/directory_damage.h"
#include "analysis/diagnose/divergence_report.h"
#include "analysis/diagnose/forecast.h"
#include "analysis/diagnose/identity_check.h"
#include "analysis/diagnose/member_list.h"
#include "analysis/diagnose/misplaced_files.h"
#include "analysis/diagnose/record_differences.h"
#include "analysis/diagnose/zombie_members.h"
#include "base/text.h"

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
    if (is_one_cluster_) compare();
    find_alarms();
    find_zombies();
    if (is_one_cluster_) find_swapped();
    for (std::size_t i = 0; i < members_.size(); ++i) find_proxy_folder(i);
    std::ranges::stable_sort(found_, {}, &Weighed::weight);
    for (Weighed& one : found_) out_.findings.push_back(std::move(one.finding));
    if (out_.findings.empty()) return {};
    out_.forecast = forecast_of(members_, starts_, agreement_groups_, suspects_);
    if (is_one_cluster_ && out_.advice.what.empty()) {
      out_.advice = advice_of(members_, agreement_groups_, suspects_);
    }
    if (out_.advice.what.empty() && !zombies_.empty()) {
      out_.advice = zombie_advice(members_, zombies_);
    }
    return std::move(out_);
  }

 private:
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
      refuse(one.summary, one.why);
      suspect(one.member, one.evidence, one.caveat);
      if (one.evidence.empty()) out_.advice = mixed_files_advice(members_, one.member);
    }
  }

  void find_damage(std::size_t member) {
    starts_.push_back(check_start(as_found_[member]));
    if (is_suspect(member)) return;  // misplaced files contradict each other in many ways
    for (DirectoryDamage& one : damage_of(as_found_[member], starts_.back())) {
      const Weight weight = one.kind == DamageKind::NeedsRepair   ? Weight::Unusable
                            : one.kind == DamageKind::SelfHealing ? Weight::Full
                                                                  : Weight::Harmless;
      say(weight, std::move(one.summary), std::move(one.why));
      if (weight == Weight::Unusable)
        suspect(member, std::move(one.evidence), std::move(one.caveat));
    }
  }

  // For a mistake that needs no member to be replaced, and that must be corrected before any other repair.
  void advise_first(std::string what, std::string caveat) {
    if (!out_.advice.what.empty()) return;
    out_.advice = keep_copies_of(members_);
    out_.advice.what = std::move(what);
    out_.advice.rests_on = found_.back().finding.summary + ".";
    out_.advice.caveat = std::move(caveat);
  }

  // from: etcd server/etcdmain/etcd.go (identifyDataDirOrDie)
  void find_proxy_folder(std::size_t member) {
    const DirectoryScan& one = members_[member];
    if (!one.disk.exists("proxy")) return;
    starts_[member] = {StartObstacle::ProxyFolder, "invalid datadir"};
    say(Weight::Unusable, text("{} has both a member and a proxy folder", one.name),
        "etcd once ran as a v2 proxy in this directory, and refuses a directory that has both.");
    advise_first(
        "Move each proxy folder out of its data directory, and open the directories again.",
        "this host is meant to be a v2 proxy: then move the member folder out instead.");
  }

  void find_swapped() {
    const Which swapped = swapped_directories(members_);
    if (swapped.empty()) return;
    std::string why;
    for (const std::size_t member : swapped) {
      const DirectoryScan& one = members_[member];
      why += text("{} has the log of the member at {}. ", one.path,
                  joined(member_info(members_, one.identity.node).peer_urls, ","));
      suspect(member, "its directory is named after another member");
    }
    say(Weight::Unusable,
        text("the directories of {} appear to be swapped", names_of(members_, swapped)),
        why +
            "etcd takes its identity from the log, so its peers would look for it at another "
            "member's address.");
    advise_first("Give each member its own directory back, and open the directories again.",
                 "only these copies are misnamed: then rename them.");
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
             "requests. The v2 command `etcdctl backup` writes such directories, and omits all v3 "
             "keys unless it is given --with-v3.",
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
      if (other == members_.end()) continue;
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

  // If both sides of a --force-new-cluster have accepted writes, they are diagnosed as diverged instead.
  bool is_sole_heir(const DirectoryScan& forced) const {
    return std::ranges::all_of(members_, [&](const DirectoryScan& one) {
      return !has_forced_out(forced, one.identity.node) ||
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
    Which current = everyone(members_);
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

  void compare() {
    std::vector<DirectoryScan> readable;
    Which places;
    for (std::size_t i = 0; i < members_.size(); ++i) {
      if (!members_[i].store.is_readable || is_among(forced_out_, i)) continue;
      readable.push_back(members_[i]);
      places.push_back(i);
    }
    if (readable.size() < 2) return find_rolled_back();
    const AgreementGroups agreement_groups = agreement_groups_of(readable);
    if (agreement_groups.sides.size() > 1) report_divergence(readable, agreement_groups, places);
    if (agreement_groups.sides.size() == 1) find_rolled_back();
    for (std::size_t i = 0; i < readable.size(); ++i) {
      if (!is_among(agreement_groups.behind, i) && !is_suspect(places[i]))
        find_behind(readable, agreement_groups, i);
    }
    agreement_groups_ = agreement_groups;
    for (const Which& side : agreement_groups.sides) {
      std::vector<Which> groups = compare_records(readable, side);
      if (groups.empty() || agreement_groups.sides.size() > 1) continue;
      agreement_groups_ = {.sides = std::move(groups), .differ_in_keys = false};
    }
    for (auto& side : agreement_groups_.sides) {
      for (std::size_t& member : side) member = places[member];
    }
    for (std::size_t& member : agreement_groups_.behind) member = places[member];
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

  void find_behind(std::span<const DirectoryScan> readable, const AgreementGroups& agreement_groups,
                   std::size_t member) {
    std::size_t first = agreement_groups.sides.front().front();
    for (const auto& side : agreement_groups.sides) {
      if (is_among(side, member)) first = side.front();
    }
    const DirectoryScan& one = readable[member];
    const DirectoryScan& foremost = readable[first];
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
    for (const DirectoryScan& one : members_) {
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

  // Groups the members that have applied as much as `like` by their records, the largest group first.
  static std::vector<Which> record_groups(std::span<const DirectoryScan> all, const Which& side,
                                          const DirectoryScan& like) {
    std::vector<Which> out;
    for (const std::size_t member : side) {
      if (all[member].store.applied != like.store.applied) continue;
      const auto group = std::ranges::find_if(out, [&](const Which& other) {
        const DirectoryScan& first = all[other.front()];
        return all[member].store.auth_revision == first.store.auth_revision &&
               record_differences(all[member], first).empty();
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
  std::vector<Which> compare_records(std::span<const DirectoryScan> all, const Which& side) {
    std::vector<Which> out;
    std::set<Index> compared;
    for (const std::size_t member : side) {
      if (!compared.insert(all[member].store.applied).second) continue;
      const std::vector<Which> groups = record_groups(all, side, all[member]);
      for (std::size_t i = 1; i < groups.size(); ++i) {
        for (const std::size_t odd : groups[i]) report_records(all[odd], all[groups[0].front()]);
      }
      if (out.empty() && groups.size() > 1) out = groups;
    }
    return out;
  }

  void report_records(const DirectoryScan& one, const DirectoryScan& first) {
    if (one.store.auth_revision != first.store.auth_revision) {
      say(Weight::Diverged,
          text("{} has auth revision {}, and {} has {}", one.name, one.store.auth_revision,
               first.name, first.store.auth_revision),
          "Members with different users and roles authorize requests differently, so their stores "
          "diverge.");
    }
    for (const RecordDifference& found : record_differences(one, first)) {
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
          text("{}'s store has {} zombie member{}", one.name, names.size(),
               names.size() == 1 ? "" : "s"),
          text("The store lists members that are not in the Raft configuration: {}. etcd up to "
               "3.5 ignores them, but 3.6 takes its member list from the store (etcd issue "
               "#20967). The usual cause is `snapshot restore` of etcdctl 3.4, or "
               "--force-new-cluster.",
               joined(names, ", ")));
    }
  }

  std::span<const DirectoryScan> as_found_;
  std::vector<DirectoryScan> members_;  // without the files that belong elsewhere
  std::vector<StartCheck> starts_;
  bool is_one_cluster_ = true;
  AgreementGroups agreement_groups_;
  std::vector<Suspect> suspects_;
  std::vector<NodeId> zombies_;
  Which forced_out_;  // removed by --force-new-cluster, with no data of their own
  std::vector<Weighed> found_;
  Diagnosis out_;
};

// Without a voter's directory, "sound" could be taken to mean that these can serve by themselves.
std::string learner_note(std::span<const DirectoryScan> members) {
  const Which all = everyone(members);
  if (voters_among(members, all, member_list(members, all)) > 0) return "";
  return text(" {} cannot elect a leader or accept writes without the voting members.",
              members.size() == 1 ? "It is a learner, and" : "They are learners, and");
}

std::string headline(std::span<const DirectoryScan> members, std::span<const ScanFinding> found) {
  constexpr std::size_t kMaxListed = 3;
  if (members.empty()) return "No data directory was found.";
  std::string out;
  for (std::size_t i = 0; i < std::min(found.size(), kMaxListed); ++i) {
    out += (i == 0 ? "" : "; ") + found[i].summary;
  }
  if (found.size() > kMaxListed) out += text("; and {} more", found.size() - kMaxListed);
  if (!out.empty()) return out + ".";
  const StoreScan& store = members.front().store;
  const auto [lowest, highest] = std::ranges::minmax_element(
      members, {}, [](const DirectoryScan& one) { return one.store.revision; });
  if (lowest->store.revision != highest->store.revision) {
    return text(
        "{} are sound and have the same data up to revision {}. Not compared: the later revisions, "
        "which {} has yet to apply from its log.",
        names_of(members, everyone(members)), lowest->store.revision, lowest->name);
  }
  const bool is_one = members.size() == 1;
  return text("{} {} sound{}: revision {}, entries applied up to {}.",
              names_of(members, everyone(members)), is_one ? "is" : "are",
              is_one ? "" : " and have the same data", store.revision, store.applied.value());
}

}  // namespace

Diagnosis account_of(std::span<const DirectoryScan> members) {
  Diagnosis out = Finder(members).find();
  out.headline = headline(members, out.findings);
  if (!members.empty()) out.headline += learner_note(members);
  return out;
}

}  // namespace orrery::diagnose
