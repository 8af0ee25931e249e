// Identifies the student from the file names that learning management systems give to downloaded submissions.
//   from: Moodle mod/assign/classes/downloader.php (get_student_prefix), mod/assign/feedback/file/importziplib.php
//            (is_valid_filename_for_import); Canvas lib/content_zipper.rb (get_filename), app/models/assignment.rb
//            (infer_comment_context_from_filename); ILIAS SubmissionManager (getDirectoryNameFromUserData)
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace orrery::lab {

enum class Platform : std::uint8_t { None, Moodle, Canvas, Ilias };

struct Owner {
  Platform platform = Platform::None;
  std::string name = {};  // "Anna Smith", "smithanna", "Smith Anna"
  std::string id = {};    // the platform's number for them
  std::string place =
      {};  // where feedback belongs, before a file's name: "Anna Smith_12_assignsubmission_file/"

  friend bool operator==(const Owner&, const Owner&) = default;
};

// Parses a path in a platform's download. Returns nothing if it follows no platform's naming scheme.
std::optional<Owner> owner_of(std::string_view path);

// The file name that the student chose, without the prefix that Moodle or Canvas added.
std::string own_name(std::string_view path);

}  // namespace orrery::lab
