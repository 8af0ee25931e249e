// Tests the small value types of core/base: Blob, CopyOnWrite, strong integers, digests and seeded random values.
#include <array>
#include <bit>
#include <concepts>
#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "base/blob.h"
#include "base/containers/copy_on_write.h"
#include "base/containers/tagged_union.h"
#include "base/digest.h"
#include "base/field_reflection.h"
#include "base/packed_key_prefix.h"
#include "base/seeded_random.h"
#include "base/strong_types.h"

namespace orrery {
namespace {

static_assert(std::regular<Blob> && std::totally_ordered<Blob>);
static_assert(sizeof(Blob) == sizeof(void*));
static_assert(std::regular<CopyOnWrite<std::string>>);
static_assert(!std::convertible_to<std::uint64_t, Term>);
static_assert(!std::convertible_to<Term, Index> && !std::convertible_to<Term, std::uint64_t>);

TEST(Blob, HoldsTheBytesThatItWasGiven) {
  const Bytes bytes("a\0b", 3);
  const Blob blob(bytes);

  EXPECT_EQ(blob.view(), bytes);
  EXPECT_EQ(blob.size(), 3U);
  EXPECT_FALSE(blob.empty());
  EXPECT_EQ(Blob(""), Blob());
  EXPECT_TRUE(Blob().empty());
  EXPECT_EQ(Blob().view(), "");
}

TEST(Blob, AllCopiesFollowWhenTheBytesAreRelocated) {
  const auto elsewhere = std::make_shared<const Bytes>(Bytes(5'000, 'x'));
  const Blob blob(*elsewhere);
  const Blob copy = blob;
  const Digest digest = blob.digest();

  blob.move_to(elsewhere->data(), elsewhere);

  EXPECT_EQ(copy.view().data(), elsewhere->data());
  EXPECT_EQ(copy, Blob(Bytes(5'000, 'x')));
  EXPECT_EQ(copy.digest(), digest);
  EXPECT_EQ(elsewhere.use_count(), 2) << "the copies keep it once";

  const Blob small("small");
  small.move_to(elsewhere->data(), elsewhere);
  EXPECT_EQ(small.view(), "small");
}

TEST(Blob, CopiesShareTheBytesAndOutliveTheOriginal) {
  Blob copy;
  {
    const Blob original("some bytes");
    copy = original;
    EXPECT_EQ(copy.view().data(), original.view().data());
  }
  EXPECT_EQ(copy.view(), "some bytes");

  Blob moved = std::move(copy);
  EXPECT_EQ(moved.view(), "some bytes");
  Blob& alias = moved;
  moved = alias;
  EXPECT_EQ(moved.view(), "some bytes");
  moved = Blob("other");
  EXPECT_EQ(moved.view(), "other");
}

TEST(Blob, ComparesBytewiseWithBlobsStringsAndViews) {
  EXPECT_LT(Blob("a"), Blob("b"));
  EXPECT_LT(Blob("a"), Blob(BytesView("a\0", 2)));
  EXPECT_LT(Blob("\x7f"), Blob("\x80"));
  EXPECT_EQ(Blob("a"), "a");
  EXPECT_EQ(std::string("a"), Blob("a"));
  EXPECT_NE(Blob("a"), BytesView("b"));
  EXPECT_LT(Blob("a"), std::string("b"));
  EXPECT_GT(BytesView("b"), Blob("a"));
}

TEST(PackedKeyPrefix, OrdersLikeTheFullBytesAndKnowsIfItIsComplete) {
  std::vector<Bytes> all;
  for (const std::size_t length : {0U, 1U, 2U, 3U, 4U, 5U, 7U, 8U, 9U, 14U, 15U, 16U, 17U, 40U}) {
    for (const char last : {'\0', '\1', 'a', '\x7f', '\x80', '\xff'}) {
      Bytes bytes(length, 'a');
      if (!bytes.empty()) bytes.back() = last;
      all.push_back(bytes);
      all.push_back(bytes + '\0');
    }
  }

  for (const Bytes& a : all) {
    const PackedKeyPrefix head(a);
    EXPECT_EQ(head.is_whole(), a.size() < 16);
    if (head.is_whole()) {
      EXPECT_EQ(head.whole(), a);
    }
    EXPECT_LT(head, PackedKeyPrefix::greatest());
    for (const Bytes& b : all) {
      const auto order = head <=> PackedKeyPrefix(b);
      if (order < 0) {
        EXPECT_LT(a, b);
      }
      if (order > 0) {
        EXPECT_GT(a, b);
      }
      if (order == 0 && head.is_whole()) {
        EXPECT_EQ(a, b);
      }
    }
  }
}

TEST(Blob, HasTheDigestOfItsBytes) {
  for (const char* bytes : {"", "x", "some bytes", "thirty-two bytes and some more than that"}) {
    EXPECT_EQ(digest_of(Blob(bytes)), digest_bytes(bytes));
    EXPECT_EQ(digest_of(std::string(bytes)), digest_bytes(bytes));
  }
}

TEST(OneOf, GetIfReturnsAPointerThatCanModifyTheHeldValue) {
  OneOf<std::uint64_t, std::string> choice(std::string("old"));

  EXPECT_EQ(get_if<std::uint64_t>(&choice), nullptr);
  ASSERT_NE(get_if<std::string>(&choice), nullptr);
  *get_if<std::string>(&choice) = "new";

  EXPECT_EQ(get<std::string>(choice), "new");
}

TEST(OneOf, GetIfReturnsTheHeldValueOrNullForAnotherType) {
  const OneOf<std::uint64_t, std::string> choice(std::string("held"));
  const OneOf<std::uint64_t, std::string>* const none = nullptr;

  ASSERT_NE(get_if<std::string>(&choice), nullptr);
  EXPECT_EQ(*get_if<std::string>(&choice), "held");
  EXPECT_EQ(get_if<std::uint64_t>(&choice), nullptr);
  EXPECT_EQ(get_if<std::string>(none), nullptr);
}

TEST(CopyOnWrite, AnEditOfACopyLeavesTheOriginalAlone) {
  CopyOnWrite<std::string> original("old");
  CopyOnWrite<std::string> copy = original;
  EXPECT_TRUE(copy.same_box(original));

  copy.edit() = "new";

  EXPECT_EQ(*original, "old");
  EXPECT_EQ(*copy, "new");
  EXPECT_FALSE(copy.same_box(original));
  EXPECT_NE(copy, original);
  original.edit() = "new";
  EXPECT_EQ(copy, original);
}

TEST(CopyOnWrite, AnUnsharedValueIsEditedInPlace) {
  CopyOnWrite<std::string> only("old");
  const std::string* place = &*only;
  {
    const CopyOnWrite<std::string> passing = only;
  }
  EXPECT_EQ(&only.edit(), place);
}

TEST(CopyOnWrite, TheDigestEqualsTheDigestOfTheCurrentValue) {
  CopyOnWrite<std::string> shared("old");
  const Digest before = shared.digest();
  EXPECT_EQ(before, digest_of(std::string("old")));
  shared.edit() = "new";
  EXPECT_EQ(shared.digest(), digest_of(std::string("new")));
  shared.edit() = "old";
  EXPECT_EQ(shared.digest(), before);
}

// Counts how many of it there are.
struct Counted {
  Counted() { ++count; }
  Counted(const Counted&) { ++count; }
  Counted& operator=(const Counted&) = default;
  ~Counted() { --count; }
  static inline std::int64_t count = 0;
};

TEST(CopyOnWrite, AValueIsDestroyedWithItsLastOwner) {
  {
    CopyOnWrite<Counted> one;
    CopyOnWrite<Counted> other = one;
    EXPECT_EQ(Counted::count, 1);
    other.edit();
    EXPECT_EQ(Counted::count, 2);
  }
  EXPECT_EQ(Counted::count, 0);
}

TEST(CopyOnWrite, KeepsAValueWhenMovedFrom) {
  CopyOnWrite<std::string> one("one");
  CopyOnWrite<std::string> other = std::move(one);
  EXPECT_EQ(*one, "one");  // NOLINT: this is what the test checks
  EXPECT_EQ(*other, "one");
  CopyOnWrite<std::string>& alias = other;
  other = alias;
  EXPECT_EQ(*other, "one");
}

TEST(Strong, SupportsArithmeticWithinOneType) {
  Index index(5);
  EXPECT_EQ(index + 3, Index(8));
  EXPECT_EQ(index - 3, Index(2));
  EXPECT_EQ(Index(8) - index, 3U);
  EXPECT_EQ(++index, Index(6));
  EXPECT_EQ(--index, Index(5));
  EXPECT_EQ(index += 2, Index(7));
  EXPECT_EQ(index -= 3, Index(4));
  EXPECT_LT(Term(1), Term(2));
  EXPECT_EQ(to_text(Term(7)), "7");
  EXPECT_EQ(seconds(2), millis(2000));
  EXPECT_LT(Nanos(-1), Nanos());
}

struct Pair {
  Term term;
  std::string name;

  ORRERY_FIELDS(term, name);
};

TEST(Digest, MatchesItsRecordedValues) {
  EXPECT_EQ(mix(0), 16294208416658607535U);
  EXPECT_EQ(digest_of(std::string("hello")), 6680866020214422801U);
  EXPECT_EQ(digest_of(std::string(100, 'x')), 14511198383675665942U);
  EXPECT_EQ(digest_of(Pair{Term(3), "n1"}), 11577213245679634641U);
}

// requires: no two values are equal
template <class T>
void expect_apart(const std::vector<T>& values) {
  std::set<Digest> digests;
  for (const T& value : values) digests.insert(digest_of(value));
  EXPECT_EQ(digests.size(), values.size());
}

TEST(Digest, DiffersForDifferentValuesOfOneType) {
  using Choice = OneOf<std::monostate, std::uint64_t, Term>;
  using Steps = std::vector<std::optional<std::pair<int, int>>>;
  expect_apart<int>({0, 1, -1, 256});
  expect_apart<std::string>({"", "a", std::string(1, '\0'), std::string(2, '\0'),
                             std::string(8, '\0'), std::string(32, '\0'), std::string(64, '\0')});
  expect_apart<std::optional<int>>({std::nullopt, 0, 1});
  expect_apart<std::pair<int, int>>({{0, 1}, {1, 0}, {0, 0}});
  expect_apart<Choice>({Choice(), Choice(std::uint64_t{0}), Choice(Term())});
  expect_apart<Steps>({{}, {{}}, {{}, {}}, {{{1, 2}}}, {{{2, 1}}}, {{}, {{1, 2}}}});
  expect_apart<Pair>({Pair{Term(3), "n1"}, Pair{Term(1), "n3"}, Pair{Term(), ""}});
}

TEST(Digest, ChangingAnyByteOfALongStringChangesTheDigest) {
  for (const std::size_t size : {32U, 33U, 63U, 64U, 4096U}) {
    const std::string plain(size, 'a');
    std::set<Digest> digests{digest_bytes(plain)};
    for (std::size_t i = 0; i < size; ++i) {
      std::string changed = plain;
      changed[i] = 'b';
      digests.insert(digest_bytes(changed));
    }
    EXPECT_EQ(digests.size(), size + 1);
  }
}

TEST(SeededRandom, DependOnEveryPartOfTheKeyAndNothingElse) {
  const std::uint64_t one = draw(1, Purpose::ElectionTimeout, 2, 3);
  EXPECT_EQ(one, draw(1, Purpose::ElectionTimeout, 2, 3));
  EXPECT_NE(one, draw(2, Purpose::ElectionTimeout, 2, 3));
  EXPECT_NE(one, draw(1, Purpose::LinkLatency, 2, 3));
  EXPECT_NE(one, draw(1, Purpose::ElectionTimeout, 3, 3));
  EXPECT_NE(one, draw(1, Purpose::ElectionTimeout, 2, 4));
}

TEST(SeededRandom, BoundedValuesAreAboutUniform) {
  std::array<int, 10> seen{};
  for (std::uint64_t i = 0; i < 10'000; ++i) ++seen.at(below(draw(7, Purpose::TestData, 0, i), 10));
  for (const int count : seen) {
    EXPECT_GT(count, 850);
    EXPECT_LT(count, 1150);
  }
  EXPECT_EQ(below(~std::uint64_t{0}, 1), 0U);
  EXPECT_EQ(below(~std::uint64_t{0}, ~std::uint64_t{0}), ~std::uint64_t{0} - 1);
}

}  // namespace
}  // namespace orrery
