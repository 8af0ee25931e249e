// orrery grade LAB --class FOLDER, where students have handed in members of their own: a folder each, with a file
// `start`.
#include "cli/course/grade_programs.h"

#include <filesystem>
#include <utility>
#include <vector>

#include "base/text.h"
#include "cli/course/apart.h"
#include "cli/course/class_tables.h"
#include "cli/course/hand_in.h"
#include "cli/print.h"
#include "host/files.h"
#include "host/terminal.h"
#include "lab/course.h"
#include "lab/ladder/grade.h"
#include "lab/marks/cohort.h"
#include "lab/marks/feedback.h"
#include "lab/marks/platform.h"
#include "lab/record.h"

namespace orrery::cli {

namespace {

lab::CohortPart graded_member(const lab::Lab& lab, const lab::ladder::Stage& stage,
                              const std::string& folder) {
  lab::CohortPart out{.function = "program"};
  for (const lab::ladder::StageRule& rule : stage.rules) out.most += rule.points;
  const auto grade = grade_hand_in(lab, stage, folder);
  if (!grade) {
    out.lost = grade.error().detail + "\n";
    return out;
  }
  out.points = grade->points;
  for (const lab::ladder::Lost& lost : grade->lost) {
    out.lost += text("{} ({}). {}\n", lost.says, lost.points, lost.why);
  }
  return out;
}

std::vector<std::string> folders_with_programs(const std::string& place) {
  std::vector<std::string> out;
  for (const std::string& name : host::names_in(place)) {
    if (is_hand_in(text("{}/{}", place, name))) out.push_back(name);
  }
  return out;
}

Result<void> hand_back(const GradeOptions& options, const std::vector<lab::CohortRow>& rows,
                       const std::vector<lab::Owner>& owners) {
  if (options.feedback.empty()) return {};
  const auto course = lab::Course::open(options.what);
  if (!course) return fail(course.error());
  lab::NamedFiles pages;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    pages.emplace_back(owners[i].place + "feedback.html",
                       lab::feedback_page(*course, rows[i], {}, {}));
  }
  return write_feedback(options.feedback, pages);
}

}  // namespace

std::optional<int> grade_programs(const GradeOptions& options, const lab::Lab& found) {
  const lab::ladder::Stage* stage = lab::ladder::find_stage(found.number);
  const std::vector<std::string> names = folders_with_programs(options.folder);
  if (stage == nullptr || names.empty()) return std::nullopt;
  const std::string place = std::filesystem::absolute(options.folder);
  const bool is_watched = host::is_terminal(host::StandardStream::Err);
  const auto tell = [&](std::size_t done) {
    if (is_watched) err(text("\r{} of {} ", done, names.size()));
  };
  std::vector<lab::Owner> owners;
  for (const std::string& name : names) {
    owners.push_back(
        lab::owner_of(name + "/start").value_or(lab::Owner{.name = name, .place = name + "/"}));
  }
  const auto line_of = [&](std::size_t at) {
    const std::string folder = text("{}/{}", place, names[at]);
    // Whose it is, a record beside the program says.
    const auto record = lab::LabRecord::open(folder + "/course.json");
    lab::CohortRow row{.name = owners[at].name,
                       .student = record ? record->student() : "",
                       .trouble = {},
                       .parts = {}};
    row.parts.push_back(graded_member(found, *stage, folder));
    return lab::to_line(row);
  };
  const std::vector<Apart> said = do_apart(names.size(), line_of, tell);
  if (is_watched) err("\r                \r");
  std::vector<lab::CohortRow> rows;
  for (std::size_t i = 0; i < said.size(); ++i) {
    rows.push_back(
        lab::row_in(said[i].said)
            .value_or(lab::CohortRow{
                .name = owners[i].name, .student = {}, .trouble = said[i].trouble, .parts = {}}));
  }
  const std::string title = text("Lab {}: {}", found.number, found.name);
  const auto left_out = write_class_tables(options, title, rows, owners);
  if (!left_out) return stopped(left_out.error());
  const auto given_back = hand_back(options, rows, owners);
  if (!given_back) return stopped(given_back.error());
  out(text("{}\n{}{}", title, lab::table_of(rows), *left_out));
  return kHolds;
}

}  // namespace orrery::cli
