#include "cli/course/grade_class.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/text.h"
#include "cli/course/apart.h"
#include "cli/course/class_tables.h"
#include "cli/course/grade_programs.h"
#include "cli/files/share.h"
#include "cli/print.h"
#include "host/files.h"
#include "host/home.h"
#include "host/scratch.h"
#include "host/terminal.h"
#include "lab/author/zip.h"
#include "lab/code/submission.h"
#include "lab/course.h"
#include "lab/marks/cohort.h"
#include "lab/marks/copies.h"
#include "lab/marks/feedback.h"
#include "lab/marks/hand_ins.h"

namespace orrery::cli {

namespace {

// The lab's function that students write; null = it has none.
const lab::code::Task* function_of(const lab::Lab& lab) {
  const auto tasks = lab::code::tasks_in(lab.folder);
  return tasks.empty() ? nullptr : tasks.front();
}

std::string file_of(const lab::code::Task& task) {
  return std::string(task.name) + ".cc";
}

std::string as_lines(const std::vector<std::string>& sentences) {
  std::string out;
  for (const std::string& one : sentences) out += one + "\n";
  return out;
}

// All that one student has handed in as records, in one.
struct Recorded {
  lab::LabRecord record = {};
  std::string trouble = {};  // empty = one at least could be read
  std::string notes = {};
};

Recorded recorded_in(const lab::HandIn& one, const lab::Lab& lab) {
  Recorded out;
  bool is_read = one.records.empty();
  std::string instead;
  for (const lab::HandedFile& file : one.records) {
    auto record = lab::record_of(lab, file.path, file.bytes);
    if (!record) {
      out.notes += record.error().detail + "\n";
      continue;
    }
    if (const std::string words = record->what_instead(); !words.empty()) {
      instead += text("{}: {}\n", file.path, words);
    }
    if (is_read) {
      out.record.join(*record);
    } else {
      out.record = std::move(*record);
    }
    is_read = true;
  }
  if (!is_read) out.trouble = std::exchange(out.notes, {});
  if (is_read && out.record.is_empty()) out.trouble = instead;
  if (out.trouble.ends_with('\n')) out.trouble.pop_back();
  return out;
}

// Of several versions the best one counts. `folder`: for what the compiler makes.
lab::CohortPart graded_function(const lab::Lab& lab, const lab::code::Task& task,
                                const std::vector<lab::HandedFile>& versions) {
  lab::CohortPart out{.function = file_of(task), .most = task.points.size()};
  if (versions.empty()) out.lost = "It was not handed in.\n";
  bool is_first = true;
  for (const lab::HandedFile& one : versions) {
    const host::Scratch scratch;
    const std::string file = text("{}/{}", scratch.folder(), file_of(task));
    const auto kept = host::write_file(file, one.bytes);
    const auto grade = kept ? lab::code::grade_submission(
                                  task, file, {.given = lab::code::given_file(lab.folder, task)})
                            : fail(kept.error());
    const std::size_t points = grade ? grade->points : 0;
    if (!is_first && points <= out.points) continue;
    is_first = false;
    out.points = points;
    out.lost.clear();
    if (!grade) {
      // It has another name there than its student has given it.
      std::string why = grade.error().detail;
      if (why.starts_with(file)) why = one.path + why.substr(file.size());
      out.lost = why + "\n";
      continue;
    }
    for (const lab::code::LostRule& lost : grade->lost)
      out.lost += text("{}. {}\n", lost.rule, lost.why);
  }
  return out;
}

class Class {
 public:
  Class(const GradeOptions& options, const lab::Lab& lab, std::vector<lab::HandIn> all)
      : options_(options), lab_(lab), all_(std::move(all)) {
    const bool has_functions =
        std::ranges::any_of(all_, [](const lab::HandIn& one) { return !one.functions.empty(); });
    task_ = has_functions ? function_of(lab) : nullptr;
    if (!options.feedback.empty()) core_ = empty_page();
  }

  std::vector<lab::CohortRow> grade() {
    const bool is_watched = host::is_terminal(host::StandardStream::Err);
    const auto tell = [&](std::size_t done) {
      if (is_watched) err(text("\r{} of {} ", done, all_.size()));
    };
    const std::vector<Apart> said =
        do_apart(all_.size(), [this](std::size_t at) { return line_of(at); }, tell);
    if (is_watched) err("\r                \r");
    std::vector<lab::CohortRow> out;
    for (std::size_t i = 0; i < said.size(); ++i) {
      auto row = lab::row_in(said[i].said);
      if (!row) {
        row = lab::CohortRow{
            .name = all_[i].owner.name, .student = {}, .trouble = said[i].trouble, .parts = {}};
      }
      out.push_back(std::move(*row));
    }
    return out;
  }

  // What each student gets back, where their platform wants it.
  lab::NamedFiles feedback() const {
    lab::NamedFiles out;
    for (std::size_t i = 0; i < all_.size(); ++i) {
      auto page = host::read_file(page_of(i));
      if (page) out.emplace_back(all_[i].owner.place + "feedback.html", std::move(*page));
    }
    if (has_common_core()) out.emplace_back(kCore, core_);
    return out;
  }

  std::vector<lab::Owner> owners() const {
    std::vector<lab::Owner> out;
    for (const lab::HandIn& one : all_) out.push_back(one.owner);
    return out;
  }

 private:
  // In a process of its own.
  std::string line_of(std::size_t at) const {
    const lab::HandIn& one = all_[at];
    const Recorded done = recorded_in(one, lab_);
    lab::CohortRow row{.name = one.owner.name, .student = {}, .trouble = done.trouble, .parts = {}};
    const std::string notes = done.notes + as_lines(one.unread);
    const std::string worlds = options_.student.empty() ? done.record.worlds() : options_.student;
    auto course = lab::Course::open(options_.what, worlds);
    if (!course) row.trouble = course.error().detail;
    // Who has handed in a record that can't be read has no parts that could be looked at.
    const bool is_unread = !done.trouble.empty() && done.record.file().empty();
    const bool has_nothing = one.records.empty() && one.functions.empty();
    lab::Grade graded;
    if (course && !is_unread && !has_nothing) {
      const auto grade = lab::grade(*course, done.record);
      if (grade) {
        graded = *grade;
        row = lab::row_of(one.owner.name, *grade, done.record);
        row.trouble = done.trouble;
      } else {
        row.trouble = grade.error().detail;
      }
    }
    if (task_ != nullptr && !has_nothing && !is_unread) {
      row.parts.push_back(graded_function(lab_, *task_, one.functions));
    }
    row.notes += notes;
    if (has_nothing) {
      row.trouble = "nothing in it could be graded";
    }
    if (course && !options_.feedback.empty()) keep_feedback(at, *course, row, graded, done.record);
    return lab::to_line(row);
  }

  void keep_feedback(std::size_t at, const lab::Course& course, const lab::CohortRow& row,
                     const lab::Grade& grade, const lab::LabRecord& record) const {
    lab::Living living;
    if (options_.whole) living.whole = core_;
    if (has_common_core()) {
      for (const char letter : all_[at].owner.place) living.core += letter == '/' ? "../" : "";
      living.core += kCore;
    }
    (void)host::write_file(page_of(at), lab::feedback_page(course, row, grade, record, living),
                           {.is_synced = false});
  }

  std::string page_of(std::size_t at) const { return text("{}/{}.html", pages_.folder(), at); }

  // All pages lie in one folder. A platform takes an archive apart, and gives each student their own alone.
  bool has_common_core() const {
    return !core_.empty() && !options_.whole && !options_.feedback.ends_with(".zip");
  }

  static constexpr const char* kCore = "orrery.html";

  const GradeOptions& options_;
  const lab::Lab& lab_;
  std::vector<lab::HandIn> all_;
  std::string core_;  // the page in which clusters live; empty = there is none, or nobody needs it
  const lab::code::Task* task_ = nullptr;  // null = nobody has handed one in
  host::Scratch pages_;
};

}  // namespace

int grade_class(const GradeOptions& options, const lab::Lab& lab) {
  if (const auto status = grade_programs(options, lab)) return *status;
  const lab::code::Task* task = function_of(lab);
  const std::string function = task == nullptr ? "" : file_of(*task);
  auto all = lab::hand_ins_of(options.folder, function);
  if (!all) return stopped(all.error());
  if (all->empty()) {
    return stopped(
        {Errc::WrongUse, text("{}: nothing was handed in there: no records{}", options.folder,
                              task == nullptr ? "" : ", no " + function)});
  }
  const auto course = lab::Course::open(options.what);
  if (!course) return stopped(course.error());
  Class students(options, lab, std::move(*all));
  const std::vector<lab::CohortRow> rows = students.grade();
  const std::vector<lab::Owner> owners = students.owners();
  const std::string own =
      host::read_file(lab.scenario()).value_or("") + host::read_file(lab.text()).value_or("");
  const std::vector<lab::Alike> alike = lab::alike_in(rows, own);
  const auto left_out =
      write_class_tables(options, course->title(), rows, owners, lab::html_of(alike, rows));
  if (!left_out) return stopped(left_out.error());
  if (!options.feedback.empty()) {
    const auto written = write_feedback(options.feedback, students.feedback());
    if (!written) return stopped(written.error());
  }
  out(text("{}\n{}{}{}", course->title(), lab::table_of(rows), lab::words_of(alike, rows),
           *left_out));
  return kHolds;
}

}  // namespace orrery::cli
