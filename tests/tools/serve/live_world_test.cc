// Tests a live world with clients but no transport.
#include "serve/server/live_world.h"

#include <gtest/gtest.h>

#include "auth/bcrypt.h"
#include "script/runs/run_file.h"
#include "tests/tools/serve/callers.h"

namespace orrery::net {
namespace {

using testing::Callers;

rpc::Response response_of(const client::ExternalClientResponse& response) {
  return get<rpc::Response>(response.what);
}

rpc::PutRequest empty_put(std::string_view key) {
  rpc::PutRequest request;
  request.key = Blob(key);
  return request;
}

TEST(LiveWorld, APutIsAnsweredWithinAMicrosecondOfSimulatedTime) {
  Callers callers(3);
  ASSERT_TRUE(callers.settled());
  const Nanos before = callers.world().now();

  const CallId put = callers.put("hello", "world", 2);

  const client::ExternalClientResponse* answer = callers.answer_to(put);
  ASSERT_NE(answer, nullptr);
  ASSERT_FALSE(answer->error);
  const auto put_response = get<rpc::PutResponse>(response_of(*answer));
  EXPECT_EQ(put_response.header.member_id, callers.world().member(2).id().value());
  EXPECT_EQ(put_response.header.revision, 2);
  EXPECT_LE(callers.world().now(), before + 1'000);
}

TEST(LiveWorld, ErrorsCarryTheirCode) {
  Callers callers;

  const CallId put = callers.put("", "world");

  ASSERT_NE(callers.answer_to(put), nullptr);
  EXPECT_EQ(callers.answer_to(put)->error, Error(fail(Errc::EmptyKey).error()));
}

TEST(LiveWorld, AWatchReceivesEveryWriteToItsKeyThroughAnyMember) {
  Callers callers(3);
  const CallId watch = callers.watch("a");

  callers.put("a", "1", 2);
  callers.put("b", "2");
  callers.put("a", "3", 3);

  const auto responses = callers.responses_to(watch);
  ASSERT_EQ(responses.size(), 3U);
  EXPECT_TRUE(get<rpc::WatchResponse>(responses[0].what).created);
  EXPECT_EQ(callers.events_for(watch), 2U);
  EXPECT_FALSE(responses[2].is_last);
}

// units: bytes. More than a stream's window and the write quota behind it, beside 128 slots of the event channel.
constexpr std::size_t kLarge = 8'192;

TEST(LiveWorld, AClientThatStopsReadingBecomesAVictimAndLaterGetsAllEvents) {
  Callers callers;
  const CallId watch = callers.watch("a");

  for (int i = 0; i < 200; ++i) callers.put("a", std::string(kLarge, 'x'));
  EXPECT_TRUE(callers.world().member(1).running().watches.has_victims());
  EXPECT_LT(callers.events_for(watch), 200U);

  // It reads again: credit for what has come, as it comes.
  std::size_t read = 0;
  for (int i = 0; i < 100 && callers.events_for(watch) < 200; ++i) {
    const auto responses = callers.responses_to(watch);
    std::uint64_t bytes = 0;
    for (; read < responses.size(); ++read) bytes += responses[read].bytes;
    callers.bring(RpcBytesRead{.call_id = watch, .bytes = bytes});
    callers.pass(millis(20));
  }
  EXPECT_EQ(callers.events_for(watch), 200U);
}

TEST(LiveWorld, AClosedStreamLeavesNoWatcherBehind) {
  Callers callers;
  const CallId watch = callers.watch("a");
  ASSERT_EQ(callers.world().member(1).running().watches.watchers().size(), 1U);

  callers.bring(RpcCancelled{.call_id = watch});

  const server::VolatileState& memory = callers.world().member(1).running();
  EXPECT_EQ(memory.watches.watchers().size(), 0U);
  EXPECT_TRUE(memory.streams.empty());
  EXPECT_TRUE(memory.connections.empty());
  EXPECT_EQ(callers.live().open_calls(), 0U);
  EXPECT_TRUE(sim::event_queue_violations(callers.world()).empty());
}

TEST(LiveWorld, AClosedStreamWithVictimsLeavesNothingBehind) {
  Callers callers;
  const CallId watch = callers.watch("a");
  for (int i = 0; i < 200; ++i) callers.put("a", std::string(kLarge, 'x'));
  ASSERT_TRUE(callers.world().member(1).running().watches.has_victims());

  callers.bring(RpcCancelled{.call_id = watch});
  callers.pass(millis(50));

  EXPECT_TRUE(callers.world().member(1).running().streams.empty());
  EXPECT_FALSE(callers.world().member(1).running().watches.has_victims());
  EXPECT_TRUE(sim::event_queue_violations(callers.world()).empty());
}

TEST(LiveWorld, TheServerDoesNotWaitForADisconnectedClient) {
  Callers callers(3);
  ASSERT_TRUE(callers.live().act(sim::Crash{.member = 1, .survivors = {}}));
  ASSERT_TRUE(callers.live().act(sim::Crash{.member = 2, .survivors = {}}));
  const CallId put = callers.put("a", "1", 3);
  ASSERT_EQ(callers.answer_to(put), nullptr);
  ASSERT_EQ(callers.world().member(3).running().handlers.size(), 1U);

  callers.bring(RpcCancelled{.call_id = put});

  EXPECT_TRUE(callers.world().member(3).running().handlers.empty());
  EXPECT_EQ(callers.live().open_calls(), 0U);
}

TEST(LiveWorld, CallsAndWatchesOnACrashedMemberFailWithAStoppedError) {
  Callers callers;
  const CallId watch = callers.watch("a");

  ASSERT_TRUE(callers.live().act(sim::Crash{.member = 1, .survivors = {}}));
  callers.pass(millis(1));
  const CallId put = callers.put("a", "1");

  ASSERT_NE(callers.answer_to(watch), nullptr);
  EXPECT_EQ(callers.answer_to(watch)->error, Error(fail(Errc::Stopped).error()));
  ASSERT_NE(callers.answer_to(put), nullptr);
  EXPECT_EQ(callers.answer_to(put)->error, Error(fail(Errc::Stopped).error()));
}

TEST(LiveWorld, ARequestThatRequiresALeaderIsRefusedWithoutOne) {
  Callers callers(3);
  ASSERT_TRUE(callers.live().act(sim::Crash{.member = 1, .survivors = {}}));
  ASSERT_TRUE(callers.live().act(sim::Crash{.member = 2, .survivors = {}}));
  callers.pass(seconds(5));

  callers.bring(RpcRequest{.call_id = 9'000'000,
                           .caller = {.member = 3, .peer = "x", .needs_leader = true},
                           .request = empty_put("a")});

  ASSERT_NE(callers.answer_to(9'000'000), nullptr);
  EXPECT_EQ(callers.answer_to(9'000'000)->error, Error(fail(Errc::NoLeader).error()));
}

TEST(LiveWorld, DisconnectedClientsAreRemoved) {
  Callers callers;
  for (int i = 0; i < 300; ++i) {
    callers.connect("connection " + std::to_string(i));
    callers.put("a", std::to_string(i));
  }

  EXPECT_EQ(callers.world().clients().size(), 1U);
  EXPECT_TRUE(
      (*callers.world().clients().find(kFirstExternalClientId + 299))->external_clients().empty());
  EXPECT_EQ(callers.world().network().channels().size(), 2U);
}

std::vector<std::uint32_t> clients_in(const sim::World& world) {
  std::vector<std::uint32_t> out;
  for (const auto& [no, client] : world.clients()) out.push_back(no);
  return out;
}

// Histories and stories tell callers apart by it.
TEST(LiveWorld, AConnectionKeepsItsClientIdAndIdsAreNotReused) {
  Callers callers;
  const Presence first = callers.presence;
  callers.put("a", "1");
  callers.connect("second");
  callers.put("a", "2");
  callers.connect("a connection", first);
  callers.put("a", "3");
  EXPECT_EQ(clients_in(callers.world()), (std::vector<std::uint32_t>{101, 102}));

  callers.connect("third");
  callers.put("a", "4");

  EXPECT_EQ(clients_in(callers.world()), (std::vector<std::uint32_t>{101, 103}));
  EXPECT_TRUE(sim::event_queue_violations(callers.world()).empty());
}

TEST(LiveWorld, AClientIsRemovedOnlyAfterItsLastMessageArrives) {
  Callers callers;
  const CallId watch = callers.watch("a");
  const sim::ChannelId link{server::client_address(101), server::member_address(1),
                            server::Channel::Calls};
  ASSERT_TRUE(callers.live().act(sim::Hold{link}));
  callers.bring(RpcCancelled{.call_id = watch});
  callers.connect("second");
  callers.put("a", "1");
  EXPECT_EQ(clients_in(callers.world()), (std::vector<std::uint32_t>{101, 102}));
  EXPECT_FALSE(callers.live().act(
      sim::Submit{101, client::ExternalClientCommand(client::ExternalClientLeft{})}));

  ASSERT_TRUE(callers.live().act(sim::ReleaseHold{link}));
  callers.pass(millis(50));
  callers.connect("third");
  callers.put("a", "2");

  EXPECT_EQ(clients_in(callers.world()), std::vector<std::uint32_t>{103});
  EXPECT_TRUE(callers.world().member(1).running().streams.empty());
}

TEST(LiveWorld, LeasesExpireByTheHostClock) {
  Callers callers;
  const CallId grant =
      callers.ask(rpc::LeaseRequest(rpc::LeaseGrantRequest{.ttl = 5, .id = LeaseId(7)}));
  ASSERT_NE(callers.answer_to(grant), nullptr);
  rpc::PutRequest put;
  put.key = Blob("a");
  put.lease = LeaseId(7);
  callers.ask(put);

  callers.pass(millis(4'500));
  const std::int64_t before = callers.world().member(1).running().store.current_revision();
  callers.pass(millis(2'000));

  EXPECT_EQ(callers.world().member(1).running().store.current_revision(), before + 1);
}

TEST(LiveWorld, ASavedSessionReplaysToTheSameState) {
  Callers callers(3);
  const CallId watch = callers.watch("a");
  for (int i = 0; i < 50; ++i) {
    callers.put("a", std::to_string(i), static_cast<std::uint32_t>(i % 3 + 1));
    callers.pass(millis(37));
  }
  callers.bring(RpcCancelled{.call_id = watch});
  callers.ask(rpc::MaintenanceRequest(rpc::SnapshotRequest{}));
  callers.pass(seconds(3));

  const auto run = callers.live().saved();
  ASSERT_TRUE(run) << run.error().detail;
  const std::string file = script::to_text(*run);
  const auto read = script::read_run("session", file);
  ASSERT_TRUE(read) << read.error().detail;
  const auto again = script::replay("session", *read);
  ASSERT_TRUE(again) << again.error().detail;
  EXPECT_EQ(again->world().digest(), callers.world().digest());
  EXPECT_TRUE(again->world() == callers.world());
}

TEST(LiveWorld, InV35OnlyTheRightPasswordLogsInAndItIsNotRecordedInPlaintext) {
  Callers callers(1, server::Version::V3_5);
  rpc::AuthUserAddRequest add;
  add.name = "root";
  add.password = "a-secret-word";
  callers.ask(rpc::AuthRequest(add));
  callers.ask(rpc::AuthRequest(rpc::AuthRoleAddRequest{"root"}));
  callers.ask(rpc::AuthRequest(rpc::AuthUserGrantRoleRequest{"root", "root"}));
  callers.ask(rpc::AuthRequest(rpc::AuthEnableRequest{}));

  const CallId right =
      callers.ask(rpc::AuthRequest(rpc::AuthenticateRequest{"root", "a-secret-word"}));
  const CallId bad_login =
      callers.ask(rpc::AuthRequest(rpc::AuthenticateRequest{"root", "another"}));
  const auto& row = *callers.world().member(1).running().auth.users().find("root");
  const CallId stolen = callers.ask(
      rpc::AuthRequest(rpc::AuthenticateRequest{"root", std::string(row.password.view())}));

  ASSERT_NE(callers.answer_to(right), nullptr);
  EXPECT_FALSE(callers.answer_to(right)->error);
  ASSERT_NE(callers.answer_to(bad_login), nullptr);
  EXPECT_EQ(callers.answer_to(bad_login)->error, Error(fail(Errc::AuthFailed).error()));
  ASSERT_NE(callers.answer_to(stolen), nullptr);
  EXPECT_EQ(callers.answer_to(stolen)->error, Error(fail(Errc::AuthFailed).error()));
  const auto run = callers.live().saved();
  ASSERT_TRUE(run);
  const std::string file = script::to_text(*run);
  EXPECT_EQ(file.find("a-secret-word"), std::string::npos);
  EXPECT_EQ(file.find(base64("a-secret-word").substr(0, 12)), std::string::npos);
}

TEST(LiveWorld, WithAuthEnabledAPutNeedsAValidToken) {
  Callers callers;
  rpc::AuthUserAddRequest add;
  add.name = "root";
  add.password = "pw";
  callers.ask(rpc::AuthRequest(add));
  callers.ask(rpc::AuthRequest(rpc::AuthUserGrantRoleRequest{"root", "root"}));
  callers.ask(rpc::AuthRequest(rpc::AuthRoleAddRequest{"root"}));
  callers.ask(rpc::AuthRequest(rpc::AuthUserGrantRoleRequest{"root", "root"}));
  callers.ask(rpc::AuthRequest(rpc::AuthEnableRequest{}));
  const CallId login = callers.ask(rpc::AuthRequest(rpc::AuthenticateRequest{"root", "pw"}));
  const rpc::Response answer = response_of(*callers.answer_to(login));
  const std::string token = get<rpc::AuthenticateResponse>(get<rpc::AuthResponse>(answer)).token;

  const CallId none = callers.put("a", "1");
  const CallId bad_login = callers.ask(empty_put("a"), "abc.1");
  const CallId right = callers.ask(empty_put("a"), token);

  EXPECT_EQ(callers.answer_to(none)->error, Error(fail(Errc::UserEmpty).error()));
  EXPECT_EQ(callers.answer_to(bad_login)->error, Error(fail(Errc::InvalidAuthToken).error()));
  EXPECT_FALSE(callers.answer_to(right)->error);
}

// As Kubernetes' API server asks for it, so that it knows how new its copy is.
TEST(LiveWorld, AnIdleWatchGetsProgressNotifications) {
  Callers callers(1, server::Version::V3_6);
  const CallId watch = new_call_id();
  rpc::WatchCreateRequest request;
  request.key = Blob("quiet");
  request.progress_notify = true;
  callers.watch(watch, request);
  const CallId other = callers.watch("quiet");
  callers.put("loud", "1");

  callers.pass(seconds(std::int64_t{11} * 60));

  const auto responses = callers.responses_to(watch);
  ASSERT_EQ(responses.size(), 2U);
  const auto& progress = get<rpc::WatchResponse>(responses.back().what);
  EXPECT_TRUE(progress.events.empty());
  EXPECT_EQ(progress.watch_id, 0);
  EXPECT_EQ(progress.header.revision, 2);
  EXPECT_EQ(callers.responses_to(other).size(), 1U) << "who did not ask for it hears nothing";

  callers.pass(seconds(std::int64_t{11} * 60));
  EXPECT_EQ(callers.responses_to(watch).size(), 3U);
}

TEST(LiveWorld, ARunWithProgressNotificationsReplays) {
  sim::WorldConfig config = testing::live_config(1, server::Version::V3_6);
  config.settings.watches.progress_interval = seconds(1);
  LiveWorld live(config, true);
  ASSERT_TRUE(live.settle());
  rpc::WatchCreateRequest request;
  request.key = Blob("a");
  request.progress_notify = true;
  live.submit({RpcWatchRequest{.call_id = new_call_id(), .caller = {}, .request = request}},
              live.world().now());
  const Nanos until = live.world().now() + seconds(5).value();
  while (!live.run_until(until)) {
  }
  EXPECT_GE(live.take_responses().size(), 4U);

  // Saving replays every action and compares the result.
  const auto saved = live.saved();
  EXPECT_TRUE(saved) << saved.error().detail;
}

TEST(LiveWorld, ALearnerRejectsWatchesAndServesSnapshots) {
  Callers callers(1, server::Version::V3_6);
  rpc::MemberAddRequest add;
  add.peer_urls = {"http://127.0.0.1:22380"};
  add.is_learner = true;
  (void)callers.ask(rpc::ClusterRequest(add));
  (void)callers.live().act(sim::Join{.member = 2});
  callers.pass(seconds(10));
  ASSERT_EQ(callers.world().member_count(), 2U);

  const CallId watch = new_call_id();
  callers.bring(RpcWatchRequest{.call_id = watch,
                                .caller = {.member = 2, .peer = "b"},
                                .request = rpc::WatchCreateRequest()});
  const CallId snapshot = callers.ask(rpc::MaintenanceRequest(rpc::SnapshotRequest()), {}, 2);

  ASSERT_NE(callers.answer_to(watch), nullptr);
  EXPECT_EQ(callers.answer_to(watch)->error->code, Errc::NotForLearner);
  ASSERT_FALSE(callers.responses_to(snapshot).empty());
  EXPECT_FALSE(callers.responses_to(snapshot).front().error);
}

}  // namespace
}  // namespace orrery::net
