// CommandOutput collects the Outcome of the command that is running: what it prints, and what it asks of its caller.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "script/console/command_outcome.h"

namespace orrery::script {

class CommandOutput {
 public:
  // print() is for output that golden tests compare, and notes are only for people.
  void print(std::string line) { say(Piece::Kind::Output, std::move(line) + "\n"); }
  void note(std::string line) { say(Piece::Kind::Note, std::move(line) + "\n"); }
  void say(Piece::Kind kind, std::string lines) { outcome_.add(kind, std::move(lines)); }
  // Output whose wording may change between releases without failing a script (expected_output_comparison.h).
  void say_prose(Piece::Wording wording, std::string lines) {
    outcome_.add(Piece::Kind::Output, std::move(lines), wording);
  }
  // What the running command has printed so far, for a front end that shows it at once. The outcome then lacks it.
  std::vector<Piece> take_printed() { return std::exchange(outcome_.pieces, {}); }
  void report_move(CursorMove move) { outcome_.move = move; }
  void demand(Demand what) { outcome_.demand = std::move(what); }

 protected:
  Outcome& outcome() { return outcome_; }
  Outcome take_outcome(const Result<void>& done) {
    if (!done) outcome_.error = done.error();
    return std::move(outcome_);
  }

 private:
  Outcome outcome_;
};

}  // namespace orrery::script
