// Runs a fuzz target briefly on fixed inputs, as part of the ordinary tests.
//   used by: files_test.cc, network_test.cc
#pragma once

#include <string>

#include <gtest/gtest.h>

#include "base/assert.h"
#include "base/text.h"
#include "tests/fuzz/targets.h"

namespace orrery::parser_fuzz {

class FuzzTarget : public testing::TestWithParam<Target> {};

inline void expect_reads_or_refuses(const Target& target) {
  const std::vector<Bytes> corpus = corpus_of(target);
  ASSERT_FALSE(corpus.front().empty());  // every target has good inputs to begin with
  for (const Bytes& input : corpus) target.run(input);

  for (std::uint64_t round = 0; round < 1500; ++round) {
    const Bytes input = mutated(corpus, 1, round);
    try {
      target.run(input);
    } catch (const ContractViolation& broken) {
      FAIL() << text("seed 1, round {}: {}\n{}", round, broken.what(), hex(input).substr(0, 2000));
    }
  }
}

inline std::string name_of(const testing::TestParamInfo<Target>& one) {
  return std::string(one.param.name);
}

}  // namespace orrery::parser_fuzz
