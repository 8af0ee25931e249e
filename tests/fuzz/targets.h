// Declares the fuzz targets: one for each parser of an on-disk format, and three for the API server. Each must return
// on any input.
//   used by: files_test.cc and network_test.cc (short), mutate.cc (`orrery-fuzz`, for a given time), libfuzzer.cc
//            (clang's libFuzzer)
//   ideas:   besides not crashing, a target must encode and decode again what it has read, without a difference. A
//            failed check throws an exception, which both drivers report.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/blob.h"

namespace orrery::parser_fuzz {

struct Target {
  std::string_view name;
  void (*run)(BytesView input);
  std::vector<Bytes> (*seeds)();  // good inputs to begin with
};

// door_target.cc
void run_api_server(BytesView input);
std::vector<Bytes> api_seeds();
// wire_target.cc
void run_wire(BytesView input);
std::vector<Bytes> wire_seeds();
// json_target.cc
void run_json(BytesView input);
std::vector<Bytes> json_seeds();

// Of an input to a wire: what it is, how long, its bytes.
inline Bytes piece(char kind, const Bytes& bytes) {
  return Bytes(1, kind) + static_cast<char>(bytes.size()) + bytes;
}

// Parsers of what lies on a disk.
std::span<const Target> file_targets();
// Parsers of what comes over a connection; a world stands behind them (network_targets.cc).
std::span<const Target> network_targets();
// Both.
std::vector<Target> targets();
std::optional<Target> find_target(std::string_view name);

// The seeds, and the bytes of every file below tests/fuzz/corpus/NAME: what was found once.
std::vector<Bytes> corpus_of(const Target& target);

// The `round`-th mutation of an input drawn from the corpus: flips, cuts, copies, splices, large numbers.
Bytes mutated(const std::vector<Bytes>& corpus, std::uint64_t seed, std::uint64_t round);

}  // namespace orrery::parser_fuzz
