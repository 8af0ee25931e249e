#include "course/lab_progress.h"

#include <algorithm>
#include <charconv>
#include <optional>
#include <utility>

#include "base/assert.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "course/lab_catalog.h"
#include "course/scoring/goal_text.h"
#include "course/scoring/unmet_goals.h"
#include "platform/files.h"
#include "script/language/expression/evaluate.h"
#include "script/language/parser.h"
#include "script/language/text/encoding.h"

namespace orrery::course {

namespace {

// "Part 3", "Part 3: a name": 3 and the name.
struct Heading {
  std::size_t number = 0;
  std::string name;
};

std::optional<Heading> heading_in(std::string_view line, std::string_view mark) {
  if (!line.starts_with(mark)) return std::nullopt;
  const std::string_view rest = line.substr(mark.size());
  Heading out;
  const auto read = std::from_chars(rest.data(), rest.data() + rest.size(), out.number);
  if (read.ec != std::errc{} || out.number == 0) return std::nullopt;
  const std::string_view name = rest.substr(static_cast<std::size_t>(read.ptr - rest.data()));
  if (name.starts_with(": ")) out.name = name.substr(2);
  return out;
}

// "## Part 3: a name", in the page's own language: "## Teil 3: ein Name".
std::optional<Heading> heading_in_page(std::string_view line) {
  constexpr std::string_view kMark = "## ";
  const std::size_t word = line.find(' ', kMark.size());
  if (!line.starts_with(kMark) || word == std::string_view::npos) return std::nullopt;
  return heading_in(line, line.substr(0, word + 1));
}

// Where each part begins, from the marks above the script's blocks.
std::vector<Part> parts_of(const script::Script& script) {
  std::vector<Part> out(1);
  std::size_t position = 0;
  for (const script::ScriptBlock& block : script.blocks) {
    for (const std::string& comment : block.comments) {
      const auto heading = heading_in(comment, "# Part ");
      if (heading && heading->number == out.size() + 1) out.emplace_back().first = position;
    }
    position += block.commands.size();
  }
  return out;
}

bool asks(const script::CommandBody& body) {
  return holds_alternative<script::Ask>(body) || is_command(body, {"blame", "sweep"});
}

void add_to_task(const script::CommandBody& body, Part& part) {
  const script::Arguments* limit = script::arguments_of(body, "limit");
  if (limit != nullptr) {
    part.limits.push_back({.what = limit->text("NAME"), .most = limit->count("COUNT", 0)});
  }
  part.asks = part.asks || asks(body);
}

LabInitialView focus_of(const script::Arguments& arguments) {
  // The view is a fixed word of the usage line, so it is captured under its own name.
  const auto view = std::ranges::find_if(arguments.captures(), [](const script::Capture& one) {
    return one.name != "MEMBER" && !one.name.starts_with("--");
  });
  const std::string member = arguments.text("MEMBER");
  return {.view = view->name == "stage" ? "" : view->name,
          .member = member.empty() ? 0 : whole_number<std::uint32_t>(member.substr(1)).value_or(0),
          .entry = arguments.count("--entry", 0),
          .revision = arguments.count("--revision", 0),
          .key = arguments.text("--key"),
          .watcher = arguments.text("--watcher"),
          .hides_commit = arguments.has("--hide-commit")};
}

// Its task and its goals are among the commands up to `behind`.
void find_turn(Part& part, std::size_t behind,
               const std::vector<const script::Command*>& commands) {
  const bool has_world =
      part.first < behind && holds_alternative<script::Cluster>(commands[part.first]->body);
  part.turn = part.first + (has_world ? 1 : 0);
  part.end = behind;
  part.behind = behind;
  bool has_task = false;
  for (std::size_t at = part.first; at < behind; ++at) {
    const script::CommandBody& body = commands[at]->body;
    if (has_task && at == part.turn && (asks(body) || is_command(body, {"limit"}))) {
      part.turn = at + 1;
      add_to_task(body, part);
    }
    // Where nothing is to be done, it is over when the world has shown the answer.
    const bool is_shown = !has_task && script::arguments_of(body, "reveal") != nullptr;
    const bool is_task = script::arguments_of(body, "task") != nullptr;
    if (is_task || is_shown) part.turn = at + 1;
    has_task = has_task || is_task;
    if (const script::Arguments* goal = script::arguments_of(body, "goal")) {
      part.goals.push_back(goal->expression("CONDITION"));
      part.end = at + 1;
    }
    const script::Arguments* aim = script::arguments_of(body, "aim");
    if (aim != nullptr) part.goals.push_back(aim->expression("CONDITION"));
  }
  part.has_way = std::any_of(
      commands.begin() + static_cast<std::ptrdiff_t>(part.turn),
      commands.begin() + static_cast<std::ptrdiff_t>(behind),
      [](const script::Command* one) { return script::arguments_of(one->body, "aim") == nullptr; });
}

// Removes emphasis markers, except between backticks, where text must be typed as it is.
std::string without_emphasis(std::string_view line) {
  std::string out;
  bool is_code = false;
  for (const char one : line) {
    is_code = is_code != (one == '`');
    if (one != '*' || is_code) out += one;
  }
  return out;
}

// One more line of the page. An empty one ends the paragraph.
void add_words(std::string_view line, std::vector<std::string>& paragraphs) {
  if (paragraphs.empty() || (line.empty() && !paragraphs.back().empty())) paragraphs.emplace_back();
  std::string& last = paragraphs.back();
  if (!last.empty()) last += ' ';
  last += without_emphasis(line);
}

// Gives the parts their names and what is said of them, and says what the lab is called.
std::string read_page(const std::string& folder, const Variation& variation,
                      std::vector<Part>& parts) {
  const auto bytes = platform::read_file(folder + "lab.md");
  std::string title;
  if (!bytes) return title;
  Part* part = nullptr;  // whose words these are
  for (const script::SourceLine& line :
       script::lines_of("", varied(script::utf8_text(*bytes), variation))) {
    if (title.empty() && line.text.starts_with("# ")) title = line.text.substr(2);
    if (!line.text.starts_with("## ")) {
      if (part != nullptr) add_words(line.text, part->told);
      continue;
    }
    const auto heading = heading_in_page(line.text);
    part = heading && heading->number <= parts.size() ? &parts[heading->number - 1] : nullptr;
    if (part != nullptr) part->name = heading->name;
  }
  for (Part& one : parts) std::erase(one.told, "");
  return title;
}

// "It's over. See for yourself:" is followed by what `orrery play` prints there, and means nothing without it.
std::string_view without_announcement(std::string_view words) {
  if (!words.ends_with(':')) return words;
  const std::size_t end = words.rfind(". ");
  return end == std::string_view::npos ? "" : words.substr(0, end + 1);
}

}  // namespace

Result<LabProgress> LabProgress::open(std::string_view what, std::string_view student) {
  const auto file = find_script(what);
  if (!file) return fail(file.error());
  const Variation variation = variation_for(*file, student);
  auto play = ScriptPlayer::open(*file, variation);
  if (!play) return fail(play.error());
  std::vector<Part> parts = parts_of(play->script());
  const auto commands = commands_of(play->script());
  for (std::size_t i = 0; i < parts.size(); ++i) {
    find_turn(parts[i], i + 1 < parts.size() ? parts[i + 1].first : commands.size(), commands);
    for (std::size_t at = parts[i].first; at < parts[i].behind; ++at) {
      const script::Arguments* focus = script::arguments_of(commands[at]->body, "focus");
      if (focus != nullptr) parts[i].focus = focus_of(*focus);
    }
    auto trials = trials_of(platform::folder_of(*file), i);
    if (!trials) return fail(trials.error());
    parts[i].trials = std::move(*trials);
  }
  std::string title = read_page(platform::folder_of(*file), variation, parts);
  if (title.empty()) title = *file;
  LabProgress out(std::move(*play), std::move(title), std::move(parts));
  out.variation_ = variation;
  out.file_ = *file;
  out.worlds_ = student_in(*file).value_or(std::string(student));
  return out;
}

Result<LabProgress> LabProgress::open_as_in(std::string_view release, std::string_view what,
                                            std::string_view student) {
  auto course = open(what, student);
  const auto legacy = server::legacy_model_of(release);
  if (!course || !legacy) return course;
  course->script_.session().interpreter().use_model(legacy);
  course->stage_ = course->script_;
  return course;
}

Result<void> LabProgress::begin(std::size_t part, const ShowScene& show) {
  const auto there = approach(part);
  if (!there) return there;
  return show_all(show);
}

Result<void> LabProgress::show_all(const ShowScene& show) {
  while (true) {
    const auto scene = next_scene();
    if (!scene) return fail(scene.error());
    if (!*scene) return {};
    show(**scene);
  }
}

Result<void> LabProgress::approach(std::size_t part) {
  check(part < parts_.size(), "the lab has the part");
  const ScriptPlayer& farthest = way_ ? *way_ : stage_;
  // A script that stopped at an error restarts, so that it reports the error again.
  ScriptPlayer stage = part > part_ && !farthest.done() ? farthest : script_;
  while (stage.position() < parts_[part].first && !stage.done()) {
    const LabScene scene = stage.next();
    if (scene.outcome.error) return fail(*scene.outcome.error);
  }
  stage_ = std::move(stage);
  way_.reset();
  part_ = part;
  hand_over(stage_);
  return {};
}

bool LabProgress::has_next_scene() const {
  const ScriptPlayer& shown = way_ ? *way_ : stage_;
  return !shown.done() && shown.position() < (way_ ? way_end_ : parts_[part_].turn);
}

void LabProgress::begin_way(std::size_t until) {
  way_ = stage_;
  way_end_ = until;
}

Result<std::optional<LabScene>> LabProgress::next_scene() {
  if (!has_next_scene()) return std::optional<LabScene>();
  ScriptPlayer& shown = way_ ? *way_ : stage_;
  LabScene scene = shown.next();
  if (scene.outcome.error) return fail(*scene.outcome.error);
  hand_over(shown);
  return std::optional(std::move(scene));
}

void LabProgress::hand_over(const ScriptPlayer& play) {
  const Capabilities of_student = student_.capabilities();
  student_ = play.session();
  student_.grant(of_student);
  student_.let_guide();
}

void LabProgress::grant_script(const Capabilities& capabilities) {
  script_.session().grant(capabilities);
  stage_.session().grant(capabilities);
}

void LabProgress::set_look_up(script::Interpreter::LookUp look_up, void* whose) {
  script_.session().interpreter().set_look_up(look_up, whose);
  stage_.session().interpreter().set_look_up(look_up, whose);
  student_.interpreter().set_look_up(look_up, whose);
}

script::Outcome LabProgress::again() {
  const sim::Timeline& there = stage_.session().interpreter().timeline();
  const std::string branch = there.branches()[there.branch()].name;
  script::Outcome outcome;
  for (const std::string& line : {"switch " + branch, text("jump {}", there.position())}) {
    const auto command = script::parse_command_text("", line);
    check(command.has_value(), "a branch has a name that can be said");
    outcome = student_.execute(*command, line);
    if (outcome.error) break;
  }
  if (!outcome.error && student_.interpreter().world().digest() == there.world().digest()) {
    return outcome;
  }
  // Another world was begun meanwhile.
  hand_over(stage_);
  return {};
}

Result<void> LabProgress::show_way(const ShowScene& show) {
  begin_way(parts_[part_].end);
  return show_all(show);
}

void LabProgress::answer(const std::string& words) {
  for (FileSession* one : {&(way_ ? *way_ : stage_).session(), &student_}) {
    (void)one->interpreter().answer(words);
  }
}

std::vector<std::string> LabProgress::closing_words() const {
  const auto commands = commands_of(script_.script());
  script::Interpreter run = student_.interpreter();
  std::vector<std::string> out;
  for (std::size_t at = parts_[part_].end; at < parts_[part_].behind; ++at) {
    const auto* said = get_if<script::Say>(&commands[at]->body);
    if (said == nullptr) continue;
    // Skip a sentence that needs a value which this run does not have.
    const auto words = run.filled(without_announcement(said->words));
    if (words && !words->empty()) out.push_back(*words);
  }
  return out;
}

std::vector<std::string> LabProgress::over_limits() const {
  const std::size_t from = stage_.session().interpreter().timeline().position();
  std::vector<std::string> out;
  for (const Limit& limit : parts_[part_].limits) {
    std::string over = over_limit(limit, student_.interpreter().timeline(), from);
    if (!over.empty()) out.push_back(std::move(over));
  }
  return out;
}

const Result<std::vector<TrialResult>>& LabProgress::verdicts() {
  const auto& invariants = student_.interpreter().invariants();
  std::string words = text("{}", part_);
  for (const script::WatchedInvariant& one : invariants)
    words += " " + script::to_text(one.invariant);
  if (std::exchange(tried_, words) != words)
    verdicts_ = try_invariants(parts_[part_].trials, invariants);
  return verdicts_;
}

std::vector<script::Expression> LabProgress::conditions() {
  std::vector<script::Expression> out;
  for (const script::Expression& written : parts_[part_].goals) {
    const auto goal = student_.interpreter().as_begun(written);
    for (script::Expression& one : conditions_in(goal.value_or(written)))
      out.push_back(std::move(one));
  }
  return out;
}

bool LabProgress::holds(const script::Expression& condition) {
  return script::holds(condition, student_.interpreter().terms(condition)).value_or(false);
}

std::string LabProgress::left_undone() {
  if (is_reached()) return {};
  const Part& part = parts_[part_];
  if (!part.trials.empty()) return verdicts() ? score_of(*verdicts()) : verdicts().error().detail;
  std::string missing;
  for (const script::Expression& one : conditions()) {
    if (!holds(one)) missing += (missing.empty() ? "" : " and ") + wish_of(one);
  }
  if (!missing.empty()) return text("Left undone: {}.", missing);
  return part.asks ? "Left undone: you have not answered the question." : "";
}

// What held there was the script's doing, as long as the student does nothing else in its place.
bool LabProgress::stands_before_turn() const {
  const script::Interpreter& stage = stage_.session().interpreter();
  const script::Interpreter& run = student_.interpreter();
  return run.timelines() == stage.timelines() &&
         run.timeline().branch() == stage.timeline().branch() &&
         run.timeline().position() < stage.timeline().position();
}

bool LabProgress::is_reached() {
  script::Interpreter& run = student_.interpreter();
  if (!parts_[part_].trials.empty()) {
    return verdicts() && std::ranges::all_of(*verdicts(), &TrialResult::is_just);
  }
  const Part& part = parts_[part_];
  if (part.goals.empty() && !part.asks) return false;
  if (!part.asks && stands_before_turn()) return false;
  if (part.asks && (!run.asked() || !run.asked()->answer)) return false;
  return std::ranges::all_of(part.goals, [&](const script::Expression& written) {
    const auto goal = run.as_begun(written);
    return goal && holds(*goal);
  });
}

}  // namespace orrery::course
