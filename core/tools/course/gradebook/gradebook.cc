#include "course/gradebook/gradebook.h"

#include <algorithm>
#include <string_view>

#include "base/strings/markup.h"
#include "base/text.h"
#include "course/gradebook/student_name.h"
#include "exporter/csv.h"

namespace orrery::course {

namespace {

bool is_mail(const std::string& student) {
  return student.contains('@');
}

// False if the student gave no number. The browser classroom then uses a name such as "Anna (3)".
bool is_number(const std::string& student) {
  return !student.empty() && !is_mail(student) && !student.contains(' ');
}

std::size_t max_points(const std::vector<CohortRow>& rows) {
  std::size_t out = 0;
  for (const CohortRow& row : rows) out = std::max(out, row.max_points());
  return out;
}

// A platform has one maximum for all students, but a lab's editions have their own.
void warn_of_other_totals(const std::vector<CohortRow>& rows, Gradebook& book) {
  const std::size_t most = max_points(rows);
  for (const CohortRow& row : rows) {
    if (row.points() == 0 || row.max_points() == most) continue;
    book.warnings.push_back(
        text("{}: {} of {} in another edition of the lab, but the file's maximum is {}", row.name,
             row.points(), row.max_points(), most));
  }
}

// Moodle treats a quote after a backslash as escaped, and then rejects the whole file.
std::string without_backslashes(std::string_view text, std::string_view instead) {
  std::string out;
  for (const char c : text) out += c == '\\' ? instead : std::string_view(&c, 1);
  return out;
}

// Why points were lost. Moodle shows a comment as HTML.
std::string comment_of(const CohortRow& row) {
  std::string lines = row.error.empty() ? "" : row.error + "\n";
  for (std::size_t i = 0; i < row.parts.size(); ++i) {
    const CohortPart& part = row.parts[i];
    const std::string name = part.function.empty() ? text("Part {}", i + 1) : part.function;
    lines += text("{}: {} of {}\n{}", name, part.points, part.max_points, part.lost);
  }
  if (lines.ends_with('\n')) lines.pop_back();
  std::string out;
  for (const char c : html_text(lines)) out += c == '\n' ? "<br>" : std::string(1, c);
  return without_backslashes(out, "&#92;");
}

std::string name_cell(const CohortRow& row) {
  return exporter::csv_cell(without_backslashes(row.name, "/"));
}

// A student who could not be graded gets a row without a grade. Moodle still imports its comment.
std::string grade_cell(const CohortRow& row) {
  return row.error.empty() ? std::to_string(row.points()) : "";
}

void warn_of_no_grade(const CohortRow& row, Gradebook& book) {
  if (!row.error.empty()) book.warnings.push_back(text("{} has no grade: {}", row.name, row.error));
}

// An import would give one person the points of whichever of these rows comes last.
bool is_shared_id(const std::vector<CohortRow>& rows, const std::string& student) {
  const std::string id = folded_id(student);
  const auto id_of = [](const CohortRow& row) { return folded_id(row.student); };
  return !id.empty() && std::ranges::count(rows, id, id_of) > 1;
}

// Leaves the row out if the teacher has yet to decide whose it is.
bool withholds(Gradebook& book, const CohortRow& row, const Owner& owner) {
  if (!owner.doubt.empty()) book.left_out.push_back(text("{}: {}", row.name, owner.doubt));
  return !owner.doubt.empty();
}

std::string shared_id_reason(const CohortRow& row) {
  return text("{}: another submission also has the ID {}", row.name, row.student);
}

// For the assignment's grading worksheet, which identifies students by Moodle's own numbers.
Gradebook moodle_worksheet(const std::vector<CohortRow>& rows, const std::vector<Owner>& owners) {
  Gradebook out{.csv = exporter::csv_line({"Identifier", "Full name", "Grade", "Maximum Grade",
                                           "Last modified (grade)", "Feedback comments"})};
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const CohortRow& row = rows[i];
    if (withholds(out, row, owners[i])) continue;
    if (owners[i].platform != Platform::Moodle || owners[i].id.empty()) {
      out.left_out.push_back(row.name + ": the file names contain no Moodle participant ID");
      continue;
    }
    out.csv += exporter::csv_line({"Participant " + owners[i].id, name_cell(row), grade_cell(row),
                                   std::to_string(max_points(rows)), "-",
                                   exporter::csv_cell(comment_of(row))});
  }
  return out;
}

// For the gradebook's import, which finds students by one column.
Gradebook moodle_by_student(std::vector<CohortRow> rows, const std::vector<Owner>& owners) {
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const Owner& owner = owners[i];
    if (owner.doubt.empty() && !owner.listed.mail.empty()) rows[i].student = owner.listed.mail;
  }
  const auto count_of = [&](const auto& is_so) {
    return std::ranges::count_if(rows, is_so, &CohortRow::student);
  };
  const bool by_mail = count_of(is_mail) >= count_of(is_number);
  const std::string_view column = by_mail ? "Email address" : "ID number";
  Gradebook out{.csv = exporter::csv_line({std::string(column), "Full name", "Grade",
                                           "Maximum Grade", "Feedback comments"})};
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const CohortRow& row = rows[i];
    if (withholds(out, row, owners[i])) continue;
    const bool is_known = by_mail ? is_mail(row.student) : is_number(row.student);
    if (!row.error.empty() && !is_known) {
      out.left_out.push_back(text("{}: {}", row.name, row.error));
    } else if (!is_known) {
      out.left_out.push_back(text("{}: the record has no {}", row.name,
                                  by_mail ? "e-mail address" : "student number"));
    } else if (is_shared_id(rows, row.student)) {
      out.left_out.push_back(shared_id_reason(row));
    } else {
      out.csv += exporter::csv_line({exporter::csv_cell(row.student), name_cell(row),
                                     grade_cell(row), std::to_string(max_points(rows)),
                                     exporter::csv_cell(comment_of(row))});
      warn_of_no_grade(row, out);
    }
  }
  return out;
}

// `student` is what the record says, and counts only if no roster has IDs.
std::string canvas_line(const CohortRow& row, const std::string& id, const std::string& student,
                        RosterIds ids) {
  if (ids == RosterIds())
    ids = {.mail = is_mail(student) ? student : "", .number = is_number(student) ? student : ""};
  const auto cell = [](const std::string& one) {
    return one.empty() ? one : exporter::csv_cell(one);
  };
  return exporter::csv_line({exporter::csv_cell(row.name), id, cell(ids.number),
                             cell(ids.login.empty() ? ids.mail : ids.login), "", grade_cell(row)});
}

}  // namespace

std::vector<CohortRow> with_roster_ids(std::vector<CohortRow> rows,
                                       const std::vector<Owner>& owners) {
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const RosterIds& ids = owners[i].listed;
    if (!owners[i].doubt.empty()) rows[i].notes += text("Not credited: {}\n", owners[i].doubt);
    if (!owners[i].doubt.empty() || owners[i].is_assigned) rows[i].student.clear();
    if (!ids.number.empty() || !ids.mail.empty()) {
      rows[i].student = ids.number.empty() ? ids.mail : ids.number;
    } else if (rows[i].student.empty()) {
      rows[i].student = ids.login;
    }
  }
  return rows;
}

Gradebook moodle_gradebook(const std::vector<CohortRow>& rows, const std::vector<Owner>& owners) {
  const bool is_from_moodle = std::ranges::any_of(
      owners, [](const Owner& one) { return one.platform == Platform::Moodle; });
  Gradebook out = is_from_moodle ? moodle_worksheet(rows, owners) : moodle_by_student(rows, owners);
  warn_of_other_totals(rows, out);
  return out;
}

Gradebook canvas_gradebook(const std::string& title, const std::vector<CohortRow>& rows,
                           const std::vector<Owner>& owners) {
  Gradebook out{.csv = exporter::csv_line({"Student", "ID", "SIS User ID", "SIS Login ID",
                                           "Section", exporter::csv_cell(title)})};
  out.csv +=
      exporter::csv_line({"    Points Possible", "", "", "", "", std::to_string(max_points(rows))});
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const CohortRow& row = rows[i];
    if (withholds(out, row, owners[i])) continue;
    const std::string id = owners[i].platform == Platform::Canvas ? owners[i].id : "";
    if (!row.error.empty() && id.empty() && row.student.empty()) {
      out.left_out.push_back(text("{}: {}", row.name, row.error));
      continue;
    }
    const bool is_shared = is_shared_id(rows, row.student);
    if (id.empty() && is_shared) {
      out.left_out.push_back(shared_id_reason(row));
      continue;
    }
    const std::string student = is_shared ? "" : row.student;
    if (id.empty() && !is_number(student) && !is_mail(student)) {
      out.warnings.push_back(
          row.name + ": the row has no Canvas ID, student number or e-mail address, only a name");
    }
    out.csv += canvas_line(row, id, student, owners[i].listed);
    warn_of_no_grade(row, out);
  }
  warn_of_other_totals(rows, out);
  return out;
}

}  // namespace orrery::course
