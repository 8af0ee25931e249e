// Tests the verdicts that come from starting the simulated server on a directory, and the repairs that follow.
#include "real_etcd/diagnose/trial_start.h"

#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/text.h"
#include "datadir/paths.h"
#include "proto/codec.h"
#include "proto/v2_request.h"
#include "real_etcd/diagnose/diagnosis.h"
#include "wal/log_reader.h"
#include "wal/wal.h"

namespace orrery::diagnose {
namespace {

using ::testing::AllOf;
using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;

datadir::MemberInfo initial_member(std::uint64_t id) {
  return {.id = NodeId(id),
          .name = text("n{}", id),
          .peer_urls = {text("http://10.0.0.{}:2380", id)},
          .client_urls = {}};
}

// The log of a cluster of three, from which directories without a store are written.
class WrittenLog {
 public:
  void add(const Bytes& data, raftpb::EntryType type = raftpb::EntryType::Normal) {
    entries.push_back(
        {.type = type, .term = Term(2), .index = Index(entries.size() + 1), .data = Blob(data)});
  }

  void put(std::string_view key) {
    rpc::PutRequest request;
    request.key = Blob(key);
    rpc::InternalRequest entry;
    entry.id = entries.size();
    entry.request = request;
    add(rpc::encode(entry));
  }

  void update_n3(std::vector<std::string> urls) {
    datadir::MemberInfo info = initial_member(3);
    info.peer_urls = std::move(urls);
    raftpb::ConfChange change;
    change.id = entries.size();
    change.type = raftpb::ConfChangeType::UpdateNode;
    change.node_id = info.id;
    change.context = Blob(datadir::to_json(info));
    add(raftpb::encode(change), raftpb::EntryType::ConfChange);
  }

  disk::Disk disk_of(std::uint64_t id, std::uint64_t commit, wal::Options options = {}) const {
    disk::Disk out;
    const walpb::Metadata metadata{.node_id = NodeId(id), .cluster_id = 99};
    auto log = wal::Wal::create(out, datadir::kWalDir, walpb::encode(metadata), options).value();
    for (const raftpb::Entry& entry : entries) {
      const raftpb::HardState state{.term = Term(2), .vote = {}, .commit = Index(commit)};
      const bool is_full = log.write(out, std::vector{entry}, state).value() == wal::Next::Cut;
      for (auto phase = wal::CutPhase::CloseTail; is_full && phase != wal::CutPhase::Done;) {
        phase = log.cut(out, phase).value();
      }
      EXPECT_TRUE(log.sync(out));
    }
    return out;
  }

  std::vector<DirectoryScan> scans(std::uint64_t commit) const {
    std::vector<DirectoryScan> out;
    for (const std::uint64_t id : {1U, 2U, 3U}) {
      out.push_back(directory_scan(text("n{}", id), disk_of(id, commit)));
    }
    return out;
  }

  std::vector<raftpb::Entry> entries =
      datadir::founding_entries({initial_member(1), initial_member(2), initial_member(3)});
};

StartCheck start_on(const disk::Disk& disk) {
  return TrialStart(directory_scan("n1", disk), {}).check();
}

TEST(TrialStart, ALogWithAGapStopsTheMemberWithEtcdsMessage) {
  WrittenLog log;
  log.put("a");
  EXPECT_EQ(start_on(log.disk_of(1, 4)).obstacle, StartObstacle::None);
  EXPECT_EQ(start_on(log.disk_of(1, 5)).error, "is out of range");

  log.entries.back().index = Index(6);
  EXPECT_EQ(start_on(log.disk_of(1, 3)).error, "failed to read WAL, cannot be repaired");
}

TEST(TrialStart, OnlyTheLastSegmentMayBeTruncatedAndNoneMayBeMissing) {
  WrittenLog log;
  for (int i = 0; i < 10; ++i) log.put(std::string(1000, 'k'));
  const disk::Disk whole = log.disk_of(1, 3, {.segment_bytes = 4096});
  const std::vector<std::string> names = wal::segment_names(whole, datadir::kWalDir);
  ASSERT_EQ(names.size(), 3U);
  const auto path = [&](std::size_t i) { return text("{}/{}", datadir::kWalDir, names[i]); };
  const auto truncated = [&](std::size_t i) {
    disk::Disk out = whole;
    EXPECT_TRUE(out.truncate(path(i), 500));
    return out;
  };
  disk::Disk without_first = whole;
  ASSERT_TRUE(without_first.remove(path(0)));

  EXPECT_EQ(start_on(truncated(2)).obstacle, StartObstacle::None);
  EXPECT_EQ(start_on(truncated(1)).error, "unexpected EOF");
  EXPECT_EQ(start_on(without_first).error, "failed to open WAL");
}

// etcd #9173
TEST(TrialStart, AnInvalidPeerUrlStopsEveryOtherMemberAndIsNotRestored) {
  using Urls = std::vector<std::string>;
  for (const Urls& urls :
       {Urls{"10.0.0.3:2380"}, Urls{"http://10.0.0.3"}, Urls{"http://h:1/x"}, Urls{}}) {
    WrittenLog log;
    log.update_n3(urls);

    const Diagnosis account = account_of(log.scans(4));

    EXPECT_THAT(account.headline, HasSubstr("n1 and n2 panic at every start"));
    EXPECT_THAT(account.forecast,
                ElementsAre("n1 and n2 won't start: etcd exits with \"failed NewURLs\".",
                            "n3 will start, but without a quorum."));
    EXPECT_THAT(account.advice.commands,
                Contains(HasSubstr("--initial-advertise-peer-urls=http://10.0.0.3:2380 ")));
  }
}

TEST(TrialStart, AValidUpdateStopsNoMember) {
  WrittenLog log;
  log.update_n3({" https://other:2380"});

  EXPECT_THAT(account_of(log.scans(4)).forecast,
              ElementsAre("n1, n2 and n3 will start and catch up."));
}

TEST(TrialStart, AMemberThatIsOpenedAloneIsToldOfItsOwnInvalidUrl) {
  WrittenLog log;
  log.update_n3({"10.0.0.3:2380"});

  EXPECT_THAT(account_of(std::vector{log.scans(4).back()}).headline,
              HasSubstr("n3 has an invalid peer URL"));
}

// n2 and n3 have damaged logs, and n1's store has applied this entry.
std::string rebuild_advice(const WrittenLog& log, std::uint64_t commit, std::uint64_t applied) {
  std::vector<DirectoryScan> members = log.scans(commit);
  members[0].store = {.is_readable = true, .applied = Index(applied)};
  members[0].identity.members[0].client_urls = {"http://10.0.0.1:2379"};
  for (DirectoryScan& one : members) one.identity.members = members[0].identity.members;
  members[1].log.is_damaged = members[2].log.is_damaged = true;
  members[0].store.file = backend::Backend::create().committed();
  return to_text(advice_of(members, {}, {{.member = 1}, {.member = 2}}));
}

TEST(DroppedData, V2KeysAreKeptIfALogReachesAsFarAsAStoreAndNamedOtherwise) {
  WrittenLog log;
  for (const char* path : {"/1/net/config", "/1/gone"}) {
    log.add(rpc::encode(rpc::V2Request{.id = 1, .method = "PUT", .path = path}));
  }
  log.add(rpc::encode(rpc::V2Request{.id = 2, .method = "DELETE", .path = "/1/gone"}));
  log.put("a");

  EXPECT_THAT(rebuild_advice(log, 7, 7),
              AllOf(HasSubstr("from n1's log"), HasSubstr("but with --force-new-cluster")));
  EXPECT_THAT(rebuild_advice(log, 6, 7),
              AllOf(HasSubstr("from n1's store"), HasSubstr("drops the v2 key \"/net/config\". ")));
}

TEST(DroppedData, WritesBeyondTheLastRecordedCommitAreNamed) {
  WrittenLog log;
  for (const char* key : {"a", "b", "c"}) log.put(key);

  EXPECT_THAT(rebuild_advice(log, 4, 4),
              AllOf(HasSubstr("changes to the keys \"b\", \"c\"."), Not(HasSubstr("v2"))));
  EXPECT_THAT(rebuild_advice(log, 6, 6), Not(HasSubstr("changes to")));
}

}  // namespace
}  // namespace orrery::diagnose
