#include "script/console/show/service_terms.h"

#include <algorithm>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "datadir/member_identity.h"
#include "script/console/show/world_terms.h"
#include "sim/world.h"

namespace orrery::script {
namespace {

// A listed member may never have started, or may be a zombie whose ID no member has any more.
std::string listed_name(const sim::World& world, const rpc::Member& listed) {
  std::uint32_t no = world.number_of(listed.id);
  if (no == 0 && !listed.peer_urls.empty()) no = server::number_of_url(listed.peer_urls.front());
  return no == 0 ? text("{:x}", listed.id.value()) : member_text(no);
}

Value listed_members(const sim::World& world, const server::Membership& list, bool only_learners) {
  std::vector<std::string> names;
  for (const auto& [id, listed] : list.members()) {
    if (listed.is_learner || !only_learners) names.push_back(listed_name(world, listed));
  }
  return sorted_list(std::move(names));
}

Value raft_learners(const sim::World& world, const server::VolatileState& memory) {
  std::vector<std::string> names;
  for (const NodeId id : memory.raft.cluster().members()) {
    if (!memory.raft.cluster().is_learner(id)) continue;
    const rpc::Member* listed = memory.membership.find(id);
    rpc::Member unlisted;
    unlisted.id = id;
    names.push_back(listed_name(world, listed == nullptr ? unlisted : *listed));
  }
  return sorted_list(std::move(names));
}

Value stored_members(const sim::World& world, const backend::Backend& store) {
  std::vector<std::string> names;
  store.range(backend::View::Batch, backend::Bucket::Members, "", "", 0,
              [&](BytesView key, BytesView value) {
                const auto stored = datadir::parse_member(value);
                names.push_back(stored ? listed_name(world, *stored) : std::string(key));
              });
  return sorted_list(std::move(names));
}

Value alarm_list(const std::vector<rpc::AlarmMember>& alarms) {
  std::vector<std::string> names;
  for (const rpc::AlarmMember& one : alarms) {
    const std::string name = one.alarm == rpc::AlarmType::Corrupt ? "CORRUPT" : "NOSPACE";
    if (std::ranges::count(names, name) == 0) names.push_back(name);
  }
  return sorted_list(std::move(names));
}

Value lease_list(const lease::Lessor& lessor) {
  std::vector<std::string> ids;
  for (const auto& [id, unused] : lessor.leases()) ids.push_back(lease_id_text(id));
  return sorted_list(std::move(ids));
}

Result<Value> time_to_live(const sim::World& world, const server::Member& member,
                           const Value& argument) {
  const auto id = lease_id_in(argument);
  if (!id) return fail(id.error());
  const lease::Lessor& lessor = member.running().lessor;
  if (!lessor.is_primary()) {
    return fail(Errc::InvalidState,
                text("n{} is not the leader, and only the leader counts down leases", member.no()));
  }
  if (lessor.find(*id) == nullptr) return Value(std::int64_t{-1});
  return Value(lessor.time_to_live(*id, world.clock_of(member.no())));
}

Value is_permitted(const auth::AuthStore& store, bool writes, const std::vector<Value>& arguments) {
  const auth::AuthInfo user{get<std::string>(arguments[1].held), store.revision()};
  const auto& key = get<std::string>(arguments[2].held);
  return Value(
      (writes ? store.may_write(user, key, {}) : store.may_read(user, key, {})).has_value());
}

// Equal permissions give equal lists, however they are divided among grants and roles.
Value permitted_ranges(const auth::AuthStore& store, bool writes, const std::string& user) {
  std::vector<Interval> merged;
  if (!store.enabled() || store.has_role(user, std::string(auth::kRoot))) {
    merged.emplace_back();
  } else if (const auth::Permissions* granted = store.cache().find(user)) {
    for (const auto& entry : writes ? granted->writable : granted->readable) {
      if (merged.empty() || (!merged.back().end.empty() && merged.back().end < entry.range.begin)) {
        merged.push_back(entry.range);
      } else if (end_less_or_equal(merged.back().end, entry.range.end)) {
        merged.back().end = entry.range.end;
      }
    }
  }
  std::vector<Value> out;
  out.reserve(merged.size());
  for (const Interval& one : merged)
    out.emplace_back(text("[{}, {})", one.begin.view(), one.end.view()));
  return Value(std::move(out));
}

Result<Value> store_contents(const server::VolatileState& memory) {
  rpc::RangeRequest all;
  all.key = all.range_end = Blob(BytesView("\0", 1));
  const auto found = memory.store.range(memory.backend, all);
  if (!found) return fail(Errc::InvalidState, found.error().detail);
  std::vector<Value> out;
  for (const mvccpb::KeyValue& one : found->kvs) {
    const std::string lease = one.lease == LeaseId(0) ? "" : " lease " + lease_id_text(one.lease);
    out.emplace_back(text("{}={}{}", one.key.view(), one.value.view(), lease));
  }
  return Value(std::move(out));
}

}  // namespace

std::optional<Result<Value>> service_term(const sim::World& world, std::string_view name,
                                          const server::Member& member,
                                          const std::vector<Value>& arguments) {
  const server::VolatileState& memory = member.running();
  if (name == "learners") return raft_learners(world, memory);
  if (name == "member_list") return listed_members(world, memory.membership, false);
  if (name == "listed_learners") return listed_members(world, memory.membership, true);
  if (name == "stored_members") return stored_members(world, memory.backend);
  if (name == "cluster_version") return Value(memory.membership.version());
  if (name == "leases") return lease_list(memory.lessor);
  if (name == "ttl") return time_to_live(world, member, arguments[1]);
  if (name == "can_read") return is_permitted(memory.auth, false, arguments);
  if (name == "can_write") return is_permitted(memory.auth, true, arguments);
  if (name == "readable" || name == "writable")
    return permitted_ranges(memory.auth, name == "writable", get<std::string>(arguments[1].held));
  if (name == "contents") return store_contents(memory);
  if (name == "alarms") return alarm_list(memory.alarms.list(rpc::AlarmType::None));
  if (name == "db_size") return Value(static_cast<std::int64_t>(memory.backend.size()));
  if (name == "db_size_in_use")
    return Value(static_cast<std::int64_t>(memory.backend.size_in_use()));
  return std::nullopt;
}

Value sorted_list(std::vector<std::string> items) {
  std::ranges::sort(items);
  return Value(std::vector<Value>(items.begin(), items.end()));
}

std::string lease_id_text(LeaseId id) {
  return text("{:016x}", id.value());
}

Result<LeaseId> lease_id_in(const Value& argument) {
  const auto& digits = get<std::string>(argument.held);
  const auto id = whole_number<std::int64_t>(digits, 16);
  if (id) return LeaseId(*id);
  return fail(Errc::InvalidArgument,
              text("expected a lease ID in hexadecimal, found {}", excerpt(digits)));
}

}  // namespace orrery::script
