// Classifies a script's commands by how `orrery mirror-script` treats them against a real cluster.
#pragma once

#include <cstdint>

#include "script/language/command.h"
#include "script/language/script.h"

namespace orrery::cli {

enum class MirrorKind : std::uint8_t {
  Call,
  Watch,
  Cancel,
  Repeat,
  OfTheModel,
  Look,
  Program,
  LeftOut
};

MirrorKind kind_of(const lang::CommandBody& body);

}  // namespace orrery::cli
