// Implements the public Cluster by turning each call into a line of the command language. The run that it saves is
// therefore an ordinary one, and the debugger shows these lines.
#include <array>
#include <orrery/cluster.h>
#include <utility>

#include "base/text.h"
#include "base/uncoded_errors.h"
#include "platform/output_file.h"
#include "script/console/play_lines.h"
#include "script/console/syntax/parser.h"
#include "script/language/text/duration.h"
#include "script/runs/run_file.h"
#include "sim/world_lookups.h"

namespace orrery {

namespace {

constexpr std::string_view kOwnLine = "call";

// The caller did not write the line, so a position in it would mean nothing.
[[noreturn]] void throw_for(const Error& error) {
  const auto place = script::place_of(error);
  const bool is_own = place && place->file == kOwnLine;
  throw Cluster::Error(is_own ? error.detail.substr(script::to_text(*place).size() + 2)
                              : error.detail);
}

Cluster::KeyValue public_kv(const mvccpb::KeyValue& kv) {
  return {.key = std::string(kv.key.view()),
          .value = std::string(kv.value.view()),
          .create_revision = kv.create_revision,
          .mod_revision = kv.mod_revision,
          .version = kv.version,
          .lease = kv.lease.value()};
}

void append_kvs(const rpc::RangeResponse& response, std::vector<Cluster::KeyValue>& to) {
  for (const mvccpb::KeyValue& kv : response.kvs) to.push_back(public_kv(kv));
}

std::string duration_word(Cluster::Duration duration) {
  if (duration.count() < 0) throw Cluster::Error("expected a duration that is not negative");
  return script::duration_text(Nanos(duration.count()));
}

std::string put_line(std::string_view key, std::string_view value, std::int64_t lease) {
  return text("put {} {}{}", script::word_text(key), script::word_text(value),
              lease == 0 ? "" : text(" --lease={:x}", lease));
}

std::string revision_flag(std::int64_t revision) {
  return revision == 0 ? "" : text(" --rev={}", revision);
}

std::string compare_text(const Cluster::Compare& compare) {
  constexpr std::array kFields{"value", "version", "create", "mod", "lease"};
  constexpr std::array kOperators{"=", "!=", "<", ">"};
  const auto* number = std::get_if<std::int64_t>(&compare.operand);
  if ((number == nullptr) != (compare.field == Cluster::Field::Value)) {
    throw Cluster::Error(text("the comparison on key {} needs {} as its operand",
                              quoted(compare.key), number == nullptr ? "a number" : "a string"));
  }
  std::string operand;
  if (number == nullptr) {
    operand = std::get<std::string>(compare.operand);
  } else {
    operand = compare.field == Cluster::Field::Lease ? text("{:x}", *number) : text("{}", *number);
  }
  return text("{}({}) {} {}", kFields.at(static_cast<std::size_t>(compare.field)),
              quoted(compare.key), kOperators.at(static_cast<std::size_t>(compare.is)),
              quoted(operand));
}

// One section of a multi-line `txn`, with the empty line that ends it.
std::string ops_text(const std::vector<Cluster::Op>& ops) {
  std::string out;
  for (const Cluster::Op& op : ops) {
    if (const auto* put = std::get_if<Cluster::Put>(&op)) {
      out += put_line(put->key, put->value, put->lease);
    } else if (const auto* read = std::get_if<Cluster::Get>(&op)) {
      out += "get " + script::word_text(read->key);
    } else {
      out += "del " + script::word_text(std::get<Cluster::Del>(op).key);
    }
    out += '\n';
  }
  return out + '\n';
}

}  // namespace

class Cluster::Impl {
 public:
  script::Interpreter& edit() {
    if (is_in_condition) throw Error("the condition of run_until() must not change the cluster");
    return interpreter;
  }

  void execute(const std::string& line) {
    const auto command = script::parse_command_text(kOwnLine, line);
    if (!command) throw_for(command.error());
    const script::Outcome outcome = edit().execute(*command);
    if (outcome.error) throw_for(*outcome.error);
  }

  // The response is valid until the cluster changes. `block` holds the further lines of a transaction.
  const rpc::Response& request(const std::string& line, const std::string& block = "") {
    execute(line + endpoint + block);
    const client::Call* call = interpreter.last_request().call(interpreter.world());
    if (call == nullptr || !call->answer)
      throw Error("the run stopped before the response arrived");
    if (const auto& error = call->answer->error) throw Error(error->detail, code_of(*error));
    return call->answer->response;
  }

  template <class Response>
  const Response& lease_request(const std::string& line) {
    return orrery::get<Response>(orrery::get<rpc::LeaseResponse>(request(line)));
  }

  std::vector<KeyValue> range(const std::string& line) {
    std::vector<KeyValue> out;
    append_kvs(orrery::get<rpc::RangeResponse>(request(line)), out);
    return out;
  }

  std::string start_watch(const std::string& line) {
    std::string name;
    do {
      name = text("w{}", ++watches);
    } while (script::client_of_watch(interpreter.world(), name) != 0);
    // These are the watches of clientv3, which outlast their leader.
    execute(text("{} --require-leader=false --name={}{}", line, name, endpoint));
    return name;
  }

  std::string member_name(int member) const {
    const std::uint32_t count = interpreter.world().member_count();
    if (member < 1 || std::cmp_greater(member, count)) {
      throw Error(text("there is no member {}; expected 1 to {}", member, count));
    }
    return text("n{}", member);
  }

  // Returns the step after which the condition first holds, and leaves the cluster as it was.
  std::optional<std::uint64_t> find_step(const std::function<bool()>& condition, Duration limit) {
    struct Rewind {
      Impl& impl;
      script::Interpreter start;
      ~Rewind() {
        impl.interpreter = std::move(start);
        impl.is_in_condition = false;
      }
    };
    const Rewind rewind{.impl = *this, .start = edit()};
    is_in_condition = true;
    const sim::World& world = interpreter.world();
    const Nanos began = world.now();
    while (!condition()) {
      const auto next = world.next();
      if (!next || world.next_due()->value() - began.value() > limit.count()) return std::nullopt;
      // The line that repeats these steps reports the error.
      if (!interpreter.perform(*next)) break;
    }
    return world.steps();
  }

  script::Interpreter interpreter;
  std::string endpoint;  // the flag that connect() chose
  std::uint64_t watches = 0;
  bool is_in_condition = false;

 private:
  // The client's own deadline has no code among etcd's errors.
  static int code_of(const orrery::Error& error) {
    constexpr int kDeadlineExceeded = 4;
    return uncoded_kind(error) == UncodedError::DeadlineExceeded ? kDeadlineExceeded
                                                                 : grpc_code(error.code);
  }
};

Cluster::Cluster() : Cluster(Options()) {}

Cluster::Cluster(const Options& options) : impl_(std::make_unique<Impl>()) {
  if (options.members < 1 || options.members > 9) {
    throw Error(text("expected 1 to 9 members, found {}", options.members));
  }
  std::string line = text("cluster {} --seed={}", options.members, options.seed);
  if (!options.release.empty()) line += " --as " + script::word_text(options.release);
  if (!options.preset.empty()) line += " --preset " + script::word_text(options.preset);
  if (!options.bugs.empty()) line += " --bug " + script::word_text(joined(options.bugs, ","));
  impl_->execute(line);
  sim::Timeline timeline = impl_->interpreter.timeline();
  timeline.keep_few_checkpoints();
  impl_->interpreter.adopt(std::move(timeline));
  settle();
}

Cluster::Cluster(const Cluster& other) : impl_(std::make_unique<Impl>(*other.impl_)) {
  impl_->is_in_condition = false;
}

Cluster& Cluster::operator=(const Cluster& other) {
  if (this == &other) return *this;
  (void)impl_->edit();
  *impl_ = *other.impl_;
  impl_->is_in_condition = false;
  return *this;
}

Cluster::~Cluster() = default;

void Cluster::connect(int member) {
  impl_->endpoint = member == 0 ? "" : " --endpoints=" + impl_->member_name(member);
}

std::int64_t Cluster::put(std::string_view key, std::string_view value, std::int64_t lease) {
  return orrery::get<rpc::PutResponse>(impl_->request(put_line(key, value, lease))).header.revision;
}

std::optional<Cluster::KeyValue> Cluster::get(std::string_view key, std::int64_t revision) {
  std::vector<KeyValue> found =
      impl_->range("get " + script::word_text(key) + revision_flag(revision));
  if (found.empty()) return std::nullopt;
  return std::move(found.front());
}

std::vector<Cluster::KeyValue> Cluster::get_prefix(std::string_view prefix, std::int64_t revision) {
  return impl_->range("get --prefix " + script::word_text(prefix) + revision_flag(revision));
}

bool Cluster::del(std::string_view key) {
  const rpc::Response& response = impl_->request("del " + script::word_text(key));
  return orrery::get<rpc::DeleteRangeResponse>(response).deleted > 0;
}

void Cluster::compact(std::int64_t revision) {
  (void)impl_->request(text("compaction {}", revision));
}

Cluster::TxnResult Cluster::txn(const std::vector<Compare>& compares, const std::vector<Op>& then,
                                const std::vector<Op>& otherwise) {
  std::string block = "\n";
  for (const Compare& compare : compares) block += compare_text(compare) + '\n';
  block += '\n' + ops_text(then) + ops_text(otherwise);
  const auto& response = orrery::get<rpc::TxnResponse>(impl_->request("txn", block));
  TxnResult out{.succeeded = response.succeeded, .revision = response.header.revision, .found = {}};
  for (const rpc::ResponseOp& op : response.responses) {
    if (const auto* range = get_if<rpc::RangeResponse>(&op.response)) append_kvs(*range, out.found);
  }
  return out;
}

std::int64_t Cluster::grant(std::chrono::seconds ttl) {
  return impl_->lease_request<rpc::LeaseGrantResponse>(text("lease grant {}", ttl.count()))
      .id.value();
}

bool Cluster::keep_alive(std::int64_t lease) {
  const std::string line = text("lease keep-alive --once {:x}", lease);
  return impl_->lease_request<rpc::LeaseKeepAliveResponse>(line).ttl > 0;
}

void Cluster::revoke(std::int64_t lease) {
  (void)impl_->request(text("lease revoke {:x}", lease));
}

std::string Cluster::watch(std::string_view key, std::int64_t revision) {
  return impl_->start_watch("watch " + script::word_text(key) + revision_flag(revision));
}

std::string Cluster::watch_prefix(std::string_view prefix, std::int64_t revision) {
  return impl_->start_watch("watch --prefix " + script::word_text(prefix) +
                            revision_flag(revision));
}

Cluster::Received Cluster::received(std::string_view watch) const {
  const client::Watch* found = script::find_watch(impl_->interpreter.world(), watch).watch;
  if (found == nullptr) throw Error(text("there is no watch named {}", quoted(watch)));
  Received out{.events = {}, .canceled = found->state == client::Watch::State::Canceled};
  for (const rpc::WatchResponse& response : found->responses) {
    if (response.compact_revision != 0) out.compact_revision = response.compact_revision;
    for (const mvccpb::Event& event : response.events) {
      out.events.push_back(
          {.is_delete = event.type == mvccpb::EventType::Delete, .kv = public_kv(event.kv)});
    }
  }
  return out;
}

void Cluster::cancel(std::string_view watch) {
  impl_->execute("cancel " + script::word_text(watch));
}

void Cluster::crash(int member) {
  impl_->execute("crash " + impl_->member_name(member));
}

void Cluster::restart(int member) {
  impl_->execute("restart " + impl_->member_name(member));
}

void Cluster::partition(const std::vector<int>& members) {
  if (members.empty()) throw Error("expected at least one member to partition from the others");
  std::string line = "partition";
  for (const int member : members) line += " " + impl_->member_name(member);
  impl_->execute(line);
}

void Cluster::heal() {
  impl_->execute("heal");
}

Cluster::Duration Cluster::now() const {
  return Duration(impl_->interpreter.world().now().value());
}

// `run` leaves the clock at its last step, so the rest of the time passes as a step of its own.
void Cluster::advance(Duration duration) {
  const Duration began = now();
  impl_->execute("run " + duration_word(duration));
  const Duration end = began + duration;
  if (now() >= end || impl_->interpreter.break_met()) return;
  impl_->execute("perform " + sim::to_text(sim::Wait{.until = Nanos(end.count())}));
}

void Cluster::settle() {
  impl_->execute("settle");
}

int Cluster::await_leader() {
  impl_->execute("settle quorum");
  return leader();
}

void Cluster::run_until(std::string_view condition, Duration limit) {
  impl_->execute(text("until {} within {}", condition, duration_word(limit)));
}

// A function has no text form, so the run records the step at which it became true.
void Cluster::run_until(const std::function<bool()>& condition, Duration limit) {
  const std::string within = duration_word(limit);
  if (const auto step = impl_->find_step(condition, limit)) {
    return impl_->execute(text("until steps >= {} within {}", *step, within));
  }
  advance(limit);
  throw Error("the condition did not become true within " + within);
}

int Cluster::leader() const {
  return static_cast<int>(sim::leader_number(impl_->interpreter.world()));
}

std::vector<std::string> Cluster::violations() const {
  std::vector<std::string> out;
  for (const Violation& one : impl_->interpreter.found_violations()) {
    out.push_back(text("{} is violated: {}", one.invariant, one.sentence));
  }
  for (const script::WatchedInvariant& one : impl_->interpreter.invariants()) {
    if (one.broken_at) out.push_back(text("{} is violated at step {}", one.name, *one.broken_at));
  }
  return out;
}

std::string Cluster::run(std::string_view lines) {
  const auto script = script::parse_lines("script", lines);
  if (!script) throw_for(script.error());
  const script::Outcome outcome = script::play_lines(impl_->edit(), *script);
  if (outcome.error) throw_for(*outcome.error);
  return script::output_of(outcome);
}

void Cluster::save(const std::string& file) const {
  // A program has no --force and nobody to ask.
  const auto refuse = [&](const std::string& /*question*/) -> bool {
    throw Error(text("cannot write {}: it exists, and its name does not end in .orrery", file));
  };
  const auto output = platform::OutputFile::named(file, ".orrery", {.confirms = refuse});
  if (!output) throw Error(output.error().detail);
  const auto written =
      output->write(script::to_text(script::record(impl_->interpreter.timeline())));
  if (!written) throw Error(written.error().detail);
}

}  // namespace orrery
