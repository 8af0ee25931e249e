// Tests that a record with words that the language no longer has stays intact, unless it was edited.
#include <string>

#include <gtest/gtest.h>

#include "base/digest.h"
#include "base/text.h"
#include "course/lab_record_format.h"
#include "course/record_integrity.h"

namespace orrery::course {
namespace {

// As release 0.4.5 computed it, for the first part of the default variant.
std::string checksum_as_typed() {
  std::string out;
  for (const char* line : {"printn1.consistent", "putaquirks", "restartn1--quirk=none"})
    out = text("{:016x}", digest_bytes(text("{}|0||{}", out, line)));
  return out;
}

std::string script_with(const std::string& value) {
  return text(
      "# Lab: a\n\n# Part 1\n# Worlds:\n# Release: 0.4.5\n# Checksum: {}\n"
      "print n1.consistent\nput a {}\nrestart n1 --quirk=none\n",
      checksum_as_typed(), value);
}

std::string json_with(const std::string& value) {
  return text(R"({{"a 1 worlds": "", "a 1 release": "0.4.5", "a 1 checksum": "{}", "a 1 lines": )"
              R"("print n1.consistent\nput a {}\nrestart n1 --quirk=none\n"}})",
              checksum_as_typed(), value);
}

Integrity integrity_in(const std::string& bytes) {
  return integrity_of(0, read_record("record", bytes).value().labs.at("a").at(0).attempts.at(0));
}

TEST(RecordSpelling, OldWordsAreConvertedAndTheAttemptStaysIntactWhenItIsSavedAgain) {
  for (const std::string& stored : {script_with("quirks"), json_with("quirks")}) {
    EXPECT_EQ(integrity_in(stored), Integrity::Intact) << stored;

    const RecordText record = read_record("record", stored).value();
    const std::string saved = to_script("a", "", record.labs.at("a"));
    EXPECT_TRUE(saved.ends_with("print n1.consistent_index\nput a quirks\nrestart n1 --bug=none\n"))
        << saved;
    EXPECT_EQ(integrity_in(saved), Integrity::Intact);
    EXPECT_EQ(integrity_in(to_json(record)), Integrity::Intact);
  }
}

TEST(RecordSpelling, ARecordThatRelease045WroteKeepsItsChecksumAndItsEnd) {
  const std::string stored =
      "# Lab: a\n\n# Part 1\n# Worlds: \n# Release: 0.4.5\n# Edition: 3\n"
      "# End: 220 cd98a324 d94a9ef7\n# Checksum: 6c11c39f1d6eb66a\n"
      "answer 1) revision `2`\nanswer 1) revision `2`\nprint n1.consistent\nclaims\n"
      "put n1.consistent quirks\nput hello world1\nprint n1.consistent\n";
  const Attempt attempt = read_record("record", stored).value().labs.at("a").at(0).attempts.at(0);

  EXPECT_EQ(integrity_of(0, attempt), Integrity::Intact);
  EXPECT_TRUE(attempt.has_its_lines());
  EXPECT_TRUE(attempt.led_to("220 cd98a324"));
}

TEST(RecordSpelling, ConvertingDoesNotHideAnEdit) {
  EXPECT_EQ(integrity_in(script_with("other")), Integrity::Edited);
  EXPECT_EQ(integrity_in(json_with("other")), Integrity::Edited);
}

}  // namespace
}  // namespace orrery::course
