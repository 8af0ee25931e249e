#include "tests/debugger/narration/special.h"

#include <optional>
#include <string>
#include <string_view>

#include <gtest/gtest.h>

#include "datadir/disk_archive.h"
#include "script/requests/client_submission.h"
#include "tests/debugger/narration/tale.h"
#include "tests/sim/cluster.h"

namespace orrery::narration::testing {
namespace {

void ignore_step(const Step& /*step*/) {}

const Look kNobody = ignore_step;

NarratedRun after_two_puts(const sim::WorldConfig& config, const Look& look,
                           std::string_view last) {
  NarratedRun scenario(config, look);
  scenario.run(seconds(3));
  scenario.say("c1 put a 1");
  scenario.say("c1 put b " + std::string(last));
  scenario.say("c1 compaction 2");
  scenario.run(seconds(9));
  return scenario;
}

// The store of n1 differs from the others': found from time to time, or when it starts. It gets the disk that it would
// have, had the last value been another.
void narrate_corruption(const Look& look, bool at_start) {
  sim::WorldConfig config;
  config.settings.checks.every = seconds(5);
  config.settings.checks.compactions_every = seconds(7);
  config.settings.checks.at_start = at_start;
  const NarratedRun other = after_two_puts(config, kNobody, "3");
  NarratedRun scenario = after_two_puts(config, look, "2");
  const datadir::Archive disk(other.world().member(1).disk());
  scenario.perform(sim::Install{.member = 1, .archive = disk});
  scenario.say("restart n1");
  if (at_start) {
    scenario.say("crash n3");
    scenario.say("restart n3");
  }
  scenario.run(seconds(12));
  scenario.say("c1 put c 3 --endpoints=n2");
}

// The same by the hashes that compactions leave.
void narrate_compared_corruption(const Look& look) {
  sim::WorldConfig config;
  config.settings.checks.compactions_every = seconds(7);
  const NarratedRun other = after_two_puts(config, kNobody, "3");
  NarratedRun scenario = after_two_puts(config, look, "2");
  const datadir::Archive disk(other.world().member(1).disk());
  scenario.perform(sim::Install{.member = 1, .archive = disk});
  scenario.say("restart n1");
  scenario.say("c1 put b 4 --endpoints=n2");
  scenario.say("c1 compaction 4 --endpoints=n2");
  scenario.run(seconds(12));
}

void narrate_checkpoints(const Look& look) {
  sim::WorldConfig config;
  config.settings.leases.checkpoints = true;
  config.settings.leases.checkpoint_interval = seconds(1);
  config.bugs = {server::parse_bugs("readindex_reuses_request_id").value()};
  NarratedRun scenario(config, look);
  scenario.run(seconds(3));
  scenario.say("c1 lease grant 600");
  scenario.run(seconds(5));
  scenario.say("select n1 read answer");
  scenario.perform(sim::Wait{scenario.world().now() + 1});
  scenario.say("rule commit_own_term off n2");
  scenario.say("rule commit_own_term on");
  scenario.say("fix readindex_reuses_request_id");
  scenario.say("flags --election-timeout=3000");
}

// A member whose cluster has others, in processes of their own, hears something from one.
void narrate_other_members(const Look& look) {
  sim::WorldConfig config;
  config.members = 1;
  config.settings.members.others_outside = true;
  NarratedRun scenario(config, look);
  scenario.perform(sim::Arrive{.sender = NodeId(7),
                               .payload = CopyOnWrite<server::Payload>(server::ConnectionReset{})});
  scenario.run(seconds(1));
}

// A role is added between a login's password check and its completion.
void narrate_login(const Look& look) {
  sim::WorldConfig config;
  config.settings.users.token_ttl = 10;
  NarratedRun scenario(config, look);
  scenario.run(seconds(3));
  scenario.say("c1 user add root:secret");
  scenario.say("c1 user grant-role root root");
  scenario.say("c1 auth enable");
  const auto login = script::parse_any_action("c2 get k --user=root:secret", scenario.world());
  ASSERT_TRUE(login) << login.error().detail;
  scenario.perform(*login);
  std::optional<sim::RunLane> lane;
  for (int steps = 0; !lane && steps < 200; ++steps) {
    scenario.perform(*scenario.world().next());
    for (const auto& [no, handler] : scenario.world().member(1).running().handlers) {
      if (phase_of(handler) != server::CallPhase::Confirm) continue;
      lane = sim::RunLane{1, {.kind = server::LaneKind::Handler, .no = no}};
    }
  }
  ASSERT_TRUE(lane);
  scenario.perform(sim::Hold{*lane});
  scenario.say("c3 role add r --user=root:secret --endpoints=n2");
  scenario.perform(sim::ReleaseHold{*lane});
  scenario.run(seconds(15));  // the login is forgotten
}

void narrate_compactor(const Look& look) {
  sim::WorldConfig config;
  config.settings.compaction.every = seconds(20);
  NarratedRun scenario(config, look);
  scenario.run(seconds(3));
  for (int i = 0; i < 40; ++i) scenario.say("c1 put a 1");
}

// Programs from outside ask, watch, read, and leave.
void narrate_external_clients(const Look& look) {
  NarratedRun scenario(sim::WorldConfig{}, look);
  scenario.run(seconds(3));
  rpc::PutRequest put;
  put.key = Blob("hello");
  put.value = Blob("world2");
  rpc::WatchCreateRequest create;
  create.key = Blob("hello");
  const auto submit = [&](client::ExternalClientCommand command) {
    scenario.perform(sim::Submit{9, client::ClientCommand(std::move(command))});
  };
  submit(client::ExternalClientWatch{.ticket = 1, .via = 1, .request = create, .token = {}});
  scenario.run(seconds(1));
  submit(client::ExternalClientRequest{.ticket = 2, .via = 2, .request = put, .token = {}});
  scenario.run(seconds(1));
  // It wants no puts: the past has nothing for it.
  create.filters = {rpc::WatchFilter::NoPut};
  create.start_revision = 1;
  submit(client::ExternalClientWatch{.ticket = 4, .via = 1, .request = create, .token = {}});
  scenario.run(seconds(1));
  submit(client::ExternalClientRead{.ticket = 1, .bytes = 50});
  submit(client::ExternalClientRequest{.ticket = 3, .via = 2, .request = put, .token = {}});
  submit(client::ExternalClientEnd{.ticket = 3});
  submit(client::ExternalClientEnd{.ticket = 1});
  scenario.run(seconds(1));
  const auto by_another = [&](client::ExternalClientCommand command) {
    scenario.perform(sim::Submit{10, client::ClientCommand(std::move(command))});
    scenario.run(seconds(1));
  };
  by_another(client::ExternalClientRequest{.ticket = 6, .via = 2, .request = put, .token = {}});
  by_another(client::ExternalClientLeft{});
  // It is unknown whether this request will ever take effect.
  scenario.say("crash n1");
  scenario.say("crash n3");
  submit(client::ExternalClientRequest{.ticket = 5, .via = 2, .request = put, .token = {}});
  scenario.run(seconds(20));
}

void narrate_full_segment(const Look& look) {
  sim::WorldConfig config;
  config.members = 1;
  NarratedRun scenario(config, look);
  scenario.run(seconds(3));
  const std::string value(1'400'000, 'v');
  for (int i = 0; i < 48; ++i) {
    scenario.perform(sim::testing::put("k", value));
    scenario.run(millis(200));
  }
}

}  // namespace

void narrate_special_worlds(const Look& look, bool all) {
  narrate_corruption(look, false);
  narrate_corruption(look, true);
  narrate_compared_corruption(look);
  narrate_checkpoints(look);
  narrate_login(look);
  narrate_compactor(look);
  narrate_external_clients(look);
  narrate_other_members(look);
  if (all) narrate_full_segment(look);
}

}  // namespace orrery::narration::testing
