// LabRecord stores what a student typed in each part of a lab, the number of attempts and where help was used. The
// command lines and the student's variant are enough to reproduce each run. Restarting a part adds an attempt and
// keeps the earlier ones, and saving adds to what the file holds (record_combining.h).
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "course/scoring/point_deduction.h"
#include "script/console/syntax/command.h"
#include "sim/timeline.h"

namespace orrery::course {

struct Lab;

// One attempt at a part, from its start.
struct Attempt {
  std::vector<script::Command> commands = {};
  // The student whose variant was used, or empty for the unvaried lab. Absent in the first record format.
  std::optional<std::string> worlds = {};
  std::string release = {};  // the Orrery release that recorded it
  bool is_reached = false;   // the task was done
  // The final state as given by end_of(), followed by a digest of the lines. Empty if it was not recorded.
  std::string end = {};
  std::string checksum = {};  // see record_integrity.h; empty in records of release 0.1
  std::uint32_t edition = 1;  // of the lab; see lab_editions.h
  // One more than the highest that its writer knew in this part and edition. Attempts with the same number were made
  // without knowledge of each other, such as on two computers.
  std::uint32_t number = 0;
  std::string owner = {};  // the student's ID; empty if none was given
  // How many of its answers, from the first on, were given when its writer knew of an earlier answer to the question.
  std::uint32_t repeated_answers = 0;

  std::uint32_t answers() const;
  bool led_to(std::string_view there) const { return end.starts_with(there); }
  // Whether the lines match the digest in `end`.
  bool has_its_lines() const;

  friend bool operator==(const Attempt&, const Attempt&) = default;
};

struct PartRecord {
  std::vector<Attempt> attempts = {};  // the latest is the last; empty = nothing was done
  std::uint32_t tried = 0;             // the number of non-empty attempts
  std::uint32_t hints = 0;             // how often `show me` was used

  bool is_reached() const { return std::ranges::any_of(attempts, &Attempt::is_reached); }
};

using PartRecords = std::map<std::size_t, PartRecord>;  // by part, counted from 0

// The most answers that an attempt in this edition has, among those with a number below `below`.
std::uint32_t most_answers(const std::vector<Attempt>& attempts, std::uint32_t edition,
                           std::uint32_t below = UINT32_MAX);

// Identifies the run's last step and world, so that a replay can be verified.
std::string end_of(const sim::Timeline& run);

// The line that records an answer. It includes a choice's text, because the numbering differs between variants.
std::string answer_line(const script::Ask& ask, std::string_view answer);

class LabRecord {
 public:
  LabRecord() = default;

  // Reads this lab's record from the file. A missing file gives an empty record.
  static Result<LabRecord> open(std::string file, std::string lab = {});
  // The same for bytes that were already read. `file` is their name.
  static Result<LabRecord> read(std::string file, std::string_view bytes, std::string lab);
  // The same, for writing. A damaged record is backed up and a new one is started, which `warning` reports.
  static Result<LabRecord> open_own(std::string file, std::string lab, std::string& warning);
  // Opens the record at the default location, including the older one-file-per-lab layout.
  static Result<LabRecord> open_default(const std::string& lab, std::string& warning);

  // Attributes the following lines to this part, counted from 0, in the variant of the student `worlds`.
  void begin(std::size_t part, std::string worlds = {}, std::uint32_t edition = 1);
  // Makes the following lines continue an attempt at the part that was begun. Returns false, and changes nothing, if
  // the attempt was edited, or made in another variant or release.
  bool resume(const Attempt& attempt);
  void add(const std::string& line);
  void reach();
  // Records the state that the lines have reached. Empty means that a replay would end elsewhere.
  void note_end(const std::string& end);
  // Adds this record to the file, which others may be writing too, and takes in what they have added. Creates folders
  // as needed. Writes nothing if nothing was added.
  Result<void> save();
  // Takes in what others have added to the file. A file that cannot be read adds nothing.
  void refresh();
  // Adds this lab's work to another file, such as one to hand in. Errors: the file is not this student's record.
  Result<void> copy_to(const std::string& file) const;

  const std::string& file() const { return file_; }
  // The attempt that add() continues.
  const Attempt& current() const { return current_; }

  // The student's ID, student number or email address. Empty if not given.
  const std::string& student() const { return student_; }
  void set_student(std::string id) { student_ = std::move(id); }

  // The ID of another student who has worked on this lab in this record. Empty if there is none.
  std::string other_owner(const std::string& student) const;

  // The variant of the first attempt. For the first record format, it is the student's own.
  std::string worlds() const;
  // Adds the work of another record of the same student.
  void join(const LabRecord& other);

  // The editions of the lab in which attempts were made, newest first.
  std::vector<std::uint32_t> editions() const;
  // A copy for reading that has only the attempts of one edition. Part numbers mean nothing across editions.
  LabRecord of_edition(std::uint32_t edition) const;

  PartRecord part(std::size_t part) const;
  bool is_empty() const { return parts_.empty() && current_.commands.empty(); }
  // `number` counts from 1, and 0 is the latest. Returns an empty attempt if there is none.
  Attempt attempt(std::size_t part, std::size_t number = 0) const;
  std::vector<script::Command> commands_of(std::size_t part, std::size_t attempt = 0) const {
    return this->attempt(part, attempt).commands;
  }
  // If the file has nothing for this lab, a sentence that names the labs that it does have. Otherwise empty.
  std::string what_instead() const;
  // If this lab has no entries, adopts those stored under a name that matches no lab. The first record format named a
  // starter package after the student's folder.
  void take_unknown(const std::vector<std::string>& known);

 private:
  LabRecord(std::string file, std::string lab) : file_(std::move(file)), lab_(std::move(lab)) {}

  PartRecords all_parts() const;

  std::string file_;
  std::string lab_;
  std::string student_;
  PartRecords parts_;  // may have an older version of current_, or none
  std::map<std::string, PartRecords> others_;
  std::size_t part_ = 0;
  Attempt current_;  // at part_; it gets its number with its first line
  bool is_changed_ = false;
};

// The file's record of this lab, even if a starter package was used under another folder name.
Result<LabRecord> record_of(const Lab& lab, const std::string& file);
Result<LabRecord> record_of(const Lab& lab, const std::string& file, std::string_view bytes);

// Adds other files' records to the one in `file`, which is created if it is missing. Nothing is written unless all can
// be read. For `student`, see combine_stored().
Result<void> add_records(const std::string& file, const std::vector<std::string>& others,
                         const std::string& student);

// The default path of the user's record. Empty if there is no home directory.
std::string default_record_path();

}  // namespace orrery::course
