// Tests the Lock and Election services on a live world, without a transport.
#include <deque>

#include <gtest/gtest.h>

#include "proto/codec.h"
#include "proto/rpc/rpc.h"
#include "serve/server/lock_election_services.h"
#include "tests/tools/serve/callers.h"

namespace orrery::net {
namespace {

class RecipeCallers {
 public:
  CallId call(ExtraMethod method, ExtraRequest request) {
    const CallId call_id = next_++;
    std::vector<RpcEvent> events;
    recipes.begin({.events = events, .responses = responses},
                  {.call_id = call_id,
                   .caller = {.member = 1, .peer = "a caller", .token = token},
                   .method = method,
                   .request = std::move(request)});
    run(std::move(events));
    // A watch from a revision that exists is served by the next round of catching up.
    for (int i = 0; i < 4; ++i) {
      callers.pass(millis(150));
      run({});
    }
    return call_id;
  }

  void cancel(CallId call_id) {
    std::vector<RpcEvent> events;
    EXPECT_TRUE(recipes.cancel({.events = events, .responses = responses}, call_id));
    run(std::move(events));
  }

  // Processes events until no request is left.
  void run(std::vector<RpcEvent> events) {
    std::deque<RpcEvent> waiting(events.begin(), events.end());
    do {
      if (!waiting.empty()) {
        callers.bring(waiting.front());
        waiting.pop_front();
      }
      std::vector<RpcEvent> more;
      for (const client::ExternalClientResponse& response : callers.take_responses()) {
        (void)recipes.on_response({.events = more, .responses = responses}, response);
      }
      waiting.insert(waiting.end(), more.begin(), more.end());
    } while (!waiting.empty());
  }

  LeaseId lease(std::int64_t id) {
    callers.ask(rpc::LeaseRequest(rpc::LeaseGrantRequest{.ttl = 60, .id = LeaseId(id)}));
    return LeaseId(id);
  }

  // Enables auth, and makes the later calls as root.
  void log_in_as_root() {
    callers.ask(rpc::AuthRequest(rpc::AuthUserAddRequest{
        .name = "root", .password = "pw", .options = {}, .hashed_password = {}}));
    callers.ask(rpc::AuthRequest(rpc::AuthUserGrantRoleRequest{.user = "root", .role = "root"}));
    callers.ask(rpc::AuthRequest(rpc::AuthEnableRequest{}));
    const CallId login =
        callers.ask(rpc::AuthRequest(rpc::AuthenticateRequest{.name = "root", .password = "pw"}));
    callers.pass(seconds(1));
    const auto response = get<rpc::Response>(callers.responses_to(login).at(0).what);
    token = get<rpc::AuthenticateResponse>(get<rpc::AuthResponse>(response)).token;
  }

  std::vector<RpcResponse> responses_to(CallId call_id) const {
    std::vector<RpcResponse> out;
    for (const RpcResponse& one : responses) {
      if (one.call_id == call_id) out.push_back(one);
    }
    return out;
  }

  std::int64_t keys() const {
    return static_cast<std::int64_t>(callers.world().member(1).running().store.index().size());
  }

  testing::Callers callers;
  LockElectionServices recipes;
  std::vector<RpcResponse> responses;
  std::string token;

 private:
  CallId next_ = 1'000'000;
};

ExtraRequest named(std::string_view name, LeaseId lease = LeaseId(0), std::string_view value = "") {
  ExtraRequest out;
  out.name = Blob(name);
  out.lease = lease;
  out.value = Blob(value);
  return out;
}

TEST(LockElectionServices, ASecondLockCallWaitsUntilTheFirstHolderUnlocks) {
  RecipeCallers service;
  const CallId first = service.call(ExtraMethod::Lock, named("m", service.lease(0xa1)));
  const CallId second = service.call(ExtraMethod::Lock, named("m", service.lease(0xb2)));
  ASSERT_EQ(service.responses_to(first).size(), 1U);
  EXPECT_NE(service.responses_to(first)[0].message->find("m/a1"), std::string::npos);
  EXPECT_TRUE(service.responses_to(second).empty());

  service.call(ExtraMethod::Unlock, named("m/a1"));

  ASSERT_EQ(service.responses_to(second).size(), 1U);
  EXPECT_NE(service.responses_to(second)[0].message->find("m/b2"), std::string::npos);
  EXPECT_EQ(service.recipes.size(), 0U);
}

TEST(LockElectionServices, AnUnknownLeaseIsRefused) {
  RecipeCallers service;
  const CallId lock = service.call(ExtraMethod::Lock, named("m", LeaseId(99)));

  ASSERT_EQ(service.responses_to(lock).size(), 1U);
  EXPECT_EQ(service.responses_to(lock)[0].error,
            (Error{Errc::Unmapped, "etcdserver: requested lease not found"}));
}

TEST(LockElectionServices, ALockCallWithoutALeaseIsGrantedANewLease) {
  RecipeCallers service;
  const CallId lock = service.call(ExtraMethod::Lock, named("m"));

  ASSERT_EQ(service.responses_to(lock).size(), 1U);
  EXPECT_TRUE(service.responses_to(lock)[0].message);
  EXPECT_EQ(service.callers.world().member(1).running().lessor.leases().size(), 1U);
}

TEST(LockElectionServices, ACanceledWaiterLeavesNoKeyBehind) {
  RecipeCallers service;
  service.call(ExtraMethod::Lock, named("m", service.lease(1)));
  const CallId second = service.call(ExtraMethod::Lock, named("m", service.lease(2)));
  const server::VolatileState& memory = service.callers.world().member(1).running();
  ASSERT_EQ(memory.lessor.keys_of(LeaseId(2)).size(), 1U);

  service.cancel(second);

  EXPECT_TRUE(memory.lessor.keys_of(LeaseId(2)).empty());
  EXPECT_TRUE(memory.streams.empty());
}

// As on etcd 3.4.23, whose clean-up names no user.
TEST(LockElectionServices, WithAuthEnabledACanceledWaiterKeepsItsKey) {
  for (const ExtraMethod method : {ExtraMethod::Lock, ExtraMethod::Campaign}) {
    RecipeCallers service;
    const LeaseId holder = service.lease(1);
    const LeaseId waiter = service.lease(2);
    service.log_in_as_root();
    service.call(method, named("m", holder));

    service.cancel(service.call(method, named("m", waiter)));

    const server::VolatileState& memory = service.callers.world().member(1).running();
    EXPECT_EQ(memory.lessor.keys_of(waiter).size(), 1U);
    EXPECT_TRUE(memory.streams.empty());
  }
}

TEST(LockElectionServices, AnElectionIsWonProclaimedObservedAndResigned) {
  RecipeCallers service;
  const CallId observer = service.call(ExtraMethod::Observe, named("e"));
  EXPECT_TRUE(service.responses_to(observer).empty());

  const CallId won = service.call(ExtraMethod::Campaign, named("e", service.lease(7), "one"));
  const CallId waits = service.call(ExtraMethod::Campaign, named("e", service.lease(8), "two"));
  ASSERT_EQ(service.responses_to(won).size(), 1U);
  EXPECT_TRUE(service.responses_to(waits).empty());
  ASSERT_EQ(service.responses_to(observer).size(), 1U);
  EXPECT_NE(service.responses_to(observer)[0].message->find("one"), std::string::npos);

  ExtraRequest act = named("");
  act.value = Blob("three");
  act.leader = ExtraRequest::LeaderKey{
      .name = Blob("e"), .key = Blob("e/7"), .revision = 2, .lease = LeaseId(7)};
  const CallId proclaimed = service.call(ExtraMethod::Proclaim, act);
  ASSERT_EQ(service.responses_to(proclaimed).size(), 1U);
  EXPECT_FALSE(service.responses_to(proclaimed)[0].error);
  EXPECT_EQ(service.responses_to(observer).size(), 2U);

  service.call(ExtraMethod::Resign, act);
  EXPECT_EQ(service.responses_to(waits).size(), 1U);
  ASSERT_EQ(service.responses_to(observer).size(), 3U);
  EXPECT_NE(service.responses_to(observer)[2].message->find("two"), std::string::npos);
  const CallId late = service.call(ExtraMethod::Proclaim, act);
  EXPECT_EQ(service.responses_to(late)[0].error->detail, "election: not leader");
}

TEST(LockElectionServices, AnElectionWithoutCandidatesHasNoLeader) {
  RecipeCallers service;
  const CallId leader = service.call(ExtraMethod::Leader, named("e"));
  const CallId resign = service.call(ExtraMethod::Resign, named("e"));

  EXPECT_EQ(service.responses_to(leader)[0].error->detail, "election: no leader");
  EXPECT_EQ(service.responses_to(resign)[0].error->detail, "\"leader\" field must be provided");
}

TEST(SmallMessages, TruncatedLockAndCampaignRequestsFailToDecode) {
  const std::string whole("\x0a\x01m\x10\x07\x1a\x01v", 8);
  const auto read = decode_extra_request(ExtraMethod::Campaign, whole);
  ASSERT_TRUE(read);
  EXPECT_EQ(read->name, Blob("m"));
  EXPECT_EQ(read->lease, LeaseId(7));
  EXPECT_EQ(read->value, Blob("v"));
  for (const std::size_t size : {1U, 2U, 4U, 6U, 7U}) {
    EXPECT_FALSE(decode_extra_request(ExtraMethod::Campaign, whole.substr(0, size))) << size;
  }
  EXPECT_FALSE(decode_extra_request(ExtraMethod::Lock, std::string("\x0a\xff\xff\xff\xff\x7f", 6)));
}

}  // namespace
}  // namespace orrery::net
