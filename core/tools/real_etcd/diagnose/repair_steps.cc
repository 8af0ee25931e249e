#include "real_etcd/diagnose/repair_steps.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "base/strings/shell_quote.h"
#include "base/text.h"
#include "datadir/paths.h"

namespace orrery::diagnose {
namespace {

// Quotes the data directory for a shell, without a trailing "/" or "/member", because callers append suffixes to it.
std::string folder_word(std::string_view path) {
  while (path.size() > 1 && path.ends_with('/')) path.remove_suffix(1);
  if (path.size() > 7 && path.ends_with("/member")) path.remove_suffix(7);
  return shell_word(path);
}

std::string peer_urls_word(const datadir::MemberInfo& info) {
  return shell_word(joined(info.peer_urls, ","));
}

}  // namespace

std::vector<std::string> folders_of(const DirectoryScan& one) {
  std::vector<std::string> out{folder_word(one.path_or_name())};
  if (!one.log_path.empty()) out.push_back(folder_word(one.log_path));
  return out;
}

RepairSteps::RepairSteps(std::span<const DirectoryScan> members, MemberList list)
    : members_(members), list_(std::move(list)) {}

datadir::MemberInfo RepairSteps::info_of(std::size_t member) const {
  datadir::MemberInfo out = member_info(members_, members_[member].identity.node);
  if (out.name.empty()) out.name = "NAME";
  if (has_invalid_peer_url(out)) out.peer_urls = last_valid_peer_urls(members_, out.id);
  if (out.peer_urls.empty()) out.peer_urls = {"PEER_URL"};
  return out;
}

std::string RepairSteps::etcdctl() const {
  return "etcdctl --endpoints=" + shell_word(endpoint_.empty() ? "ENDPOINT" : endpoint_);
}

std::string RepairSteps::initial_cluster() const {
  std::vector<std::string> pairs;
  for (const datadir::MemberInfo& info : list_) {
    // A member that has never started has no name, and etcd compares only the URLs.
    const std::string name = info.name.empty() ? text("{:x}", info.id.value()) : info.name;
    for (const std::string& url : info.peer_urls) pairs.push_back(text("{}={}", name, url));
  }
  std::ranges::sort(pairs);
  return "--initial-cluster=" + shell_word(joined(pairs, ","));
}

void RepairSteps::comment(const std::string& text) {
  lines_.push_back("# " + text);
}

void RepairSteps::record(RepairAction::Kind kind, std::size_t member) {
  actions_.push_back({.kind = kind, .member = member, .info = info_of(member)});
}

void RepairSteps::start_one(std::size_t member, const std::string& flags) {
  const datadir::MemberInfo info = info_of(member);
  if (endpoint_.empty() && !info.client_urls.empty() && !info.is_learner) {
    endpoint_ = info.client_urls.front();
  }
  lines_.push_back(text("start {} as before{}{}", shell_word(info.name),
                        flags.empty() ? "" : ", but with ", flags));
}

void RepairSteps::start(const Which& which) {
  for (const std::size_t member : which) {
    start_one(member, "");
    record(RepairAction::Kind::Start, member);
  }
  const bool are_all_here = std::ranges::all_of(list_, [&](const datadir::MemberInfo& info) {
    return std::ranges::any_of(
        members_, [&](const DirectoryScan& one) { return one.identity.node == info.id; });
  });
  if (!are_all_here) comment("also start the members whose directories you have not opened");
}

void RepairSteps::move_aside(std::size_t member) {
  for (const std::string& folder : folders_of(members_[member])) {
    lines_.push_back(text("mv -T {0} {0}.old", folder));
  }
}

void RepairSteps::move_aside(std::size_t member, const std::vector<std::string>& paths) {
  const std::string folder = folders_of(members_[member]).front();
  for (const std::string& path : paths) {
    lines_.push_back(text("mv -T {0}/{1} {0}/{1}.old", folder, shell_word(path)));
    actions_.push_back({.kind = RepairAction::Kind::MoveAside, .member = member, .path = path});
  }
}

void RepairSteps::repair_store(const StoreRepair& repair) {
  move_aside(repair.member, repair.in_the_way);
  if (!repair.donor) return;
  const DirectoryScan& from = members_[*repair.donor];
  const std::string folder = folders_of(members_[repair.member]).front();
  lines_.push_back(text("mkdir -p {0}/{1} && cp -a {2}/{3} {0}/{4}", folder, datadir::kSnapDir,
                        folders_of(from).front(), from.store.path, datadir::kDbPath));
  actions_.push_back(
      {.kind = RepairAction::Kind::CopyStore, .member = repair.member, .source = *repair.donor});
}

void RepairSteps::remove(NodeId id) {
  lines_.push_back(text("{} member remove {:x}", etcdctl(), id.value()));
  std::erase_if(list_, [&](const datadir::MemberInfo& info) { return info.id == id; });
  actions_.push_back({.kind = RepairAction::Kind::Remove});
  actions_.back().info.id = id;
}

void RepairSteps::replace(const Which& which) {
  for (const std::size_t member : which) remove(members_[member].identity.node);
  add(which);
}

void RepairSteps::add(const Which& which) {
  if (which.empty()) return;
  for (const datadir::MemberInfo& absent : unstarted_voters(members_, list_)) {
    comment("etcd adds no member while this one, which has never started, is listed");
    remove(absent.id);
  }
  for (const std::size_t member : which) {
    const datadir::MemberInfo info = info_of(member);
    move_aside(member);
    if (!std::exchange(has_warned_, true)) {
      comment("etcd refuses `member add` as \"unhealthy cluster\" for 5 seconds after a start");
    }
    lines_.push_back(text("{} member add {} --peer-urls={}{}", etcdctl(), shell_word(info.name),
                          peer_urls_word(info), info.is_learner ? " --learner" : ""));
    list_.push_back(info);
    // The list that the member was first started with may be outdated, and etcd rejects any difference.
    start_one(member, "--initial-cluster-state=existing " + initial_cluster());
    record(RepairAction::Kind::Add, member);
  }
}

bool RepairSteps::has_successor(std::size_t member) const {
  const datadir::MemberInfo former = info_of(member);
  const MemberList unstarted = unstarted_voters(members_, list_);  // add() removes these
  return std::ranges::any_of(list_, [&](const datadir::MemberInfo& info) {
    return !is_among(unstarted, info) && info.id != former.id &&
           (info.name == former.name || info.peer_urls == former.peer_urls);
  });
}

void RepairSteps::restore(const Which& which, const std::string& file,
                          const std::optional<RebuildSource>& source) {
  const Index reach = source ? source->reach : Index(0);
  const bool has_etcdutl = std::ranges::none_of(
      members_, [](const DirectoryScan& one) { return one.store.version.starts_with("3.4"); });
  list_.clear();
  for (const std::size_t member : which) {
    list_.push_back(info_of(member));
    move_aside(member);
  }
  for (const std::size_t member : which) {
    const datadir::MemberInfo info = info_of(member);
    const std::vector<std::string> folders = folders_of(members_[member]);
    // A new token gives new IDs, so that a directory of the old cluster cannot join by mistake.
    lines_.push_back(
        text("{} snapshot restore {} --name={} --data-dir={}{} --initial-advertise-peer-urls={} {} "
             "--initial-cluster-token=rebuilt-{:x}-{}",
             has_etcdutl ? "etcdutl" : "etcdctl", file, shell_word(info.name), folders.front(),
             folders.size() > 1 ? " --wal-dir=" + folders.back() : "", peer_urls_word(info),
             initial_cluster(), members_[which.front()].identity.node.value(), reach.value()));
    record(source ? RepairAction::Kind::Restore : RepairAction::Kind::RestoreUnknown, member);
    actions_.back().source = source ? source->member : 0;
    actions_.back().cluster = list_;
  }
  for (const std::size_t member : which) {
    start_one(member, "");
    record(RepairAction::Kind::Start, member);
  }
}

void RepairSteps::replay(const RebuildSource& source) {
  move_aside(source.member, source.in_the_way);
  const bool has_peers = list_.size() > 1;
  start_one(source.member, has_peers ? "--force-new-cluster   # this one time only" : "");
  record(has_peers ? RepairAction::Kind::ForceNewCluster : RepairAction::Kind::Start,
         source.member);
  list_ = {info_of(source.member)};
}

void RepairSteps::rebuild(const Which& which, const std::optional<RebuildSource>& source) {
  if (source && source->replays_log) {
    replay(*source);
    return add(without(which, {source->member}));
  }
  Which learners = which;
  std::erase_if(learners, [&](std::size_t member) { return !info_of(member).is_learner; });
  if (learners.size() == which.size()) learners.clear();
  const Which voters = without(which, learners);
  if (!source) {
    restore(voters, "SNAPSHOT", source);
  } else {
    const DirectoryScan& from = members_[source->member];
    const char* const moved = is_among(voters, source->member) ? ".old" : "";
    restore(voters,
            text("{}{}/{} --skip-hash-check", folders_of(from).front(), moved, from.store.path),
            source);
  }
  add(learners);
}

}  // namespace orrery::diagnose
