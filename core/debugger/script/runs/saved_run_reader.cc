// Parses saved runs. The parser is strict, so that an altered line is reported instead of misread.
#include <algorithm>
#include <optional>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/syntax/old_spellings.h"
#include "script/language/text/encoding.h"
#include "script/language/text/placeholders.h"
#include "script/language/text/source_location.h"
#include "script/runs/run_in_html.h"
#include "script/runs/saved_run.h"

namespace orrery::script {

namespace {

constexpr std::size_t kDigestDigits = 8;

bool is_digest(std::string_view digits) {
  return digits.size() == kDigestDigits &&
         digits.find_first_not_of("0123456789abcdef") == std::string_view::npos;
}

class RunReader {
 public:
  RunReader(std::string_view file, std::string_view text)
      : file_(file), rest_(text), is_whole_(text.ends_with('\n')) {
    next();
  }

  Result<SavedRun> read() {
    auto done = read_format()
                    .and_then([&] { return read_release(); })
                    .and_then([&] { return read_schedule(); })
                    .and_then([&] { return read_growing(); })
                    .and_then([&] { return read_body(); });
    if (!done) return fail(done.error());
    return std::move(run_);
  }

 private:
  using Tokens = std::vector<std::string_view>;

  bool at_end() const { return is_over_; }

  std::string_view here() const { return line_; }

  void next() {
    is_over_ = rest_.empty();
    const std::size_t end = std::min(rest_.find('\n'), rest_.size());
    line_ = rest_.substr(0, end);
    if (line_.ends_with('\r')) line_.remove_suffix(1);
    // Editors and terminals leave blanks at the ends of lines. Those of a setting or a command may be the user's own,
    // unless the whole file was padded.
    const std::string_view bare = line_.substr(0, line_.find_last_not_of(" \t") + 1);
    if (number_ == 0) is_padded_ = bare != line_;
    const bool is_text = bare.starts_with('>') || bare.starts_with('|') || bare.starts_with("set ");
    if (!is_text || (is_padded_ && bare.size() > 1)) line_ = bare;
    rest_.remove_prefix(std::min(end + 1, rest_.size()));
    ++number_;
  }

  // Whether the file ends in this line without a newline.
  bool is_cut_off() const {
    return number_ > 1 && !has_end_ && (at_end() || (rest_.empty() && !is_whole_));
  }

  std::unexpected<Error> expected(std::string_view what, std::size_t offset = 0) const {
    const TextPlace place{.file = file_,
                          .line = number_,
                          .column = static_cast<std::uint32_t>(at_end() ? 1 : offset + 1)};
    if (is_cut_off()) {
      return fail_at(place,
                     "the file is truncated here: a complete saved run ends with \"end\" and the "
                     "number of its actions",
                     Errc::Corrupt);
    }
    const std::string found = at_end() ? "the end of the file" : excerpt(here().substr(offset));
    return fail_at(place, text("expected {}, found {}", what, found), Errc::Corrupt);
  }

  Result<void> read_format() {
    const auto number = here().starts_with("orrery ")
                            ? whole_number<std::uint32_t>(here().substr(7))
                            : std::nullopt;
    if (!number || *number == 0) {
      return expected(R"("orrery 1" or "orrery 2", the first line of a saved run)");
    }
    if (*number > kRunFormat) {
      return fail_at({.file = file_, .line = 1, .column = 8},
                     text("this run was saved by a later release, in format {}; this release reads "
                          "formats 1 to {}: open it with the later release",
                          *number, kRunFormat),
                     Errc::Corrupt);
    }
    format_ = *number;
    next();
    return {};
  }

  Result<void> read_release() {
    if (!here().starts_with("release ")) return expected("\"release\" and a version");
    run_.release = here().substr(8);
    next();
    return {};
  }

  Result<void> read_schedule() {
    const auto number = here().starts_with("schedule ")
                            ? whole_number<std::uint32_t>(here().substr(9))
                            : std::nullopt;
    if (!number) return expected("\"schedule\" and a number");
    run_.schedule = *number;
    next();
    return {};
  }

  // The writer may have been killed in the middle of a line.
  Result<void> read_growing() {
    run_.growing = format_ == 1 && here() == "growing";
    if (!run_.growing) return {};
    if (!is_whole_) rest_ = rest_.substr(0, rest_.rfind('\n') + 1);
    next();
    return {};
  }

  Result<void> read_body() {
    while (!here().starts_with("end ")) {
      run_.has_ended = !at_end();
      if (at_end() && run_.growing) return {};
      if (at_end()) return expected("\"end\" and the number of actions");
      auto done = read_line();
      if (!done) return done;
      next();
    }
    if (format_ > 1 && !run_.position) return expected(R"(a "position" line before "end")");
    const auto count = whole_number(here().substr(4));
    if (!count || *count != action_count(run_)) {
      return expected(text("{}, the number of actions in the file", action_count(run_)), 4);
    }
    has_end_ = true;
    for (next(); !at_end(); next()) {
      if (!here().empty()) return expected("nothing after \"end\"");
    }
    return {};
  }

  Result<void> read_line() {
    const std::string_view line = here();
    if (line.empty()) return {};
    if (run_.position) return expected(R"("end" after "position")");
    if (format_ > 1) {
      if (const auto done = read_version_2_line()) return *done;
    }
    if (run_.setup != RecordedSetup()) {
      return expected(R"("mark", "break", "source-break", "pin", "always", "view" or "position")");
    }
    if (line.starts_with("set ")) return read_setting();
    if (line.starts_with("> ")) return read_command();
    if (commands().empty()) {
      return expected(run_.branches.empty() ? R"("set" or a command ("> "))"
                                            : R"(the branch's first command ("> "))");
    }
    if (line.starts_with("| ") || line == "|") return read_continuation();
    if (line.starts_with("  ")) return read_action();
    return expected(format_ == 1 ? R"(a command ("> "), an action (two blanks) or "end")"
                                 : R"(a command ("> "), an action (two blanks), "branch", "mark", )"
                                   R"("break", "pin" or "position")");
  }

  // The commands of the branch that is being read.
  std::vector<RecordedCommand>& commands() {
    return run_.branches.empty() ? run_.commands : run_.branches.back().commands;
  }

  // Returns nothing if the line is of another kind.
  std::optional<Result<void>> read_version_2_line() {
    if (here().starts_with(' ')) return std::nullopt;
    const Tokens tokens = split_fields(here());
    if (tokens.empty()) return std::nullopt;
    if (tokens[0] == "branch") return read_branch(tokens);
    if (tokens[0] == "mark") return read_mark(tokens);
    if (tokens[0] == "position") return read_position(tokens);
    const auto kind = std::ranges::find(kProbeCommands, tokens[0]);
    if (kind == kProbeCommands.end()) return std::nullopt;
    return read_probe(static_cast<RecordedProbe::Kind>(kind - kProbeCommands.begin()), tokens);
  }

  std::size_t offset_of(std::string_view word) const {
    return static_cast<std::size_t>(word.data() - here().data());
  }

  std::optional<std::uint64_t> length_of(std::string_view branch) const {
    if (branch == "main") return action_count(run_.commands);
    const auto found = std::ranges::find(run_.branches, branch, &RecordedBranch::name);
    if (found == run_.branches.end()) return std::nullopt;
    return found->fork + action_count(found->commands);
  }

  Result<RecordedPosition> position_in(std::string_view branch, std::string_view step) const {
    const auto length = length_of(branch);
    if (!length) return expected(R"("main" or a branch from an earlier line)", offset_of(branch));
    const auto number = whole_number(step);
    if (!number || *number > *length) {
      return expected(text("a step of {}, from 0 to {}", branch, *length), offset_of(step));
    }
    return RecordedPosition{.branch = std::string(branch), .step = *number};
  }

  Result<void> read_branch(const Tokens& tokens) {
    if (tokens.size() != 4) return expected(R"("branch NAME PARENT STEP")");
    if (run_.setup != RecordedSetup()) {
      return expected("all branches to come before the marks, breakpoints and pins");
    }
    if (!is_name(tokens[1]) || length_of(tokens[1])) {
      return expected("a name that no other branch has", offset_of(tokens[1]));
    }
    const auto fork = position_in(tokens[2], tokens[3]);
    if (!fork) return fail(fork.error());
    run_.branches.push_back(
        {.name = std::string(tokens[1]), .parent = fork->branch, .fork = fork->step});
    return {};
  }

  Result<void> read_mark(const Tokens& tokens) {
    if (tokens.size() < 4 || (tokens.size() > 4 && !tokens[4].starts_with("--")))
      return expected(R"("mark NAME BRANCH STEP")");
    if (!is_name(tokens[1]) ||
        std::ranges::count(run_.setup.marks, tokens[1], &RecordedMark::name) > 0) {
      return expected("a name that no other mark has", offset_of(tokens[1]));
    }
    const auto at = position_in(tokens[2], tokens[3]);
    if (!at) return fail(at.error());
    run_.setup.marks.push_back(
        {.name = std::string(tokens[1]),
         .at = *at,
         .flags = tokens.size() > 4 ? " " + std::string(here().substr(offset_of(tokens[4]))) : ""});
    return {};
  }

  Result<void> read_probe(RecordedProbe::Kind kind, const Tokens& tokens) {
    const std::string_view label = kind >= RecordedProbe::Kind::Always ? "a name" : "a number";
    if (tokens.size() < 3) return expected(text("\"{}\", {} and an expression", tokens[0], label));
    run_.setup.probes.push_back({.kind = kind,
                                 .label = std::string(tokens[1]),
                                 .text = std::string(trimmed(here().substr(offset_of(tokens[2])))),
                                 .line = number_});
    return {};
  }

  Result<void> read_position(const Tokens& tokens) {
    if (tokens.size() != 3) return expected(R"("position BRANCH STEP")");
    const auto at = position_in(tokens[1], tokens[2]);
    if (!at) return fail(at.error());
    run_.position = *at;
    return {};
  }

  Result<void> read_setting() {
    const std::string_view rest = here().substr(4);
    const std::size_t blank = rest.find(' ');
    if (blank == 0 || blank == std::string_view::npos) return expected("a name and a value", 4);
    if (!run_.commands.empty() || !run_.branches.empty())
      return expected("all settings to come before the first command");
    run_.configuration.push_back(
        {.name = std::string(rest.substr(0, blank)), .value = std::string(rest.substr(blank + 1))});
    return {};
  }

  Result<void> read_command() {
    commands().push_back(
        {.text = in_current_spelling(here().substr(2)), .actions = {}, .line = number_});
    return {};
  }

  Result<void> read_continuation() {
    RecordedCommand& command = commands().back();
    if (!command.actions.empty())
      return expected("an action; a command's continuation lines must come before its actions");
    command.text += "\n" + std::string(here().size() > 2 ? here().substr(2) : "");
    return {};
  }

  Result<void> read_action() {
    const std::string_view line = here();
    const std::size_t digits = line.size() - std::min(line.size(), kDigestDigits);
    const std::size_t end = digits < 2 ? 0 : digits - 2;
    if (end < 3 || line.substr(end, 2) != "  " || !is_digest(line.substr(digits))) {
      return expected("an action, two spaces and 8 hexadecimal digits");
    }
    RecordedAction action{.text = std::string(line.substr(2, end - 2)),
                          .times = 1,
                          .digest = *whole_number<std::uint32_t>(line.substr(digits), 16),
                          .line = number_};
    if (action.text.starts_with("next x")) {
      const auto times = whole_number(std::string_view(action.text).substr(6));
      if (!times || *times == 0 || *times > kFoldMax) {
        return expected(text("a number of steps from 1 to {}", kFoldMax), 8);
      }
      action.times = *times;
      action.text.clear();
    }
    commands().back().actions.push_back(std::move(action));
    return {};
  }

  std::string file_;
  std::string_view rest_;  // behind the line
  std::string_view line_;
  std::uint32_t number_ = 0;
  std::uint32_t format_ = 1;
  bool is_over_ = false;
  bool is_whole_;           // the last line ends with a newline
  bool is_padded_ = false;  // the first line ends with blanks
  bool has_end_ = false;
  SavedRun run_;
};

}  // namespace

Result<SavedRun> read_run(std::string_view file, std::string_view bytes) {
  const std::string run = run_within(utf8_text(bytes));
  if (run.starts_with('<')) {
    return fail(Errc::Corrupt, text("{}: this HTML page contains no saved run; expected a page "
                                    "written by `orrery share`, with its <script> elements intact",
                                    file));
  }
  return RunReader(file, run).read();
}

}  // namespace orrery::script
