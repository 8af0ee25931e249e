#include "tests/sim/narration/special.h"

#include <optional>
#include <string>
#include <string_view>

#include <gtest/gtest.h>

#include "datadir/disk_archive.h"
#include "script/console/client_submission.h"
#include "tests/sim/cluster.h"
#include "tests/sim/narration/tale.h"

namespace orrery::narration::testing {
namespace {

void tell_nobody(const Step& /*step*/) {}

const Look kNobody = tell_nobody;

Tale after_two_puts(const sim::WorldConfig& config, const Look& look, std::string_view last) {
  Tale tale(config, look);
  tale.run(seconds(3));
  tale.say("c1 put a 1");
  tale.say("c1 put b " + std::string(last));
  tale.say("c1 compaction 2");
  tale.run(seconds(9));
  return tale;
}

// The store of n1 differs from the others': found from time to time, or when it starts. It gets the disk that it would
// have, had the last value been another.
void tell_corruption(const Look& look, bool at_start) {
  sim::WorldConfig config;
  config.settings.checks.every = seconds(5);
  config.settings.checks.compactions_every = seconds(7);
  config.settings.checks.at_start = at_start;
  const Tale other = after_two_puts(config, kNobody, "3");
  Tale tale = after_two_puts(config, look, "2");
  const datadir::Archive disk(other.world().member(1).disk());
  tale.perform(sim::Install{.member = 1, .archive = disk});
  tale.say("restart n1");
  if (at_start) {
    tale.say("crash n3");
    tale.say("restart n3");
  }
  tale.run(seconds(12));
  tale.say("c1 put c 3 --endpoints=n2");
}

// The same by the hashes that compactions leave.
void tell_compared_corruption(const Look& look) {
  sim::WorldConfig config;
  config.settings.checks.compactions_every = seconds(7);
  const Tale other = after_two_puts(config, kNobody, "3");
  Tale tale = after_two_puts(config, look, "2");
  const datadir::Archive disk(other.world().member(1).disk());
  tale.perform(sim::Install{.member = 1, .archive = disk});
  tale.say("restart n1");
  tale.say("c1 put b 4 --endpoints=n2");
  tale.say("c1 compaction 4 --endpoints=n2");
  tale.run(seconds(12));
}

void tell_checkpoints(const Look& look) {
  sim::WorldConfig config;
  config.settings.leases.checkpoints = true;
  config.settings.leases.checkpoint_interval = seconds(1);
  Tale tale(config, look);
  tale.run(seconds(3));
  tale.say("c1 lease grant 600");
  tale.run(seconds(5));
  tale.say("select n1 read answer");
  tale.perform(sim::Wait{tale.world().now() + 1});
  tale.say("rule commit_own_term off n2");
  tale.say("rule commit_own_term on");
}

// A member whose cluster has others, in processes of their own, hears something from one.
void tell_others(const Look& look) {
  sim::WorldConfig config;
  config.members = 1;
  config.settings.members.others_outside = true;
  Tale tale(config, look);
  tale.perform(sim::Arrive{.sender = NodeId(7),
                           .payload = CopyOnWrite<server::Payload>(server::ConnectionReset{})});
  tale.run(seconds(1));
}

// A role is added between a login's password check and its completion.
void tell_login(const Look& look) {
  sim::WorldConfig config;
  config.settings.users.token_ttl = 10;
  Tale tale(config, look);
  tale.run(seconds(3));
  tale.say("c1 user add root:secret");
  tale.say("c1 user grant-role root root");
  tale.say("c1 auth enable");
  const auto login = script::parse_any_action("c2 get k --user=root:secret", tale.world());
  ASSERT_TRUE(login) << login.error().detail;
  tale.perform(*login);
  std::optional<sim::RunLane> lane;
  for (int steps = 0; !lane && steps < 200; ++steps) {
    tale.perform(*tale.world().next());
    for (const auto& [no, handler] : tale.world().member(1).running().handlers) {
      if (handler.phase != server::HandlerLane::Phase::Confirm) continue;
      lane = sim::RunLane{1, {.kind = server::LaneKind::Handler, .no = no}};
    }
  }
  ASSERT_TRUE(lane);
  tale.perform(sim::Hold{*lane});
  tale.say("c3 role add r --user=root:secret --endpoints=n2");
  tale.perform(sim::ReleaseHold{*lane});
  tale.run(seconds(15));  // the login is forgotten
}

void tell_compactor(const Look& look) {
  sim::WorldConfig config;
  config.settings.compaction.every = seconds(20);
  Tale tale(config, look);
  tale.run(seconds(3));
  for (int i = 0; i < 40; ++i) tale.say("c1 put a 1");
}

// Programs from outside ask, watch, read, and leave.
void tell_external_clients(const Look& look) {
  Tale tale(sim::WorldConfig{}, look);
  tale.run(seconds(3));
  rpc::PutRequest put;
  put.key = Blob("hello");
  put.value = Blob("world2");
  rpc::WatchCreateRequest create;
  create.key = Blob("hello");
  const auto submit = [&](client::ExternalClientCommand command) {
    tale.perform(sim::Submit{9, client::ClientCommand(std::move(command))});
  };
  submit(client::ExternalClientWatch{.ticket = 1, .via = 1, .request = create, .token = {}});
  tale.run(seconds(1));
  submit(client::ExternalClientRequest{.ticket = 2, .via = 2, .request = put, .token = {}});
  tale.run(seconds(1));
  // It wants no puts: the past has nothing for it.
  create.filters = {rpc::WatchFilter::NoPut};
  create.start_revision = 1;
  submit(client::ExternalClientWatch{.ticket = 4, .via = 1, .request = create, .token = {}});
  tale.run(seconds(1));
  submit(client::ExternalClientRead{.ticket = 1, .bytes = 50});
  submit(client::ExternalClientRequest{.ticket = 3, .via = 2, .request = put, .token = {}});
  submit(client::ExternalClientEnd{.ticket = 3});
  submit(client::ExternalClientEnd{.ticket = 1});
  tale.run(seconds(1));
  const auto by_another = [&](client::ExternalClientCommand command) {
    tale.perform(sim::Submit{10, client::ClientCommand(std::move(command))});
    tale.run(seconds(1));
  };
  by_another(client::ExternalClientRequest{.ticket = 6, .via = 2, .request = put, .token = {}});
  by_another(client::ExternalClientLeft{});
  // It is unknown whether this request will ever take effect.
  tale.say("crash n1");
  tale.say("crash n3");
  submit(client::ExternalClientRequest{.ticket = 5, .via = 2, .request = put, .token = {}});
  tale.run(seconds(20));
}

void tell_full_segment(const Look& look) {
  sim::WorldConfig config;
  config.members = 1;
  Tale tale(config, look);
  tale.run(seconds(3));
  const std::string value(1'400'000, 'v');
  for (int i = 0; i < 48; ++i) {
    tale.perform(sim::testing::put("k", value));
    tale.run(millis(200));
  }
}

}  // namespace

void tell_special_worlds(const Look& look, bool all) {
  tell_corruption(look, false);
  tell_corruption(look, true);
  tell_compared_corruption(look);
  tell_checkpoints(look);
  tell_login(look);
  tell_compactor(look);
  tell_external_clients(look);
  tell_others(look);
  if (all) tell_full_segment(look);
}

}  // namespace orrery::narration::testing
