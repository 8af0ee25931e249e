#include "course/tracks.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "course/lab_heading.h"
#include "narration/list_format.h"
#include "platform/files.h"
#include "script/language/text/encoding.h"

namespace orrery::course {

namespace {

struct TrackRow {
  std::string_view name;
  std::string_view title;
};

constexpr std::string_view kOtherLabs = "other";

constexpr std::array kTracks{
    TrackRow{"consensus", "Consensus"},
    TrackRow{"storage", "Storage and MVCC"},
    TrackRow{"watch", "Watch"},
    TrackRow{"leases-and-transactions", "Leases and transactions"},
    TrackRow{"auth", "Auth"},
    TrackRow{"operations", "Operations"},
    TrackRow{"real-bugs", "Real bugs"},
    TrackRow{"own-raft", "Build your own Raft"},
    TrackRow{kOtherLabs, "Other labs"},
};

struct CourseRow {
  std::string_view track;
  int number = 0;
  std::string_view name;
  std::array<int, 3> needs = {};  // 0 = unused
};

// In teaching order.
constexpr std::array kCourse{
    CourseRow{"consensus", 1, "first-watch"},
    CourseRow{"consensus", 2, "crash-and-cut", {1}},
    CourseRow{"consensus", 3, "voting", {2}},
    CourseRow{"consensus", 4, "log-repair", {3}},
    CourseRow{"consensus", 5, "commit-rule", {4}},
    CourseRow{"consensus", 7, "timed-out", {2}},
    CourseRow{"consensus", 12, "reads", {3}},
    CourseRow{"consensus", 29, "missing-rule", {5, 12}},
    CourseRow{"storage", 6, "power-cut", {2}},
    CourseRow{"storage", 13, "revisions", {1}},
    CourseRow{"watch", 8, "ring-and-stream", {13}},
    CourseRow{"watch", 9, "watcher-groups", {13}},
    CourseRow{"watch", 10, "interval-tree", {9}},
    CourseRow{"watch", 11, "agent", {9}},
    CourseRow{"leases-and-transactions", 15, "transactions", {13}},
    CourseRow{"leases-and-transactions", 14, "leases", {2, 15}},
    CourseRow{"leases-and-transactions", 33, "stale-cache", {11, 15}},
    CourseRow{"auth", 30, "auth", {2}},
    CourseRow{"operations", 16, "membership", {3}},
    CourseRow{"operations", 31, "backup", {4, 13}},
    CourseRow{"operations", 32, "slow-disk", {6, 16}},
    CourseRow{"operations", 19, "mixed-versions", {14, 16, 30}},
    CourseRow{"real-bugs", 17, "lost-delete", {6, 13}},
    CourseRow{"real-bugs", 18, "three-years", {6, 30}},
    CourseRow{"real-bugs", 20, "hunt", {17, 18}},
    CourseRow{"own-raft", 21, "it-answers", {3}},
    CourseRow{"own-raft", 22, "a-leader", {21}},
    CourseRow{"own-raft", 23, "a-vote-kept", {22}},
    CourseRow{"own-raft", 24, "entries", {4, 23}},
    CourseRow{"own-raft", 25, "equal-logs", {5, 24}},
    CourseRow{"own-raft", 26, "power-fails", {6, 25}},
    CourseRow{"own-raft", 27, "a-store", {7, 12, 26}},
    CourseRow{"own-raft", 28, "short-logs", {27}},
};

// The lab's position in the course. A teacher's own labs share the position after the last.
std::size_t place_in_course(const Lab& lab) {
  const auto row = std::ranges::find_if(kCourse, [&](const CourseRow& one) {
    return one.number == lab.number && one.name == lab.name;
  });
  return static_cast<std::size_t>(row - kCourse.begin());
}

// "# Lab 3: Leader election" -> "Leader election", in any language.
std::string topic_of(const Lab& lab) {
  const std::string page = script::utf8_text(platform::read_file(lab.text()).value_or(""));
  for (const std::string_view written : lines_in(page)) {
    const std::string line = with_plain_spaces(written);
    if (!line.starts_with("# ")) continue;
    const auto heading = lab_heading(line, "# ");
    return heading && !heading->name.empty()
               ? heading->name
               : std::string(trimmed(std::string_view(line).substr(2)));
  }
  return lab.name;
}

}  // namespace

bool is_built_in(const Lab& lab) {
  return place_in_course(lab) < kCourse.size();
}

std::vector<Lab> in_teaching_order(const std::vector<Lab>& labs) {
  std::vector<Lab> out = labs;
  std::ranges::stable_sort(out, {}, place_in_course);
  return out;
}

std::vector<Track> course_map(const std::vector<Lab>& labs) {
  std::vector<Track> out;
  for (const Lab& lab : in_teaching_order(labs)) {
    const CourseRow row =
        is_built_in(lab) ? kCourse[place_in_course(lab)] : CourseRow{kOtherLabs, 0, ""};
    if (out.empty() || out.back().name != row.track) {
      out.push_back({row.track, std::ranges::find(kTracks, row.track, &TrackRow::name)->title});
    }
    TrackLab one{.lab = lab, .title = topic_of(lab), .needs = {}};
    std::ranges::remove_copy(row.needs, std::back_inserter(one.needs), 0);
    out.back().labs.push_back(std::move(one));
  }
  return out;
}

std::string prerequisites_of(const TrackLab& lab) {
  if (lab.needs.empty()) return {};
  std::vector<std::string> numbers;
  numbers.reserve(lab.needs.size());
  for (const int number : lab.needs) numbers.push_back(std::to_string(number));
  return (numbers.size() == 1 ? "lab " : "labs ") + narration::format_list(numbers);
}

std::optional<Lab> next_lab(const Lab& lab, const std::vector<Lab>& labs) {
  const auto rank = [](const Lab& one) { return std::pair(place_in_course(one), one.number); };
  for (const Lab& one : in_teaching_order(labs)) {
    if (rank(one) > rank(lab)) return one;
  }
  return std::nullopt;
}

}  // namespace orrery::course
