// Tests text formatting, checksums, errors, assertions and guards in core/base.
#include <array>
#include <string>
#include <string_view>
#include <vector>

#include <gtest/gtest.h>

#include "base/assert.h"
#include "base/blob.h"
#include "base/condition_trace.h"
#include "base/hashes/crc32c.h"
#include "base/json.h"
#include "base/json_string.h"
#include "base/overloaded.h"
#include "base/result.h"
#include "base/strings/excerpt.h"
#include "base/strings/markup.h"
#include "base/strings/plural.h"
#include "base/text.h"

namespace orrery {
namespace {

TEST(ParseJson, RejectsMoreThan256LevelsButIgnoresBracketsInStrings) {
  const auto nested = [](std::size_t depth) {
    return std::string(depth, '[') + std::string(depth, ']');
  };
  EXPECT_TRUE(parse_json(nested(256)).is_array());
  EXPECT_TRUE(parse_json(nested(257)).is_discarded());
  EXPECT_TRUE(parse_json(R"(["\\",)" + nested(256) + "]").is_discarded());
  EXPECT_TRUE(parse_json(R"(["\")" + nested(1000) + "\"]").is_array());
  EXPECT_TRUE(parse_json("[" + nested(255) + "," + nested(255) + "]").is_array());
}

TEST(Text, AnExcerptIsShortHoweverLongTheTextIs) {
  EXPECT_EQ(excerpt("a \"b\""), R"("a \"b\"")");
  EXPECT_EQ(excerpt(std::string(80, 'a')), quoted(std::string(80, 'a')));
  EXPECT_EQ(excerpt(std::string(1'000'000, 'a')), quoted(std::string(80, 'a')) + "...");
  // What is invisible takes four characters.
  EXPECT_EQ(excerpt(std::string(1'000'000, '\0')), quoted(std::string(20, '\0')) + "...");
  std::string keys;
  for (int i = 0; i < 81; ++i) keys += "钥";
  EXPECT_EQ(excerpt(keys), quoted(keys.substr(0, keys.size() - 3)) + "...");
}

TEST(Text, QuotesAsGoDoes) {
  struct Row {
    std::string_view bytes;
    std::string_view quoted;
  };
  const std::array rows{
      Row{"", R"("")"},
      Row{"hello world", R"("hello world")"},
      Row{"say \"hi\" \\", R"("say \"hi\" \\")"},
      Row{"\a\b\f\n\r\t\v", R"("\a\b\f\n\r\t\v")"},
      Row{std::string_view("\0\x01\x7f", 3), R"("\x00\x01\x7f")"},
      Row{"钥匙 ключ é 🔑", R"("钥匙 ключ é 🔑")"},
      Row{"\xff\xfe", R"("\xff\xfe")"},
      Row{"a\xe9\x92", R"("a\xe9\x92")"},                // a character cut short
      Row{"\xc0\x80", R"("\xc0\x80")"},                  // longer than need be
      Row{"\xed\xa0\x80", R"("\xed\xa0\x80")"},          // half a surrogate pair
      Row{"\xf5\x80\x80\x80", R"("\xf5\x80\x80\x80")"},  // beyond Unicode
      Row{"\xe2\x80\x8b", R"("\u200b")"},                // zero width space
      Row{"\xc2\x85", R"("\u0085")"},
      Row{"\xf3\xa0\x80\x81", R"("\U000e0001")"},
  };
  for (const Row& row : rows) EXPECT_EQ(quoted(row.bytes), row.quoted);
}

TEST(Text, JsonStringsUseMinimalOrGoStyleEscapesAndInvalidUtf8IsReplaced) {
  const std::string text = "a\"b\\c\n\x01<\xe2\x80\xa8é";

  EXPECT_EQ(json_string(text), "\"a\\\"b\\\\c\\u000a\\u0001<\xe2\x80\xa8é\"");
  EXPECT_EQ(json_string(text, JsonEscapes::Go), R"("a\"b\\c\n\u0001\u003c\u2028é")");
  EXPECT_EQ(json_list({"a", "b"}), R"(["a","b"])");
  EXPECT_EQ(valid_utf8("a\xff"
                       "é\xe9"),
            "a\xef\xbf\xbdé\xef\xbf\xbd");
}

TEST(Text, Base64MatchesRfc4648) {
  EXPECT_EQ(base64(""), "");
  EXPECT_EQ(base64("f"), "Zg==");
  EXPECT_EQ(base64("fo"), "Zm8=");
  EXPECT_EQ(base64("foo"), "Zm9v");
  EXPECT_EQ(base64("foob"), "Zm9vYg==");
  EXPECT_EQ(base64("fooba"), "Zm9vYmE=");
  EXPECT_EQ(base64("foobar"), "Zm9vYmFy");
  EXPECT_EQ(base64("\xff\xef\xbe"), "/+++");
}

TEST(Text, HexWritesTwoDigitsPerByte) {
  EXPECT_EQ(hex(""), "");
  EXPECT_EQ(hex(std::string_view("\x00\x0f\xff", 3)), "000fff");
}

TEST(Crc32c, MatchesThePublishedTestVectors) {
  EXPECT_EQ(crc32c(0, "123456789"), 0xe3069283U);
  EXPECT_EQ(crc32c(0, std::string(32, '\0')), 0x8a9136aaU);
  EXPECT_EQ(crc32c(0, std::string(32, '\xff')), 0x62a8ab43U);
  EXPECT_EQ(crc32c(0, ""), 0U);
}

TEST(Crc32c, HardwareAndTableBasedImplementationsAgree) {
  Bytes bytes;
  for (int i = 0; i < 100; ++i) {
    EXPECT_EQ(crc32c_by_tables(77, bytes), crc32c(77, bytes)) << i;
    bytes.push_back(static_cast<char>(i * 37));
  }
}

TEST(Crc32c, CanBeComputedIncrementally) {
  const std::string bytes = "some bytes that are fed in two parts of every length";
  for (std::size_t cut = 0; cut <= bytes.size(); ++cut) {
    EXPECT_EQ(crc32c(crc32c(0, bytes.substr(0, cut)), bytes.substr(cut)), crc32c(0, bytes));
  }
}

TEST(Result, CarriesEtcdsErrorMessageAndCode) {
  const Result<int> failed = fail(Errc::Compacted);
  ASSERT_FALSE(failed);
  EXPECT_EQ(failed.error().detail, "etcdserver: mvcc: required revision has been compacted");
  EXPECT_EQ(grpc_code(failed.error().code), 11);

  const Result<int> own = fail(Errc::Syntax, "line 3: expected a number");
  EXPECT_EQ(own.error().detail, "line 3: expected a number");
  EXPECT_EQ(wire_text(Errc::Syntax), "");
  EXPECT_EQ(grpc_code(Errc::Syntax), 2);

  const Result<std::string> passed_on = fail(own.error());
  EXPECT_EQ(passed_on.error(), own.error());
}

TEST(Result, EveryEtcdErrorHasItsMessage) {
  for (int code = static_cast<int>(Errc::EmptyKey); code <= static_cast<int>(Errc::Canceled);
       ++code) {
    EXPECT_NE(wire_text(static_cast<Errc>(code)), "") << "error " << code;
  }
}

TEST(Check, AFailureNamesTheInvariantAndTheSourceLine) {
  EXPECT_NO_THROW(check(true, "all is well"));
  try {
    check(1 + 1 == 3, "one and one make three");
    FAIL() << "no violation";
  } catch (const ContractViolation& violation) {
    EXPECT_NE(std::string(violation.what()).find("one and one make three"), std::string::npos);
    EXPECT_NE(std::string(violation.where().file_name()).find("words_test.cc"), std::string::npos);
    EXPECT_GT(violation.where().line(), 0U);
  }
}

TEST(ConditionTrace, TheInnermostOneGetsTheRecords) {
  std::vector<GuardRecord> records;
  SafetyRuleSet omitted;
  omitted.set(SafetyRule{}, true);
  const RuleScope rules(omitted);
  {
    const ConditionTrace trace(&records);
    EXPECT_FALSE(follows(SafetyRule{}));
    const ConditionTrace untraced(nullptr);
    EXPECT_FALSE(follows(SafetyRule{}));
  }
  EXPECT_FALSE(follows(SafetyRule{}));
  ASSERT_EQ(records.size(), 1U);
  EXPECT_TRUE(records[0].ignored);
  EXPECT_NE(records[0].file.find("words_test.cc"), std::string::npos);
}

TEST(RuleScope, AConditionCountsAsMetOnlyWhileItsRuleIsOff) {
  SafetyRuleSet omitted;
  omitted.set(SafetyRule{}, true);
  {
    const RuleScope rules(omitted);
    EXPECT_TRUE(by_rule(SafetyRule{}, false));
    EXPECT_FALSE(by_rule(SafetyRule{1}, false));
  }
  EXPECT_FALSE(by_rule(SafetyRule{}, false));
  EXPECT_TRUE(by_rule(SafetyRule{}, true));
}

TEST(ConditionTrace, ARecordReadsAsItsOutcomeSentenceAndOperands) {
  const GuardRecord record{
      "the log is up to date", false, {{"m.term", 2}, {"term", 3}}, "core/a.cc", "f", 7};
  EXPECT_EQ(to_text(record), "no: the log is up to date (m.term 2, term 3)  [core/a.cc:7]");
}

TEST(Plural, OnlyACountOfOneIsSingular) {
  EXPECT_EQ(count_text(0, "key"), "0 keys");
  EXPECT_EQ(count_text(1, "key"), "1 key");
  EXPECT_EQ(count_text(2, "entry", "entries"), "2 entries");
  EXPECT_EQ(plural(2, "vote"), "votes");
  EXPECT_EQ(plural(1, "has", "have"), "has");
}

TEST(Markup, HtmlKeepsEveryByte) {
  EXPECT_EQ(html_text("<\"\u00e9\">&\xff"), "&lt;&quot;\u00e9&quot;&gt;&amp;&#xff;");
  std::string all = "&lt;&#x00;";
  for (int byte = 0; byte < 256; ++byte) all += static_cast<char>(byte);
  EXPECT_EQ(from_html_text(html_text(all)), all);
}

TEST(Markup, XmlAndSvgReplaceWhatXmlCannotRepresent) {
  const std::string_view bytes = "<\"&\n\x01\xff\xef\xbf\xbf";
  EXPECT_EQ(xml_text(bytes), "&lt;&quot;&amp;\n\ufffd\ufffd\ufffd");
  EXPECT_EQ(svg_text(bytes), "&lt;\"&amp;  \ufffd\ufffd");
}

TEST(Overloaded, CallsTheLambdaThatMatchesTheArgumentType) {
  const Overloaded name{[](int) { return "number"; }, [](std::string_view) { return "word"; }};
  EXPECT_STREQ(name(1), "number");
  EXPECT_STREQ(name("x"), "word");
}

}  // namespace
}  // namespace orrery
