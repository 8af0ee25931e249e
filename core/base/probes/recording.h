// A Recording has every call, line and value that the probes (probe.h) reported while a Recorder existed. A step is
// deterministic, so the debugger gets its recording by performing it again, and a run stores nothing for it.
//   invariant: recording never changes what happens.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/condition_trace.h"

namespace orrery::probes {

// A copy of a variable or of one of its parts. The parts of a value follow it in Recording::values, depth first.
struct ValueCopy {
  enum class Shape : std::uint8_t {
    Hidden,
    Bool,
    Signed,
    Unsigned,
    Enum,
    Bytes,
    None,
    Unknown,  // it lies in memory that is not known to be alive
    Struct,
    List
  };
  Shape shape = Shape::Hidden;
  std::uint32_t extent = 1;  // counts this value and all its parts
  const char* name = "";     // empty for an item of a list
  const char* type = "";     // as typeid spells it
  // Tells whether two names stand for one object; null for a copy. It is never read or shown.
  const void* address = nullptr;
  std::int64_t number = 0;     // the size of Bytes or of a List
  std::string bytes = {};      // the first kMaxBytes, or more for a VariableRequest
  std::uint32_t position = 0;  // among the parts of its owner, with those that are hidden
};

inline constexpr std::size_t kMaxBytes = 48;

struct RecordedCall {
  const char* file = "";  // from core/ on
  const char* name = "";
  unsigned line = 0;
  bool changes_first_argument = false;
  std::uint32_t caller = 0;  // kNoCall for an outermost call
};

inline constexpr std::uint32_t kNoCall = UINT32_MAX;

struct ProbeEvent {
  enum class Kind : std::uint8_t {
    Enter,
    Statement,  // begins to run
    Case,       // the same, for the first statement after a `case`
    If,         // the same, for an `if`
    Round,      // a loop begins a round
    Taken,      // the condition of the call's last `if` was true
    Local,      // the value of an argument or a local variable
    Before,     // the value that the next Change of the call replaces
    Change,  // the value of a field or variable after an assignment; its name is the path, as in "m.term"
    Result,
    Guard,  // a traced condition (condition_trace.h) was evaluated
    Leave,
  };
  Kind kind = Kind::Enter;
  std::uint32_t call = 0;
  // The line, or an index into Recording::values, or for Guard an index into the step's guards.
  std::uint32_t detail = 0;

  bool begins_line() const { return kind <= Kind::Round; }
  bool has_value() const { return kind >= Kind::Local && kind <= Kind::Result; }
};

struct Recording {
  std::vector<RecordedCall> calls;
  std::vector<ProbeEvent> events;
  std::vector<ValueCopy> values;
  std::uint64_t calls_left_out = 0;
  std::uint64_t lines_left_out = 0;

  // -- for calls that ran in another process (Recorder::splice)
  std::map<std::size_t, std::uint32_t> spliced = {};  // the first event of each label
  std::string notice = {};  // a sentence on why such a call lacks lines or values
  // They keep the names alive. The addresses are never compared.
  std::vector<std::shared_ptr<const void>> owners = {};

  // The event's value with its parts; empty if it has none.
  std::span<const ValueCopy> value_of(const ProbeEvent& event) const;
};

// Looks at the live state while it is recorded. What it calls is not recorded.
using EventObserver = std::function<void(std::size_t event)>;

class LiveVariables;
struct LiveRoot;
struct VariableRequest;

struct RecorderOptions {
  bool has_values = false;
  // -- with values (live_variables.h)
  const LiveRoot* root = nullptr;
  VariableRequest* request = nullptr;
  bool follows_pointers = true;
  // For a call that cannot be repeated on demand: each variable is recorded again after a line has changed it.
  bool tracks_variables = false;

  std::string_view only_file = {};  // empty means all files
  // Beyond this many events and values, further calls are left out, and beyond twice as many, further lines.
  std::size_t limit = SIZE_MAX / 2;
  std::string_view root_file = {};  // if set, only its calls are recorded, with all that they call
  void (*when_full)() = nullptr;    // called before anything is left out
  const EventObserver* observer = nullptr;   // called after each event, except a Guard
  void (*after_outermost_call)() = nullptr;  // may empty the recording
};

// Appends to a recording what the calling thread runs while this object exists.
class Recorder {
 public:
  // If a ConditionTrace fills `guards`, the recording says where each of them was evaluated.
  Recorder(Recording& recording, RecorderOptions options,
           const std::vector<GuardRecord>* guards = nullptr);
  Recorder(const Recorder&) = delete;
  Recorder& operator=(const Recorder&) = delete;
  ~Recorder();

  // Appends another recording, as if the innermost open call had made its calls. requires: all of those have ended
  void splice(const std::shared_ptr<const Recording>& other, std::size_t label);
  bool wants_values() const { return options_.has_values; }

  // The rest is for the probes.
  bool enter(const RecordedCall& call);
  void leave();
  void add(ProbeEvent::Kind kind, std::size_t detail);
  bool takes_values() const { return options_.has_values && size() < 2 * options_.limit; }
  std::vector<ValueCopy>& values() { return recording_.values; }
  std::size_t event_count() const { return recording_.events.size(); }
  // Null without values.
  LiveVariables* variables() { return variables_.get(); }

 private:
  std::size_t size() const { return recording_.events.size() + recording_.values.size(); }

  void add_new_guards();
  void append(const ProbeEvent& event);

  Recording& recording_;
  const std::vector<GuardRecord>* guards_;
  std::uint32_t guards_added_ = 0;
  RecorderOptions options_;
  std::unique_ptr<LiveVariables> variables_;
  Recorder* outer_;
  std::uint32_t call_ = kNoCall;  // the innermost one that is open
};

// Nothing that the calling thread runs is recorded while this object exists.
class RecorderPause {
 public:
  RecorderPause();
  RecorderPause(const RecorderPause&) = delete;
  RecorderPause& operator=(const RecorderPause&) = delete;
  ~RecorderPause();

  // Null if the thread had none.
  Recorder* recorder() const { return paused_; }

 private:
  Recorder* paused_;
  ConditionTrace no_conditions_{nullptr};
};

}  // namespace orrery::probes
