#include "cli/json/json_output.h"

#include <cmath>

#include "platform/print.h"

namespace orrery::cli {

std::string serialize(const OrderedJson& value) {
  return value.dump(-1, ' ', false, OrderedJson::error_handler_t::replace);
}

void print_json(const OrderedJson& value) {
  platform::out(serialize(value) + "\n");
}

OrderedJson seconds_json(double seconds) {
  return std::round(seconds * 1'000) / 1'000;
}

}  // namespace orrery::cli
