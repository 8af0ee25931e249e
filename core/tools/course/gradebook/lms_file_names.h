// Identifies students from the names that learning management systems give to downloaded submissions. The platform is
// detected once for the whole download, because one name alone proves nothing: an assignment called VS_WS26_Blatt_1
// has the form of an ILIAS student's folder.
//   from: Moodle mod/assign/classes/downloader.php (get_student_prefix), mod/assign/feedback/file/importziplib.php
//            (is_valid_filename_for_import); Canvas lib/content_zipper.rb (get_filename, add_text_or_url),
//            app/models/assignment.rb (infer_comment_context_from_filename); ILIAS SubmissionManager
//            (getDirectoryNameFromUserData, copySubmissionFilesToDir)
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::course {

enum class Platform : std::uint8_t { None, Moodle, Canvas, Ilias, Blackboard };

// What a roster says about a student. The exports prefer it to the ID that the student typed.
struct RosterIds {
  std::string mail = {};
  std::string number = {};
  std::string login = {};

  friend bool operator==(const RosterIds&, const RosterIds&) = default;
};

struct Owner {
  Platform platform = Platform::None;
  std::string name = {};  // "Anna Smith", "smithanna", "Smith Anna"
  std::string id = {};    // the student's number on the platform
  // The prefix of a feedback file's path, such as "Anna Smith_12_assignsubmission_file/".
  std::string place = {};
  RosterIds listed = {};
  // Why the exports have no grade for this row until the teacher decides; empty if they have one.
  std::string doubt = {};
  bool is_assigned = false;  // by the teacher, so the ID in the record may be another student's

  friend bool operator==(const Owner&, const Owner&) = default;
};

struct Attribution {
  Owner owner;
  std::string own_path;  // the part of the path that the student chose
};

struct PlatformReading {
  Platform platform = Platform::None;
  // If false, a teacher's own folders could have such names, so the caller must check the contents.
  bool is_certain = false;
  std::vector<std::optional<Attribution>> files = {};  // one for each path
};

// `paths` are all files of a download. An archive appears in them like a folder.
PlatformReading read_platform(const std::vector<std::string>& paths);

std::string_view platform_name(Platform platform);

// Whether the name ends like that of an archive.
bool is_archive_name(std::string_view name);

}  // namespace orrery::course
