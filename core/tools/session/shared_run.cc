#include "session/shared_run.h"

#include <algorithm>
#include <utility>

#include "anonymize/anonymize_command.h"
#include "anonymize/anonymize_run.h"
#include "anonymize/leak_check.h"
#include "base/strings/plural.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/debugger/mark_parts.h"
#include "script/requests/password_hashing.h"
#include "script/requests/result_references.h"
#include "script/runs/debugger_setup.h"
#include "script/runs/run_file.h"
#include "script/scenario/recording/recording.h"
#include "script/scenario/recording_lines.h"
#include "script/scenario/scenario.h"

namespace orrery::course {

namespace {

using anonymize::Pseudonyms;
using SharedProbe = script::RecordedProbe;

const sim::Branch& shared_branch_of(const sim::Timeline& timeline) {
  return timeline.branches()[timeline.branch()];
}

// Free text cannot be anonymized, so with pseudonyms a mark keeps only its step, its fact and its view.
script::TimelineMark shared_mark(script::TimelineMark mark, std::size_t number,
                                 const Pseudonyms& pseudonyms) {
  script::MarkScreen& screen = mark.screen;
  if (!pseudonyms.keeps_data()) {
    return {.name = text("m{}", number),
            .branch = {},
            .position = mark.position,
            .screen = {.view = screen.view,
                       .member = screen.member,
                       .since = screen.since,
                       .about = script::about_without_data(screen)}};
  }
  // It quotes a line as it was before an edit.
  mark.changed.clear();
  for (std::string* words :
       {&mark.title, &mark.note, &screen.show, &screen.headline, &screen.about})
    *words = pseudonyms.replace_in_text(*words);
  return mark;
}

// Moves a probe that names a branch from `from` to `to`. Returns false if it belongs to another branch.
bool move_to_branch(SharedProbe& probe, const std::string& from, const std::string& to) {
  const bool is_line = probe.kind == SharedProbe::Kind::ScenarioLine;
  if (!is_line && probe.kind != SharedProbe::Kind::Violation) return true;
  std::string& place = is_line ? probe.label : probe.text;
  if (place.substr(0, place.rfind(is_line ? ':' : ' ')) != from) return false;
  place.replace(0, from.size(), to);
  return true;
}

// The lines of a recording keep their waits, renewals and references, which the copy's steps do not tell. Empty if the
// run has no such lines. Free text cannot be anonymized, so only lines that take steps stay.
std::vector<SharedProbe> recorded_probes(const FileSession& run, const std::string& branch,
                                         Pseudonyms& pseudonyms) {
  using Kind = scenario::UserLine::Kind;
  scenario::EditableScenario& own = run.scenario();
  if (!own.follow(run.interpreter()) || !own.refusal().empty() ||
      !scenario::has_recorded_requests(own.lines()))
    return {};
  sim::Timeline timeline = run.interpreter().timeline();
  const sim::World end = timeline.world_at(shared_branch_of(timeline).length());
  std::vector<SharedProbe> out;
  for (const scenario::UserLine& line : own.lines()) {
    Result<std::string> words = std::string(scenario::mark_of_difference(line.text));
    const auto command = scenario::command_of(line);
    const auto* plain = command ? get_if<script::PlainCommand>(&command->body) : nullptr;
    if (line.kind == Kind::Cluster) words = script::to_text(command->body);
    if (plain != nullptr && (line.end > line.begin || line.kind == Kind::Wait)) {
      words =
          anonymize::anonymized_line(pseudonyms, to_text(script::with_texts_filled(*plain, end)));
    }
    if (!words) return {};
    if (words->empty()) continue;
    out.push_back({SharedProbe::Kind::ScenarioLine, text("{}:{}..{}", branch, line.begin, line.end),
                   *std::move(words)});
  }
  return out;
}

// The breakpoints, pins, invariants and scenario lines that fit the copy, whose only branch is `branch`.
std::vector<SharedProbe> shared_probes(const FileSession& run, const std::string& branch,
                                       Pseudonyms& pseudonyms) {
  std::vector<SharedProbe> out;
  if (!pseudonyms.keeps_data() || pseudonyms.has_secrets())
    out = recorded_probes(run, branch, pseudonyms);
  if (!pseudonyms.keeps_data() || !out.empty()) return out;
  for (SharedProbe probe : run.saved_setup().probes) {
    if (probe.kind == SharedProbe::Kind::LaterLine ||
        !move_to_branch(probe, shared_branch_of(run.interpreter().timeline()).name, branch))
      continue;
    // The scenario spells these again, from the copy's own marks.
    if (probe.kind == SharedProbe::Kind::ScenarioLine && probe.text.starts_with("mark ")) continue;
    // A line with a password does not give the copy's steps, which then spell the lines themselves.
    if (script::names_a_password(probe.text) && pseudonyms.has_secrets()) continue;
    if (probe.kind != SharedProbe::Kind::Violation)
      probe.text = anonymize::without_secrets(pseudonyms, probe.text);
    out.push_back(std::move(probe));
  }
  return out;
}

SharedTexts shared_texts(const SharedTexts& texts, const Pseudonyms& pseudonyms) {
  SharedTexts out{.title = pseudonyms.replace_in_text(texts.title),
                  .question = anonymize::anonymized_question(pseudonyms, texts.question)};
  if (!pseudonyms.keeps_data()) return out;
  out.narration = pseudonyms.replace_in_text(texts.narration);
  for (SharedProbe line : texts.view) {
    // The copy has no other branch to show beside its own.
    if (line.label == "beside" && line.text.contains(" switch ")) continue;
    line.text = pseudonyms.replace_in_text(line.text);
    out.view.push_back(std::move(line));
  }
  return out;
}

std::unexpected<Error> refusal_to_share(const Error& error, const Pseudonyms& pseudonyms) {
  if (error.code == Errc::Budget) return fail(error);
  const char* what = pseudonyms.keeps_data() ? "This run's passwords cannot be replaced"
                                             : "This run cannot be anonymized";
  return fail(error.code, text("{}: {}.", what, error.detail));
}

bool have_same_steps(const sim::Timeline& a, const sim::Timeline& b) {
  if (a.position() != b.position()) return false;
  if (a.world().digest() == b.world().digest()) return true;
  // A script is played on today's simulated etcd, whose state differs from that of an earlier release.
  if (a.config().settings.model() == b.config().settings.model()) return false;
  for (std::size_t at = 1; at <= a.position(); ++at) {
    if (sim::to_text(a.action_before(at)) != sim::to_text(b.action_before(at))) return false;
  }
  return true;
}

// The player has no capabilities, as the reader's will have none.
bool script_reproduces(const std::string& lines, const sim::Timeline& run,
                       const ProgressCallback& progress) {
  const auto script = script::read_script("run.crank", lines);
  if (!script) return false;
  FileSession player;
  player.prepare_for(*script);
  player.interpreter().set_look_up([&] { return progress.lasts(0, 0); });
  for (const script::Command* command : commands_of(*script)) {
    const auto error = player.execute(*command, script::to_text(command->body)).error;
    if (error && error->code != Errc::Expectation) return false;
  }
  return have_same_steps(player.interpreter().timeline(), run);
}

}  // namespace

Result<SharedRun> SharedRun::with_marks(const FileSession& run,
                                        std::vector<script::TimelineMark> marks,
                                        const Sharing& how) {
  const script::Interpreter& original = run.interpreter();
  SharedRun out;
  out.has_pseudonyms_ =
      how.data == SharedData::None ||
      (how.data == SharedData::Simulated && anonymize::has_real_data(original.timeline()));
  Pseudonyms pseudonyms(out.has_pseudonyms_ ? Pseudonyms::Scope::Everything
                                            : Pseudonyms::Scope::Secrets);
  auto timeline = anonymize::anonymized(original.timeline(), pseudonyms, how.progress);
  if (!timeline) return refusal_to_share(timeline.error(), pseudonyms);
  out.has_stand_ins_ = pseudonyms.has_secrets();
  const std::string branch = shared_branch_of(*timeline).name;
  const script::RecordedSetup probes{.probes = shared_probes(run, branch, pseudonyms)};
  auto parsed = script::parse_setup("the run", probes, *timeline);
  script::DebuggerSetup setup = parsed ? std::move(parsed->setup) : script::DebuggerSetup();
  // Such a mark is about a line that the user has deleted or changed.
  out.lost_marks_ = std::erase_if(marks, [](const auto& one) { return !one.lost.empty(); });
  for (script::TimelineMark& mark : marks) {
    setup.marks.push_back(shared_mark(std::move(mark), setup.marks.size() + 1, pseudonyms));
    setup.marks.back().branch = branch;
  }
  script::Interpreter& copy = out.session_.interpreter();
  copy.adopt(*std::move(timeline), std::move(setup));
  (void)out.session_.scenario().restore(copy, probes.probes, how.progress);
  // Why? must not give away a lab's answer, and needs the members' programs for its replays.
  if (original.in_lab()) copy.enter_lab();
  if (original.is_lab_run()) copy.note_lab_script();
  copy.set_programs(original.programs());
  out.texts_ = shared_texts(how.texts, pseudonyms);
  out.session_.set_view_to_save(out.texts_.view);
  if (!out.has_pseudonyms_) return out;
  const auto clean = anonymize::check_no_leak(out.saved(), out.texts_.title, pseudonyms);
  if (!clean) return refusal_to_share(clean.error(), pseudonyms);
  return out;
}

Result<SharedRun> SharedRun::of(const FileSession& run, const Sharing& how) {
  std::vector<script::TimelineMark> marks = run.interpreter().marks().all();
  const std::size_t elsewhere = std::erase_if(marks, [&](const script::TimelineMark& one) {
    return !script::is_on_current_branch(run.interpreter().timeline(), one);
  });
  auto out = with_marks(run, std::move(marks), how);
  if (out) out->marks_elsewhere_ = elsewhere;
  return out;
}

Result<SharedRun> SharedRun::of(const sim::Timeline& run, const Sharing& how) {
  FileSession session;
  session.interpreter().adopt(run);
  return of(session, how);
}

Result<std::vector<SharedRun>> SharedRun::of_marked_branches(const FileSession& run,
                                                             const Sharing& how) {
  std::vector<SharedRun> out;
  FileSession there = run;
  std::vector<script::TimelineMark> rest = run.interpreter().marks().all();
  do {
    if (!out.empty()) {
      const auto gone = there.interpreter().go_to(rest.back().branch, rest.back().position);
      if (!gone) return fail(gone.error());
    }
    const auto own = std::ranges::stable_partition(rest, [&](const script::TimelineMark& one) {
      return !script::is_on_current_branch(there.interpreter().timeline(), one);
    });
    auto copy = with_marks(there, {own.begin(), own.end()}, how);
    if (!copy) return fail(copy.error());
    out.push_back(*std::move(copy));
    rest.erase(own.begin(), own.end());
  } while (!rest.empty());
  return out;
}

platform::FileWriteOptions SharedRun::write_options() const {
  return {.is_private = !has_pseudonyms_ && has_outside_data(timeline())};
}

std::string SharedRun::left_out() const {
  std::vector<std::string> out;
  if (marks_elsewhere_ > 0) {
    out.push_back(text("This has only the current branch, which leaves out {} of other branches.",
                       count_text(marks_elsewhere_, "mark")));
  }
  if (lost_marks_ > 0) {
    out.push_back(
        text("This leaves out {} whose event no longer happens.", count_text(lost_marks_, "mark")));
  }
  return joined(out, " ");
}

script::SavedRun SharedRun::saved() const {
  script::SavedRun out = script::record(timeline());
  for (script::TimelineMark one : marks()) {
    one.branch = "main";
    out.setup.marks.push_back(script::record_mark(one));
  }
  if (!out.setup.marks.empty()) out.position = {"main", script::action_count(out.commands)};
  return out;
}

Result<std::string> SharedRun::saved_text() const {
  return session_.saved_text();
}

Result<std::string> SharedRun::script(const ProgressCallback& progress) const {
  FileSession whole = session_;
  script::Interpreter& run = whole.interpreter();
  if (const auto gone = run.go_to(shared_branch_of(run.timeline()).length()); !gone)
    return fail(gone.error());
  if (scenario::is_recording(run.timeline())) {
    const auto converted = scenario::convert_recording(whole.scenario(), run, progress);
    if (!converted) return fail(converted.error());
  }
  const auto lines = whole.scenario().script_lines(run, progress);
  if (!lines) return fail(lines.error());
  const std::string out = joined(*lines, "\n") + "\n";
  if (!run.timeline().config().program.empty() || script_reproduces(out, run.timeline(), progress))
    return out;
  if (!progress.lasts(0, 0)) return fail(Errc::Budget, "playing the script was canceled");
  return fail(Errc::Unsupported,
              has_outside_data(run.timeline())
                  ? "it needs disks or clients from outside the simulator"
                  : "its lines do not give the same steps when they are played alone");
}

}  // namespace orrery::course
