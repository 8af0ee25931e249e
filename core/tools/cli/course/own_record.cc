#include "cli/course/own_record.h"

#include "base/strings/shell_quote.h"
#include "base/text.h"
#include "cli/course/submission_file.h"
#include "cli/print.h"
#include "course/lab_catalog.h"
#include "platform/destination.h"
#include "platform/files.h"
#include "session/student_variant.h"

namespace orrery::cli {

namespace {

// A new file is easily mistaken for a copy of the work done so far.
void mention_default_record(const LabOptions& options, const std::string& lab) {
  if (platform::file_exists(options.record) || course::default_record_path().empty()) return;
  const auto usual = course::LabRecord::open(course::default_record_path(), lab);
  if (!usual || usual->is_empty()) return;
  err(
      text("orrery: {0} is a new, empty record. To hand in the work that you have already done, "
           "quit and run `orrery lab {1} --hand-in {0}`\n",
           shell_word(options.record), shell_word(options.what)));
}

}  // namespace

Result<course::LabRecord> own_record(const LabOptions& options) {
  const auto lab = course::find_lab(options.what);
  const std::string name = lab ? lab->record_name() : "";
  if (lab && !options.record.empty() && options.hand_in.empty())
    mention_default_record(options, name);
  std::string warning;
  const bool is_default = options.record.empty() && lab && !course::default_record_path().empty();
  // A record that is only viewed is never written, so it may be any script.
  const auto open_named = [&] {
    return options.step > 0 ? course::LabRecord::open(options.record, name)
                            : course::LabRecord::open_own(options.record, name, warning);
  };
  auto record = is_default ? course::LabRecord::open_default(name, warning) : open_named();
  if (!warning.empty()) err(warning);
  const auto handed_to = lab ? course::student_in(lab->scenario()) : std::nullopt;
  const std::string student = options.student.empty() ? handed_to.value_or("") : options.student;
  if (!record || student.empty()) return record;
  const std::string other = student == record->student() ? "" : record->other_owner(student);
  if (!other.empty() && options.step == 0) {
    return fail(Errc::InvalidArgument,
                text(R"({}: this record has the work of "{}" on the lab. To work as "{}", name )"
                     "another file with --record FILE",
                     record->file(), other, student));
  }
  record->set_student(student);
  return record;
}

int add_to_own_record(const LabOptions& options) {
  const std::string file = options.record.empty() ? course::default_record_path() : options.record;
  if (file.empty()) {
    return stopped(
        {Errc::NotFound, "--add: there is no home directory; name your record with --record FILE"});
  }
  const auto given = record_files(options.added);
  if (!given) return stopped(given.error());
  const auto added = course::add_records(file, given->files, options.student);
  if (!added) return stopped(added.error());
  out(text("Added the work to {}.\n", file));
  return kHolds;
}

int hand_in_record(const LabOptions& options) {
  if (options.what.empty()) {
    return stopped({Errc::InvalidArgument,
                    "--hand-in: expected a lab, as in `orrery lab 1 --hand-in lab1.json`"});
  }
  const auto lab = course::find_lab(options.what);
  if (!lab) return stopped(lab.error());
  const auto record = own_record(options);
  if (!record) return stopped(record.error());
  if (record->is_empty() && options.code.empty()) {
    return stopped({Errc::NotFound,
                    text("there is no work on this lab to hand in yet; `orrery lab {}` starts it",
                         shell_word(options.what))});
  }
  const auto written =
      platform::check_destination(options.hand_in, {lab->scenario()}).and_then([&] {
        return write_submission(*lab, *record, options.code, options.hand_in);
      });
  if (!written) return stopped(written.error());
  out(text("Wrote your work to {}. `orrery grade {} {}` shows what it earns.\n", options.hand_in,
           shell_word(options.what), shell_word(options.hand_in)));
  if (options.code.empty() && !code_of(*lab).empty()) {
    out(text("It does not have your code. `{}` writes one file with both.\n",
             hand_in_command(*lab, options.what)));
  }
  return kHolds;
}

}  // namespace orrery::cli
