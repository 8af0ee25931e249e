// Checks a lab's texts: that each is short, that each task has hints and named goals, and that the members and numbers
// in them cannot differ from what a student's variant shows.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "course/lab_progress.h"

namespace orrery::course {

// With these limits, a goal and its conditions fit into the lab panel without scrolling.
inline constexpr std::size_t kMaxPassageWords = 60;
inline constexpr std::size_t kMaxTaskWords = 30;
inline constexpr std::size_t kMaxGoalWords = 10;
inline constexpr std::size_t kMaxGoals = 4;

// What is wrong with the part's texts as they are written. Each finding begins with its place.
std::vector<std::string> text_findings(const Part& part,
                                       const std::vector<const script::Command*>& commands);

// What is untrue or unfilled in a text that the student sees in this state. Empty if nothing is.
std::string untrue_in(const std::string& shown, script::Interpreter& run);

// A word of the title that is in the question's right choice and in no other. Empty if there is none.
std::string answer_given_away(const std::string& title, const script::Ask& ask);

// The texts between backticks.
std::vector<std::string> code_spans(const std::string& text);

}  // namespace orrery::course
