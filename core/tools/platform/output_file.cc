#include "platform/output_file.h"

#include <algorithm>
#include <cerrno>
#include <unistd.h>

#include "base/json_string.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "platform/destination.h"
#include "platform/file_descriptor.h"

namespace orrery::platform {

namespace {

// A step of a real client reads "c101 guest 1 n1 ask ...", and one of a real member "arrive n1 ...". The text is not
// parsed, because a recording that is cut off or comes from a later release needs protection as well.
bool is_real_step(std::string_view line) {
  if (!line.starts_with("  ")) return false;
  const auto words = split_fields(line);
  return words.size() > 2 && (words[0] == "arrive" || words[1] == "guest");
}

bool is_recording(const std::string& path, const Result<std::string>& bytes) {
  // Only a server's run grows beyond what can be read.
  if (!bytes) return bytes.error().code == Errc::LimitExceeded && path.ends_with(".orrery");
  return bytes->starts_with("orrery ") && std::ranges::any_of(lines_in(*bytes), is_real_step);
}

// The replacement rule. No ending fits a name that the user has not chosen.
Result<void> check_replacement(const std::string& path, std::string_view endings,
                               const Consent& consent) {
  if (consent.is_same_run || !holds_data(path)) return {};
  const auto old = read_file(path);
  if (is_recording(path, old)) {
    return fail(Errc::InvalidArgument,
                text("{}: this file is a recording of real clients, which is never replaced; name "
                     "another file",
                     path));
  }
  const auto fitting = split_fields(endings);
  const auto fits = [&](std::string_view ending) { return path.ends_with(ending); };
  if (consent.is_given || std::ranges::any_of(fitting, fits)) return {};
  if (old && consent.is_earlier_output != nullptr && consent.is_earlier_output(*old)) return {};
  if (consent.confirms &&
      consent.confirms(text("The file {} exists. Replace it?", json_string(path))))
    return {};
  const std::string reason = fitting.empty() ? "you did not name it yourself"
                                             : text("its name does not end in {}", fitting.front());
  return fail(
      Errc::InvalidArgument,
      text("{}: the file exists and {}, so it was not replaced; choose another name, or add "
           "--force",
           path, reason));
}

bool holds_other_bytes(const std::string& path, std::string_view bytes) {
  return holds_data(path) && read_file(path, bytes.size()).value_or("") != bytes;
}

// In a folder that someone else has filled, either could lead to any of the user's files.
bool is_link_or_stream(const std::string& path) {
  return link_target(path) != path || is_stream(path);
}

}  // namespace

Result<OutputFile> OutputFile::named(const std::string& path, std::string_view endings,
                                     const Consent& consent,
                                     const std::vector<std::string>& inputs) {
  if (const auto writable = check_destination(path, inputs); !writable)
    return fail(writable.error());
  if (const auto allowed = check_replacement(path, endings, consent); !allowed)
    return fail(allowed.error());
  // A file that appears during the work, such as a recording, has not been judged.
  Consent later = consent;
  const auto fits = [&](std::string_view ending) { return path.ends_with(ending); };
  later.is_given = later.is_given || std::ranges::any_of(split_fields(endings), fits);
  return OutputFile(path, holds_data(path), std::move(later));
}

Result<OutputFile> OutputFile::derived(const std::string& path, const Consent& consent,
                                       const std::vector<std::string>& inputs) {
  return check_destination(path, inputs).transform([&] {
    return OutputFile(path, false, consent);
  });
}

Result<OutputFile> OutputFile::numbered(const std::string& path) {
  std::string unused = path;
  for (int number = 2; holds_data(unused); ++number) unused = numbered_path(path, number);
  return derived(unused);
}

Result<void> OutputFile::write(std::string_view bytes, const FileWriteOptions& how) const {
  if (path_.empty()) return fail(Errc::InvalidArgument, "cannot write: the file's name is empty");
  if (!is_cleared_ && holds_other_bytes(path_, bytes)) {
    if (const auto allowed = check_replacement(path_, "", consent_); !allowed) return allowed;
  }
  return write_file(path_, bytes, how);
}

Result<void> OutputFile::remove() const {
  if (!is_cleared_) {
    if (const auto allowed = check_replacement(path_, "", consent_); !allowed) return allowed;
  }
  if (is_stream(path_) || ::unlink(path_.c_str()) == 0 || errno == ENOENT) return {};
  return failed("remove", path_);
}

Result<OutputFolder> OutputFolder::named(const std::string& path, const Consent& consent) {
  if (path.empty()) return fail(Errc::InvalidArgument, "cannot write: the folder's name is empty");
  return check_output_folder(path).transform([&] { return OutputFolder(path, consent); });
}

Result<OutputFolder> OutputFolder::empty(const std::string& path) {
  if (file_exists(path) && (!folder_exists(path) || !names_in(path).empty())) {
    return fail(Errc::InvalidArgument,
                text("{} exists already; expected a new or empty folder", path));
  }
  return named(path);
}

Result<void> OutputFolder::make() const {
  return make_folder(path_);
}

Result<void> OutputFolder::write(const NamedFiles& files, const FileWriteOptions& how) const {
  for (const auto& [name, bytes] : files) {
    const std::string file = text("{}/{}", path_, name);
    if (is_link_or_stream(file) || !holds_other_bytes(file, bytes)) continue;
    if (const auto allowed = check_replacement(file, "", consent_); !allowed) return allowed;
  }
  Result<void> done = make();
  for (auto one = files.begin(); done && one != files.end(); ++one) {
    const std::string file = text("{}/{}", path_, one->first);
    if (is_link_or_stream(file) && ::unlink(file.c_str()) != 0) return failed("write", file);
    done = make_folder(folder_of(file));
    if (done) done = write_file(file, one->second, how);
  }
  return done;
}

Result<std::string> OutputFolder::add(const std::string& name, std::string_view bytes,
                                      const FileWriteOptions& how) const {
  const std::string path = text("{}/{}", path_, name);
  std::string unused = path;
  for (int number = 2; holds_other_bytes(unused, bytes); ++number)
    unused = numbered_path(path, number);
  return make().and_then([&] { return write_file(unused, bytes, how); }).transform([&] {
    return unused;
  });
}

}  // namespace orrery::platform
