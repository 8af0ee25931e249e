// StudentFunction is a function of the core that a student has written for a lab. The members of a world whose
// configuration has one run it in place of Orrery's own, in every step and in every replay.
//
// The core has no hook for this. The linker redirects the calls, and they run in a sandboxed process
// (course/function_grader/bridge/hooks.cc). The simulator only says when they are to be redirected.
//   invariant: equal arguments give equal results, because a result is computed once and then remembered.
//   note: nothing here is part of a world's digest.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <vector>

#include "base/assert.h"
#include "sim/timeline.h"

namespace orrery::sim {

// An argument or a part of a result, named as in the starter code.
struct NamedValue {
  std::string name;
  std::string value;

  friend bool operator==(const NamedValue&, const NamedValue&) = default;
};

struct FunctionCall {
  std::uint32_t member = 0;  // the caller
  std::vector<NamedValue> arguments = {};
  std::vector<NamedValue> result = {};  // empty if the call did not return
  std::vector<NamedValue> expected =
      {};                    // the parts of the result that are wrong, as they should be
  std::string trouble = {};  // why it did not return: "crashed (signal 11)"
  std::string printed = {};

  bool is_wrong() const { return !trouble.empty() || !expected.empty(); }
  friend bool operator==(const FunctionCall&, const FunctionCall&) = default;
};

// Whose function the calling thread runs at present.
struct FunctionInUse {
  const StudentFunction* function = nullptr;  // null = Orrery's own
  bool is_in_step = false;  // otherwise a call that does not return has an empty result
  std::vector<FunctionCall>* calls = nullptr;  // if set, it receives the distinct calls
};

struct StudentFunction {
  std::string file;    // "survivors.cc"
  std::string path;    // where the student edits that file
  std::string source;  // its text when it was compiled
  std::string name;    // "KeyIndex::survivors"
  unsigned line = 1;   // of its definition
  std::string panel;   // the view that shows its effects

  FunctionInUse& (*in_use)() = nullptr;
  // Compiles another version of the file. Errors: the compiler's first.
  Result<SharedFunction> (*with_source)(const StudentFunction& old,
                                        const std::string& source) = nullptr;
  std::shared_ptr<void> runner;  // its process and its results; never compared
};

// Thrown by a call that does not return. The member stops, and invariant() says why.
struct FunctionFailure : ContractViolation {
  using ContractViolation::ContractViolation;
};

// While it exists, the core calls the student's function, if the world has one. Each step has such a scope, and so does
// a view that calls the function itself.
class FunctionScope {
 public:
  explicit FunctionScope(const World& world, bool is_step = false) {
    const StudentFunction* function = world.config().function.get();
    if (function == nullptr) [[likely]]
      return;
    in_use_ = &function->in_use();
    before_ = *in_use_;
    *in_use_ = {.function = function, .is_in_step = is_step, .calls = before_.calls};
  }
  FunctionScope(const FunctionScope&) = delete;
  FunctionScope& operator=(const FunctionScope&) = delete;
  ~FunctionScope() {
    if (in_use_ != nullptr) *in_use_ = before_;
  }

 private:
  FunctionInUse* in_use_ = nullptr;
  FunctionInUse before_;
};

// Collects the calls of the student's function while it exists.
class CallRecorder {
 public:
  explicit CallRecorder(const World& world) : scope_(world) {
    if (world.config().function != nullptr) world.config().function->in_use().calls = &calls_;
  }

  // The distinct calls of the step that performed `action`, in order. Of very many, these are the first ones and the
  // first wrong one. `world` has the members' names.
  std::vector<FunctionCall> calls_in(const Action& action, const World& world) const;

 private:
  std::vector<FunctionCall> calls_;
  FunctionScope scope_;
};

struct WrongCall {
  std::size_t step = 0;
  FunctionCall call;
};

// The first wrong call of each step of the current branch, up to step `end`.
std::vector<WrongCall> wrong_calls(const Timeline& timeline, std::size_t end);

// "history = [[2, 6t][]]; at = 6"
std::string to_text(const std::vector<NamedValue>& values);
// "n1 calls your KeyIndex::survivors, and the result is wrong: kept is [], but should be [6]."
std::string describe_call(const StudentFunction& function, const FunctionCall& call);

}  // namespace orrery::sim
