#include "real_etcd/diagnose/repair_advice.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/strings/plural.h"
#include "base/text.h"
#include "real_etcd/diagnose/dropped_data.h"
#include "real_etcd/diagnose/member_list.h"
#include "real_etcd/diagnose/rebuild_source.h"
#include "real_etcd/diagnose/repair_steps.h"

namespace orrery::diagnose {
namespace {

constexpr Index kEveryEntry(UINT64_MAX);

// A piece of advice, with the result of trying its steps.
struct TriedAdvice {
  Advice advice;
  RepairOutcome outcome = {};

  bool fails() const { return outcome.verdict == RepairOutcome::Verdict::Fails; }
};

class Adviser {
 public:
  Adviser(std::span<const DirectoryScan> members, const AgreementGroups& agreement_groups,
          const std::vector<Suspect>& suspects)
      : members_(members), agreement_groups_(agreement_groups), suspects_(suspects) {
    Which faulty;
    for (const Suspect& one : suspects) {
      if (one.was_removed) removed_.push_back(one.member);
      if (one.has_divergent_store) faulty.push_back(one.member);
    }
    current_ = without(everyone(members), removed_);
    for (const std::size_t member : current_) {
      const bool is_suspect =
          std::ranges::find(suspects, member, &Suspect::member) != suspects.end();
      (is_suspect ? faulty_ : intact_).push_back(member);
    }
    for (const Which& side : agreement_groups.sides) {
      Which left = without(without(side, removed_), faulty);
      if (!left.empty()) sides_.push_back(std::move(left));
    }
  }

  Advice advise() const {
    if (suspects_.empty() && sides_.size() < 2) {
      return needs_unstarted_voters(members_, current_) ? start_added() : Advice();
    }
    if (current_.empty()) return leave_out_all();
    if (!unidentified().empty() && members_.size() > 1) return identify();
    if (sides_.size() > 1) return choose_side();
    if (!faulty_.empty() && !has_majority(intact_))
      return are_all_here() ? rebuild() : look_further();
    const TriedAdvice usual = faulty_.empty() ? leave_out() : replace_faulty();
    if (!usual.fails() || !are_all_here()) return conclude(usual);
    return rebuild(text("The intact members alone do not suffice: on a simulated copy, {}.",
                        usual.outcome.detail));
  }

 private:
  // Says what the trial has shown, and withdraws steps that have failed.
  Advice conclude(TriedAdvice tried) const {
    const std::string& detail = tried.outcome.detail;
    if (!tried.fails()) {
      const bool works = tried.outcome.verdict == RepairOutcome::Verdict::Works;
      tried.advice.rests_on += works ? text(" After these steps on a simulated copy, {}.", detail)
                                     : text(" These steps could not be tried: {}.", detail);
      return std::move(tried.advice);
    }
    Advice out = begin_with(
        "Keep all copies, and do not remove a member yet. Open the other members' directories too, "
        "if there are any. Otherwise restore your newest snapshot on every member.");
    out.rests_on =
        text("{} The usual repair fails on a simulated copy: {}.", tried.advice.rests_on, detail);
    out.caveat = std::move(tried.advice.caveat);
    return out;
  }

  Which unidentified() const {
    Which out = faulty_;
    std::erase_if(out,
                  [&](std::size_t member) { return members_[member].identity.node != NodeId(0); });
    return out;
  }

  // How many have a vote, as these know it. A member that was forced into a new cluster counts only itself.
  std::size_t voters(const Which& side) const {
    const Which& queried = side.empty() ? current_ : side;
    return std::max(voter_count(members_, queried),
                    voters_among(members_, current_, member_list(members_, queried)));
  }

  bool has_majority(const Which& side) const {
    return voters_among(members_, side, member_list(members_, side)) > voters(side) / 2;
  }

  bool are_all_here() const {
    const MemberList list = member_list(members_, current_);
    return voters_among(members_, current_, list) + unstarted_voters(members_, list).size() >=
           voters(current_);
  }

  // Every piece of advice begins with keeping the directories.
  Advice begin_with(std::string what) const {
    Advice out = keep_copies_of(members_);
    out.what = std::move(what);
    return out;
  }

  // Ends the repair with the optional return of the removed members, tries it, and names the committed entries up to
  // `up_to` that it loses. Without a trial, the repaired cluster is expected to have the entries of `expected`.
  TriedAdvice finish(RepairSteps& steps, Advice out, const LogScan& expected,
                     Index up_to = kEveryEntry) const {
    Which returning = removed_;
    std::erase_if(returning, [&](std::size_t member) { return steps.has_successor(member); });
    if (!returning.empty()) {
      steps.comment(text("only to bring {} back:", names_of(members_, returning)));
      steps.add(returning);
    }
    out.commands.insert(out.commands.end(), steps.lines().begin(), steps.lines().end());
    RepairOutcome outcome = try_repair(members_, steps.actions());
    const bool works = outcome.verdict == RepairOutcome::Verdict::Works;
    out.what += describe_lost_commits(members_, works ? outcome.history : expected, up_to);
    return {.advice = std::move(out), .outcome = std::move(outcome)};
  }

  // The entries of the member that these would elect (section 5.4.1).
  LogScan history_of(const Which& which) const {
    const DirectoryScan& newest = members_[std::ranges::max(which, {}, [&](std::size_t member) {
      return std::pair(members_[member].log.last_term, last_held(members_[member]));
    })];
    return log_up_to(newest, last_held(newest));
  }

  // Replaces every current member that is not `kept`.
  TriedAdvice keep_only(const Which& kept, const std::string& condition, Advice out) const {
    RepairSteps steps(members_, member_list(members_, kept));
    steps.start(kept);
    if (!condition.empty()) steps.comment(condition);
    steps.replace(without(current_, kept));
    return finish(steps, std::move(out), history_of(kept));
  }

  std::string evidence() const {
    std::vector<std::string> out;
    out.reserve(suspects_.size());
    for (const Suspect& one : suspects_) {
      out.push_back(text("{}: {}", members_[one.member].name, one.why));
    }
    return joined(out, "; ") + ".";
  }

  std::string disproof() const {
    for (const Suspect& one : suspects_) {
      if (!one.was_removed && !one.caveat.empty()) return one.caveat;
    }
    return "these are copies that were damaged in transit, and the member's own directory is "
           "intact: compare their checksums.";
  }

  TriedAdvice replace_faulty() const {
    Advice out = begin_with(text("Replace {0}. First start {1} without {0}.",
                                 names_of(members_, faulty_), names_of(members_, intact_)));
    for (const std::size_t member : faulty_) {
      const auto is_on_its_side = [&](const Which& side) { return is_among(side, member); };
      const auto side = std::ranges::find_if(agreement_groups_.sides, is_on_its_side);
      if (side == agreement_groups_.sides.end() || without(*side, intact_) != *side) continue;
      out.what += text(" This drops what only {}'s store has, which remains in its .kept copy.",
                       members_[member].name);
    }
    out.rests_on =
        text("{} {} {}.", evidence(), names_of(members_, intact_),
             intact_.size() == 1 ? "is a majority" : "have the same data and are a majority");
    out.caveat = disproof();
    return keep_only(intact_, "", std::move(out));
  }

  Advice identify() const {
    const std::string names = names_of(members_, unidentified());
    Advice out = begin_with(
        text("Do not remove a member yet: it is not known to which member {} belongs. Open all "
             "members' directories, each named after its member, as in infra0.etcd.",
             names));
    out.rests_on = evidence();
    out.caveat = text("{} is only a copy: then open the other directories without it.", names);
    return out;
  }

  Advice look_further() const {
    Advice out =
        begin_with(text("Do not remove a member yet. Open the other members' directories too: only "
                        "{} of {} are known to be intact, which is not a majority.",
                        intact_.size(), voters(current_)));
    out.rests_on = "if the cluster loses another member now, it can no longer accept writes.";
    out.caveat =
        "the members that you have not opened are running and agree: `orrery monitor --once` "
        "checks that.";
    return out;
  }

  std::string describe_rebuild(const std::optional<RebuildSource>& source) const {
    if (!source) {
      return "Restore your newest snapshot (SNAPSHOT below). No store or log here is usable, so "
             "the writes since that snapshot are lost.";
    }
    return text("Rebuild the cluster from {}'s {}, which has the entries up to {}. {}",
                members_[source->member].name, source->replays_log ? "log" : "store",
                source->reach.value(), describe_entries_after(members_, current_, source->reach));
  }

  // are_all_here() counts only voters.
  std::string describe_unopened_learners(const MemberList& list) const {
    std::string out;
    for (const datadir::MemberInfo& info : list) {
      const auto is_it = [&](const DirectoryScan& one) { return one.identity.node == info.id; };
      if (!info.is_learner || std::ranges::any_of(members_, is_it)) continue;
      out += text(" The learner {:x}, which you have not opened, must be added again.",
                  info.id.value());
    }
    return out;
  }

  // Keeps the cluster, if the faulty members that need only a new store complete a majority.
  std::optional<TriedAdvice> repair_stores(Index reach_of_rebuild) const {
    const std::vector<StoreRepair> repairs = store_repairs(members_, faulty_, intact_);
    Which repaired;
    for (const StoreRepair& one : repairs) repaired.push_back(one.member);
    const Which kept = without(current_, without(faulty_, repaired));
    if (repaired.empty() || !has_majority(kept) ||
        !has_requests_after(members_, kept, reach_of_rebuild)) {
      return std::nullopt;
    }
    const LogScan history = history_of(kept);
    Advice out = begin_with(text(
        "Give {} {}, and start {} together. {} intact, so this keeps the entries up to {}, which "
        "may have been acknowledged. A rebuild with --force-new-cluster or `snapshot restore` "
        "would "
        "not.",
        names_of(members_, repaired), plural(repaired.size(), "a new store", "new stores"),
        names_of(members_, kept), plural(kept.size(), "Its log is", "Their logs are"),
        history.last.value()));
    out.rests_on = evidence();
    out.caveat = disproof();
    RepairSteps steps(members_, member_list(members_, kept));
    for (const StoreRepair& one : repairs) steps.repair_store(one);
    steps.start(kept);
    steps.replace(without(current_, kept));
    return finish(steps, std::move(out), history);
  }

  // Takes the first way that does not fail on a simulated copy.
  Advice rebuild(const std::string& reason = "The intact members are not a majority.") const {
    const V2Data v2 = v2_data_in(members_, current_);
    std::optional<RebuildSource> source;
    std::optional<TriedAdvice> rebuilt;
    for (const RebuildSource& one : rebuild_sources(members_, current_, suspects_, !v2.empty())) {
      if (!can_start_from(members_, one, current_)) continue;
      TriedAdvice tried = rebuild_from(one, v2, reason);
      if (tried.fails()) continue;
      source = one;
      rebuilt = std::move(tried);
      break;
    }
    auto repaired = repair_stores(source ? source->reach : Index(0));
    if (repaired && !repaired->fails()) return conclude(*std::move(repaired));
    return conclude(rebuilt ? *std::move(rebuilt) : rebuild_from(std::nullopt, v2, reason));
  }

  TriedAdvice rebuild_from(const std::optional<RebuildSource>& source, const V2Data& v2,
                           const std::string& reason) const {
    const MemberList list = member_list(members_, current_);
    Advice out = begin_with(describe_rebuild(source));
    if (!v2.empty()) {
      out.what += source && source->replays_log
                      ? " Unlike `snapshot restore`, this keeps the data of the v2 API."
                      : " " + describe_dropped(v2);
    }
    out.what += describe_unopened_learners(list);
    if (list.empty()) {
      out.what =
          "If the cluster has other members, open their directories too. Otherwise: " + out.what;
      out.rests_on = evidence() + " Nothing here lists the cluster's members.";
      out.caveat = "the cluster has other members.";
    } else {
      out.rests_on = list.size() == 1 ? "The cluster has only this member." : reason;
      if (!suspects_.empty()) out.rests_on.insert(0, evidence() + " ");
      out.caveat = disproof();
    }
    RepairSteps steps(members_, list);
    steps.rebuild(current_, source);
    // describe_rebuild() has named the entries beyond the source.
    if (!source) return finish(steps, std::move(out), {}, Index(0));
    return finish(steps, std::move(out), log_up_to(members_[source->member], source->reach),
                  source->reach);
  }

  Advice start_added() const {
    const std::string reason =
        "a member publishes its name when it first joins, and no directory here has that name.";
    Advice out = are_all_here() ? rebuild(reason) : look_further();
    out.what =
        "Start the added member at its peer URL, with --initial-cluster-state=existing. If you "
        "cannot: " +
        out.what;
    if (!are_all_here()) out.rests_on = reason;
    out.caveat = "the added member has started since: then open its directory too.";
    return out;
  }

  TriedAdvice leave_out() const {
    const bool is_one = removed_.size() == 1;
    Advice out = begin_with(
        text("Leave {} out: etcd rejects the directory of a removed member. To bring {} back, add "
             "{} again as {}.",
             names_of(members_, removed_), is_one ? "it" : "them", is_one ? "it" : "them",
             is_one ? "a new member" : "new members"));
    out.rests_on = evidence();
    out.caveat = text(
        "the directories of {} were copied before the member was added back; `etcdctl member list` "
        "shows the current members.",
        names_of(members_, intact_));
    return keep_only(intact_, "", std::move(out));
  }

  Advice leave_out_all() const {
    Advice out = begin_with(
        text("Leave {} out: etcd rejects the directory of a removed member. For the steps that "
             "bring a member back, open the current members' directories too.",
             names_of(members_, removed_)));
    out.rests_on = evidence();
    out.caveat = "no other member is left: then restore a snapshot, or this member's store.";
    return out;
  }

  Advice choose_side() const {
    Which largest;
    for (const Which& side : sides_) {
      Which intact = without(side, faulty_);
      if (intact.size() > largest.size()) largest = std::move(intact);
    }
    std::ranges::sort(largest);
    if (!agreement_groups_.differ_in_keys) return repair_records(largest);
    if (!has_majority(largest)) return keep_all();
    const TriedAdvice tried = opposed_to(largest).empty() ? replace_faulty() : go_on_with(largest);
    return tried.fails() ? keep_all() : conclude(tried);
  }

  // Returns the intact members that contradict this side.
  Which opposed_to(const Which& side) const {
    Which out;
    for (const Which& one : sides_) out.insert(out.end(), one.begin(), one.end());
    return without(without(out, side), faulty_);
  }

  // Advises continuing with `side`. The other members acknowledged writes too, so their keys must be reviewed first.
  TriedAdvice go_on_with(const Which& side) const {
    const Which others = opposed_to(side);
    const bool is_in_logs = agreement_groups_.parting.entry != Index(0);
    Advice out = begin_with(
        text("{} can keep running: they are a majority and have the same data. Leave {} stopped, "
             "review the keys that differ with their owners, and copy the keys that only {} has to "
             "the running cluster. Only then replace it.",
             names_of(members_, side), names_of(members_, others), names_of(members_, others)));
    const bool is_forced = std::ranges::any_of(
        others, [&](std::size_t member) { return members_[member].log.forced != Index(0); });
    if (is_forced) {
      out.what += text(" If {} runs, {} exit as removed members.", names_of(members_, others),
                       names_of(members_, side));
    }
    std::string doubt;
    if (!is_forced) {
      doubt = is_in_logs
                  ? text(
                        ". Both groups committed their conflicting entries, so one of {} must "
                        "have lost entries that it had acknowledged, and nothing shows a fault "
                        "in {}. Check the members' disks, and where their directories came from",
                        names_of(members_, side), names_of(members_, others))
                  : "; no log shows which store is right";
    }
    out.rests_on = text("this advice relies only on which group of members is larger{}.", doubt);
    out.caveat = text(
        "{} got their data from one faulty copy, or {} has data that must not be lost: in that "
        "case, rebuild the cluster from the minority's data directory.",
        names_of(members_, side), names_of(members_, others));
    return keep_only(without(intact_, others),
                     "after the keys that differ have been reviewed:", std::move(out));
  }

  // The keys agree, so replacing a member loses none of them.
  Advice repair_records(const Which& side) const {
    const Which others = opposed_to(side);
    if (!has_majority(side)) {
      Advice out = begin_with(
          "Find out which version of these records is the intended one, and open the other "
          "members' directories too, if there are any. Then replace the members that have another "
          "version, one at a time.");
      out.rests_on = "the keys agree, and no majority is known to have the same records.";
      out.caveat = "a directory was copied while its member was running: copy it again.";
      return out;
    }
    if (others.empty()) return conclude(replace_faulty());
    Advice out =
        begin_with(text("Check that {} have the intended records, and then replace {}. All members "
                        "have the same keys, so no key will be lost.",
                        names_of(members_, side), names_of(members_, others)));
    out.rests_on = text(
        "this advice relies only on the fact that {} have the same records and are a majority.",
        names_of(members_, side));
    out.caveat = text(
        "the records of {} are the intended ones: in that case, recreate those records with "
        "etcdctl after the replacement.",
        names_of(members_, others));
    return conclude(keep_only(without(intact_, others), "", std::move(out)));
  }

  Advice keep_all() const {
    std::string names;
    for (const Which& side : sides_) {
      names += (names.empty() ? "" : " or ") + members_[side.front()].name;
    }
    const bool is_complete = std::ranges::all_of(
        sides_, [&](const Which& side) { return voters(side) <= current_.size(); });
    Advice out = begin_with(text(
        "Keep all copies, and do not start them together. These directories do not show whether {} "
        "is right: ask the owners of the keys that differ{}. Then start the chosen one, with "
        "--force-new-cluster if necessary, and add the others again, with empty directories.",
        names, is_complete ? "" : ", and open the other members' directories, too"));
    out.rests_on = "the groups of members have different data, and no group is a majority.";
    out.caveat = is_complete ? "one of the copies was only a test, and no client has used it."
                             : "another member's directory agrees with one of the copies.";
    return out;
  }

  std::span<const DirectoryScan> members_;
  const AgreementGroups& agreement_groups_;  // not state: for one piece of advice
  const std::vector<Suspect>& suspects_;     // not state: for one piece of advice
  Which removed_;
  Which current_;  // all others, which are either faulty or intact
  Which faulty_;
  Which intact_;
  std::vector<Which>
      sides_;  // without the removed members, and the stores that are known to be wrong
};

}  // namespace

std::string names_of(std::span<const DirectoryScan> members, const Which& which) {
  Which sorted = which;
  std::ranges::sort(sorted);
  std::string out;
  for (std::size_t i = 0; i < sorted.size(); ++i) {
    if (i > 0) out += i + 1 == sorted.size() ? " and " : ", ";
    out += members[sorted[i]].name;
  }
  return out;
}

Advice keep_copies_of(std::span<const DirectoryScan> members) {
  std::string all;
  for (const DirectoryScan& one : members) {
    all += (all.empty() ? "" : " ") + joined(folders_of(one), " ");
  }
  Advice out;
  out.commands = {text(
      R"(for d in {}; do [ -e "$d.kept" ] || cp -a "$d" "$d.kept"; done   # with all members stopped)",
      all)};
  out.undo = text(
      "for d in {}; do [ ! -e \"$d\" ] || mv -T \"$d\" \"$d.undone\" && cp -a \"$d.kept\" \"$d\"; "
      "done   # with all members stopped",
      all);
  return out;
}

Advice advice_of(std::span<const DirectoryScan> members, const AgreementGroups& agreement_groups,
                 const std::vector<Suspect>& suspects) {
  return Adviser(members, agreement_groups, suspects).advise();
}

std::string to_text(const Advice& advice) {
  if (advice.what.empty()) return {};
  std::string out = text("What to do: {}\n", advice.what);
  for (const std::string& command : advice.commands) out += text("    {}\n", command);
  out += text("  Evidence: {}\n", advice.rests_on);
  out += text("  This advice is wrong if {}\n", advice.caveat);
  return out + text("  To undo it: {}\n", advice.undo);
}

}  // namespace orrery::diagnose
