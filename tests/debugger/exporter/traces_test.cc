// Tests exporting a run for other tools: its events, its messages and their drawing order.
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "exporter/formats.h"
#include "narration/key_and_entry_format.h"
#include "script/requests/client_submission.h"

namespace orrery::exporter {
namespace {

// A leader is elected, and a key written.
sim::Timeline written() {
  sim::Timeline out;
  const auto walk = [&](std::size_t steps) {
    for (std::size_t i = 0; i < steps; ++i) EXPECT_TRUE(out.perform(*out.world().next()));
  };
  walk(150);
  EXPECT_TRUE(out.perform(*script::parse_any_action("c1 put hello world2", out.world())));
  walk(150);
  return out;
}

std::size_t place_of(const std::string& text, const std::string& needle) {
  const std::size_t at = text.find(needle);
  EXPECT_NE(at, std::string::npos) << needle << "\nin\n" << text;
  return at;
}

TEST(RunTrace, RecordsTheSendingAndArrivalStepOfEachDeliveredMessage) {
  const RunTrace trace = trace_of(written());

  ASSERT_EQ(trace.steps.size(), 301U);
  std::size_t delivered = 0;
  for (const TracedStep& step : trace.steps) {
    if (step.delivered < 0) continue;
    const TracedMessage& message = trace.messages[static_cast<std::size_t>(step.delivered)];
    EXPECT_EQ(message.arrived, step.position);
    ASSERT_TRUE(message.sent > 0 && message.sent < message.arrived) << message.label;
    const TracedStep& sender = trace.steps[message.sent - 1];
    EXPECT_EQ(server::to_text(sender.at), server::to_text(message.id.from)) << sender.action;
    ++delivered;
  }
  EXPECT_GT(delivered, 10U);
}

TEST(RunTrace, StopsWhenTheCallerCancels) {
  const sim::Timeline timeline = written();
  const ProgressCallback progress_callback{
      .go_on = [](std::uint64_t done, std::uint64_t) { return done <= 7; }};
  EXPECT_EQ(trace_of(timeline, progress_callback).steps.size(), 7U);
}

// Who hears of something knows all that its sender knew.
TEST(Shiviz, AReceiversVectorClockIncludesTheSendersEntry) {
  const std::string log = to_shiviz(trace_of(written()), {});
  place_of(log, "\nn2 {\"n1\":");
}

TEST(Mermaid, TheSequenceDiagramListsMessagesInTheOrderOfTheRun) {
  const std::string diagram = to_mermaid(trace_of(written()), {});
  EXPECT_TRUE(diagram.starts_with("sequenceDiagram\n  participant c1\n  participant n1\n"))
      << diagram;
  EXPECT_LT(place_of(diagram, "n1->>"), place_of(diagram, "c1->>"));
}

TEST(Svg, DrawsNarratedStepsInsideThePicture) {
  sim::Timeline timeline = written();
  const auto crash = script::parse_any_action("crash n2 keep none", timeline.world());
  ASSERT_TRUE(crash && timeline.perform(*crash));
  const std::string picture = to_svg(trace_of(timeline), {});
  const auto number_behind = [&](std::size_t at) {
    return std::stoul(picture.substr(picture.find('"', at) + 1));
  };

  place_of(picture, "<title>step 302: n2 crashes.");
  EXPECT_LT(number_behind(picture.rfind("cx=")), number_behind(place_of(picture, "width=")));
}

TEST(ExportDescriptions, AKeyRangeIsDescribedAsAKeyAPrefixAnIntervalOrOpenEnded) {
  const BytesView zero("\0", 1);
  EXPECT_EQ(narration::describe_range("a", ""), "a");
  EXPECT_EQ(narration::describe_range("a", "b"), "a*");
  EXPECT_EQ(narration::describe_range("a", "c"), "a to c");
  EXPECT_EQ(narration::describe_range("a", zero), "a and on");
  EXPECT_EQ(narration::describe_range(zero, zero), "all keys");
}

TEST(ExportDescriptions, ListingAlarmsIsNotAWrite) {
  const auto asks = [](rpc::AlarmAction action) {
    rpc::AlarmRequest request;
    request.action = action;
    return narration::is_write(rpc::MaintenanceRequest(request));
  };
  EXPECT_FALSE(asks(rpc::AlarmAction::Get));
  EXPECT_TRUE(asks(rpc::AlarmAction::Activate));
  EXPECT_TRUE(asks(rpc::AlarmAction::Deactivate));
}

}  // namespace
}  // namespace orrery::exporter
