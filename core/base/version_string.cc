#include "base/version_string.h"

namespace orrery {

std::string_view release() {
  return ORRERY_RELEASE;
}

}  // namespace orrery
