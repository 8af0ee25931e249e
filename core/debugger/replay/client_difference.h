// Compares what the clients of two runs saw. Against the run with the fix, the first such difference is a bug's harm.
// Against the run without a fault, it is the answer to What if?.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/timeline.h"

namespace orrery::explain {

struct ClientDifference {
  // Clauses without a period: "w2 never receives DELETE k1 at revision 7".
  std::string here = {};
  std::string there = {};
  std::string question = {};  // about `here`, if a client has seen it
  std::uint32_t client = 0;   // 0 = no client has seen it yet, but one that asked now would
  std::uint32_t member = 0;
  // Where it shows in the first world: the response to a call, or a watch's n-th response.
  std::uint64_t call = 0;
  std::uint64_t watch = 0;
  std::size_t responses = 0;
  std::vector<std::string> keys = {};  // whose values or events differ
};

// Calls are matched by their command lines, and watches by their names.
std::optional<ClientDifference> first_client_difference(const sim::World& here,
                                                        const sim::World& there);

// Its parts. Of two responses that differ only in their revision, compare_calls() reports that.
std::optional<ClientDifference> compare_calls(const client::Call& here, const client::Call& there,
                                              const sim::World& world);
std::optional<ClientDifference> compare_watches(const client::Watch& here,
                                                const client::Watch& there);
// What a client would see if it asked now.
std::optional<ClientDifference> compare_clusters(const sim::World& here, const sim::World& there);

// "succeeds", "returns k = v"
std::string result_text(const client::Call& call);
// "receives nothing", "receives PUT k at revision 2 and 3 more"
std::string result_text(const client::Watch& watch);

// The step at which the client saw it. `end` is the position of the first world.
std::size_t step_of(const ClientDifference& difference, sim::Timeline timeline, std::size_t end);

}  // namespace orrery::explain
