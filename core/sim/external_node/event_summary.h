// Summarizes the events that an external node received and its replies, for the narration and the views.
#pragma once

#include <string>
#include <string_view>

namespace orrery::external_node {

struct EventSummary {
  std::string on;      // "start", "message", "timer", "ask"
  std::string source;  // the sender, or the request's ID for an "ask"
  std::string what;    // the message type, the timer's name, or a request such as "put a"
};

EventSummary summarize_event(std::string_view event);
// The type of the first message that a reply sends, or empty if it sends none.
std::string first_message(std::string_view answer);
// Summarizes a reply's effects, as in "sends vote to n1, saves term". Returns "nothing" if there are none to report.
std::string describe_answer(std::string_view answer);

}  // namespace orrery::external_node
