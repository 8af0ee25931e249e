#include "analysis/diagnose/repair_advice.h"

#include <algorithm>
#include <utility>

#include "analysis/diagnose/dropped_data.h"
#include "analysis/diagnose/member_list.h"
#include "analysis/diagnose/rebuild_source.h"
#include "analysis/diagnose/repair_steps.h"
#include "base/text.h"

namespace orrery::diagnose {
namespace {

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
    if (faulty_.empty()) return leave_out();
    if (has_majority(intact_)) return replace_faulty();
    return are_all_here() ? rebuild() : look_further();
  }

 private:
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

  // Ends the repair with the optional return of the removed members.
  void finish(RepairSteps& steps, Advice& out) const {
    Which returning = removed_;
    std::erase_if(returning, [&](std::size_t member) { return steps.has_successor(member); });
    if (!returning.empty()) {
      steps.comment(text("only to bring {} back:", names_of(members_, returning)));
      steps.add(returning);
    }
    out.commands.insert(out.commands.end(), steps.lines().begin(), steps.lines().end());
  }

  // Replaces every current member that is not `kept`.
  void keep_only(const Which& kept, const std::string& condition, Advice& out) const {
    RepairSteps steps(members_, member_list(members_, kept));
    steps.start(kept);
    if (!condition.empty()) steps.comment(condition);
    steps.replace(without(current_, kept));
    finish(steps, out);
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

  Advice replace_faulty() const {
    Advice out = begin_with(text("Replace {0}. First start {1} without {0}.",
                                 names_of(members_, faulty_), names_of(members_, intact_)));
    for (const std::size_t member : faulty_) {
      const auto is_on_its_side = [&](const Which& side) { return is_among(side, member); };
      const auto side = std::ranges::find_if(agreement_groups_.sides, is_on_its_side);
      if (side == agreement_groups_.sides.end() || without(*side, intact_) != *side) continue;
      out.what += text(" This drops what only {}'s store has, which remains in its .kept copy.",
                       members_[member].name);
    }
    keep_only(intact_, "", out);
    out.rests_on =
        text("{} {} {}.", evidence(), names_of(members_, intact_),
             intact_.size() == 1 ? "is a majority" : "have the same data and are a majority");
    out.caveat = disproof();
    return out;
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

  Advice rebuild() const {
    const V2Data v2 = v2_data_in(members_, current_);
    const auto source = rebuild_source(members_, current_, suspects_, !v2.empty());
    const MemberList list = member_list(members_, current_);
    Advice out = begin_with(describe_rebuild(source));
    if (!v2.empty()) {
      out.what += source && source->replays_log
                      ? " Unlike `snapshot restore`, this keeps the data of the v2 API."
                      : " " + describe_dropped(v2);
    }
    out.what += describe_unopened_learners(list);
    RepairSteps steps(members_, list);
    steps.rebuild(current_, source);
    finish(steps, out);
    if (list.empty()) {
      out.what =
          "If the cluster has other members, open their directories too. Otherwise: " + out.what;
      out.rests_on = evidence() + " Nothing here lists the cluster's members.";
      out.caveat = "the cluster has other members.";
      return out;
    }
    out.rests_on = text("{} {}", evidence(),
                        list.size() == 1 ? "The cluster has only this member."
                                         : "The intact members are not a majority.");
    out.caveat = disproof();
    return out;
  }

  Advice start_added() const {
    Advice out = are_all_here() ? rebuild() : look_further();
    out.what =
        "Start the added member at its peer URL, with --initial-cluster-state=existing. If you "
        "cannot: " +
        out.what;
    out.rests_on =
        "a member publishes its name when it first joins, and no directory here has that name.";
    out.caveat = "the added member has started since: then open its directory too.";
    return out;
  }

  Advice leave_out() const {
    const bool is_one = removed_.size() == 1;
    Advice out = begin_with(
        text("Leave {} out: etcd rejects the directory of a removed member. To bring {} back, add "
             "{} again as {}.",
             names_of(members_, removed_), is_one ? "it" : "them", is_one ? "it" : "them",
             is_one ? "a new member" : "new members"));
    keep_only(intact_, "", out);
    out.rests_on = evidence();
    out.caveat = text(
        "the directories of {} were copied before the member was added back; `etcdctl member list` "
        "shows the current members.",
        names_of(members_, intact_));
    return out;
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
    return opposed_to(largest).empty() ? replace_faulty() : go_on_with(largest);
  }

  // Returns the intact members that contradict this side.
  Which opposed_to(const Which& side) const {
    Which out;
    for (const Which& one : sides_) out.insert(out.end(), one.begin(), one.end());
    return without(without(out, side), faulty_);
  }

  // Advises continuing with `side`. The other members acknowledged writes too, so their keys must be reviewed first.
  Advice go_on_with(const Which& side) const {
    const Which others = opposed_to(side);
    const bool is_in_logs = agreement_groups_.parting.entry != Index(0);
    Advice out = begin_with(
        text("{} can keep running: they are a majority and have the same data. Leave {} stopped, "
             "review the keys that differ with their owners, and copy the keys that only {} has to "
             "the running cluster. Only then replace it.",
             names_of(members_, side), names_of(members_, others), names_of(members_, others)));
    keep_only(without(intact_, others), "after the keys that differ have been reviewed:", out);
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
    return out;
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
    if (others.empty()) return replace_faulty();
    Advice out =
        begin_with(text("Check that {} have the intended records, and then replace {}. All members "
                        "have the same keys, so no key will be lost.",
                        names_of(members_, side), names_of(members_, others)));
    keep_only(without(intact_, others), "", out);
    out.rests_on = text(
        "this advice relies only on the fact that {} have the same records and are a majority.",
        names_of(members_, side));
    out.caveat = text(
        "the records of {} are the intended ones: in that case, recreate those records with "
        "etcdctl after the replacement.",
        names_of(members_, others));
    return out;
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
