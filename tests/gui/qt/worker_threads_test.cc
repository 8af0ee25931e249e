// Tests that the trials of the map and of Why? give the same results on any number of threads as in time slices, and
// that only plain values cross between the threads.
#include <atomic>
#include <map>
#include <set>
#include <stdexcept>
#include <thread>
#include <tuple>

#include <gmock/gmock.h>

#include "course/bug_catalog/catalog.h"
#include "gui/qt/session/thread_pool.h"
#include "gui/session/explainer.h"
#include "gui/session/scenario_panels.h"
#include "gui/session/why_worker.h"
#include "search/outcomes/map_report.h"
#include "tests/gui/session/headless_controller.h"

namespace orrery::gui {
namespace {

#if !defined(__clang__) || __clang_major__ >= 21
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wc++26-extensions"

// Collects the types in a value whose copies may share memory with it. A class with private fields counts as one.
class SharingTypes {
 public:
  template <class... Ts>
  void add() {
    (add_one<std::remove_cvref_t<Ts>>(), ...);
  }
  const std::set<std::string>& names() const { return names_; }

 private:
  template <class T>
  void add_one() {
    if constexpr (std::is_trivially_copyable_v<T> || std::is_same_v<T, std::string>) {
      return;
    } else if constexpr (requires(T* value) { this->add_parts(value); }) {
      add_parts(static_cast<T*>(nullptr));
    } else if constexpr (std::is_aggregate_v<T> || std::is_same_v<T, narration::Operand>) {
      const auto fields_of = [](T& value) {
        auto& [... fields] = value;
        return static_cast<std::tuple<decltype(fields)...>*>(nullptr);
      };
      if (opened_.insert(typeid(T).name()).second)
        add_parts(std::invoke_result_t<decltype(fields_of), T&>());
    } else {
      names_.insert(typeid(T).name());
    }
  }

  template <class T>
  void add_parts(std::vector<T>* /*type*/) {
    add<T>();
  }
  template <class T>
  void add_parts(std::optional<T>* /*type*/) {
    add<T>();
  }
  template <class T>
  void add_parts(std::set<T>* /*type*/) {
    add<T>();
  }
  template <class Key, class Value>
  void add_parts(std::map<Key, Value>* /*type*/) {
    add<Key, Value>();
  }
  template <class First, class Second>
  void add_parts(std::pair<First, Second>* /*type*/) {
    add<First, Second>();
  }
  template <class... Ts>
  void add_parts(std::tuple<Ts...>* /*type*/) {
    add<Ts...>();
  }
  template <class... Ts, bool kIsState>
  void add_parts(orrery::Choice<Kinds<Ts...>, kIsState>* /*type*/) {
    add<Ts...>();
  }

  std::set<std::string> opened_;
  std::set<std::string> names_;
};

#pragma GCC diagnostic pop

TEST(WorkerThreadsTest, OnlyPlainValuesCrossBetweenThreads) {
  SharingTypes found;
  found.add<MappedScenario, outcomes::MapCell, outcomes::CellTrial, PlainWhyJob>();
  // No thread starts for a run or a question that has one of these.
  EXPECT_THAT(found.names(), ::testing::UnorderedElementsAre(
                                 typeid(sim::SharedFunction).name(),
                                 typeid(decltype(explain::ConditionTopic::condition)).name()));

  found.add<sim::Submit>();
  EXPECT_THAT(found.names(), ::testing::Contains(typeid(Blob).name()));
}
#endif

template <std::size_t kCount>
std::unique_ptr<WorkerThreads> start_up_to(std::size_t max_count) {
  return start_threads(std::min(max_count, kCount));
}

TEST(WorkerThreadsTest, EndingThemCancelsTheRunningTaskAndDropsTheOthers) {
  std::atomic<int> begun = 0;
  auto threads = start_threads(1);
  for (int i = 0; i < 3; ++i) {
    threads->post([&](std::size_t /*thread*/, const ProgressCallback& progress) {
      ++begun;
      while (progress.lasts(0, 0)) std::this_thread::yield();
    });
  }
  while (begun == 0) ASSERT_FALSE(threads->has_finished(0));
  threads.reset();
  EXPECT_EQ(begun, 1);
}

TEST(WorkerThreadsTest, ATasksExceptionReachesTheCaller) {
  const auto threads = start_threads(2);
  const auto task_id = threads->post(
      [](std::size_t, const ProgressCallback&) { throw std::logic_error("in a task"); });
  EXPECT_THROW(while (!threads->has_finished(task_id)){}, std::logic_error);
}

// The map of the last line after every cell, as a digest, and then in full.
std::vector<std::string> states_of_map(const char* lines, StartThreads start) {
  HeadlessController on;
  on.type(lines);
  const scenario::UserLines& all = on.session().scenario().lines();
  outcomes::OutcomeMap map(outcomes::Baseline::play(on.timeline().config(), all, {}, {}).value(),
                           outcomes::parse_fault_choices("crash=1s").value());
  const std::size_t line = all.size() - 1;
  const auto workers = MapWorkers::start(map.baseline(), start);
  std::vector<std::string> out;
  while (map.tried(line) < map.cells(line)) {
    if (workers ? workers->advance(map, line) : map.advance(line))
      out.push_back(std::to_string(digest_of(outcomes::map_json(map, line, line))));
  }
  out.push_back(outcomes::map_text(map, line, line));
  return out;
}

TEST(WorkerThreadsTest, TheMapPassesThroughTheSameStatesOnAnyNumberOfThreads) {
  const char* lines = "cluster 3|settle|put a 1|scenario";
  const std::vector<std::string> in_slices = states_of_map(lines, nullptr);
  EXPECT_GT(in_slices.size(), 100U);
  EXPECT_EQ(states_of_map(lines, start_up_to<1>), in_slices);
  EXPECT_EQ(states_of_map(lines, start_up_to<5>), in_slices);
}

TEST(WorkerThreadsTest, TheThreadsAlsoPlayTheRowsWithTheFix) {
  const char* lines = "cluster 1 --bug 14370|settle|put a 1|scenario";
  const std::vector<std::string> in_slices = states_of_map(lines, nullptr);
  EXPECT_THAT(in_slices.back(), ::testing::HasSubstr("with the fix"));
  EXPECT_EQ(states_of_map(lines, start_up_to<3>), in_slices);
}

std::string shown_map(HeadlessController& on, StartThreads start) {
  ScenarioPanels& panels = on.scenario_panels();
  while (on.run_deferred() || panels.has_work()) panels.advance(start);
  std::string out = panels.map_model().judgment + panels.map_model().coverage;
  for (const outcomes::MapRow& row : panels.map_model().rows) {
    for (const outcomes::Band& band : row.bands)
      out += text("{} {}-{} {}\n", row.title, band.first, band.last, outcomes::band_label(band));
  }
  for (const scene::ScenarioRow& row : panels.lines_model().rows) out += row.can_differ ? '+' : '-';
  return out;
}

TEST(WorkerThreadsTest, TheMapsThreadsEndWhenItIsStoppedOrItsLinesOrFaultsChange) {
  const auto map_after_changes = [](StartThreads start) {
    HeadlessController on;
    ScenarioPanels& panels = on.scenario_panels();
    const auto work_then = [&](const auto& change) {
      for (int i = 0; i < 3; ++i) panels.advance(start);
      change();
      EXPECT_FALSE(panels.waits_for_threads());
    };
    on.type("cluster 3|settle|get a");
    panels.apply("outcomes open");
    work_then([&] { panels.apply("outcomes stop"); });
    panels.apply("outcomes resume");
    work_then([&] { on.type("get b"); });
    work_then([&] { panels.apply("outcomes fault isolate=3s"); });
    return shown_map(on, start);
  };
  EXPECT_EQ(map_after_changes(start_up_to<2>), map_after_changes(nullptr));
}

explain::WhyAnswer answer_to(HeadlessController& on, const std::string& words, StartThreads start) {
  Explainer& why = on.explainer();
  why.open();
  why.apply("why words " + words);
  while (why.has_work()) why.advance(start);
  EXPECT_TRUE(why.model().answer.is_complete) << words;
  return why.model().answer;
}

// The explainer would hide a failure of the thread by testing in slices. Both jobs run at once, so that a race detector
// sees whatever they share.
bool worker_agrees(HeadlessController& on, const explain::WhyQuestion& question) {
  const auto options = [&] {
    return explain::WhyOptions{.scenario =
                                   scenario::replays_of(on.session().scenario(), on.interpreter())};
  };
  WhyWorker worker(on.timeline(), question, options());
  WhyWorker::State state = worker.advance(start_threads);
  const explain::WhyAnswer expected = explain::answer_why(on.timeline(), question, options());
  while (state == WhyWorker::State::Working) state = worker.advance(start_threads);
  if (state != WhyWorker::State::Done) return false;
  explain::WhyJob job = worker.take_job();
  while (!job.is_done()) job.advance(1'000);
  return job.answer() == expected;
}

void expect_same_answer(HeadlessController& on, const std::string& words) {
  const explain::WhyAnswer in_slices = answer_to(on, words, nullptr);
  const explain::WhyAnswer on_thread = answer_to(on, words, start_threads);
  EXPECT_GT(in_slices.replays, 0U) << words;
  EXPECT_EQ(explain::to_text(on_thread), explain::to_text(in_slices));
  EXPECT_TRUE(on_thread == in_slices) << words;
  EXPECT_TRUE(worker_agrees(on, in_slices.question)) << words;
}

TEST(WorkerThreadsTest, WhyGivesTheSameAnswerAboutAScenario) {
  HeadlessController on;
  on.type("cluster 3|settle|lease grant 2|put k 1 --lease=L1|watch k &|partition leader for 3s");
  on.type("put a 1 &|when steps >= 900 crash n2 for 1s|run 8s");
  for (const char* words : {"key k", "request"}) expect_same_answer(on, words);
}

TEST(WorkerThreadsTest, WhyGivesTheSameAnswerInThePastOfABranch) {
  HeadlessController on;
  on.type("cluster 3|settle|put a 1|mark here|put b 2|jump here|branch other");
  on.type("partition leader|run 3s|put c 3|back|back");
  expect_same_answer(on, "leader");
}

TEST(WorkerThreadsTest, WhyGivesTheSameAnswerAboutABug) {
  const std::vector<bug_catalog::CatalogEntry> all = bug_catalog::museum_entries();
  std::size_t compared = 0;
  for (std::size_t i = 0; i < all.size(); i += 7) {
    HeadlessController on;
    ASSERT_TRUE(on.files().open({all[i].script}));
    on.files().play_to_harm();
    const auto question = explain::ask_why(on.timeline(), explain::ViolationTopic{});
    if (!question) continue;
    ++compared;
    EXPECT_TRUE(worker_agrees(on, *question)) << all[i].name;
  }
  EXPECT_GE(compared, 8U);
}

TEST(WorkerThreadsTest, WhysThreadEndsWhenItsTestsAreStoppedAndStartsOverWhenTheyResume) {
  HeadlessController on;
  on.type("cluster 3|settle|partition leader|run 20s");
  const explain::WhyAnswer in_slices = answer_to(on, "leader", nullptr);
  Explainer& why = on.explainer();
  why.apply("why words leader");
  why.advance(start_threads);

  why.apply("why cancel");
  EXPECT_FALSE(why.waits_for_thread());

  why.apply("why test");
  while (why.has_work()) why.advance(start_threads);
  EXPECT_TRUE(why.model().answer == in_slices);
}

}  // namespace
}  // namespace orrery::gui
