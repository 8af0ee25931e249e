#include "course/file_session.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/overloaded.h"
#include "base/text.h"
#include "platform/archive/read_data_dir.h"
#include "platform/archive/unpack.h"
#include "platform/data_dir.h"
#include "platform/files.h"
#include "script/console/debugger/counterexample_run.h"
#include "script/console/expected_output_comparison.h"
#include "script/console/runs/run_file.h"
#include "script/console/show/world_terms.h"
#include "script/etcdctl/etcdctl.h"
#include "script/language/script.h"
#include "script/language/shell/shell_operators.h"
#include "script/language/text/encoding.h"
#include "tools/fuzz/rule_search.h"
#include "tools/importer/find_data_dirs.h"
#include "tools/importer/import_cluster.h"
#include "tools/importer/run_to_script.h"

namespace orrery::lab {

namespace {

constexpr int kDeepest = 20;

Result<sim::Timeline> replay(const std::string& file, std::string_view bytes,
                             const ProgressCallback& progress_callback = {}) {
  const auto run = lang::read_run(file, bytes);
  if (!run) return fail(run.error());
  return lang::replay(file, *run, progress_callback);
}

// A saved run is recognized by its first word. Anything else is a script.
bool is_run(std::string_view bytes, std::string_view file) {
  return lang::utf8_text(bytes.substr(0, 64)).starts_with("orrery ") || !file.ends_with(".crank");
}

// `load` plays a script, but the script may be a received run that was saved as one, so its program needs approval.
Capabilities for_loaded(Capabilities capabilities) {
  capabilities.programs = capabilities.for_opened_file().programs;
  return capabilities;
}

// The client prints this when the response arrives, which is before the file is written.
bool says_snapshot_is_saved(const lang::Piece& piece) {
  return piece.text.starts_with("Snapshot saved at ");
}

Result<void> restore_from(const lang::RestoreSnapshot& wish, const std::string& file,
                          lang::Interpreter& run, lang::Outcome& outcome) {
  const auto bytes = platform::read_unpacked(file);
  if (!bytes) return fail(bytes.error());
  const bool is_quiet = outcome.quiet;
  outcome = run.restore(wish, *bytes);
  outcome.quiet = is_quiet;
  if (outcome.error) return fail(*outcome.error);
  return {};
}

Result<void> fuzz_without(const lang::FuzzWithoutRule& wish, lang::Interpreter& run,
                          lang::Outcome& outcome) {
  auto found = fuzz::search_without_rule(wish.rule, wish.seed, lang::kSeedsPerSearch,
                                         run.progress_callback());
  if (!found) return fail(found.error());
  outcome.add(
      lang::Piece::Kind::Output,
      text("seed {}: {} is violated at step {}: {}\n", found->seed, found->violation.invariant,
           found->timeline.position(), found->violation.sentence),
      lang::Piece::Wording::Free);
  lang::adopt_keeping_line_breakpoints(run, std::move(found->timeline));
  return {};
}

Result<void> leave_to_lab(const lang::Guidance& wish, const lang::Interpreter& run,
                          lang::Outcome& outcome) {
  if (!run.in_lab()) {
    return fail(Errc::WrongUse, "this command works only in a lab; `orrery lab` lists the labs");
  }
  outcome.demand = wish;
  return {};
}

}  // namespace

Result<sim::Timeline> read_and_replay(const std::string& file) {
  const auto bytes = platform::read_file(file);
  if (!bytes) return fail(bytes.error());
  return replay(file, *bytes);
}

Result<lang::Script> script_in(const std::string& file, const Variation& variation) {
  const auto bytes = platform::read_file(file);
  if (!bytes) return fail(bytes.error());
  auto script = lang::read_script(file, varied(*bytes, variation));
  if (!script) return script;
  if (auto checked = lang::refuse_shell_syntax(*script); !checked) return fail(checked.error());
  return script;
}

std::vector<const lang::Command*> commands_of(const lang::Script& script) {
  std::vector<const lang::Command*> out;
  for (const lang::ScriptBlock& block : script.blocks) {
    for (const lang::Command& command : block.commands) out.push_back(&command);
  }
  return out;
}

bool is_command(const lang::CommandBody& body, std::initializer_list<std::string_view> names) {
  return std::ranges::any_of(
      names, [&](std::string_view name) { return lang::arguments_of(body, name) != nullptr; });
}

bool holds_disks(const sim::Timeline& timeline) {
  return !installs_of(timeline).empty();
}

void FileSession::prepare_for(const lang::Script& script) {
  const auto is_of_lab = [](const lang::Command* command) {
    return holds_alternative<lang::Ask>(command->body) || is_command(command->body, {"task"});
  };
  if (std::ranges::any_of(commands_of(script), is_of_lab)) interpreter_.campaign_alone();
}

lang::Outcome FileSession::execute(const lang::Command& command, std::string line) {
  const bool is_new_run = holds_alternative<lang::Cluster>(command.body);
  program_gate_->begin_command(capabilities_,
                               is_new_run ? "" : interpreter_.world().config().program);
  lang::Outcome outcome = interpreter_.execute(command, std::move(line));
  program_gate_->end_command();
  const std::vector<lang::Piece> own = outcome.pieces;
  const auto done = do_demand(outcome, command.place);
  if (!done) {
    outcome.error =
        lang::place_of(done.error())
            ? done.error()
            : lang::fail_at(command.place, done.error().detail, done.error().code).value();
  }
  // Discard the output of an included script.
  if (outcome.quiet) outcome.pieces = own;
  return outcome;
}

Result<void> FileSession::compare(std::string_view file, const lang::ScriptBlock& block,
                                  const lang::Outcome& printed) {
  auto exact = lang::compare_output(file, block, lang::output_of(printed));
  if (exact || is_strict_) return exact;
  auto data = lang::compare_except_prose(file, block, printed.pieces);
  if (data) prose_differences_.push_back(lang::place_of(exact.error()).value_or(lang::TextPlace()));
  return data;
}

template <class Writer>
Result<void> FileSession::write(const std::string& name, lang::Outcome& outcome, Writer writer) {
  const auto path = files_.to_write(name, capabilities_);
  if (!path) return fail(path.error());
  if (const Result<void> done = writer(*path); !done) return done;
  files_.note_written(name, *path);
  if (*path == name) return {};
  outcome.add(lang::Piece::Kind::Note, text("{} was written to a temporary directory, because an "
                                            "untrusted script may not write files elsewhere\n",
                                            name));
  return {};
}

// Carries out and clears the demands that need files.
Result<void> FileSession::do_demand(lang::Outcome& outcome, const lang::TextPlace& from) {
  using Path = const std::string&;
  const lang::Demand demand = std::exchange(outcome.demand, {});
  const auto read = [&](Path name, const auto& reader) -> Result<void> {
    const auto path = files_.to_read(name, from.file, capabilities_);
    return path ? reader(*path) : fail(path.error());
  };
  if (holds_alternative<lang::Listen>(demand) && !capabilities_.listens) {
    return fail(Errc::WrongUse,
                "a script opened from a file is untrusted, so it may not start the API server. "
                "Type `listen` yourself, or use --trust");
  }
  return visit(
      Overloaded{
          [&](const lang::Save& one) {
            return write(one.file, outcome, [&](Path path) { return save(path); });
          },
          [&](const lang::Eject& one) {
            return write(one.folder, outcome, [&](Path path) { return eject(one.member, path); });
          },
          [&](const lang::WriteFile& one) {
            auto written = write(one.file, outcome, [&](Path path) {
              return platform::write_file(path, one.bytes.view(), {.is_private = true});
            });
            if (!written) std::erase_if(outcome.pieces, says_snapshot_is_saved);
            return written;
          },
          [&](const lang::RestoreSnapshot& one) {
            return read(one.file,
                        [&](Path path) { return restore_from(one, path, interpreter_, outcome); });
          },
          [&](const lang::Load& one) {
            return read(one.file,
                        [&](Path path) { return load(path, for_loaded(capabilities_), outcome); });
          },
          [&](const lang::Include& one) {
            return read(one.file, [&](Path path) {
              const auto script = script_in(path, variation_);
              return script ? include(*script, outcome) : fail(script.error());
            });
          },
          [&](const lang::Open& one) { return open(one.paths, from, outcome); },
          [&](const lang::LoadMember& one) {
            return read(one.folder, [&](Path path) { return load_member(one, path, outcome); });
          },
          [&](const lang::InspectSnapshot& one) {
            return read(one.file, [&](Path path) { return snapshot_status(one, path, outcome); });
          },
          [&](const lang::FuzzWithoutRule& one) {
            return fuzz_without(one, interpreter_, outcome);
          },
          [&](const lang::Guidance& wish) { return leave_to_lab(wish, interpreter_, outcome); },
          [&](const auto& callers) -> Result<void> {
            outcome.demand = callers;
            return {};
          }},
      demand);
}

Result<void> FileSession::save(const std::string& file, bool is_private) const {
  if (file.ends_with(".crank"))
    return write_script(interpreter_.timeline(), file, progress_callback_);
  const lang::SavedRun run = lang::record(interpreter_.timeline(), progress_callback_);
  if (!progress_callback_.lasts(0, 0))
    return fail(Errc::Budget, text("{}: saving was canceled", file));
  const bool has_data = is_private || holds_disks(interpreter_.timeline());
  return platform::write_file(file, lang::to_text(run), {.is_private = has_data});
}

Result<void> FileSession::eject(const std::string& member, const std::string& folder) const {
  const sim::World& world = interpreter_.world();
  const std::uint32_t no = lang::member_number(world, member);
  return platform::write_data_dir(world.member(no).disk(), folder);
}

Result<void> FileSession::snapshot_status(const lang::InspectSnapshot& asked,
                                          const std::string& file, lang::Outcome& outcome) {
  const auto bytes = platform::read_unpacked(file);
  if (!bytes) return fail(bytes.error());
  const lang::Printed printed = lang::print_snapshot_status(*bytes, asked.style);
  outcome.add(lang::Piece::Kind::Output, printed.out);
  outcome.add(lang::Piece::Kind::Error, printed.err);
  outcome.exit_status = printed.exit_status;
  return {};
}

Result<void> FileSession::load_member(const lang::LoadMember& load, const std::string& folder,
                                      lang::Outcome& outcome) {
  const auto disk = platform::read_dir(folder, platform::Kept::InCopies, progress_callback_);
  if (!disk) return fail(disk.error());
  outcome = interpreter_.install(load, *disk);
  if (outcome.error) return fail(*outcome.error);
  return {};
}

// Installs the members' disks one by one, without advancing time until all are running.
Result<void> FileSession::open(const std::vector<std::string>& names, const lang::TextPlace& from,
                               lang::Outcome& outcome) {
  std::vector<std::string> paths;
  for (const std::string& name : names) {
    auto path = files_.to_read(name, from.file, capabilities_);
    if (!path) return fail(path.error());
    paths.push_back(std::move(*path));
  }
  const std::string& first = paths.front();
  const bool is_file = platform::file_exists(first) && !platform::folder_exists(first);
  if (paths.size() == 1 && is_file && !holds_members(first)) {
    return load(first, capabilities_.for_opened_file(), outcome);
  }
  auto found = find_members(paths, progress_callback_);
  if (!found) return fail(found.error());
  if (!found->refusal.empty() && !found->report) return fail(Errc::WrongUse, found->refusal);
  outcome.add(lang::Piece::Kind::Output, to_text(*found), lang::Piece::Wording::Free);
  report_ = found->report;
  // A report has a verdict even if it has no members that can be started.
  if (found->members.empty() || !found->refusal.empty()) return {};
  interpreter_.adopt(sim::Timeline(found->config));
  for (const FoundMember& one : found->members) {
    const lang::Outcome started =
        interpreter_.install({.member = one.directory_scan.name, .folder = one.path}, one.disk);
    for (const lang::Piece& piece : started.pieces) outcome.add(piece.kind, piece.text);
    if (started.error) return fail(*started.error);
  }
  return {};
}

Result<void> FileSession::load(const std::string& file, Capabilities of_script,
                               lang::Outcome& outcome) {
  const auto bytes = platform::read_file(file);
  if (!bytes) return fail(bytes.error());
  if (!is_run(*bytes, file)) {
    const auto script = script_in(file, variation_);
    if (!script) return fail(script.error());
    interpreter_.adopt(sim::Timeline());
    std::swap(capabilities_, of_script);
    auto played = include(*script, outcome);
    capabilities_ = of_script;
    return played;
  }
  auto timeline = replay(file, *bytes, progress_callback_);
  if (!timeline) return fail(timeline.error());
  interpreter_.adopt(std::move(*timeline));
  return {};
}

// Runs the script's commands and expectations. Questions and quitting are interactive, so they do not apply here.
Result<void> FileSession::include(const lang::Script& script, lang::Outcome& outcome) {
  if (depth_ == kDeepest) {
    return fail(Errc::WrongUse,
                text("{}: includes are nested {} levels deep; does a script include itself?",
                     script.file, kDeepest));
  }
  prepare_for(script);
  lang::Outcome of_block;
  const auto perform = [&](const lang::Command& command) -> Result<std::string> {
    const lang::Outcome one = execute(command, lang::to_text(command.body));
    std::ranges::copy(one.pieces, std::back_inserter(outcome.pieces));
    std::ranges::copy(one.pieces, std::back_inserter(of_block.pieces));
    outcome.exit_status = one.exit_status;
    if (one.error) return fail(*one.error);
    if (holds_alternative<std::monostate>(one.demand)) return lang::output_of(one);
    return lang::fail_at(command.place, "this command is not allowed in an included script");
  };
  const auto compare_block = [&](std::string_view file, const lang::ScriptBlock& block,
                                 std::string_view /*output*/) {
    return compare(file, block, std::exchange(of_block, {}));
  };
  ++depth_;
  const auto played = lang::play_script(script, lang::PlayMode::Compare, perform, compare_block);
  --depth_;
  return played ? Result<void>() : fail(played.error());
}

}  // namespace orrery::lab
