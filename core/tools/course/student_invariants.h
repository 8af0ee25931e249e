// Tests a student's invariants against hidden runs. Each run is a script in the lab's key/mutants folder, such as
// "2-lost.crank" for part 2. Its first line says what is wrong ("# bad: ...") or only looks wrong ("# good: ...").
// The second creates the world, and the invariants are added after it. A violation catches a bad run, and is a false
// alarm in a good one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "base/result.h"
#include "script/console/interpreter.h"

namespace orrery::course {

struct KeyTrial {
  std::string file;
  bool is_bad = false;
  std::string what;  // describes the run: "a deletion is lost"
};

struct TrialResult {
  KeyTrial trial;
  std::string invariant;   // the first one violated; empty = all held
  std::uint64_t step = 0;  // the step that violated it

  bool is_correct() const { return trial.is_bad == !invariant.empty(); }
};

// The test runs of a part (counted from 0), sorted by name. Empty if the part asks for no invariants. `folder` is the
// lab's, with a trailing slash. Errors: Syntax, for a run that is marked neither good nor bad.
Result<std::vector<KeyTrial>> trials_of(const std::string& folder, std::size_t part);

// Errors: a run that fails even without the student's invariants.
Result<std::vector<TrialResult>> try_invariants(
    std::span<const KeyTrial> trials, const std::vector<script::WatchedInvariant>& invariants);

// A sentence that says how many bad runs the invariants catch and how many good runs they flag.
std::string score_of(const std::vector<TrialResult>& verdicts);

// The folder with the solutions of a lab such as "labs/20-hunt/": its own `key`, or one with its name in ORRERY_KEYS.
std::string key_of(const std::string& lab);

}  // namespace orrery::course
