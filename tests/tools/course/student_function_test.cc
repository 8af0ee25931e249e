// Tests runs whose members call a student's C++ function in its sandbox, and what the console shows of it.
#include "sim/student_function.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "course/function_grader/bridge/recording_wire.h"
#include "course/function_grader/bridge/runner.h"
#include "course/lab_progress.h"
#include "debugger/lines/line_trace.h"
#include "platform/files.h"
#include "platform/temp_directory.h"
#include "script/console/syntax/parser.h"
#include "session/file_session.h"
#include "source_dir.h"

namespace orrery::course {
namespace {

using testing::HasSubstr;
using testing::Not;

// What the line prints, or its error.
std::string typed_into(FileSession& session, const std::string& line) {
  const script::Outcome outcome =
      session.execute(script::parse_command_text("", line).value(), line, nullptr);
  return outcome.error ? outcome.error->detail : script::output_of(outcome);
}

class StudentsSurvivors : public testing::Test {
 protected:
  StudentsSurvivors() { session_.grant(with_compiler(Capabilities::all())); }

  static Capabilities with_compiler(Capabilities capabilities) {
    capabilities.build_function = function_grader::build_function;
    return capabilities;
  }

  std::string path(const std::string& name) const { return scratch_.folder() + "/" + name; }
  std::string run(const std::string& line) { return typed_into(session_, line); }

  std::string write_function(const std::string& body) const {
    const std::string source =
        "#include <cstdio>\n#include \"mvcc/key_index.h\"\nnamespace orrery::mvcc {\n"
        "void KeyIndex::survivors(std::int64_t at, std::vector<Revision>& kept) "
        "const {\n" +
        body + "\n}\n}\n";
    EXPECT_TRUE(platform::write_file(path("survivors.cc"), source));
    return source;
  }

  // Leaves a cluster of one member with the key a, whose only revision is 2, and b.
  void start_with(const std::string& body) {
    sim::WorldConfig config;
    config.function =
        function_grader::build_function(path("survivors.cc"), write_function(body)).value();
    session_.interpreter().adopt(sim::Timeline(config));
    for (const char* line : {"cluster 1", "until leader != none", "put a 1", "put b 2"}) run(line);
  }

  platform::TempDirectory scratch_;
  FileSession session_;
};

TEST_F(StudentsSurvivors, RunsInEveryReplayAndOnlyInItsOwnWorld) {
  start_with("std::printf(\"mine at %ld\\n\", at);");
  run("compact 3 --physical");
  const Digest digest = session_.interpreter().world().digest();
  const std::size_t end = session_.interpreter().timeline().position();
  const auto wrong = sim::wrong_calls(session_.interpreter().timeline(), end);
  ASSERT_EQ(wrong.size(), 1U);

  run(text("jump {}", wrong.front().step));
  const std::string source = run("source");
  EXPECT_THAT(source, HasSubstr("std::printf"));
  EXPECT_THAT(source, HasSubstr("kept is [], but should be [2]"));
  EXPECT_THAT(source, HasSubstr("mine at 3"));
  EXPECT_THAT(run("source KeyIndex::survivors"), Not(HasSubstr("ended_before(")));
  EXPECT_THAT(run("why violation"), HasSubstr("n1 calls your KeyIndex::survivors"));
  EXPECT_THAT(run("executions survivors.cc:5"), HasSubstr("ran 2 times"));
  run("jump 0");
  run(text("jump {}", end));
  EXPECT_EQ(session_.interpreter().world().digest(), digest);

  FileSession other;
  for (const char* line :
       {"cluster 1", "until leader != none", "put a 1", "put b 2", "compact 3 --physical"})
    typed_into(other, line);
  EXPECT_EQ(typed_into(other, "get a"), "a\n1\n");
  EXPECT_NE(other.interpreter().world().member_digest(1),
            session_.interpreter().world().member_digest(1));

  run("save " + path("run.orrery"));
  write_function("not C++");
  EXPECT_THAT(run("rerun"), HasSubstr("survivors.cc:5:"));
  EXPECT_THAT(typed_into(other, "open " + path("run.orrery")), Not(testing::IsEmpty()));
  EXPECT_EQ(other.interpreter().world().config().function, nullptr);
  other.grant(with_compiler(Capabilities::of_user()));
  EXPECT_THAT(typed_into(other, "open " + path("run.orrery")), HasSubstr("was not started"));
  other.grant(with_compiler(Capabilities::all()));
  typed_into(other, "open " + path("run.orrery"));
  EXPECT_EQ(other.interpreter().world().digest(), digest) << "the run has the source that it ran";
}

TEST_F(StudentsSurvivors, ACallThatDoesNotReturnStopsItsMemberWithAMessage) {
  start_with(
      "if (at == 2) kept.push_back(*static_cast<Revision* volatile>(nullptr));\n"
      "for (volatile bool forever = true; forever;) {}");

  run("mark before");
  run("compact 2 --physical");
  EXPECT_THAT(run("why violation"), HasSubstr("which crashed (signal"));
  run("previous-execution survivors.cc:4");
  EXPECT_THAT(run("source"), HasSubstr(">   5 |if (at == 2)"));
  run("jump before");
  run("compact 3 --physical");
  EXPECT_THAT(run("why violation"), HasSubstr("look for an endless loop"));
  run("previous-execution survivors.cc:4");
  EXPECT_THAT(run("source"), HasSubstr(">   6 |for (volatile"));
}

TEST_F(StudentsSurvivors, HasLinesValuesAndBreakpoints) {
  const std::string body =
      "long sum = 0;\n"
      "for (int i = 1; i <= 3; ++i) {\n"
      "\tif (i == 2)\r\n"
      "    continue;\n"
      "  sum += i * at;\n"
      "}\n"
      "// no statement\n"
      "if (sum < 0) kept.clear();";
  start_with(body);
  run("compact 3 --physical");

  const std::size_t end = session_.interpreter().timeline().position();
  run("previous-execution survivors.cc:12 true");
  EXPECT_EQ(session_.interpreter().timeline().position(), end);
  run("previous-execution survivors.cc:7 true");
  EXPECT_LT(session_.interpreter().timeline().position(), end);
  EXPECT_THAT(run("source"), HasSubstr("[round 1 of 3]  [i = 1]"));
  EXPECT_THAT(run("source survivors.cc:12"), HasSubstr("sum = 12"));
  EXPECT_THAT(run("executions survivors.cc:7"), HasSubstr("ran 6 times"));
  EXPECT_THAT(run("executions survivors.cc:11"), HasSubstr("survivors.cc:4 ran"));
  EXPECT_THAT(run("break survivors.cc:9 true"), HasSubstr("does not test a condition"));

  run("break survivors.cc:7 false");
  write_function("\n\n" + body);
  run("rerun");
  ASSERT_EQ(session_.interpreter().breakpoints().size(), 1U);
  EXPECT_EQ(to_text(session_.interpreter().breakpoints().front().trigger),
            "survivors.cc:9 is false");
}

TEST_F(StudentsSurvivors, RunsWithoutLinesIfItDoesNotCompileWithProbes) {
  start_with("const int orrery_frame0 = 7;\nstd::printf(\"mine %d\", orrery_frame0);");
  run("compact 3 --physical");

  run("previous-execution survivors.cc:6");

  EXPECT_THAT(run("source"), HasSubstr("mine 7"));
  EXPECT_THAT(run("source"), HasSubstr("cannot be stepped through, because your file does not"));
}

TEST_F(StudentsSurvivors, AValueIsCurrentOrUnknown) {
  start_with(
      "std::vector<long> all(2);\n"
      "long& last = all[1];\n"
      "std::fill(all.begin(), all.end(), 7);\n"
      "all.pop_back();");
  run("compact 3 --physical");
  run("previous-execution survivors.cc:7");

  EXPECT_THAT(run("source survivors.cc:7"), HasSubstr("last = 7 (was 0)"));
  EXPECT_THAT(run("source survivors.cc:8"), HasSubstr("last = unknown (earlier 7)"));
}

TEST_F(StudentsSurvivors, CanNeitherReadNorWriteTheUsersFiles) {
  ASSERT_TRUE(platform::write_file(path("notes"), "mine"));
  start_with(
      text("std::printf(\"read %d, wrote %d\", std::fopen(\"{}\", \"r\") != nullptr, "
           "std::fopen(\"{}\", \"w\") != nullptr);",
           path("notes"), path("new")));

  run("compact 3 --physical");
  run("previous-execution survivors.cc:4");

  EXPECT_THAT(run("source"), HasSubstr("read 0, wrote 0"));
  EXPECT_FALSE(platform::file_exists(path("new")));
}

class RecordingFromTheSandbox : public testing::Test {
 protected:
  using Kind = probes::ProbeEvent::Kind;
  using Shape = probes::ValueCopy::Shape;

  static std::optional<probes::Recording> read(const std::string& line) {
    auto reply = function_grader::bridge::read_recording_line(line, "vote.cc", 9);
    return reply ? std::optional(std::move(reply->recording)) : std::nullopt;
  }
  std::string line() const { return function_grader::bridge::recording_line("", sent_); }

  // The outer call is still open, as after a crash.
  probes::Recording sent_{
      .calls = {{"vote.cc", "f\x1b[2J", 1}, {"core/cluster/raft/replication.cc", "g", 20}},
      .events = {{Kind::Enter, 0, 1},
                 {Kind::Local, 0, 0},
                 {Kind::Round, 0, 2},
                 {Kind::Enter, 1, 20},
                 {Kind::Leave, 1, 0}},
      .values = {{Shape::Struct, 2, "a"}, {Shape::Signed, 1, "b", "", nullptr, -5}}};
};

TEST_F(RecordingFromTheSandbox, GetsPrintableNamesAndAnEndForEachCall) {
  const probes::Recording received = read(line()).value();
  EXPECT_STREQ(received.calls[0].name, "f [2J");
  EXPECT_EQ(received.calls[1].caller, 0U);
  EXPECT_EQ(received.value_of(received.events[1]).back().number, -5);
  EXPECT_EQ(received.events.size(), sent_.events.size() + 1);
}

TEST_F(RecordingFromTheSandbox, IsRefusedIfAPartIsOutOfPlace) {
  ASSERT_TRUE(read(line()));
  const probes::Recording good = sent_;
  const auto expect_refusal = [&](const char* what) {
    EXPECT_FALSE(read(line())) << what;
    sent_ = good;
  };
  sent_.events[2].detail = 10;
  expect_refusal("a line after the file's end");
  sent_.events.front().kind = Kind::Statement;
  expect_refusal("a line outside any call");
  sent_.calls[1].file = "other.cc";
  expect_refusal("an unknown file");
  sent_.calls[0].file = sent_.calls[1].file;
  expect_refusal("an outermost call that is not the student's");
  sent_.values[1].extent = 2;
  expect_refusal("a part that is larger than its value");
  sent_.events.resize(100'000, {Kind::Statement, 0, 2});
  expect_refusal("too many events");
}

TEST_F(RecordingFromTheSandbox, IsRefusedOrUsableWithAnyWordChanged) {
  const std::string good = line();
  std::size_t usable = 0;
  for (std::size_t at = 0; at < good.size(); at = good.find(' ', at) + 1) {
    for (const char* word : {"", "0", "1", "2", "4", "6", "10", "11", "255", "-1", "b"}) {
      auto received = read(std::string(good).replace(at, good.find(' ', at) - at, word));
      if (!received) continue;
      ++usable;
      const debugger::LineTrace trace({.recording = *std::move(received)}, nullptr);
      for (const debugger::TracedCall& call : trace.calls()) EXPECT_FALSE(call.stops.empty());
      for (const probes::ProbeEvent& event : trace.recording().events) {
        if (!event.has_value()) continue;
        EXPECT_LE(event.detail + trace.recording().value_of(event).size(),
                  trace.recording().values.size());
      }
    }
  }
  EXPECT_GT(usable, 0U);
}

TEST(LabWithAnExercise, ShowsTheStarterCodeInPlaceOfTheSolution) {
  const auto shown = [](const char* lab, const char* line) {
    LabProgress progress = LabProgress::open(std::string(ORRERY_SOURCE_DIR "/labs/") + lab).value();
    EXPECT_TRUE(progress.approach(0));
    return typed_into(progress.session(), line);
  };
  for (const char* line : {"source catch_up.cc", "source catch_up.cc:8", "source send_one"}) {
    EXPECT_THAT(shown("09-watcher-groups", line), HasSubstr("This placeholder"));
  }
  EXPECT_THAT(shown("09-watcher-groups", "source calls/wait_applied.cc"),
              Not(HasSubstr("This placeholder")));
  EXPECT_THAT(shown("03-voting", "source Log::is_up_to_date"), HasSubstr("// Your code."));
  EXPECT_THAT(shown("17-lost-delete", "source add_row"),
              Not(HasSubstr("index.restore_tombstone(row")));
  EXPECT_THAT(shown("03-voting", "source add_row"), HasSubstr("index.restore_tombstone(row"));
}

}  // namespace
}  // namespace orrery::course
