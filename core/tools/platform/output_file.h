// The gate through which Orrery writes at a path that comes from a user. An OutputFile or OutputFolder exists only if
// the replacement rule (docs/reference/verdicts.md) has handed it out: the user must have named the file, and its
// ending must fit what is written. Anything else needs a yes or --force. A recording of real clients cannot be made
// again, so not even --force replaces one.
//
// Ask for the value before the work starts, so that a typo costs no results. For files that grow, see appended_file.h.
// For Orrery's temporary and private files, see own_files.h.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/result.h"
#include "platform/files.h"

namespace orrery::platform {

// The endings that fit, between spaces.
inline constexpr std::string_view kRunEndings = ".orrery .crank";
inline constexpr std::string_view kSnapshotEndings = ".db .snap .snapshot";
inline constexpr std::string_view kPageEndings = ".html .htm";

// What allows a file to be replaced, besides its name.
struct Consent {
  // The user has already said yes: with --force, with --rewrite or in a dialog.
  bool is_given = false;
  // The new content is a later state of the run in the file, so it may even replace a recording.
  bool is_same_run = false;
  // Asks the user, and returns whether the answer is yes. Empty if there is no user to ask.
  std::function<bool(const std::string& question)> confirms = {};
  // Recognizes a file that the same job has written before, and that the new one supersedes.
  bool (*is_earlier_output)(std::string_view bytes) = nullptr;
};

class OutputFile {
 public:
  // The output of an option that was not given.
  OutputFile() = default;

  // For a path that the user has named. It must not be one of `inputs`. An empty path gives no output.
  static Result<OutputFile> named(const std::string& path, std::string_view endings,
                                  const Consent& consent = {},
                                  const std::vector<std::string>& inputs = {});
  // For a name that Orrery or a script has chosen. Equal bytes destroy nothing, so write() is what may ask the user.
  static Result<OutputFile> derived(const std::string& path, const Consent& consent = {},
                                    const std::vector<std::string>& inputs = {});
  // For the first of `path`, NAME-2, NAME-3 and so on that holds nothing.
  static Result<OutputFile> numbered(const std::string& path);

  bool is_requested() const { return !path_.empty(); }
  const std::string& path() const { return path_; }

  // Replaces the file whole, or leaves it as it was. A device or a pipe is written in place.
  Result<void> write(std::string_view bytes, const FileWriteOptions& how = {}) const;
  // Whatever may be replaced may also be removed.
  Result<void> remove() const;

 private:
  OutputFile(std::string path, bool is_cleared, Consent consent = {})
      : path_(std::move(path)), is_cleared_(is_cleared), consent_(std::move(consent)) {}

  std::string path_;
  bool is_cleared_ = false;  // the rule has already been applied to what the file holds
  Consent consent_;
};

// Pairs of relative path and contents.
using NamedFiles = std::vector<std::pair<std::string, std::string>>;

// The user names the folder, and Orrery the files in it.
class OutputFolder {
 public:
  // The folder need not exist yet.
  static Result<OutputFolder> named(const std::string& path, const Consent& consent = {});
  // The same for a folder that must be new or empty.
  static Result<OutputFolder> empty(const std::string& path);

  const std::string& path() const { return path_; }

  // Creates it, with its parents.
  Result<void> make() const;
  // Writes none of the files unless the rule allows all. A symbolic link among them is replaced and not followed.
  Result<void> write(const NamedFiles& files, const FileWriteOptions& how = {}) const;
  // Writes under this name, or under a numbered one if a file with other bytes is there. Returns the path that it took.
  Result<std::string> add(const std::string& name, std::string_view bytes,
                          const FileWriteOptions& how = {}) const;

 private:
  OutputFolder(std::string path, Consent consent)
      : path_(std::move(path)), consent_(std::move(consent)) {}

  std::string path_;
  Consent consent_;
};

}  // namespace orrery::platform
