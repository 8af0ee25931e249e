// Implements `orrery lab`, which runs a part of a lab interactively in the terminal.
#include <utility>

#include "base/strings/shell_quote.h"
#include "base/text.h"
#include "cli/commands.h"
#include "cli/course/lab_list.h"
#include "cli/course/own_record.h"
#include "cli/course/submission_file.h"
#include "cli/course/terminal_lesson.h"
#include "cli/print.h"
#include "cli/trust.h"
#include "course/grade.h"
#include "course/lab_catalog.h"
#include "platform/destination.h"
#include "platform/files.h"
#include "platform/interrupt.h"

namespace orrery::cli {

namespace {

// How to hand in the work and see its points.
std::vector<std::string> last_words(const LabOptions& options, const course::LabRecord& record) {
  const auto lab = course::find_lab(options.what);
  if (!lab || record.file().empty()) return {};
  const std::string what = shell_word(options.what);
  const std::string own = options.record.empty() ? "" : " " + shell_word(record.file());
  std::vector<std::string> out;
  if (options.record.empty() || !code_of(*lab).empty()) {
    out.push_back(text("`{}{}` writes the file to hand in.", hand_in_command(*lab, options.what),
                       own.empty() ? "" : " --record" + own));
  }
  out.push_back(text("`orrery grade {}{}` shows your score for the whole lab.", what, own));
  return out;
}

// The lab as it was for the attempt that a grade report refers to: in its edition, its student's variant and its
// release.
Result<course::LabProgress> graded_course(const LabOptions& options,
                                          const course::LabRecord& record) {
  auto course = course::LabProgress::open(options.what);
  if (!course) return course;
  const std::vector<std::uint32_t> editions = record.editions();
  std::uint32_t edition = editions.empty() ? course->edition() : editions.front();
  if (editions.size() > 1)
    edition = course::grade(*course, record).value_or(course::Grade()).edition;
  course = course->in_edition(edition);
  if (!course) return course;
  const course::Attempt attempt =
      record.of_edition(edition).attempt(options.part - 1, options.attempt);
  const std::string worlds = attempt.worlds.value_or(record.student());
  if (attempt.commands.empty()) return course::LabProgress::open(course->file(), worlds);
  return course::LabProgress::open_as_in(attempt.release, course->file(), worlds);
}

// Returns the file of --save.
Result<platform::OutputFile> lab_outputs(const LabOptions& options) {
  const std::string script = course::find_script(options.what).value_or("");
  auto run = named_output(options.save, platform::kRunEndings, {script, options.record});
  // With --step the record may be a submission that is only viewed.
  if (!run || options.record.empty() || options.step > 0) return run;
  const auto record =
      platform::file_exists(options.record)
          ? platform::check_destination(options.record, {script})
          : platform::check_output_folder(platform::folder_of(options.record) + ".");
  return record ? run : fail(record.error());
}

}  // namespace

int lab(const LabOptions& options) {
  if (!options.added.empty()) {
    if (const int status = add_to_own_record(options); status != kHolds) return status;
    if (options.what.empty() && options.hand_in.empty()) return kHolds;
  }
  if (!options.hand_in.empty()) return hand_in_record(options);
  if (options.what.empty()) return list_labs();
  const auto run_file = lab_outputs(options);
  if (!run_file) return stopped(run_file.error());
  auto record = own_record(options);
  if (!record) return stopped(record.error());
  auto course = options.step > 0 ? graded_course(options, *record)
                                 : course::LabProgress::open(options.what, record->student());
  if (!course) return stopped(course.error());
  course->grant_script(script_capabilities());
  if (options.part > course->parts().size()) {
    return stopped({Errc::InvalidArgument, text("--part: expected a part of \"{}\", from 1 to {}",
                                                course->title(), course->parts().size())});
  }
  const platform::DeferredHangup hangup;
  const course::Attempt viewed =
      record->of_edition(course->edition()).attempt(options.part - 1, options.attempt);
  course::Lesson lesson(std::move(*course), std::move(*record));
  const int status = options.step > 0 ? view_attempt(lesson, options.part - 1, viewed, options.step)
                                      : play_lesson(lesson, options.part - 1,
                                                    last_words(options, lesson.record()));
  const auto kept = options.step > 0 ? Result<void>() : lesson.save();
  const int after_record = kept ? status : stopped(unsaved_work(kept.error()));
  if (options.save.empty()) return after_record;
  const auto saved = lesson.lab().session().save(*run_file);
  return saved ? after_record : stopped(saved.error());
}

}  // namespace orrery::cli
