// Summarizes the events that an external node received and its replies, for the narration and the views.
#pragma once

#include <string>
#include <string_view>

namespace orrery::external_node {

struct EventSummary {
  std::string on;    // "start", "message", "timer", "ask"
  std::string who;   // the sender; of an `ask` its id
  std::string what;  // the message's type, the timer's name, "put a"
};

EventSummary told_event(std::string_view event);
// The type of the first message in an answer; empty = it sends none.
std::string first_message(std::string_view answer);
// "sends vote to n1, saves term": all that others notice; "nothing".
std::string answer_words(std::string_view answer);

}  // namespace orrery::external_node
