// ModelAdapter executes the requests of a report on the reference model (sim/model/kv_model.h), which starts empty at
// revision 1. A value of which the report has only the hash is stored as that hash. Copies share their structure, so a
// search can try a request on a copy.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "real_etcd/robustness/recorded_history.h"
#include "sim/model/kv_model.h"

namespace orrery::robustness {

struct ModelChange {
  std::int64_t revision = 0;
  std::string key = {};
  std::optional<RecordedKeyValue> before = {};
  std::optional<RecordedKeyValue> after = {};  // nothing for a delete
};

struct ModelStep {
  RecordedResponse response = {};
  // The adapter keeps no old revisions, so it knows only the header of a read at a past revision.
  bool has_results = true;
  std::vector<ModelChange> changes = {};
  bool has_revoked_lease = false;
};

class ModelAdapter {
 public:
  ModelStep execute(const RecordedRequest& request);
  // Repeats a change that another model made.
  void redo(const ModelChange& change);
  RecordedResult read(const RecordedTxnOp& range) const;

  std::int64_t revision() const { return state_.revision; }
  std::size_t size() const { return state_.keys.size() + state_.leases.size(); }
  Digest fingerprint() const { return digest_of(state_); }

 private:
  model::ModelState state_;  // its history is dropped after each request, to bound the memory
};

// Whether the model's step gives the response that the client recorded.
bool explains(const ModelStep& step, const RecordedOperation& operation);

}  // namespace orrery::robustness
