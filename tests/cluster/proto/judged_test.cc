// Tests that every message is encoded and decoded as by libprotobuf, for valid and invalid input.
#include <gtest/gtest.h>

#include "base/text.h"
#include "proto/codec.h"
#include "proto/wire.h"
#include "tests/cluster/proto/all_messages.h"
#include "tests/cluster/proto/judge.h"
#include "tests/cluster/proto/random_values.h"

namespace orrery {
namespace {

namespace pb = google::protobuf;

ProtoChecker& oracle() {
  static ProtoChecker out;
  return out;
}

template <class M>
void expect_same_bytes(const std::string& name, const M& message) {
  const Bytes bytes = wire::encode(message);
  EXPECT_EQ(wire::encoded_size(message), bytes.size());
  const Result<M> back = wire::decode<M>(bytes);
  ASSERT_TRUE(back) << name << ": " << back.error().detail;
  EXPECT_EQ(*back, message) << name;
  const auto judged = oracle().read(name, bytes);
  ASSERT_NE(judged, nullptr) << name;
  EXPECT_EQ(judged->SerializeAsString(), bytes) << name;
}

TEST(AgainstLibprotobuf, EncodingMatchesLibprotobuf) {
  for_each_message([](auto named) {
    RandomValues random(1);
    for (int i = 0; i < 200 && !testing::Test::HasFailure(); ++i) {
      expect_same_bytes(named.name, random.some<typename decltype(named)::Message>());
    }
  });
}

TEST(AgainstLibprotobuf, LogPayloadsMatchLibprotobuf) {
  RandomValues random(2);
  for (int i = 0; i < 100; ++i) {
    for_each_payload(random, [&](const rpc::InternalRequest& request) {
      expect_same_bytes("etcdserverpb.InternalRaftRequest", request);
    });
  }
}

Bytes varint(std::uint64_t value) {
  Bytes out;
  wire::append_varint(out, value);
  return out;
}

// A field that is in no .proto file: a number, a text, a group with something in it, eight bytes or four.
Bytes unknown_field(RandomValues& random) {
  const std::uint64_t number = 2'000 + random.below_bound(1'000'000);
  const auto tag = [&](unsigned type) { return varint(number << 3U | type); };
  switch (random.below_bound(5)) {
    case 0: return tag(0) + varint(random.below_bound(1'000'000));
    case 1: return tag(2) + varint(3) + "abc";
    case 2: return tag(3) + varint(1U << 3U) + varint(7) + tag(4);
    case 3: return tag(1) + "8 bytes.";
    default: return tag(5) + "four";
  }
}

// Truncates, alters or extends the bytes, as a torn file or a faulty client might.
Bytes damaged(Bytes bytes, RandomValues& random) {
  const std::size_t at = random.below_bound(bytes.size() + 1);
  const char any = static_cast<char>(random.below_bound(256));
  switch (random.below_bound(6)) {
    case 0: bytes.resize(at); break;
    case 1: bytes.replace(at, 1, 1, any); break;
    case 2: bytes.insert(at, 1, any); break;
    case 3: bytes.insert(at, unknown_field(random)); break;
    case 4: bytes = unknown_field(random) + bytes; break;
    default: bytes += bytes.substr(at);
  }
  return bytes;
}

// What is refused for more than its form: an enum's number that a later one replaced, a request that asks for nothing.
bool has_reason(const Error& error) {
  return error.detail.ends_with("is unknown") || error.detail.ends_with("it asks for nothing");
}

struct Verdicts {
  int read = 0;
  int refused = 0;
};

template <class M>
void expect_same_reading(const std::string& name, const Bytes& bytes, Verdicts& verdicts) {
  const Result<M> ours = wire::decode<M>(bytes);
  const auto judged = oracle().read(name, bytes);
  if (!ours) {
    ++verdicts.refused;
    EXPECT_TRUE(judged == nullptr || etcd_refuses(*judged) || has_reason(ours.error()))
        << name << " " << hex(bytes) << ": " << ours.error().detail;
    return;
  }
  ++verdicts.read;
  ASSERT_TRUE(judged != nullptr && !etcd_refuses(*judged)) << name << " " << hex(bytes);
  const auto again = oracle().read(name, wire::encode(*ours));
  ASSERT_NE(again, nullptr);
  EXPECT_TRUE(hold_the_same(*judged, *again)) << name << " " << hex(bytes);
}

TEST(AgainstLibprotobuf, DamagedBytesAreReadOrRefusedAsLibprotobufDoes) {
  Verdicts verdicts;
  for_each_message([&](auto named) {
    using M = typename decltype(named)::Message;
    RandomValues random(3);
    for (int i = 0; i < 400 && !testing::Test::HasFailure(); ++i) {
      expect_same_reading<M>(named.name, damaged(wire::encode(random.some<M>()), random), verdicts);
    }
  });
  EXPECT_GT(verdicts.read, 10'000);
  EXPECT_GT(verdicts.refused, 10'000);
}

// Transactions, each in the one before: `{success: [{request_txn: ...}]}`.
Bytes nested(int depth) {
  Bytes out;
  for (int i = 0; i < depth; ++i) {
    for (const unsigned field : {4U, 2U}) {
      Bytes outer;
      wire::append_bytes_field(outer, field, out);
      out = std::move(outer);
    }
  }
  return out;
}

TEST(AgainstLibprotobuf, TheNestingDepthLimitMatchesLibprotobuf) {
  for (const int depth : {1, 49, 50, 51, 52, 100, 10'000}) {
    const Bytes bytes = nested(depth);
    EXPECT_EQ(wire::decode<rpc::TxnRequest>(bytes).has_value(),
              oracle().read("etcdserverpb.TxnRequest", bytes) != nullptr)
        << depth;
  }
  Bytes groups;
  for (int depth = 1; depth < 150; ++depth) {
    groups.insert(groups.begin(), '\x7b');
    groups.push_back('\x7c');
    EXPECT_EQ(wire::decode<rpc::PutRequest>(groups).has_value(),
              oracle().read("etcdserverpb.PutRequest", groups) != nullptr)
        << depth;
  }
}

// What is written becomes part of a disk, and so of the digest of every saved run.
TEST(AgainstLibprotobuf, EncodingsMatchThoseOfTheFirstSavedRuns) {
  Digest all = 0;
  for_each_message([&](auto named) {
    RandomValues random(11);
    Digest of_message = 0;
    for (int i = 0; i < 1000; ++i) {
      const Bytes bytes = wire::encode(random.some<typename decltype(named)::Message>());
      of_message = combine(of_message, digest_bytes(bytes));
    }
    all = combine(all, of_message);
  });
  EXPECT_EQ(all, 13611924971380970464U);
}

}  // namespace
}  // namespace orrery
