#include "tools/diagnose/diagnosis.h"

#include <algorithm>
#include <cstdint>
#include <numeric>
#include <optional>
#include <set>
#include <utility>

#include "base/text.h"
#include "tools/diagnose/divergence_report.h"
#include "tools/diagnose/identity_check.h"
#include "tools/diagnose/record_differences.h"
#include "tools/diagnose/zombie_members.h"

namespace orrery::diagnose {
namespace {

class Finder {
 public:
  explicit Finder(std::span<const DirectoryScan> members)
      : members_(members.begin(), members.end()) {}

  Diagnosis find() {
    find_others_logs();
    for (std::size_t i = 0; i < members_.size(); ++i) find_damage(i);
    find_strangers();
    find_removed();
    if (is_one_cluster_) compare();
    find_alarms();
    find_zombies();
    for (const DirectoryScan& one : members_) find_leftovers(one);
    std::ranges::stable_sort(found_, {}, &Weighed::weight);
    for (Weighed& one : found_) out_.findings.push_back(std::move(one.finding));
    if (is_one_cluster_) out_.advice = advice_of(members_, agreement_groups_, suspects_);
    if (out_.advice.what.empty() && !zombies_.empty()) {
      out_.advice = zombie_advice(members_, zombies_);
    }
    if (!is_one_cluster_ || !others_logs_.empty()) out_.refusal = out_.findings.front();
    return std::move(out_);
  }

 private:
  enum class Weight : std::uint8_t { Unusable, Diverged, Full, Behind, Harmless };

  struct Weighed {
    Weight weight = Weight::Harmless;
    ScanFinding finding;
  };

  void say(Weight weight, std::string words, std::string why) {
    const bool is_harmless = weight >= Weight::Behind;
    found_.push_back(
        {weight, {.words = std::move(words), .why = std::move(why), .is_harmless = is_harmless}});
  }

  void suspect(std::size_t who, std::string why, std::string wrong_if = {}) {
    suspects_.push_back({.who = who, .why = std::move(why), .wrong_if = std::move(wrong_if)});
  }

  void find_damage(std::size_t who) {
    const DirectoryScan& one = members_[who];
    if (!one.stranger.empty()) {
      say(Weight::Unusable, text("{}'s directory can't be read", one.name), one.stranger);
      return suspect(who, "its directory can't be read");
    }
    if (one.log.is_damaged) {
      say(Weight::Unusable, text("{}'s log has {}", one.name, one.log.end),
          text("{} cannot read the entries after that point, and etcd won't start with this log.",
               one.name));
      suspect(who, text("its log has {}", one.log.end));
    }
    if (!one.store.is_readable) {
      say(Weight::Unusable, text("{}'s store is damaged ({})", one.name, one.store.fault),
          text("{} won't start.", one.name));
      return suspect(who, "its store is damaged");
    }
    if (!one.store.danger.empty()) {
      say(Weight::Unusable, text("{}'s store has a corrupt freelist", one.name),
          text("The keys are still readable, but the next write may overwrite them ({}).",
               one.store.danger));
      suspect(who, "its store has a corrupt freelist");
    }
    if (!one.log.is_damaged) find_lost_end(who);
  }

  static bool is_short(const DirectoryScan& one) {
    return one.log.last != Index(0) && one.log.last < one.store.applied;
  }

  // An entry is on disk before it is applied, so a log that ends before the applied index has lost data.
  void find_lost_end(std::size_t who) {
    const DirectoryScan& one = members_[who];
    if (!is_short(one) && !one.log.is_cut) return;
    const std::string what =
        is_short(one) ? text("its log ends at entry {}, and its store has applied entry {}",
                             one.log.last.value(), one.store.applied.value())
                      : text("its log was truncated: {}", one.log.end);
    say(Weight::Unusable, text("{}'s log is missing its last entries", one.name),
        text(
            "{}{}. A member that loses acknowledged entries can cause the other members to lose "
            "them too. The likely cause is {}.",
            static_cast<char>(what[0] - 'a' + 'A'), what.substr(1),
            one.log.is_cut
                ? "an incomplete copy of the file: etcd preallocates WAL segments, so an intact "
                  "one never ends within a record"
                : "a log from an older backup than the store, or a disk that lost fsynced writes"));
    suspect(who, what);
  }

  // Looked at with its store alone from here on.
  void find_others_logs() {
    const std::vector<DirectoryScan> as_found = members_;
    for (std::size_t i = 0; i < as_found.size(); ++i) {
      const DirectoryScan& one = as_found[i];
      if (!has_anothers_log(one)) continue;
      say(Weight::Unusable, text("{}'s log belongs to another cluster", one.name),
          text("The log belongs to member {:x} of cluster {:x}, but {}'s store has no record of "
               "that member or cluster. Do not start this member: it would act as a member of that "
               "cluster, with this "
               "cluster's keys. If its own log still exists (--wal-dir), put that back.",
               one.identity.node.value(), one.identity.cluster, one.name));
      suspect(i, "its log belongs to another cluster",
              "its own log still exists: with that log it can start normally.");
      others_logs_.insert(i);
      members_[i] = with_own_store_alone(one, as_found);
    }
  }

  // The others hold the entries that produced its restored snapshot, and would send them to it again.
  void find_restored() {
    for (std::size_t who = 0; who < members_.size(); ++who) {
      const DirectoryScan& one = members_[who];
      const auto other = std::ranges::find_if(
          members_, [&](const DirectoryScan& all) { return was_restored_beside(one, all); });
      if (other == members_.end()) continue;
      say(Weight::Unusable,
          text("{} was restored from a snapshot, and {} wasn't", one.name, other->name),
          text("{}'s store is at revision {}, which no entry of its log produced. Do not start "
               "this member together with {}: it would receive entries that its store already "
               "includes, and apply them twice.",
               one.name, one.store.revision, other->name));
      suspect(who, "its store was restored from a snapshot, and the other members' stores were not",
              "you meant to restore the whole cluster from the snapshot: then restore the other "
              "members too.");
      removed_.insert(who);
    }
  }

  void find_strangers() {
    const auto found = strangers_in(members_);
    if (!found) return find_restored();
    is_one_cluster_ = false;
    say(Weight::Unusable, found->words, found->why);
    out_.advice = found->advice;
    out_.keys = key_table(members_, found->agreement_groups);
  }

  static bool has_removed(const DirectoryScan& by, const DirectoryScan& whom) {
    return is_among(by.store.removed, whom.identity.node);
  }

  // A member that was forced into a new cluster has removed all others, which is diagnosed separately.
  void find_removed() {
    for (std::size_t i = 0; i < members_.size(); ++i) {
      const DirectoryScan& one = members_[i];
      const auto by = std::ranges::find_if(members_, [&](const DirectoryScan& other) {
        return other.log.forced == Index(0) && has_removed(other, one) && !has_removed(one, other);
      });
      if (by == members_.end()) continue;
      say(Weight::Unusable, text("{} was removed from the cluster", one.name),
          text("{} has recorded the removal of member {:x}. {} has entries up to {}, which do not "
               "include its removal; the other members will reject its messages.",
               by->name, one.identity.node.value(), one.name, one.log.last.value()));
      suspects_.insert(
          suspects_.begin(),
          Suspect{
              .who = i, .why = "was removed, according to the other members", .was_removed = true});
      removed_.insert(i);
    }
  }

  void compare() {
    std::vector<DirectoryScan> readable;
    Which places;
    for (std::size_t i = 0; i < members_.size(); ++i) {
      if (!members_[i].store.is_readable || !members_[i].stranger.empty()) continue;
      readable.push_back(members_[i]);
      places.push_back(i);
    }
    if (readable.size() < 2) return;
    const AgreementGroups agreement_groups = agreement_groups_of(readable);
    if (agreement_groups.sides.size() > 1) tell_parting(readable, agreement_groups, places);
    for (std::size_t i = 0; i < readable.size(); ++i) {
      if (!is_among(agreement_groups.behind, i) && !removed_.contains(places[i]))
        find_behind(readable, agreement_groups, i);
    }
    agreement_groups_ = agreement_groups;
    for (const Which& side : agreement_groups.sides) {
      std::vector<Which> groups = compare_records(readable, side);
      if (groups.empty() || agreement_groups.sides.size() > 1) continue;
      agreement_groups_ = {.sides = std::move(groups), .differ_in_keys = false};
    }
    for (auto& side : agreement_groups_.sides) {
      for (std::size_t& who : side) who = places[who];
    }
    for (std::size_t& who : agreement_groups_.behind) who = places[who];
  }

  void tell_parting(std::span<const DirectoryScan> readable,
                    const AgreementGroups& agreement_groups, const Which& places) {
    const std::optional<InconsistentGroup> witness = witness_of(readable, agreement_groups);
    DivergenceReport story = story_of(readable, agreement_groups, witness);
    say(Weight::Diverged, std::move(story.words), std::move(story.why));
    out_.keys = key_table(readable, agreement_groups);
    out_.logs = strips_of(readable, agreement_groups);
    if (!witness) return;
    for (const std::size_t who : agreement_groups.sides[witness->wrong])
      suspect(places[who], witness->words);
  }

  static std::string missing_words(const DirectoryScan& one, const DirectoryScan& foremost) {
    const std::int64_t from = one.store.revision + 1;
    const std::int64_t to = foremost.store.revision;
    if (from > to) return text("{} is behind", one.name);
    return from == to ? text("{} is missing revision {}", one.name, to)
                      : text("{} is missing revisions {} to {}", one.name, from, to);
  }

  void find_behind(std::span<const DirectoryScan> readable, const AgreementGroups& agreement_groups,
                   std::size_t who) {
    std::size_t first = agreement_groups.sides.front().front();
    for (const auto& side : agreement_groups.sides) {
      if (is_among(side, who)) first = side.front();
    }
    const DirectoryScan& one = readable[who];
    const DirectoryScan& foremost = readable[first];
    if (committed(one) >= committed(foremost)) return;
    const bool has_rest = one.log.last >= committed(foremost);
    say(Weight::Behind, missing_words(one, foremost),
        text("It is only behind: it has entries up to {}, {} has entries up to {}, and the entries "
             "that both have are identical. It will catch up {}.",
             committed(one).value(), foremost.name, committed(foremost).value(),
             has_rest ? "from its own log when it starts"
                      : "when it reconnects to the other members"));
  }

  void find_alarms() {
    std::set<std::pair<std::uint64_t, std::string>> said;
    for (const DirectoryScan& one : members_) {
      for (const AlarmRow& alarm : one.store.alarms) {
        if (!said.emplace(alarm.member.value(), alarm.kind).second) continue;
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
    for (const std::size_t who : side) {
      if (all[who].store.applied != like.store.applied) continue;
      const auto group = std::ranges::find_if(out, [&](const Which& other) {
        const DirectoryScan& first = all[other.front()];
        return all[who].store.auth_revision == first.store.auth_revision &&
               record_differences(all[who], first).empty();
      });
      if (group == out.end()) {
        out.push_back({who});
      } else {
        group->push_back(who);
      }
    }
    std::ranges::stable_sort(out, std::greater(), &Which::size);
    return out;
  }

  // Returns the first groups that differ, or none.
  std::vector<Which> compare_records(std::span<const DirectoryScan> all, const Which& side) {
    std::vector<Which> out;
    std::set<Index> compared;
    for (const std::size_t who : side) {
      if (!compared.insert(all[who].store.applied).second) continue;
      const std::vector<Which> groups = record_groups(all, side, all[who]);
      for (std::size_t i = 1; i < groups.size(); ++i) {
        for (const std::size_t odd : groups[i]) tell_records(all[odd], all[groups[0].front()]);
      }
      if (out.empty() && groups.size() > 1) out = groups;
    }
    return out;
  }

  void tell_records(const DirectoryScan& one, const DirectoryScan& first) {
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
    for (const DirectoryScan& one : members_) {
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

  void find_leftovers(const DirectoryScan& one) {
    const bool has_all = !one.log.is_damaged && !one.log.is_cut && !is_short(one);
    if (!one.log.end.empty() && has_all) {
      say(Weight::Harmless,
          text("{}'s log ends in a half-written record, which etcd truncates at startup", one.name),
          text("The member stopped during a write: {}.", one.log.end));
    }
    if (one.store.is_readable && one.store.faults > 0 && one.store.danger.empty()) {
      say(Weight::Harmless, text("{}'s store has {} leaked pages", one.name, one.store.faults),
          text("{}; defragmentation reclaims them.", one.store.fault));
    }
  }

  std::vector<DirectoryScan> members_;
  bool is_one_cluster_ = true;
  AgreementGroups agreement_groups_;
  std::vector<Suspect> suspects_;
  std::vector<NodeId> zombies_;
  std::set<std::size_t> removed_;  // or else not to be started: that they are behind says nothing
  std::set<std::size_t> others_logs_;  // members whose WAL belongs to another cluster
  std::vector<Weighed> found_;
  Diagnosis out_;
};

std::string headline(std::span<const DirectoryScan> members, std::span<const ScanFinding> found) {
  constexpr std::size_t kSaid = 3;
  if (members.empty()) return "No data directory was found.";
  std::string out;
  for (std::size_t i = 0; i < std::min(found.size(), kSaid); ++i) {
    out += (i == 0 ? "" : "; ") + found[i].words;
  }
  if (found.size() > kSaid) out += text("; and {} more", found.size() - kSaid);
  if (!out.empty()) return out + ".";
  const StoreScan& store = members.front().store;
  const bool is_one = members.size() == 1;
  Which all(members.size());
  std::iota(all.begin(), all.end(), std::size_t{0});
  return text("{} {} sound{}: revision {}, entries applied up to {}.", names_of(members, all),
              is_one ? "is" : "are", is_one ? "" : " and have the same data", store.revision,
              store.applied.value());
}

}  // namespace

Diagnosis account_of(std::span<const DirectoryScan> members) {
  Diagnosis out = Finder(members).find();
  out.headline = headline(members, out.findings);
  return out;
}

}  // namespace orrery::diagnose
