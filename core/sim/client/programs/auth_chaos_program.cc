// Implements the chaos monkey client, which performs random user, role, grant, put and restart operations. It logs
// each one, so that the moment when members diverged can be found afterward.
#include <array>

#include "base/overloaded.h"
#include "base/text.h"
#include "sim/client/programs/handlers.h"

namespace orrery::client {
namespace {

constexpr std::uint64_t kNames = 4;  // users u0 .. u3, roles r0 .. r3, keys k0 .. k3

// Saved runs depend on this order, because a seeded random value picks one.
enum class AuthChange : std::uint8_t { AddUser, DeleteUser, AddRole, GrantRole, GrantPermission };
// The shares of the monkey's operations.
constexpr std::uint64_t kAuthChanges = 5;
constexpr std::uint64_t kPutShares = 5;
constexpr std::uint64_t kRestartShares = 1;

struct ChaosOperation {
  std::string command;
  std::optional<rpc::Request> request;  // none = a restart
  std::uint32_t member = 0;
};

class Rng {
 public:
  Rng(ProgramApi& api, std::uint64_t turn) : api_(api), counter_(turn * 8) {}

  std::uint64_t below(std::uint64_t bound) {
    const std::uint64_t owner = api_.client_id();
    return orrery::below(api_.step().draw(Purpose::ClientChoice, owner, counter_++), bound);
  }

  std::string name(char letter) { return text("{}{}", letter, below(kNames)); }

 private:
  ProgramApi& api_;
  std::uint64_t counter_;
};

ChaosOperation auth_operation(Rng& rng, AuthChange kind) {
  const std::string user = rng.name('u');
  const std::string role = rng.name('r');
  if (kind == AuthChange::AddUser) {
    const rpc::UserAddOptions options{.no_password = true};
    return {"user add " + user, rpc::AuthRequest(rpc::AuthUserAddRequest{user, "", options, ""}),
            0};
  }
  if (kind == AuthChange::DeleteUser) {
    return {"user delete " + user, rpc::AuthRequest(rpc::AuthUserDeleteRequest{user}), 0};
  }
  if (kind == AuthChange::AddRole)
    return {"role add " + role, rpc::AuthRequest(rpc::AuthRoleAddRequest{role}), 0};
  if (kind == AuthChange::GrantRole) {
    return {text("user grant-role {} {}", user, role),
            rpc::AuthRequest(rpc::AuthUserGrantRoleRequest{user, role}), 0};
  }
  const std::string key = rng.name('k');
  const rpc::Permission permission{rpc::PermissionType::ReadWrite, Blob(key), Blob()};
  return {text("role grant-permission {} readwrite {}", role, key),
          rpc::AuthRequest(rpc::AuthRoleGrantPermissionRequest{role, permission}), 0};
}

ChaosOperation operation_of(ProgramApi& api, const Monkey& work) {
  Rng rng(api, work.done);
  const std::uint64_t kinds = kAuthChanges + kPutShares + (work.restarts ? kRestartShares : 0);
  const std::uint64_t kind = rng.below(kinds);
  if (kind < kAuthChanges) return auth_operation(rng, static_cast<AuthChange>(kind));
  if (kind < kAuthChanges + kPutShares) {
    rpc::PutRequest put;
    put.key = Blob(rng.name('k'));
    put.value = Blob(std::to_string(work.done));
    return {text("put {} {}", put.key.view(), work.done), put, 0};
  }
  const auto member = static_cast<std::uint32_t>(rng.below(api.members())) + 1;
  return {text("restart n{}", member), std::nullopt, member};
}

void act(ProgramApi& api, Monkey& work) {
  ++work.done;
  const ChaosOperation operation = operation_of(api, work);
  api.say(text("{:>6} ms  {}", api.now().value() / 1'000'000, operation.command));
  if (operation.request) {
    api.ask(*operation.request);
    return;
  }
  api.restart_member(operation.member);
  api.sleep_until(api.now() + work.every.value());
}

}  // namespace

void start(ProgramApi& api, Monkey& work) {
  act(api, work);
}

void answered(ProgramApi& api, Monkey& work, const PendingInput& input) {
  const auto& error = input.answer.error;
  if (error) api.say(text("{:>6} ms  - {}", api.now().value() / 1'000'000, error->detail));
  if (work.operations != 0 && work.done >= work.operations) return api.end(0);
  api.sleep_until(api.now() + work.every.value());
}

void woken(ProgramApi& api, Monkey& work) {
  if (work.operations != 0 && work.done >= work.operations) return api.end(0);
  act(api, work);
}

}  // namespace orrery::client
