#include "course/gradebook/roster.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <set>
#include <utility>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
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
constexpr std::array kRosterEncodings{
    "WINDOWS-1252", "WINDOWS-1250", "WINDOWS-1251", "WINDOWS-1253", "WINDOWS-1254", "MACINTOSH",
    "CP850",        "GBK",          "BIG5",         "CP932",        "CP949"};

// The encoding in which the roster has the most words of the submissions' names.
std::string likely_encoding(const std::string& bytes, const Download& download) {
  std::set<std::string> known;
  for (const StudentSubmission& one : download.students) {
    for (std::string& word : folded_words(one.owner.name)) known.insert(std::move(word));
  }
  return std::ranges::max(kRosterEncodings, {}, [&](const char* encoding) {
    const auto content = platform::transcoded(bytes, encoding, "UTF-8");
    const auto is_known = [&](const std::string& word) { return known.contains(word); };
    return content ? std::ranges::count_if(folded_words(source_text(*content)), is_known) : -1;
  });
}

Result<RosterTable> read_roster(const std::string& file, const Download& download) {
  const Result<std::string> bytes = platform::read_file(file);
  if (!bytes) return fail(bytes.error());
  const auto no_roster =
      fail(Errc::InvalidArgument,
           text("{}: this is no roster; expected a CSV file, or text with one student on each line",
                file));
  if (platform::is_packed(file) || !script::document_kind(*bytes).empty()) return no_roster;
  const std::string unmarked = script::utf8_text(*bytes);
  const bool is_legacy = bytes->find('\0') == std::string::npos && script::foreign_byte(unmarked);
  const std::string encoding = is_legacy ? likely_encoding(unmarked, download) : "";
  const std::string content = source_text(
      is_legacy ? platform::transcoded(unmarked, encoding, "UTF-8").value_or(unmarked) : *bytes);
  const bool is_markup = trimmed(content).find_first_of("<{[") == 0;
  if (is_markup) return no_roster;
  if (const std::size_t at = content.find('\0'); at != std::string::npos) {
    return fail(Errc::InvalidArgument,
                text("{}:{}: this is no roster, because it has a NUL byte; save it as CSV", file,
                     lines_in(content.substr(0, at + 1)).size()));
  }
  auto table =
      read_csv(file, content).and_then([&](const auto& rows) { return roster_table(file, rows); });
  if (table && table->students.empty()) {
    return fail(Errc::InvalidArgument,
                text("{}: this is no roster, because no row names a student", file));
  }
  if (table && is_legacy) {
    table->notes.push_back(
        text(R"({} is not UTF-8, and was read as {}; if names look wrong, save it as "CSV UTF-8")",
             file, encoding));
  }
  return table;
}

// A registrar's column "ID" has other numbers than the platform, which would give the grades to other students.
void keep_only_platform_ids(std::vector<RosterEntry>& roster, const Download& download) {
  const auto has_platform_id = [&](const RosterEntry& entry) {
    const auto confirms = [&](const StudentSubmission& one) {
      return one.owner.id == entry.owner.id &&
             StudentName(one.owner.name).likeness(StudentName(entry.owner.name)) !=
                 StudentName::Likeness::Different;
    };
    return !entry.owner.id.empty() && (entry.owner.platform == download.platform ||
                                       std::ranges::any_of(download.students, confirms));
  };
  const bool keeps = std::ranges::any_of(roster, has_platform_id);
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

// A student of the roster, or the owner of a submission.
struct RosterPerson {
  std::string platform_id;
  StudentName name;
  std::vector<StudentName> aliases =
      {};  // the student's own names and IDs, or the ID in the record

  bool is_called(const StudentName& other) const {
    const auto is_like = [&](const StudentName& own) {
      return own.likeness(other) != StudentName::Likeness::Different;
    };
    return is_like(name) || std::ranges::any_of(aliases, is_like);
  }
};

RosterPerson listed_person(const RosterEntry& entry) {
  RosterPerson out{entry.owner.id, StudentName(entry.owner.name)};
  for (const std::string& one : entry.names) out.aliases.emplace_back(one);
  for (const std::string& one : entry.identifiers) {
    out.aliases.emplace_back(one);
    out.aliases.emplace_back(one.substr(0, one.find('@')));
  }
  return out;
}

// Zero if the two are different people. The ID in a record counts less than the name, because records get copied.
// A name that only overlaps counts least.
int strength_of_match(const RosterPerson& listed, const RosterPerson& sender) {
  using enum StudentName::Likeness;
  if (!listed.platform_id.empty() && !sender.platform_id.empty())
    return listed.platform_id == sender.platform_id ? 32 : 0;
  const StudentName::Likeness names = listed.name.likeness(sender.name);
  return (names != Different ? 16 : 0) + (listed.is_called(sender.aliases.front()) ? 8 : 0) +
         (names == Equal ? 4 : 0) + (listed.is_called(sender.name) ? 2 : 0) +
         (listed.name.overlaps(sender.name) ? 1 : 0);
}

// The students whom a submission fits best.
struct RosterMatch {
  StudentSubmission* submission = nullptr;
  std::vector<std::size_t> rows = {};  // positions in the roster
  int strength = 1;
};

RosterMatch best_match(const std::vector<RosterPerson>& listed, StudentSubmission& one) {
  const RosterPerson sender{
      one.owner.id, StudentName(one.owner.name), {StudentName(recorded_student(one))}};
  RosterMatch out{.submission = &one};
  for (std::size_t i = 0; i < listed.size(); ++i) {
    const int strength = strength_of_match(listed[i], sender);
    if (strength > out.strength) out.rows.clear();
    if (strength >= out.strength) out.rows.push_back(i);
    out.strength = std::max(out.strength, strength);
  }
  return out;
}

std::string roster_place(const RosterEntry& entry) {
  return text("{} (line {})", excerpt(entry.owner.name), entry.row.line);
}

// Why the submission cannot be given to a student of the roster. Empty if it can.
std::string doubt_about_match(const RosterMatch& match, const std::vector<RosterMatch>& all,
                              const std::vector<RosterEntry>& roster) {
  if (match.rows.empty()) return "this student is not in the roster";
  const std::string first = roster_place(roster[match.rows.front()]);
  if (match.rows.size() > 1) {
    return text(
        "this submission fits both the roster's {} and {}, and was counted for neither; name "
        "it after the student's e-mail address or ID",
        first, roster_place(roster[match.rows[1]]));
  }
  const auto rival = std::ranges::find_if(all, [&](const RosterMatch& other) {
    return &other != &match && other.rows == match.rows && other.strength >= match.strength;
  });
  if (rival == all.end()) return {};
  return text(
      "this submission was not counted for the roster's {}, because {} also fits that student",
      first, excerpt(rival->submission->owner.name));
}

// Gives the submission the IDs of the student, under which the exports list its grade.
void assign_submission(StudentSubmission& one, const RosterEntry& student,
                       const std::vector<RosterEntry>& roster) {
  const std::string id = recorded_student(one);
  const auto has_id = [&](const RosterEntry& entry) {
    return !id.empty() && std::ranges::count(entry.identifiers, id) > 0;
  };
  const auto other = std::ranges::find_if(roster, has_id);
  if (other != roster.end() && !has_id(student)) {
    one.unread.push_back(
        text("this submission was counted for the roster's {}, but has the ID of {}",
             roster_place(student), roster_place(*other)));
  }
  one.owner.listed = student.owner.listed;
  if (one.owner.platform != Platform::None || student.owner.platform == Platform::None) return;
  one.owner.platform = student.owner.platform;
  one.owner.id = student.owner.id;
}

}  // namespace

Result<std::vector<std::string>> add_roster(Download& download, const std::string& file) {
  auto table = read_roster(file, download);
  if (!table) return fail(table.error());
  std::vector<RosterEntry>& roster = table->students;
  keep_only_platform_ids(roster, download);
  std::vector<RosterPerson> listed;
  std::ranges::transform(roster, std::back_inserter(listed), listed_person);
  std::vector<RosterMatch> matches;
  matches.reserve(download.students.size());
  for (StudentSubmission& one : download.students) matches.push_back(best_match(listed, one));
  std::vector<StudentSubmission> absent;
  absent.reserve(roster.size());
  for (const RosterEntry& one : roster) absent.push_back({.owner = one.owner, .is_absent = true});
  for (const RosterMatch& match : matches) {
    std::string doubt = doubt_about_match(match, matches, roster);
    if (doubt.empty()) {
      assign_submission(*match.submission, roster[match.rows.front()], roster);
      absent[match.rows.front()].is_absent = false;
      continue;
    }
    match.submission->unread.push_back(std::move(doubt));
    for (const std::size_t row : match.rows) {
      absent[row].unread.push_back(
          text("the submission {} may be this student's", excerpt(match.submission->owner.name)));
    }
  }
  std::ranges::copy_if(absent, std::back_inserter(download.students),
                       &StudentSubmission::is_absent);
  return std::move(table->notes);
}

}  // namespace orrery::course
