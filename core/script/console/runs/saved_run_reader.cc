// Parses saved runs. The parser is strict, so that an altered line is reported instead of misread.
#include <algorithm>
#include <optional>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/runs/run_in_html.h"
#include "script/console/runs/saved_run.h"
#include "script/language/text/encoding.h"
#include "script/language/text/source_location.h"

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
  bool at_end() const { return is_over_; }

  std::string_view here() const { return line_; }

  void next() {
    is_over_ = rest_.empty();
    const std::size_t end = std::min(rest_.find('\n'), rest_.size());
    line_ = rest_.substr(0, end);
    if (line_.ends_with('\r')) line_.remove_suffix(1);
    // Editors and bug trackers leave blanks on empty lines.
    if (line_.find_first_not_of(" \t") == std::string_view::npos) line_ = {};
    rest_.remove_prefix(std::min(end + 1, rest_.size()));
    ++number_;
  }

  // Whether the file ends in this line without a newline.
  bool is_cut_off() const {
    return number_ > 1 && !has_end_ && (at_end() || (rest_.empty() && !is_whole_));
  }

  tl::unexpected<Error> expected(std::string_view what, std::size_t offset = 0) const {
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
    if (!number || *number == 0) return expected("\"orrery 1\", the first line of a saved run");
    if (*number > kRunFormat) {
      return fail_at({.file = file_, .line = 1, .column = 8},
                     text("this run was saved by a later release, in format {}; this release reads "
                          "format {}: open it with the later release",
                          *number, kRunFormat),
                     Errc::Corrupt);
    }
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
    run_.growing = here() == "growing";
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
    if (line.starts_with("set ")) return read_setting();
    if (line.starts_with("> ")) return read_command();
    if (run_.commands.empty()) return expected(R"("set" or a command ("> "))");
    if (line.starts_with("| ") || line == "|") return read_continuation();
    if (line.starts_with("  ")) return read_action();
    return expected(R"(a command ("> "), an action (two blanks) or "end")");
  }

  Result<void> read_setting() {
    const std::string_view rest = here().substr(4);
    const std::size_t blank = rest.find(' ');
    if (blank == 0 || blank == std::string_view::npos) return expected("a name and a value", 4);
    if (!run_.commands.empty()) return expected("all settings to come before the first command");
    run_.configuration.push_back(
        {.name = std::string(rest.substr(0, blank)), .value = std::string(rest.substr(blank + 1))});
    return {};
  }

  Result<void> read_command() {
    run_.commands.push_back(
        {.text = std::string(here().substr(2)), .actions = {}, .line = number_});
    return {};
  }

  Result<void> read_continuation() {
    RecordedCommand& command = run_.commands.back();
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
    run_.commands.back().actions.push_back(std::move(action));
    return {};
  }

  std::string file_;
  std::string_view rest_;  // behind the line
  std::string_view line_;
  std::uint32_t number_ = 0;
  bool is_over_ = false;
  bool is_whole_;  // the last line ends with a newline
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
