// What each command of a script is to somebody who asks a real cluster the same.
//   used by: mirror_script.cc    uses: lang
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
