// Finds the cause of a crash in what a program wrote to standard error. Python prints the cause last, but Go, Java,
// Rust and Node.js print it before a stack trace of any length.
#pragma once

#include <string>
#include <string_view>

namespace orrery::external_node {

// For example "KeyError: 'term' (node.py:41)". Output in an unknown format gives its last line.
std::string crash_cause(std::string_view standard_error);

}  // namespace orrery::external_node
