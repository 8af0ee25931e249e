#include "gui/scene/changes/change_text.h"

#include <algorithm>
#include <set>

#include "base/overloaded.h"
#include "base/strings/plural.h"
#include "base/text.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/changes/tree_edit.h"
#include "gui/scene/queries/entry_effects.h"
#include "narration/key_and_entry_format.h"
#include "narration/list_format.h"

namespace orrery::scene {
namespace {

using narration::CompareFailed;
using narration::EntriesRemoved;
using narration::EntryRefused;
using narration::RevisionRead;
using narration::RevisionsCompacted;
using narration::StateChange;
using narration::TreeChanged;
using narration::VoteRefused;
using narration::WatchDelivered;
using narration::WatcherMoved;
using ChangeLabels = std::vector<std::string>;

constexpr std::size_t kNamedRequests = 3;
constexpr std::size_t kRangeCharacters = 40;

// -- Raft logs

bool is_same_change(const StateChange& a, const StateChange& b) {
  if (const auto* refused = a.as<EntryRefused>())
    return b.as<EntryRefused>() != nullptr && b.as<EntryRefused>()->entry == refused->entry;
  const auto* one = a.as<EntriesRemoved>();
  const auto* other = b.as<EntriesRemoved>();
  return one != nullptr && other != nullptr && one->cause == other->cause &&
         one->entries == other->entries;
}

// "n3 refuses", "n2 and n3 refuse"
std::string members_doing(const StateChange& change, const ShownChanges& others,
                          std::string_view verb) {
  std::set<std::uint32_t> members{change.member};
  for (const StateChange* other : others) {
    if (is_same_change(change, *other)) members.insert(other->member);
  }
  std::vector<std::string> names;
  names.reserve(members.size());
  for (const std::uint32_t no : members) names.push_back(text("n{}", no));
  return text("{} {}{}", narration::format_list(names), verb, names.size() == 1 ? "s" : "");
}

// '"put x stale" and "put y 2"'; empty if every request may still be committed.
std::string dead_requests(const EntriesRemoved& removed) {
  if (removed.dead_from == Index(0)) return {};
  std::vector<std::string> out;
  std::uint64_t more = 0;
  for (const raftpb::Entry& entry : removed.entries) {
    const auto request = request_in(entry);
    if (entry.index < removed.dead_from || !request || !narration::is_client_request(entry))
      continue;
    if (out.size() == kNamedRequests) {
      ++more;
    } else {
      out.push_back(text("\"{}\"", narration::describe_request(request->request)));
    }
  }
  if (more > 0) out.emplace_back("the other requests");
  return narration::format_list(out);
}

ChangeSentences describe_removal(const StateChange& change, const EntriesRemoved& removed,
                                 const ShownChanges& others) {
  const bool is_one = removed.span.first == removed.span.last;
  const char* const they = is_one ? "It was" : "They were";
  const std::string entries = narration::span_text(removed.span.first, removed.span.last);
  const std::string dead = dead_requests(removed);
  const std::string outcome = dead.empty() ? "" : text(", so {} will not take effect", dead);
  if (removed.cause == EntriesRemoved::Cause::Crash) {
    return {text("{} {} in a crash.", members_doing(change, others, "lose"), entries),
            text("{} not yet fsynced{}.", they, outcome)};
  }
  const raftpb::Entry& first = removed.entries.front();
  const bool has_one_term =
      first.index == removed.span.first && first.term == removed.entries.back().term;
  const std::string title = text("{} {}{}.", members_doing(change, others, "overwrite"), entries,
                                 has_one_term ? text(" of term {}", first.term.value()) : "");
  if (removed.were_committed) return {title, "Raft must never overwrite a committed entry."};
  if (dead.empty()) return {title, text("{} in conflict with the leader's log.", they)};
  return {title, text("{} never committed{}.", they, outcome)};
}

std::string preferred_member(const StateChange& change, const VoteRefused& vote) {
  if (vote.preferred == 0) return "another member";
  return vote.preferred == change.member ? "itself" : text("n{}", vote.preferred);
}

// A sentence, and a few words.
std::pair<std::string, std::string> vote_reason(const StateChange& change,
                                                const VoteRefused& vote) {
  const std::string other = preferred_member(change, vote);
  switch (vote.reason) {
    case VoteRefused::Reason::HasVoted:
      return {text("It has voted for {} in term {}.", other, vote.term.value()),
              "it voted for " + other};
    case VoteRefused::Reason::HigherTerm:
      return {text("Its own term, {}, is higher.", vote.term.value()),
              text("n{}'s term is higher", change.member)};
    case VoteRefused::Reason::NewerLog:
      return {text("Its log is more up to date: it ends at entry {} of term {}, and n{}'s at entry "
                   "{} of term {}.",
                   vote.own_last.index.value(), vote.own_last.term.value(), vote.candidate,
                   vote.candidate_last.index.value(), vote.candidate_last.term.value()),
              text("n{}'s log is more up to date", change.member)};
    case VoteRefused::Reason::HasLeader: break;
  }
  if (vote.preferred == change.member) return {"It is the leader itself.", "it is the leader"};
  return {text("It still follows {}.", other), "it still follows " + other};
}

std::string describe_vote(const StateChange& change, const VoteRefused& vote) {
  return text("n{} refuses to vote for n{}{}", change.member, vote.candidate,
              vote.is_pre_vote ? " (PreVote)" : "");
}

// -- Revisions

std::string read_outcome(const RevisionRead& read) {
  if (read.error) return read.error == Errc::Compacted ? "compacted" : "future revision";
  if (read.count == 0) return "no key";
  if (!read.value || !read.range_end.empty())
    return count_text(static_cast<std::uint64_t>(read.count), "key");
  return text("{} = {}", narration::shown_key(read.key), narration::shown(*read.value));
}

std::string describe_read_of(const RevisionRead& read) {
  return text("c{} {} {} at revision {}", read.client, read.error ? "cannot read" : "reads",
              narration::describe_range(read.key, read.range_end), read.revision);
}

ChangeSentences describe_read_change(const RevisionRead& read) {
  const std::string title = describe_read_of(read) + ".";
  if (read.error == Errc::Compacted) return {title, "That revision has been compacted."};
  if (read.error) return {title, "The store has not reached that revision."};
  return {title, text("A read sees each key's newest record up to that revision, and finds {}.",
                      read_outcome(read))};
}

// 'mod(a) = 2'
std::string compare_label(const rpc::Compare& compare) {
  const bool is_value = compare.target == rpc::CompareTarget::Value;
  std::string expected = std::to_string(compare.number);
  if (is_value) expected = text("\"{}\"", narration::shown(compare.value));
  if (compare.target == rpc::CompareTarget::Lease) expected = text("{:x}", compare.number);
  return text("{}({}) {} {}", narration::compare_target_text(compare.target),
              narration::describe_range(compare.key, compare.range_end),
              narration::compare_sign_text(compare.result), expected);
}

// 'it is 4', 'a does not exist'
std::string compare_finding(const CompareFailed& failed) {
  const rpc::Compare& compare = failed.compare;
  if (!failed.record)
    return narration::describe_range(compare.key, compare.range_end) + " does not exist";
  const mvccpb::KeyValue& kv = *failed.record;
  const std::string subject =
      compare.range_end.empty() ? "it is" : narration::shown_key(failed.key) + " has";
  switch (compare.target) {
    case rpc::CompareTarget::Version: return text("{} {}", subject, kv.version);
    case rpc::CompareTarget::Create: return text("{} {}", subject, kv.create_revision);
    case rpc::CompareTarget::Mod: return text("{} {}", subject, kv.mod_revision);
    case rpc::CompareTarget::Lease: return text("{} {:x}", subject, kv.lease.value());
    case rpc::CompareTarget::Value: break;
  }
  return text("{} \"{}\"", subject, narration::shown(kv.value));
}

// -- Watchers

std::string move_reason(const WatcherMoved& moved) {
  const std::string_view to = narration::group_name(moved.to);
  const bool was_victim = narration::group_name(moved.from) == "victims";
  if (to == "victims") return "Its channel is full, so its events are held until there is room.";
  if (to == "canceled")
    return text("It needs revision {}, which has been compacted.", moved.min_revision);
  if (to == "synced") {
    return was_victim ? "Its held events fit into the channel at last, and it has missed no write."
                      : text("It has caught up with revision {}.", moved.store_revision);
  }
  if (!was_victim) return "The member has installed a snapshot, so the watcher must catch up.";
  const auto owed = static_cast<std::uint64_t>(
      std::max<std::int64_t>(0, moved.store_revision + 1 - moved.min_revision));
  return text("Its held events fit into the channel at last, but {} {} written meanwhile.",
              count_text(owed, "revision"), plural(owed, "was", "were"));
}

std::string delivered_events(const WatchDelivered& delivered) {
  if (delivered.events == 0) return "a progress notification";
  if (delivered.events > 1) return count_text(delivered.events, "event");
  const mvccpb::KeyValue& kv = delivered.last.kv;
  if (delivered.last.type == mvccpb::EventType::Delete)
    return "DELETE " + narration::shown_key(kv.key);
  return text("PUT {} = {}", narration::shown_key(kv.key), narration::shown(kv.value));
}

ChangeSentences describe_delivery(const WatchDelivered& delivered) {
  return {text("c{} receives {}{}.", delivered.client, delivered_events(delivered),
               delivered.name.empty() ? "" : " on " + delivered.name),
          delivered.events == 0
              ? text("It has missed no event up to revision {}.", delivered.revision)
              : text("It is now current up to revision {}.", delivered.revision)};
}

// -- Interval tree

class TreeDescriber {
 public:
  explicit TreeDescriber(const TreeChanged& tree)
      : edit_(replay_edit(tree.before, tree.after).whole) {
    std::vector<Interval> ranges = edit_.added.empty() ? edit_.removed : edit_.added;
    for (const TreeRotation& one : edit_.rotations) ranges.push_back(one.down);
    for (const NodeEdit& one : edit_.nodes) {
      ranges.push_back(one.range);
      for (const Blob& end : {one.old_max, one.max}) {
        if (!end.empty()) ranges.push_back(Interval::of_key(end));
      }
    }
    if (ranges.size() > 1) prefix_ = shared_prefix(ranges);
  }

  ChangeSentences describe() const {
    const bool adds = !edit_.added.empty();
    const std::vector<Interval>& ranges = adds ? edit_.added : edit_.removed;
    if (edit_.added.size() + edit_.removed.size() > 1)
      return {text("{} ranges {} the tree.", ranges.size(), adds ? "join" : "leave"), ""};
    const std::string range = name_of(ranges.front());
    const std::string repair = describe_repair();
    const std::string max = describe_max();
    if (repair.empty()) {
      return {text("{} {} the tree.", range, adds ? "joins" : "leaves"),
              max.empty() ? "It needs no rebalancing, and no max changes." : max};
    }
    const std::string rule = adds ? "A red node may not have a red child."
                                  : "Every path must pass the same number of black nodes.";
    return {text("{} {} {}.", adds ? "Adding" : "Removing", range, repair),
            max.empty() ? rule : rule + " " + max};
  }

 private:
  std::string name_of(const Interval& range) const {
    return truncate_text(range_label(range, prefix_), kRangeCharacters);
  }

  std::string describe_repair() const {
    std::vector<std::string> turns;
    turns.reserve(edit_.rotations.size());
    for (const TreeRotation& one : edit_.rotations)
      turns.push_back(text("{} at {}", one.direction(), name_of(one.down)));
    if (!turns.empty()) return "rotates the tree " + joined(turns, ", then ");
    const auto count =
        static_cast<std::uint64_t>(std::ranges::count(edit_.nodes, true, &NodeEdit::is_recolored));
    return count == 0 ? "" : "recolors " + count_text(count, "node");
  }

  std::string describe_max() const {
    const auto differs = [](const NodeEdit& one) { return one.old_max != one.max; };
    const auto found = std::ranges::find_if(edit_.nodes, differs);
    if (found == edit_.nodes.end()) return {};
    const auto others = static_cast<std::uint64_t>(std::ranges::count_if(edit_.nodes, differs) - 1);
    const auto end = [&](const Blob& key) {
      return truncate_text(range_end_label(key, prefix_), kRangeCharacters);
    };
    return text("The max at {} {} from {} to {}{}.", name_of(found->range),
                end_less_or_equal(found->old_max, found->max) ? "rises" : "falls",
                end(found->old_max), end(found->max),
                others == 0 ? ""
                            : text(", and {} too",
                                   count_text(others, "other max changes", "others change")));
  }

  TreeEdit edit_;
  Bytes prefix_;
};

ChangeLabels tree_labels(const TreeChanged& tree) {
  ChangeLabels out;
  difference(
      tree.before, tree.after,
      [&](const Interval& range, const watch::WatcherKeySet* was, const watch::WatcherKeySet* is) {
        if (!out.empty() || (was != nullptr && is != nullptr)) return;
        const std::string name = truncate_text(range_label(range), kRangeCharacters);
        out = {text("{} {} the interval tree", name, is == nullptr ? "leaves" : "joins"),
               text("{}{}", is == nullptr ? "\u2212" : "+", name)};
      });
  return out;
}

ChangeLabels removal_labels(const StateChange& change, const EntriesRemoved& removed) {
  const std::string entries = narration::span_text(removed.span.first, removed.span.last);
  if (removed.cause == EntriesRemoved::Cause::Crash) {
    return {text("n{} lost {} in a crash", change.member, entries),
            text("lost in n{}'s crash", change.member), "lost"};
  }
  return {text("n{} overwrote {}", change.member, entries),
          text("overwritten on n{}", change.member), "overwritten"};
}

ChangeLabels delivery_labels(const WatchDelivered& delivered) {
  const std::string brief = text("c{} receives {}", delivered.client, delivered_events(delivered));
  return {
      text("{}, {}revision {}", brief, delivered.events == 1 ? "" : "up to ", delivered.revision),
      text("{} ({})", brief, delivered.revision), brief,
      delivered.events == 0 ? text("progress: {}", delivered.revision) : "event received"};
}

}  // namespace

std::string compare_verdict(const CompareFailed& finding, bool holds) {
  return text("{} {}: {}", compare_label(finding.compare), holds ? "holds" : "fails",
              compare_finding(finding));
}

ChangeSentences describe_change(const StateChange& change, const ShownChanges& others) {
  return std::visit(
      Overloaded{
          [&](const EntriesRemoved& one) { return describe_removal(change, one, others); },
          [&](const EntryRefused& one) -> ChangeSentences {
            return {text("{} entry {}.", members_doing(change, others, "refuse"),
                         one.entry.index.value()),
                    text("It is committed, but applying it fails: {}.", one.error)};
          },
          [&](const VoteRefused& one) -> ChangeSentences {
            return {describe_vote(change, one) + ".", vote_reason(change, one).first};
          },
          [&](const RevisionsCompacted& one) -> ChangeSentences {
            return {text("n{} compacts its history at revision {}.", change.member, one.revision),
                    "Records that only earlier revisions need are deleted, and reads at those "
                    "revisions fail."};
          },
          [&](const RevisionRead& one) { return describe_read_change(one); },
          [&](const CompareFailed& one) -> ChangeSentences {
            return {text("The compare {}.", compare_verdict(one, false)),
                    one.has_else ? "The transaction runs its else branch."
                                 : "The transaction writes nothing."};
          },
          [&](const WatcherMoved& one) -> ChangeSentences {
            const std::string_view to = narration::group_name(one.to);
            if (to == "canceled") return {one.name + " is canceled.", move_reason(one)};
            return {text("{} moves from {} to {}.", one.name, narration::group_name(one.from), to),
                    move_reason(one)};
          },
          [&](const WatchDelivered& one) { return describe_delivery(one); },
          [&](const TreeChanged& one) { return TreeDescriber(one).describe(); }},
      change.detail);
}

std::vector<std::string> change_labels(const StateChange& change) {
  return std::visit(
      Overloaded{
          [&](const EntriesRemoved& one) { return removal_labels(change, one); },
          [&](const EntryRefused& one) -> ChangeLabels {
            const std::uint64_t index = one.entry.index.value();
            const std::string brief = text("n{} fails to apply entry {}", change.member, index);
            return {brief + ": " + one.error, brief, text("{} refused", index)};
          },
          [&](const VoteRefused& one) -> ChangeLabels {
            const std::string brief = describe_vote(change, one);
            return {brief + ": " + vote_reason(change, one).second, brief, "vote refused"};
          },
          [&](const RevisionsCompacted& one) -> ChangeLabels {
            return {text("history before revision {} is compacted", one.revision),
                    text("compacted at {}", one.revision)};
          },
          [&](const RevisionRead& one) -> ChangeLabels {
            const std::string brief = text("read at {}", one.revision);
            return {describe_read_of(one) + ": " + read_outcome(one),
                    brief + ": " + read_outcome(one), brief};
          },
          [&](const CompareFailed& one) -> ChangeLabels {
            const std::string verdict = compare_verdict(one, false);
            return {"txn compare " + verdict, verdict, "compare fails"};
          },
          [&](const WatcherMoved& one) -> ChangeLabels {
            const std::string_view to = narration::group_name(one.to);
            return {text("{} moves from {} to {}", one.name, narration::group_name(one.from), to),
                    text("{} \u2192 {}", one.name, to)};
          },
          [&](const WatchDelivered& one) { return delivery_labels(one); },
          [&](const TreeChanged& one) { return tree_labels(one); }},
      change.detail);
}

}  // namespace orrery::scene
