// Checks a student's range search: it must find every match and skip what cannot match.
#include <algorithm>
#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/containers/interval_tree.h"
#include "base/text.h"
#include "course/function_grader/task.h"
#include "narration/list_format.h"
#include "watch/support/explain_match.h"

namespace orrery::course::function_grader {

namespace {

using Ranges = std::vector<std::string>;  // "bm" = from b up to m

std::string describe_count(const Ranges& ranges) {
  std::vector<std::string> all;
  for (const std::string& one : ranges) all.push_back(text("{} to {}", one[0], one[1]));
  return all.empty() ? "none" : narration::format_list(all);
}

// The ranges that a search for m finds. The middle range is the root of the tree.
// requires: three ranges, ascending
Ranges found_in(const Ranges& ranges) {
  IntervalTree<int> tree;
  for (const std::string& range : ranges) {
    tree.put({Blob(range.substr(0, 1)), Blob(range.substr(1))}, 0);
  }
  Ranges out;
  tree.stab("m", [&](const Interval& range, int) {
    out.push_back(Bytes(range.begin.view()) + Bytes(range.end.view()));
  });
  return out;
}

std::string search_must_find(const Ranges& expected, const Ranges& ranges) {
  const Ranges found = found_in(ranges);
  if (std::ranges::includes(found, expected)) return "";
  return text("The tree holds the ranges {}. For key m the search found {}, but it must find {}.",
              describe_count(ranges), describe_count(found), describe_count(expected));
}

std::string search_must_not_find(const std::string& unwanted, const Ranges& ranges) {
  const Ranges found = found_in(ranges);
  if (std::ranges::find(found, unwanted) == found.end()) return "";
  return text(
      "The tree holds the ranges {}. For key m the search found {}, which does not contain the "
      "key.",
      describe_count(ranges), describe_count({unwanted}));
}

std::string begins_before() {
  const std::string failure = search_must_find({"az"}, {"az", "bz", "cd"});
  return failure.empty() ? search_must_find({"az"}, {"az", "nz", "oz"}) : failure;
}

std::string begins_behind() {
  return search_must_find({"cz"}, {"ab", "bz", "cz"});
}

std::string ended() {
  return search_must_not_find("bc", {"az", "bc", "cz"});
}

std::string hides_another() {
  return search_must_find({"az", "cz"}, {"az", "bc", "cz"});
}

std::string not_begun() {
  return search_must_not_find("nz", {"az", "nz", "oz"});
}

// Builds a thousand adjacent ranges: "0000" to "0001", and so on.
std::string looks_for(std::string_view key, std::string_view where) {
  constexpr std::uint64_t kRanges = 1'000;
  constexpr std::uint64_t kEnough = 40;  // twice the maximum height of such a tree
  IntervalTree<int> tree;
  for (std::uint64_t i = 0; i < kRanges; ++i) {
    tree.put({Blob(text("{:04}", i)), Blob(text("{:04}", i + 1))}, 0);
  }
  const std::uint64_t looks = tree.stab(key, [](const Interval&, int) {});
  if (looks <= kEnough) return "";
  return text(
      "The tree holds 1,000 adjacent ranges, and only one, {}, contains the key. Expected the "
      "search to visit at most {} ranges, but it visited {}.",
      where, kEnough, looks);
}

std::string near_the_end() {
  return looks_for("0990", "near the end");
}

std::string near_the_beginning() {
  return looks_for("0010", "near the beginning");
}

// A loop over all ranges finds the right ones too, so finding them is worth nothing without a search.
std::string stays_logarithmic() {
  if (near_the_end().empty() && near_the_beginning().empty()) return "";
  return "Not counted, because for some keys the search visits almost the whole tree, as a loop "
         "over a list would.";
}

// `show n1 matches` counts the nodes that the search visited.
const std::string many_ranges_scenario = R"(cluster 1
until leader != none within 5s
repeat 9 watch a% --prefix
repeat 9 watch b% --prefix
repeat 9 watch c% --prefix
settle
mark begin
)";
const std::string late_key_scenario = many_ranges_scenario + "put c9 1\n";
const std::string early_key_scenario = many_ranges_scenario + "put a1 1\n";

// Of these 27 ranges one holds the key that was written last.
std::optional<Seen> check_nodes_visited(const sim::Timeline& run) {
  constexpr std::uint64_t kEnough = 18;  // the core's own search looks at 13 at most
  if (!run.world().member(1).up()) return std::nullopt;
  const server::VolatileState& member = run.world().member(1).running();
  const std::int64_t now = member.store.current_revision();
  const auto events = member.store.events_in(member.backend, now, now + 1);
  if (!events || events->empty()) return std::nullopt;
  const std::uint64_t looks = watch::verdicts_of(member.watches, events->front()).tree_nodes;
  if (looks <= kEnough) return std::nullopt;
  return Seen{text("Only one of 27 watched ranges contains the key, but n1 visited {} of them; "
                   "`show n1 matches` shows which.",
                   looks),
              run.position()};
}

constexpr std::string_view kBehind = R"(cluster 1
until leader != none within 5s
watch a b --name early
watch b z --name middle
watch c z --name late
settle
mark begin
put m 1
settle
expect early.events == 0 and middle.events == 1 and late.events == 1
)";

constexpr std::string_view kNotBegun = R"(cluster 1
until leader != none within 5s
watch n z --name late
settle
mark begin
put m 1
settle
expect late.events == 0
)";

constexpr std::string_view kWatched = R"(cluster 1
until leader != none within 5s
watch a z --name long
watch b d --name early
watch c z --name late
settle
mark begin
put m 1
settle
expect early.events == 0 and long.events == 1 and late.events == 1
)";

template <std::size_t kCount>
std::array<GradedPoint, kCount> with_search_required(std::array<GradedPoint, kCount> points) {
  for (GradedPoint& one : points) {
    const bool is_for_skipping = one.look == check_nodes_visited;
    if (!is_for_skipping) one.precondition = stays_logarithmic;
  }
  return points;
}

}  // namespace

std::span<const GradedPoint> search_points() {
  static const std::array checks = with_search_required(std::array{
      GradedPoint{
          .rule = "Ranges that begin before the node's are found",
          .says = "Ranges that begin before the tree node's range are found (requirement 1)",
          .cases = begins_before,
          .story = kWatched},
      GradedPoint{.rule = "Ranges that begin behind the node's are found",
                  .says = "Ranges that begin after the tree node's range are found (requirement 1)",
                  .cases = begins_behind,
                  .story = kBehind},
      GradedPoint{.rule = "A range that has ended is not found",
                  .says = "A range that ends before the key is not found (requirement 1)",
                  .cases = ended,
                  .story = kWatched},
      GradedPoint{
          .rule = "A range that has ended hides no other",
          .says = "A range that ends before the key does not hide other matches (requirement 1)",
          .cases = hides_another,
          .story = kWatched},
      GradedPoint{.rule = "A range that begins behind the key is not found",
                  .says = "A range that begins after the key is not found (requirement 1)",
                  .cases = not_begun,
                  .story = kNotBegun},
      GradedPoint{.rule = "What has ended altogether is left alone",
                  .says = "A subtree that ends before the key is skipped (requirement 2)",
                  .cases = near_the_end,
                  .story = late_key_scenario,
                  .look = check_nodes_visited},
      GradedPoint{.rule = "What begins behind the key is left alone",
                  .says = "A subtree that begins after the key is skipped (requirement 2)",
                  .cases = near_the_beginning,
                  .story = early_key_scenario,
                  .look = check_nodes_visited},
      GradedPoint{.rule = "Who watches a range hears of its keys, and of no others",
                  .says = "A range watcher receives events for its keys and no others",
                  .story = kWatched},
      random_schedules(),
  });
  return checks;
}

}  // namespace orrery::course::function_grader
