// Formats and parses a message from a member in another process as a line of a saved run: "arrive n1 SENDER CHANNEL
// KIND WORDS".
#include <array>
#include <optional>
#include <utility>
#include <vector>

#include "base/overloaded.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "datadir/disk_archive.h"
#include "datadir/dump.h"
#include "disk/disk.h"
#include "proto/codec.h"
#include "proto/raftpb.h"
#include "proto/rpc/methods.h"
#include "proto/rpc/rpc.h"
#include "sim/action.h"

namespace orrery::sim {
namespace {

using server::Payload;
using Tokens = std::vector<std::string_view>;

constexpr std::size_t kHead = 5;  // the words that precede the payload's own fields

// Empty bytes are written as "-", so that the word is not missing.
std::string coded(BytesView bytes) {
  return bytes.empty() ? "-" : base64(bytes);
}

Result<Bytes> decoded(std::string_view word) {
  return word == "-" ? Result<Bytes>(Bytes()) : datadir::unbase64(word);
}

// -- responses between members

struct AnswerKind {
  std::string_view name;
  std::optional<Bytes> (*encode)(const rpc::Response& response);
  Result<rpc::Response> (*decode)(BytesView bytes);
};

template <class Service, class Answer>
constexpr AnswerKind answer_kind(std::string_view name) {
  return {.name = name,
          .encode = [](const rpc::Response& response) -> std::optional<Bytes> {
            const auto* answer = get_if<Answer>(get_if<Service>(&response));
            if (answer == nullptr) return std::nullopt;
            return rpc::encode(*answer);
          },
          .decode = [](BytesView bytes) -> Result<rpc::Response> {
            auto answer = rpc::decode<Answer>(bytes);
            if (!answer) return fail(answer.error());
            return rpc::Response(Service(std::move(*answer)));
          }};
}

constexpr std::array kAnswers{
    answer_kind<rpc::LeaseResponse, rpc::LeaseKeepAliveResponse>("renewal"),
    answer_kind<rpc::LeaseResponse, rpc::LeaseTimeToLiveResponse>("time"),
    answer_kind<rpc::ClusterResponse, rpc::MemberPromoteResponse>("promotion"),
    answer_kind<rpc::MaintenanceResponse, rpc::StatusResponse>("status"),
    answer_kind<rpc::MaintenanceResponse, rpc::HashKVResponse>("hash")};

std::string text_of(const server::CallAnswer& answer) {
  if (answer.error) return text("answer {} error {}", answer.call, coded(answer.error->detail));
  for (const AnswerKind& kind : kAnswers) {
    if (const auto bytes = kind.encode(answer.response)) {
      return text("answer {} {} {}", answer.call, kind.name, coded(*bytes));
    }
  }
  return text("answer {} nothing", answer.call);
}

// Recovers the error code from the error's text on the wire.
Error error_of(std::string message) {
  for (int code = 0; code < static_cast<int>(Errc::Unmapped); ++code) {
    const auto one = static_cast<Errc>(code);
    if (wire_text(one) == message) return {.code = one, .detail = std::move(message)};
  }
  return {.code = Errc::Unmapped, .detail = std::move(message)};
}

std::string text_of(const server::CallRequest& request) {
  const rpc::Method* method = rpc::method_of(request.request);
  if (method == nullptr) return text("ask {} nothing", request.call);
  return text("ask {} {} {}", request.call, method->path, coded(method->encode(request.request)));
}

std::string text_of(const CopyOnWrite<server::SnapshotPost>& post) {
  Bytes db;
  for (const Blob& block : post->db) {
    db.append(block.view());
    db.append(disk::kBlockBytes - block.size(), '\0');
  }
  return text("snapshot {} {} {}", post->transfer, coded(raftpb::encode(post->message)), coded(db));
}

std::string text_of(const Payload& payload) {
  return visit(
      Overloaded{[](const raftpb::Message& message) {
                   return "message " + coded(raftpb::encode(message));
                 },
                 [](const server::ConnectionReset&) { return std::string("lost"); },
                 [](const server::ConnectionMade&) { return std::string("connected"); },
                 [](const server::RemovedNotice& notice) {
                   return text("removed {:x}", notice.member.value());
                 },
                 [](const server::SnapshotReply& reply) {
                   return text("got {} {}", reply.transfer, reply.ok ? "ok" : "failed");
                 },
                 [](const CopyOnWrite<server::SnapshotPost>& post) { return text_of(post); },
                 [](const server::CallRequest& request) { return text_of(request); },
                 [](const server::CallAnswer& answer) { return text_of(answer); },
                 [](const auto&) { return std::string("nothing"); }},
      payload);
}

// -- parsing

std::unexpected<Error> unreadable(std::string_view why) {
  return fail(Errc::Syntax,
              text("received a malformed message from another Orrery process: {}", why));
}

Result<Payload> read_answer(std::uint64_t call, const Tokens& tokens) {
  const auto bytes = decoded(tokens[kHead + 2]);
  if (!bytes) return fail(bytes.error());
  server::CallAnswer out{.call = call, .error = {}, .response = {}};
  if (tokens[kHead + 1] == "error") {
    out.error = error_of(*bytes);
    return Payload(std::move(out));
  }
  for (const AnswerKind& kind : kAnswers) {
    if (kind.name != tokens[kHead + 1]) continue;
    auto response = kind.decode(*bytes);
    if (!response) return fail(response.error());
    out.response = std::move(*response);
    return Payload(std::move(out));
  }
  return unreadable("unknown response type");
}

Result<Payload> read_request(std::uint64_t call, const Tokens& tokens) {
  const rpc::Method* method = rpc::find_method(tokens[kHead + 1]);
  if (method == nullptr || method->decode == nullptr) return unreadable("unknown method");
  const auto bytes = decoded(tokens[kHead + 2]);
  if (!bytes) return fail(bytes.error());
  auto request = method->decode(*bytes);
  if (!request) return fail(request.error());
  return Payload(server::CallRequest{.call = call, .request = std::move(*request), .token = {}});
}

Result<Payload> read_snapshot(std::uint64_t transfer, const Tokens& tokens) {
  const auto message = decoded(tokens[kHead + 1]);
  const auto db = decoded(tokens[kHead + 2]);
  if (!message || !db) return unreadable("the snapshot is not valid base64");
  auto read = raftpb::decode<raftpb::Message>(*message);
  if (!read) return fail(read.error());
  return Payload(CopyOnWrite<server::SnapshotPost>(server::SnapshotPost{
      .transfer = transfer, .message = std::move(*read), .db = datadir::blocks_of(*db)}));
}

// Parses a payload of the form KIND NUMBER WORD [WORD].
Result<Payload> read_numbered(const Tokens& tokens) {
  const std::string_view kind = tokens[kHead - 1];
  const auto number = tokens.size() > kHead ? whole_number(tokens[kHead]) : std::nullopt;
  if (!number) return unreadable("a number is missing");
  if (kind == "got" && tokens.size() == kHead + 2) {
    return Payload(server::SnapshotReply{.transfer = *number, .ok = tokens.back() == "ok"});
  }
  if (tokens.size() != kHead + 3) return unreadable("it has the wrong number of fields");
  if (kind == "answer") return read_answer(*number, tokens);
  if (kind == "ask") return read_request(*number, tokens);
  if (kind == "snapshot") return read_snapshot(*number, tokens);
  return unreadable("unknown message kind");
}

Result<Payload> read_payload(const Tokens& tokens) {
  const std::string_view kind = tokens[kHead - 1];
  if (kind == "lost") return Payload(server::ConnectionReset{});
  if (kind == "connected") return Payload(server::ConnectionMade{});
  if (kind != "message" && kind != "removed") return read_numbered(tokens);
  if (tokens.size() != kHead + 1) return unreadable("it has the wrong number of fields");
  if (kind == "removed") {
    const auto id = whole_number(tokens.back(), 16);
    if (!id) return unreadable("the ID of the removed member is not a hexadecimal number");
    return Payload(server::RemovedNotice{NodeId(*id)});
  }
  const auto bytes = decoded(tokens.back());
  if (!bytes) return fail(bytes.error());
  auto message = raftpb::decode<raftpb::Message>(*bytes);
  if (!message) return fail(message.error());
  return Payload(std::move(*message));
}

}  // namespace

std::string to_text(const Arrive& arrival) {
  return text("arrive n{} {:x} {} {}", arrival.member, arrival.sender.value(),
              server::to_text(arrival.channel), text_of(*arrival.payload));
}

Result<Action> parse_arrival(std::string_view line) {
  const Tokens tokens = split_fields(line, " ");
  if (tokens.size() < kHead || !tokens[1].starts_with('n')) return unreadable("fields are missing");
  const auto member = whole_number(tokens[1].substr(1));
  const auto sender = whole_number(tokens[2], 16);
  if (!member || !sender) return unreadable("the sender or the receiver is missing");
  Arrive out{.sender = NodeId(*sender),
             .member = static_cast<std::uint32_t>(*member),
             .channel = server::Channel::General,
             .payload = {}};
  for (const auto channel :
       {server::Channel::Append, server::Channel::Snapshot, server::Channel::Calls}) {
    if (server::to_text(channel) == tokens[3]) out.channel = channel;
  }
  auto payload = read_payload(tokens);
  if (!payload) return fail(payload.error());
  out.payload = CopyOnWrite<Payload>(std::move(*payload));
  return Action(std::move(out));
}

}  // namespace orrery::sim
