#include "session/shared_marks.h"

#include <algorithm>

#include "base/strings/markup.h"
#include "base/text.h"
#include "platform/files.h"
#include "script/runs/debugger_setup.h"
#include "script/runs/run_file.h"
#include "script/runs/run_in_html.h"

namespace orrery::course {

SharedMarks marks_on_branch(const sim::Timeline& timeline, const script::MarkSet& marks) {
  SharedMarks out = marks.all();
  std::erase_if(out, [&](const auto& one) { return !script::is_on_current_branch(timeline, one); });
  for (script::TimelineMark& one : out) {
    one.branch = "main";
    // The reader has never seen the run as it was before the edit.
    one.changed.clear();
  }
  return out;
}

SharedMarks without_words(const SharedMarks& marks) {
  SharedMarks out;
  for (const script::TimelineMark& one : marks) {
    const script::MarkScreen& screen = one.screen;
    out.push_back(
        {.name = text("m{}", out.size() + 1),
         .branch = one.branch,
         .position = one.position,
         .screen = {.view = screen.view, .member = screen.member, .since = screen.since}});
  }
  return out;
}

Result<SharedMarks> marks_saved_in(const std::string& file, const sim::Timeline& timeline) {
  const auto run = platform::read_file(file).and_then(
      [&](const std::string& bytes) { return script::read_run(file, bytes); });
  if (!run) return fail(run.error());
  const auto parsed = script::parse_setup(file, {.marks = run->setup.marks}, timeline);
  if (!parsed) return fail(parsed.error());
  script::MarkSet marks;
  for (const script::TimelineMark& one : parsed->setup.marks) marks.put(one);
  return marks_on_branch(timeline, marks);
}

std::string embed_marked_run(script::SavedRun run, const SharedMarks& marks) {
  for (const script::TimelineMark& one : marks) run.setup.marks.push_back(script::record_mark(one));
  if (!marks.empty()) run.position = {"main", script::action_count(run.commands)};
  return script::embed_run(script::to_text(run));
}

std::size_t first_marked_step(const SharedMarks& marks) {
  const auto slide = std::ranges::find_if(marks, &script::TimelineMark::is_slide);
  if (slide != marks.end()) return slide->position;
  return marks.empty() ? 0 : marks.front().position;
}

std::string opening_attributes(std::size_t at, const SharedMarks& marks) {
  const auto slide = std::ranges::find_if(
      marks, [&](const auto& one) { return one.is_slide() && one.position == at; });
  return text(R"( data-at="{}"{})", at,
              slide == marks.end() ? "" : text(R"( data-mark="{}")", html_text(slide->name)));
}

}  // namespace orrery::course
