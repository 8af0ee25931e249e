// Tests that a run is read once, and that what is kept through branches and edits equals a fresh replay.
#include <cstdlib>
#include <random>

#include "gui/session/scenario_panels.h"
#include "narration/change_log.h"
#include "script/console/debugger/step_search.h"
#include "script/console/show/show_trace.h"
#include "script/scenario/line_list.h"
#include "sim/invariants/checked_step.h"
#include "tests/gui/session/headless_controller.h"
#include "trace/event_index.h"

namespace orrery::gui {
namespace {

void read_to_the_end(HeadlessController& on) {
  while (on.run_deferred() || on.has_pending_checks()) on.advance_checks();
}

std::vector<std::string> texts_of_findings(const Sequence<script::Finding>& findings) {
  std::vector<std::string> out;
  for (const script::Finding& one : findings)
    out.push_back(text("{} {} {}", one.position, one.what.invariant, one.what.sentence));
  return out;
}

std::vector<std::string> texts_of_matches(const script::SearchResult& result) {
  std::vector<std::string> out{std::to_string(result.total)};
  for (const script::SearchMatch& one : result.matches)
    out.push_back(text("{} {} {}", one.position, to_text(one.kind), one.text));
  return out;
}

// The steps up to the cursor, on a new world and without any RunReader or EventList.
struct PlainReplay {
  explicit PlainReplay(const sim::Timeline& timeline) : world(timeline.config()) {
    for (std::size_t step = 1; step <= timeline.position(); ++step) {
      const sim::World before = world;
      const sim::Action action = timeline.action_before(step);
      std::vector<std::string> notes;
      EXPECT_TRUE(world.perform(action, &notes));
      for (const Violation& one : invariants::check_step(checks, before, world).violations)
        findings.push_back({step, one});
      const narration::StepScene scene(before, action, world);
      events.push_back(trace::event_of_step(scene, step, notes));
      events.back().request = requests.observe(scene, step);
    }
  }

  sim::World world;
  invariants::WorldChecks checks;
  Sequence<script::Finding> findings;
  std::vector<trace::TraceEvent> events;
  trace::RequestLog requests;
};

struct ReadCounts {
  std::size_t edits = 0;
  std::size_t kept_steps = 0;
  std::size_t branches = 0;
  std::size_t findings = 0;
  std::size_t traces = 0;
  std::size_t events = 0;
};

// A user who sends requests, injects faults, travels, branches and edits, and asks questions in between.
class ReadSession {
 public:
  ReadSession(unsigned seed, ReadCounts& counts) : dice_(seed), counts_(counts) {}

  void check() {
    // The first session compares a violation before an edit can remove it.
    const bool is_first = counts_.events == 0;
    if (below(3) == 0 || is_first) {
      on_.type(one_of({"counterexample commit_own_term off", "counterexample persist_vote off",
                       "counterexample skip_applied_entries off"}));
    } else {
      on_.type(text("cluster {} --seed {}|settle", one_of({"1", "3", "3", "5"}), below(1000)));
    }
    if (is_first) compare_violations(PlainReplay(on_.timeline()));
    for (int i = 0; i < 12; ++i) {
      act();
      if (below(3) == 0) ask();
    }
    compare();
    counts_.branches += on_.timeline().branches().size() - 1;
  }

 private:
  std::size_t below(std::size_t end) { return dice_() % end; }
  std::string one_of(const std::vector<std::string>& all) { return all[below(all.size())]; }

  std::string line() {
    const std::string member = text("n{}", 1 + below(on_.world().member_count()));
    const std::string key = text("k0{}", below(3));
    if (below(3) == 0) {
      return one_of({"crash " + member, "restart " + member, "partition " + member, "heal",
                     "crash leader for 300ms", "partition leader for 1500ms", "run 400ms",
                     "run 1500ms", "disk " + member + " slow 200ms"});
    }
    return one_of({text("put {} {}", key, dice_()), text("put {} v --endpoints={} &", key, member),
                   "get " + key, "del " + key, "as c2: watch k --prefix &", "lease grant 2",
                   "put " + key + " v --lease=L1", "compact 2", "get " + key + " --rev=1",
                   "as c3: lock door &"});
  }

  // A line may be refused, as the restart of a running member is.
  void act() {
    const std::size_t choice = below(10);
    if (choice < 2) {
      on_.jump(on_.position() - below(std::min<std::size_t>(on_.position(), 400) + 1));
    } else if (choice == 2) {
      on_.switch_branch(on_.timeline().branches()[below(on_.timeline().branches().size())].name);
    } else if (choice < 5) {
      edit();
    } else {
      on_.execute(line());
    }
  }

  void edit() {
    on_.execute("scenario");
    const std::size_t place = 2 + below(without_asides(on_.session().scenario().lines()).size());
    const std::string command =
        one_of({text("scenario insert {} {}", place, line()), text("scenario delete {}", place),
                text("scenario edit {} {}", place, line()), "scenario undo"});
    if (!on_.execute(command)) return;
    ++counts_.edits;
    counts_.kept_steps += on_.interpreter().kept_steps().count;
  }

  // The readers then stand at different steps.
  void ask() {
    if (below(2) == 0) {
      on_.execute(one_of({"trace", "events fault", "search MsgVote", "show violations"}));
    } else {
      below(2) == 0 ? (void)on_.run_deferred() : (void)on_.witness_steps(below(500));
    }
  }

  void compare() {
    SCOPED_TRACE(on_.console);
    read_to_the_end(on_);
    // The index must be right although it has read beyond the cursor.
    on_.requests();
    on_.jump(on_.position() - below(on_.position() / 4 + 1));
    const PlainReplay plain(on_.timeline());
    compare_violations(plain);
    compare_events(plain);
    compare_traces(plain);
    compare_summary();
    const script::Interpreter fresh(on_.timeline());
    const std::string query = one_of({"error", "fault", "leader", "K01", "term 2"});
    EXPECT_EQ(texts_of_matches(search_steps(on_.interpreter(), query)),
              texts_of_matches(search_steps(fresh, query)));
  }

  void compare_violations(const PlainReplay& plain) {
    const script::Report report = on_.session().interpreter().report(false);
    EXPECT_EQ(texts_of_findings(report.steps), texts_of_findings(plain.findings));
    EXPECT_TRUE(report.standing == plain.checks.standing(plain.world));
    counts_.findings += plain.findings.size();
  }

  void compare_events(const PlainReplay& plain) {
    const trace::EventIndex& index = *on_.interpreter().events();
    std::size_t steps = 0;
    std::size_t requests = 0;
    for (const trace::EventList* list : {&index.events(), &index.submissions()}) {
      for (std::size_t place = 0; place < list->count(on_.position()); ++place) {
        const trace::TraceEvent event = (*list)[place];
        if (event.kind == trace::EventKind::Request) {
          ASSERT_EQ(event.request, ++requests);
          ASSERT_EQ(event.step, plain.requests.at(event.request).first_step);
          continue;
        }
        const trace::TraceEvent& expected = plain.events.at(event.step - 1);
        ASSERT_TRUE(event == expected) << event.text << " is not " << expected.text;
        ++steps;
      }
    }
    EXPECT_EQ(steps, plain.events.size());
    EXPECT_EQ(requests, plain.requests.all().size());
    counts_.events += steps;
  }

  void compare_traces(const PlainReplay& plain) {
    const std::size_t position = on_.position();
    for (const trace::TracedRequest& request : plain.requests.all()) {
      const std::string expected = script::show_trace(
          request, trace::trace_request(request, on_.timeline(), position), position, plain.world);
      EXPECT_EQ(on_.output_of("trace " + trace::request_name(request.no)), expected);
      ++counts_.traces;
    }
  }

  void compare_summary() {
    const narration::BranchSummary& kept = on_.branch_summary();
    narration::BranchSummary fresh;
    fresh.follow(on_.timeline());
    EXPECT_TRUE(kept.ranks() == fresh.ranks());
    EXPECT_TRUE(kept.landmarks() == fresh.landmarks());
    EXPECT_TRUE(kept.faults() == fresh.faults());
    EXPECT_TRUE(kept.calls() == fresh.calls());
    EXPECT_EQ(kept.losses_at_cuts(), fresh.losses_at_cuts());
    for (std::size_t step = 1; step <= fresh.steps(); ++step)
      ASSERT_EQ(kept.changes().has_change_at(step), fresh.changes().has_change_at(step)) << step;
  }

  std::mt19937 dice_;
  ReadCounts& counts_;
  HeadlessController on_;
};

TEST(ReadSessions, HaveTheViolationsEventsAndTracesOfAFreshReplay) {
  const char* wanted = std::getenv("ORRERY_SCENARIOS");
  const unsigned count = wanted == nullptr ? 6 : leading_number<unsigned>(wanted);
  ReadCounts counts;
  for (unsigned seed = 1; seed <= count && !HasFailure(); ++seed) {
    SCOPED_TRACE(seed);
    ReadSession(seed, counts).check();
  }
  for (const auto& [name, total] :
       {std::pair("edits", counts.edits), std::pair("kept_steps", counts.kept_steps),
        std::pair("branches", counts.branches), std::pair("findings", counts.findings),
        std::pair("traces", counts.traces), std::pair("events", counts.events)}) {
    EXPECT_GT(total, 0U) << name;
    RecordProperty(name, std::to_string(total));
  }
}

TEST(ReadOnce, ASecondQuestionReadsNoStepAgain) {
  HeadlessController on;
  on.type("cluster 3|settle|run 20s|put a 1|search MsgVote");
  const script::Interpreter& run = on.interpreter();
  const ProgressCallback never{[](std::uint64_t, std::uint64_t) { return false; }};
  on.type("trace|events|back 500|decode");
  EXPECT_TRUE(run.events()->follow_to(on.timeline(), on.branch().length(), never));
  EXPECT_GT(search_steps(run, "put a", 1, never).total, 0U);
}

TEST(ReadOnce, OneSliceServesTheTimelineTheInvariantsAndTheEvents) {
  HeadlessController on;
  on.type("cluster 3|settle|put a 1|trace|step 5000");
  ASSERT_TRUE(on.run_deferred());
  const std::size_t steps = on.branch_summary().steps();
  ASSERT_LT(steps, on.position());
  EXPECT_EQ(on.interpreter().monitor().log().steps(), steps);
  EXPECT_EQ(on.interpreter().events()->steps(), steps);
}

TEST(ReadOnce, AnEditKeepsWhatWasReadBeforeItsLine) {
  HeadlessController on;
  on.type("cluster 3|settle|run 30s|put a 1|trace");
  read_to_the_end(on);
  const std::size_t before = on.position();
  on.type("put b 1|run 30s|scenario edit 5 put c 1");
  EXPECT_EQ(on.interpreter().kept_steps().count, before);
  EXPECT_GE(on.interpreter().events()->steps(), before);
  EXPECT_GE(on.branch_summary().steps(), before);
}

}  // namespace
}  // namespace orrery::gui
