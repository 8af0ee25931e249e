// Checks which revisions of a key a student's compaction keeps. Reads and watches at or after the compaction revision
// must miss nothing.
#include <algorithm>
#include <array>
#include <initializer_list>

#include "base/text.h"
#include "course/function_grader/task.h"
#include "mvcc/key_index.h"

namespace orrery::course::function_grader {

namespace {

using mvcc::KeyIndex;
using mvcc::Revision;

// Put at 2 and 4, deleted at 6; put at 8 and 10, deleted at 12; put at 14 and 16.
KeyIndex three_generations() {
  KeyIndex out;
  for (const std::int64_t at : {2, 4, 6, 8, 10, 12, 14, 16}) {
    if (at % 6 == 0) {
      (void)out.tombstone({at, 0});
    } else {
      out.put({at, 0});
    }
  }
  return out;
}

std::string revisions_text(const std::vector<Revision>& revisions) {
  std::string out;
  for (const Revision one : revisions) {
    out += out.empty() ? "" : ", ";
    out += one.sub == 0 ? text("{}", one.main) : text("{}.{}", one.main, one.sub);
  }
  return out.empty() ? "nothing" : out;
}

struct RowCase {
  std::int64_t at = 0;
  std::vector<Revision> right;
};

enum class Flaw : std::uint8_t {
  Missing,      // something that must stay
  Superfluous,  // keeps a revision that can no longer be read
  Any,          // also another order, or a revision that is listed twice
};

bool has_all(const std::vector<Revision>& some, const std::vector<Revision>& required) {
  return std::ranges::all_of(required,
                             [&](Revision one) { return std::ranges::count(some, one) > 0; });
}

std::string first_with(Flaw flaw, const KeyIndex& key, std::initializer_list<RowCase> cases) {
  for (const auto& [at, right] : cases) {
    std::vector<Revision> kept;
    key.survivors(at, kept);
    const bool is_near = flaw == Flaw::Missing ? has_all(kept, right) : has_all(right, kept);
    if (flaw == Flaw::Any ? kept == right : is_near) continue;
    return text(
        "A key's history is {} (t marks a tombstone, and brackets enclose each generation). "
        "Expected a compaction at revision {} to keep {}, but it kept {}.",
        to_text(key), at, revisions_text(right), revisions_text(kept));
  }
  return "";
}

std::string value_between() {
  return first_with(
      Flaw::Missing, three_generations(),
      {{3, {{2, 0}}}, {9, {{8, 0}}}, {15, {{14, 0}}}, {16, {{16, 0}}}, {17, {{16, 0}}}});
}

std::string older_values() {
  return first_with(Flaw::Superfluous, three_generations(),
                    {{3, {{2, 0}}}, {4, {{4, 0}}}, {5, {{4, 0}}}});
}

std::string deletion_there() {
  return first_with(Flaw::Missing, three_generations(), {{6, {{6, 0}}}, {12, {{12, 0}}}});
}

std::string deletion_before() {
  return first_with(Flaw::Superfluous, three_generations(), {{7, {}}, {9, {{8, 0}}}, {13, {}}});
}

// A transaction deletes the key and creates it again.
std::string recreated_key() {
  KeyIndex key;
  key.put({2, 0});
  (void)key.tombstone({4, 0});
  key.put({4, 1});
  key.put({5, 0});
  std::string failure = first_with(Flaw::Missing, key, {{4, {{4, 0}, {4, 1}}}});
  std::vector<Revision> kept;
  key.survivors(4, kept);
  if (!failure.empty() || std::ranges::is_sorted(kept)) return failure;
  return text("Expected the kept revisions in ascending order, but they are {}.",
              revisions_text(kept));
}

std::string not_yet() {
  KeyIndex key;
  key.put({5, 0});
  std::string failure = first_with(Flaw::Superfluous, key, {{3, {}}, {4, {}}});
  return failure.empty() ? first_with(Flaw::Superfluous, KeyIndex(), {{3, {}}}) : failure;
}

// Put at 2, and then one transaction at 4, in which "p" is a put and "d" a delete.
KeyIndex changed_at_once(std::string_view changes) {
  KeyIndex out;
  out.put({2, 0});
  Revision next{4, 0};
  for (const char change : changes) {
    if (change == 'p') {
      out.put(next);
    } else {
      (void)out.tombstone(next);
    }
    ++next.sub;
  }
  return out;
}

std::string last_put_of_a_revision() {
  return first_with(Flaw::Missing, changed_at_once("pp"), {{4, {{4, 1}}}, {5, {{4, 1}}}});
}

std::string replaced_within_a_revision() {
  std::string failure = first_with(Flaw::Superfluous, changed_at_once("pp"), {{4, {{4, 1}}}});
  if (!failure.empty()) return failure;
  return first_with(Flaw::Superfluous, changed_at_once("pd"), {{4, {{4, 1}}}});
}

std::string last_deletion_there() {
  return first_with(Flaw::Missing, changed_at_once("d"), {{4, {{4, 0}}}});
}

std::string last_deletion_before() {
  return first_with(Flaw::Superfluous, changed_at_once("d"), {{5, {}}});
}

std::string deleted_twice() {
  std::string failure = first_with(Flaw::Any, changed_at_once("dpd"), {{4, {{4, 0}, {4, 2}}}});
  if (!failure.empty()) return failure;
  return first_with(Flaw::Any, changed_at_once("dpdp"), {{4, {{4, 0}, {4, 2}, {4, 3}}}});
}

constexpr std::string_view kValues = R"(cluster 1
until leader != none within 5s
put a 1
put b 2
mark begin
compact 3 --physical
settle
expect n1.value("a") == "1"
)";

constexpr std::string_view kReplaced = R"(cluster 1
until leader != none within 5s
put a 1
put a 2
mark begin
compact 3 --physical
)";

constexpr std::string_view kDeletedBefore = R"(cluster 1
until leader != none within 5s
put a 1
del a
put b 2
mark begin
compact 4 --physical
)";

// After both compactions, only one revision can still be read.
std::optional<Seen> keeps_too_much(const sim::Timeline& run) {
  if (!run.world().member(1).up()) return std::nullopt;
  std::size_t rows = 0;
  run.world().member(1).running().backend.range(backend::View::Batch, backend::Bucket::Key, "", "",
                                                0, [&](BytesView, BytesView) { ++rows; });
  if (rows <= 1) return std::nullopt;
  return Seen{text("Expected one revision to remain after the compaction, but n1 still has {}: "
                   "`show n1 bucket` lists them.",
                   rows),
              run.position()};
}

constexpr std::string_view kDeletion = R"(cluster 1
until leader != none within 5s
put a 1
del a
mark begin
compact 3 --physical
watch a --rev=3 --name w1
settle
expect w1.events == 1
)";

}  // namespace

std::span<const GradedPoint> survivors_points() {
  static const std::array checks{
      GradedPoint{
          .rule = "The value that a reader sees at the revision stays",
          .says = "The value that is visible at the compaction revision is kept (requirement 1)",
          .cases = value_between,
          .story = kValues,
          .added = {5, last_put_of_a_revision}},
      GradedPoint{.rule = "Values that were replaced by then go",
                  .says = "Values that were overwritten at or before the compaction revision are "
                          "removed (requirement 3)",
                  .cases = older_values,
                  .story = kReplaced,
                  .look = keeps_too_much,
                  .added = {5, replaced_within_a_revision}},
      GradedPoint{
          .rule = "A deletion at the revision itself stays: a watch from there must hear of it",
          .says = "A tombstone at the compaction revision is kept, because a watch from there must "
                  "receive it (requirement 2)",
          .cases = deletion_there,
          .story = kDeletion,
          .added = {5, last_deletion_there}},
      GradedPoint{.rule = "A key that was deleted before leaves nothing",
                  .says = "A key that was deleted before the compaction revision is removed "
                          "entirely (requirement 3)",
                  .cases = deletion_before,
                  .story = kDeletedBefore,
                  .look = keeps_too_much,
                  .added = {5, last_deletion_before}},
      GradedPoint{.rule = "Deleted and created again in one revision: both stay",
                  .says = "If a key is deleted and created again in one revision, both records are "
                          "kept (requirements 1, 2 and 4)",
                  .cases = recreated_key,
                  .story = kDeletion,
                  .added = {5, deleted_twice}},
      GradedPoint{.rule = "What comes after the revision is none of its business",
                  .says = "Revisions after the compaction revision are untouched (requirement 3)",
                  .cases = not_yet,
                  .story = kValues},
      GradedPoint{.rule = "Behind a compaction a watch hears of the deletion, and reads are true",
                  .says = "After a compaction, a watch receives the deletion and reads are correct",
                  .story = kDeletion},
      random_schedules(),
  };
  return checks;
}

}  // namespace orrery::course::function_grader
