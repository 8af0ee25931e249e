#include "course/bug_catalog/confirmations.h"

#include <string_view>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"
#include "compat/bug_switches.h"
#include "platform/files.h"

namespace orrery::bug_catalog {
namespace {

constexpr std::size_t kResultColumns = 7;  // a remark may follow

Confirmation confirmation_of(const std::vector<std::string_view>& cells) {
  if (cells.size() == 2) return {.sentence = text("Not confirmed: {}.", cells[1])};
  const std::vector<std::string_view> releases = split_fields(cells[2], "+");
  const std::string affected = joined({releases.begin(), releases.end()}, " mixed with ");
  // A bug that every release has can have no control.
  const std::string control =
      cells[3] == "-" ? "" : text(", and {} of {} on {}", cells[6], cells[4], cells[3]);
  return {.is_confirmed = true,
          .sentence = text("Confirmed: {} of {} runs reproduced it on etcd {}{}.{}", cells[5],
                           cells[4], affected, control,
                           cells.size() > kResultColumns ? text(" {}", cells.back()) : "")};
}

}  // namespace

Result<Confirmations> read_confirmations(const std::string& folder) {
  const std::string file = folder + "/confirmations.tsv";
  Confirmations out;
  if (!platform::file_exists(file)) return out;
  const auto bytes = platform::read_file(file);
  if (!bytes) return fail(bytes.error());
  std::size_t number = 0;
  for (const std::string_view line : lines_in(*bytes)) {
    ++number;
    if (line.empty() || line.starts_with('#')) continue;
    const auto cells = split_fields(line, "\t");
    const bool is_result = cells.size() == kResultColumns || cells.size() == kResultColumns + 1;
    if ((cells.size() != 2 && !is_result) || !server::parse_bugs(cells[0])) {
      return fail(
          Errc::Syntax,
          text(
              "{}:{}: expected 7 tab-separated columns (bug name, script, affected release, "
              "control release, runs on each, reproductions on the affected release, reproductions "
              "on the control, and optionally a remark) or 2 (bug name, why it was not confirmed "
              "on real etcd)",
              file, number));
    }
    out[std::string(cells[0])] = confirmation_of(cells);
  }
  return out;
}

}  // namespace orrery::bug_catalog
