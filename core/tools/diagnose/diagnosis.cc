#include "tools/diagnose/diagnosis.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <numeric>
#include <optional>
#include <set>
#include <utility>

#include "base/text.h"
#include "proto/codec.h"
#include "proto/rpc/rpc.h"
#include "tools/diagnose/divergence_report.h"
#include "tools/diagnose/identity_check.h"

namespace orrery::datadir {
namespace {

using backend::Bucket;

class Finder {
 public:
  explicit Finder(std::span<const DirectoryScan> members)
      : members_(members.begin(), members.end()) {}

  Account find() {
    find_others_logs();
    for (std::size_t i = 0; i < members_.size(); ++i) find_damage(i);
    find_strangers();
    find_removed();
    if (is_one_cluster_) compare();
    find_alarms();
    for (const DirectoryScan& one : members_) find_leftovers(one);
    std::ranges::stable_sort(found_, {}, &Weighed::weight);
    for (Weighed& one : found_) out_.findings.push_back(std::move(one.finding));
    if (is_one_cluster_) out_.advice = advice_of(members_, agreement_groups_, suspects_);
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
    found_.push_back({weight, {.words = std::move(words), .why = std::move(why)}});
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
          text("The entries after that point are lost to {}, and etcd won't start with this log.",
               one.name));
      suspect(who, text("its log has {}", one.log.end));
    }
    if (!one.store.is_readable) {
      say(Weight::Unusable, text("{}'s store is damaged ({})", one.name, one.store.fault),
          text("{} won't start.", one.name));
      return suspect(who, "its store is damaged");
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
                      : text("its log was cut: {}", one.log.end);
    say(Weight::Unusable, text("{}'s log has lost its end", one.name),
        text(
            "{}{}. A member that forgets what it has confirmed can bring others to forget it, too. "
            "It looks like {}.",
            static_cast<char>(what[0] - 'a' + 'A'), what.substr(1),
            one.log.is_cut
                ? "a file that was copied or kept only in part: etcd reserves a log's "
                  "room ahead, so that none ends within a record"
                : "a log of an older copy than the store, or a disk that didn't keep what "
                  "it had confirmed"));
    suspect(who, what);
  }

  // Looked at with its store alone from here on.
  void find_others_logs() {
    const std::vector<DirectoryScan> as_found = members_;
    for (std::size_t i = 0; i < as_found.size(); ++i) {
      const DirectoryScan& one = as_found[i];
      if (!has_anothers_log(one)) continue;
      say(Weight::Unusable, text("{}'s log is another cluster's", one.name),
          text("It is that of member {:x} of cluster {:x}, and {}'s store knows neither. Don't "
               "start "
               "it so: it would be that cluster's member, with this one's keys. If its own log is "
               "still there (--wal-dir), put that back.",
               one.identity.node.value(), one.identity.cluster, one.name));
      suspect(i, "its log is another cluster's",
              "its own log is still there: with that it goes on as before.");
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
          text("{}'s store has revision {}, and no entry of its log brought it there. Don't start "
               "it "
               "beside {}, which would send it what it has already: it would apply that twice.",
               one.name, one.store.revision, other->name));
      suspect(who, "its store came from a snapshot that the others don't go on from",
              "the whole cluster was to go back to the snapshot: then restore the others from it, "
              "too.");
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
          text("{} knows member {:x} as removed. {} has entries up to {} and doesn't know it; the "
               "others won't speak with it.",
               by->name, one.identity.node.value(), one.name, one.log.last.value()));
      suspects_.insert(
          suspects_.begin(),
          Suspect{.who = i, .why = "was removed, as the others know", .was_removed = true});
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
    for (const auto& side : agreement_groups.sides) {
      for (const std::size_t i : side) compare_rows(readable[i], readable[side.front()]);
    }
    agreement_groups_ = agreement_groups;
    for (auto& side : agreement_groups_.sides) {
      for (std::size_t& who : side) who = places[who];
    }
    for (std::size_t& who : agreement_groups_.behind) who = places[who];
  }

  void tell_parting(std::span<const DirectoryScan> readable,
                    const AgreementGroups& agreement_groups, const Which& places) {
    const std::optional<InconsistentGroup> witness = witness_of(readable, agreement_groups);
    Story story = story_of(readable, agreement_groups, witness);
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
    return from == to ? text("{} misses revision {}", one.name, to)
                      : text("{} misses revisions {} to {}", one.name, from, to);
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
        text("It is only behind: it has entries up to {}, {} up to {}, and the same so far. It "
             "catches up {}.",
             committed(one).value(), foremost.name, committed(foremost).value(),
             has_rest ? "out of its own log when it starts" : "when it hears from the others"));
  }

  void find_alarms() {
    std::set<std::pair<std::uint64_t, std::string>> said;
    for (const DirectoryScan& one : members_) {
      for (const AlarmRow& alarm : one.store.alarms) {
        if (!said.emplace(alarm.member.value(), alarm.kind).second) continue;
        const bool is_full = alarm.kind == "NOSPACE";
        say(Weight::Full,
            text("{} {} (alarm {})", name_of(alarm.member),
                 is_full ? "has run out of space, and the cluster takes no writes"
                         : "was found to differ from the others, and the cluster takes no requests "
                           "for keys",
                 alarm.kind),
            is_full ? "Writes go on once there is room and the alarm is off: compact, defrag, "
                      "alarm disarm."
                    : "Requests go on once the alarm is off: alarm disarm.");
      }
    }
  }

  std::string name_of(NodeId id) const {
    for (const DirectoryScan& one : members_) {
      if (one.identity.node == id) return one.name;
    }
    return text("member {:x}", id.value());
  }

  // Of members that have applied as much.
  void compare_rows(const DirectoryScan& one, const DirectoryScan& first) {
    if (one.store.applied != first.store.applied) return;
    if (one.store.auth_revision != first.store.auth_revision) {
      say(Weight::Diverged,
          text("{} has auth revision {}, and {} has {}", one.name, one.store.auth_revision,
               first.name, first.store.auth_revision),
          "Members with different users and roles authorize requests differently, so their stores "
          "diverge.");
    }
    constexpr std::array<std::pair<Bucket, const char*>, 4> kWhat{{{Bucket::Lease, "leases"},
                                                                   {Bucket::AuthUsers, "users"},
                                                                   {Bucket::AuthRoles, "roles"},
                                                                   {Bucket::Members, "members"}}};
    for (const auto& [bucket, what] : kWhat) {
      if (rows_of(one, bucket) == rows_of(first, bucket)) continue;
      say(Weight::Diverged, text("{} has other {} than {}", one.name, what, first.name),
          text("Both applied entries up to {}.", one.store.applied.value()));
    }
  }

  static std::vector<std::pair<Bytes, Bytes>> rows_of(const DirectoryScan& one, Bucket bucket) {
    std::vector<std::pair<Bytes, Bytes>> out;
    for (auto at = backend::TreeCursor::seek(one.store.file, bucket); at.valid(); at.next()) {
      out.emplace_back(at.key(),
                       bucket == Bucket::AuthUsers ? without_hash(at.value()) : Bytes(at.value()));
    }
    return out;
  }

  // Up to 3.4, each member hashes a password with its own salt, so equal passwords have different hashes.
  static Bytes without_hash(BytesView user) {
    auto row = rpc::decode<rpc::UserRow>(user);
    if (!row) return Bytes(user);
    row->password = {};
    return rpc::encode(*row);
  }

  void find_leftovers(const DirectoryScan& one) {
    const bool has_all = !one.log.is_damaged && !one.log.is_cut && !is_short(one);
    if (!one.log.end.empty() && has_all) {
      say(Weight::Harmless,
          text("{}'s log ends in a half-written record, which a start cuts off", one.name),
          text("The member stopped while it wrote: {}.", one.log.end));
    }
    if (one.store.is_readable && one.store.faults > 0) {
      say(Weight::Harmless, text("{}'s store has {} lost pages", one.name, one.store.faults),
          text("{}; a defragmentation gives them back.", one.store.fault));
    }
  }

  std::vector<DirectoryScan> members_;
  bool is_one_cluster_ = true;
  AgreementGroups agreement_groups_;
  std::vector<Suspect> suspects_;
  std::set<std::size_t> removed_;  // or else not to be started: that they are behind says nothing
  std::set<std::size_t> others_logs_;  // who have another cluster's
  std::vector<Weighed> found_;
  Account out_;
};

std::string headline(std::span<const DirectoryScan> members, std::span<const ScanFinding> found) {
  constexpr std::size_t kSaid = 3;
  if (members.empty()) return "There is nothing here.";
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
              is_one ? "is" : "are", is_one ? "" : " and hold the same", store.revision,
              store.applied.value());
}

}  // namespace

Account account_of(std::span<const DirectoryScan> members) {
  Account out = Finder(members).find();
  out.headline = headline(members, out.findings);
  return out;
}

}  // namespace orrery::datadir
