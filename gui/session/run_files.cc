#include "gui/session/run_files.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "course/lab_catalog.h"
#include "course/lab_completion.h"
#include "gui/scene/base/canvas.h"
#include "gui/session/controller.h"
#include "gui/session/explainer.h"
#include "gui/session/saved_view.h"
#include "gui/session/scenario_panels.h"
#include "platform/files.h"
#include "script/console/syntax/parser.h"
#include "script/runs/run_in_html.h"
#include "script/scenario/script_lines.h"
#include "session/add_ons.h"

namespace orrery::gui {

namespace {

// Checks the invariants up to the cursor, so that violations show as soon as the run is open.
void look_through(course::FileSession& run, const ProgressCallback& progress_callback) {
  script::Interpreter& at = run.interpreter();
  if (at.monitor().log().catch_up(at.timeline(), progress_callback)) at.report(false);
}

// A longer script shows these steps while it is played.
constexpr std::size_t kStepsOfFirstPicture = 30'000;

// A script waits for Continue, but must not wait on the default cluster if it has its own. Opening starts no program.
// Returns the line that was played, if any.
std::string start_own_cluster(course::LabProgress& progress) {
  const auto commands = course::commands_of(progress.whole_script());
  const auto* cluster =
      commands.empty() ? nullptr : get_if<script::Cluster>(&commands.front()->body);
  if (cluster == nullptr || !cluster->program.empty()) return {};
  const auto scene = progress.next_scene();
  if (scene && *scene) return (*scene)->line;
  (void)progress.approach(0);  // Continue reports the error
  return {};
}

// The guide shows the comments between a script's commands as its text.
bool is_narrated(const script::Script& script) {
  return std::ranges::any_of(
      script.blocks | std::views::drop(1),
      [](const script::ScriptBlock& block) { return !block.comments.empty(); });
}

// The headline of a script that ends with a wait is the one that typing the line would give.
void report_last_line(Controller& host) {
  const auto& lines = host.branch().commands;
  if (lines.empty() || lines.back().at + 1 >= host.position()) return;
  const auto command = script::parse_command_text("", lines.back().line);
  if (!command || script::arguments_of(command->body, "run") == nullptr) return;
  host.narrator().forget_move();
  host.narrator().report_main_event(lines.back().at);
  host.notify(FrontEnd::Change::Cursor);
}

// Keys as Kubernetes stores them, with updates and a deletion, and watchers whose ranges overlap.
constexpr std::array kExampleCluster{
    "cluster 3",
    "until leader != none",
    "settle",
    "put /registry/nodes/node-1 Ready",
    "put /registry/pods/default/web-1 Pending",
    "put /registry/pods/kube-system/dns Running",
    "as c2: watch /registry/pods/ --prefix &",
    "as c2: watch /registry/nodes/ --prefix &",
    "as c3: watch /registry/pods/default/ --prefix &",
    "as c3: watch /registry/services/ --prefix &",
    "settle",
    "put /registry/services/default/web 10.0.0.12",
    "put /registry/pods/default/web-2 Pending",
    "del /registry/pods/default/web-2",
    "put /registry/pods/default/web-1 Running",
    "settle",
};

}  // namespace

void RunFiles::explore() {
  if (host_.is_busy()) return;
  auto run = std::make_unique<course::FileSession>();
  for (const char* line : kExampleCluster) {
    const auto command = script::parse_command_text("", line);
    check(command && !run->execute(*command, line).error, "the example cluster can be set up");
  }
  RunDocument example =
      unedited_document(std::move(run), {.name = "Example cluster", .key = "Example cluster"});
  example.shows_scenario = true;
  host_.switcher().begin(std::move(example));
  host_.transcript().say(
      LineKind::Note,
      "This cluster has a leader, four keys and four range watchers. Try `put "
      "/registry/pods/default/web-3 Pending`, or `cluster 3` for an empty cluster.");
  host_.notify(FrontEnd::Change::Console);
}

void RunFiles::begin_again() {
  if (!host_.is_busy()) host_.switcher().begin(new_cluster_document());
}

void RunFiles::open_example(sim::Timeline timeline, const std::string& name) {
  if (host_.is_busy()) return;
  auto run = std::make_unique<course::FileSession>();
  run->interpreter().adopt(std::move(timeline));
  host_.switcher().begin(unedited_document(std::move(run), {.name = name, .key = name}));
}

void RunFiles::open_shared(const course::SharedRun& run) {
  const std::string& name = run.texts().title;
  auto copy = std::make_unique<course::FileSession>(run.session());
  copy->interpreter().leave_lab();
  host_.switcher().begin(unedited_document(std::move(copy), {.name = name, .key = name}));
  restore_view(host_, run.texts().view);
  while (host_.explainer().has_work()) host_.explainer().advance();
}

namespace {

std::vector<std::string> part_names(const course::LabProgress& course, const std::string& lab) {
  std::vector<std::string> out;
  for (const course::Part& part : course.parts())
    out.push_back(part.name.empty() ? lab : part.name);
  return out;
}

}  // namespace

Result<void> RunFiles::open_lab(const std::string& path, Stepping stepping,
                                const std::string& record_file) {
  if (host_.is_busy()) return LongWork::refusal();
  auto lab = find_lab(path);
  if (!lab) return fail(lab.error());
  Result<course::LabRecord> given;
  if (!record_file.empty()) given = course::LabRecord::open(record_file, lab->record_name());
  if (!given) return fail(given.error());
  auto course = course::LabProgress::open(lab->source, given->student());
  if (!course) return fail(course.error());
  lab->parts = part_names(*course, lab->name);
  course->set_look_up(host_.long_work().look_up());
  course->grant_script(host_.capabilities().for_opened_file());
  const bool is_script = lab->source.ends_with(".crank");
  if (is_script) stepping = Stepping::Script;
  std::string error;
  // The lab that is open now may write the record that is read here.
  host_.lab_player().keep_record();
  if (stepping == Stepping::Reader && host_.lab_player().keeps_records() && record_file.empty()) {
    std::string notice;
    auto record = course::LabRecord::open_default(lab->record_name(), notice);
    if (record) *given = std::move(*record);
    error = record ? notice : record.error().detail;
  }
  const auto begun = course->approach(0);
  if (!begun) return begun;
  const std::string played = is_script ? start_own_cluster(*course) : "";
  lab->reading = course->parts().front().reading;
  lab->layout = course->parts().front().layout;
  lab->has_points = stepping == Stepping::Reader;
  using Mode = course::Lesson::Mode;
  auto lesson = std::make_unique<OpenLesson>(
      OpenLesson{.engine = course::Lesson(std::move(*course), std::move(*given),
                                          lab->has_points ? Mode::Student : Mode::Demonstration),
                 .stepping = stepping});
  lab->done = lesson->engine.done();
  RunOrigin origin{
      .name = lab->number > 0 ? text("Lab {}: {}", lab->number, lab->name) : lab->title,
      .key = lab->source};
  RunVersion version = version_of(lesson->engine.lab().session().interpreter());
  host_.switcher().begin({.origin = std::move(origin),
                          .saved = std::move(version),
                          .lesson = std::move(lesson),
                          .lab = std::move(*lab)});
  if (!played.empty()) host_.transcript().echo(played);
  if (!error.empty()) host_.transcript().say(LineKind::Error, error);
  return {};
}

// Runs the line in a new session, which opens only if the line succeeds.
Result<script::Outcome> RunFiles::take_over(const std::string& line, std::uint32_t members) {
  auto run = std::make_unique<course::FileSession>();
  run->grant(host_.capabilities());
  script::Cluster new_world;
  new_world.members = members;
  const script::Command cluster{.place = {}, .body = new_world};
  run->execute(cluster, script::to_text(cluster.body));
  const auto command = script::parse_command_text("", line);
  if (!command) return fail(command.error());
  script::Outcome outcome;
  host_.work("Opening.", [&](const ProgressCallback& progress_callback) {
    run->set_progress_callback(progress_callback);
    run->interpreter().set_look_up(host_.long_work().look_up());
    outcome = run->execute(*command, line);
    if (!outcome.error) look_through(*run, progress_callback);
  });
  if (outcome.error) return fail(*outcome.error);
  host_.switcher().begin(unedited_document(std::move(run), origin_of(*command)));
  host_.transcript().say(LineKind::Command, line);
  host_.transcript().show(outcome);
  host_.notify(FrontEnd::Change::Console);
  restore_view(host_, host_.session().take_loaded_view());
  return outcome;
}

Result<void> RunFiles::open(const std::vector<std::string>& paths, Stepping stepping) {
  if (host_.is_busy()) return LongWork::refusal();
  if (paths.empty()) return fail(Errc::InvalidArgument, "no file or folder was given to open");
  return paths.size() == 1 ? open_one(paths.front(), stepping) : open_members(paths);
}

Result<void> RunFiles::open_members(const std::vector<std::string>& paths) {
  std::string line = "open";
  for (const std::string& path : paths) line += " " + script::word_text(path);
  const auto opened = take_over(line, 1);
  if (!opened) return fail(opened.error());
  // The first line that `open` prints is its verdict.
  const auto first =
      std::ranges::find(opened->pieces, script::Piece::Kind::Output, &script::Piece::kind);
  if (first != opened->pieces.end())
    host_.document().findings = first->text.substr(0, first->text.find('\n'));
  return {};
}

Result<void> RunFiles::open_run(const std::string& file) {
  const auto opened = take_over("load " + script::word_text(file), 3);
  if (!opened) return fail(opened.error());
  // The fuzzer ends a run with a comment that says what it found.
  const auto& lines = host_.branch().commands;
  if (!lines.empty() && lines.back().line.starts_with("# ")) {
    host_.document().findings = lines.back().line.substr(2);
  }
  if (host_.document().findings.empty()) host_.scenario_panels().open_for_saved_run();
  return {};
}

// A script that has only the lines of a scenario opens as one. Any other needs the guide, which reports its errors.
Result<void> RunFiles::open_script(const std::string& file, Stepping stepping) {
  const auto script = course::script_in(file);
  if (!script || is_narrated(*script) || !scenario::lines_of_script(*script))
    return open_lab(file, stepping);
  auto is_whole = open_scenario(*script, file, kStepsOfFirstPicture);
  if (!is_whole && is_whole.error().code != Errc::Budget) return open_lab(file, stepping);
  if (is_whole && !*is_whole) {
    const RunId beginning = host_.document().id;
    host_.notify(FrontEnd::Change::Preview);
    is_whole = open_scenario(*script, file, SIZE_MAX);
    // Under the file's name, it would pass for the whole script.
    if (!is_whole) host_.switcher().close_run(beginning, Unsaved::Discard);
  }
  if (!is_whole) return fail(is_whole.error());
  return {};
}

// Returns false if the run that it has opened stops after about `max_steps`.
Result<bool> RunFiles::open_scenario(const script::Script& script, const std::string& file,
                                     std::size_t max_steps) {
  auto run = std::make_unique<course::FileSession>();
  Result<bool> is_whole;
  const char* description =
      max_steps == SIZE_MAX ? "Opening. The views show the run's beginning." : "Opening.";
  host_.work(description, [&](const ProgressCallback& progress_callback) {
    run->set_progress_callback(progress_callback);
    is_whole = run->open_scenario(script, max_steps);
    if (is_whole) look_through(*run, progress_callback);
  });
  if (!is_whole) return is_whole;
  RunDocument next =
      unedited_document(std::move(run), {.name = origin_of_file(file).name, .key = file});
  next.shows_scenario = *is_whole;
  host_.switcher().begin(std::move(next));
  report_last_line(host_);
  return is_whole;
}

void RunFiles::play_to_harm() {
  while (host_.lab_player().continue_lab()) {
  }
  if (host_.is_busy()) return;
  if (const auto harm = host_.explainer().find_harm()) {
    host_.scrub(*harm);
    host_.notify(FrontEnd::Change::Cursor);
  }
}

Result<void> RunFiles::recover(const std::string& file) {
  if (host_.is_busy()) return LongWork::refusal();
  if (auto opened = open_run(file); !opened) return opened;
  host_.document().origin = {.name = "Recovered run"};
  host_.document().saved.reset();
  host_.switcher().announce_runs();
  return {};
}

Result<void> RunFiles::open_one(const std::string& path, Stepping stepping) {
  const bool is_run = script::names_saved_run(path);
  if (is_run) return open_run(path);
  const bool is_file = platform::file_exists(path);
  const bool is_folder = platform::folder_exists(path);
  const bool is_script = is_file && path.ends_with(".crank");
  const bool is_lab = is_folder && platform::file_exists(path + "/scenario.crank");
  if (!is_script && !is_lab && course::file_type_of(path) != nullptr) return open_members({path});
  if (!is_file && !is_folder && path.contains('/') && !course::find_script(path)) {
    return fail(Errc::NotFound, path + ": there is no such file or folder");
  }
  if (is_script) return open_script(path, stepping);
  if (is_lab || (!is_file && !is_folder)) return open_lab(path, stepping);
  return fail(Errc::InvalidArgument,
              path + (is_folder ? ": this folder is neither a lab (it has no scenario.crank) nor "
                                  "an etcd data directory (it has no member/wal)"
                                : ": Orrery opens saved runs (*.orrery), scripts (*.crank), labs, "
                                  "snapshots, histories and etcd data directories"));
}

Result<void> RunFiles::return_to(const LabBookmark& left, const std::string& record_file) {
  auto opened = open_lab(left.title, Stepping::Reader, record_file);
  if (opened) host_.lab_player().resume(left);
  return opened;
}

}  // namespace orrery::gui
