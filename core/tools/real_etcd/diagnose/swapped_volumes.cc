#include "real_etcd/diagnose/swapped_volumes.h"

#include <algorithm>
#include <map>
#include <string_view>

#include "base/text.h"
#include "datadir/entry_payload.h"
#include "datadir/paths.h"
#include "proto/codec.h"
#include "real_etcd/diagnose/member_list.h"
#include "real_etcd/diagnose/misplaced_files.h"
#include "wal/log_reader.h"

namespace orrery::diagnose {
namespace {

using NamesById = std::map<NodeId, std::string>;

void follow_names(const raftpb::Entry& entry, NamesById& out) {
  if (entry.type == raftpb::EntryType::ConfChange) {
    const auto change = raftpb::decode<raftpb::ConfChange>(entry.data);
    if (!change) return;
    if (change->type == raftpb::ConfChangeType::UpdateNode) {
      out.erase(change->node_id);  // it was moved on purpose
    } else if (const auto info = datadir::parse_member(change->context);
               info && !info->name.empty()) {
      out.try_emplace(change->node_id, info->name);
    }
    return;
  }
  const auto payload = datadir::decode_payload(entry.data.view());
  if (!payload) return;
  const auto* published =
      get_if<rpc::ClusterMemberAttrSetRequest>(get_if<rpc::ClusterRequest>(&payload->request));
  if (published != nullptr) out.try_emplace(published->member_id, published->attributes.name);
}

// Returns the name that each member first had at its present peer URL. It publishes its --name at every start.
NamesById first_names(const DirectoryScan& one) {
  constexpr std::size_t kLargestAttributes = 1000;
  NamesById out;
  for (wal::LogReader log(one.disk, datadir::kWalDir); log.next_segment();) {
    while (const wal::Located* const at = log.next()) {
      const walpb::Record& record = at->record;
      if (record.type != walpb::RecordType::Entry || record.data.size() > kLargestAttributes)
        continue;
      if (const auto entry = raftpb::decode<raftpb::Entry>(record.data)) follow_names(*entry, out);
    }
  }
  return out;
}

// Returns nothing for the local host, which every member may advertise.
std::string host_in(const std::vector<std::string>& urls) {
  for (std::string_view url : urls) {
    url.remove_prefix(url.rfind('/') + 1);
    url = url.substr(0, url.rfind(':'));
    if (url != "localhost" && url != "127.0.0.1" && url != "[::1]") return std::string(url);
  }
  return {};
}

class SwapFinder {
 public:
  explicit SwapFinder(std::span<const DirectoryScan> members)
      : members_(members), list_(member_list(members, everyone(members))) {
    if (list_.size() < 2) return;
    names_ = first_names(*std::ranges::max_element(members, {}, [](const DirectoryScan& one) {
      return std::pair(one.log.last, one.log.entries.size());
    }));
    for (const datadir::MemberInfo& info : list_) names_.try_emplace(info.id, info.name);
  }

  std::vector<SwappedVolume> find() const {
    if (list_.size() < 2) return {};
    std::vector<SwappedVolume> out = find_by_paths();
    return out.empty() ? find_by_attributes() : out;
  }

 private:
  template <class Fits>
  NodeId only_member(const Fits& fits) const {
    return std::ranges::count_if(list_, fits) == 1 ? std::ranges::find_if(list_, fits)->id
                                                   : NodeId(0);
  }

  // The innermost folder that names a member counts, as in "backup/10.0.0.2/var/lib/etcd".
  NodeId owner_of(std::string_view path) const {
    while (true) {
      const NodeId out = only_member([&](const datadir::MemberInfo& info) {
        return is_named_after(path, names_.at(info.id)) ||
               is_named_after(path, host_in(info.peer_urls));
      });
      const std::size_t slash = path.rfind('/');
      if (out != NodeId(0) || slash == std::string_view::npos) return out;
      path = path.substr(0, slash);
    }
  }

  // Returns the member with whose flags this one last ran, or 0.
  NodeId last_ran_as(const datadir::MemberInfo& own) const {
    const std::string host = host_in(own.client_urls);
    const auto has_host = [&](const datadir::MemberInfo& info) {
      return host_in(info.client_urls) == host;
    };
    // Members behind a load balancer all advertise its address.
    if (!host.empty() && !std::ranges::all_of(list_, has_host)) {
      const NodeId out = only_member(
          [&](const datadir::MemberInfo& info) { return host_in(info.peer_urls) == host; });
      if (out != NodeId(0)) return out;
    }
    return only_member([&](const datadir::MemberInfo& info) {
      return !own.name.empty() && names_.at(info.id) == own.name;
    });
  }

  SwappedVolume describe(std::size_t member, std::string_view relation, NodeId other) const {
    const DirectoryScan& one = members_[member];
    const auto urls_of = [&](NodeId id) {
      return joined(member_info(members_, id).peer_urls, ",");
    };
    return {member, text("{} has the log of the member at {}, but {} the member at {}.",
                         one.path_or_name(), urls_of(one.identity.node), relation, urls_of(other))};
  }

  std::vector<SwappedVolume> find_by_paths() const {
    std::vector<SwappedVolume> out;
    std::vector<NodeId> misnamed;
    std::vector<NodeId> owners;
    for (const std::size_t member : everyone(members_)) {
      const NodeId owner = owner_of(members_[member].path);
      if (owner == NodeId(0) || owner == members_[member].identity.node) continue;
      out.push_back(describe(member, "is named after", owner));
      misnamed.push_back(members_[member].identity.node);
      owners.push_back(owner);
    }
    // Copies may simply be numbered from 1 where the members are numbered from 0.
    if (!std::ranges::is_permutation(misnamed, owners)) out.clear();
    return out;
  }

  std::vector<SwappedVolume> find_by_attributes() const {
    std::vector<SwappedVolume> out;
    for (const std::size_t member : everyone(members_)) {
      const NodeId id = members_[member].identity.node;
      // A directory that is named after its own member has been put back.
      if (owner_of(members_[member].path) == id) continue;
      const NodeId other = last_ran_as(member_info(members_, id));
      const auto displaced_it = [&](const datadir::MemberInfo& info) {
        return info.id != id && last_ran_as(info) == id;
      };
      if (std::ranges::count(list_, id, &datadir::MemberInfo::id) == 0) continue;
      if (other != NodeId(0) && other != id) {
        out.push_back(describe(member, "last ran with the flags of", other));
      } else if (const NodeId by = only_member(displaced_it); by != NodeId(0)) {
        // At the wrong address, a member may never get far enough to publish.
        out.push_back(describe(member, "its flags were last used by", by));
      }
    }
    return out;
  }

  std::span<const DirectoryScan> members_;
  MemberList list_;
  NamesById names_;  // has every member of the list
};

}  // namespace

std::vector<SwappedVolume> swapped_volumes(std::span<const DirectoryScan> members) {
  return SwapFinder(members).find();
}

}  // namespace orrery::diagnose
