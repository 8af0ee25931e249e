#include "script/console/debugger/marks.h"

#include <algorithm>
#include <array>

#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/debugger/mark_parts.h"
#include "script/console/interpreter.h"
#include "script/console/shell/shell_operators.h"
#include "script/language/text/placeholders.h"
#include "script/language/text/scanner.h"
#include "sim/branches.h"

namespace orrery::script {
namespace {

// These parts of `about` have flags of their own, so that a script's reader sees what a mark is tied to.
constexpr std::array<std::string_view, 3> kFlaggedMarkParts{"fact", "at", "from"};

std::string text_flag(std::string_view name, const std::string& value) {
  return value.empty() ? "" : text(" --{}={}", name, word_text(value));
}

std::string count_flag(std::string_view name, std::size_t count) {
  return count == 0 ? "" : text(" --{}={}", name, count);
}

}  // namespace

std::string TimelineMark::warning() const {
  return std::string(trimmed(text("{} {}", changed, loss())));
}

std::string TimelineMark::loss() const {
  return lost.empty() ? "" : "This no longer happens here: " + lost;
}

std::vector<TimelineMark> MarkSet::all() const {
  std::vector<TimelineMark> out;
  out.reserve(by_name_.size());
  for (const auto& [name, mark] : by_name_) out.push_back(mark);
  // At one step, m9 comes before m10.
  std::ranges::stable_sort(
      out, {}, [](const TimelineMark& one) { return std::pair(one.position, one.name.size()); });
  return out;
}

const TimelineMark* MarkSet::find(const std::string& name) const {
  const auto found = by_name_.find(name);
  return found == by_name_.end() ? nullptr : &found->second;
}

std::string MarkSet::unused_name() const {
  std::size_t last = 0;
  for (const auto& [name, mark] : by_name_) {
    if (name.starts_with('m'))
      last = std::max<std::size_t>(last, whole_number<std::uint32_t>(name.substr(1)).value_or(0));
  }
  while (by_name_.contains(text("m{}", last + 1))) ++last;
  return text("m{}", last + 1);
}

TimelineMark mark_of(const Arguments& arguments, const std::string& branch, std::size_t cursor) {
  const std::vector<std::string> words = arguments.texts("TITLE");
  const bool is_named = words.size() == 1 && is_name(words.front());
  const auto steps = [&](std::string_view flag, std::size_t limit) {
    return static_cast<std::size_t>(std::min<std::uint64_t>(arguments.count(flag, 0), limit));
  };
  const std::size_t position = cursor - steps("--back", cursor);
  const std::string member = arguments.text("--member");
  TimelineMark out{
      .name = is_named ? words.front() : "",
      .branch = branch,
      .position = position,
      .title =
          is_named || arguments.has("--title") ? arguments.text("--title") : joined(words, " "),
      .note = arguments.text("--note"),
      .screen = {.view = arguments.text("--view"),
                 .member = member.empty() ? 0 : leading_number<std::uint32_t>(member.substr(1)),
                 .since = steps("--since", position),
                 .show = arguments.text("--show"),
                 .headline = arguments.text("--headline"),
                 .about = arguments.text("--about")},
      .changed = arguments.text("--changed"),
      .lost = arguments.text("--lost")};
  for (const std::string_view part : kFlaggedMarkParts) {
    const std::string moment = arguments.text(text("--{}", part));
    if (!moment.empty()) set_part(out.screen.about, part, moment);
  }
  if (arguments.text("--caption") == "hide") hide_caption(out.screen, true);
  return out;
}

std::string mark_flags(const TimelineMark& mark) {
  MarkScreen screen = mark.screen;
  std::string moments = text_flag("caption", hides_caption(screen) ? "hide" : "");
  hide_caption(screen, false);
  for (const std::string_view part : kFlaggedMarkParts) {
    moments += text_flag(part, part_named(screen.about, part).value_or(""));
    set_part(screen.about, part, std::nullopt);
  }
  return text_flag("title", mark.title) + text_flag("note", mark.note) +
         text_flag("view", screen.view) +
         text_flag("member", screen.member == 0 ? "" : text("n{}", screen.member)) + moments +
         count_flag("since", screen.since) + text_flag("show", screen.show) +
         text_flag("headline", screen.headline) + text_flag("about", screen.about) +
         text_flag("changed", mark.changed) + text_flag("lost", mark.lost);
}

std::string mark_command(const TimelineMark& mark) {
  return with_shell_syntax_quoted(text("mark {}{}", mark.name, mark_flags(mark)));
}

bool is_on_branch(const sim::Timeline& timeline, std::size_t branch, const TimelineMark& mark) {
  const std::vector<sim::Branch>& all = timeline.branches();
  if (all[branch].name == mark.branch) return true;
  const auto own = std::ranges::find(all, mark.branch, &sim::Branch::name);
  if (own == all.end()) return false;
  const auto no = static_cast<sim::BranchId>(own - all.begin());
  return mark.position <= sim::common_past(timeline, no, branch);
}

bool is_on_current_branch(const sim::Timeline& timeline, const TimelineMark& mark) {
  return is_on_branch(timeline, timeline.branch(), mark);
}

Result<TimelineMark> find_mark(const Interpreter& on, const std::string& name) {
  if (const TimelineMark* mark = on.marks().find(name)) return *mark;
  return fail(
      Errc::NotFound,
      text("no step of the timeline is marked {}; `mark NAME` gives the current step a name",
           name));
}

}  // namespace orrery::script
