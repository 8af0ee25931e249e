// Defines what RunStepper::advance() can wait for, and decides whether a world has reached it.
#pragma once

#include <cstdint>
#include <string>

#include "base/containers/tagged_union.h"
#include "script/language/expression/expression.h"
#include "server/simulator/crash_points.h"

namespace orrery::script {

class DebuggedRun;

namespace stop_when {

struct Settled {};
struct Answered {
  std::uint32_t client = 0;
  std::uint64_t call = 0;
};
struct WatchDecided {
  std::string name;
  bool ended = false;  // wait until it has ended, instead of until it is created
};
struct ProgramRests {  // the program is blocked or has finished
  std::string name;
  bool ended = false;  // wait until it has finished
};
struct Holds {
  Expression goal;
};
struct Never {};
struct Stepped {
  std::uint64_t from = 0;  // the world's count of steps
};
struct AtPoint {
  std::uint32_t member = 0;
  server::CrashPoint point;
};

}  // namespace stop_when

using RunGoal =
    OneOf<stop_when::Settled, stop_when::Answered, stop_when::WatchDecided, stop_when::ProgramRests,
          stop_when::Holds, stop_when::Never, stop_when::AtPoint, stop_when::Stepped>;

// Why advance() returned.
enum class RunStop : std::uint8_t { Reached, NothingLeft, TimeUp, Budget, Break };

// Whether the world at the cursor meets the goal.
bool has_reached(const DebuggedRun& on, const RunGoal& goal);

}  // namespace orrery::script
