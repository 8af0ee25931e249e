#include "tools/diagnose/repair_advice.h"

#include <algorithm>
#include <utility>

#include "base/strings/shell_quote.h"
#include "base/text.h"

namespace orrery::diagnose {
namespace {

// Without a slash at its end: other names are made from it.
std::string path_of(const DirectoryScan& one) {
  std::string_view path = one.path_or_name();
  while (path.size() > 1 && path.ends_with('/')) path.remove_suffix(1);
  return shell_word(path);
}

class Adviser {
 public:
  Adviser(std::span<const DirectoryScan> members, const AgreementGroups& agreement_groups,
          const std::vector<Suspect>& suspects)
      : members_(members), agreement_groups_(agreement_groups), suspects_(suspects) {
    for (const Suspect& one : suspects) {
      if (!is_among(out_, one.who)) out_.push_back(one.who);
    }
    for (std::size_t i = 0; i < members.size(); ++i) {
      if (!is_among(out_, i)) rest_.push_back(i);
    }
  }

  Advice advise() {
    if (!suspects_.empty() && suspects_.front().was_removed) return leave_out(suspects_.front());
    const Which* const largest = largest_side();
    if (!suspects_.empty() && voters({}) == 1) return go_back();
    if (!suspects_.empty()) return has_majority(rest_) ? replace_suspects() : look_further();
    if (largest == nullptr || agreement_groups_.sides.size() < 2) return {};
    if (!agreement_groups_.differ_in_keys) return repair_records(*largest);
    return has_majority(*largest) ? go_on_with(*largest) : keep_all();
  }

 private:
  const Which* largest_side() const {
    const auto found = std::ranges::max_element(agreement_groups_.sides, {}, &Which::size);
    return found == agreement_groups_.sides.end() ? nullptr : &*found;
  }

  Which all_but(const Which& side) const {
    Which others;
    for (const Which& one : agreement_groups_.sides) {
      if (&one != &side) others.insert(others.end(), one.begin(), one.end());
    }
    return others;
  }

  // How many have a vote, as these know it; none = as any of them does.
  std::size_t voters(const Which& side) const {
    std::size_t out = 0;
    for (std::size_t i = 0; i < members_.size(); ++i) {
      if (!side.empty() && !is_among(side, i)) continue;
      const auto& known = members_[i].identity.members;
      const auto count = std::ranges::count(known, false, &datadir::MemberInfo::is_learner);
      out = std::max(out, static_cast<std::size_t>(count));
    }
    return std::max(out, members_.size());
  }

  bool has_majority(const Which& side) const { return side.size() > voters(side) / 2; }

  const datadir::MemberInfo* known(std::size_t who) const {
    for (const DirectoryScan& one : members_) {
      for (const datadir::MemberInfo& info : one.identity.members) {
        if (info.id == members_[who].identity.node) return &info;
      }
    }
    return nullptr;
  }

  std::string endpoint_of(const Which& side) const {
    const datadir::MemberInfo* const info = known(side.front());
    return info == nullptr || info->client_urls.empty() ? "ENDPOINT" : info->client_urls.front();
  }

  // Every piece of advice begins with keeping the directories.
  Advice begin_with(std::string what) const {
    Advice out = keep_copies_of(members_);
    out.what = std::move(what);
    return out;
  }

  void add_again(Advice& out, std::size_t who, const Which& side) const {
    const datadir::MemberInfo* const info = known(who);
    const std::string name = info == nullptr || info->name.empty() ? "NAME" : info->name;
    const std::string url =
        info == nullptr || info->peer_urls.empty() ? "URL" : joined(info->peer_urls, ",");
    out.commands.push_back(text("mv -T {0} {0}.old", path_of(members_[who])));
    out.commands.push_back(text("etcdctl --endpoints={} member add {} --peer-urls={}",
                                endpoint_of(side), shell_word(name), shell_word(url)));
    out.commands.push_back(
        text("start {} as before, but with --initial-cluster-state=existing", shell_word(name)));
  }

  void replace(Advice& out, std::size_t who, const Which& side) const {
    out.commands.push_back(text("etcdctl --endpoints={} member remove {:x}", endpoint_of(side),
                                members_[who].identity.node.value()));
    add_again(out, who, side);
  }

  Advice replace_suspects() const {
    Advice out = begin_with(text("Replace {0}. First start {1} without {0}.",
                                 names_of(members_, out_), names_of(members_, rest_)));
    for (const std::size_t who : out_) replace(out, who, rest_);
    for (const Suspect& one : suspects_) {
      out.rests_on +=
          text("{}{}: {}", out.rests_on.empty() ? "" : "; ", members_[one.who].name, one.why);
    }
    out.rests_on += text(". {} have the same data and are a majority.", names_of(members_, rest_));
    const std::string& wrong_if = suspects_.front().wrong_if;
    out.wrong_if = !wrong_if.empty() ? wrong_if
                                     : "these are copies that were damaged in transit, and the "
                                       "member's own directory is intact: compare their checksums.";
    return out;
  }

  Advice look_further() const {
    Advice out =
        begin_with(text("Do not remove a member yet. Open the other members' directories too: only "
                        "{} of {} are known to be intact, which is not a majority.",
                        rest_.size(), voters(rest_)));
    out.rests_on = "if the cluster loses another member now, it can no longer accept writes.";
    out.wrong_if =
        "the members that you have not opened are running and agree: `orrery monitor --once` "
        "checks that.";
    return out;
  }

  Advice go_back() const {
    Advice out = begin_with(
        "No other member can supply the data: restore from the last snapshot, or from this "
        "member's store alone if that is intact.");
    out.rests_on = "the cluster had only this member.";
    out.wrong_if = "there were other members: open their directories too.";
    return out;
  }

  Advice leave_out(const Suspect& suspect) const {
    const std::string& name = members_[suspect.who].name;
    Advice out =
        begin_with(text("Leave {} out: etcd would reject it with this directory. To bring it back, "
                        "add it again as a new member.",
                        name));
    add_again(out, suspect.who, rest_);
    out.rests_on = text("{} {}.", name, suspect.why);
    out.wrong_if = text(
        "the directories of {} were copied before the member was added back; `etcdctl member list` "
        "shows the current members.",
        names_of(members_, rest_));
    return out;
  }

  // The others' writes were confirmed, too.
  Advice go_on_with(const Which& side) const {
    const Which others = all_but(side);
    const bool is_in_logs = agreement_groups_.parting.entry != Index(0);
    Advice out = begin_with(
        text("{} can keep running: they are a majority and have the same data. Leave {} stopped, "
             "review the keys that differ with their owners, and copy the keys that only {} has to "
             "the running cluster. Only then run the commands below.",
             names_of(members_, side), names_of(members_, others), names_of(members_, others)));
    out.commands.emplace_back("# after the keys that differ have been reviewed:");
    for (const std::size_t who : others) replace(out, who, side);
    out.rests_on = text(
        "this advice relies only on which group of members is larger{}.",
        is_in_logs ? text(". Both groups committed their conflicting entries, so one of {} must "
                          "have lost entries that it had acknowledged, and nothing shows a fault "
                          "in {}. Check the members' disks, and where their directories came from",
                          names_of(members_, side), names_of(members_, others))
                   : "; no log shows which store is right");
    out.wrong_if = text(
        "{} got their data from one faulty copy, or {} has data that must not be lost: in that "
        "case, rebuild the cluster from the minority's data directory.",
        names_of(members_, side), names_of(members_, others));
    return out;
  }

  // The keys agree, so replacing a member loses none of them.
  Advice repair_records(const Which& side) const {
    const Which others = all_but(side);
    if (!has_majority(side)) {
      Advice out = begin_with(
          "Find out which version of these records is the intended one, and open the other "
          "members' directories too, if there are any. Then replace the members that have another "
          "version, one at a time.");
      out.rests_on = "the keys agree, and no majority is known to have the same records.";
      out.wrong_if = "a directory was copied while its member was running: copy it again.";
      return out;
    }
    Advice out =
        begin_with(text("Check that {} have the intended records, and then replace {}. All members "
                        "have the same keys, so no key will be lost.",
                        names_of(members_, side), names_of(members_, others)));
    for (const std::size_t who : others) replace(out, who, side);
    out.rests_on = text(
        "this advice relies only on the fact that {} have the same records and are a majority.",
        names_of(members_, side));
    out.wrong_if = text(
        "the records of {} are the intended ones: in that case, recreate those records with "
        "etcdctl after the replacement.",
        names_of(members_, others));
    return out;
  }

  Advice keep_all() const {
    std::string names;
    for (const Which& side : agreement_groups_.sides) {
      names += (names.empty() ? "" : " or ") + members_[side.front()].name;
    }
    const bool are_all_here = members_.size() >= voters({});
    Advice out = begin_with(text(
        "Keep all copies, and do not start them together. These directories do not show whether {} "
        "is right: ask the owners of the keys that differ{}. Then start the chosen one, with "
        "--force-new-cluster if necessary, and add the others again, with empty directories.",
        names, are_all_here ? "" : ", and open the other members' directories, too"));
    out.rests_on =
        "each group of members has data that the others lack, and no group is a majority.";
    out.wrong_if = are_all_here ? "one of the copies was only a test, and no client has used it."
                                : "another member's directory agrees with one of the copies.";
    return out;
  }

  std::span<const DirectoryScan> members_;
  const AgreementGroups& agreement_groups_;  // not state: for one piece of advice
  const std::vector<Suspect>& suspects_;     // not state: for one piece of advice
  Which out_;
  Which rest_;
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
  for (const DirectoryScan& one : members) all += (all.empty() ? "" : " ") + path_of(one);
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
  out += text("  This advice is wrong if {}\n", advice.wrong_if);
  return out + text("  To undo it: {}\n", advice.undo);
}

}  // namespace orrery::diagnose
