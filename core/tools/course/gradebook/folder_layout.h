// Decides whose files are whose in a class directory that no platform has named. Each entry is one student, unless it
// is a folder with the work of several, such as a tutorial group. When in doubt, files get separate rows: a teacher
// notices a row too many, but not a student who was merged into another.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "course/gradebook/lms_file_names.h"

namespace orrery::course {

enum class WorkKind : std::uint8_t { None, Record, Function, Program };

struct LayoutFile {
  std::string path;
  WorkKind kind = WorkKind::None;
  std::string student = {};  // the ID in a record
};

class FolderLayout {
 public:
  // `neutral` are names that say nothing about the author, such as those of the labs and of their functions.
  explicit FolderLayout(std::vector<std::string> neutral);

  // Returns one owner for each file.
  std::vector<Owner> owners_of(const std::vector<LayoutFile>& files) const;

  // Whether a folder has two pieces of work of one kind under different personal names, as in anna.json and ben.json.
  // The paths are relative to the folder.
  bool holds_group(std::string_view folder, const std::vector<LayoutFile>& files) const;

  // The words of a path's first segment that can name a student, without the numbers of labs and versions.
  std::vector<std::string> name_in(const std::string& path) const;

 private:
  struct Entry;

  std::vector<std::string> personal_tokens(std::string_view name) const;
  std::vector<std::string> author_of(std::string_view folder, const LayoutFile& file) const;
  std::string common_folder(const std::vector<LayoutFile>& files) const;
  bool names_one_author(const Entry& entry) const;
  void assign(const std::string& above, const Entry& folder, std::vector<std::string>& out) const;

  std::vector<std::string> neutral_;
};

// The lowercase extension without its dot.
std::string ending_of(std::string_view name);

}  // namespace orrery::course
