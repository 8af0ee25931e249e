// Infers the structure of the values in a Jepsen history, which no single line reveals. A value is [key value] for
// independent registers, [version value] for a versioned register, and [key [version value]] for both. Invocations
// distinguish them, because they give a version as nil but always name a key.
//   from: jepsen.independent/tuple; jepsen.etcd.register/VersionedRegister
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "sim/linearizability/events.h"

namespace orrery::linearizability {

struct ValueTypes {
  bool has_keys = false;
  bool has_versions = false;
  bool appends_to_lists = false;   // otherwise appends concatenate strings
  bool begins_with_texts = false;  // a key starts as an empty string or list, not as nil
  // Reads return collections although only single values are written, which no register does.
  bool is_odd = false;
  std::size_t odd_line = 0;  // the line of the first such read
};

// An event's value, split into key, version and the value itself.
struct ValueParts {
  std::string key = {};
  std::optional<std::int64_t> version = {};
  Edn value = {};
};

ValueParts parts_of(const ClientEvent& event, const ValueTypes& shape);
bool is_swap(const ClientEvent& event);

class ValueTypeInference {
 public:
  void see(const ClientEvent& event);
  ValueTypes shape() const;

 private:
  void see_transaction(const ClientEvent& event);
  void see_question(const ClientEvent& event);
  void see_answer(const ClientEvent& event);

  std::map<std::int64_t, bool> invoked_by_key_;  // by process
  std::size_t invoked_with_key_ = 0;
  std::size_t invoked_without_key_ = 0;
  std::size_t version_requests_ = 0;
  std::size_t single_writes_ = 0;
  std::size_t many_writes_ = 0;
  std::size_t appends_ = 0;
  std::size_t reads_ = 0;
  std::size_t pairs_read_ = 0;  // reads that returned [number or nil, value]
  std::size_t many_read_ = 0;
  std::size_t first_many_ = 0;  // the line of the first read of a collection
  bool has_texts_ = false;
  bool has_list_appends_ = false;
};

}  // namespace orrery::linearizability
