// A program from outside on trial: what it prints is judged, and a fault comes at one of its own writes.
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/text.h"
#include "platform/files.h"
#include "tests/cli/program.h"

namespace orrery {
namespace {

using testing::HasSubstr;

// A shell's program that speaks with the cluster by its gateway, and says what it pleases.
std::string program(const std::string& name, const std::string& lines) {
  const std::string file = scratch(name);
  EXPECT_TRUE(platform::write_file(file, lines));
  return text("hunt --members 1 --save {} --client 'sh {}'", scratch(name + ".found"), file);
}

std::string told(int process, const char* type, const char* what, const std::string& value) {
  return text(R"(echo '{{"process": {}, "type": "{}", "f": "{}", "value": {}}}')"
              "\n",
              process, type, what, value);
}

TEST(ClientFuzz, AHistoryWithoutAnOrderIsKeptWithItsRun) {
  const std::string lines = told(1, "invoke", "write", "1") + told(1, "ok", "write", "1") +
                            told(2, "invoke", "read", "null") + told(2, "ok", "read", "2");

  const Ran ran = orrery(program("bad.sh", lines));

  EXPECT_EQ(ran.status, 1) << ran.err;
  EXPECT_THAT(ran.out, HasSubstr("without a fault: not linearizable"));
  EXPECT_THAT(ran.out, HasSubstr("process 2 reads 2"));
  EXPECT_EQ(orrery("check-history " + scratch("bad.sh.found") + "/client.history").status, 1);
  const std::string run = scratch("bad.sh.found") + "/client.orrery";
  EXPECT_EQ(orrery("replay " + run).status, 0);
  EXPECT_THAT(*platform::read_file(run),
              HasSubstr("The program's history is not linearizable: process 2 reads 2"));
}

TEST(ClientFuzz, AProgramThatSaysNothingIsToldWhatIsExpected) {
  const Ran ran = orrery(program("silent.sh", "echo hello\n"));

  EXPECT_EQ(ran.status, 2) << ran.out;
  EXPECT_THAT(ran.err, HasSubstr("not a history of client operations: expected lines like"));
}

}  // namespace
}  // namespace orrery
