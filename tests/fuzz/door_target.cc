// Fuzzes the API server with what a connection can deliver, in any order: methods, payloads, tokens, streams and
// disconnects.
#include "base/assert.h"
#include "proto/codec.h"
#include "proto/rpc/methods.h"
#include "proto/rpc/rpc.h"
#include "serve/server/live_world.h"
#include "serve/server/lock_election_services.h"
#include "tests/fuzz/targets.h"

namespace orrery::parser_fuzz {
namespace {

using net::CallId;
using net::LiveWorld;
using net::RpcEvent;

constexpr std::size_t kMaxRequests = 24;
constexpr Nanos kBetween = millis(20);

// One member, with users or without; made once, copied for each input.
LiveWorld newborn(bool with_users) {
  sim::WorldConfig config;
  config.members = 1;
  config.settings = net::live_settings();
  config.settings.users.bcrypt_cost = 4;  // for speed
  config.settings.users.bcrypt_cost = 4;
  LiveWorld out(config, false);
  check(out.settle().has_value(), "one member elects itself");
  if (!with_users) return out;
  std::vector<rpc::Request> requests{
      rpc::AuthRequest(rpc::AuthUserAddRequest{
          .name = "root", .password = "r", .options = {}, .hashed_password = {}}),
      rpc::AuthRequest(rpc::AuthUserGrantRoleRequest{.user = "root", .role = "root"}),
      rpc::AuthRequest(rpc::AuthEnableRequest{})};
  for (const rpc::Request& request : requests) {
    const net::RpcRequest requested{
        .call_id = net::new_call_id(), .caller = {.peer = "setup"}, .request = request};
    out.submit({requested}, out.world().now());
    (void)out.run_until(out.world().now() + 1'000);
  }
  (void)out.take_responses();
  return out;
}

class Reader {
 public:
  explicit Reader(BytesView input) : input_(input) {}

  bool empty() const { return input_.empty(); }

  std::uint8_t byte() {
    if (input_.empty()) return 0;
    const auto out = static_cast<std::uint8_t>(input_.front());
    input_.remove_prefix(1);
    return out;
  }

  // A length in one byte, and so many bytes.
  BytesView bytes() {
    const std::size_t requested_size = byte();  // before the rest is measured: it shortens it
    const std::size_t size = std::min(requested_size, input_.size());
    const BytesView out = input_.substr(0, size);
    input_.remove_prefix(size);
    return out;
  }

 private:
  BytesView input_;
};

class Callers {
 public:
  explicit Callers(const LiveWorld& world) : live_(world), now_(live_.world().now()) {}

  void request(Reader& reader) {
    const std::uint8_t what = reader.byte();
    const std::span<const rpc::Method> methods = rpc::methods();
    const rpc::Method& method = methods[what % methods.size()];
    const net::Caller caller{.member = 1,
                             .peer = std::string(1, static_cast<char>('a' + what % 3)),
                             .token = what >= 128 ? std::string(reader.bytes()) : std::string(),
                             .needs_leader = what % 5 == 0};
    const BytesView bytes = reader.bytes();
    if (what % 7 == 0) {
      bring(net::RpcCancelled{.call_id = some(reader.byte())});
    } else if (method.shape == rpc::Streaming::Watch) {
      watch(caller, bytes, reader.byte());
    } else if (what % 11 == 0) {
      bring(net::RpcBytesRead{.call_id = some(reader.byte()), .bytes = bytes.size()});
    } else {
      ask(method, caller, bytes);
    }
  }

  // It is well, and everybody who is not gone has an answer or waits.
  void end() {
    now_ = now_ + seconds(1).value();
    while (!live_.run_until(now_)) {
    }
    check(live_.world().member(1).status() == server::Status::Running, "the member lives");
    for (const client::ExternalClientResponse& response : live_.take_responses()) {
      check(response.ticket < net::new_call_id(), "only who asked is told something");
    }
  }

 private:
  void ask(const rpc::Method& method, const net::Caller& caller, BytesView bytes) {
    auto request = method.decode(bytes);
    if (!request) {
      check(!request.error().detail.empty(), "a refusal has its reason");
      return;
    }
    const auto again = method.decode(method.encode(*request));
    check(again.has_value() && *again == *request, "a request that was read is written the same");
    tickets_.push_back(net::new_call_id());
    const client::ExternalClientCommand line = client::ExternalClientRequest{
        .ticket = tickets_.back(), .via = 1, .request = *request, .token = {}};
    const auto read = client::parse_external_client(client::to_text(line));
    check(read.has_value() && *read == line, "what is let in can be recorded");
    bring(net::RpcRequest{
        .call_id = tickets_.back(), .caller = caller, .request = std::move(*request)});
  }

  void watch(const net::Caller& caller, BytesView bytes, std::uint8_t on) {
    auto request = rpc::decode<rpc::WatchRequest>(bytes);
    if (!request) return;
    const bool opens = on % 2 == 0 || streams_.empty();
    if (opens) streams_.push_back(net::new_call_id());
    bring(net::RpcWatchRequest{.call_id = streams_[on % streams_.size()],
                               .caller = caller,
                               .request = std::move(*request)});
  }

  CallId some(std::uint8_t which) const {
    const auto& from = which % 2 == 0 ? tickets_ : streams_;
    return from.empty() ? CallId(1) : from[which % from.size()];
  }

  void bring(RpcEvent event) {
    now_ = now_ + kBetween.value();
    live_.submit({std::move(event)}, now_);
    now_ = now_ + 1'000;  // time for a few fsyncs
    (void)live_.run_until(now_);
  }

  LiveWorld live_;
  Nanos now_;
  std::vector<CallId> tickets_;
  std::vector<CallId> streams_;
};

Bytes request_of(std::string_view path, const Bytes& request) {
  std::uint8_t at = 0;
  for (const rpc::Method& method : rpc::methods()) {
    if (method.path == path) break;
    ++at;
  }
  return Bytes{static_cast<char>(at), static_cast<char>(request.size())} + request;
}

}  // namespace

std::vector<Bytes> api_seeds() {
  rpc::PutRequest put;
  put.key = Blob("k");
  put.value = Blob("v");
  rpc::TxnRequest txn;
  txn.success.push_back({put});
  rpc::WatchCreateRequest watch;
  watch.key = Blob("k");
  const Bytes quiet(1, '\0');
  const Bytes loud(1, '\1');
  const Bytes common =
      request_of("/etcdserverpb.KV/Put", rpc::encode(put)) +
      request_of("/etcdserverpb.Watch/Watch", rpc::encode(rpc::WatchRequest(watch))) + quiet +
      request_of("/etcdserverpb.KV/Txn", rpc::encode(txn)) +
      request_of("/etcdserverpb.Lease/LeaseGrant", Bytes("\x08\x05")) +
      request_of("/etcdserverpb.Maintenance/Status", {});
  return {quiet + common, loud + common};
}

void run_api_server(BytesView input) {
  static const LiveWorld plain = newborn(false);
  static const LiveWorld guarded = newborn(true);
  Reader reader(input);
  Callers callers(reader.byte() % 2 == 0 ? plain : guarded);
  for (std::size_t i = 0; i < kMaxRequests && !reader.empty(); ++i) callers.request(reader);
  callers.end();
  // Recipes read their own messages.
  for (const auto method : {net::ExtraMethod::Lock, net::ExtraMethod::Proclaim}) {
    (void)net::decode_extra_request(method, input);
  }
}

}  // namespace orrery::parser_fuzz
