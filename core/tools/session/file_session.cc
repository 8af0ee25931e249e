#include "session/file_session.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/overloaded.h"
#include "base/text.h"
#include "platform/archive/read_data_dir.h"
#include "platform/archive/unpack.h"
#include "platform/data_dir.h"
#include "platform/files.h"
#include "replay/scenario_replays.h"
#include "script/console/debugger/counterexample_run.h"
#include "script/console/expected_output_comparison.h"
#include "script/console/script_cursor.h"
#include "script/console/shell/shell_operators.h"
#include "script/console/show/world_terms.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/parser.h"
#include "script/console/syntax/script.h"
#include "script/etcdctl/etcdctl.h"
#include "script/language/expression/evaluate.h"
#include "script/language/text/command_tokens.h"
#include "script/language/text/encoding.h"
#include "script/language/text/scanner.h"
#include "script/requests/recorded_requests.h"
#include "script/runs/debugger_setup.h"
#include "script/runs/run_file.h"
#include "script/scenario/expected_output.h"
#include "script/scenario/line_replays.h"
#include "script/scenario/recording/recording.h"
#include "script/scenario/recording_lines.h"
#include "script/scenario/scenario_command.h"
#include "script/scenario/script_lines.h"
#include "search/fuzz/rule_search.h"
#include "search/fuzz/scenario_shrink.h"
#include "search/outcomes/outcomes_command.h"
#include "session/add_ons.h"
#include "session/run_to_script.h"
#include "session/source_text.h"
#include "session/why_report.h"
#include "sim/student_function.h"
#include "sim/world_lookups.h"

namespace orrery::course {

namespace {

constexpr int kDeepest = 20;

// The run changes only if the whole file is valid.
Result<void> adopt_saved(const std::string& file, const script::SavedRun& run,
                         sim::Timeline timeline, script::Interpreter& on,
                         script::Outcome& outcome) {
  auto parsed = script::parse_setup(file, run.setup, timeline);
  if (!parsed) return fail(parsed.error());
  if (run.position) {
    if (auto gone = timeline.jump(static_cast<std::size_t>(run.position->step)); !gone) return gone;
  }
  for (const std::string& one : parsed->warnings)
    outcome.add(script::Piece::Kind::Error, one + "\n");
  on.adopt(std::move(timeline), std::move(parsed->setup));
  return {};
}

// A saved run is recognized by its first word. Anything else is a script.
bool is_run(std::string_view bytes, std::string_view file) {
  return script::utf8_text(bytes.substr(0, 64)).starts_with("orrery ") || !file.ends_with(".crank");
}

// `load` also continues the user's own runs that were saved as scripts, so a program that they know needs no question.
Capabilities for_loaded(const Capabilities& capabilities) {
  Capabilities out = capabilities.for_played_script();
  out.programs = capabilities.for_opened_file().programs;
  return out;
}

// The condition of an `expect`, `goal` or `until`, also within `quietly`. Empty for other commands, and for those that
// check an event or an output.
script::Expression checked_by(const script::CommandBody& line) {
  const script::CommandBody body = script::without_quietly(line);
  if (!script::has_trait(body, script::Trait::Checks)) return {};
  const script::Arguments& arguments = get<script::PlainCommand>(body).arguments;
  if (arguments.has("ASSERTION")) return arguments.expression("ASSERTION");
  return arguments.has("CONDITION") ? arguments.expression("CONDITION") : script::Expression();
}

// The client reports success when the response arrives, which is before the file is written.
void withdraw_saved_message(const std::string& file, script::Outcome& outcome) {
  std::erase_if(outcome.pieces, [&](const script::Piece& piece) {
    return piece.kind == script::Piece::Kind::Output && piece.text.ends_with(file + "\n");
  });
}

Result<void> restore_from(const script::RestoreSnapshot& request, const std::string& file,
                          script::Interpreter& run, script::Outcome& outcome) {
  const auto bytes = platform::read_unpacked(file);
  if (!bytes) return fail(bytes.error());
  const bool is_quiet = outcome.quiet;
  outcome = run.restore(request, *bytes);
  outcome.quiet = is_quiet;
  if (outcome.error) return fail(*outcome.error);
  return {};
}

Result<void> fuzz_without(const script::FuzzWithoutRule& request, script::Interpreter& run,
                          script::Outcome& outcome) {
  auto found = fuzz::search_without_rule(request.rule, request.seed, script::kSeedsPerSearch,
                                         run.progress_callback());
  if (!found) return fail(found.error());
  outcome.add(
      script::Piece::Kind::Output,
      text("seed {}: {} is violated at step {}: {}\n", found->seed, found->violation.invariant,
           found->timeline.position(), found->violation.sentence),
      script::Piece::Wording::Free);
  script::adopt_keeping_line_breakpoints(run, std::move(found->timeline));
  return {};
}

std::unexpected<Error> may_not_listen() {
  return fail(Errc::InvalidState,
              "a script opened from a file is untrusted, so it may not start the API server. "
              "Type `listen` yourself, or use --trust");
}

Result<void> leave_to_lab(const script::Guidance& guidance, const script::Interpreter& run,
                          script::Outcome& outcome) {
  if (!run.in_lab()) {
    return fail(Errc::InvalidState,
                "this command works only in a lab; `orrery lab` lists the labs");
  }
  outcome.demand = guidance;
  return {};
}

// Whether the command's error says something about the run, and so need not stop a script that is being opened.
bool is_result(const script::Outcome& outcome, const script::Command& command,
               bool has_failing_lines, script::Interpreter& run) {
  if (!outcome.error || script::has_trait(command.body, script::Trait::PlaysFile)) return false;
  return outcome.error->code == Errc::Expectation ||
         (has_failing_lines && scenario::kind_of(command.body) &&
          run.progress_callback().lasts(0, 0));
}

// A recording that is in a file loses nothing if its lines take its place. requires: the run was loaded from a file
bool may_become_lines(const script::Interpreter& run) {
  return run.timeline().branches().size() == 1 && run.marks().all().empty() &&
         !run.live().branch() && scenario::is_recording(run.timeline());
}

// A brief answer has no room for them.
void add_caveats(const FileSession& session, bool is_from_file,
                 const explain::ScenarioReplays* replays, std::size_t position,
                 script::Outcome& outcome) {
  std::vector<std::string> caveats;
  if (replays != nullptr) caveats = replays->caveats(position);
  if (session.scenario().refusal() == scenario::kRealClientsRefusal) {
    caveats.emplace_back(is_from_file && may_become_lines(session.interpreter())
                             ? "Real clients took part in this run. `scenario` turns their calls "
                               "into lines, which can be edited and tested."
                             : scenario::kRealClientsRefusal);
  }
  for (const std::string& one : caveats) {
    if (!script::output_of(outcome).contains(one))
      outcome.add(script::Piece::Kind::Note, one + "\n");
  }
}

Result<void> convert_if_needed(FileSession& session, script::Outcome& outcome) {
  script::Interpreter& run = session.interpreter();
  if (!may_become_lines(run)) return {};
  return scenario::convert_recording(session.scenario(), run, run.progress_callback())
      .transform([&](const std::string& verdict) {
        outcome.add(
            script::Piece::Kind::Note,
            text("The calls of the real clients are now the lines of a new run. {}\n", verdict));
      });
}

// requires: the outcome's demand is an AskScenario
Result<void> answer_about(FileSession& session, const ProgressCallback& listener,
                          script::Outcome& outcome, bool is_from_file) {
  const auto command = get<script::AskScenario>(std::exchange(outcome.demand, {})).command;
  if (command.row->name == "why") return run_why_report(session, command.arguments, outcome);
  if (auto done = is_from_file ? convert_if_needed(session, outcome) : Result<void>(); !done)
    return done;
  scenario::EditableScenario& lines = session.scenario();
  script::Interpreter& run = session.interpreter();
  // The interpreter's own callback can stop a search, but takes no numbers.
  const ProgressCallback progress{[&](std::uint64_t done, std::uint64_t all) {
    return listener.lasts(done, all) && run.progress_callback().lasts(done, all);
  }};
  if (command.row->name != "outcomes") {
    return command.arguments.has("shrink")
               ? fuzz::run_shrink_command(lines, run, command.arguments, progress, outcome)
               : scenario::run_scenario_command(lines, run, command.arguments, outcome);
  }
  auto done = outcomes::run_outcomes_command(lines, run, command.arguments, progress, outcome);
  if (done && scenario::has_recorded_requests(lines.lines()))
    outcome.add(script::Piece::Kind::Note, text("{}\n", scenario::kProgramMayDiffer));
  return done;
}

// A script may compare what `scenario` lists, so a comment in the middle of such a script could make it fail.
std::vector<std::string> carried_expectations(const script::Script& script,
                                              const script::ScriptBlock& block, std::size_t index) {
  const auto lists_lines = [](const script::ScriptBlock& one) {
    return std::ranges::any_of(one.commands, [](const script::Command& command) {
      return is_command(command.body, {"scenario"});
    });
  };
  std::vector<std::string> out = scenario::expectation_comments(block, index);
  const bool is_last = &block == &script.blocks.back() && index + 1 == block.commands.size();
  if ((out.empty() && !is_last) || std::ranges::none_of(script.blocks, lists_lines)) return out;
  const auto expects = [](const script::ScriptBlock& one) {
    for (std::size_t i = 0; i < one.commands.size(); ++i) {
      if (!scenario::expectation_comments(one, i).empty()) return true;
    }
    return false;
  };
  if (!is_last || std::ranges::none_of(script.blocks, expects)) return {};
  return {text("{}all, because the script uses `scenario`", scenario::kLeftOutPrefix)};
}

Result<void> write_scenario(const FileSession& session, const platform::OutputFile& output,
                            const ProgressCallback& progress, script::Outcome& outcome) {
  const std::string& file = output.path();
  const auto lines = session.scenario().script_lines(session.interpreter(), progress);
  if (!lines) return fail(lines.error().code, text("{}: {}", file, lines.error().detail));
  auto written = write_with_disks(session.interpreter().timeline(), *lines, output);
  if (written && session.scenario().refusal() == scenario::kRealClientsRefusal)
    outcome.add(script::Piece::Kind::Note, text("{}: {}\n", file, lines->front().substr(2)));
  const auto is_left_out = [](const std::string& line) {
    return line.starts_with(scenario::kLeftOutPrefix);
  };
  if (written && std::ranges::any_of(*lines, is_left_out)) {
    outcome.add(script::Piece::Kind::Note,
                text("{}: expected output that these lines do not print is left out, and a comment "
                     "marks each place\n",
                     file));
  }
  return written;
}

}  // namespace

Result<sim::Timeline> read_and_replay(const std::string& file) {
  const auto bytes = platform::read_file(file);
  if (!bytes) return fail(bytes.error());
  const auto run = script::read_run(file, *bytes);
  if (!run) return fail(run.error());
  return script::replay(file, *run);
}

Result<script::Script> script_in(const std::string& file, const Variation& variation) {
  const auto bytes = platform::read_file(file);
  if (!bytes) return fail(bytes.error());
  auto script = script::read_script(file, varied(*bytes, variation));
  if (!script) return script;
  if (auto checked = script::refuse_shell_syntax(*script); !checked) return fail(checked.error());
  return script;
}

std::vector<const script::Command*> commands_of(const script::Script& script) {
  std::vector<const script::Command*> out;
  for (const script::ScriptBlock& block : script.blocks) {
    for (const script::Command& command : block.commands) out.push_back(&command);
  }
  return out;
}

bool is_command(const script::CommandBody& body, std::initializer_list<std::string_view> names) {
  return std::ranges::any_of(
      names, [&](std::string_view name) { return script::arguments_of(body, name) != nullptr; });
}

bool holds_disks(const sim::Timeline& timeline) {
  return !installs_of(timeline).empty();
}

bool has_outside_data(const sim::Timeline& timeline) {
  for (const sim::Branch& branch : timeline.branches()) {
    for (std::size_t at = 0; at < branch.actions.size(); ++at) {
      const sim::Action& action = branch.actions[at];
      if (holds_alternative<sim::Install>(action) || holds_alternative<sim::Arrive>(action) ||
          script::is_recorded_request(action) ||
          sim::submitted<client::ExternalClientCommand>(action) != nullptr)
        return true;
    }
  }
  return false;
}

FileSession::FileSession() : scenario_(std::make_shared<scenario::EditableScenario>()) {
  interpreter_.set_programs(program_gate_->programs());
}

scenario::EditableScenario& FileSession::scenario() const {
  if (scenario_.use_count() > 1)
    scenario_ = std::make_shared<scenario::EditableScenario>(*scenario_);
  return *scenario_;
}

Result<bool> FileSession::open_scenario(const script::Script& script, std::size_t max_steps) {
  auto lines = scenario::lines_of_script(script);
  if (!lines) return fail(lines.error());
  return scenario().open(interpreter_, *std::move(lines), progress_callback_, max_steps);
}

void FileSession::prepare_for(const script::Script& script) {
  const auto is_of_lab = [](const script::Command* command) {
    return holds_alternative<script::Ask>(command->body) || is_command(command->body, {"task"});
  };
  if (std::ranges::any_of(commands_of(script), is_of_lab)) interpreter_.note_lab_script();
}

script::Outcome FileSession::execute(const script::Command& command, std::string line) {
  return carry_out(command, std::move(line), "");
}

script::Outcome FileSession::execute(const script::Script& script, std::size_t block,
                                     std::size_t index) {
  const script::ScriptBlock& lines = script.blocks[block];
  const auto note_all = [&](const std::vector<std::string>& comments) {
    for (const std::string& comment : comments) note_comment(comment);
  };
  note_all(scenario::comments_above(lines, index));
  const script::Command& command = lines.commands[index];
  script::Outcome outcome =
      carry_out(command, script::to_text(command.body), scenario::as_written(lines, index));
  if (depth_ > 0) note_all(carried_expectations(script, lines, index));
  if (index + 1 < lines.commands.size()) return outcome;
  note_all(scenario::comments_above(lines, index + 1));
  if (block + 1 == script.blocks.size()) note_all(script.end_comments);
  return outcome;
}

void FileSession::note_comment(const std::string& comment) {
  if (!interpreter_.is_lab_run()) scenario().record_comment(interpreter_, comment);
}

script::Outcome FileSession::carry_out(const script::Command& command, std::string line,
                                       const std::string& written) {
  const bool is_new_run = holds_alternative<script::Cluster>(command.body);
  program_gate_->begin_command(capabilities_,
                               is_new_run ? "" : interpreter_.world().config().program);
  std::shared_ptr<explain::ScenarioReplays> replays;  // never compared
  interpreter_.set_scenario_source([&] {
    replays = scenario::replays_of(scenario(), interpreter_, interpreter_.progress_callback());
    return replays;
  });
  scenario::PlayedCommand played =
      scenario::play_command(interpreter_, command, std::move(line), written);
  interpreter_.set_scenario_source({});
  program_gate_->end_command();
  scenario().record(interpreter_, played);
  if (replays && interpreter_.timeline().branch() != played.branch)
    scenario::keep_replayed_lines(*replays, scenario(), interpreter_);
  script::Outcome outcome = std::move(played.outcome);
  const bool is_from_file = viewed_timeline_ != 0 && viewed_timeline_ == interpreter_.timelines();
  if (is_command(command.body, {"why", "without"}) && !outcome.error)
    add_caveats(*this, is_from_file, replays.get(), played.position, outcome);
  if (played.is_nested || is_command(command.body, {"mark"}))
    scenario().place_new_marks(interpreter_, outcome);
  const std::vector<script::Piece> own = outcome.pieces;
  const auto done = holds_alternative<script::AskScenario>(outcome.demand)
                        ? answer_about(*this, progress_callback_, outcome, is_from_file)
                        : do_demand(outcome, command.place);
  if (!done) {
    outcome.error =
        script::place_of(done.error())
            ? done.error()
            : script::fail_at(command.place, done.error().detail, done.error().code).error();
  }
  if (!outcome.error) note_expected(command.body);
  // Discard the output of an included script.
  if (outcome.quiet) outcome.pieces = own;
  return outcome;
}

void FileSession::note_expected(const script::CommandBody& body) {
  if (expected_.run != interpreter_.adoptions()) expected_ = {.run = interpreter_.adoptions()};
  const script::Expression condition = checked_by(body);
  if (expected_.has_counted || !script::has_term(condition, "violations")) return;
  // A check such as `violations("A") == 0` expects nothing, whatever else is violated.
  const script::WorldTerms without(interpreter_.world(), {}, nullptr,
                                   interpreter_.monitor().run_so_far(interpreter_.timeline()));
  expected_.has_counted =
      !script::holds(condition, without).value_or(false) &&
      !interpreter_.monitor().violated(interpreter_.timeline(), condition).empty();
}

bool FileSession::expects_violation(std::string_view invariant) const {
  if (expected_.run != interpreter_.adoptions()) return false;
  for (const std::string& line : expected_.output) {
    if (line.contains(invariant)) return true;
  }
  return expected_.has_counted;
}

script::Outcome FileSession::execute(const script::Command& command, std::string line,
                                     script::RequirementCheck check) {
  const std::string program = interpreter_.world().config().program;
  const bool has_function = interpreter_.world().config().function != nullptr;
  if ((program.empty() && !has_function) ||
      !script::has_trait(command.body, script::Trait::Replays))
    return execute(command, std::move(line));
  const Result<std::string> report =
      has_function ? replay_edited_function().transform(
                         [](const script::FunctionReplay& one) { return one.report; })
                   : replay_edited(check).transform([&](const script::EditedReplay& one) {
                       return script::report_of(one, program);
                     });
  script::Outcome outcome;
  if (report) outcome.add(script::Piece::Kind::Output, *report, script::Piece::Wording::Free);
  if (!report) outcome.error = report.error();
  return outcome;
}

Result<script::FunctionReplay> FileSession::replay_edited_function() {
  const sim::SharedFunction old = interpreter_.world().config().function;
  if (!capabilities_.reads_files || capabilities_.stays_near) {
    return fail(Errc::InvalidState,
                "a script opened from a file is untrusted, so it may not compile your files. Type "
                "`rerun` yourself, or use --trust");
  }
  const auto source = read_source(old->path);
  if (!source) return fail(source.error());
  const auto edited = *source == old->source ? old : old->with_source(*old, *source);
  if (!edited) return fail(edited.error());
  remember_own_program(function_program(old->path, *source));
  return script::replay_with(interpreter_, *edited);
}

// Null if the run has none, or if this caller cannot compile, which the replay then reports.
Result<sim::SharedFunction> FileSession::function_of(const script::SavedRun& run) {
  const auto saved = script::function_source_in(run);
  if (!saved || capabilities_.build_function == nullptr) return sim::SharedFunction();
  return program_gate_->admit(function_program(saved->path, saved->text)).and_then([&] {
    return capabilities_.build_function(saved->path, saved->text);
  });
}

Result<script::EditedReplay> FileSession::replay_edited(script::RequirementCheck check) {
  const std::string program = interpreter_.world().config().program;
  program_gate_->begin_command(capabilities_, program);
  auto replay = program_gate_->build(program, progress_callback_).and_then([&] {
    return script::replay_edited(interpreter_, progress_callback_, check);
  });
  program_gate_->end_command();
  return replay;
}

Result<void> FileSession::compare(std::string_view file, const script::ScriptBlock& block,
                                  const script::Outcome& printed) {
  for (const std::string& line : block.expected) expected_.output.push_back(line);
  auto exact = script::compare_output(file, block, script::output_of(printed));
  if (exact || is_strict_) return exact;
  auto data = script::compare_except_prose(file, block, printed.pieces);
  if (data)
    prose_differences_.push_back(script::place_of(exact.error()).value_or(script::TextPlace()));
  return data;
}

Result<platform::OutputFile> FileSession::file_for(const Output& output,
                                                   const std::string& path) const {
  const bool is_scripts_choice = capabilities_.stays_near;
  platform::Consent consent = capabilities_.consent();
  consent.is_given = consent.is_given || files_.has_written(output.name) ||
                     (output.is_forced && !is_scripts_choice);
  consent.is_same_run = output.is_run && files_.holds_run(path, interpreter_.timelines()) &&
                        (!is_scripts_choice || consent.is_given);
  return is_scripts_choice ? platform::OutputFile::derived(path, consent)
                           : platform::OutputFile::named(path, output.endings, consent);
}

template <class Writer>
Result<void> FileSession::write(const Output& output, const script::TextPlace& from,
                                script::Outcome& outcome, Writer writer) {
  const std::string& name = output.name;
  // The files of a lab's setup and of a built-in lab's solutions must not replace or clutter the student's.
  const bool is_setup = !interpreter_.in_lab() && outcome.quiet;
  const bool belongs_to_lab = interpreter_.is_lab_run() && !name.starts_with('/') &&
                              (is_setup || is_in_built_in_lab(from.file));
  const auto path =
      files_.to_write(name, from.file, belongs_to_lab ? Capabilities() : capabilities_);
  if (!path) return fail(path.error());
  if (const Result<void> done = writer(*path); !done) return done;
  if (output.is_run) files_.note_run_in(*path, interpreter_.timelines());
  files_.note_written(name, *path);
  if (capabilities_.writes_files) return {};
  outcome.add(script::Piece::Kind::Note, text("{} was written to a temporary directory, because an "
                                              "untrusted script may not write files elsewhere\n",
                                              name));
  return {};
}

// Carries out and clears the demands that need files. A script that saves and loads expects to go on from the last
// step, with no breakpoints, so its `load` restores only the branch.
Result<void> FileSession::save_as_asked(const script::Save& asked, const script::TextPlace& from,
                                        script::Outcome& outcome) {
  const Output output{asked.file, platform::kRunEndings, true, asked.is_forced};
  return write(output, from, outcome, [&](const std::string& path) {
    return file_for(output, path).and_then([&](const platform::OutputFile& file) {
      if (path.ends_with(".crank")) return write_scenario(*this, file, progress_callback_, outcome);
      return asked.only_branch ? save_branch(file) : save(file);
    });
  });
}

Result<void> FileSession::save_snapshot(const script::WriteFile& asked,
                                        const script::TextPlace& from, script::Outcome& outcome) {
  const Output output{asked.file, platform::kSnapshotEndings};
  auto written = write(output, from, outcome, [&](const std::string& path) {
    return file_for(output, path).and_then([&](const platform::OutputFile& file) {
      return file.write(asked.bytes.view(), {.is_private = true});
    });
  });
  if (!written) withdraw_saved_message(asked.file, outcome);
  return written;
}

Result<void> FileSession::do_demand(script::Outcome& outcome, const script::TextPlace& from) {
  using Path = const std::string&;
  const script::Demand demand = std::exchange(outcome.demand, {});
  const auto read = [&](Path name, const auto& reader) -> Result<void> {
    const auto path = files_.to_read(name, from.file, capabilities_);
    return path ? reader(*path) : fail(path.error());
  };
  const auto restores = from.file.ends_with(".crank") ? Restores::BranchOnly : Restores::Everything;
  if (holds_alternative<script::Listen>(demand) && !capabilities_.listens) return may_not_listen();
  return visit(
      Overloaded{
          [&](const script::Save& one) { return save_as_asked(one, from, outcome); },
          [&](const script::Eject& one) {
            return write({one.folder}, from, outcome,
                         [&](Path path) { return eject(one.member, path); });
          },
          [&](const script::WriteFile& one) { return save_snapshot(one, from, outcome); },
          [&](const script::RestoreSnapshot& one) {
            return read(one.file,
                        [&](Path path) { return restore_from(one, path, interpreter_, outcome); });
          },
          [&](const script::Load& one) {
            return read(one.file, [&](Path path) {
              return load(path, for_loaded(capabilities_), restores, outcome);
            });
          },
          [&](const script::Include& one) {
            return read(one.file, [&](Path path) {
              const auto script = script_in(path, variation_);
              return script ? include_with(capabilities_.for_played_script(), *script,
                                           Failures::Stop, outcome)
                            : fail(script.error());
            });
          },
          [&](const script::Open& one) { return open(one.paths, from, outcome); },
          [&](const script::LoadMember& one) {
            return read(one.folder, [&](Path path) { return load_member(one, path, outcome); });
          },
          [&](const script::InspectSnapshot& one) {
            return read(one.file, [&](Path path) { return snapshot_status(one, path, outcome); });
          },
          [&](const script::FuzzWithoutRule& one) {
            return fuzz_without(one, interpreter_, outcome);
          },
          [&](const script::Guidance& one) { return leave_to_lab(one, interpreter_, outcome); },
          [&](const auto& callers) -> Result<void> {
            outcome.demand = callers;
            return {};
          }},
      demand);
}

script::RecordedSetup FileSession::saved_setup() const {
  script::RecordedSetup out = script::record_setup(interpreter_);
  std::ranges::move(scenario().saved_lines(interpreter_), std::back_inserter(out.probes));
  return out;
}

Result<std::string> FileSession::saved_text() const {
  script::RecordedSetup setup = saved_setup();
  setup.probes.insert(setup.probes.end(), view_to_save_.begin(), view_to_save_.end());
  const sim::Timeline& timeline = interpreter_.timeline();
  const bool is_same_branch =
      interpreter_.timelines() == viewed_timeline_ && timeline.branch() == viewed_branch_;
  for (const script::RecordedProbe& line : loaded_view_) {
    // The other lines are about the headline, which belongs to the position.
    const bool fits =
        is_one_of(line.label, {"why", "link", "beside"}) || timeline.position() == viewed_position_;
    if (is_same_branch && fits) setup.probes.push_back(line);
  }
  const auto run =
      script::record_all(interpreter_.timeline(), std::move(setup), progress_callback_);
  if (!run) return fail(run.error());
  return script::to_text(*run);
}

Result<void> FileSession::save(const platform::OutputFile& file, bool is_private) const {
  if (file.path().ends_with(".crank")) return save_branch(file);
  const auto saved = saved_text();
  if (!saved) return fail(saved.error().code, text("{}: {}", file.path(), saved.error().detail));
  const bool has_data = is_private || has_outside_data(interpreter_.timeline());
  return file.write(*saved, {.is_private = has_data});
}

Result<void> FileSession::write_script(const platform::OutputFile& file) const {
  script::Outcome unread;
  return write_scenario(*this, file, progress_callback_, unread);
}

Result<void> FileSession::save_branch(const platform::OutputFile& file) const {
  if (file.path().ends_with(".crank")) return write_script(file);
  const script::SavedRun run = script::record(interpreter_.timeline(), progress_callback_);
  if (!progress_callback_.lasts(0, 0))
    return fail(Errc::Budget, text("{}: saving was canceled", file.path()));
  const bool has_data = has_outside_data(interpreter_.timeline());
  return file.write(script::to_text(run), {.is_private = has_data});
}

Result<void> FileSession::eject(const std::string& member, const std::string& folder) const {
  const sim::World& world = interpreter_.world();
  const std::uint32_t no = script::member_number(world, member);
  return platform::write_data_dir(world.member(no).disk(), folder);
}

Result<void> FileSession::snapshot_status(const script::InspectSnapshot& command,
                                          const std::string& file, script::Outcome& outcome) {
  const auto bytes = platform::read_unpacked(file);
  if (!bytes) return fail(bytes.error());
  const script::Printed printed = script::print_snapshot_status(*bytes, command.style);
  outcome.add(script::Piece::Kind::Output, printed.out);
  outcome.add(script::Piece::Kind::Error, printed.err);
  outcome.exit_status = printed.exit_status;
  return {};
}

Result<void> FileSession::load_member(const script::LoadMember& load, const std::string& folder,
                                      script::Outcome& outcome) {
  const auto disk =
      platform::read_dir(folder, platform::DataDirStorage::InCopies, progress_callback_);
  if (!disk) return fail(disk.error());
  outcome = interpreter_.install(load, *disk);
  if (outcome.error) return fail(*outcome.error);
  return {};
}

Result<void> FileSession::open(const std::vector<std::string>& names, const script::TextPlace& from,
                               script::Outcome& outcome) {
  std::vector<std::string> paths;
  for (const std::string& name : names) {
    auto path = files_.to_read(name, from.file, capabilities_);
    if (!path) return fail(path.error());
    paths.push_back(std::move(*path));
  }
  const std::string& first = paths.front();
  const bool is_file = platform::file_exists(first) && !platform::folder_exists(first);
  const FileType* type = file_type_of(first);
  if (paths.size() == 1 && is_file && type == nullptr)
    return load(first, capabilities_.for_opened_file(), Restores::Everything, outcome);
  const auto fallback = std::ranges::find_if(add_ons().file_types, &FileType::is_fallback);
  if (type == nullptr && fallback != add_ons().file_types.end()) type = &*fallback;
  if (type == nullptr) return lacks_add_on(text("open {}, which is no script or saved run", first));
  return type->open(paths, interpreter_, progress_callback_, outcome, opened_details_);
}

Result<void> FileSession::load(const std::string& file, const Capabilities& of_script,
                               Restores restores, script::Outcome& outcome) {
  const auto bytes = platform::read_file(file);
  if (!bytes) return fail(bytes.error());
  if (!is_run(*bytes, file)) {
    const auto script = script_in(file, variation_);
    if (!script) return fail(script.error());
    interpreter_.adopt(sim::Timeline());
    return include_with(of_script, *script,
                        restores == Restores::Everything ? Failures::AreResults : Failures::Stop,
                        outcome);
  }
  const auto run = script::read_run(file, *bytes);
  if (!run) return fail(run.error());
  const auto function = function_of(*run);
  if (!function) return fail(function.error());
  auto timeline = script::replay(file, *run, progress_callback_, *function);
  if (!timeline) return fail(timeline.error());
  if (restores == Restores::Everything || !run->position) {
    auto adopted = adopt_saved(file, *run, std::move(*timeline), interpreter_, outcome);
    if (!adopted) return adopted;
    if (!scenario().restore(interpreter_, run->setup.probes, progress_callback_)) {
      outcome.add(script::Piece::Kind::Note,
                  text("{}: its scenario does not give its steps, so the lines are those that the "
                       "steps tell\n",
                       file));
    }
    files_.note_run_in(file, interpreter_.timelines());
    viewed_timeline_ = interpreter_.timelines();
    viewed_branch_ = interpreter_.timeline().branch();
    viewed_position_ = interpreter_.timeline().position();
    loaded_view_ = run->setup.probes;
    std::erase_if(loaded_view_,
                  [](const auto& one) { return one.kind != script::RecordedProbe::Kind::View; });
    return {};
  }
  auto branch = script::replay(file, script::record(*timeline), progress_callback_, *function);
  if (!branch) return fail(branch.error());
  interpreter_.adopt(std::move(*branch));
  outcome.add(
      script::Piece::Kind::Note,
      text("in a script, `load` continues the saved branch from its last step; `open {}` also "
           "restores the other branches, marks, breakpoints, pins and the position\n",
           script::word_text(file)));
  return {};
}

Result<void> FileSession::include_with(Capabilities of_script, const script::Script& script,
                                       Failures failures, script::Outcome& outcome) {
  std::swap(capabilities_, of_script);
  auto played = include(script, failures, outcome);
  capabilities_ = of_script;
  return played;
}

// Runs the script's commands and expectations. Questions and quitting are interactive, so they do not apply here.
Result<void> FileSession::include(const script::Script& script, Failures failures,
                                  script::Outcome& outcome) {
  if (depth_ == kDeepest) {
    return fail(Errc::LimitExceeded,
                text("{}: includes are nested {} levels deep; does a script include itself?",
                     script.file, kDeepest));
  }
  prepare_for(script);
  const auto original =
      failures == Failures::AreResults ? scenario::with_failing_lines(script) : std::nullopt;
  const script::Script& played = original ? *original : script;
  const auto execute_at = [&](const script::ScriptCursor& at) -> Result<script::Outcome> {
    const script::Command& command = at.command(played);
    script::Outcome one = execute(played, at.block(), at.index());
    std::ranges::copy(one.pieces, std::back_inserter(outcome.pieces));
    outcome.exit_status = one.exit_status;
    const bool may_fail = failures == Failures::AreResults &&
                          is_result(one, command, original.has_value(), interpreter_);
    if (one.error && !may_fail) return fail(*one.error);
    if (one.error) outcome.add(script::Piece::Kind::Error, one.error->detail + "\n");
    if (!holds_alternative<std::monostate>(one.demand))
      return script::fail_at(command.place, "this command is not allowed in an included script");
    return one;
  };
  const auto end_block = [&](std::size_t block, const script::Outcome& printed) {
    return compare(played.file, played.blocks[block], printed);
  };
  ++depth_;
  auto done = script::play_script(played, execute_at, end_block);
  --depth_;
  return done;
}

}  // namespace orrery::course
