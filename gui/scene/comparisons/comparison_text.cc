#include "gui/scene/comparisons/comparison_text.h"

#include "base/strings/plural.h"
#include "base/text.h"
#include "gui/scene/base/canvas.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/changes/change_text.h"
#include "narration/key_and_entry_format.h"

namespace orrery::scene {
namespace {

std::string entry_with_term(raft::EntryId entry) {
  return text("entry {} of term {}", entry.index.value(), entry.term.value());
}

class ComparisonDescriber {
 public:
  explicit ComparisonDescriber(const Comparison& comparison)
      : on_(comparison), member_(text("n{}", comparison.member)) {}

  std::string operator()(const CommitCount& one) const {
    if (one.learner == 0) return count_of_voters(one);
    return text("{} n{} is a learner, whose copy does not count.", count_of_voters(one),
                one.learner);
  }

  std::string count_of_voters(const CommitCount& one) const {
    const std::string count = text("{} counts entry {} on {} of {} voters", member_,
                                   one.entry.index.value(), one.copies, one.voters);
    if (one.copies < majority_of(one.voters)) {
      return text("{}, and a majority is {}. {}", count, majority_of(one.voters),
                  on_.held ? "Yet it commits the entry." : "So it does not commit it yet.");
    }
    if (one.entry.term == one.leader_term) {
      return text("{}, and its term {} is the leader's own. {}", count, one.leader_term.value(),
                  on_.held ? "So it is committed." : "Yet it is not committed.");
    }
    return text("{}, but its term {} is not the leader's term {}. {}", count,
                one.entry.term.value(), one.leader_term.value(),
                on_.held ? "Yet it is committed." : "So it is not committed.");
  }

  std::string operator()(const LastEntries& one) const {
    const std::string ends = text("n{}'s log ends with {}, and {}'s with {}.", one.candidate,
                                  entry_with_term(one.theirs), member_, entry_with_term(one.own));
    if (!on_.held) return text("{} So {} finds its own more up to date.", ends, member_);
    return with_outcome(ends, on_.is_rule_off ? text("{} agrees", member_)
                                              : text("{} finds it up to date", member_));
  }

  std::string operator()(const SpentVote& one) const {
    const std::string other = one.preferred == on_.member ? "itself" : text("n{}", one.preferred);
    const std::string reason = one.has_voted ? text("{} has given its vote in term {} to {}.",
                                                    member_, one.term.value(), other)
                                             : text("{} already knows {} as the leader of term {}.",
                                                    member_, other, one.term.value());
    return with_outcome(reason,
                        text("it {} n{}", on_.held ? "votes for" : "refuses", one.candidate));
  }

  std::string operator()(const ConsistencyCheck& one) const {
    const std::string asked = "The leader continues after " + entry_with_term(one.previous);
    std::string found = text("and {} has that entry", member_);
    if (one.own_term == Term(0)) {
      return text("{}, but {}'s log ends at {}. So it rejects the message.", asked, member_,
                  one.own_last.value());
    }
    if (one.own_term != one.previous.term)
      found = text("but {} has term {} there", member_, one.own_term.value());
    return with_outcome(text("{}, {}.", asked, found),
                        text("it {} the message", on_.held ? "accepts" : "rejects"));
  }

  std::string operator()(const ReadConfirmations& one) const {
    return with_outcome(
        text("{} of {} voters {} confirmed that {} still leads, and a majority is {}.", one.count,
             one.voters, plural(one.count, "has", "have"), member_, majority_of(one.voters)),
        text("the read {} {}", on_.held ? "gets its index," : "must wait for its index,",
             one.read_index.value()));
  }

  std::string operator()(const ReadIndexWait& one) const {
    return with_outcome(text("The read index is {}, and {} has applied up to entry {}.",
                             one.read_index.value(), member_, one.applied.value()),
                        on_.held ? "the read goes on" : "the read waits");
  }

  std::string operator()(const SnapshotNeed& one) const {
    const std::string gap = text("n{} needs entry {}, but n{}'s log starts at {}.", one.follower,
                                 one.needed.value(), one.leader, one.first.value());
    if (one.snapshot == Index(0)) return gap + " So only a snapshot can bring it up to date.";
    // When the leader decides, it has not yet added what it has applied since its last snapshot.
    const bool is_leader = on_.member == one.leader;
    return text("{} So {} {} a snapshot through entry {}{}.", gap, member_,
                is_leader ? "sends" : "replaces its log with", one.snapshot.value(),
                is_leader && on_.held ? " or later" : "");
  }

  std::string operator()(const ReadBound& one) const {
    const char* const bound =
        one.bound > one.revision ? "the history begins at" : "the store is only at";
    return with_outcome(
        text("The read asks for revision {}, but {} {}.", one.revision, bound, one.bound),
        on_.held ? "it is served" : "it is refused");
  }

  std::string operator()(const RecordChoice& one) const {
    const std::string rule =
        text("A read at revision {0} takes each key's last record at or before {0}.", one.revision);
    const std::string key = narration::shown_key(one.key);
    if (one.record == 0) return text("{} The index has none for {}.", rule, key);
    return text("{} For {}, that is {}revision {}.", rule, key, on_.held ? "" : "the tombstone of ",
                one.record);
  }

  std::string operator()(const SurvivorCount& one) const {
    const std::string count =
        text("The key index still needs {} of the {} up to revision {}.", with_commas(one.kept),
             counted(one.records, "record"), one.revision);
    if (one.kept == one.records) return count + " So the batches delete none.";
    return text("{} So the batches delete the other {}.", count,
                with_commas(one.records - one.kept));
  }

  std::string operator()(const TxnCompare& one) const {
    const char* const otherwise = one.finding.has_else ? "runs its else branch" : "writes nothing";
    return text("The compare {}. So the transaction {}.", compare_verdict(one.finding, on_.held),
                on_.held ? "runs its then branch" : otherwise);
  }

  std::string operator()(const WatcherStart& one) const {
    return with_outcome(text("{} starts at revision {}, and the store is at {}.", on_.watcher_name,
                             one.revision, one.store),
                        on_.held ? "it is synced" : "it is unsynced, and must catch up");
  }

  std::string operator()(const ChannelRoom& one) const {
    const std::string out = with_outcome(
        text("{}'s channel has {} of its {} slots in use.", on_.watcher_name, one.used, one.slots),
        on_.held ? "the response fits" : "the response does not fit");
    return one.kept == 0 ? out : text("{} Revision {} is kept for a retry.", out, one.kept);
  }

  std::string operator()(const HistoryNeed& one) const {
    const char* const lost = one.is_canceled ? "it is canceled" : "it cannot catch up";
    return with_outcome(text("{} needs revision {}, {} the history begins at {}.", on_.watcher_name,
                             one.needed, one.needed < one.compacted ? "but" : "and", one.compacted),
                        on_.held ? "this round serves it" : lost);
  }

  std::string operator()(const CatchUpState& one) const {
    return with_outcome(text("{} needs revision {} next, and the store is at {}.", on_.watcher_name,
                             one.needed, one.store),
                        on_.held ? "it is synced" : "it is unsynced, and must catch up");
  }

  std::string operator()(const CatchUpScan& one) const {
    const std::string span = one.first == one.last
                                 ? text("revision {}", one.first)
                                 : text("revisions {} to {}", one.first, one.last);
    return text(
        "The catch-up reads every record of {}, and keeps those of the watched keys. So {} {}.",
        span,
        one.watchers == 1
            ? on_.watcher_name + " is owed"
            : text("{} and {} are owed", on_.watcher_name, counted(one.watchers - 1, "other")),
        counted(one.events, "event"));
  }

  std::string operator()(const RangeLookupCount& one) const {
    const std::string count = text(
        "The lookup of {} visits {} of {}, and finds {}.", narration::shown_key(one.key),
        one.visited, counted(one.ranges, "range"), count_text(one.matches, "match", "matches"));
    if (!one.pruned) return count;
    return text("{} At {}, the max is not beyond the key, so it turns back.", count,
                narration::cut(range_label(*one.pruned), narration::kMaxLabelCharacters));
  }

 private:
  std::string with_outcome(const std::string& numbers, const std::string& outcome) const {
    return on_.is_rule_off ? text("{} Yet {}, because a safety rule is off.", numbers, outcome)
                           : text("{} So {}.", numbers, outcome);
  }

  const Comparison& on_;
  std::string member_;
};

}  // namespace

std::string describe_comparison(const Comparison& comparison) {
  return std::visit(ComparisonDescriber(comparison), comparison.detail);
}

}  // namespace orrery::scene
