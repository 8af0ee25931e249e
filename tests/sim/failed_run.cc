#include "tests/sim/failed_run.h"

#include <array>

#include "base/overloaded.h"
#include "base/text.h"
#include "script/requests/client_submission.h"
#include "script/runs/run_file.h"
#include "tests/saved_failure.h"

namespace orrery::sim::testing {
namespace {

// The random tests build their requests as structs. These functions spell the kinds that they use.
struct RequestSpeller {
  std::string operator()(const rpc::PutRequest& put) const {
    const std::string lease =
        put.lease == LeaseId() ? "" : text(" --lease={:x}", put.lease.value());
    return text("put {} {}{}", put.key.view(), quoted(put.value.view()), lease);
  }
  std::string operator()(const rpc::RangeRequest& range) const {
    return text("get {}{}", range.key.view(), range.serializable ? " --consistency=s" : "");
  }
  std::string operator()(const rpc::TxnRequest& txn) const {
    const rpc::Compare& compare = txn.compare.at(0);
    return text("txn if {}({}) = \"{}\" then {}",
                compare.target == rpc::CompareTarget::Mod ? "mod" : "create",
                quoted(compare.key.view()), compare.number,
                (*this)(get<rpc::PutRequest>(txn.success.at(0).request)));
  }
  std::string operator()(const rpc::CompactionRequest& one) const {
    return text("compaction {}", one.revision);
  }
  std::string operator()(const rpc::LeaseGrantRequest& one) const {
    return text("lease grant {} --id={:x}", one.ttl, one.id.value());
  }
  std::string operator()(const rpc::LeaseRevokeRequest& one) const {
    return text("lease revoke {:x}", one.id.value());
  }
  std::string operator()(const rpc::LeaseKeepAliveRequest& one) const {
    return text("lease keep-alive {:x} --once", one.id.value());
  }
  std::string operator()(const rpc::AuthEnableRequest&) const { return "auth enable"; }
  std::string operator()(const rpc::AuthDisableRequest&) const { return "auth disable"; }
  std::string operator()(const rpc::AuthUserAddRequest& one) const {
    return text("user add {}{}", one.name, one.options ? " --no-password" : ":" + one.password);
  }
  std::string operator()(const rpc::AuthUserDeleteRequest& one) const {
    return "user delete " + one.name;
  }
  std::string operator()(const rpc::AuthUserGrantRoleRequest& one) const {
    return text("user grant-role {} {}", one.user, one.role);
  }
  std::string operator()(const rpc::AuthUserRevokeRoleRequest& one) const {
    return text("user revoke-role {} {}", one.name, one.role);
  }
  std::string operator()(const rpc::AuthRoleAddRequest& one) const {
    return "role add " + one.name;
  }
  std::string operator()(const rpc::AuthRoleGrantPermissionRequest& one) const {
    constexpr std::array kTypes{"read", "write", "readwrite"};
    const rpc::Permission& permission = one.permission.value();
    return text("role grant-permission {} {} {} {}", one.name,
                kTypes.at(static_cast<std::size_t>(permission.type)), permission.key.view(),
                permission.range_end.view());
  }
  std::string operator()(const rpc::AuthRoleRevokePermissionRequest& one) const {
    return text("role revoke-permission {} {} {}", one.role, one.key.view(), one.range_end.view());
  }
  std::string operator()(const rpc::MemberAddRequest& one) const {
    return text("member add new --peer-urls={}{}", one.peer_urls.at(0),
                one.is_learner ? " --learner" : "");
  }
  std::string operator()(const rpc::MemberPromoteRequest& one) const {
    return text("member promote {:x}", one.id.value());
  }
  std::string operator()(const rpc::MemberRemoveRequest& one) const {
    return text("member remove {:x}", one.id.value());
  }
  std::string operator()(const rpc::MoveLeaderRequest& one) const {
    return text("move-leader {:x}", one.target_id.value());
  }

  template <class... Kinds>
  std::string operator()(const OneOf<Kinds...>& request) const {
    return visit(*this, request);
  }
  std::string operator()(const auto& /*other*/) const {
    return "a request that failed_run.cc cannot spell";
  }
};

// Flags go before a transaction's `if`, and may follow any other command.
template <class Begin>
std::string with_caller(std::string line, const Begin& begin) {
  std::string flags = begin.via == 0 ? "" : text(" --endpoints=n{}", begin.via);
  if (!begin.login.name.empty())
    flags += text(" --user={}:{}", begin.login.name, begin.login.password);
  return line.insert(line.starts_with("txn ") ? 3 : line.size(), flags);
}

std::string command_of(const client::ClientCommand& command) {
  return visit(
      Overloaded{
          [](const client::BeginCall& call) {
            return with_caller(RequestSpeller()(call.request), call);
          },
          [](const client::BeginWatch& one) {
            return with_caller(
                text("watch {} --rev={} --name={} --require-leader={}", one.request.key.view(),
                     one.request.start_revision, one.name, one.needs_leader),
                one);
          },
          [](const client::BeginProgram& one) {
            const auto& hold = get<client::LockHold>(one.work);
            return with_caller(
                text("lock {} --ttl={} --name={}", hold.name.view(), hold.ttl, one.name), one);
          },
          [](const client::CancelWatch& one) { return "cancel " + one.name; },
          [](const client::PauseWatch& one) {
            return (one.paused ? "pause " : "resume ") + one.name;
          },
          [](const auto& /*other*/) {
            return std::string("a command that failed_run.cc cannot spell");
          },
      },
      command);
}

}  // namespace

Result<void> repeat_as_commands(const std::vector<Action>& actions, Timeline& run) {
  run.begin_command("# a random test");
  for (const Action& action : actions) {
    const auto* submit = get_if<Submit>(&action);
    const std::string line = submit == nullptr
                                 ? to_text(action)
                                 : text("c{} {}", submit->client, command_of(submit->command));
    const auto done =
        script::parse_any_action(line, run.world()).and_then([&](const Action& again) {
          return run.perform(again);
        });
    if (!done)
      return fail(done.error().code,
                  text("step {}, {}: {}", run.position() + 1, line, done.error().detail));
  }
  return {};
}

std::string how_to_open(const std::string& name, const WorldConfig& config,
                        const std::vector<Action>& actions, const std::string& failure) {
  Timeline run(config);
  const Result<void> repeated = repeat_as_commands(actions, run);
  const std::string ending =
      repeated ? "" : "\nThe saved run ends before " + repeated.error().detail;
  // The debugger shows a run's last comment as what was found.
  if (run.position() > 0) run.mark_last("# " + failure.substr(0, failure.find('\n')));
  return ending + save_failure(name, script::to_text(script::record(run)));
}

}  // namespace orrery::sim::testing
