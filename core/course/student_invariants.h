// Trials: claims that a student has written, tried on runs that he doesn't know.
//   used by: lab_progress.h, grade.h    uses: script_player.h
//   ideas:   a run is a script in a lab's key/mutants, "2-lost.crank" for part 2. Its first line says what is wrong in
//            it ("# bad: ..."), or what only looks odd ("# good: ..."); the line behind it begins the world, in which
//            the claims are stated then. A bad run is caught when one of them breaks, a good one is accused.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "base/result.h"
#include "script/console/interpreter.h"

namespace orrery::lab {

struct KeyTrial {
  std::string file;
  bool is_bad = false;
  std::string what;  // "a deletion is lost"
};

struct TrialResult {
  KeyTrial trial;
  std::string invariant;   // the first that broke; empty = all held
  std::uint64_t step = 0;  // after which it broke

  bool is_just() const { return trial.is_bad == !invariant.empty(); }
};

// Of a part, counted from 0, in the order of their names; empty = it asks for no claims. `folder` is the lab's, with a
// slash. Errors: Syntax, for a run that doesn't say what it is.
Result<std::vector<KeyTrial>> trials_of(const std::string& folder, std::size_t part);

// Errors: a run that doesn't play without the claims either.
Result<std::vector<TrialResult>> try_invariants(
    const std::vector<KeyTrial>& trials, const std::vector<lang::WatchedInvariant>& invariants);

// "Your claims catch 1 of 2 runs in which something is wrong, and accuse 3 of 3 in which nothing is."
std::string score_of(const std::vector<TrialResult>& verdicts);

}  // namespace orrery::lab
