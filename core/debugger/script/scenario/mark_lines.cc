#include "script/scenario/mark_lines.h"

#include <algorithm>
#include <set>

#include "script/console/debugger/mark_parts.h"
#include "script/scenario/mark_mover.h"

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

// The last line of each name. Those without a name have the empty one.
std::map<std::string, const UserLine*> mark_lines_by_name(const UserLines& lines) {
  std::map<std::string, const UserLine*> out;
  for (const UserLine& line : lines) {
    if (is_mark_line(line)) out[mark_in(line, "").name] = &line;
  }
  return out;
}

// A line need not have the notice of an edit, which would rewrite every later mark that the user has typed.
bool says_mark(TimelineMark said, const TimelineMark& mark) {
  said.branch = mark.branch;
  if (said.changed.empty()) said.changed = mark.changed;
  return said == mark;
}

std::string line_for_mark(TimelineMark mark, MarkedBranch& branch) {
  mark.changed.clear();
  if (!mark.lost.empty()) return script::mark_command(mark);
  TimelineMark tied = branch.stored(branch.tied(mark));
  // That is where a mark stands anyway.
  if (mark.position == branch.end_of_line_at(mark.position) &&
      !script::part_named(tied.screen.about, "fact"))
    script::set_part(tied.screen.about, "at", std::nullopt);
  return script::mark_command(tied);
}

// Takes the lines that the user has added or rewritten.
void take_mark_lines(const EditedBranch& edit, MarkedBranch& edited, script::MarkSet& marks) {
  const auto old_lines = mark_lines_by_name(edit.old_lines);
  const auto lines = mark_lines_by_name(edit.lines);
  for (const UserLine& line : edit.lines) {
    if (!is_mark_line(line)) continue;
    TimelineMark mark = mark_in(line, edit.timeline.branches()[edit.no].name);
    const auto old = old_lines.find(mark.name);
    const bool is_rewritten = old == old_lines.end() || old->second->text != line.text;
    if (!mark.name.empty() && (lines.at(mark.name) != &line || !is_rewritten)) continue;
    const TimelineMark* replaced = marks.find(mark.name);
    if (replaced != nullptr && (old == old_lines.end() || old->second->id != line.id))
      mark = script::made_again(*replaced, std::move(mark));
    if (mark.name.empty()) mark.name = marks.unused_name();
    marks.put(edited.meant(mark));
  }
}

// Nothing if the mark's branch does not come that far.
std::optional<std::uint64_t> digest_at_mark(sim::Timeline& timeline, const TimelineMark& mark) {
  const bool is_there =
      timeline.branches()[timeline.branch()].name == mark.branch || timeline.switch_to(mark.branch);
  if (!is_there || mark.position > timeline.branches()[timeline.branch()].length())
    return std::nullopt;
  return timeline.world_at(mark.position).digest();
}

// For a deleted mark that comes back to a branch whose steps another edit has changed since.
TimelineMark without_its_step(TimelineMark mark, const sim::Timeline& timeline) {
  const auto own = std::ranges::find(timeline.branches(), mark.branch, &sim::Branch::name);
  mark.position = own->length();
  mark.screen = {.view = mark.screen.view, .member = mark.screen.member};
  if (mark.lost.empty()) mark.lost = "The marked moment.";
  return mark;
}

}  // namespace

void spell_marks(const script::Interpreter& run, UserLines& lines, MeantMarks& known,
                 trace::FactRecord& record) {
  if (run.is_lab_run() || (run.marks().empty() && std::ranges::none_of(lines, is_mark_line)))
    return;
  std::vector<TimelineMark> wanted = run.marks().all();
  std::erase_if(wanted, [&](const TimelineMark& one) {
    return !script::is_on_current_branch(run.timeline(), one) || one.position > lines.back().end;
  });
  MarkedBranch branch(run.timeline(), lines, record);
  std::map<std::string, std::uint64_t> ids;
  std::set<std::string> spelled;
  UserLines kept;
  for (UserLine& line : lines) {
    if (is_mark_line(line)) {
      const auto [meaning, is_new] = known.try_emplace({line.text, line.end});
      if (is_new) meaning->second = branch.meant(mark_in(line, ""));
      const TimelineMark& said = meaning->second;
      const auto same = std::ranges::find(wanted, said.name, &TimelineMark::name);
      ids[said.name] = line.id;
      if (same == wanted.end() || !says_mark(said, *same) || !spelled.insert(said.name).second)
        continue;
      line.error.clear();
    }
    kept.push_back(std::move(line));
  }
  lines = std::move(kept);
  for (const TimelineMark& mark : wanted) {
    if (spelled.contains(mark.name)) continue;
    const std::size_t end = branch.end_of_line_at(mark.position);
    const UserLine line{.text = line_for_mark(mark, branch),
                        .kind = UserLine::Kind::Mark,
                        .id = ids[mark.name],
                        .begin = end,
                        .end = end};
    (known[{line.text, end}] = mark).changed.clear();
    lines.insert(std::ranges::upper_bound(lines, end, {}, &UserLine::end), line);
  }
}

std::vector<TimelineMark> place_marks(script::Interpreter& run, const UserLines& lines,
                                      trace::FactRecord& record) {
  std::vector<TimelineMark> out = run.marks().all();
  std::erase_if(out, [&](const TimelineMark& one) {
    return !one.lost.empty() || !script::names_facts(one.screen) ||
           !script::is_on_current_branch(run.timeline(), one);
  });
  if (out.empty()) return out;
  MarkedBranch branch(run.timeline(), lines, record);
  for (TimelineMark& mark : out) run.marks().put(mark = branch.meant(mark));
  return out;
}

void move_marks(const EditedBranch& edit, bool has_edited_lines, script::MarkSet& marks,
                trace::FactRecord& record) {
  const std::string& branch = edit.old_timeline.branches()[edit.no].name;
  const auto old_lines = mark_lines_by_name(edit.old_lines);
  const auto lines = mark_lines_by_name(edit.lines);
  trace::FactRecord old_record = std::exchange(record, {});
  MarkMover mover(edit, old_record, record);
  for (const TimelineMark& mark : marks.all()) {
    const auto line = lines.find(mark.name);
    const bool has_line = has_edited_lines && line != lines.end();
    if (has_edited_lines && !has_line && old_lines.contains(mark.name)) {
      marks.erase(mark.name);
    } else if (mark.branch == branch) {
      marks.put(mover.moved(mark, has_line ? std::optional(line->second->end) : std::nullopt));
    }
  }
  if (has_edited_lines) take_mark_lines(edit, mover.edited(), marks);
}

KeptMarks::KeptMarks(const script::Interpreter& run) : marks(run.marks()) {
  if (marks.empty()) return;
  sim::Timeline timeline = run.timeline();
  for (const TimelineMark& mark : marks.all())
    digests[mark.name] = digest_at_mark(timeline, mark).value_or(0);
}

void restore_marks(const KeptMarks& before, const script::MarkSet& after,
                   const script::MarkSet& present, script::Interpreter& run) {
  script::MarkSet& marks = run.marks();
  for (const TimelineMark& added : after.all()) {
    const TimelineMark* now = present.find(added.name);
    if (before.marks.find(added.name) == nullptr && now != nullptr && *now == added)
      marks.erase(added.name);
  }
  sim::Timeline timeline = run.timeline();
  for (TimelineMark mark : before.marks.all()) {
    const TimelineMark* edited = after.find(mark.name);
    const TimelineMark* now = present.find(mark.name);
    const auto fits = [&] {
      return digest_at_mark(timeline, mark) == before.digests.at(mark.name);
    };
    if (edited == nullptr && now == nullptr)
      marks.put(fits() ? mark : without_its_step(mark, timeline));
    if (edited == nullptr || now == nullptr || *edited == mark || now->branch != edited->branch ||
        now->position != edited->position || now->screen.view != edited->screen.view ||
        now->screen.show != edited->screen.show || !fits())
      continue;
    if (now->title != edited->title) mark.title = now->title;
    if (now->note != edited->note) mark.note = now->note;
    if (script::hides_caption(now->screen) != script::hides_caption(edited->screen))
      script::hide_caption(mark.screen, script::hides_caption(now->screen));
    marks.put(mark);
  }
}

}  // namespace orrery::scenario
