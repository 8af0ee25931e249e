#include "base/orrery_version.h"

namespace orrery {

std::string_view release() {
  return ORRERY_RELEASE;
}

}  // namespace orrery
