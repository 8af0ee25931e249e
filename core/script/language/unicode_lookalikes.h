// Lookalikes: a command line as a web page, a word processor or a PDF shows it, as a keyboard has it.
//   used by: shell.cc, script.cc      uses: command_table.h
//   ideas:   what looks like a blank, a quote or a flag's dashes is one: “x” is "x", —prefix is --prefix. Inside
//            quotes, and inside a word that is a value, nothing changes.
#pragma once

#include <string>
#include <string_view>

namespace orrery::lang {

struct Looks {
  std::string text;
  std::string hidden;  // a word that still has characters which nobody sees; empty = none
};

Looks as_it_looks(std::string_view line);
// "——", which was "----".
bool has_joined_dashes(std::string_view line);

}  // namespace orrery::lang
