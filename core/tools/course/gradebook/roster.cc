#include "course/gradebook/roster.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "course/gradebook/roster_match.h"
#include "course/gradebook/roster_table.h"
#include "course/gradebook/student_name.h"
#include "course/lab_record_format.h"
#include "platform/archive/name_encoding.h"
#include "platform/archive/unpack.h"
#include "platform/files.h"
#include "script/language/text/document_kind.h"
#include "script/language/text/encoding.h"
#include "session/source_text.h"

namespace orrery::course {

namespace {

// Excel saves "CSV" in the code page of its language, and does not say which.
Result<std::string> roster_text(const std::string& file, const std::string& bytes,
                                const std::string& encoding) {
  const auto decoded = encoding.empty() ? bytes : platform::transcoded(bytes, encoding, "UTF-8");
  if (!decoded) {
    return fail(Errc::InvalidArgument,
                text("{}: this is not text in the encoding {}; `iconv -l` lists the encodings",
                     file, excerpt(encoding)));
  }
  const std::string content = script::utf8_text(*decoded);
  const std::size_t at =
      std::min(script::foreign_byte(content).value_or(std::string::npos), content.find('\0'));
  if (at == std::string::npos) return source_text(content);
  return fail(Errc::InvalidArgument,
              text(R"({}:{}: this is not UTF-8 text; save the roster as "CSV UTF-8", or name its )"
                   "encoding, as in --roster-encoding WINDOWS-1252",
                   file, lines_in(content.substr(0, at + 1)).size()));
}

Result<RosterTable> read_roster(const std::string& file, const std::string& encoding) {
  const Result<std::string> bytes = platform::read_file(file);
  if (!bytes) return fail(bytes.error());
  const auto no_roster =
      fail(Errc::InvalidArgument,
           text("{}: this is no roster; expected a CSV file, or text with one student on each line",
                file));
  if (platform::is_packed(file) || !script::document_kind(*bytes).empty()) return no_roster;
  const Result<std::string> content = roster_text(file, *bytes, encoding);
  if (!content) return fail(content.error());
  const bool is_markup = trimmed(*content).find_first_of("<{[") == 0;
  if (is_markup) return no_roster;
  auto table =
      read_csv(file, *content).and_then([&](const auto& rows) { return roster_table(file, rows); });
  if (table && table->students.empty()) {
    return fail(Errc::InvalidArgument,
                text("{}: this is no roster, because no row names a student", file));
  }
  return table;
}

// A registrar's column "ID" has other numbers than the platform, which would give the grades to other students.
void keep_only_platform_ids(std::vector<RosterEntry>& roster, const Download& download) {
  int agreement = 0;
  bool keeps = false;
  for (const RosterEntry& entry : roster) {
    if (entry.owner.id.empty()) continue;
    keeps = keeps || entry.owner.platform == download.platform;
    for (const StudentSubmission& one : download.students) {
      if (one.owner.id != entry.owner.id) continue;
      const auto names = StudentName(one.owner.name).likeness(StudentName(entry.owner.name));
      agreement += names == StudentName::Likeness::Different ? -1 : 1;
    }
  }
  keeps = keeps || agreement > 0;
  for (RosterEntry& entry : roster) {
    // Files that were collected by hand have no IDs, but the roster may be a platform's export.
    if (download.platform == Platform::None && entry.owner.platform != Platform::None) continue;
    entry.owner.platform = download.platform;
    if (!keeps) entry.owner.id.clear();
  }
}

std::string recorded_student(const StudentSubmission& submission) {
  for (const SubmittedFile& file : submission.records) {
    if (const auto record = read_record(file.path, file.bytes)) return record->student;
  }
  return {};
}

// Gives the submission the IDs of the student, under which the exports list its grade.
StudentSubmission credited_to(const Owner& student, StudentSubmission one) {
  Owner& owner = one.owner;
  // A number that came with a doubt may be a group's.
  if (!std::exchange(owner.doubt, {}).empty()) owner.id.clear();
  owner.listed = student.listed;
  if (student.platform == Platform::None || student.id.empty()) return one;
  owner.platform = student.platform;
  owner.id = student.id;
  return one;
}

// The teacher has named the submission in this student's row, so its own IDs say nothing.
StudentSubmission assigned_to(const Owner& student, StudentSubmission one) {
  if (StudentName(one.owner.name).likeness(StudentName(student.name)) ==
      StudentName::Likeness::Different) {
    one.owner.name = text("{} ({})", student.name, one.owner.name);
    one.owner.id.clear();
    one.owner.place.clear();
  }
  one.owner.is_assigned = true;
  return credited_to(student, std::move(one));
}

void note_unknown_submissions(RosterTable& table, const Download& download,
                              const std::string& file) {
  for (const RosterEntry& entry : table.students) {
    const auto is_it = [&](const StudentSubmission& one) {
      return one.owner.name == entry.submission;
    };
    if (entry.submission.empty() || std::ranges::any_of(download.students, is_it)) continue;
    table.notes.push_back(
        text("{}:{}: no submission is called {}; expected a name as the grades list it", file,
             entry.row.line, excerpt(entry.submission)));
  }
}

}  // namespace

Result<std::vector<std::string>> add_roster(Download& download, const std::string& file,
                                            const std::string& encoding) {
  auto table = read_roster(file, encoding);
  if (!table) return fail(table.error());
  std::vector<RosterEntry>& roster = table->students;
  keep_only_platform_ids(roster, download);
  note_unknown_submissions(*table, download, file);
  std::vector<Sender> senders;
  senders.reserve(download.students.size());
  for (const StudentSubmission& one : download.students)
    senders.push_back({one.owner, recorded_student(one)});
  const std::vector<RosterMatch> matches = match_to_roster(roster, senders);
  std::vector<StudentSubmission> absent;
  absent.reserve(roster.size());
  for (const RosterEntry& one : roster) absent.push_back({.owner = one.owner, .is_absent = true});
  std::vector<StudentSubmission> sent = std::exchange(download.students, {});
  for (std::size_t i = 0; i < sent.size(); ++i) {
    const RosterMatch& match = matches[i];
    for (const std::size_t row : match.rows) {
      if (!match.doubt.empty()) {
        absent[row].owner.doubt =
            text("the submission {} may be this student's", excerpt(sent[i].owner.name));
        continue;
      }
      const auto give = roster[row].submission == sent[i].owner.name ? assigned_to : credited_to;
      download.students.push_back(give(roster[row].owner, sent[i]));
      absent[row].is_absent = false;
    }
    if (match.doubt.empty()) continue;
    sent[i].owner.doubt = match.doubt;
    download.students.push_back(std::move(sent[i]));
  }
  std::ranges::copy_if(absent, std::back_inserter(download.students),
                       &StudentSubmission::is_absent);
  return std::move(table->notes);
}

}  // namespace orrery::course
