#include "real_etcd/diagnose/misplaced_files.h"

#include <algorithm>
#include <cctype>
#include <string_view>
#include <utility>

#include "base/text.h"
#include "real_etcd/diagnose/member_list.h"

namespace orrery::diagnose {
namespace {

bool store_knows(const StoreScan& store, NodeId id) {
  return is_among(store.members, id) || is_among(store.removed, id);
}

bool store_knows_any(const StoreScan& store, const MemberList& list) {
  return std::ranges::any_of(
      list, [&](const datadir::MemberInfo& info) { return store_knows(store, info.id); });
}

constexpr std::string_view kV2BackupMember = "etcdctl-v2-backup";

// `backup` drops the membership from the log. Up to 3.4 it draws two consecutive IDs, and 3.5 stores a placeholder.
// from: etcd 3.5 etcdutl/etcdutl/backup_command.go
bool is_v2_backup(const DirectoryScan& one) {
  const datadir::Identity& own = one.identity;
  if (std::ranges::count(own.members, own.node, &datadir::MemberInfo::id) > 0) return false;
  const auto is_placeholder = [](const datadir::MemberInfo& info) {
    return info.name == kV2BackupMember;
  };
  return own.cluster == own.node.value() + 1 || std::ranges::any_of(own.members, is_placeholder) ||
         std::ranges::any_of(members_without_log(one), is_placeholder);
}

class MisplacementFinder {
 public:
  explicit MisplacementFinder(std::span<DirectoryScan> members) : members_(members) {
    for (const std::size_t member : everyone(members)) {
      const DirectoryScan& one = members[member];
      if (one.stranger.empty() && !mixes_clusters(one) && !is_v2_backup(one))
        whole_.push_back(member);
    }
  }

  std::vector<Misplacement> find() {
    for (const std::size_t member : without(everyone(members_), whole_)) take_apart(member);
    for (DirectoryScan& one : members_) {
      if (!has_short_log(one)) continue;
      // The store knows of later membership changes.
      if (MemberList list = members_without_log(one); !list.empty())
        one.identity.members = std::move(list);
    }
    const Which with_log = without(everyone(members_), logless_);
    list_ = member_list(members_, with_log.empty() ? logless_ : with_log);
    if (!with_log.empty()) cluster_ = members_[with_log.front()].identity.cluster;
    for (const std::size_t member : logless_) identify_by_path(member);
    for (const std::size_t member : with_log) check_copy(member);
    identify_the_rest();
    return std::move(out_);
  }

 private:
  void take_apart(std::size_t member) {
    DirectoryScan& one = members_[member];
    if (is_v2_backup(one)) return report_v2_backup(member);
    if (!one.stranger.empty()) return drop_log(member);
    const auto shares_log = [&](std::size_t i) {
      return members_[i].identity.cluster == one.identity.cluster;
    };
    const auto shares_store = [&](std::size_t i) {
      return store_knows_any(one.store, members_[i].identity.members);
    };
    if (std::ranges::any_of(whole_, shares_log)) return report_foreign_store(member);
    if (std::ranges::any_of(whole_, shares_store)) return report_foreign_log(member);
    out_.push_back({.member = member,
                    .summary = text("{}'s log and store belong to different clusters", one.name),
                    .why = text("{} etcd would act as that member, with the other cluster's keys.",
                                describe_mismatch(one))});
    one.store = {};
  }

  static std::string describe_mismatch(const DirectoryScan& one) {
    return text(
        "The log belongs to member {:x} of cluster {:x}, but {}'s store has no record of that "
        "member or cluster.",
        one.identity.node.value(), one.identity.cluster, one.name);
  }

  void report_v2_backup(std::size_t member) {
    DirectoryScan& one = members_[member];
    const bool has_keys = one.store.revision > 1;
    out_.push_back(
        {.member = member,
         .summary = text("{} was written by the v2 command `etcdctl backup`", one.name),
         .why = text("That command drops the member list, so etcd serves from this directory only "
                     "after --force-new-cluster. {}",
                     has_keys ? "It has the v3 keys (--with-v3)."
                              : "It has no v3 keys, which only --with-v3 copies."),
         .evidence = "it is a v2 backup",
         .caveat = "you need its v2 keys: then start a copy of it with --force-new-cluster.",
         .may_be_simulated = true});
    drop_log(member);
    one.identity.members.clear();
    one.store.members.clear();
    if (!has_keys || !whole_.empty()) one.store = {};
  }

  void report_foreign_store(std::size_t member) {
    DirectoryScan& one = members_[member];
    out_.push_back(
        {.member = member,
         .summary = text("{}'s store belongs to another cluster", one.name),
         .why = text("{} The member would serve the other cluster's keys.", describe_mismatch(one)),
         .evidence = "its store belongs to another cluster",
         .caveat = "its own store still exists: put that back, and open it again."});
    one.store = {};
  }

  void report_foreign_log(std::size_t member) {
    const DirectoryScan& one = members_[member];
    out_.push_back({.member = member,
                    .summary = text("{}'s log belongs to another cluster", one.name),
                    .why = text("{} Do not start this member: it would act as a member of that "
                                "cluster, with this cluster's keys. If its own log still exists "
                                "(--wal-dir), put that back.",
                                describe_mismatch(one)),
                    .evidence = "its log belongs to another cluster",
                    .caveat = "its own log still exists: with that log it can start normally."});
    drop_log(member);
  }

  void drop_log(std::size_t member) {
    DirectoryScan& one = members_[member];
    one.log = {};
    one.former.clear();
    one.identity = {.node = NodeId(0), .cluster = 0, .members = members_without_log(one)};
    logless_.push_back(member);
  }

  // Returns the only current member, or else former member, that the directory is named after, or 0.
  NodeId named_by_path(const DirectoryScan& one) const {
    const auto only_in = [&](const MemberList& list) {
      const auto is_it = [&](const datadir::MemberInfo& info) {
        return is_named_after(one.path, info.name);
      };
      return std::ranges::count_if(list, is_it) == 1 ? std::ranges::find_if(list, is_it)->id
                                                     : NodeId(0);
    };
    NodeId out = only_in(list_);
    // A copy that has run in another member's place has published that member's name.
    if (out == NodeId(0)) out = only_in(without_directory());
    for (const DirectoryScan& other : members_) {
      if (out == NodeId(0)) out = only_in(other.former);
    }
    return out;
  }

  Which directories_of(NodeId id) const {
    Which out = everyone(members_);
    std::erase_if(out, [&](std::size_t member) { return members_[member].identity.node != id; });
    return out;
  }

  MemberList without_directory() const {
    MemberList out = list_;
    std::erase_if(
        out, [&](const datadir::MemberInfo& info) { return !directories_of(info.id).empty(); });
    return out;
  }

  void identify_by_path(std::size_t member) {
    DirectoryScan& one = members_[member];
    if (!one.store.members.empty() && !store_knows_any(one.store, list_)) {
      one.store = {};  // of another cluster
      one.identity.members.clear();
    }
    one.identity.cluster = cluster_;
    one.identity.node = named_by_path(one);
  }

  // Of two directories of one member, the copy is the one that is named after a member that has no directory.
  void check_copy(std::size_t member) {
    DirectoryScan& one = members_[member];
    const Which twins = directories_of(one.identity.node);
    const NodeId owner = named_by_path(one);
    if (twins.size() < 2 || owner == NodeId(0) || !directories_of(owner).empty()) return;
    const std::string name = member_info(members_, owner).name;
    out_.push_back(
        {.member = member,
         .summary = names_of(members_, twins) + " are the same member",
         .why = text("{} is named after {}, but its log belongs to member {:x}. etcd would run a "
                     "second copy of that member, which can lose acknowledged entries.",
                     one.path, name, one.identity.node.value()),
         .evidence = "its log belongs to another member",
         .caveat = text("{} is only a copy, and {} still has its own directory: open that "
                        "instead.",
                        one.path, name)});
    drop_log(member);
    one.identity.cluster = cluster_;
    one.identity.node = owner;
  }

  void identify_the_rest() {
    for (const std::size_t member : logless_) {
      NodeId& id = members_[member].identity.node;
      if (directories_of(id).size() > 1) id = NodeId(0);
    }
    const MemberList missing = without_directory();
    const Which unknown = directories_of(NodeId(0));
    if (unknown.size() != 1 || missing.size() != 1) return;
    // A directory that is named after a member that is here is only a copy of it.
    DirectoryScan& one = members_[unknown.front()];
    if (named_by_path(one) == NodeId(0)) one.identity.node = missing.front().id;
  }

  std::span<DirectoryScan> members_;
  Which whole_;    // their log and store belong together
  Which logless_;  // their log is missing, unreadable or another's
  MemberList list_;
  std::uint64_t cluster_ = 0;
  std::vector<Misplacement> out_;
};

}  // namespace

bool mixes_clusters(const DirectoryScan& one) {
  if (!one.stranger.empty() || one.store.members.empty()) return false;
  // etcdctl 3.4 restores a snapshot with a new log, and leaves the old cluster's members in the store.
  if (one.log.last_term == Term(1) && one.log.last == one.store.applied) return false;
  const auto is_known = [&](NodeId id) { return store_knows(one.store, id); };
  return !is_known(one.identity.node) && std::ranges::none_of(one.log.members, is_known);
}

std::vector<Misplacement> set_aside_misplaced(std::span<DirectoryScan> members) {
  return MisplacementFinder(members).find();
}

bool is_named_after(std::string_view path, const std::string& name) {
  while (path.ends_with('/')) path.remove_suffix(1);
  if (path.ends_with("/member")) path.remove_suffix(7);
  path.remove_prefix(path.rfind('/') + 1);
  const std::size_t at = name.empty() ? std::string_view::npos : path.find(name);
  const auto is_in_word = [&](std::size_t i) {
    return i < path.size() && std::isalnum(static_cast<unsigned char>(path[i])) != 0;
  };
  return at != std::string_view::npos && !is_in_word(at - 1) && !is_in_word(at + name.size());
}

Advice mixed_files_advice(std::span<const DirectoryScan> members, std::size_t member) {
  Advice out = keep_copies_of(members);
  out.what = text(
      "Find out whether member/wal or member/snap of {} is the wrong one, and put the right one "
      "back. If that is lost, move the wrong one aside and open the directory again.",
      members[member].path_or_name());
  out.rests_on = "no other directory here shares a member with the log or the store.";
  out.caveat = "etcd ran with --wal-dir, and you have opened another cluster's WAL folder.";
  return out;
}

}  // namespace orrery::diagnose
