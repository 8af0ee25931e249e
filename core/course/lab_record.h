// LabRecord stores what a student typed in each part of a lab, the number of attempts and where help was used. The
// command lines and the student's variant are enough to reproduce each run. Restarting a part adds an attempt and
// keeps the earlier ones.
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
#include "course/scoring/lost_point.h"
#include "script/language/command.h"
#include "sim/timeline.h"

namespace orrery::lab {

struct Lab;

// What was done from a part's beginning on.
struct Attempt {
  std::vector<lang::Command> commands = {};
  // The student whose worlds they were; empty = the lab's own. None = a record of the first format, which doesn't say.
  std::optional<std::string> worlds = {};
  std::string release = {};  // of the Orrery in which it was done
  bool is_reached = false;   // the task was done
  // The final state as given by end_of(), followed by a digest of the lines. Empty if it was not recorded.
  std::string end = {};

  bool led_to(std::string_view there) const { return end.starts_with(there); }
  // They are those of which `end` was kept.
  bool has_its_lines() const;

  friend bool operator==(const Attempt&, const Attempt&) = default;
};

struct PartRecord {
  std::vector<Attempt> attempts = {};  // the latest is the last; empty = nothing was done
  std::uint32_t tried = 0;             // how often it was begun and something was done
  std::uint32_t hints = 0;             // `show me`

  bool is_reached() const { return std::ranges::any_of(attempts, &Attempt::is_reached); }
};

using PartRecords = std::map<std::size_t, PartRecord>;  // from 0

// The run's last step and its world, for who plays the lines again.
std::string end_of(const sim::Timeline& run);

// The line that keeps an answer: of a choice its words, too, since its number is another in another world.
std::string answer_line(const lang::Ask& ask, std::string_view answer);

class LabRecord {
 public:
  LabRecord() = default;

  // What the file holds so far of this lab; a missing file holds nothing.
  static Result<LabRecord> open(std::string file, std::string lab = {});
  // The same of bytes that were read already; `file` is how they are called.
  static Result<LabRecord> read(std::string file, std::string_view bytes, std::string lab);
  // The same, for writing. A damaged record is backed up and a new one is started, which `told` reports.
  static Result<LabRecord> open_own(std::string file, std::string lab, std::string& told);
  // What lies where records usually do, be it from the time when each lab had a file of its own.
  static Result<LabRecord> open_usual(const std::string& lab, std::string& told);

  // From here on lines are of this part, counted from 0, in the worlds of a student (Course::worlds).
  void begin(std::size_t part, std::string worlds = {});
  void add(std::string line);
  void reach();
  // Where the lines have led by now; empty = they will lead elsewhere when they are played again.
  void note_end(const std::string& end);
  // With all parts and labs, old and new; its folders are made. Nothing is written when nothing was added.
  Result<void> save() const;

  const std::string& file() const { return file_; }

  // The student's ID, student number or email address. Empty if not given.
  const std::string& student() const { return student_; }
  void set_student(std::string id) { student_ = std::move(id); }

  // In whose worlds it was done first; of the first format the student's own.
  std::string worlds() const;
  // What the same person has done elsewhere: as attempts before the latest.
  void join(const LabRecord& other);

  PartRecord part(std::size_t part) const;
  bool is_empty() const { return parts_.empty(); }
  // Counted from 1; 0 = the latest. An empty one where there is none.
  Attempt attempt(std::size_t part, std::size_t number = 0) const;
  std::vector<lang::Command> commands_of(std::size_t part, std::size_t attempt = 0) const {
    return this->attempt(part, attempt).commands;
  }
  // Where nothing is of this lab: "It is a record of timed-out and reads."; otherwise empty.
  std::string what_instead() const;
  // If this lab has no entries, adopts those stored under a name that matches no lab. The first record format named a
  // starter package after the student's folder.
  void take_unknown(const std::vector<std::string>& known);

 private:
  LabRecord(std::string file, std::string lab) : file_(std::move(file)), lab_(std::move(lab)) {}

  std::string file_;
  std::string lab_;
  std::string student_;
  PartRecords parts_;
  std::map<std::string, PartRecords> others_;
  std::size_t part_ = 0;
  std::string worlds_;
  bool is_fresh_ = true;  // the part's old lines still stand
  bool is_changed_ = false;
};

// The file's record of this lab, even if a starter package was used under another folder name.
Result<LabRecord> record_of(const Lab& lab, const std::string& file);
Result<LabRecord> record_of(const Lab& lab, const std::string& file, std::string_view bytes);

// The default path of the user's record. Empty if there is no home directory.
std::string usual_record();

}  // namespace orrery::lab
