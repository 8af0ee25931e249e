#include "course/raft_grader/stages.h"

#include <algorithm>
#include <array>

#include "course/raft_grader/scenarios.h"

namespace orrery::course::raft_grader {

namespace {

using Check = ScenarioCheck;

// -- The searches. Each keeps the faults of the one before it.

constexpr FuzzPlan kElections{.members = 3,
                              .runs = 120,
                              .messages = 100,
                              .lost_from_leader = 90,
                              .lost = 10,
                              .late = 35,
                              .meeting_timers = 70};

constexpr FuzzPlan with_power_cuts(FuzzPlan plan) {
  plan.power_cuts = 150;
  plan.has_durable_log = true;  // without clients, a lost log goes unnoticed
  return plan;
}

constexpr FuzzPlan with_writes(std::uint32_t members, std::uint64_t runs) {
  FuzzPlan plan = kElections;
  plan.members = members;
  plan.runs = runs;
  plan.messages = 100 * std::uint64_t{members};
  plan.lost_from_leader = 30;
  plan.late = 15;
  plan.meeting_timers = 30;
  plan.power_cuts = 20;
  plan.clients = 3;
  return plan;
}

constexpr FuzzPlan with_unreliable_network(FuzzPlan plan) {
  plan.lost_from_leader = 15;
  plan.reordered = 15;
  plan.duplicated = 15;
  plan.has_durable_log = true;
  return plan;
}

constexpr FuzzPlan with_reads(std::uint64_t runs, bool asks_twice, std::int64_t quota_bytes = 0) {
  FuzzPlan plan = with_unreliable_network(with_writes(3, runs));
  plan.meeting_timers = 0;  // that makes other timers late, which a lease need not survive
  plan.power_cuts = 8;
  plan.reads = true;
  plan.asks_twice = asks_twice;
  plan.quota_bytes = quota_bytes;
  return plan;
}

// -- Lab 21

constexpr std::array kProtocolRules{
    StageRule{"answers", 2,
              "The program responds to every event, and the members exchange messages"},
    StageRule{"forgets", 1, "A start event resets all volatile state"},
    StageRule{
        "repeats", 2,
        "The program is deterministic: a new process gives the same responses to the same events"},
};
constexpr std::array kProtocolChecks{Check{"answers", scenarios::exchange_messages}};

// -- Lab 22

constexpr std::array kElectionRules{
    StageRule{"found", 3, "A leader is elected"},
    StageRule{"stays", 2, "The leader is stable while there are no faults"},
    StageRule{"another", 4,
              "A crashed or partitioned leader is replaced, and the old leader steps down"},
    StageRule{"majority", 2, "No member becomes leader without a majority"},
    StageRule{"single", 4, "No term has two leaders"},
};
constexpr std::array kElectionMeanings{
    Meaning{SafetyEventKind::TwoLeaders, "single"},
    Meaning{SafetyEventKind::VoteForgotten, "single"},
    Meaning{SafetyEventKind::VoteUnsaved, "single"},
    Meaning{SafetyEventKind::Silence, "found"},
};
constexpr std::array kElectionChecks{
    Check{"found", scenarios::split_vote},
    Check{"found", scenarios::split_vote, 5},
    Check{"stays", scenarios::stable_leader},
    Check{"stays", scenarios::losing_candidate},
    Check{"another", scenarios::leader_crashes},
    Check{"another", scenarios::leader_is_partitioned},
    Check{"another", scenarios::old_leader_hears_follower, 3, {"stays"}},
    Check{"another", scenarios::old_leader_keeps_sending, 5, {"stays"}},
    Check{"another", scenarios::deposed_leader_campaigns, 3, {"stays"}},
    Check{"another", scenarios::losers_campaign, 3, {"stays"}},
    Check{"majority", scenarios::half_is_no_majority, 4},
    Check{"majority", scenarios::duplicate_votes, 5},
    Check{"single", scenarios::second_candidate},
    Check{"single", scenarios::second_candidate_after_heartbeat},
    Check{"single", scenarios::late_votes},
};
constexpr std::array kElectionSearches{Search{"single", kElections}};

// -- Lab 23

constexpr std::array kVoteRules{
    StageRule{"vote", 4,
              "A member that votes, crashes and restarts does not vote for a different candidate "
              "in the same term"},
    StageRule{"saved", 3,
              "A member saves its term and vote to disk before it sends any message that depends "
              "on them"},
    StageRule{"single", 3, "No term has two leaders, even if members crash and restart"},
};
constexpr std::array kVoteMeanings{
    Meaning{SafetyEventKind::TwoLeaders, "single", {"vote", "saved"}},
    Meaning{SafetyEventKind::VoteForgotten, "vote"},
    Meaning{SafetyEventKind::VoteUnsaved, "saved"},
};
constexpr std::array kVoteChecks{
    Check{"single", scenarios::second_candidate},
    Check{"single", scenarios::second_candidate_after_heartbeat},
    Check{"single", scenarios::late_votes},
    Check{"single", scenarios::duplicate_votes_for_a_minority, 5},
    Check{"vote", scenarios::voter_restarts},
    Check{"vote", scenarios::winner_restarts},
    Check{"saved", scenarios::voter_has_slow_disk},
    Check{"saved", scenarios::candidate_has_slow_disk},
    Check{"saved", scenarios::follower_restarts_in_its_term},
};
constexpr std::array kVoteSearches{
    Search{"single", with_power_cuts(kElections), {"vote", "saved"}}};

// -- Lab 24

constexpr std::array kReplicationRules{
    StageRule{"order", 4, "All members apply the same client requests in the same order"},
    StageRule{"away", 3, "Requests succeed while one of three members is down"},
    StageRule{"majority", 3,
              "No entry is applied, or acknowledged to a client, until a majority of the members "
              "have it"},
    StageRule{"redirect", 2,
              "A follower either redirects a client to the leader or forwards the client's request "
              "to the leader"},
    StageRule{"few", 3,
              "Three members exchange at most 500 messages in total while they commit ten writes "
              "and then idle for up to 2 s"},
};
constexpr std::array kReplicationMeanings{Meaning{SafetyEventKind::Silence, "order"}};
constexpr std::array kReplicationChecks{
    Check{"order", scenarios::concurrent_writes},
    Check{"away", scenarios::follower_is_down},
    Check{"majority", scenarios::leader_without_majority},
    Check{"majority", scenarios::leader_without_majority, 4},
    Check{"majority", scenarios::late_heartbeat_replies},
    Check{"redirect", scenarios::redirect},
    Check{"few", scenarios::message_count},
    Check{"order", scenarios::vote_for_shorter_log, 3, {"away", "majority"}},
    Check{"order", scenarios::vote_for_earlier_term, 3, {"away", "majority"}},
};

// -- Lab 25

constexpr std::array kRepairRules{
    StageRule{"catch-up", 3, "A follower that has missed entries receives them from the leader"},
    StageRule{"give-way", 3,
              "If a follower's entry conflicts with the leader's log, the follower deletes that "
              "entry and all later ones"},
    StageRule{"quick", 3,
              "If a follower has 50 conflicting entries, the leader finds where their logs diverge "
              "in at most 25 round trips"},
    StageRule{
        "old-term", 3,
        "A leader does not commit an entry from an earlier term just because a majority stores it"},
    StageRule{
        "safety", 3,
        "Once a member has applied an entry, no member applies a different entry at that index"},
};
constexpr std::array kRepairMeanings{
    Meaning{SafetyEventKind::OldTermEntry, "old-term"},
    Meaning{SafetyEventKind::KeptEntry, "give-way"},
    Meaning{SafetyEventKind::OtherEntry, "safety"},
    Meaning{SafetyEventKind::Silence, "catch-up"},
};
constexpr std::array kRepairChecks{
    Check{"catch-up", scenarios::lagging_follower},
    Check{"give-way", scenarios::conflicting_entries},
    Check{"give-way", scenarios::conflicting_suffix},
    Check{"quick", scenarios::fifty_conflicts, 5, {"give-way"}},
    Check{"quick", scenarios::fifty_later_conflicts, 3, {"give-way"}},
    Check{"old-term", scenarios::figure_8},
    Check{"safety", scenarios::candidate_with_shorter_log},
    Check{"safety", scenarios::candidate_with_longer_log, 3, {"give-way"}},
    Check{"safety", scenarios::lagging_voters, 5},
    Check{"safety", scenarios::heartbeat_over_conflict, 3, {"give-way"}},
    Check{"safety", scenarios::leader_returns, 5, {"give-way"}},
};
constexpr std::array kRepairSearches{
    Search{"safety", with_writes(3, 40), {"give-way", "old-term"}},
    Search{"safety", with_writes(5, 25), {"give-way", "old-term"}}};

// -- Lab 26

constexpr std::array kRecoveryRules{
    StageRule{"dark", 4, "Committed entries survive when all members crash at once"},
    StageRule{"one-by-one", 3, "Committed entries survive when members crash one after another"},
    StageRule{
        "network", 3,
        "Committed entries survive when messages are lost, delayed, duplicated and reordered"},
};
constexpr std::array kRecoveryChecks{
    Check{"dark", scenarios::only_leader_restarts},
    Check{"dark", scenarios::only_follower_restarts},
    Check{"dark", scenarios::followers_have_slow_disks},
    Check{"dark", scenarios::all_crash_at_each_step},
    Check{"one-by-one", scenarios::rolling_restarts},
    Check{"one-by-one", scenarios::overwritten_entries_restart, 3, {"dark"}},
    Check{"one-by-one", scenarios::follower_forgets_term, 5, {"dark"}},
    Check{"network", scenarios::stale_append_entries},
    Check{"network", scenarios::leader_returns, 5},
    Check{"network", scenarios::duplicate_votes, 5},
    Check{"network", scenarios::duplicate_acknowledgments, 5},
};
constexpr std::array kRecoverySearches{
    Search{"network", with_unreliable_network(with_writes(3, 50)), {"dark", "one-by-one"}},
    Search{"network", with_unreliable_network(with_writes(5, 15)), {"dark", "one-by-one"}}};

// -- Lab 27

constexpr std::array kStoreRules{
    StageRule{"one-order", 5, "The client history is linearizable"},
    StageRule{"once", 4, "A duplicate request is applied only once"},
    StageRule{"nothing-old", 3, "A partitioned leader serves no stale reads"},
    StageRule{"answered", 3, "A client that can reach a majority gets a response"},
};
constexpr std::array kStoreMeanings{
    Meaning{SafetyEventKind::Silence, "answered"},
    Meaning{SafetyEventKind::NoOrder, "one-order", {"once", "nothing-old"}},
};
constexpr std::array kStoreChecks{
    Check{"answered", scenarios::clients_outlive_leader},
    Check{"one-order", scenarios::every_operation},
    Check{"nothing-old", scenarios::read_at_old_leader},
    Check{"one-order", scenarios::pending_write_is_lost},
    Check{"one-order", scenarios::pending_write_survives},
    Check{"one-order", scenarios::read_at_new_leader, 3, {"nothing-old"}},
    Check{"one-order", scenarios::read_during_first_repair, 3, {"nothing-old"}},
    Check{"one-order", scenarios::read_at_reelected_leader, 3, {"nothing-old"}},
    Check{"once", scenarios::late_duplicate},
    Check{"once", scenarios::duplicate_before_commit},
    Check{"once", scenarios::lost_response},
};
constexpr std::array kStoreSearches{
    Search{"one-order", with_reads(40, false), {"nothing-old"}},
    Search{"once", with_reads(30, true), {"nothing-old", "one-order"}}};

// -- Lab 28

// In bytes: thirty entries in the node protocol's encoding, plus the store.
constexpr std::int64_t kDiskQuotaBytes = 6'000;
constexpr std::array kSnapshotRules{
    StageRule{"room", 4,
              "Each member compacts its log so that its saved state never exceeds 6,000 bytes "
              "during 1,000 writes"},
    StageRule{"store-sent", 4, "A follower that is far behind receives a snapshot"},
    StageRule{
        "power", 3,
        "No committed entry is lost if a member crashes while it saves or installs a snapshot"},
    StageRule{"same", 4,
              "When members use snapshots, the client history is still linearizable and each "
              "request is applied only once"},
};
constexpr std::array kSnapshotMeanings{Meaning{SafetyEventKind::DiskFull, "room"},
                                       Meaning{SafetyEventKind::NoOrder, "same", {"power"}},
                                       Meaning{SafetyEventKind::Silence, "store-sent"}};
constexpr std::array kSnapshotChecks{
    Check{"room", scenarios::thousand_writes, 3, {}, true},
    Check{"store-sent", scenarios::far_behind, 3, {}, true},
    Check{"store-sent", scenarios::snapshot_in_new_term},
    Check{"power", scenarios::crash_during_compaction},
    Check{"power", scenarios::restart_after_install},
    Check{"power", scenarios::restart_after_conflicting_install},
    Check{"same", scenarios::duplicate_after_snapshot},
    Check{"same", scenarios::vote_after_compaction},
    Check{"same", scenarios::stale_snapshot},
    Check{"same", scenarios::snapshot_behind_log},
    Check{"same", scenarios::snapshot_behind_long_log},
};
constexpr std::array kSnapshotSearches{
    Search{"same", with_reads(40, true, kDiskQuotaBytes), {"power"}}};

constexpr std::array kStages{
    Stage{21, kProtocolRules, {}, kProtocolChecks},
    Stage{22, kElectionRules, kElectionMeanings, kElectionChecks, kElectionSearches},
    Stage{23, kVoteRules, kVoteMeanings, kVoteChecks, kVoteSearches},
    Stage{24, kReplicationRules, kReplicationMeanings, kReplicationChecks},
    Stage{25, kRepairRules, kRepairMeanings, kRepairChecks, kRepairSearches},
    Stage{26, kRecoveryRules, {}, kRecoveryChecks, kRecoverySearches},
    Stage{27, kStoreRules, kStoreMeanings, kStoreChecks, kStoreSearches},
    Stage{28, kSnapshotRules, kSnapshotMeanings, kSnapshotChecks, kSnapshotSearches,
          kDiskQuotaBytes},
};

}  // namespace

const Stage* find_stage(int lab) {
  const auto found = std::ranges::find(kStages, lab, &Stage::lab);
  return found == kStages.end() ? nullptr : &*found;
}

}  // namespace orrery::course::raft_grader
