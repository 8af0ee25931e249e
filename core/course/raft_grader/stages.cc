#include "course/raft_grader/stages.h"

#include <algorithm>
#include <array>

namespace orrery::lab::raft_grader {

namespace {

constexpr std::array kAnswers{
    StageRule{"answers", 2, "Every event has an answer, and the members talk"},
    StageRule{"forgets", 1, "A start forgets all that was before"},
    StageRule{"repeats", 2, "A new process answers the same"},
};

constexpr std::array kLeader{
    StageRule{"found", 3, "A leader is found"},
    StageRule{"stays", 2, "It stays as long as nothing happens to it"},
    StageRule{"another", 4,
              "Another one comes when it dies or is cut off, and the old one gives way"},
    StageRule{"majority", 2, "Nobody leads without a majority"},
    StageRule{"single", 4, "No term has two leaders"},
};
constexpr std::array kLeaderMeanings{
    Meaning{Sight::TwoLeaders, "single"},
    Meaning{Sight::VoteForgotten, "single"},
    Meaning{Sight::VoteUnsaved, "single"},
};
constexpr FuzzPlan kElections{.members = 3,
                              .runs = 200,
                              .answers = 200,
                              .lost_from_leader = 90,
                              .late = 35,
                              .meeting_timers = 70};
constexpr std::array kLeaderSearches{Search{"single", kElections}};

constexpr std::array kVote{
    StageRule{"vote", 4, "Who has voted, and lost power, votes for nobody else in that term"},
    StageRule{"saved", 3, "Nothing is said before it is saved"},
    StageRule{"single", 3, "No term has two leaders, whoever loses power"},
};
constexpr std::array kVoteMeanings{
    Meaning{Sight::TwoLeaders, "single"},
    Meaning{Sight::VoteForgotten, "vote"},
    Meaning{Sight::VoteUnsaved, "saved"},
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
    StageRule{"order", 4, "What clients ask of the leader is applied everywhere, in one order"},
    StageRule{"away", 3, "Also while one of three is gone"},
    StageRule{"majority", 3, "Nothing is applied without a majority"},
    StageRule{"redirect", 2, "A follower says who leads"},
    StageRule{"few", 3, "Ten entries take few messages, and none take hardly any"},
};

constexpr std::array kLogs{
    StageRule{"catch-up", 3, "Who was away gets what it lacks"},
    StageRule{"give-way", 3, "Entries that were never certain give way"},
    StageRule{"quick", 3, "Fifty wrong entries are found in a few messages"},
    StageRule{"old-term", 3, "An earlier term's entry isn't certain by counting"},
    StageRule{"safety", 3, "What was applied once stands at that place for ever"},
};
constexpr std::array kLogMeanings{
    Meaning{Sight::OldTermEntry, "old-term"},
    Meaning{Sight::KeptEntry, "give-way"},
    Meaning{Sight::OtherEntry, "safety"},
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
    StageRule{"dark", 4, "All go dark, and what was certain is still there"},
    StageRule{"one-by-one", 3, "Also when one after the other loses power"},
    StageRule{"network", 3, "Also when messages are lost, late and doubled"},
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
    StageRule{"one-order", 5, "All answers fit one order"},
    StageRule{"once", 4, "A request that comes twice is done once"},
    StageRule{"nothing-old", 3, "A leader that was cut off tells nothing old"},
    StageRule{"answered", 3, "Whoever asks a majority gets an answer"},
};
constexpr FuzzPlan kClients{.members = 3, .runs = 50, .answers = 500, .late = 10, .clients = 3};
constexpr FuzzPlan kAskingTwice{
    .members = 3, .runs = 50, .answers = 500, .late = 10, .clients = 3, .asks_twice = true};
constexpr std::array kStoreSearches{Search{"one-order", kClients},
                                    Search{"once", kAskingTwice, "one-order"}};

constexpr std::int64_t kRoom =
    6'000;  // units: bytes; thirty entries as this language's words make them, and the store
constexpr std::array kShort{
    StageRule{"room", 4, "A disk with room for 30 entries is enough for 1,000"},
    StageRule{"store-sent", 4, "Who was away for long gets the store"},
    StageRule{"power", 3, "A power cut anywhere in that does no harm"},
    StageRule{"same", 4, "All of lab 27, on such disks"},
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
