#include "session/file_replacement.h"

#include <algorithm>
#include <vector>

#include "base/json_string.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "platform/destination.h"
#include "platform/files.h"

namespace orrery::course {

namespace {

// A step of a real client reads "c101 guest 1 n1 ask ...", and one of a real member "arrive n1 ...". The text is not
// parsed, because a recording that is cut off or comes from a later release needs protection as well.
bool is_real_step(std::string_view line) {
  if (!line.starts_with("  ")) return false;
  const auto words = split_fields(line);
  return words.size() > 2 && (words[0] == "arrive" || words[1] == "guest");
}

bool is_recording(const std::string& path) {
  const auto bytes = platform::read_file(path);
  // Only a server's run grows beyond what can be read.
  if (!bytes) return bytes.error().code == Errc::LimitExceeded && path.ends_with(".orrery");
  return bytes->starts_with("orrery ") && std::ranges::any_of(lines_in(*bytes), is_real_step);
}

}  // namespace

Result<void> check_replacement(const std::string& path, std::string_view endings,
                               const Capabilities& capabilities) {
  if (!platform::holds_data(path)) return {};
  if (is_recording(path)) {
    return fail(Errc::InvalidArgument,
                text("{}: this file is a recording of real clients, which is never replaced; name "
                     "another file",
                     path));
  }
  const auto fitting = split_fields(endings);
  const auto fits = [&](std::string_view ending) { return path.ends_with(ending); };
  if (std::ranges::any_of(fitting, fits) || capabilities.replaces_files ||
      capabilities.user_confirms(text("The file {} exists. Replace it?", json_string(path))))
    return {};
  const std::string reason = fitting.empty() ? "you did not name it yourself"
                                             : text("its name does not end in {}", fitting.front());
  return fail(
      Errc::InvalidArgument,
      text("{}: the file exists and {}, so it was not replaced; choose another name, or add "
           "--force",
           path, reason));
}

}  // namespace orrery::course
