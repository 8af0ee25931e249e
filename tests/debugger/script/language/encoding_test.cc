// Tests the text encodings that editors save, and boundary cases of character encoding.
#include "script/language/text/encoding.h"

#include <string>

#include <gtest/gtest.h>

namespace orrery::script {
namespace {

// The last letter of each length in UTF-8, and the first of the next.
TEST(Encoding, Utf16IsDecodedForCharactersOfEveryLength) {
  const std::string little("\xff\xfe\x7f\x00\x80\x00\xff\x07\x00\x08\xff\xff\x00\xd8\x00\xdc", 16);

  EXPECT_EQ(utf8_text(little),
            "\x7f"
            "\xc2\x80"
            "\xdf\xbf"
            "\xe0\xa0\x80"
            "\xef\xbf\xbf"
            "\xf0\x90\x80\x80");
}

TEST(Encoding, InvalidBytesAreReportedWithTheirPosition) {
  for (const char* good : {"\x7f", "\xc2\x80", "\xdf\xbf", "\xe0\xa0\x80", "\xed\x9f\xbf",
                           "\xef\xbf\xbf", "\xf0\x90\x80\x80", "\xf4\x8f\xbf\xbf"}) {
    EXPECT_EQ(foreign_byte(good), std::nullopt) << good;
  }
  for (const char* bad : {"ab\x80", "ab\xc1\xbf", "ab\xdf", "ab\xe0\x9f\xbf", "ab\xed\xa0\x80",
                          "ab\xf0\x8f\xbf\xbf", "ab\xf4\x90\x80\x80", "ab\xf5\x80\x80\x80"}) {
    EXPECT_EQ(foreign_byte(bad), 2U) << bad;
  }
}

}  // namespace
}  // namespace orrery::script
