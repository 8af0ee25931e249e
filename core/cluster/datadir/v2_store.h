// Reads and writes the JSON form of the v2 store, which etcd 3.4 embeds in its .snap files and restores its
// membership from. The format is {"Root":NODE,"CurrentIndex":n,"CurrentVersion":2}, where a NODE has Path,
// CreatedIndex, ModifiedIndex, ExpireTime, Value and Children. Members are under /0/members/<hex
// id>/{attributes,raftAttributes}, removed ones are /0/removed_members/<hex id>, the cluster version is in /0/version,
// and users' v2 keys are under /1.
//   differs: Orrery's v2 store JSON omits etcd's WatcherHub and Stats fields; etcd loads it anyway.
//   from: etcd server/etcdserver/api/v2store (store.go Save, Recovery; node.go), membership/store.go
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "datadir/member_identity.h"
#include "proto/rpc/rpc.h"

namespace orrery::datadir {

// Encodes the v2 store that a Raft snapshot carries. `version` is the cluster version, such as "3.4.0", or empty if it
// is undecided.
std::string encode_v2_store(const std::vector<MemberInfo>& members, std::string_view version,
                            const std::vector<NodeId>& removed = {});
// Returns the members in an encoded v2 store. Fails if the text is not one.
Result<std::vector<MemberInfo>> read_v2_members(BytesView json);
// Returns the IDs of its removed members, which can never be used again.
Result<std::vector<NodeId>> read_v2_removed_ids(BytesView json);

// Encodes the value of /0/members/ID/attributes, omitting empty fields: {"name":"n1","clientURLs":["http://..."]}.
std::string encode_attributes(const rpc::MemberAttributes& attributes);
// Decodes a member's name and client URLs. Fails with Corrupt if the JSON has another form.
Result<rpc::MemberAttributes> decode_attributes(std::string_view json);

}  // namespace orrery::datadir
