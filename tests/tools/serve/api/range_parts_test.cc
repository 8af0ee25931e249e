// Tests that the parts of etcd 3.7's KV.RangeStream merge into the Range response.
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "base/text.h"
#include "proto/codec.h"
#include "proto/rpc/rpc.h"
#include "serve/api/range_stream.h"
#include "serve/client/grpc_client.h"
#include "tests/tools/serve/programs.h"

namespace orrery::net {
namespace {

constexpr std::string_view kMethod = "/etcdserverpb.KV/RangeStream";
constexpr std::size_t kDefaultMaxBytes = 1'572'864;

rpc::RangeResponse response_with(int keys, std::size_t value_bytes) {
  rpc::RangeResponse out;
  out.header.revision = 77;
  for (int i = 0; i < keys; ++i) {
    rpc::KeyValue kv;
    kv.key = Blob(text("k{:04}", i));
    kv.value = Blob(std::string(value_bytes, 'v'));
    kv.mod_revision = i + 2;
    out.kvs.push_back(kv);
  }
  out.count = keys + 5;
  out.more = true;
  return out;
}

// What a part holds: a RangeResponse as its first field, whose length takes as many bytes as it needs.
rpc::RangeResponse held_by(const Bytes& part) {
  std::size_t at = 1;
  while ((static_cast<unsigned char>(part.at(at)) & 0x80U) != 0) ++at;
  return rpc::decode<rpc::RangeResponse>(BytesView(part).substr(at + 1)).value();
}

std::vector<std::size_t> keys_of(const std::vector<Bytes>& parts) {
  std::vector<std::size_t> out;
  out.reserve(parts.size());
  for (const Bytes& part : parts) out.push_back(held_by(part).kvs.size());
  return out;
}

TEST(RangeParts, GrowForSmallValuesAndShrinkForLargeOnes) {
  using Sizes = std::vector<std::size_t>;
  const auto small = range_parts(rpc::encode(response_with(100, 10)), kDefaultMaxBytes);
  EXPECT_EQ(keys_of(small), (Sizes{10, 20, 40, 30}));
  const auto large = range_parts(rpc::encode(response_with(30, 1'000)), 4'000);
  EXPECT_EQ(keys_of(large), (Sizes{10, 5, 5, 5, 5}));
  EXPECT_EQ(keys_of(range_parts(rpc::encode(response_with(0, 0)), 10)), (Sizes{0}));
}

TEST(RangeParts, MergeIntoTheWholeResponseWithTheHeaderInTheLast) {
  const rpc::RangeResponse whole = response_with(25, 3);
  const auto parts = range_parts(rpc::encode(whole), kDefaultMaxBytes);
  rpc::RangeResponse merged;
  for (const Bytes& part : parts) {
    rpc::RangeResponse one = held_by(part);
    const bool is_last = &part == &parts.back();
    EXPECT_EQ(one.header.revision, is_last ? 77 : 0);
    EXPECT_EQ(one.count, is_last ? 30 : 0);
    one.kvs.insert(one.kvs.begin(), merged.kvs.begin(), merged.kvs.end());
    merged = std::move(one);
  }
  EXPECT_EQ(merged, whole);
}

TEST(RangeParts, ExistFrom37OnAndOnlyInKeyOrder) {
  const testing::Serving newest("--as v3.7.0 --listen-client-port 0");
  const testing::Serving older("--as v3.6.4 --listen-client-port 0");
  GrpcClient caller(newest.endpoints());
  rpc::RangeRequest request;
  request.key = Blob("a");
  EXPECT_EQ(caller.ask_stream(kMethod, rpc::encode(request), seconds(5)).code, 0);
  request.sort_order = rpc::SortOrder::Descend;
  EXPECT_EQ(
      caller.ask_stream(kMethod, rpc::encode(request), seconds(5)),
      (GrpcClient::Reply{
          .code = 12, .message = "RangeStream does not support custom sort orders", .bytes = {}}));
  EXPECT_EQ(GrpcClient(older.endpoints()).ask_stream(kMethod, {}, seconds(5)).message,
            "unknown method RangeStream for service etcdserverpb.KV");
}

}  // namespace
}  // namespace orrery::net
