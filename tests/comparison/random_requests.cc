// Chooses a run's requests, valid and invalid ones. Two draws are never arguments of one call or operands of one
// operator, since compilers differ in the order in which they evaluate those.
#include <algorithm>

#include "base/text.h"
#include "tests/comparison/random_schedule.h"

namespace orrery::comparison {

Blob RandomSchedule::key() {
  return one_in(80) ? Blob() : Blob(std::string(1, static_cast<char>('a' + below(keys_))));
}

Blob RandomSchedule::range_end() {
  if (one_in(2)) return {};
  if (one_in(4)) return Blob(std::string(1, '\0'));
  return one_in(2) ? Blob("z") : key();
}

LeaseId RandomSchedule::lease() {
  return LeaseId(between(1, 4));
}

std::int64_t RandomSchedule::revision(const sim::World& world) {
  const server::Member& member = world.member(some_member(world));
  const std::int64_t now = member.up() ? member.running().store.current_revision() : 1;
  return one_in(2) ? now + between(-2, 2) : between(-1, now);
}

client::Login RandomSchedule::login() {
  if (auth_steps_ < 7 || one_in(15)) return {};
  return {.name = one_in(2) ? "root" : "u0", .password = one_in(30) ? "wrong" : "secret"};
}

rpc::PutRequest RandomSchedule::put() {
  rpc::PutRequest out{key(),
                      Blob(text("v{}", below(4))),
                      one_in(4) ? lease() : LeaseId(),
                      one_in(4),
                      one_in(20),
                      one_in(20)};
  if (one_in(25)) out.value = Blob(std::string(3000, 'x'));
  if (out.ignore_value && !one_in(4)) out.value = {};
  return out;
}

rpc::RangeRequest RandomSchedule::range(const sim::World& world) {
  rpc::RangeRequest out{key(), range_end(), one_in(3) ? between(1, 3) : 0,
                        one_in(3) ? revision(world) : 0};
  out.serializable = one_in(3);
  if (one_in(2)) return out;
  out.sort_order = any_enumerator<rpc::SortOrder>(3);
  out.sort_target = any_enumerator<rpc::SortTarget>(5);
  out.keys_only = one_in(3);
  out.count_only = one_in(5);
  for (std::int64_t* bound : {&out.min_mod_revision, &out.max_mod_revision,
                              &out.min_create_revision, &out.max_create_revision}) {
    if (one_in(6)) *bound = revision(world);
  }
  return out;
}

rpc::TxnRequest RandomSchedule::txn(const sim::World& world, int depth) {
  rpc::TxnRequest out;
  for (std::uint64_t left = below(3); left > 0; --left) {
    out.compare.push_back({any_enumerator<rpc::CompareResult>(4),
                           any_enumerator<rpc::CompareTarget>(5), key(), between(0, 3), Blob("v1"),
                           one_in(3) ? range_end() : Blob()});
  }
  const bool only_reads = one_in(5);
  for (std::vector<rpc::RequestOp>* branch : {&out.success, &out.failure}) {
    for (std::uint64_t left = below(4); left > 0; --left) {
      const std::uint64_t roll = only_reads ? 0 : below(8);
      rpc::RequestOp& op = branch->emplace_back();
      if (roll < 2) op.request = range(world);
      if (roll >= 2 && roll < 5) op.request = put();
      if (roll >= 5)
        op.request = rpc::DeleteRangeRequest{key(), one_in(3) ? range_end() : Blob(), one_in(2)};
      if (roll == 7 && depth < 2) op.request = txn(world, depth + 1);
    }
  }
  return out;
}

rpc::LeaseRequest RandomSchedule::lease_request() {
  const std::uint64_t roll = below(12);
  if (roll < 4)
    return rpc::LeaseGrantRequest{any_of<std::int64_t>({1, 2, 3, 5, 60, 60, INT64_MAX}), lease()};
  if (roll < 8) return rpc::LeaseKeepAliveRequest{lease()};
  if (roll < 10) return rpc::LeaseTimeToLiveRequest{lease(), one_in(2)};
  if (roll == 10) return rpc::LeaseRevokeRequest{lease()};
  return one_in(2) ? rpc::LeaseRequest(rpc::LeaseLeasesRequest{})
                   : rpc::LeaseGrantRequest{2, LeaseId()};
}

rpc::AuthRequest RandomSchedule::auth_request() {
  const auto user = any_of<std::string>({"u0", "u0", "u0", "u1", "u1", "root", ""});
  const auto role = any_of<std::string>({"r0", "r0", "r0", "r1", "r1", "root", ""});
  const rpc::Permission permission{any_enumerator<rpc::PermissionType>(3), key(), range_end()};
  switch (below(22)) {
    case 0: return rpc::AuthEnableRequest{};
    case 1: return rpc::AuthDisableRequest{};
    case 2: return rpc::AuthStatusRequest{};
    case 3: return rpc::AuthenticateRequest{user, "secret"};
    case 4: return rpc::AuthUserAddRequest{user, "secret", std::nullopt, ""};
    case 5: return rpc::AuthUserAddRequest{user, "", rpc::UserAddOptions{.no_password = true}, ""};
    case 6: return rpc::AuthUserGetRequest{user};
    case 7: return rpc::AuthUserListRequest{};
    case 8: return rpc::AuthUserDeleteRequest{user};
    case 9: return rpc::AuthUserChangePasswordRequest{user, "secret", ""};
    case 10:
    case 11: return rpc::AuthUserGrantRoleRequest{user, role};
    case 12: return rpc::AuthUserRevokeRoleRequest{user, role};
    case 13: return rpc::AuthRoleAddRequest{role};
    case 14: return rpc::AuthRoleGetRequest{role};
    case 15: return rpc::AuthRoleListRequest{};
    case 16: return rpc::AuthRoleDeleteRequest{role};
    case 17:
    case 18:
      return rpc::AuthRoleRevokePermissionRequest{role, permission.key, permission.range_end};
    default: return rpc::AuthRoleGrantPermissionRequest{role, permission};
  }
}

rpc::MaintenanceRequest RandomSchedule::maintenance_request(const sim::World& world) {
  const NodeId member = world.member(some_member(world)).id();
  switch (below(12)) {
    case 0:
      return rpc::AlarmRequest{any_enumerator<rpc::AlarmAction>(3), member,
                               any_enumerator<rpc::AlarmType>(3)};
    case 1: return rpc::StatusRequest{};
    case 2: return rpc::HashRequest{};
    case 3:
    case 4: return rpc::HashKVRequest{revision(world)};
    case 5: return rpc::SnapshotRequest{};
    case 6:
      return rpc::DowngradeRequest{any_enumerator<rpc::DowngradeAction>(3),
                                   any_of<std::string>({"3.4", "3.5", "3.6"})};
    case 7:
    case 8: return rpc::DefragmentRequest{};
    default: return rpc::MoveLeaderRequest{member};
  }
}

void RandomSchedule::plan_call(const sim::World& world, rpc::Request request) {
  client::BeginCall call{.line = "call",
                         .via = one_in(3) ? 0 : some_member(world),
                         .request = std::move(request),
                         .login = login()};
  if (one_in(2)) choose_options(world, call);
  planned_.emplace_back(sim::Submit{some_client(), std::move(call)});
}

// The user root, and u0, who may read and write the first keys.
void RandomSchedule::plan_auth_set_up(const sim::World& world) {
  const std::vector<rpc::AuthRequest> steps{
      rpc::AuthUserAddRequest{"root", "secret", std::nullopt, ""},
      rpc::AuthUserAddRequest{"u0", "secret", std::nullopt, ""},
      rpc::AuthRoleAddRequest{"r0"},
      rpc::AuthUserGrantRoleRequest{"root", "root"},
      rpc::AuthRoleGrantPermissionRequest{
          "r0", rpc::Permission{rpc::PermissionType::ReadWrite, Blob("a"), Blob("d")}},
      rpc::AuthUserGrantRoleRequest{"u0", "r0"},
      rpc::AuthEnableRequest{}};
  plan_call(world, steps.at(auth_steps_));
  ++auth_steps_;
}

// Many watchers on a stream with a small window soon fill its channel.
void RandomSchedule::plan_watch(const sim::World& world) {
  const std::uint32_t via = some_member(world);
  const std::string first = text("w{}", watches_ + 1);
  const bool is_crowd = watches_ < 30 && one_in(6);
  if (is_crowd) planned_.emplace_back(sim::Submit{4, client::PauseWatch{"pause", first}});
  for (std::uint64_t number = is_crowd ? 40 : 1; number > 0; --number) {
    client::BeginWatch watch{
        .line = "watch", .via = via, .name = text("w{}", watches_ + number), .request = {}};
    watch.request = {key(), range_end(), one_in(2) ? revision(world) : 0, one_in(3),
                     {},    one_in(3),   one_in(10) ? between(1, 3) : 0,  one_in(6)};
    if (one_in(5)) watch.request.filters = {any_enumerator<rpc::WatchFilter>(2)};
    watch.login = login();
    watch.needs_leader = one_in(6);
    watch.style = style();
    if (!is_crowd && one_in(2)) watch.via = 0;
    if (watch.via == 0 && !one_in(3)) watch.endpoints = some_endpoints(world);
    if (is_crowd || one_in(4)) watch.window = 200;
    if (number > 1) watch.shares = first;
    planned_.emplace_back(sim::Submit{4, std::move(watch)});
  }
  watches_ += is_crowd ? 40 : 1;
}

void RandomSchedule::plan_watch_command(const sim::World& world) {
  const std::string name = text("w{}", 1 + below(watches_ + 1));
  const std::uint64_t roll = below(9);
  client::ClientCommand command =
      client::PauseWatch{"pause", name, roll == 0, roll == 0 && one_in(3)};
  if (roll >= 3) command = client::AskProgress{"progress", name};
  if (roll >= 6) command = client::CancelWatch{"cancel", name, one_in(3)};
  if (roll == 8 && one_in(3))
    command = client::BeginPoll{"poll", some_member(world), text("w{}", ++watches_), key()};
  planned_.emplace_back(sim::Submit{4, std::move(command)});
}

void RandomSchedule::plan_membership(const sim::World& world) {
  const std::uint32_t next = world.member_count() + 1;
  const NodeId one = world.member(one_in(2) ? next - 1 : some_member(world)).id();
  const std::uint64_t roll = below(11);
  if (roll < 3 && next < 7) return planned_.push_back(sim::Join{next});
  rpc::ClusterRequest request = rpc::MemberAddRequest{{server::peer_url_of(next)}, one_in(2)};
  if (roll >= 6) request = rpc::MemberPromoteRequest{one};
  if (roll == 8) request = rpc::MemberRemoveRequest{one};
  if (roll == 9) request = rpc::MemberListRequest{one_in(2)};
  if (roll == 10)
    request = rpc::MemberUpdateRequest{one, {server::peer_url_of(some_member(world))}};
  plan_call(world, request);
}

void RandomSchedule::plan_requests(const sim::World& world) {
  if (world.now() < millis(1500) && !one_in(4)) return;  // there is hardly a leader yet
  if (has_auth_ && auth_steps_ < 7 && world.now() > seconds(2)) return plan_auth_set_up(world);
  switch (weighted(request_weights_)) {
    case 0: return plan_call(world, put());
    case 1: return plan_call(world, range(world));
    case 2: return plan_call(world, rpc::DeleteRangeRequest{key(), range_end(), one_in(2)});
    case 3: return plan_call(world, txn(world, 0));
    case 4: return plan_call(world, rpc::CompactionRequest{revision(world), one_in(2)});
    case 5: return plan_call(world, lease_request());
    case 6: return plan_call(world, auth_request());
    case 7: return plan_watch(world);
    case 8: return plan_watch_command(world);
    case 9: return plan_membership(world);
    case 10: return plan_call(world, maintenance_request(world));
    case 11:
      for (int i = 0; i < 6; ++i) plan_call(world, put());
      return;
    case 12: return plan_each_endpoint(world);
    case 13: return plan_compound_command(world);
    default: return plan_program(world);
  }
}

}  // namespace orrery::comparison
