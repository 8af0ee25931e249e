// RecordedHistory holds what the clients of etcd's robustness tests recorded: requests with their responses, and
// watches. Unlike a Jepsen history, every response carries the store's revision, which spans all keys.
//   from: etcd tests/robustness/model (types.go, watch.go)
//   units: times are nanoseconds since the test began
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::robustness {

// The tests keep a short value as it is, and only the hash of a long one.
struct RecordedValue {
  std::string bytes = {};
  std::uint32_t hash = 0;

  static RecordedValue of(std::string_view value);
  friend bool operator==(const RecordedValue&, const RecordedValue&) = default;
};

struct RecordedKeyValue {
  std::string key = {};
  RecordedValue value = {};
  std::int64_t mod_revision = 0;
  std::int64_t version = 0;  // 0 in the reports of releases that did not record it
};

// One operation of a transaction, or the range of a read.
struct RecordedTxnOp {
  enum class Kind : std::uint8_t { Range, Put, Delete };

  Kind kind = Kind::Range;
  std::string key = {};
  std::string range_end = {};
  std::int64_t limit = 0;
  bool keys_only = false;
  RecordedValue value = {};
  std::int64_t lease = 0;
};

// Compares the key's version if `version` is positive, and otherwise its mod revision.
struct RecordedCondition {
  std::string key = {};
  std::int64_t mod_revision = 0;
  std::int64_t version = 0;
};

// A put or a delete is a transaction without conditions.
struct RecordedRequest {
  enum class Kind : std::uint8_t { Range, Txn, LeaseGrant, LeaseRevoke, Compact, Defragment };

  Kind kind = Kind::Txn;
  std::vector<RecordedCondition> conditions = {};
  std::vector<RecordedTxnOp> on_success = {};  // a Range has exactly one
  std::vector<RecordedTxnOp> on_failure = {};
  std::int64_t revision = 0;  // of a Range (0 = the current one) or a Compact
  std::int64_t lease = 0;
};

struct RecordedResult {
  std::vector<RecordedKeyValue> kvs = {};
  std::int64_t count = 0;
  std::int64_t deleted = 0;
};

inline constexpr const char* kNoLeaseError = "etcdserver: requested lease not found";

struct RecordedResponse {
  std::int64_t revision = 0;
  bool took_failure_branch = false;
  std::vector<RecordedResult> results = {};
  std::string rejection = {};  // an error that follows from the store's state, such as "compacted"
};

struct RecordedOperation {
  std::int64_t client = 0;
  std::size_t file = 0;  // an index into RecordedHistory::files
  std::size_t line = 0;
  std::int64_t called = 0;
  std::int64_t returned = 0;
  RecordedRequest request = {};
  RecordedResponse response = {};
  // If this is set, there is no response, and the request may take effect at any later time, or never.
  std::string error = {};
  std::string member = {};  // the ID of the member that responded, if it was recorded
};

struct RecordedEvent {
  bool is_delete = false;
  std::string key = {};
  RecordedValue value = {};
  std::int64_t revision = 0;
  bool is_create = false;
  std::optional<RecordedKeyValue> previous = {};
};

struct RecordedWatchResponse {
  std::int64_t time = 0;
  std::int64_t revision = 0;
  bool is_progress = false;
  std::vector<RecordedEvent> events = {};
  std::string error = {};
};

struct RecordedWatch {
  std::int64_t client = 0;
  std::size_t file = 0;
  std::size_t line = 0;
  std::string key = {};
  bool is_prefix = false;
  bool wants_previous = false;
  std::int64_t start_revision = 0;  // 0 = the current one
  std::vector<RecordedWatchResponse> responses = {};

  bool covers(std::string_view other) const {
    return is_prefix ? other.starts_with(key) : other == key;
  }
};

struct RecordedHistory {
  std::vector<std::string> files = {};
  std::vector<RecordedOperation> operations = {};
  std::vector<RecordedWatch> watches = {};
  // One message, with file and line, for each file that could not be read to its end.
  std::vector<std::string> unread_operations = {};
  std::vector<std::string> unread_watches = {};
};

// The operations of the branch that the response says was taken.
const std::vector<RecordedTxnOp>& branch_taken(const RecordedOperation& operation);
// Whether the response shows that the request itself created the revision that it reports.
bool creates_revision(const RecordedOperation& operation);
// Whether the response reports a revision that is subject to linearizability.
bool reports_revision(const RecordedOperation& operation);
// Whether the two are equal in every field that `recorded` has.
bool is_same_record(const RecordedKeyValue& recorded, const RecordedKeyValue& expected);
bool is_same_result(const RecordedResult& recorded, const RecordedResult& expected);

// "1.204518 s"
std::string time_text(std::int64_t time);
std::string to_text(const RecordedKeyValue& record);
std::string to_text(const RecordedRequest& request);
std::string to_text(const RecordedRequest& request, const RecordedResponse& response);
// Says how a read's result differs from the expected one, naming only the first key that differs.
std::string difference_text(const RecordedResult& recorded, const RecordedResult& expected);
std::string to_text(const RecordedEvent& event);
// Names the client, the request, the times and the place in the file.
std::string to_text(const RecordedHistory& history, const RecordedOperation& operation);
std::string to_text(const RecordedHistory& history, const RecordedWatch& watch);

}  // namespace orrery::robustness
