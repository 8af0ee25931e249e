// TracedRun plays console lines on a cluster that n1 leads, and traces the requests that they make.
#pragma once

#include <string>
#include <string_view>

#include <gmock/gmock.h>

#include "base/text.h"
#include "tests/debugger/script/console/console_fixture.h"
#include "trace/event_index.h"
#include "trace/request_trace.h"

namespace orrery::trace::testing {

using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;

// alice may read /config/ and /jobs/, and write /jobs/.
inline constexpr std::string_view kUsers = R"(user add root:pw
user grant-role root root
user add alice:pw
role add reader
role grant-permission reader read /config/ --prefix
role add worker
role grant-permission worker readwrite /jobs/ --prefix
user grant-role alice reader
user grant-role alice worker
auth enable
settle
)";

class TracedRun {
 public:
  explicit TracedRun(std::string_view cluster = "3") {
    console_.run(
        text("cluster {} --seed 1\nsettle election\nmove-leader n1\nsettle election", cluster));
  }

  // Returns what the lines print. A request may fail, and then its error is part of that.
  std::string play(std::string_view lines) {
    std::string out;
    for (const script::SourceLine& line : script::lines_of("t.crank", lines)) {
      if (line.text.empty()) continue;
      const script::Outcome outcome = console_.execute(line.text);
      out += script::output_of(outcome) + (outcome.error ? outcome.error->detail + "\n" : "");
    }
    return out;
  }

  // Sends a request as a real client of `orrery serve` does, and runs for a second.
  void send_externally(const client::ExternalClientCommand& command) {
    sim::Timeline run = timeline();
    ASSERT_TRUE(run.perform(sim::Submit{.client = 9, .command = command}));
    console_.interpreter.adopt(std::move(run));
    play("run 1s");
  }

  void adopt(sim::Timeline run) { console_.interpreter.adopt(std::move(run)); }
  const script::Interpreter& interpreter() const { return console_.interpreter; }
  const sim::Timeline& timeline() const { return console_.interpreter.timeline(); }
  const sim::World& world() const { return timeline().world(); }

  // The branch is indexed anew, so references to an earlier index end here.
  const EventIndex& index() {
    index_ = {};
    index_.follow(timeline());
    return index_;
  }

  // The trace, at the cursor, of the last request whose text begins so.
  RequestTrace trace(std::string_view start) {
    const std::vector<TracedRequest>& all = index().requests().all();
    for (auto one = all.rbegin(); one != all.rend(); ++one) {
      if (one->text.starts_with(start))
        return trace_request(*one, timeline(), timeline().position());
    }
    ADD_FAILURE() << "no request begins with " << start;
    return {};
  }

 private:
  script::TestConsole console_;
  EventIndex index_;
};

// "n1: WAL fsync", with the state unless the span is done.
inline std::vector<std::string> span_texts(const RequestTrace& trace) {
  constexpr std::array kStates{"", " (open)", " (failed)", " (not reached)"};
  std::vector<std::string> out;
  out.reserve(trace.spans.size());
  for (const Span& one : trace.spans) {
    out.push_back(
        text("{}: {}{}", one.place, one.label, kStates.at(static_cast<std::size_t>(one.state))));
  }
  return out;
}

}  // namespace orrery::trace::testing
