#include "session/script_files.h"

#include "base/json_string.h"
#include "base/text.h"
#include "platform/destination.h"
#include "platform/files.h"
#include "platform/real_path.h"
#include "platform/user_directories.h"

namespace orrery::course {

namespace {

// `folder` ends in a slash.
bool is_lab_directory(const std::string& folder) {
  return platform::file_exists(folder + "scenario.crank") &&
         platform::file_exists(folder + "lab.md");
}

// Compares real paths, so that neither ".." nor a symbolic link leads out.
bool belongs_to_script(const std::string& named_path, const std::string& named_script) {
  constexpr std::string_view kScript = ".crank";
  const std::string path = platform::real_path(named_path);
  const std::string script = platform::real_path(named_script);
  if (path.empty() || script.empty()) return false;
  const std::string folder = platform::folder_of(script);
  const std::string disks = script.substr(0, script.rfind(kScript)) + ".disks/";
  if (path.starts_with(disks) || (path.starts_with(folder) && path.ends_with(kScript))) return true;
  // A lab keeps some of its scripts one level down.
  const std::string above = platform::folder_of(folder.substr(0, folder.size() - 1));
  return (is_lab_directory(folder) && path.starts_with(folder)) ||
         (is_lab_directory(above) && path.starts_with(above));
}

// Hidden files are left out, because with the home directory as the working directory they are its keys and settings.
bool is_plainly_below(const std::string& path, const std::string& folder) {
  const std::string base = folder == "/" ? "" : folder;
  return !folder.empty() && (path + "/").starts_with(base + "/") &&
         path.find("/.", base.size()) == std::string::npos;
}

// Compares real paths, so that neither ".." nor a symbolic link leads out. `verb` is "read" or "write".
Result<std::string> if_near(const std::string& named_path, const std::string& script,
                            std::string_view verb, const Capabilities& capabilities) {
  if (!capabilities.stays_near) return named_path;
  const std::string path = platform::resolved_path(named_path);
  if (is_plainly_below(path, platform::real_path(".")) ||
      is_plainly_below(path, platform::real_path(platform::folder_of(script) + ".")) ||
      capabilities.user_confirms(
          text("The script wants to {} {}. Allow it?", verb, json_string(path))))
    return named_path;
  return fail(Errc::InvalidArgument,
              text("{}: a script may {} only files below its own folder or the working directory, "
                   "and no hidden ones. If you trust the script, use --trust",
                   named_path, verb));
}

}  // namespace

Result<std::string> ScriptFiles::to_read(const std::string& name, const std::string& script,
                                         const Capabilities& capabilities) const {
  if (const auto found = written_.find(name); found != written_.end()) return found->second;
  for (const auto& [folder, path] : written_) {
    const bool is_inside = name.starts_with(folder + "/") && !name.contains("..");
    if (is_inside) return path + name.substr(folder.size());
  }
  const std::string beside = platform::folder_of(script) + name;
  const std::string path = !name.starts_with('/') && platform::file_exists(beside) ? beside : name;
  if (belongs_to_script(path, script)) return path;
  if (capabilities.reads_files) return if_near(path, script, "read", capabilities);
  return fail(Errc::NotFound, text("{}: either the file does not exist, or the script is untrusted "
                                   "and is not allowed to read it. If you trust "
                                   "the script, use --trust",
                                   name));
}

Result<std::string> ScriptFiles::to_write(const std::string& name, const std::string& script,
                                          const Capabilities& capabilities) {
  if (capabilities.writes_files) return if_near(name, script, "write", capabilities);
  if (!scratch_) {
    scratch_ = std::make_shared<platform::TempDirectory>();
    scratch_entries_ = std::make_shared<std::size_t>(0);
  }
  if (scratch_->folder().empty()) {
    return fail(Errc::Io, text("{}: cannot create a temporary directory for this file; set TMPDIR "
                               "to a writable directory",
                               name));
  }
  // Only the extension is kept, because it selects the format.
  return text("{}/{}{}", scratch_->folder(), ++*scratch_entries_,
              name.ends_with(".crank") ? ".crank" : "");
}

void ScriptFiles::note_run_in(const std::string& path, std::uint64_t run) {
  runs_[platform::resolved_path(path)] = run;
}

bool ScriptFiles::holds_run(const std::string& path, std::uint64_t run) const {
  const auto found = runs_.find(platform::resolved_path(path));
  return found != runs_.end() && found->second == run;
}

std::vector<std::string> ScriptFiles::diverted() const {
  std::vector<std::string> out;
  for (const auto& [name, path] : written_) {
    if (name != path) out.push_back(name);
  }
  return out;
}

bool is_in_built_in_lab(const std::string& script) {
  const std::string labs = platform::real_path(platform::share_folder() + "/labs");
  return !labs.empty() && platform::real_path(script).starts_with(labs + "/");
}

}  // namespace orrery::course
