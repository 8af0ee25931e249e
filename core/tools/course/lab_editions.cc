#include "course/lab_editions.h"

#include <algorithm>
#include <string_view>

#include "base/strings/split.h"
#include "base/text.h"
#include "course/student_invariants.h"
#include "platform/files.h"

namespace orrery::course {

namespace {

constexpr std::string_view kEditionMark = "# Edition ";

}  // namespace

std::uint32_t edition_of(const script::Script& script) {
  for (const script::ScriptBlock& block : script.blocks) {
    for (const std::string_view comment : block.comments) {
      if (!comment.starts_with(kEditionMark)) continue;
      const auto number = whole_number<std::uint32_t>(trimmed(comment.substr(kEditionMark.size())));
      if (number) return std::max<std::uint32_t>(*number, 1);
    }
  }
  return 1;
}

std::string edition_line(std::uint32_t edition) {
  return edition == 1 ? "" : text("{}{}\n", kEditionMark, edition);
}

Result<std::string> edition_script(const std::string& file, std::uint32_t edition) {
  const std::string lab = platform::folder_of(file);
  for (const std::string& key : {key_of(lab), lab + "key"}) {
    std::string script = text("{}/edition-{}/scenario.crank", key, edition);
    if (platform::file_exists(script)) return script;
  }
  return fail(Errc::NotFound,
              text("the record was made in edition {0} of this lab, which this copy does not have; "
                   "expected {1}key/edition-{0}/scenario.crank",
                   edition, lab));
}

}  // namespace orrery::course
