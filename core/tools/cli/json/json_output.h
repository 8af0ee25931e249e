// Writes what the subcommands print with --json: one object on each line.
#pragma once

#include <string>

#include "base/json.h"

namespace orrery::cli {

// The keys keep the order in which they are written.
using OrderedJson = nlohmann::ordered_json;

// Returns one line, without its end. File names and keys may be any bytes, so invalid UTF-8 becomes U+FFFD.
std::string serialize(const OrderedJson& value);
void print_json(const OrderedJson& value);

// Rounds to milliseconds.
OrderedJson seconds_json(double seconds);

}  // namespace orrery::cli
