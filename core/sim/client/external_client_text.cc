// Formats and parses the commands of external clients as lines of a saved run.
#include <array>
#include <optional>

#include "base/overloaded.h"
#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "proto/codec.h"
#include "proto/rpc/methods.h"
#include "proto/rpc/rpc.h"
#include "sim/client/external_clients.h"

namespace orrery::client {
namespace {

std::string with_token(const std::string& line, const std::string& token) {
  return token.empty() ? line : line + " " + token;
}

// Empty bytes are written as "=", so that the word is not missing.
std::string word_of(BytesView bytes) {
  return bytes.empty() ? "=" : base64(bytes);
}

std::optional<std::string> bytes_of_word(std::string_view word) {
  return word == "=" ? std::optional<std::string>("") : from_base64(word);
}

std::optional<std::uint32_t> member_of(std::string_view word) {
  if (!word.starts_with('n')) return std::nullopt;
  return whole_number<std::uint32_t>(word.substr(1));
}

Result<ExternalClientCommand> unreadable(std::string_view line) {
  return fail(
      Errc::Syntax,
      text("cannot parse the recorded action {}. An action that starts with `guest` records what "
           "an external client, such as etcdctl, did. Expected `guest ID MEMBER ask PATH BASE64`, "
           "`guest ID MEMBER watch BASE64`, `guest ID read BYTES`, `guest ID end` or `guest left`",
           excerpt(line)));
}

Result<ExternalClientCommand> read_ask(std::string_view line, CallId call_id, std::uint32_t via,
                                       const std::vector<std::string_view>& tokens) {
  const rpc::Method* method = tokens.size() < 6 ? nullptr : rpc::find_method(tokens[4]);
  const auto bytes = tokens.size() < 6 ? std::nullopt : bytes_of_word(tokens[5]);
  if (method == nullptr || method->decode == nullptr || !bytes || tokens.size() > 7) {
    return unreadable(line);
  }
  auto request = method->decode(*bytes);
  if (!request) return fail(request.error());
  return ExternalClientCommand(
      ExternalClientRequest{.ticket = call_id,
                            .via = via,
                            .request = std::move(*request),
                            .token = std::string(tokens.size() == 7 ? tokens[6] : "")});
}

Result<ExternalClientCommand> read_watch(std::string_view line, CallId call_id, std::uint32_t via,
                                         const std::vector<std::string_view>& tokens) {
  const auto bytes = tokens.size() < 5 ? std::nullopt : bytes_of_word(tokens[4]);
  if (!bytes || tokens.size() > 6) return unreadable(line);
  auto request = rpc::decode<rpc::WatchRequest>(*bytes);
  if (!request) return fail(request.error());
  return ExternalClientCommand(
      ExternalClientWatch{.ticket = call_id,
                          .via = via,
                          .request = std::move(*request),
                          .token = std::string(tokens.size() == 6 ? tokens[5] : "")});
}

}  // namespace

std::string to_text(const ExternalClientCommand& command) {
  return visit(
      Overloaded{[](const ExternalClientRequest& ask) {
                   const rpc::Method* method = rpc::method_of(ask.request);
                   const std::string_view path = method == nullptr ? "nothing" : method->path;
                   const Bytes bytes = method == nullptr ? Bytes() : method->encode(ask.request);
                   return with_token(
                       text("guest {} n{} ask {} {}", ask.ticket, ask.via, path, word_of(bytes)),
                       ask.token);
                 },
                 [](const ExternalClientWatch& watch) {
                   return with_token(text("guest {} n{} watch {}", watch.ticket, watch.via,
                                          word_of(rpc::encode(watch.request))),
                                     watch.token);
                 },
                 [](const ExternalClientRead& read) {
                   return text("guest {} read {}", read.ticket, read.bytes);
                 },
                 [](const ExternalClientEnd& end) { return text("guest {} end", end.ticket); },
                 [](const ExternalClientLeft&) { return std::string("guest left"); }},
      command);
}

Result<ExternalClientCommand> parse_external_client(std::string_view line) {
  const std::vector<std::string_view> tokens = split_fields(line, " ");
  if (line == "guest left") return ExternalClientCommand(ExternalClientLeft{});
  const auto call_id =
      tokens.size() < 3 || tokens[0] != "guest" ? std::nullopt : whole_number<CallId>(tokens[1]);
  if (!call_id) return unreadable(line);
  if (tokens[2] == "end" && tokens.size() == 3)
    return ExternalClientCommand(ExternalClientEnd{*call_id});
  if (tokens[2] == "read" && tokens.size() == 4) {
    const auto bytes = whole_number(tokens[3]);
    if (!bytes) return unreadable(line);
    return ExternalClientCommand(ExternalClientRead{*call_id, *bytes});
  }
  const auto via = member_of(tokens[2]);
  if (!via || tokens.size() < 4) return unreadable(line);
  if (tokens[3] == "ask") return read_ask(line, *call_id, *via, tokens);
  if (tokens[3] == "watch") return read_watch(line, *call_id, *via, tokens);
  return unreadable(line);
}

}  // namespace orrery::client
