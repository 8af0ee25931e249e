// Evaluates the cluster-wide invariants in one world, for the status lights of the Checks panel. Key hashes are
// cached by the contents of the store, and are skipped for stores so large that hashing would cause a visible delay.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "script/console/interpreter.h"
#include "sim/world.h"

namespace orrery::scene {

struct CheckStatus {
  // Healed means that it was violated and holds again.
  enum class State : std::uint8_t { Holds, Broken, Healed, Unknown };
  std::string name;
  std::string meaning;  // what the invariant states
  State state = State::Holds;
  std::string sentence;                   // the current finding
  std::string invariant = {};             // its name in the command language; may be empty
  std::optional<std::size_t> since = {};  // the first step that violated it
  std::string check_command = {};         // checks an invariant whose state is Unknown

  friend bool operator==(const CheckStatus&, const CheckStatus&) = default;
};

class HashCache {
 public:
  // Returns nothing if the member is down or has too many keys.
  std::optional<std::uint32_t> hash(const sim::World& world, std::uint32_t member);

 private:
  struct Key {
    std::uint32_t member = 0;
    Digest records = 0;
    std::int64_t revision = 0;
    std::int64_t compacted = 0;
    Digest index = 0;

    friend auto operator<=>(const Key&, const Key&) = default;
  };
  std::map<Key, std::uint32_t> known_;
};

// The light for an invariant that the user stated with `always`.
CheckStatus invariant_status(const script::WatchedInvariant& invariant);

std::vector<CheckStatus> check_lights(const sim::World& world, HashCache& hashes);

}  // namespace orrery::scene
