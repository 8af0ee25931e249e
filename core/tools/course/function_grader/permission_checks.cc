// Checks a student's decision whether a user's roles together permit a request, on every small set of ranges.
#include <algorithm>
#include <array>
#include <vector>

#include "auth/permissions.h"
#include "base/text.h"
#include "course/function_grader/task.h"
#include "narration/list_format.h"

namespace orrery::course::function_grader {

namespace {

using rpc::PermissionType;

// A range between the letters a to e, or one of those keys.
struct Letters {
  static constexpr char kOneKey = 0;
  static constexpr char kNoEnd = 'f';

  char begin = 'a';
  char end = kOneKey;

  std::string key() const { return {begin}; }
  // `no_end` is what stands for kNoEnd: etcd's "\0", or a letter after the others.
  std::string range_end(char no_end = '\0') const {
    return end == kOneKey ? std::string() : std::string(1, end == kNoEnd ? no_end : end);
  }

  // Each letter has two bits: one for that key, and one for the keys between it and the next letter.
  unsigned bits() const {
    const unsigned first = 1U << (2 * (begin - 'a'));
    return end == kOneKey ? first : (1U << (2 * (end - 'a'))) - first;
  }

  std::string described() const {
    if (end == kOneKey) return text("the key {}", begin);
    return end == kNoEnd ? text("every key from {} on", begin) : text("[{}, {})", begin, end);
  }
};

std::vector<Letters> all_letters() {
  std::vector<Letters> out;
  for (char begin = 'a'; begin < Letters::kNoEnd; ++begin) {
    out.push_back({begin});
    for (char end = Letters::kNoEnd; end > begin; --end) out.push_back({begin, end});
  }
  return out;
}

// Every set of at most three, the smaller sets first.
std::vector<std::vector<Letters>> all_grants() {
  const std::vector<Letters> all = all_letters();
  std::vector<std::vector<Letters>> out(1);
  for (std::size_t i = 0; i < all.size(); ++i) {
    out.push_back({all[i]});
    for (std::size_t j = 0; j < i; ++j) {
      out.push_back({all[j], all[i]});
      for (std::size_t k = 0; k < j; ++k) out.push_back({all[k], all[j], all[i]});
    }
  }
  std::ranges::stable_sort(out, {}, &std::vector<Letters>::size);
  return out;
}

enum class Coverage : std::uint8_t { ByOne, BySeveral, Outside, Gap, WithoutEnd };

Coverage coverage_of(const std::vector<Letters>& granted, Letters request, unsigned missing) {
  const auto has_no_end = [](Letters one) { return one.end == Letters::kNoEnd; };
  if (has_no_end(request) || std::ranges::any_of(granted, has_no_end)) return Coverage::WithoutEnd;
  if (missing == 0) {
    const auto suffices = [&](Letters one) { return (request.bits() & ~one.bits()) == 0; };
    return std::ranges::any_of(granted, suffices) ? Coverage::ByOne : Coverage::BySeveral;
  }
  const unsigned inner = (request.bits() << 1U) & (request.bits() >> 1U);
  return (missing & ~inner) == 0 ? Coverage::Gap : Coverage::Outside;
}

std::string misjudged_text(const std::vector<Letters>& granted, Letters request, bool is_right) {
  std::vector<std::string> all;
  all.reserve(granted.size());
  for (const Letters one : granted) all.push_back(one.described());
  return text("A user's roles permit {}. Expected a request for {} to be {}, but it was {}.",
              all.empty() ? "nothing" : narration::format_list(all), request.described(),
              is_right ? "allowed" : "refused", is_right ? "refused" : "allowed");
}

auth::Permissions permissions_for(const std::vector<Letters>& granted, char no_end) {
  auth::Permissions out;
  for (const Letters one : granted) {
    out.add({PermissionType::ReadWrite, Blob(one.key()), Blob(one.range_end(no_end))});
  }
  return out;
}

bool answers_with(bool right, const auth::Permissions& permissions, Letters request, char no_end) {
  return permissions.allows(PermissionType::Read, request.key(), request.range_end(no_end)) ==
             right &&
         permissions.allows(PermissionType::Write, request.key(), request.range_end(no_end)) ==
             right;
}

template <Coverage kCoverage>
std::string first_misjudged() {
  const std::vector<Letters> requests = all_letters();
  for (const std::vector<Letters>& granted : all_grants()) {
    const auth::Permissions permissions = permissions_for(granted, '\0');
    unsigned covered = 0;
    for (const Letters one : granted) covered |= one.bits();
    for (const Letters request : requests) {
      const unsigned missing = request.bits() & ~covered;
      const bool right = missing == 0;
      if (coverage_of(granted, request, missing) != kCoverage) continue;
      if (answers_with(right, permissions, request, '\0')) continue;
      // A mistake that remains when every range has an end breaks another requirement.
      if (kCoverage != Coverage::WithoutEnd ||
          answers_with(right, permissions_for(granted, Letters::kNoEnd), request,
                       Letters::kNoEnd)) {
        return misjudged_text(granted, request, right);
      }
    }
  }
  return "";
}

// A chain of adjacent ranges, which is far longer than any set of letters. A gap lies near its end.
template <Coverage kCoverage>
std::string first_misjudged_in_chain() {
  const auto key = [](int number) { return text("k{:04}", number); };
  constexpr bool kIsAllowed = kCoverage != Coverage::Gap;
  for (const int count : {5, 20, 1'000}) {
    auth::Permissions permissions;
    for (int i = 0; i < count; ++i) {
      if (kIsAllowed || i != count - 2)
        permissions.add({PermissionType::Read, Blob(key(i)), Blob(key(i + 1))});
    }
    const std::string begin = key(kCoverage == Coverage::ByOne ? count - 1 : 0);
    if (permissions.allows(PermissionType::Read, begin, key(count)) == kIsAllowed) continue;
    return text(
        "A user's roles permit [{}, {}), [{}, {}) and so on up to {}{}. Expected a request for "
        "[{}, {}) to be {}, but it was {}.",
        key(0), key(1), key(1), key(2), key(count),
        kIsAllowed ? "" : text(", except [{}, {})", key(count - 2), key(count - 1)), begin,
        key(count), kIsAllowed ? "allowed" : "refused", kIsAllowed ? "refused" : "allowed");
  }
  return "";
}

std::string reads_and_writes() {
  const auto verb = [](PermissionType type) {
    return type == PermissionType::Read ? "read" : "write";
  };
  for (const PermissionType granted : {PermissionType::Read, PermissionType::Write}) {
    auth::Permissions permissions;
    permissions.add({granted, Blob("a"), Blob("f")});
    for (const PermissionType type : {PermissionType::Read, PermissionType::Write}) {
      for (const Letters request : {Letters{'b'}, Letters{'b', 'c'}}) {
        const bool allowed = permissions.allows(type, request.key(), request.range_end());
        if (allowed == (type == granted)) continue;
        return text("A user may only {} [a, f). Expected a {} of {} to be {}, but it was {}.",
                    verb(granted), verb(type), request.described(), allowed ? "refused" : "allowed",
                    allowed ? "allowed" : "refused");
      }
    }
  }
  return "";
}

// bob has the roles r1 and r2, which `grants` fills. Each of his requests begins with + if it must succeed, or else -.
std::string requests_of_bob(std::string_view grants,
                            std::initializer_list<std::string_view> requests) {
  std::string out = text(R"(cluster 1
until leader != none within 5s
role add root
user add root:pw
user grant-role root root
user add bob:pw
role add r1
role add r2
user grant-role bob r1
user grant-role bob r2
{}auth enable
)",
                         grants);
  for (const std::string_view request : requests) {
    out += text("mark begin\n{} --user bob:pw\nexpect c1.error == \"{}\"\n", request.substr(1),
                request.starts_with('+') ? "" : "etcdserver: permission denied");
  }
  return out;
}

constexpr std::string_view kOneRange = "role grant-permission r1 read b e\n";

constexpr std::string_view kJoinedRanges = R"(role grant-permission r1 read a d
role grant-permission r2 read b c
role grant-permission r2 read d f
role grant-permission r1 read e g
role grant-permission r2 read m p
)";

const std::string read_or_write_scenario =
    requests_of_bob("role grant-permission r1 read a c\nrole grant-permission r2 write m p\n",
                    {"-put b 1", "-get n", "+get b", "+put n 1"});
const std::string one_range_scenario =
    requests_of_bob(kOneRange, {"+get b", "+get c", "+get b e", "+get c d"});
const std::string outside_scenario =
    requests_of_bob(kOneRange, {"-get a", "-get e", "-get a c", "-get c f", "-get f g"});
const std::string joined_scenario = requests_of_bob(kJoinedRanges, {"+get a g", "+get d g"});
const std::string gap_scenario = requests_of_bob(kJoinedRanges, {"-get a n", "-get f p"});
const std::string from_key_scenario =
    requests_of_bob("role grant-permission r1 read a d\n", {"-get b --from-key"}) +
    R"(role grant-permission r2 read d --from-key --user root:pw
mark begin
get e --user bob:pw
expect c1.error == ""
mark begin
get b --from-key --user bob:pw
expect c1.error == ""
)";

}  // namespace

std::span<const GradedPoint> allows_points() {
  static const std::array checks{
      GradedPoint{.rule = "Reads and writes are separate",
                  .says = "A read needs readable keys, and a write needs writable keys "
                          "(requirement 1)",
                  .cases = reads_and_writes,
                  .story = read_or_write_scenario},
      GradedPoint{.rule = "One range covers the request",
                  .says = "A request is allowed if one range contains all its keys (requirement 2)",
                  .cases = first_misjudged<Coverage::ByOne>,
                  .story = one_range_scenario,
                  .added = {4, first_misjudged_in_chain<Coverage::ByOne>}},
      GradedPoint{.rule = "Several ranges cover the request",
                  .says = "Ranges that touch or overlap count together (requirement 3)",
                  .cases = first_misjudged<Coverage::BySeveral>,
                  .story = joined_scenario,
                  .added = {4, first_misjudged_in_chain<Coverage::BySeveral>}},
      GradedPoint{.rule = "The request begins or ends outside",
                  .says = "A request is refused if its first or last keys lie in no range "
                          "(requirement 4)",
                  .cases = first_misjudged<Coverage::Outside>,
                  .story = outside_scenario},
      GradedPoint{.rule = "The request spans a gap",
                  .says = "A request is refused if keys in its middle lie in no range "
                          "(requirement 4)",
                  .cases = first_misjudged<Coverage::Gap>,
                  .story = gap_scenario,
                  .added = {4, first_misjudged_in_chain<Coverage::Gap>}},
      GradedPoint{.rule = "Ranges without an end",
                  .says = "A request or a range without an end includes every later key "
                          "(requirement 5)",
                  .cases = first_misjudged<Coverage::WithoutEnd>,
                  .story = from_key_scenario},
      random_schedules({.features = "roles,passwords,watches", .members = 1}),
  };
  return checks;
}

}  // namespace orrery::course::function_grader
