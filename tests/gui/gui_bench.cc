// Benchmarks the window's latency: from a click to the new picture, from startup to a usable page, and the longest time
// without handling input. It also measures the idle start page.
// Run one with `gui_bench --benchmark_filter=ClickToPaint`.
//   ideas:   real clicks and keys in the real window. What counts is the processor's time of the window's thread, since
//            others may want the machine too.
#include <algorithm>
#include <array>
#include <ctime>
#include <fstream>
#include <string>
#include <utility>

#include <QDir>
#include <QTemporaryDir>
#include <QtTest>
#include <benchmark/benchmark.h>

#include "base/text.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/panels/console_panel.h"
#include "gui/qt/panels/picture_panel.h"
#include "gui/qt/window/main_window.h"
#include "gui/scene/base/animation.h"
#include "tests/gui/application.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

// units: milliseconds
double work_done() {
  timespec used{};
  clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
  return static_cast<double>(used.tv_sec) * 1e3 + static_cast<double>(used.tv_nsec) / 1e6;
}

double quantile(std::vector<double> times, double share) {
  std::ranges::sort(times);
  return times[static_cast<std::size_t>(share * static_cast<double>(times.size() - 1))];
}

// Simulates a user of the window.
class Person {
 public:
  explicit Person(WindowView view) {
    // What is saved goes nowhere else.
    QDir::setCurrent(folder_.path());
    window_.resize(1280, 800);
    window_.show_view(view);
    window_.show();
    window_.activateWindow();
    wait(200);
  }

  Session& session() { return session_; }
  MainWindow& window() { return window_; }

  static void wait(int millis) { QTest::qWait(millis); }

  void press(Qt::Key key, Qt::KeyboardModifiers modifiers = Qt::NoModifier) {
    QWidget* focus = QApplication::focusWidget();
    QTest::keyClick(focus != nullptr ? focus : &window_, key, modifiers);
    wait(5);
  }

  void click(const QWidget* widget) {
    QTest::mouseClick(window_.windowHandle(), Qt::LeftButton, Qt::NoModifier,
                      widget->mapTo(&window_, widget->rect().center()));
  }

  void type(const QString& line) {
    QTest::keyClicks(QApplication::focusWidget(), line);
    press(Qt::Key_Return);
  }

  bool prepare(const char* lines) {
    bool succeeded = true;
    for (const QString& line : q(lines).split(u';', Qt::SkipEmptyParts)) {
      succeeded = session_.execute(line) && succeeded;
    }
    // A long run is summarized and checked in slices, which must not be charged to a step.
    do {
      wait(200);
    } while (session_.branch_summary().ranks().size() < session_.branch().length() ||
             session_.has_pending_checks());
    return succeeded;
  }

 private:
  QApplication& application_ = testing::application();  // before any widget
  QTemporaryDir folder_;
  Session session_;
  MainWindow window_{&session_, Theme()};
};

// -- a click on Step, until what it changes has been painted

// Records whether the window has been painted since it was last asked.
class Painted : public QObject {
 public:
  explicit Painted(QWidget& window) { window.installEventFilter(this); }

  bool take() { return std::exchange(is_painted_, false); }

 protected:
  bool eventFilter(QObject* /*window*/, QEvent* event) override {
    is_painted_ = is_painted_ || event->type() == QEvent::UpdateRequest;
    return false;
  }

 private:
  bool is_painted_ = false;
};

struct Scene {
  const char* name;
  WindowView view;
  const char* lines;
  bool has_previews = false;
};

constexpr const char* kClass =
    "until leader != none within 5s;put hello world1;settle;repeat 20 put hello % &";
constexpr const char* kLong = "until leader != none within 5s;run 600s;put hello world1 &";
constexpr const char* kManyRevisions =
    "cluster 1;until leader != none within 5s;quietly repeat 100000 put hello %;put hello last &";
constexpr const char* kManyWatchers =
    "until leader != none within 5s;quietly repeat 10000 watch hello &;settle;put hello last &";

// The Debugger's speed targets: 16 ms for the first, 50 ms for the second, at the 95th percentile.
constexpr const char* kOrdinaryCluster =
    "cluster 5;until leader != none within 5s;workload --keys 200 --watchers 50;"
    "break key /none;break victims > 0;pin n1.rev;pin leader;repeat 10 put "
    "/registry/pods/default/web-% Running &";
constexpr const char* kLargeCluster =
    "cluster 5;until leader != none within 5s;workload --keys 10000 --watchers 10000;step 100000;"
    "break key /none;break victims > 0;pin n1.rev;pin leader;repeat 10 put "
    "/registry/pods/default/web-% Running &";

constexpr std::array kScenes{
    Scene{"debugger/keys_10000_watchers_10000", WindowView::Debugger, kLargeCluster},
    Scene{"overview/revisions_100000", WindowView::Overview, kManyRevisions},
    Scene{"debugger/revisions_100000", WindowView::Debugger, kManyRevisions},
    Scene{"overview/watchers_10000", WindowView::Overview, kManyWatchers},
    Scene{"debugger/watchers_10000", WindowView::Debugger, kManyWatchers},
};

void click_to_paint(benchmark::State& state, const Scene& scene) {
  Person person(scene.view);
  person.window().resize(1440, 900);
  person.window().shell().set_one_large_view(scene.has_previews);
  if (!person.prepare(scene.lines)) return state.SkipWithError("a command of the scene failed");
  std::vector<double> times;
  Painted painted(person.window());
  for (auto _ : state) {
    const double before = work_done();
    person.click(person.window().tools().step());
    // The first round may only find out what has changed.
    for (int round = 0; round < 3; ++round) QCoreApplication::processEvents();
    times.push_back(work_done() - before);
    if (!painted.take()) return state.SkipWithError("a click changed nothing that is seen");
  }
  apply_theme(Theme());  // the lecture layout enlarges the application's font
  state.counters["steps"] = static_cast<double>(person.session().position());
  state.counters["median_ms"] = quantile(times, 0.5);
  state.counters["p95_ms"] = quantile(times, 0.95);
}

// The frames that are painted while the items move after a click on Step, and after one on Back.
void transition_frames(benchmark::State& state, const Scene& scene) {
  Person person(scene.view);
  person.window().resize(1440, 900);
  if (!person.prepare(scene.lines)) return state.SkipWithError("a command of the scene failed");
  person.window().set_motion(Motion::Moves);
  std::vector<double> firsts;
  std::vector<double> frames;
  Painted painted(person.window());
  for (auto _ : state) {
    double before = work_done();
    if (firsts.size() % 4 == 3) {
      person.session().stepper().back();
    } else {
      person.click(person.window().tools().step());
    }
    for (int round = 0; round < 3; ++round) QCoreApplication::processEvents();
    firsts.push_back(work_done() - before);
    painted.take();
    for (const QDeadlineTimer end(scene::kMotionMillis); !end.hasExpired();) {
      QThread::msleep(1);
      before = work_done();
      // The animation's timer asks for a frame in one round, and the next one paints it.
      for (int round = 0; round < 2; ++round) QCoreApplication::processEvents();
      if (painted.take()) frames.push_back(work_done() - before);
    }
  }
  if (frames.empty()) return state.SkipWithError("nothing moved");
  state.counters["first_p95_ms"] = quantile(firsts, 0.95);
  state.counters["frames"] = static_cast<double>(frames.size());
  state.counters["median_ms"] = quantile(frames, 0.5);
  state.counters["p95_ms"] = quantile(frames, 0.95);
}

// Reverse continue over 100,000 steps with a breakpoint that never triggers. The target is 2 s.
void reverse_continue(benchmark::State& state, const char* breakpoint) {
  Person person(WindowView::Debugger);
  if (!person.prepare("cluster 5;until leader != none within 5s;workload;step 100000") ||
      !person.prepare(breakpoint)) {
    return state.SkipWithError("a command of the scene failed");
  }
  state.counters["steps"] = static_cast<double>(person.session().position());
  for (auto _ : state) {
    const double before = work_done();
    person.click(person.window().tools().reverse());
    for (int round = 0; round < 3; ++round) QCoreApplication::processEvents();
    state.counters["reverse_ms"] = work_done() - before;
  }
  if (person.session().position() != 0) state.SkipWithError("it stopped before the first step");
}
BENCHMARK_CAPTURE(reverse_continue, key, "break key /none")
    ->Name("ReverseContinue/key")
    ->Iterations(1)
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(reverse_continue, condition, "break n1.term > 99")
    ->Name("ReverseContinue/condition")
    ->Iterations(1)
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(reverse_continue, violation, "break violation")
    ->Name("ReverseContinue/violation")
    ->Iterations(1)
    ->Unit(benchmark::kMillisecond);

// The Requests layout with 100 roles of 100 ranges, 1,000 leases and 500,000 events. The targets are 100 ms
// from a change of the filter to the repaint, and 50 ms from a step. ORRERY_PICTURES names a folder for a screenshot.
std::string many_requests() {
  std::string out = "until leader != none within 5s;user add alice:pw;repeat 100 role add r%;";
  for (int role = 1; role <= 100; ++role) {
    out += text("repeat 100 role grant-permission r{0} readwrite /teams/{0}/%/ --prefix &;settle;",
                role);
  }
  return out +
         "repeat 100 user grant-role alice r%;repeat 1000 lease grant 300;"
         "repeat 1000 put /workers/% up --lease=L%;user add root:pw;role add root;"
         "user grant-role root root;auth enable;"
         R"(repeat 5 txn --user=alice:pw --background if mod("/teams/57/%/a") = "0" then put /teams/57/%/a 1)";
}

void requests_of_much(benchmark::State& state) {
  Person person(WindowView::Requests);
  person.window().resize(1440, 900);
  if (!person.prepare(many_requests().c_str())) return state.SkipWithError("a command failed");
  const auto timed = [](const auto& act) {
    const double before = work_done();
    act();
    for (int round = 0; round < 3; ++round) QCoreApplication::processEvents();
    return work_done() - before;
  };
  auto* events = qobject_cast<PicturePanel*>(person.window().shell().panel(u"events"_s));
  std::vector<double> filters;
  std::vector<double> steps;
  for (auto _ : state) {
    for (const char* filter : {"all", "message n2", "key /workers/9*", "user alice", "error",
                               "MsgAppResp", "no such text", "not timer or r12", ""}) {
      filters.push_back(timed([&] { events->change_view(text("filter {}", filter)); }));
    }
    for (int i = 0; i < 400; ++i)
      steps.push_back(timed([&] { person.session().execute(u"step phase"_s); }));
  }
  state.counters["events"] =
      static_cast<double>(person.session().requests().index().events().size());
  state.counters["filter_max_ms"] = quantile(filters, 1);
  state.counters["step_median_ms"] = quantile(steps, 0.5);
  state.counters["step_p95_ms"] = quantile(steps, 0.95);
  const QString folder = qEnvironmentVariable("ORRERY_PICTURES");
  if (!folder.isEmpty()) person.window().grab().save(folder + u"/requests-of-much.png"_s);
}
BENCHMARK(requests_of_much)->Name("RequestsOfMuch")->Iterations(1)->Unit(benchmark::kMillisecond);

// -- from nothing to a page

// What each panel of the Debugger costs when it is opened, and at a step, where there is much of everything.
void panels_of_much(benchmark::State& state) {
  testing::application();
  Session session;
  for (const char* line : {"cluster 3", "until leader != none within 5s", "put hello world1",
                           "repeat 10000 watch k/%/ --prefix --name w% --via n1", "step 100000"}) {
    if (!session.execute(q(line))) return state.SkipWithError(line);
  }
  MainWindow window(&session, Theme());
  window.resize(1600, 1000);
  window.show_view(WindowView::Debugger);
  window.show();
  QCoreApplication::processEvents();
  const auto timed = [&window](const auto& act) {
    QElapsedTimer timer;
    timer.start();
    act();
    QCoreApplication::processEvents();
    window.repaint();
    return static_cast<double>(timer.nsecsElapsed()) / 1e6;
  };
  for (auto _ : state) {
    for (const QString& name : window.shell().panel_names()) {
      const std::string panel = name.toStdString();
      state.counters[panel + "_open_ms"] = timed([&] { window.shell().raise_panel(name); });
      std::vector<double> steps;
      steps.reserve(10);
      for (int i = 0; i < 10; ++i) steps.push_back(timed([&] { session.stepper().step(); }));
      state.counters[panel + "_step_ms"] = quantile(steps, 0.5);
    }
  }
}
BENCHMARK(panels_of_much)->Name("PanelsOfMuch")->Iterations(1)->Unit(benchmark::kMillisecond);

void start(benchmark::State& state, WindowView view) {
  testing::application();
  for (auto _ : state) {
    Session session;
    MainWindow window(&session, Theme());
    window.resize(1280, 800);
    window.show_view(view);
    window.show();
    QCoreApplication::processEvents();
    benchmark::DoNotOptimize(window.grab());
  }
}
BENCHMARK_CAPTURE(start, start_page, WindowView::Start)
    ->Iterations(5)
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(start, overview, WindowView::Overview)
    ->Iterations(5)
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(start, debugger, WindowView::Debugger)
    ->Iterations(5)
    ->Unit(benchmark::kMillisecond);

// Of one core, while the user does nothing.
void idle_start_page(benchmark::State& state) {
  constexpr int kIdle = 10'000;  // units: milliseconds
  Person person(WindowView::Start);
  person.wait(500);
  for (auto _ : state) {
    const double before = work_done();
    person.wait(kIdle);
    state.counters["percent"] = 100 * (work_done() - before) / kIdle;
  }
}
BENCHMARK(idle_start_page)->Name("IdleStartPage")->Iterations(1)->Unit(benchmark::kSecond);

// -- a user's data directory (tests/bench/large_directory.py makes a large one)

// What only this program holds: pages of files are the system's. units: MB
double memory_held() {
  std::ifstream status("/proc/self/status");
  std::string name;
  while (status >> name && name != "RssAnon:") status.ignore(1'000, '\n');
  double kilobytes = 0;
  status >> kilobytes;
  return kilobytes / 1'000;
}

void opened_directory(benchmark::State& state) {
  const QString path = qEnvironmentVariable("ORRERY_DIRECTORY");
  if (path.isEmpty()) return state.SkipWithError("ORRERY_DIRECTORY names none");
  for (auto _ : state) {
    Person person(WindowView::Start);
    const double before = work_done();
    if (!person.window().open(path)) return state.SkipWithError("it can't be opened");
    person.wait(200);
    state.counters["open_ms"] = work_done() - before;
    for (const auto& [name, view] :
         {std::pair("overview", WindowView::Overview), std::pair("storage", WindowView::Storage),
          std::pair("debugger", WindowView::Debugger)}) {
      const double left = work_done();
      person.window().show_view(view);
      person.wait(200);
      state.counters[text("{}_ms", name)] = work_done() - left;
      std::vector<double> steps;
      for (int i = 0; i < 40; ++i) {
        const double then = work_done();
        person.click(person.window().tools().step());
        for (int round = 0; round < 3; ++round) QCoreApplication::processEvents();
        steps.push_back(work_done() - then);
      }
      state.counters[text("{}_step_p95_ms", name)] = quantile(steps, 0.95);
    }
    state.counters["mb"] = memory_held();
  }
}
BENCHMARK(opened_directory)->Name("OpenedDirectory")->Iterations(1)->Unit(benchmark::kMillisecond);

// -- how long input goes unhandled

// Hears a timer as often as the window could hear a key.
class Ear : public QObject {
 public:
  Ear() { startTimer(0); }

  double longest() const { return longest_; }  // units: milliseconds

 protected:
  void timerEvent(QTimerEvent*) override {
    const double now = work_done();
    longest_ = std::max(longest_, now - last_work_done_);
    last_work_done_ = now;
  }

 private:
  double last_work_done_ = work_done();
  double longest_ = 0;
};

void press_often(int count, Person& person, Qt::Key key) {
  for (int i = 0; i < count; ++i) person.press(key);
}

struct Doing {
  const char* name;
  WindowView view;
  const char* before;  // lines that are done before anybody listens
  void (*act)(Person& person);
};

void open_a_lab(Person& person) {
  person.window().start().show_labs(true);
  person.wait(50);
  person.click(person.window().start().labs().front());
  person.wait(300);
}

void play(Person& person) {
  person.press(Qt::Key_Space);
  person.wait(4'000);
}

void switch_views(Person& person) {
  for (const Qt::Key key :
       {Qt::Key_1, Qt::Key_2, Qt::Key_3, Qt::Key_4, Qt::Key_5, Qt::Key_6, Qt::Key_1}) {
    person.press(key, Qt::ControlModifier);
    person.wait(100);
  }
}

void jump(Person& person) {
  for (const Qt::Key key : {Qt::Key_Home, Qt::Key_End, Qt::Key_Home}) {
    person.press(key);
    person.wait(200);
  }
}

void search(Person& person) {
  person.press(Qt::Key_F, Qt::ControlModifier);
  person.type(u"hello"_s);
}

void run_20000s(Person& person) {
  person.press(Qt::Key_G, Qt::ControlModifier);
  person.type(u"run 20000s"_s);
  person.wait(200);
}

void open_a_run(Person& person) {
  person.window().open(u"long.orrery"_s);
  person.wait(300);
}

// As the menu does it: the dialog asks for the file.
void write_a_file(Person& person, const char* entry, const char* file) {
  for (QAction* one : person.window().menus().commands()) {
    if (plain_label(one) != QString::fromUtf8(entry)) continue;
    one->trigger();
    person.wait(50);
    person.type(QString::fromUtf8(file));
    return;
  }
}

void export_all(Person& person) {
  for (const exporter::Format& one : exporter::formats()) {
    write_a_file(person, std::string(one.description).c_str(), std::string(one.name).c_str());
  }
}

constexpr std::array kDoings{
    Doing{"export_100000_steps", WindowView::Overview, kLong, export_all},
    Doing{"save_100000_steps", WindowView::Overview, kLong,
          [](Person& person) { write_a_file(person, "Save as\u2026", "all.orrery"); }},
    Doing{"open_a_lab", WindowView::Start, "", open_a_lab},
    Doing{"step", WindowView::Overview, kClass,
          [](Person& person) { press_often(40, person, Qt::Key_F10); }},
    Doing{"back", WindowView::Overview, kLong,
          [](Person& person) { press_often(40, person, Qt::Key_Left); }},
    Doing{"step_in_debugger", WindowView::Debugger, kClass,
          [](Person& person) { press_often(40, person, Qt::Key_F10); }},
    Doing{"play", WindowView::Overview, kClass, play},
    Doing{"play_in_debugger", WindowView::Debugger, kClass, play},
    Doing{"run_20000s", WindowView::Overview, "", run_20000s},
    Doing{"jump", WindowView::Overview, kLong, jump},
    Doing{"jump_in_debugger", WindowView::Debugger, kLong, jump},
    Doing{"switch_views", WindowView::Start, kClass, switch_views},
    Doing{"search", WindowView::Overview, kManyRevisions, search},
    Doing{"open_a_run_of_100000_steps", WindowView::Start,
          "until leader != none within 5s;run 600s;save long.orrery;cluster 3", open_a_run},
};

void longest_silence(benchmark::State& state, const Doing& doing) {
  double longest = 0;
  for (auto _ : state) {
    Person person(doing.view);
    person.prepare(doing.before);
    const Ear ear;
    doing.act(person);
    longest = std::max(longest, ear.longest());
  }
  state.counters["longest_ms"] = longest;
}

// The target is 3 s, up to the first picture.
void open_branched_run(benchmark::State& state) {
  Person person(WindowView::Debugger);
  bool is_made = person.prepare("until leader != none within 5s;step 100000");
  for (int branch = 1; branch < 20; ++branch) {
    is_made = is_made &&
              person.prepare(
                  text("switch main;jump {};put k {};step 200", branch * 5'000, branch).c_str());
  }
  if (!is_made || !person.prepare("switch main;jump 100000;save branched.orrery")) {
    return state.SkipWithError("a command of the scene failed");
  }
  const QString file = QDir::current().absoluteFilePath(u"branched.orrery"_s);
  for (auto _ : state) {
    Person reader(WindowView::Debugger);
    const double before = work_done();
    if (!reader.window().open(file)) return state.SkipWithError("it can't be opened");
    reader.window().repaint();
    state.counters["open_ms"] = work_done() - before;
    state.counters["branches"] = static_cast<double>(reader.session().branches().size());
  }
}

BENCHMARK(open_branched_run)
    ->Name("OpenRun/branches_20_steps_100000")
    ->Iterations(1)
    ->Unit(benchmark::kMillisecond);

// In every layout: 16 ms for the first two, and 50 ms for the others, at the 95th percentile.
constexpr std::array kLayoutScenes{
    std::pair("class", kClass), std::pair("keys_200_watchers_50", kOrdinaryCluster),
    std::pair("steps_100000", kLong),
    std::pair("keys_200_steps_100000",
              "cluster 5;until leader != none within 5s;workload --keys 200 --watchers 50;step "
              "100000;repeat 10 put /registry/pods/default/web-% Running &")};

const bool kAllAreKnown = [] {
  for (const LayoutSpec& layout : layouts()) {
    for (const auto& [name, lines] : kLayoutScenes) {
      benchmark::RegisterBenchmark(text("StepInLayout/{}/{}", layout.name, name).c_str(),
                                   click_to_paint, Scene{name, view_of(layout), lines})
          ->Iterations(200)
          ->Unit(benchmark::kMillisecond);
    }
  }
  for (const auto& [name, lines] : kLayoutScenes) {
    benchmark::RegisterBenchmark(text("StepInLayout/previews/{}", name).c_str(), click_to_paint,
                                 Scene{name, WindowView::Debugger, lines, true})
        ->Iterations(200)
        ->Unit(benchmark::kMillisecond);
  }
  for (const Scene& scene : kScenes) {
    benchmark::RegisterBenchmark((std::string("ClickToPaint/") + scene.name).c_str(),
                                 click_to_paint, scene)
        ->Iterations(200)
        ->Unit(benchmark::kMillisecond);
  }
  std::vector<Scene> moving{kScenes[0], kScenes[2], kScenes[4]};
  for (const auto& [name, lines] : kLayoutScenes)
    moving.push_back({name, WindowView::Debugger, lines});
  for (const Scene& scene : moving) {
    benchmark::RegisterBenchmark(text("Transition/{}", scene.name).c_str(), transition_frames,
                                 scene)
        ->Iterations(60)
        ->Unit(benchmark::kMillisecond);
  }
  for (const Doing& doing : kDoings) {
    benchmark::RegisterBenchmark((std::string("LongestSilence/") + doing.name).c_str(),
                                 longest_silence, doing)
        ->Iterations(1)
        ->Unit(benchmark::kMillisecond);
  }
  return true;
}();

}  // namespace
}  // namespace orrery::gui

BENCHMARK_MAIN();
