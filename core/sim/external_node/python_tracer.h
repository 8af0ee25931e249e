// Provides the text of python_tracer.py, which adds a trace to the replies of any Python node program.
//   in: python_tracer.cc, which CMakeLists.txt generates
#pragma once

#include <string_view>

namespace orrery::external_node {

// Run it as `python3 -c TEXT node.py ARGS`.
std::string_view python_tracer();

}  // namespace orrery::external_node
