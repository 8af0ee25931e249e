// Command is one parsed line of the command language (docs/reference/language.md). Typed input, buttons and scripts all
// produce commands. A command is a row of the command table plus arguments, and the row's handler executes it. Only
// Cluster, Say and Ask have their own structs, because other code reads them too. See command_table.h and parser.h
// next.
//   invariant: to_text(command) parses back to an equal command, so every user action can be echoed.
//   in: command_text.cc
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/containers/tagged_union.h"
#include "script/language/arguments.h"
#include "script/language/text/scanner.h"
#include "script/language/text/source_location.h"
#include "server/startup/server_flags.h"

namespace orrery::script {

struct CommandRow;

struct PlainCommand {
  const CommandRow* row = nullptr;  // points into command_table(); null only before parsing
  Arguments arguments;

  // Compares the commands' meaning.
  friend bool operator==(const PlainCommand& a, const PlainCommand& b);
};

// What a line says about --exact. Its absence has had two meanings (syntax/earlier_meaning.h).
enum class ExactFlag : std::uint8_t { Absent, On, Off };

// The `cluster` command, which starts a new world.
struct Cluster {
  std::uint32_t members = 3;
  std::uint64_t seed = 1;
  std::string version;  // "v3.6.4" or "v3.6"; empty = the default
  std::string preset;   // "v3.4.23", "mixed-3.2-3.3": a release with its bugs; empty = none
  std::string bugs;     // comma-separated names; empty = none
  ExactFlag exact = ExactFlag::Absent;

  server::ServerFlags flags = {};
  std::string program = {};  // command that starts an external node; empty = the built-in etcd
  std::string without = {};  // the omitted safety rules, as typed

  friend bool operator==(const Cluster&, const Cluster&) = default;
};

struct Say {
  std::string text;

  friend bool operator==(const Say&, const Say&) = default;
};

// A prediction question, asked before the simulation shows the answer. `+` marks the correct choice. With `*` or `?`
// instead, the `reveal` command computes the answer from the world.
struct Ask {
  std::string question;
  std::vector<std::string> choices;
  std::uint32_t right = 1;  // the right choice, from 1; 0 = not revealed yet
  std::string explanation;
  // For `*`: one condition per choice. The choice whose condition holds at `reveal` is correct.
  std::vector<Expression> conditions = {};
  Expression query = {};     // for `?`: its value at `reveal` is the answer; there are no choices
  std::string found = {};    // the revealed answer; a list is separated by spaces
  std::uint32_t points = 1;  // the points for a correct answer; each mistake in a list costs one
  // `~`: the question as it was first published, then its choices in the order of `choices`; empty = never reworded.
  // Records store the text of the chosen answer, and the question's text seeds the order of the choices.
  std::vector<std::string> original = {};

  const std::string& shuffle_key() const { return original.empty() ? question : original.front(); }
  // The choice with this text in either wording, from 1; 0 = none.
  std::uint32_t choice_with(std::string_view text) const {
    for (std::uint32_t i = 1; i <= choices.size(); ++i) {
      if (choices[i - 1] == text || (i < original.size() && original[i] == text)) return i;
    }
    return 0;
  }
  // Both indexes count from 0.
  void swap_choices(std::size_t a, std::size_t b) {
    choices[a].swap(choices[b]);
    if (!conditions.empty()) std::swap(conditions[a], conditions[b]);
    if (!original.empty()) original[a + 1].swap(original[b + 1]);
  }

  bool is_revealed() const { return query.empty() ? right != 0 : !found.empty(); }

  friend bool operator==(const Ask&, const Ask&) = default;
};

// Splits the line "~ question | choice | choice" into what Ask::original holds.
std::vector<std::string> original_wording(std::string_view line);

using CommandKinds = Kinds<PlainCommand, Cluster, Say, Ask>;
using CommandBody = Choice<CommandKinds, false>;

struct Command {
  TextPlace place;  // the location of its first word
  CommandBody body;

  // The source location is not part of the value.
  friend bool operator==(const Command& a, const Command& b) { return a.body == b.body; }
};

// The arguments if this is a plain command with this name, or else null.
const Arguments* arguments_of(const CommandBody& body, std::string_view name);

// Formats the command as text that parses back to it. txn, ask and `expect output` may take several lines.
std::string to_text(const CommandBody& body);
// Normalizes each argument ("007" becomes 7, "1000ms" becomes 1s), orders flags as the row does, and omits defaults.
std::string to_text(const PlainCommand& command);

}  // namespace orrery::script

extern template class orrery::Choice<orrery::script::CommandKinds, false>;
