// Tests that text is measured and truncated by characters, not bytes.
#include <gtest/gtest.h>

#include "base/strings/split.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/base/word_wrap.h"

namespace orrery::scene {
namespace {

TEST(PictureWords, AMultibyteUtf8CharacterCountsAsOneWhenMeasuringAndTruncating) {
  EXPECT_EQ(letters("k\u00f6nig \u2192 \U0001F451"), 9U);
  EXPECT_EQ(first_letters("k\u00f6nig", 2), "k\u00f6");
  EXPECT_EQ(first_letters("ab", 5), "ab");
  EXPECT_EQ(truncate_text("\u00e4\u00f6\u00fc\u00df", 4), "\u00e4\u00f6\u00fc\u00df");
  EXPECT_EQ(truncate_text("\u00e4\u00f6\u00fc\u00df", 3), "\u00e4\u00f6\u2026");
}

TEST(PictureWords, StringHelpersSplitAtSeparatorsAndTrimWhitespace) {
  EXPECT_EQ(until("put a 1 --endpoints=n1", " --"), "put a 1");
  EXPECT_EQ(until("put a 1", " --"), "put a 1");
  EXPECT_EQ(behind_last("orrery::raft::step", "::"), "step");
  EXPECT_EQ(trimmed(" \n a b\t"), "a b");
  EXPECT_EQ(trimmed(" \n"), "");
  EXPECT_EQ(split_words("  a bc  d "), (std::vector<std::string>{"a", "bc", "d"}));
}

TEST(PictureWords, SearchIgnoresLetterCase) {
  EXPECT_TRUE(holds("Entry 6: put Hello", "hello"));
  EXPECT_TRUE(holds("key K\u00d6NIG", "k\u00f6nig"));
  EXPECT_FALSE(holds("3\u00d72", "3\u00f72")) << "signs are no letters";
  EXPECT_TRUE(holds("anything", ""));
  EXPECT_FALSE(holds("hell", "hello"));
}

// Ten letters wide, whatever they are.
class TenLetters : public TextMeasurer {
 public:
  double width(std::string_view text, Face) const override {
    return static_cast<double>(letters(text));
  }
  double height(Face) const override { return 1; }
};

TEST(PictureWords, WrappingBreaksBetweenWordsAndNeverInsideAUtf8Character) {
  const TenLetters measurer;
  using Lines = std::vector<std::string>;

  EXPECT_EQ(wrapped(measurer, "one two three four", Face::Normal, 10),
            (Lines{"one two", "three four"}));
  EXPECT_EQ(wrapped(measurer, "\u00e4\u00e4\u00e4\u00e4\u00e4", Face::Normal, 2),
            (Lines{"\u00e4\u00e4", "\u00e4\u00e4", "\u00e4"}));
  EXPECT_EQ(wrapped(measurer, "", Face::Normal, 10), (Lines{""}));
}

}  // namespace
}  // namespace orrery::scene
