#include "course/raft_grader/stages.h"

#include <algorithm>
#include <array>

namespace orrery::lab::raft_grader {

namespace {

constexpr std::array kAnswers{
    StageRule{"answers", 2,
              "The program responds to every event, and the members exchange messages"},
    StageRule{"forgets", 1, "A start event resets all volatile state"},
    StageRule{"repeats", 2, "A new process gives the same responses to the same events"},
};

constexpr std::array kLeader{
    StageRule{"found", 3, "A leader is elected"},
    StageRule{"stays", 2, "The leader is stable while there are no faults"},
    StageRule{"another", 4,
              "A crashed or partitioned leader is replaced, and the old leader steps down"},
    StageRule{"majority", 2, "No member becomes leader without a majority"},
    StageRule{"single", 4, "No term has two leaders"},
};
constexpr std::array kLeaderMeanings{
    Meaning{SafetyEventKind::TwoLeaders, "single"},
    Meaning{SafetyEventKind::VoteForgotten, "single"},
    Meaning{SafetyEventKind::VoteUnsaved, "single"},
};
constexpr FuzzPlan kElections{.members = 3,
                              .runs = 200,
                              .answers = 200,
                              .lost_from_leader = 90,
                              .late = 35,
                              .meeting_timers = 70};
constexpr std::array kLeaderSearches{Search{"single", kElections}};

constexpr std::array kVote{
    StageRule{
        "vote", 4,
        "A member that has voted and crashed does not vote for another candidate in that term"},
    StageRule{"saved", 3, "State is saved before any message that depends on it is sent"},
    StageRule{"single", 3, "No term has two leaders, regardless of crashes"},
};
constexpr std::array kVoteMeanings{
    Meaning{SafetyEventKind::TwoLeaders, "single"},
    Meaning{SafetyEventKind::VoteForgotten, "vote"},
    Meaning{SafetyEventKind::VoteUnsaved, "saved"},
};
constexpr FuzzPlan kPowerCuts{.members = 3,
                              .runs = 200,
                              .answers = 200,
                              .lost_from_leader = 90,
                              .late = 35,
                              .meeting_timers = 70,
                              .power_cuts = 15};
constexpr std::array kVoteSearches{Search{"single", kPowerCuts}};

constexpr std::array kEntries{
    StageRule{"order", 4, "Every member applies the clients' requests in the same order"},
    StageRule{"away", 3, "Requests succeed while one of three members is down"},
    StageRule{"majority", 3, "No entry is applied without a majority"},
    StageRule{"redirect", 2, "A follower redirects clients to the leader"},
    StageRule{"few", 3, "Ten entries need few messages, and an idle cluster needs very few"},
};

constexpr std::array kLogs{
    StageRule{"catch-up", 3, "A lagging follower catches up"},
    StageRule{"give-way", 3, "Conflicting uncommitted entries are overwritten"},
    StageRule{"quick", 3, "Fifty conflicting entries are repaired in a few messages"},
    StageRule{"old-term", 3, "An entry from an earlier term is not committed by counting replicas"},
    StageRule{"safety", 3, "An applied entry never changes"},
};
constexpr std::array kLogMeanings{
    Meaning{SafetyEventKind::OldTermEntry, "old-term"},
    Meaning{SafetyEventKind::KeptEntry, "give-way"},
    Meaning{SafetyEventKind::OtherEntry, "safety"},
};
constexpr FuzzPlan kHalfSent{.members = 5,
                             .runs = 150,
                             .answers = 400,
                             .lost_from_leader = 40,
                             .late = 20,
                             .meeting_timers = 30,
                             .cuts = 30,
                             .clients = 2,
                             .only_puts = true};
constexpr std::array kLogSearches{Search{"safety", kHalfSent}};

constexpr std::array kPower{
    StageRule{"dark", 4, "Committed entries survive when all members crash at once"},
    StageRule{"one-by-one", 3, "They survive when members crash one after another"},
    StageRule{"network", 3, "They survive when messages are lost, delayed and duplicated"},
};
constexpr FuzzPlan kBadNetwork{.members = 3,
                               .runs = 150,
                               .answers = 400,
                               .lost_from_leader = 15,
                               .late = 25,
                               .doubled = 25,
                               .meeting_timers = 10,
                               .clients = 2,
                               .only_puts = true};
constexpr std::array kPowerSearches{Search{"network", kBadNetwork}};

constexpr std::array kStore{
    StageRule{"one-order", 5, "The client history is linearizable"},
    StageRule{"once", 4, "A duplicate request is applied only once"},
    StageRule{"nothing-old", 3, "A partitioned leader serves no stale reads"},
    StageRule{"answered", 3, "A client that can reach a majority gets a response"},
};
constexpr FuzzPlan kClients{.members = 3, .runs = 50, .answers = 500, .late = 10, .clients = 3};
constexpr FuzzPlan kAskingTwice{
    .members = 3, .runs = 50, .answers = 500, .late = 10, .clients = 3, .asks_twice = true};
constexpr std::array kStoreSearches{Search{"one-order", kClients},
                                    Search{"once", kAskingTwice, "one-order"}};

constexpr std::int64_t kRoom =
    6'000;  // bytes; thirty entries in the node protocol's encoding, plus the store
constexpr std::array kShort{
    StageRule{"room", 4, "A disk with space for 30 entries is enough for 1,000 writes"},
    StageRule{"store-sent", 4, "A follower that is far behind receives a snapshot"},
    StageRule{"power", 3, "A crash at any step of this is safe"},
    StageRule{"same", 4, "All requirements of lab 27 hold on such disks"},
};
constexpr FuzzPlan kSmallDisks{.members = 3,
                               .runs = 100,
                               .answers = 500,
                               .lost_from_leader = 10,
                               .late = 15,
                               .cuts = 5,
                               .clients = 3,
                               .room = kRoom,
                               .asks_twice = true};
constexpr std::array kShortSearches{Search{"same", kSmallDisks}};

constexpr std::array kStages{
    Stage{.lab = 21, .rules = kAnswers},
    Stage{.lab = 22, .rules = kLeader, .meanings = kLeaderMeanings, .searches = kLeaderSearches},
    Stage{.lab = 23, .rules = kVote, .meanings = kVoteMeanings, .searches = kVoteSearches},
    Stage{.lab = 24, .rules = kEntries},
    Stage{.lab = 25, .rules = kLogs, .meanings = kLogMeanings, .searches = kLogSearches},
    Stage{.lab = 26,
          .rules = kPower,
          .searches = kPowerSearches,
          .dark = {.rule = "dark", .puts = 5}},
    Stage{.lab = 27, .rules = kStore, .searches = kStoreSearches},
    Stage{.lab = 28,
          .rules = kShort,
          .searches = kShortSearches,
          .dark = {.rule = "power", .puts = 14, .room = kRoom}},
};

}  // namespace

const Stage* find_stage(int lab) {
  const auto found = std::ranges::find(kStages, lab, &Stage::lab);
  return found == kStages.end() ? nullptr : &*found;
}

}  // namespace orrery::lab::raft_grader
