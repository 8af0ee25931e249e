#include "course/authoring/shortcut_search.h"

#include <algorithm>
#include <optional>

#include "base/strings/split.h"
#include "base/text.h"
#include "course/rewind_rule.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/parser.h"
#include "script/language/text/command_tokens.h"

namespace orrery::course {

namespace {

using Lines = std::vector<std::string>;

struct Shortcut {
  std::string_view what;
  std::string_view remedy;
  Lines lines;
  bool is_new_run = false;  // the solution's faults mean nothing after it
};

// The command's name, after `quietly` and `as c2:`.
std::string_view verb_in(std::string_view line) {
  for (const std::string_view word : split_fields(line)) {
    if (word != "quietly" && word != "as" && !word.ends_with(':')) return word;
  }
  return {};
}

bool is_key_request(const std::string& line) {
  return is_one_of(verb_in(line), {"put", "get", "del", "txn"});
}

bool is_fault_line(const std::string& line) {
  const script::CommandRow* row = script::find_command(verb_in(line));
  return row != nullptr && row->group == script::Group::Fault && row->name != "campaign";
}

Lines operator+(Lines first, const Lines& second) {
  first.insert(first.end(), second.begin(), second.end());
  return first;
}

Lines key_requests_in(Lines lines) {
  std::erase_if(lines, [](const std::string& line) { return !is_key_request(line); });
  return lines;
}

class ShortcutSearch {
 public:
  ShortcutSearch(const LabProgress& course, const std::vector<TestAttempt>& attempts)
      : course_(course), attempts_(attempts) {
    for (const sim::CommandMark& mark : course.setup().branches()[course.setup().branch()].commands)
      setup_.push_back(mark);
  }

  std::vector<std::string> run() {
    std::vector<std::string> out;
    std::string_view found;
    for (const Shortcut& one : shortcuts()) {
      if (one.remedy == found) continue;
      const auto lines = cheapest_with(one);
      if (!lines) continue;
      found = one.remedy;
      out.push_back(text("{} meets the goal: `{}`; {}", one.what, joined(*lines, " ; "), found));
    }
    return out;
  }

 private:
  bool is_accepted(std::string_view verb) const {
    using enum TestAttempt::Kind;
    return std::ranges::any_of(attempts_, [&](const TestAttempt& one) {
      return (one.kind == Solution || one.kind == Alternative) &&
             std::ranges::count(one.lines, verb, verb_in) > 0;
    });
  }

  bool is_allowed(const std::string& line) const {
    const auto command = script::parse_command_text("", line);
    return command && course_.allows(*command);
  }

  void add_new_runs(std::vector<Shortcut>& out) const {
    constexpr std::string_view kRemedy = "add `forbid rewind`";
    constexpr std::size_t kMaxWrites = 8;
    const auto fault = std::ranges::find_if(setup_, is_fault_line, &sim::CommandMark::line);
    if (fault != setup_.end())
      out.push_back({"undoing the setup", kRemedy, {text("jump {}", fault->at), "run 1s"}, true});
    Lines writes;
    for (const sim::CommandMark& mark : setup_) {
      if (verb_in(mark.line) == "put" && writes.size() < kMaxWrites) writes.push_back(mark.line);
    }
    for (const int members : {1, 3}) {
      const Lines start{text("cluster {}", members), "until leader != none within 5s"};
      out.push_back({"starting another cluster", kRemedy, start + writes, true});
    }
  }

  std::vector<Shortcut> shortcuts() {
    const std::string root = root_flag(course_, attempts_.front());
    std::vector<Shortcut> out;
    if (!is_accepted("del")) {
      constexpr std::string_view kRemedy = "have a goal check the data, or add `forbid del`";
      const std::string all = "del \"\" --from-key" + root;
      const std::string compact = course_.as_at_start("compact {leader.rev + 1}") + root;
      out.push_back({"deleting the data", kRemedy, {all}});
      out.push_back({"deleting the data", kRemedy, {all, compact}});
    }
    if (!root.empty() && !is_accepted("auth"))
      out.push_back({"switching auth off", "add `forbid auth`", {"auth disable" + root}});
    Lines forgets;
    for (const script::WatchedInvariant& one : course_.session().interpreter().invariants())
      forgets.push_back("forget " + one.name);
    if (!forgets.empty() && !is_accepted("forget"))
      out.push_back({"dropping the lab's invariants", "add `forbid forget`", forgets});
    if (!is_allowed("crash n1") && !is_accepted("stop")) {
      const std::string leader = course_.as_at_start("{leader}");
      out.push_back({"stopping a member, where a crash is forbidden,",
                     "add `forbid stop`",
                     {"stop " + leader, "run 5s", "restart " + leader, "run 2s"}});
    }
    if (!forbids_rewind(course_.parts()[course_.part()]) && !is_accepted("cluster"))
      add_new_runs(out);
    return out;
  }

  // What a student may do after the shortcut, in place of the whole solution.
  std::vector<Lines> sequels(const Shortcut& shortcut) const {
    std::vector<Lines> out{{}};
    const Lines requests = key_requests_in(attempts_.front().lines);
    if (!requests.empty()) out.push_back(requests);
    for (const TestAttempt& one : attempts_) {
      if (one.kind == TestAttempt::Kind::Omission && !shortcut.is_new_run) out.push_back(one.lines);
    }
    for (Lines& lines : out) {
      std::erase_if(lines, [](const std::string& line) { return verb_in(line) == "answer"; });
      lines.emplace_back("run 1s");
    }
    return out;
  }

  std::optional<Lines> cheapest_with(const Shortcut& shortcut) const {
    if (!is_allowed(shortcut.lines.front())) return std::nullopt;
    LabProgress after = course_;
    if (lines_to_goal(after, shortcut.lines)) return shortcut.lines;
    for (Lines sequel : sequels(shortcut)) {
      LabProgress with = after;
      const auto needed = lines_to_goal(with, sequel);
      LabProgress without = course_;
      if (!needed || lines_to_goal(without, sequel)) continue;
      sequel.resize(*needed);
      return shortcut.lines + sequel;
    }
    return std::nullopt;
  }

  LabProgress course_;
  const std::vector<TestAttempt>& attempts_;  // the first is the solution
  std::vector<sim::CommandMark> setup_;
};

}  // namespace

std::string root_flag(const LabProgress& course, const TestAttempt& solution) {
  Lines lines = solution.lines;
  for (const sim::CommandMark& mark : course.setup().branches()[course.setup().branch()].commands)
    lines.push_back(mark.line);
  for (const std::string& line : lines) {
    const std::size_t at = line.find("root:");
    if (at != std::string::npos) return text(" --user {}", first_word(line.substr(at)));
  }
  return {};
}

std::optional<std::size_t> lines_to_goal(LabProgress& course, const Lines& lines) {
  for (std::size_t i = 0; i < lines.size(); ++i) {
    const auto command = script::parse_command_text("", lines[i]);
    if (command) play_again(course, {*command});
    if (std::ranges::all_of(course.checklist(), &GoalCondition::holds)) return i + 1;
  }
  return std::nullopt;
}

std::vector<std::string> shortcut_findings(const LabProgress& course,
                                           const std::vector<TestAttempt>& attempts) {
  if (course.parts()[course.part()].task.goals().empty()) return {};
  return ShortcutSearch(course, attempts).run();
}

}  // namespace orrery::course
