#include "course/gradebook/lms_file_names.h"

#include <algorithm>
#include <array>
#include <vector>

#include "base/text.h"
#include "script/language/text/ascii.h"

namespace orrery::lab {

namespace {

std::vector<std::string_view> parts_of(std::string_view words, char between) {
  std::vector<std::string_view> out;
  while (true) {
    const std::size_t end = words.find(between);
    out.push_back(words.substr(0, end));
    if (end == std::string_view::npos) return out;
    words.remove_prefix(end + 1);
  }
}

bool is_number(std::string_view word) {
  return !word.empty() && std::ranges::all_of(word, lang::is_digit);
}

bool is_archive(std::string_view name) {
  constexpr std::array<std::string_view, 7> kEndings{".zip", ".tar", ".gz", ".tgz",
                                                     ".bz2", ".xz",  ".zst"};
  return std::ranges::any_of(kEndings, [&](std::string_view one) { return name.ends_with(one); });
}

std::string in_a_row(const std::vector<std::string_view>& words, std::size_t begin, std::size_t end,
                     char between) {
  std::string out;
  for (std::size_t i = begin; i < end; ++i) {
    out += (i == begin ? "" : std::string(1, between)) + std::string(words[i]);
  }
  return out;
}

// Parses "Anna Smith_12_assignsubmission_file", as a folder or as a file name prefix. Some sites put the account name
// first.
std::optional<Owner> of_moodle(std::string_view part, std::string* rest) {
  const std::vector<std::string_view> words = parts_of(part, '_');
  for (std::size_t i = 2; i + 1 < words.size(); ++i) {
    const bool is_mark = words[i] == "assignsubmission" || words[i] == "assignfeedback";
    if (!is_mark || !is_number(words[i - 1])) continue;
    if (rest != nullptr) *rest = in_a_row(words, i + 2, words.size(), '_');
    return Owner{.platform = Platform::Moodle,
                 .name = in_a_row(words, 0, i - 1, ' '),
                 .id = std::string(words[i - 1]),
                 .place = in_a_row(words, 0, i + 2, '_') + "/"};
  }
  return std::nullopt;
}

// "smithanna_LATE_12_345_vote.cc"; "anon_x1y2z_345_vote.cc" where names are hidden.
std::optional<Owner> of_canvas(std::string_view file, std::string* rest) {
  const std::vector<std::string_view> words = parts_of(file, '_');
  // LATE follows the name, or comes first if names are hidden.
  const bool is_late = words.size() > 1 && (words[0] == "LATE" || words[1] == "LATE");
  const std::size_t id = is_late ? 2 : 1;
  const bool is_hidden = id < words.size() && words[id - 1] == "anon";
  if (words.size() < id + 3 || !is_number(words[id + 1])) return std::nullopt;
  if (!is_hidden && !is_number(words[id])) return std::nullopt;
  if (rest != nullptr) *rest = in_a_row(words, id + 2, words.size(), '_');
  return Owner{.platform = Platform::Canvas,
               .name = std::string(is_hidden ? words[id] : words.front()),
               .id = is_hidden ? "" : std::string(words[id]),
               .place = in_a_row(words, 0, id + 2, '_') + "_"};
}

// The folder "Smith_Anna_asmith_345".
std::optional<Owner> of_ilias(std::string_view folder) {
  const std::vector<std::string_view> words = parts_of(folder, '_');
  const bool is_one = words.size() >= 4 && is_number(words.back()) &&
                      std::ranges::none_of(words, &std::string_view::empty);
  if (!is_one) return std::nullopt;
  return Owner{.platform = Platform::Ilias,
               .name = in_a_row(words, 0, words.size() - 2, ' '),
               .id = std::string(words.back()),
               .place = text("multi_feedback/{}/", folder)};
}

}  // namespace

std::optional<Owner> owner_of(std::string_view path) {
  const std::vector<std::string_view> parts = parts_of(path, '/');
  for (const std::string_view part : parts) {
    if (auto owner = of_moodle(part, nullptr)) return owner;
  }
  for (std::size_t i = 0; i + 1 < parts.size(); ++i) {
    if (auto owner = of_ilias(parts[i])) return owner;
  }
  // The platform names the archive, but the student named the files in it.
  for (const std::string_view part : parts) {
    const bool is_file = part.data() == parts.back().data() || is_archive(part);
    auto owner = is_file ? of_canvas(part, nullptr) : std::nullopt;
    if (owner) return owner;
  }
  return std::nullopt;
}

std::string own_name(std::string_view path) {
  const std::string_view name = path.substr(path.rfind('/') + 1);
  std::string rest;
  const bool is_prefixed = of_moodle(name, &rest) || of_canvas(name, &rest);
  return is_prefixed && !rest.empty() ? rest : std::string(name);
}

}  // namespace orrery::lab
