// Chooses what the clients' code depends on: endpoints, etcdctl's options, the commands that take several requests,
// programs, and the faults between a client and a member.
#include <algorithm>

#include "base/text.h"
#include "tests/comparison/random_schedule.h"

namespace orrery::comparison {
namespace {

// The compared commit looks for the flag in the command's text.
template <class Command>
void ask_for_details(Command& command) {
  command.line = "user get --detail";
  if constexpr (requires { command.plan.gets_roles; }) command.plan.gets_roles = true;
}

}  // namespace

std::vector<std::uint32_t> RandomSchedule::some_endpoints(const sim::World& world) {
  std::vector<std::uint32_t> out;
  for (std::uint64_t left = 1 + below(4); left > 0; --left) {
    const std::uint32_t member = some_member(world);
    if (!std::ranges::contains(out, member)) out.push_back(member);
  }
  return out;
}

client::PrintStyle RandomSchedule::style() {
  client::PrintStyle out;
  out.as_etcdctl = one_in(2);
  out.version = any_enumerator<client::EtcdctlVersion>(4);
  return out;
}

void RandomSchedule::choose_options(const sim::World& world, client::BeginCall& call) {
  call.style = style();
  if (!call.login.name.empty()) call.login.keeps_token = one_in(3);
  if (!call.each && call.via == 0 && one_in(2)) call.endpoints = some_endpoints(world);
  if (call.style.as_etcdctl && holds_alternative<rpc::LeaseRequest>(call.request))
    call.plan.timeout = client::kSilenceLimit;
  if (!one_in(4)) return;
  call.plan.timeout = millis(any_of<std::int64_t>({1, 300, 3000, 20'000}));
  call.plan.has_chosen_timeout = true;
}

// `endpoint status`, `endpoint health` and `defrag`, each with or without --cluster.
void RandomSchedule::plan_each_endpoint(const sim::World& world) {
  client::BeginCall call{
      .line = "each", .request = {}, .login = login(), .endpoints = some_endpoints(world)};
  call.each = true;
  call.request = rpc::MaintenanceRequest(rpc::StatusRequest{});
  if (one_in(6)) call.request = rpc::MaintenanceRequest(rpc::DefragmentRequest{});
  if (one_in(2)) call.request = rpc::RangeRequest{Blob("health"), Blob()};
  choose_options(world, call);
  using Logins = client::CallPlan::Logins;
  if (call.style.as_etcdctl && holds_alternative<rpc::RangeRequest>(call.request)) {
    call.plan.logins = Logins::EachOrReport;
    call.plan.checks_alarms = !one_in(3);
  } else if (call.style.as_etcdctl && one_in(2)) {
    call.plan.logins = Logins::Once;
  }
  if (call.style.as_etcdctl && one_in(2)) {
    call.plan.lists_members_at = some_endpoints(world);
    for (const auto& peer : world.member(1).plan().peers)
      call.plan.client_urls.push_back(peer.client_url);
  }
  planned_.emplace_back(sim::Submit{some_client(), std::move(call)});
}

// `move-leader`, `alarm disarm`, `auth enable`, `user get --detail` and `snapshot save`.
void RandomSchedule::plan_compound_command(const sim::World& world) {
  client::BeginCall call{
      .line = "call", .via = one_in(2) ? 0 : some_member(world), .request = {}, .login = login()};
  const std::uint64_t roll = below(8);
  choose_options(world, call);
  if (roll < 2) {
    const NodeId successor = world.member(some_member(world)).id();
    call.request = rpc::MaintenanceRequest(rpc::MoveLeaderRequest{successor});
    call.endpoints = some_endpoints(world);
    call.via = call.endpoints.back();
    call.style.as_etcdctl = call.plan.finds_leader = true;
  } else if (roll < 4) {
    call.request = rpc::MaintenanceRequest(
        rpc::AlarmRequest{rpc::AlarmAction::Deactivate, NodeId(0), rpc::AlarmType::None});
  } else if (roll == 4) {
    call.request = rpc::AuthRequest(rpc::AuthEnableRequest{});
  } else if (roll < 7) {
    call.request = rpc::AuthRequest(rpc::AuthUserGetRequest{one_in(2) ? "root" : "u0"});
    ask_for_details(call);
  } else {
    call.request = rpc::MaintenanceRequest(rpc::SnapshotRequest{});
  }
  planned_.emplace_back(sim::Submit{some_client(), std::move(call)});
  if (roll != 2) return;
  const NodeId member = world.member(some_member(world)).id();
  plan_call(world, rpc::MaintenanceRequest(rpc::AlarmRequest{rpc::AlarmAction::Activate, member,
                                                             rpc::AlarmType::NoSpace}));
}

client::Work RandomSchedule::contender() {
  client::LockHold hold;
  hold.name = Blob("b");
  hold.ttl = any_of<std::int64_t>({2, 4, 10});
  if (one_in(2)) {
    hold.kind = client::LockHold::Kind::Election;
    hold.value = Blob("v");
    hold.ignores_expiry = one_in(3);
  } else if (one_in(4)) {
    hold.lease = lease();
    hold.borrows_lease = true;
  } else if (one_in(3)) {
    hold.command = "echo $ETCD_LOCK_KEY $ETCD_LOCK_REV";
  }
  return hold;
}

client::Work RandomSchedule::work() {
  const std::uint64_t roll = below(12);
  if (roll < 5) return contender();
  if (roll < 7) return client::KeepAlive{lease()};
  if (roll == 7) {
    client::Observe observe;
    observe.name = Blob("b");
    return observe;
  }
  if (roll == 8) {
    client::Transfer transfer;
    transfer.isolation = any_enumerator<client::Transfer::Isolation>(4);
    transfer.from = Blob("a");
    transfer.to = Blob("b");
    return transfer;
  }
  if (roll == 9) return client::Monkey{1 + below(5), 0, millis(300), one_in(3)};
  client::ListWatch agent;
  agent.kind = any_enumerator<client::ListWatch::Kind>(2);
  agent.faults = {one_in(4), one_in(3), one_in(4), one_in(4), one_in(4)};
  agent.prefix = Blob("a");
  return agent;
}

void RandomSchedule::plan_program(const sim::World& world) {
  client::BeginProgram program{.line = "program",
                               .via = one_in(3) ? some_member(world) : 0,
                               .name = text("w{}", ++watches_),
                               .login = login(),
                               .work = work(),
                               .style = style()};
  if (program.via == 0 && one_in(2)) program.endpoints = some_endpoints(world);
  if (!program.login.name.empty()) program.login.keeps_token = one_in(4);
  planned_.emplace_back(sim::Submit{4, std::move(program)});
}

void RandomSchedule::plan_client_cut(const sim::World& world) {
  const server::Address member = server::member_address(some_member(world));
  const server::Address client = server::client_address(one_in(2) ? 4 : some_client());
  const bool is_silent = one_in(4);
  if (!one_in(4)) planned_.emplace_back(sim::Cut{client, member, is_silent});
  if (!one_in(4)) planned_.emplace_back(sim::Cut{member, client, is_silent});
}

}  // namespace orrery::comparison
