#include "real_etcd/robustness/client_files.h"

#include <algorithm>
#include <initializer_list>
#include <utility>

#include "base/json.h"
#include "base/strings/excerpt.h"
#include "base/text.h"

namespace orrery::robustness {
namespace {

// Splits a file into its top-level objects, so that only one of them is parsed at a time. The objects may also be the
// items of a list, as `jq --slurp` writes them.
class ObjectSplitter {
 public:
  explicit ObjectSplitter(std::string_view all) : all_(all) {}

  // Returns nothing at the end. What it returns is not valid JSON if the file is truncated or holds other text.
  std::optional<std::string_view> next() {
    advance(all_.find_first_not_of(" \t\r\n[],", at_));
    if (at_ == all_.size()) return std::nullopt;
    const std::size_t from = at_;
    first_line_ = line_;
    advance(all_[at_] == '{' ? end_of_object() : all_.find("\n{", at_));
    return all_.substr(from, at_ - from);
  }

  std::size_t line() const { return first_line_; }
  bool is_truncated() const { return is_truncated_; }

 private:
  void advance(std::size_t to) {
    const std::string_view passed = all_.substr(at_, std::min(to, all_.size()) - at_);
    for (auto i = passed.find('\n'); i != passed.npos; i = passed.find('\n', i + 1)) ++line_;
    at_ += passed.size();
  }

  std::size_t end_of_object() {
    std::size_t depth = 0;
    bool is_in_string = false;
    const char* const bytes = all_.data();
    for (std::size_t i = at_, size = all_.size(); i < size; ++i) {
      const char byte = bytes[i];
      if (byte == '"') is_in_string = !is_in_string;
      if (is_in_string && byte == '\\') ++i;
      if (is_in_string) continue;
      if (byte == '{') ++depth;
      if (byte == '}' && --depth == 0) return i + 1;
    }
    is_truncated_ = true;
    return all_.size();
  }

  std::string_view all_;
  std::size_t at_ = 0;
  std::size_t line_ = 1;
  std::size_t first_line_ = 1;
  bool is_truncated_ = false;
};

// Reads one record, and keeps the first thing that is wrong with it. Go omits empty fields or writes them as null, so
// a missing field has its zero value.
class RecordReader {
 public:
  const std::string& problem() const { return problem_; }

  RecordedOperation operation(const Json& record) {
    for (const char* const name : {"Input", "Output", "Call", "Return"}) require(record, name);
    const Json& output = object(record, "Output");
    RecordedOperation out{.client = integer(record, "ClientId"),
                          .called = integer(record, "Call"),
                          .returned = integer(record, "Return"),
                          .request = request(object(record, "Input")),
                          .error = string(output, "Error"),
                          .member = string(output, "member-id")};
    if (out.error.empty() && (flag(output, "Persisted") || flag(output, "PartialResponse"))) {
      out.error = "the response was not recorded";
    }
    if (out.error.empty()) out.response = response(output, out.request.kind);
    // The tests record this error as a failure, but it shows that the put was executed and found no lease.
    if (out.error == kNoLeaseError && out.request.kind == RecordedRequest::Kind::Txn) {
      out.response.rejection = std::exchange(out.error, {});
    }
    // Earlier releases give a failed request the return time -1.
    if (!out.error.empty()) out.returned = std::max(out.returned, out.called);
    if (out.called < 0 || out.returned < out.called) {
      complain(text("expected 0 <= Call <= Return, found {} and {}", out.called, out.returned));
    }
    return out;
  }

  RecordedWatch watch(const Json& record) {
    require(record, "Request");
    const Json& request = object(record, "Request");
    allow_only(request, {"Key", "Revision", "WithPrefix", "WithProgressNotify", "WithPrevKV"});
    RecordedWatch out{.key = string(request, "Key"),
                      .is_prefix = flag(request, "WithPrefix"),
                      .wants_previous = flag(request, "WithPrevKV"),
                      .start_revision = std::max<std::int64_t>(integer(request, "Revision"), 0)};
    for (const Json& one : list(record, "Responses")) {
      RecordedWatchResponse next{.time = std::max<std::int64_t>(integer(one, "Time"), 0),
                                 .revision = integer(one, "Revision"),
                                 .is_progress = flag(one, "IsProgressNotify"),
                                 .error = string(one, "Error")};
      for (const Json& change : list(one, "Events")) next.events.push_back(event(change));
      out.responses.push_back(std::move(next));
    }
    return out;
  }

 private:
  void complain(std::string problem) {
    if (problem_.empty()) problem_ = std::move(problem);
  }

  void require(const Json& parent, const char* name) {
    const Json* const found = json_member(parent, name);
    if (found == nullptr || found->is_null()) complain(text("the record has no {}", name));
  }

  // A later etcd may add options to its requests. Ignoring one that is in use could reverse the verdict.
  void allow_only(const Json& parent, std::initializer_list<std::string_view> known) {
    if (!parent.is_object()) return;
    for (auto at = parent.begin(); at != parent.end(); ++at) {
      if (std::ranges::find(known, at.key()) != known.end()) continue;
      const std::string value = json_text(*at);
      if (value == "null" || value == "false" || value == "0" || value == "\"\"") continue;
      complain(text("the record has the unknown field {}, and ignoring it could change the verdict",
                    excerpt(at.key())));
    }
  }

  // Returns null for a field that is missing or has another type.
  const Json& field(const Json& parent, const char* name, bool (Json::*has_type)() const noexcept,
                    const char* type) {
    static const Json missing;
    const Json* const found = json_member(parent, name);
    if (found == nullptr || found->is_null()) return missing;
    if ((found->*has_type)()) return *found;
    complain(text("expected {} for {}, found {}", type, name,
                  found->is_structured() ? found->type_name() : excerpt(json_text(*found))));
    return missing;
  }

  const Json& object(const Json& parent, const char* name) {
    return field(parent, name, &Json::is_object, "an object");
  }

  const Json& list(const Json& parent, const char* name) {
    const Json& found = field(parent, name, &Json::is_array, "a list");
    for (const Json& item : found) {
      if (!item.is_object()) complain(text("expected a list of objects for {}", name));
    }
    return found;
  }

  std::int64_t integer(const Json& parent, const char* name) {
    const Json& found = field(parent, name, &Json::is_number_integer, "an integer");
    return found.is_null() ? 0 : found.get<std::int64_t>();
  }

  std::string string(const Json& parent, const char* name) {
    const Json& found = field(parent, name, &Json::is_string, "a string");
    return found.is_null() ? std::string() : found.get<std::string>();
  }

  bool flag(const Json& parent, const char* name) {
    const Json& found = field(parent, name, &Json::is_boolean, "true or false");
    return !found.is_null() && found.get<bool>();
  }

  // The tests do not hash a long value in a transaction's request, but they do in responses.
  RecordedValue value(const Json& parent) {
    const Json& found = object(parent, "Value");
    const auto hash = static_cast<std::uint32_t>(integer(found, "Hash"));
    return hash != 0 ? RecordedValue{.hash = hash} : RecordedValue::of(string(found, "Value"));
  }

  RecordedTxnOp range(const Json& options) {
    allow_only(options, {"Start", "End", "Limit", "KeysOnly", "Revision"});
    return {.key = string(options, "Start"),
            .range_end = string(options, "End"),
            .limit = integer(options, "Limit"),
            .keys_only = flag(options, "KeysOnly")};
  }

  RecordedTxnOp txn_op(const Json& op) {
    const std::string type = string(op, "Type");
    if (type == "range-operation") return range(object(op, "Range"));
    const bool is_put = type == "put-operation";
    if (!is_put && type != "delete-operation") {
      complain(text("expected range-operation, put-operation or delete-operation, found {}",
                    excerpt(type)));
    }
    const Json& options = object(op, is_put ? "Put" : "Delete");
    allow_only(options, {"Key", "Value", "LeaseID"});
    return {.kind = is_put ? RecordedTxnOp::Kind::Put : RecordedTxnOp::Kind::Delete,
            .key = string(options, "Key"),
            .value = value(options),
            .lease = integer(options, "LeaseID")};
  }

  RecordedRequest txn(const Json& found) {
    RecordedRequest out;
    for (const Json& one : list(found, "Conditions")) {
      allow_only(one, {"Key", "ExpectedRevision", "ExpectedVersion"});
      out.conditions.push_back({.key = string(one, "Key"),
                                .mod_revision = integer(one, "ExpectedRevision"),
                                .version = integer(one, "ExpectedVersion")});
    }
    for (const Json& op : list(found, "OperationsOnSuccess")) out.on_success.push_back(txn_op(op));
    for (const Json& op : list(found, "OperationsOnFailure")) out.on_failure.push_back(txn_op(op));
    return out;
  }

  const Json& required(const Json& parent, const char* name) {
    require(parent, name);
    return object(parent, name);
  }

  RecordedRequest request(const Json& input) {
    using Kind = RecordedRequest::Kind;
    const std::string type = string(input, "Type");
    if (type == "txn") return txn(required(input, "Txn"));
    if (type == "range") {
      const Json& options = required(input, "Range");
      return {.kind = Kind::Range,
              .on_success = {range(options)},
              .revision = std::max<std::int64_t>(integer(options, "Revision"), 0)};
    }
    if (type == "leaseGrant") {
      return {.kind = Kind::LeaseGrant, .lease = integer(required(input, "LeaseGrant"), "LeaseID")};
    }
    if (type == "leaseRevoke") {
      return {.kind = Kind::LeaseRevoke,
              .lease = integer(required(input, "LeaseRevoke"), "LeaseID")};
    }
    if (type == "compact") {
      return {.kind = Kind::Compact, .revision = integer(required(input, "Compact"), "Revision")};
    }
    if (type != "defragment") {
      complain(
          text("expected the request's `Type` field to be `range`, `txn`, `leaseGrant`, "
               "`leaseRevoke`, `compact` or `defragment`, found {}",
               excerpt(type)));
    }
    return {.kind = Kind::Defragment};
  }

  RecordedKeyValue key_value(const Json& found, std::string key) {
    return {.key = std::move(key),
            .value = value(found),
            .mod_revision = integer(found, "ModRevision"),
            .version = integer(found, "Version")};
  }

  RecordedResult result(const Json& found) {
    RecordedResult out{.count = integer(found, "Count"), .deleted = integer(found, "Deleted")};
    for (const Json& one : list(found, "KVs")) {
      out.kvs.push_back(key_value(one, string(one, "Key")));
    }
    return out;
  }

  RecordedResponse response(const Json& output, RecordedRequest::Kind kind) {
    RecordedResponse out{.revision = integer(output, "Revision"),
                         .rejection = string(output, "ClientError")};
    if (!out.rejection.empty()) return out;
    if (kind == RecordedRequest::Kind::Range) out.results = {result(required(output, "Range"))};
    if (kind != RecordedRequest::Kind::Txn) return out;
    const Json& found = required(output, "Txn");
    out.took_failure_branch = flag(found, "Failure");
    for (const Json& one : list(found, "Results")) out.results.push_back(result(one));
    return out;
  }

  RecordedEvent event(const Json& found) {
    const std::string type = string(found, "Type");
    if (type != "put-operation" && type != "delete-operation") {
      complain(text("expected a put-operation or delete-operation event, found {}", excerpt(type)));
    }
    RecordedEvent out{.is_delete = type == "delete-operation",
                      .key = string(found, "Key"),
                      .value = value(found),
                      .revision = integer(found, "Revision"),
                      .is_create = flag(found, "IsCreate")};
    const Json& previous = object(found, "PrevValue");
    if (!previous.is_null()) out.previous = key_value(previous, out.key);
    return out;
  }

  std::string problem_;
};

std::string syntax_problem(const ObjectSplitter& splitter, std::string_view found) {
  if (splitter.is_truncated()) return "the file ends in the middle of this record";
  if (found.starts_with('{')) return "this record is not valid JSON";
  return text("expected a JSON object, found {}", excerpt(found.substr(0, found.find('\n'))));
}

// Appends the file's records to `all`, and at most one message to `unread`.
template <class Record>
void read_records(const std::vector<std::string>& files, std::string_view utf8,
                  Record (RecordReader::*read)(const Json&), std::vector<Record>& all,
                  std::vector<std::string>& unread) {
  std::string first_problem;
  std::size_t problems = 0;
  const std::size_t before = all.size();
  ObjectSplitter splitter(utf8);
  while (const auto found = splitter.next()) {
    const Json json = parse_json(*found);
    RecordReader reader;
    Record record = (reader.*read)(json);
    const std::string problem =
        json.is_object() ? reader.problem() : syntax_problem(splitter, *found);
    record.file = files.size() - 1;
    record.line = splitter.line();
    if (problem.empty()) {
      all.push_back(std::move(record));
    } else if (++problems == 1) {
      first_problem = text("{}:{}: {}", files.back(), splitter.line(), problem);
    }
  }
  if (problems > 1) first_problem += text(" (and {} more in this file)", problems - 1);
  // The tests write no file for a client without records.
  if (problems == 0 && all.size() == before) first_problem = files.back() + ": the file is empty";
  if (!first_problem.empty()) unread.push_back(std::move(first_problem));
}

}  // namespace

bool is_operations_file(std::string_view utf8) {
  constexpr int kMaxTried = 3;  // the first record may be damaged
  ObjectSplitter splitter(utf8);
  for (int i = 0; i < kMaxTried; ++i) {
    const Json record = parse_json(splitter.next().value_or(""));
    if (const Json* const input = json_member(record, "Input")) {
      return json_member(*input, "Type") != nullptr && json_member(*input, "Op") == nullptr;
    }
  }
  return false;
}

void read_operations(RecordedHistory& history, const std::string& file, std::string_view utf8,
                     std::optional<std::int64_t> client) {
  history.files.push_back(file);
  auto& all = history.operations;
  const std::size_t before = all.size();
  read_records(history.files, utf8, &RecordReader::operation, all, history.unread_operations);
  for (std::size_t i = before; client && i < all.size(); ++i) {
    RecordedOperation& one = all[i];
    one.client = *client;
    // The tests of 3.6 move the return of a failed write to the end of the run. It had returned by the next call.
    const bool has_failed = !one.error.empty() || one.response.rejection == kNoLeaseError;
    if (has_failed && i + 1 < all.size() && all[i + 1].called > one.called) {
      one.returned = std::min(one.returned, all[i + 1].called);
    }
  }
}

void read_watches(RecordedHistory& history, const std::string& file, std::string_view utf8,
                  std::int64_t client) {
  history.files.push_back(file);
  auto& all = history.watches;
  const std::size_t before = all.size();
  read_records(history.files, utf8, &RecordReader::watch, all, history.unread_watches);
  for (std::size_t i = before; i < all.size(); ++i) all[i].client = client;
}

}  // namespace orrery::robustness
