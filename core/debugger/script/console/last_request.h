// LastRequest remembers the call, watch or program that was started last, so that later commands can refer to its
// result. It keeps only the identity and reads the rest from a world, so it is correct at any timeline position.
#pragma once

#include <string>
#include <string_view>
#include <variant>

#include "base/containers/tagged_union.h"
#include "script/console/run_goal.h"
#include "sim/world.h"

namespace orrery::script {

class LastRequest {
 public:
  // Must be called before `submit` is performed.
  void remember(const sim::World& world, const sim::Submit& submit);

  // requires: the last request is a call
  stop_when::Answered answered() const { return get<stop_when::Answered>(last_); }
  // Null unless the last request is a call that exists in this world.
  const client::Call* call(const sim::World& world) const;
  // The output so far of the watch or program with this name or, if the name is empty, of the last request.
  std::string output(const sim::World& world, std::string_view watch) const;

 private:
  OneOf<std::monostate, stop_when::Answered, std::string>
      last_;  // a call, or the name of a watch or program
};

}  // namespace orrery::script
