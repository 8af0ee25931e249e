// Checks each comparison that a headline states against the worlds around its step, in generated runs with bugs on and
// safety rules off, and checks that its view draws what it names. ORRERY_SCENARIOS sets the number of runs, and
// ORRERY_FIRST_SEED skips the runs before one that failed.
#include <cstdlib>
#include <map>

#include "gui/scene/comparisons/comparison_text.h"
#include "gui/scene/debugger/debugger_views.h"
#include "gui/scene/queries/entry_effects.h"
#include "narration/sentence_conditions.h"
#include "sim/replay.h"
#include "tests/gui/scene/shown_run.h"

namespace orrery::scene {
namespace {

class ComparisonCheck {
 public:
  // `changes` is null for a view that is drawn right after a long command.
  ComparisonCheck(const narration::StepScene& step, const Comparison& comparison,
                  const narration::ChangeLog* changes)
      : step_(step),
        on_(comparison),
        sentence_(describe_comparison(comparison)),
        has_changes_(changes != nullptr) {
    constexpr Size kPanel{830, 480};
    const Scene scene{.now = step.after,
                      .before = step.before,
                      .member = step.member,
                      .viewport_size = kPanel,
                      .changes = changes,
                      .comparison = &comparison};
    constexpr std::array kViews{draw_raft_logs, draw_revisions, draw_watchers, draw_interval_tree};
    picture_ = kViews.at(static_cast<std::size_t>(comparison.view))(scene);
    EXPECT_EQ(LegibilityCheck(picture_, rough_measurer()).all(), Flaws()) << sentence_;
    EXPECT_EQ(comparison.member, step.member);
  }

  void operator()(const CommitCount& one) const {
    const Index committed = step_.is->raft.log().committed();
    EXPECT_EQ(on_.held, committed > step_.was->raft.log().committed());
    EXPECT_EQ(on_.held, committed >= one.entry.index);
    EXPECT_TRUE(step_.is->raft.log().has(one.entry));
    EXPECT_EQ(one.leader_term, step_.is->raft.term());
    std::size_t copies = 0;
    for (std::uint32_t no = 1; no <= step_.after.member_count(); ++no)
      copies +=
          step_.is->raft.progress()->find(step_.after.member(no).id())->match >= one.entry.index;
    EXPECT_EQ(one.copies, copies);
    says(text("entry {} on {} of {}", one.entry.index.value(), copies, step_.after.member_count()));
    draws(text("counts {} of {} copies at index {}", copies, one.voters, one.entry.index.value()));
    draws_entry(on_.member, one.entry.index);
  }

  void operator()(const LastEntries& one) const {
    EXPECT_EQ(one.own, step_.was->raft.log().last_entry());
    EXPECT_EQ(one.theirs, raft::EntryId(step_.raft_message->log_term, step_.raft_message->index));
    expect_vote(one.candidate);
    draws(text("n{}: term {}, index {}", one.candidate, one.theirs.term.value(),
               one.theirs.index.value()));
    if (one.own.index >= step_.is->raft.log().first_index()) draws_entry(on_.member, one.own.index);
  }

  void operator()(const SpentVote& one) const {
    const raft::Raft& voter = step_.was->raft;
    EXPECT_EQ(one.preferred, step_.before.number_of(one.has_voted ? voter.vote() : voter.leader()));
    expect_vote(one.candidate);
    draws(text("Vote in term {}", voter.term().value()));
  }

  void operator()(const ConsistencyCheck& one) const {
    EXPECT_EQ(one.previous, raft::EntryId(step_.raft_message->log_term, step_.raft_message->index));
    EXPECT_EQ(one.own_term, step_.was->raft.log().term_or_zero(one.previous.index));
    EXPECT_EQ(on_.held, !narration::new_answer(step_)->reject);
    says(text("entry {} of term {}", one.previous.index.value(), one.previous.term.value()));
    draws(text("n{} has term {} at {}", one.leader, one.previous.term.value(),
               one.previous.index.value()));
  }

  void operator()(const ReadConfirmations& one) const {
    EXPECT_EQ(one.voters, step_.after.member_count());
    EXPECT_EQ(on_.held, one.count * 2 > one.voters || on_.is_rule_off);
    EXPECT_GT(one.read_index, Index(0));
    EXPECT_LE(one.read_index, step_.was->raft.log().committed());
    draws(text("{} of {} confirm", one.count, one.voters));
  }

  void operator()(const SnapshotNeed& one) const {
    EXPECT_LT(one.needed, one.first);
    EXPECT_EQ(one.first, step_.after.member(one.leader).running().raft.log().first_index());
    EXPECT_EQ(one.snapshot, on_.member == one.follower
                                ? step_.is->raft.log().last_index()
                                : step_.is->raft.progress()
                                      ->find(step_.after.member(one.follower).id())
                                      ->pending_snapshot);
    draws(text("n{} needs {}", one.follower, one.needed.value()));
  }

  void operator()(const CatchUpScan& one) const {
    EXPECT_LE(one.first, watcher().min_revision);
    EXPECT_LE(one.last, step_.is->store.current_revision());
    EXPECT_EQ(one.watchers, step_.was->sync.round.chosen.size());
    draws_watcher(one.first);
  }

  void operator()(const ReadIndexWait& one) const {
    EXPECT_EQ(one.applied, step_.was->applied);
    EXPECT_EQ(one.read_index, step_.is->read.index);
    draws(text("read index {}", one.read_index.value()));
  }

  void operator()(const ReadBound& one) const {
    const mvcc::Store& store = step_.was->store;
    EXPECT_EQ(one.bound,
              one.bound > one.revision ? store.compact_revision() : store.current_revision());
    EXPECT_EQ(on_.held, !step_.is->handlers.find(step_.lane->no)->error);
    if (names(picture_, "No keys.")) return draws(sentence_);
    if (has_changes_) draws(text(" at revision {}: ", one.revision));
  }

  // The backend's records are searched, where the member asks its key index.
  void operator()(const RecordChoice& one) const {
    if (one.revision < step_.was->store.compact_revision()) return;
    std::optional<mvccpb::KeyValue> last;
    for (std::int64_t at = 2; at <= one.revision; ++at) {
      for (const mvccpb::KeyValue& kv : changes_of(step_.was->backend, at, 100)) {
        if (kv.key == one.key) last = kv;
      }
    }
    EXPECT_EQ(on_.held, last && !mvcc::is_tombstone(*last));
    if (one.record == 0) return;
    ASSERT_TRUE(last);
    EXPECT_EQ(one.record, last->mod_revision);
    draws(text("{} at revision {},", one.key.view(), one.record));
  }

  void operator()(const SurvivorCount& one) const {
    std::uint64_t records = 0;
    for (std::int64_t at = 2; at <= one.revision; ++at)
      records += changes_of(step_.is->backend, at, 100).size();
    EXPECT_EQ(one.records, records);
    draws(text("{} kept, {} pending", one.kept, one.records - one.kept));
  }

  void operator()(const TxnCompare& one) const {
    if (step_.on_lane(server::LaneKind::Apply)) {
      EXPECT_EQ(on_.held,
                get<mvcc::EnterTxn>(step_.is->apply.cursor.plan->ops.front().op).succeeded);
    }
    const std::int64_t modified = one.finding.record ? one.finding.record->mod_revision : 0;
    EXPECT_EQ(on_.held, modified > one.finding.compare.number);
    if (on_.held) draws("holds: it is");
    if (modified > 0) draws(text("{} at revision {},", one.finding.key.view(), modified));
  }

  void operator()(const WatcherStart& one) const {
    EXPECT_EQ(one.revision, watcher().start_revision);
    EXPECT_EQ(one.store, step_.was->store.current_revision());
    EXPECT_EQ(on_.held, watcher().place == watch::Place::Synced);
    draws_watcher(one.revision);
  }

  void operator()(const ChannelRoom& one) const {
    const auto channel = [&](const server::VolatileState* memory) {
      return memory->watches.streams().find(on_.watcher->stream)->events;
    };
    EXPECT_EQ(one.used, channel(step_.was).used());
    EXPECT_EQ(one.slots, channel(step_.was).slots());
    EXPECT_EQ(on_.held, channel(step_.is).used() > one.used);
    draws_watcher(0);
  }

  void operator()(const HistoryNeed& one) const {
    EXPECT_EQ(one.needed, watcher().min_revision);
    EXPECT_LE(one.compacted, step_.is->store.compact_revision());
    EXPECT_EQ(one.is_canceled, watcher().place == watch::Place::Compacted);
    EXPECT_EQ(on_.held, one.needed >= one.compacted || on_.is_rule_off);
    draws_watcher(one.needed);
    draws("Compaction line");
  }

  void operator()(const CatchUpState& one) const {
    EXPECT_EQ(one.needed, watcher().min_revision);
    EXPECT_EQ(on_.held, watcher().place == watch::Place::Synced);
    draws_watcher(one.needed);
  }

  void operator()(const RangeLookupCount& one) const {
    std::size_t matches = 0;
    for (const auto& entry : step_.was->watches.synced().ranges())
      matches += entry.range.holds(one.key);
    EXPECT_EQ(one.matches, matches);
    if (matches > 0) draws("it contains the key");
  }

 private:
  const watch::Watcher& watcher() const { return *step_.is->watches.find(*on_.watcher); }
  void says(const std::string& words) const {
    EXPECT_TRUE(script::has(sentence_, words)) << sentence_;
  }
  void draws(const std::string& words) const { EXPECT_TRUE(names(picture_, words)) << sentence_; }
  void draws_entry(std::uint32_t member, Index index) const {
    draws(text("n{} index {},", member, index.value()));
  }

  void draws_watcher(std::int64_t revision) const {
    says(on_.watcher_name);
    draws(text("n{} {} ({})", on_.member, watch::to_text(*on_.watcher), on_.watcher_name));
    if (revision > 0 && revision <= step_.is->store.current_revision())
      draws(text("Revision {}\n", revision));
  }

  void expect_vote(std::uint32_t candidate) const {
    EXPECT_EQ(candidate, step_.message->from.no);
    EXPECT_EQ(on_.held, !narration::new_answer(step_)->reject);
  }

  const narration::StepScene& step_;
  const Comparison& on_;
  std::string sentence_;
  bool has_changes_;
  Picture picture_;
};

// Lines that make the four views compare, between the faults of random_line().
std::string comparing_line(std::mt19937_64& random, std::uint32_t members) {
  const std::uint64_t n = 1 + random() % members;
  const std::uint64_t k = random() % 4;
  const std::uint64_t revision = 1 + random() % 16;
  const std::vector<std::string> lines{
      text("repeat 4 put k{} v% --via n{} &", k, n),
      text("repeat 9 put k{} v% &", k),
      text("del k{} &", k),
      text("get k{} --rev={} --via n{} &", k, revision, n),
      text("get k{} --via n{} &", k, n),
      text("txn if mod(\"k{}\") > \"{}\" then put k{} t &", k, revision, k),
      text("watch k{} k{} --rev={} --via n1 &", k, k + 1 + random() % 3, revision),
      text("compact {} &", revision),
      text("campaign n{}", n),
      text("campaign n{} --alone", n),
      text("hold n{} apply", n),
      "resume slow",
      "pause slow",
      "run 150ms",
      "run 150ms"};
  return lines[random() % lines.size()];
}

void play_comparing_run(ShownRun& run, std::uint64_t seed) {
  constexpr std::array kRules{
      "commit_quorum",        "commit_own_term",        "one_vote_per_term",
      "election_restriction", "log_consistency_check",  "read_index_quorum",
      "read_waits_for_apply", "cancel_compacted_watch", "victim_catches_up",
      "keep_victim_events",   "reject_compacted_read",  "watch_replays_history"};
  constexpr std::array kBugs{"raft_emits_unstable_committed", "compact_drops_tombstone_at_rev",
                             "watch_sync_marks_uncancelled_compacted",
                             "watch_minrev_stale_when_synced"};
  std::mt19937_64 random(seed);
  const std::uint32_t members = seed % 4 == 0 ? 5 : 3;
  const std::string bug = seed % 3 == 1 ? text(" --bug {}", kBugs.at(random() % kBugs.size())) : "";
  const char* const snapshots =
      seed % 5 == 0 ? " --snapshot-count=5 --snapshot-catchup-entries=2" : "";
  run.run(text("cluster {} --seed {}{}{}", members, seed, bug, snapshots));
  if (seed % 2 == 0) run.run("campaign n1 --alone\ncampaign n2 --alone");  // they split the vote
  run.run("until leader != none within 10s\nsettle");
  if (seed % 5 == 0) {
    for (const char* line : {"crash n2", "run 3s", "repeat 14 put s% v", "restart n2", "run 300ms"})
      run.attempt(line);
  }
  run.run("watch k --prefix --name slow --slow --small-buffers --via n1 --client c9");
  if (seed % 3 == 2) run.run(text("rule {} off", kRules.at(random() % kRules.size())));
  for (int i = 0; i < 40; ++i) {
    run.console.execute(random() % 3 == 0 ? random_line(random, members)
                                          : comparing_line(random, members));
    run.console.execute("run 5ms");
  }
  run.run("");  // reads the changes of those lines
}

TEST(Comparisons, AgreeWithTheWorldsAroundTheirStepAndAreDrawn) {
  constexpr int kChecksOfAKind = 6;  // in each run and for each outcome, since each draws a picture
  const char* const runs = std::getenv("ORRERY_SCENARIOS");
  const char* const first = std::getenv("ORRERY_FIRST_SEED");
  const std::uint64_t last = runs == nullptr ? 30 : std::stoul(runs);
  std::map<std::pair<std::size_t, bool>, int> seen;
  for (std::uint64_t seed = first == nullptr ? 1 : std::stoul(first); seed <= last && !HasFailure();
       ++seed) {
    ShownRun run;
    play_comparing_run(run, seed);
    std::map<std::pair<std::size_t, bool>, int> checked;
    sim::World world = sim::Timeline(run.timeline()).world_at(0);
    for (std::size_t at = 0; at < run.timeline().position() && !HasFailure(); ++at) {
      const sim::World before = world;
      sim::walk_on(run.timeline(), at, world);
      const sim::Action action = run.timeline().action_before(at + 1);
      const std::optional<Comparison> found = comparison_of_step(before, action, world);
      if (!found) continue;
      const std::pair kind(found->detail.index(), found->held);
      const int count = ++checked[kind];
      if (count > kChecksOfAKind && count % 16 != 0 && !found->is_rule_off) continue;
      SCOPED_TRACE(text("seed {}, step {}", seed, at + 1));
      const narration::StepScene step(before, action, world);
      std::visit(ComparisonCheck(step, *found, &run.branch_summary().changes()), found->detail);
      std::visit(ComparisonCheck(step, *found, nullptr), found->detail);
      ++seen[kind];
    }
  }
  for (std::size_t kind = 0; kind < std::variant_size_v<Comparison::Detail>; ++kind) {
    const int count = seen[{kind, true}] + seen[{kind, false}];
    EXPECT_GT(count, 0) << "no run made comparison " << kind;
    RecordProperty(text("kind_{}", kind), count);
  }
}

// A lecturer points at what they talk about.
TEST(Comparisons, AnEarlierValueIsWholeIfItsRowHasRoom) {
  ShownRun run;
  for (const char* line : {"settle", "put app Available", "repeat 30 put filler v%"})
    run.attempt(line);
  const Size size(830, 480);
  const Picture picture = picture_row("revisions").draw(run, run.scene(size));
  EXPECT_TRUE(shows(picture, "Available"));
  expect_legible(picture, size);
}

TEST(Comparisons, ThePointerAddsToolsToAViewAndChangesNoneOfItsWords) {
  for (std::uint64_t seed = 1; seed <= 6; ++seed) {
    ShownRun run;
    play_comparing_run(run, seed);
    run.attempt("put k1 last");
    for (const char* view : {"raft-logs", "revisions", "watchers", "interval-tree"}) {
      for (const Size size : {Size(550, 250), Size(830, 480)}) {
        Scene scene = run.scene(size);
        const Picture pointed = picture_row(view).draw(run, scene);
        scene.is_at_rest = true;
        const Picture resting = picture_row(view).draw(run, scene);
        EXPECT_EQ(resting.subtitle, pointed.subtitle) << view;
        const auto words = [](const Picture& picture) {
          std::vector<std::string> out;
          for (const Shape& shape : picture.shapes) {
            const auto holds_it = [&](const TextField& one) {
              return one.area.contains(shape.at.centre());
            };
            if (!shape.text.empty() && std::ranges::none_of(picture.fields, holds_it))
              out.push_back(shape.text);
          }
          return out;
        };
        EXPECT_EQ(words(resting), words(pointed)) << view;
      }
    }
  }
}

}  // namespace
}  // namespace orrery::scene
