#include "course/gradebook/lms_file_names.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cstdlib>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "base/strings/ascii.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "course/gradebook/student_name.h"
#include "script/language/text/command_tokens.h"

namespace orrery::course {

namespace {

using Pieces = std::vector<std::string_view>;

// Unlike split_fields(), keeps empty pieces.
Pieces pieces_of(std::string_view text, char between) {
  Pieces out;
  while (true) {
    const std::size_t end = text.find(between);
    out.push_back(text.substr(0, end));
    if (end == std::string_view::npos) return out;
    text.remove_prefix(end + 1);
  }
}

// A database key has no leading zero, unlike "01" in a date or a lab's number.
bool is_database_id(std::string_view word) {
  return !word.empty() && word.front() != '0' && std::ranges::all_of(word, is_digit);
}

std::string in_a_row(const Pieces& name_parts, std::size_t begin, std::size_t end, char between) {
  std::string out;
  for (std::size_t i = begin; i < end; ++i) {
    if (i != begin) out += between;
    out += name_parts[i];
  }
  return out;
}

// `first` is what follows the platform's prefix in the segment at `at`.
std::string own_path_of(const std::string& first, const Pieces& path, std::size_t at) {
  const std::string rest = in_a_row(path, at + 1, path.size(), '/');
  return first.empty() || rest.empty() ? first + rest : text("{}/{}", first, rest);
}

struct Candidate {
  PlatformReading reading;
  std::size_t depth = 0;  // of the segment that names the student

  std::size_t covered() const {
    return static_cast<std::size_t>(
        std::ranges::count_if(reading.files, [](const auto& one) { return one.has_value(); }));
  }
};

// -- Moodle

// Parses "Anna Smith_12_assignsubmission_file", as a folder or as a file name prefix. Some sites put the account name
// first, and the default group has no number.
std::optional<Attribution> of_moodle(const Pieces& path, std::size_t at) {
  const Pieces name_parts = pieces_of(path[at], '_');
  for (std::size_t i = 1; i + 1 < name_parts.size(); ++i) {
    if (!is_one_of(name_parts[i], {"assignsubmission", "assignfeedback"})) continue;
    const bool has_id = i > 1 && is_database_id(name_parts[i - 1]);
    return Attribution{
        .owner = {.platform = Platform::Moodle,
                  .name = in_a_row(name_parts, 0, has_id ? i - 1 : i, ' '),
                  .id = has_id ? std::string(name_parts[i - 1]) : "",
                  .place = in_a_row(name_parts, 0, i + 2, '_') + "/"},
        .own_path = own_path_of(in_a_row(name_parts, i + 2, name_parts.size(), '_'), path, at)};
  }
  return std::nullopt;
}

// "Group A", "Team3", and the default group, which has no number.
bool is_group_name(const std::string& name) {
  return std::ranges::any_of(folded_words(name), [](const std::string& word) {
    return is_one_of(
        word.substr(0, word.find_first_of("0123456789")),
        {"group", "team", "pair", "gruppe", "standardgruppe", "groupe", "equipe", "binome", "grupo",
         "equipo", "gruppo", "groep", "grupa", "grupp", "\u0433\u0440\u0443\u043f\u043f\u0430"});
  });
}

// An assignment takes the submissions of groups or of participants, and Moodle numbers the two separately.
void doubt_groups(PlatformReading& reading) {
  const auto is_group = [](const auto& file) { return file && is_group_name(file->owner.name); };
  if (std::ranges::none_of(reading.files, is_group)) return;
  for (auto& file : reading.files) {
    if (file) file->owner.doubt = "it seems to be a group's, and a group is no participant";
  }
}

Candidate as_moodle(const std::vector<Pieces>& paths) {
  Candidate out{.reading = {.platform = Platform::Moodle, .is_certain = true}};
  for (const Pieces& path : paths) {
    auto& file = out.reading.files.emplace_back();
    for (std::size_t at = 0; at < path.size() && !file; ++at) {
      file = of_moodle(path, at);
      if (file) out.depth = at;
    }
  }
  doubt_groups(out.reading);
  return out;
}

// -- Blackboard

// Parses "Lab 1_asmith_attempt_2026-10-01-10-00-00_course.json". The word before the time is in the teacher's language.
// Returns the position of the time, or 0.
std::size_t blackboard_time_in(const Pieces& name_parts) {
  constexpr std::string_view kForm = "0000-00-00-00-00-00";
  const auto fits = [](char c, char form) { return form == '-' ? c == '-' : is_digit(c); };
  for (std::size_t at = 3; at < name_parts.size(); ++at) {
    if (std::ranges::equal(name_parts[at].substr(0, name_parts[at].find('.')), kForm, fits))
      return at;
  }
  return 0;
}

Candidate as_blackboard(const std::vector<Pieces>& paths) {
  Candidate out{.reading = {.platform = Platform::Blackboard, .is_certain = true}};
  const auto segment_of = [](const Pieces& path) {
    return std::ranges::find_if(
        path, [](std::string_view one) { return blackboard_time_in(pieces_of(one, '_')) != 0; });
  };
  // The assignment's name and a user's can both have underscores. The shortest name shows where the first ends.
  std::size_t user = SIZE_MAX;
  for (const Pieces& path : paths) {
    if (const auto found = segment_of(path); found != path.end())
      user = std::min(user, blackboard_time_in(pieces_of(*found, '_')) - 2);
  }
  for (const Pieces& path : paths) {
    auto& file = out.reading.files.emplace_back();
    const auto found = segment_of(path);
    if (found == path.end()) continue;
    out.depth = static_cast<std::size_t>(found - path.begin());
    const Pieces name_parts = pieces_of(*found, '_');
    const std::size_t time = blackboard_time_in(name_parts);
    const std::string name = in_a_row(name_parts, user, time - 1, '_');
    const std::string own =
        in_a_row(name_parts, std::min(time + 1, name_parts.size() - 1), name_parts.size(), '_');
    file =
        Attribution{.owner = {.platform = Platform::Blackboard, .name = name, .place = name + "_"},
                    .own_path = own_path_of(own, path, out.depth)};
  }
  return out;
}

// -- Canvas

// One way to read "smithanna_LATE_12_345_vote.cc", "smithanna_12_text.html" or "anon_x1y2z_345_vote.cc".
struct CanvasName {
  Owner owner;
  std::string attachment;  // empty for a text entry or a link
  std::string file;
};

// Reads the name with the user's ID at `at`.
std::optional<CanvasName> canvas_name_at(const Pieces& name_parts, std::size_t at) {
  const bool is_hidden =
      name_parts[at - 1] == "anon" && (at == 1 || (at == 2 && name_parts[0] == "LATE"));
  if (!is_hidden && !is_database_id(name_parts[at])) return std::nullopt;
  const bool is_entry =
      at + 2 == name_parts.size() && is_one_of(name_parts.back(), {"text.html", "link.html"});
  const bool is_upload = at + 2 < name_parts.size() && is_database_id(name_parts[at + 1]);
  if (!is_entry && !is_upload) return std::nullopt;
  const bool is_late = at > 1 && is_one_of(name_parts[at - 1], {"LATE", "late"});
  std::string name =
      is_hidden ? std::string(name_parts[at]) : in_a_row(name_parts, 0, is_late ? at - 1 : at, '_');
  // Canvas writes names in lowercase and without spaces.
  const auto is_foreign = [](char c) { return c == ' ' || c != lower_case(c); };
  if (!is_hidden && std::ranges::any_of(name, is_foreign)) return std::nullopt;
  const std::size_t file = is_entry ? at + 1 : at + 2;
  return CanvasName{.owner = {.platform = Platform::Canvas,
                              .name = name.empty() ? std::string(name_parts[at]) : std::move(name),
                              .id = is_hidden ? "" : std::string(name_parts[at]),
                              .place = in_a_row(name_parts, 0, file, '_') + "_"},
                    .attachment = is_entry ? "" : std::string(name_parts[at + 1]),
                    .file = in_a_row(name_parts, file, name_parts.size(), '_')};
}

// Canvas removes "_12_" from within a name, but a name may end with a number (group_1) and a file's own name may
// start with one. Three numbers in a row therefore have two readings.
std::vector<CanvasName> canvas_names_of(std::string_view segment) {
  const Pieces name_parts = pieces_of(segment, '_');
  std::vector<CanvasName> out;
  for (std::size_t at = 1; at + 1 < name_parts.size(); ++at) {
    auto name = canvas_name_at(name_parts, at);
    if (!name && !out.empty()) break;
    if (name) out.push_back(std::move(*name));
    if (out.size() == 2 || (!out.empty() && out.front().owner.id.empty())) break;
  }
  // In "group_1_12_text.html", 12 is no attachment.
  if (out.size() == 2 && out.back().attachment.empty()) out.erase(out.begin());
  return out;
}

int magnitude_gap(const std::string& one, const std::string& other) {
  if (one.empty() || other.empty()) return 0;
  const auto bits = [](const std::string& id) {
    return static_cast<int>(std::bit_width(leading_number(id)));
  };
  return std::abs(bits(one) - bits(other));
}

// The IDs in one download have similar magnitudes, so the names with a single reading decide the others.
const CanvasName& likeliest(const std::vector<CanvasName>& readings,
                            const std::vector<CanvasName>& known) {
  if (readings.size() == 1) return readings.front();
  const auto distance = [&](const CanvasName& name) {
    int out = known.empty() ? 0 : 1'000;
    for (const CanvasName& other : known) {
      if (other.owner.name == name.owner.name && other.owner.id == name.owner.id) return -1;
      out = std::min(out, magnitude_gap(name.owner.id, other.owner.id) +
                              magnitude_gap(name.attachment, other.attachment));
    }
    return out;
  };
  const CanvasName& first = readings.front();
  const int lead = distance(first) - distance(readings.back());
  const auto numbers_groups = [&](std::string_view word) {
    return first.owner.name.ends_with(word);
  };
  const bool is_group = std::ranges::any_of(
      std::array<std::string_view, 5>{"group", "team", "gruppe", "groupe", "grupo"},
      numbers_groups);
  const bool is_same_user = distance(first) < 0;
  return !is_same_user && (is_group || lead > 0) ? readings.back() : first;
}

struct CanvasSegment {
  std::size_t at = 0;
  std::vector<CanvasName> readings = {};
};

// The outermost file or archive with such a name. The student named whatever is inside it.
CanvasSegment canvas_segment_of(const Pieces& path) {
  for (std::size_t at = 0; at < path.size(); ++at) {
    if (at + 1 < path.size() && !is_archive_name(path[at])) continue;
    auto readings = canvas_names_of(path[at]);
    if (!readings.empty()) return {.at = at, .readings = std::move(readings)};
  }
  return {};
}

// A user has one name, and an attachment one file. "lab_1_2_anna.json" beside "lab_1_2_ben.json" is not from Canvas.
class CanvasIds {
 public:
  void add(const CanvasName& name, std::string parent) {
    const std::string user = name.owner.id.empty() ? name.owner.name : name.owner.id;
    const auto agrees = [](auto& all, const std::string& key, const std::string& value) {
      return all.try_emplace(key, value).first->second == value;
    };
    is_consistent_ = is_consistent_ && agrees(users_, user, name.owner.name) &&
                     (name.attachment.empty() ||
                      agrees(files_, text("{} {}", user, name.attachment), name.file));
    names_.insert(name.owner.name);
    parents_.insert(std::move(parent));
  }

  bool is_certain() const { return names_.size() > 1; }
  bool is_possible() const { return is_consistent_ && (is_certain() || parents_.size() == 1); }
  bool has_parent(const std::string& parent) const { return parents_.contains(parent); }

 private:
  std::map<std::string, std::string> users_;
  std::map<std::string, std::string> files_;
  std::set<std::string> names_;
  std::set<std::string> parents_;
  bool is_consistent_ = true;
};

// A folder beside Canvas's files is an archive that the teacher has extracted.
CanvasSegment extracted_segment_of(const Pieces& path, const CanvasIds& ids) {
  for (std::size_t at = 0; at + 1 < path.size(); ++at) {
    if (!ids.has_parent(in_a_row(path, 0, at, '/'))) continue;
    auto readings = canvas_names_of(path[at]);
    if (!readings.empty()) return {.at = at, .readings = std::move(readings)};
  }
  return {};
}

Candidate as_canvas(const std::vector<Pieces>& paths) {
  std::vector<CanvasSegment> segments;
  std::vector<CanvasName> known;
  for (const Pieces& path : paths) {
    const CanvasSegment& one = segments.emplace_back(canvas_segment_of(path));
    if (one.readings.size() == 1) known.push_back(one.readings.front());
  }
  CanvasIds ids;
  for (std::size_t i = 0; i < paths.size(); ++i) {
    if (segments[i].readings.empty()) continue;
    ids.add(likeliest(segments[i].readings, known), in_a_row(paths[i], 0, segments[i].at, '/'));
  }
  if (!ids.is_possible()) return {};
  Candidate out{.reading = {.platform = Platform::Canvas, .is_certain = ids.is_certain()}};
  for (std::size_t i = 0; i < paths.size(); ++i) {
    auto& file = out.reading.files.emplace_back();
    const CanvasSegment one =
        segments[i].readings.empty() ? extracted_segment_of(paths[i], ids) : segments[i];
    if (one.readings.empty()) continue;
    const CanvasName& name = likeliest(one.readings, known);
    file = Attribution{.owner = name.owner, .own_path = own_path_of(name.file, paths[i], one.at)};
    out.depth = std::max(out.depth, one.at);
  }
  return out;
}

// -- ILIAS

// ILIAS writes "_" between words, and also for each byte of a letter that it cannot transliterate. Such letters have
// two bytes in most alphabets, so an odd run of underscores contains a separator.
std::string ilias_display_name(std::string_view name) {
  std::string out;
  while (!name.empty()) {
    const std::size_t run = std::min(name.find_first_not_of('_'), name.size());
    if (run == 0) out += name.front();
    out += std::string(run - run % 2, '_') + std::string(run % 2, ' ');
    name.remove_prefix(std::max<std::size_t>(run, 1));
  }
  return out;
}

// The folder "Smith_Anna_asmith_345". A single digit numbers an assignment or a tutorial, not a user.
std::optional<Owner> of_ilias(std::string_view folder) {
  const Pieces name_parts = pieces_of(folder, '_');
  if (name_parts.size() < 4 || name_parts.back().size() < 2 || !is_database_id(name_parts.back())) {
    return std::nullopt;
  }
  const std::string name = in_a_row(name_parts, 0, name_parts.size() - 2, '_');
  const bool is_legible = name.find_first_not_of('_') != std::string::npos;
  return Owner{.platform = Platform::Ilias,
               .name = is_legible ? ilias_display_name(name)
                                  : std::string(name_parts[name_parts.size() - 2]),
               .id = std::string(name_parts.back()),
               .place = text("multi_feedback/{}/", folder)};
}

// ILIAS puts "Late Submission - " before a late file's name, in the teacher's language.
std::string without_late_mark(std::string path) {
  for (const std::string_view end : {"ubmission - ", "ubmission_-_", "bgabe - ", "bgabe_-_"}) {
    const std::size_t at = path.find(end);
    if (at < path.find('/')) return path.substr(at + end.size());
  }
  return path;
}

// All students' folders are at one depth, and each has an ID and an account name of its own.
Candidate as_ilias_at(const std::vector<Pieces>& paths, std::size_t depth) {
  Candidate out{.reading = {.platform = Platform::Ilias}, .depth = depth};
  std::set<std::string_view> folders;
  std::set<std::string_view> accounts;
  std::set<std::string> ids;
  std::set<std::string> parents;
  bool has_parent = false;
  for (const Pieces& path : paths) {
    auto& file = out.reading.files.emplace_back();
    const auto owner = depth + 1 < path.size() ? of_ilias(path[depth]) : std::nullopt;
    if (!owner) continue;
    file =
        Attribution{.owner = *owner, .own_path = without_late_mark(own_path_of("", path, depth))};
    folders.insert(path[depth]);
    accounts.insert(path[depth].substr(0, path[depth].rfind('_')));
    ids.insert(owner->id);
    parents.insert(in_a_row(path, 0, depth, '/'));
    const std::size_t up = depth > 1 && path[depth - 1].starts_with("Team ") ? 2 : 1;
    has_parent =
        has_parent || (depth > 0 && is_one_of(path[depth - up], {"Abgaben", "Submissions"}));
  }
  if (ids.size() < folders.size() || accounts.size() < folders.size()) return {};
  // Under several parents, they are more likely the folders of students' own projects.
  if (!has_parent && parents.size() > 1) return {};
  out.reading.is_certain = has_parent && folders.size() > 1;
  return out;
}

std::size_t owners_in(const Candidate& candidate) {
  std::set<std::string> out;
  for (const auto& file : candidate.reading.files) {
    if (file) out.insert(text("{}\n{}", file->owner.name, file->owner.id));
  }
  return out.size();
}

// A few such names among a class's other files are a coincidence, unless they are the download's own entries.
bool is_plausible(const Candidate& candidate, std::size_t files) {
  const std::size_t covered = candidate.covered();
  const bool is_unmistakable =
      candidate.reading.is_certain &&
      (candidate.reading.platform != Platform::Canvas || candidate.depth == 0);
  return covered > 0 && (is_unmistakable || 2 * covered >= files);
}

}  // namespace

PlatformReading read_platform(const std::vector<std::string>& paths) {
  std::vector<Pieces> split;
  std::size_t deepest = 0;
  for (const std::string& path : paths) {
    deepest = std::max(deepest, split.emplace_back(pieces_of(path, '/')).size());
  }
  std::vector<Candidate> all{as_moodle(split), as_blackboard(split), as_canvas(split)};
  for (std::size_t depth = 0; depth + 1 < deepest; ++depth)
    all.push_back(as_ilias_at(split, depth));
  std::erase_if(all, [&](const Candidate& one) { return !is_plausible(one, paths.size()); });
  if (all.empty()) return {.files = std::vector<std::optional<Attribution>>(paths.size())};
  // The platform names the outer levels, and students name the inner ones.
  const auto rank = [](const Candidate& one) {
    const std::size_t owners = owners_in(one);
    const bool is_moodle = one.reading.platform == Platform::Moodle;
    return std::tuple(!one.reading.is_certain, owners == 1 && !is_moodle, one.depth);
  };
  return std::move(std::ranges::min_element(all, {}, rank)->reading);
}

std::string_view platform_name(Platform platform) {
  constexpr std::array<std::string_view, 5> kNames{"", "Moodle", "Canvas", "ILIAS", "Blackboard"};
  return kNames.at(static_cast<std::size_t>(platform));
}

bool is_archive_name(std::string_view name) {
  std::string ending(name.substr(std::min(name.rfind('.'), name.size())));
  for (char& c : ending) c = lower_case(c);
  return is_one_of(ending, {".zip", ".tar", ".gz", ".tgz", ".bz2", ".xz", ".zst", ".7z", ".rar"});
}

}  // namespace orrery::course
