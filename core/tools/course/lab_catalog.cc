#include "course/lab_catalog.h"

#include <algorithm>
#include <optional>

#include "base/strings/shell_quote.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "course/bug_catalog/museum_scripts.h"
#include "platform/files.h"
#include "platform/real_path.h"
#include "platform/user_directories.h"
#include "session/student_variant.h"

namespace orrery::course {

namespace {

// "01-first-watch" -> {1, "first-watch"}.
std::optional<Lab> lab_in(const std::string& parent, std::string_view name) {
  const std::string_view digits = name.substr(0, name.find('-'));
  const auto number = whole_number<int>(digits);
  if (!number || digits.size() == name.size()) return std::nullopt;
  const Lab lab{.folder = text("{}/{}", parent, name),
                .number = *number,
                .name = std::string(name.substr(digits.size() + 1))};
  if (!platform::file_exists(lab.scenario())) return std::nullopt;
  return lab;
}

std::string without_slash(std::string_view path) {
  while (path.size() > 1 && path.ends_with('/')) path.remove_suffix(1);
  return std::string(path);
}

std::string last_part(std::string_view path) {
  return std::string(path.substr(path.rfind('/') + 1));
}

}  // namespace

std::string Lab::record_name() const {
  return lab_named_in(scenario()).value_or(name);
}

std::string labs_folder() {
  constexpr int kDeep = 8;
  std::string parent = "labs";
  for (int up = 0; up < kDeep; ++up, parent.insert(0, "../")) {
    if (!labs_in(parent).empty()) return parent;
  }
  return platform::share_folder() + "/labs";
}

std::vector<Lab> all_labs() {
  const std::string installed = platform::share_folder() + "/labs";
  const std::vector<Lab> nearest = labs_in(labs_folder());
  std::vector<Lab> out = labs_in(installed);
  for (const Lab& one : nearest) {
    const auto same = std::ranges::find(out, one.name, &Lab::name);
    if (same == out.end()) {
      out.push_back(one);
    } else {
      *same = one;
    }
  }
  // A number that is taken twice keeps meaning the built-in lab.
  std::ranges::stable_sort(out, {}, &Lab::number);
  return out;
}

std::vector<Lab> labs_in(const std::string& parent) {
  std::vector<Lab> out;
  for (const std::string& name : platform::names_in(parent)) {
    if (auto lab = lab_in(parent, name)) out.push_back(std::move(*lab));
  }
  std::ranges::sort(out, {}, &Lab::number);
  return out;
}

Result<Lab> find_lab(std::string_view query) {
  return find_lab(query, all_labs());
}

Result<Lab> find_lab(std::string_view query, const std::vector<Lab>& labs) {
  const std::string path = without_slash(query);
  if (platform::file_exists(path + "/scenario.crank")) {
    const std::string name = last_part(path);
    const std::string parent = path == name ? "." : path.substr(0, path.size() - name.size() - 1);
    return lab_in(parent, name).value_or(Lab{.folder = path, .number = 0, .name = name});
  }
  const bool has_label = path.starts_with("Lab ") || path.starts_with("lab ");
  const auto number = whole_number<int>(has_label ? path.substr(path.find(' ') + 1) : path);
  std::string known;
  for (const Lab& lab : labs) {
    if (lab.name == path || last_part(lab.folder) == path || lab.number == number) return lab;
    known += (known.empty() ? "" : ", ") + last_part(lab.folder);
  }
  return fail(Errc::NotFound,
              text("{}: no such script and no such lab; {}", path,
                   known.empty() ? "the `labs` directory was not found" : "the labs are " + known));
}

std::string lab_argument(const Lab& lab) {
  std::string number = std::to_string(lab.number);
  const auto found = find_lab(number);
  const bool is_it = found && platform::real_path(found->folder) == platform::real_path(lab.folder);
  return is_it ? number : shell_word(lab.folder);
}

Result<std::string> find_script(std::string_view query) {
  std::string path(query);
  if (platform::file_exists(path) && !platform::folder_exists(path)) return path;
  const auto lab = find_lab(query);
  if (lab) return lab->scenario();
  auto of_bug = bug_catalog::find_museum_script(query);
  if (of_bug || bug_catalog::is_issue_reference(query)) return of_bug;
  return fail(lab.error());
}

}  // namespace orrery::course
