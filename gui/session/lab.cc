#include "gui/session/lab.h"

#include <algorithm>
#include <utility>

#include "base/strings/split.h"
#include "course/lab_heading.h"
#include "course/tracks.h"
#include "platform/files.h"
#include "script/language/text/encoding.h"

namespace orrery::gui {
namespace {

std::string without_slash(std::string path) {
  while (path.size() > 1 && path.back() == '/') path.pop_back();
  return path;
}

std::string base_name(const std::string& path) {
  return path.substr(path.rfind('/') + 1);
}

// The first clause of an opening comment, if it is short enough; otherwise the file's name.
std::string title_of_script(const std::string& path) {
  constexpr std::ptrdiff_t kLongestTitle = 80;  // characters
  const std::string script = script::utf8_text(platform::read_file(path).value_or(""));
  std::string_view title = trimmed(script);
  if (!title.starts_with('#')) return base_name(path);
  title = trimmed(title.substr(std::min(title.find_first_not_of('#'), title.size())));
  title = trimmed(title.substr(0, title.find_first_of(".:;\n")));
  const auto characters = std::ranges::count_if(
      title, [](char byte) { return (static_cast<unsigned char>(byte) & 0xC0U) != 0x80U; });
  return title.empty() || characters > kLongestTitle ? base_name(path) : std::string(title);
}

}  // namespace

std::string LabState::record_name() const {
  const auto found = course::find_lab(source, {});
  return found ? found->record_name() : title;
}

std::optional<std::size_t> OpenLabState::next_part() const {
  if (missing.empty()) return at + 1 < done.size() ? std::optional(at + 1) : std::nullopt;
  const auto next = std::ranges::upper_bound(missing, at);
  return next == missing.end() ? std::nullopt : std::optional(*next);
}

LabState parse_lab_headings(std::string title, std::string_view markdown) {
  LabState lab;
  lab.title = std::move(title);
  lab.text = markdown;
  for (const std::string_view line : lines_in(markdown)) {
    if (const auto part = course::lab_heading(line, "## "); part && !part->name.empty())
      lab.parts.push_back(part->name);
    const auto head = course::lab_heading(line, "# ");
    if (!head || !lab.name.empty()) continue;
    lab.number = static_cast<int>(head->number);
    lab.name = head->name;
  }
  if (lab.parts.empty()) lab.parts.push_back(lab.name);
  return lab;
}

std::optional<LabState> find_next_lab(const OpenLabState& lab) {
  const std::string parent = platform::folder_of(without_slash(lab.source));
  const std::vector<course::Lab> labs =
      course::labs_in(parent.empty() ? "." : without_slash(parent));
  const auto current = course::find_lab(lab.source, labs);
  if (!current) return std::nullopt;
  for (auto one = course::next_lab(*current, labs); one; one = course::next_lab(*one, labs)) {
    const auto next = find_lab(one->folder);
    if (next) return *next;
  }
  return std::nullopt;
}

Result<LabState> find_lab(const std::string& path) {
  const std::string lab_path = without_slash(path);
  if (lab_path.ends_with(".crank")) {
    LabState script = parse_lab_headings(title_of_script(lab_path), {});
    script.source = lab_path;
    return script;
  }
  const auto found = course::find_lab(lab_path, course::all_labs());
  if (!found) {
    // The word may name a bug, which has a script in the museum.
    const auto script = course::find_script(lab_path);
    if (script && script->ends_with(".crank")) return find_lab(*script);
    return fail(script ? found.error() : script.error());
  }
  LabState lab = parse_lab_headings(
      base_name(found->folder), script::utf8_text(platform::read_file(found->text()).value_or("")));
  lab.source = found->folder;
  return lab;
}

}  // namespace orrery::gui
