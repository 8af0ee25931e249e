// Tests fuzzing an external client: its output is checked, and faults are injected at its own writes.
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/text.h"
#include "platform/files.h"
#include "tests/tools/cli/program.h"

namespace orrery {
namespace {

using testing::HasSubstr;

// A shell's program that speaks with the cluster by its gateway, and says what it pleases.
std::string program(const std::string& name, const std::string& lines) {
  const std::string file = scratch(name);
  EXPECT_TRUE(platform::write_file(file, lines));
  return text("fuzz --members 1 --save {} --client 'sh {}'", scratch(name + ".found"), file);
}

std::string echo_event(int process, const char* type, const char* what, const std::string& value) {
  return text(R"(echo '{{"process": {}, "type": "{}", "f": "{}", "value": {}}}')"
              "\n",
              process, type, what, value);
}

TEST(ClientFuzz, ANonLinearizableHistoryIsSavedWithItsRun) {
  const std::string lines =
      echo_event(1, "invoke", "write", "1") + echo_event(1, "ok", "write", "1") +
      echo_event(2, "invoke", "read", "null") + echo_event(2, "ok", "read", "2");

  const ProcessResult result = orrery(program("bad.sh", lines));

  EXPECT_EQ(result.status, 1) << result.err;
  EXPECT_THAT(result.out, HasSubstr("without a fault: not linearizable"));
  EXPECT_THAT(result.out, HasSubstr("process 2 reads 2"));
  EXPECT_EQ(orrery("check-history " + scratch("bad.sh.found") + "/client.history").status, 1);
  const std::string run = scratch("bad.sh.found") + "/client.orrery";
  EXPECT_EQ(orrery("replay " + run).status, 0);
  EXPECT_THAT(*platform::read_file(run),
              HasSubstr("The program's history is not linearizable: process 2 reads 2"));
}

TEST(ClientFuzz, AProgramWithoutOutputIsToldWhatIsExpected) {
  const ProcessResult result = orrery(program("silent.sh", "echo hello\n"));

  EXPECT_EQ(result.status, 2) << result.out;
  EXPECT_THAT(result.err, HasSubstr("not a history of client operations: expected lines like"));
}

// Appends to a key and repeats the write after an error, without looking whether the first attempt took effect.
constexpr const char* kBlindRetry = R"(
import base64, json, os, time, urllib.request
endpoints = os.environ["ETCDCTL_ENDPOINTS"].split(",")
def ask(member, method, **fields):
    body = json.dumps({name: base64.b64encode(one).decode() for name, one in fields.items()})
    return json.load(urllib.request.urlopen(f"http://{member}/v3/kv/{method}", body.encode(), 9))
def read(member):
    return b"".join(base64.b64decode(one["value"]) for one in ask(member, "range", key=b"k").get("kvs", []))
print('0 :invoke :append "x"')
for member in endpoints[:1] + endpoints[1:] * 9:
    try:
        ask(member, "put", key=b"k", value=read(member) + b"x")
        break
    except OSError:
        time.sleep(0.1)
print(f'0 :ok :append "x"\n0 :invoke :get nil\n0 :ok :get "{read(member).decode()}"')
)";

TEST(ClientFuzz, CatchesAClientWhoseBlindRetryAppliesAWriteTwice) {
  const std::string file = scratch("retry.py");
  ASSERT_TRUE(platform::write_file(file, kBlindRetry));

  const ProcessResult result =
      orrery(text("fuzz --save {} --client 'python3 {}'", scratch("retried"), file));

  EXPECT_EQ(result.status, 1) << result.out << result.err;
  EXPECT_THAT(result.out, HasSubstr("when n1.value(\"k\") == \"x\" crash n1 for 4s"));
  EXPECT_THAT(result.out, HasSubstr("reads \"xx\""));
}

}  // namespace
}  // namespace orrery
