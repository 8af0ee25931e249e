// Tests exporting external clients' requests in full.
#include "exporter/requests.h"

#include <gtest/gtest.h>

#include "sim/client/external_clients.h"

namespace orrery::exporter {
namespace {

// As Kubernetes changes an object that it has read.
rpc::TxnRequest change() {
  rpc::PutRequest put;
  put.key = Blob("/registry/planets/mars");
  put.value = Blob("four");
  rpc::RangeRequest get;
  get.key = put.key;
  rpc::Compare unchanged;
  unchanged.target = rpc::CompareTarget::Mod;
  unchanged.key = put.key;
  unchanged.number = 7;
  rpc::TxnRequest out;
  out.compare = {unchanged};
  out.success = {{put}};
  out.failure = {{get}};
  return out;
}

TEST(Requests, ATransactionIsDescribedWithItsConditionAndBothBranches) {
  EXPECT_EQ(describe_request(rpc::Request(change())),
            "if mod /registry/planets/mars = 7: put /registry/planets/mars (4 bytes); else get "
            "/registry/planets/mars");
}

TEST(Requests, ARangeRequestsDescriptionIncludesItsLimitAndRevision) {
  rpc::RangeRequest get;
  get.key = Blob("/registry/");
  get.range_end = Blob("/registry0");
  get.limit = 500;
  get.revision = 12;

  EXPECT_EQ(describe_request(rpc::Request(get)), "get /registry/*, 500 at most, at revision 12");
}

TEST(Requests, ADeleteIsDescribedWithItsWholeKey) {
  const std::string key(60, 'k');
  rpc::DeleteRangeRequest erase;
  erase.key = Blob(key);

  EXPECT_EQ(describe_request(rpc::Request(erase)), "delete " + key);
}

TEST(Requests, APutThatKeepsTheOldValueShowsNone) {
  rpc::PutRequest put;
  put.key = Blob("a");
  put.ignore_value = true;

  EXPECT_EQ(describe_request(rpc::Request(put)), "put a");
}

TEST(Requests, AnUnknownComparisonIsAQuestionMark) {
  rpc::TxnRequest txn = change();
  txn.compare[0].result = static_cast<rpc::CompareResult>(9);

  EXPECT_TRUE(describe_request(rpc::Request(txn)).starts_with("if mod /registry/planets/mars ? 7"));
}

TEST(Requests, TheTableListsExternalRequestsUpToTheCursor) {
  sim::WorldConfig config;
  config.members = 1;
  sim::Timeline timeline(config);
  rpc::WatchCreateRequest watch;
  watch.key = Blob("a");
  watch.start_revision = 3;
  ASSERT_TRUE(timeline.perform(
      sim::Submit{.client = 101,
                  .command = client::ExternalClientCommand(client::ExternalClientWatch{
                      .ticket = 1, .via = 1, .request = watch, .token = {}})}));
  ASSERT_TRUE(timeline.perform(
      sim::Submit{.client = 101,
                  .command = client::ExternalClientCommand(client::ExternalClientRequest{
                      .ticket = 2, .via = 1, .request = change(), .token = {}})}));
  const std::string watched =
      "step,client,member,request\r\n1,c101,n1,\"watch a, from revision 3\"\r\n";

  EXPECT_TRUE(requests_table(timeline, {}).starts_with(watched + "2,c101,n1,\"if mod "));
  ASSERT_TRUE(timeline.jump(1));
  EXPECT_EQ(requests_table(timeline, {}), watched);
}

}  // namespace
}  // namespace orrery::exporter
