#include "script/scenario/mark_lines.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/text.h"
#include "script/requests/password_hashing.h"
#include "script/scenario/line_list.h"
#include "script/scenario/marked_events.h"

namespace orrery::scenario {
namespace {

using script::TimelineMark;

bool is_mark_line(const UserLine& line) {
  return line.kind == UserLine::Kind::Mark;
}

// requires: is_mark_line(line)
TimelineMark mark_in(const UserLine& line, const std::string& branch) {
  const auto command = command_of(line);
  return script::mark_of(get<script::PlainCommand>(command->body).arguments, branch, line.end);
}

// The first of the numbered lines by whose end the run has this many steps.
std::size_t line_reaching(const UserLines& numbered, std::size_t position) {
  const auto found = std::ranges::lower_bound(numbered, position, {}, &UserLine::end);
  return std::min(static_cast<std::size_t>(found - numbered.begin()), numbered.size() - 1);
}

std::string shown_line(const UserLine& line) {
  return excerpt(script::with_dotted_passwords(line.text));
}

// The first difference between two lists of numbered lines, as a sentence.
std::string describe_edit(const UserLines& old, const UserLines& now) {
  const auto [was, is] = std::ranges::mismatch(old, now, {}, &UserLine::text, &UserLine::text);
  const auto number = is - now.begin() + 1;
  const bool is_deleted = was != old.end() && !index_of(now, was->id);
  const bool is_added = is != now.end() && !index_of(old, is->id);
  if (was != old.end() && is != now.end() && (was->id == is->id || (is_deleted && is_added))) {
    return text("Line {} was changed from {} to {}.", number, shown_line(*was), shown_line(*is));
  }
  if (is_added) return text("Line {}, {}, was added.", number, shown_line(*is));
  if (is_deleted) return text("The line {} was deleted.", shown_line(*was));
  return is == now.end() ? "The scenario was played again."
                         : text("The lines from {} on are in another order.", number);
}

sim::Timeline on_branch(sim::Timeline timeline, sim::BranchId no) {
  if (timeline.branch() != no) (void)timeline.switch_to(timeline.branches()[no].name);
  return timeline;
}

class MarkMover {
 public:
  explicit MarkMover(const EditedBranch& edit)
      : old_{on_branch(edit.old_timeline, edit.no), without_asides(edit.old_lines)},
        now_{on_branch(edit.timeline, edit.no), without_asides(edit.lines)},
        common_(edit.common) {}

  // `written_at` is the step at which the mark's own line stands now.
  TimelineMark moved(const TimelineMark& mark, std::size_t written_at) {
    const std::size_t own = line_reaching(old_.lines(), mark.position);
    const UserLine& old_line = old_.lines()[own];
    const std::optional<std::size_t> line = index_of(now_.lines(), old_line.id);
    const bool is_at_end = mark.position == old_line.end && mark.lost.empty();
    TimelineMark out = mark;
    if (is_at_end && !mark.is_slide()) {
      out.position = written_at;
      return out;
    }
    if (mark.position <= common_) return out;
    const std::size_t fallback = line ? now_.lines()[*line].end : written_at;
    std::optional<std::size_t> found;
    // Such a mark is about the line's result, or about no event at all.
    if (is_at_end && (mark.screen.since > 1 || old_.event_at(mark.position).is_routine)) {
      found = line ? std::optional(fallback) : std::nullopt;
    } else {
      const std::size_t near = line.value_or(line_reaching(now_.lines(), written_at));
      found = mark.lost.empty() ? find_same_event(old_, own, mark.position, now_, near, !line)
                                : find_sentence(now_, near, mark.lost);
    }
    out.position = found.value_or(fallback);
    if (found) out.lost.clear();
    if (!found && mark.lost.empty()) out.lost = old_.event_at(mark.position).sentence;
    if (out.lost == mark.lost && old_.digest_at(mark.position) == now_.digest_at(out.position))
      return out;
    out.changed = describe_edit(old_.lines(), now_.lines());
    out.screen.headline.clear();
    out.screen.about.clear();
    out.screen.since = found ? moved_since(mark, out.position) : 0;
    return out;
  }

 private:
  // Highlights that began with a line begin with the same line again.
  std::size_t moved_since(const TimelineMark& mark, std::size_t position) const {
    if (mark.screen.since <= 1) return std::min(mark.screen.since, position);
    const std::size_t base = mark.position - mark.screen.since;
    const UserLine& first = old_.lines()[line_reaching(old_.lines(), base + 1)];
    const std::optional<std::size_t> same = index_of(now_.lines(), first.id);
    if (first.begin == base && same && now_.lines()[*same].begin <= position)
      return position - now_.lines()[*same].begin;
    return std::min(mark.screen.since, position);
  }

  LineEvents old_;
  LineEvents now_;
  std::size_t common_;
};

// The last line of each name. Those without a name have the empty one.
std::map<std::string, const UserLine*> mark_lines_by_name(const UserLines& lines) {
  std::map<std::string, const UserLine*> out;
  for (const UserLine& line : lines) {
    if (is_mark_line(line)) out[mark_in(line, "").name] = &line;
  }
  return out;
}

}  // namespace

void spell_marks(const script::Interpreter& run, UserLines& lines) {
  if (run.is_lab_run() || (run.marks().empty() && std::ranges::none_of(lines, is_mark_line)))
    return;
  std::vector<TimelineMark> wanted = run.marks().all();
  std::erase_if(wanted, [&](const TimelineMark& one) {
    return !script::is_on_current_branch(run.timeline(), one) || one.position > lines.back().end;
  });
  std::map<std::string, std::uint64_t> ids;
  std::set<std::string> spelled;
  UserLines kept;
  for (UserLine& line : lines) {
    if (is_mark_line(line)) {
      TimelineMark said = mark_in(line, "");
      const auto same = std::ranges::find(wanted, said.name, &TimelineMark::name);
      if (same != wanted.end()) said.branch = same->branch;
      ids[said.name] = line.id;
      if (same == wanted.end() || said != *same || !spelled.insert(said.name).second) continue;
      line.error.clear();
    }
    kept.push_back(std::move(line));
  }
  lines = std::move(kept);
  for (const TimelineMark& mark : wanted) {
    if (spelled.contains(mark.name)) continue;
    const std::size_t end = std::ranges::lower_bound(lines, mark.position, {}, &UserLine::end)->end;
    lines.insert(std::ranges::upper_bound(lines, end, {}, &UserLine::end),
                 {.text = script::mark_command(mark, end),
                  .kind = UserLine::Kind::Mark,
                  .id = ids[mark.name],
                  .begin = end,
                  .end = end});
  }
}

void move_marks(const EditedBranch& edit, script::MarkSet& marks) {
  const std::string& branch = edit.old_timeline.branches()[edit.no].name;
  const auto old_lines = mark_lines_by_name(edit.old_lines);
  const auto lines = mark_lines_by_name(edit.lines);
  const auto is_rewritten = [&](const std::string& name, const UserLine& line) {
    return !old_lines.contains(name) || old_lines.at(name)->text != line.text;
  };
  std::optional<MarkMover> mover;
  for (const TimelineMark& mark : marks.all()) {
    const auto line = lines.find(mark.name);
    if (line == lines.end() && old_lines.contains(mark.name)) {
      marks.erase(mark.name);
    } else if (mark.branch == branch) {
      if (!mover) mover.emplace(edit);
      const std::size_t end = std::min(mark.position, edit.lines.back().end);
      marks.put(mover->moved(mark, line == lines.end() ? end : line->second->end));
    }
  }
  for (const UserLine& line : edit.lines) {
    if (!is_mark_line(line)) continue;
    TimelineMark mark = mark_in(line, branch);
    if (mark.name.empty()) {
      mark.name = marks.unused_name();
    } else if (lines.at(mark.name) != &line || !is_rewritten(mark.name, line)) {
      continue;
    }
    marks.put(mark);
  }
}

void restore_marks(const script::MarkSet& before, const script::MarkSet& after,
                   const script::MarkSet& present, script::MarkSet& marks) {
  for (const TimelineMark& added : after.all()) {
    const TimelineMark* now = present.find(added.name);
    if (before.find(added.name) == nullptr && now != nullptr && *now == added)
      marks.erase(added.name);
  }
  for (TimelineMark mark : before.all()) {
    const TimelineMark* edited = after.find(mark.name);
    const TimelineMark* now = present.find(mark.name);
    if (edited == nullptr && now == nullptr) marks.put(mark);
    if (edited == nullptr || now == nullptr || *edited == mark || now->branch != edited->branch ||
        now->position != edited->position)
      continue;
    if (now->title != edited->title) mark.title = now->title;
    if (now->note != edited->note) mark.note = now->note;
    marks.put(mark);
  }
}

}  // namespace orrery::scenario
