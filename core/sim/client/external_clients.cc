#include "sim/client/external_clients.h"

#include <utility>

#include "proto/codec.h"
#include "proto/rpc/rpc.h"
#include "server/watches/http2.h"
#include "sim/client/client.h"

namespace orrery::client {

using server::Channel;
using server::Effects;
using server::Packet;

namespace {

void send_to(Effects& effects, std::uint32_t client, std::uint32_t member,
             server::Payload payload) {
  effects.send(Packet{server::client_address(client), server::member_address(member),
                      Channel::Calls, std::move(payload)});
}

}  // namespace

void ExternalClients::submit(Effects& effects, std::uint32_t client,
                             const ExternalClientCommand& command) {
  visit([&](const auto& held) { begin(effects, client, held); }, command);
}

void ExternalClients::begin(Effects& effects, std::uint32_t client,
                            const ExternalClientRequest& ask) {
  calls_.put(ask.ticket, {.via = ask.via, .request = ask.request, .asked = effects.now()});
  send_to(effects, client, ask.via,
          server::CallRequest{.call = ask.ticket, .request = ask.request, .token = ask.token});
}

void ExternalClients::begin(Effects& effects, std::uint32_t client,
                            const ExternalClientWatch& watch) {
  streams_.at_or_new(watch.ticket).via = watch.via;
  server::WatchCall call;
  call.stream = watch.ticket;
  call.request = watch.request;
  call.token = watch.token;
  send_to(effects, client, watch.via, std::move(call));
}

void ExternalClients::begin(Effects& effects, std::uint32_t client,
                            const ExternalClientRead& read) {
  Stream* stream = streams_.edit(read.ticket);
  if (stream == nullptr) return;
  const std::uint64_t bytes = std::min(read.bytes, stream->unread);
  if (bytes == 0) return;
  stream->unread -= bytes;
  send_to(effects, client, stream->via,
          server::WindowUpdate{.stream = read.ticket, .bytes = bytes});
}

void ExternalClients::begin(Effects& effects, std::uint32_t client, const ExternalClientEnd& end) {
  if (const Call* call = calls_.find(end.ticket)) {
    const std::uint32_t via = call->via;
    calls_.erase(end.ticket);
    return send_to(effects, client, via,
                   server::CallReset{.number = end.ticket, .is_watch = false});
  }
  const Stream* stream = streams_.find(end.ticket);
  if (stream == nullptr) return;
  const std::uint32_t via = stream->via;
  streams_.erase(end.ticket);
  // The connection ends with its last stream, and so does its flow-control count.
  if (streams_.empty()) taken_.clear();
  send_to(effects, client, via, server::CallReset{.number = end.ticket, .is_watch = true});
}

// Connection-level credit is returned at once, as in grpc-go. Stream-level credit waits until the program reads.
void ExternalClients::take_bytes(Effects& effects, const Packet& packet, std::uint64_t bytes) {
  std::uint64_t& taken = taken_.at_or_new(packet.from.no);
  taken += bytes;
  if (taken < static_cast<std::uint64_t>(server::kConnectionWindow) / 4) return;
  send_to(effects, packet.to.no, packet.from.no,
          server::WindowUpdate{.stream = 0, .bytes = std::exchange(taken, 0)});
}

bool ExternalClients::receive(Effects& effects, const Packet& packet,
                              std::vector<ExternalClientResponse>& responses) {
  if (const auto* answer = get_if<server::CallAnswer>(&packet.payload)) {
    if (!calls_.erase(answer->call)) return false;
    responses.push_back({.ticket = answer->call, .what = answer->response, .error = answer->error});
    return true;
  }
  if (const auto* chunk = get_if<server::SnapshotChunk>(&packet.payload)) {
    if (!calls_.contains(chunk->call)) return false;
    responses.push_back({.ticket = chunk->call,
                         .what = rpc::Response(rpc::MaintenanceResponse(chunk->response)),
                         .is_last = false});
    return true;
  }
  if (const auto* event = get_if<server::WatchAnswer>(&packet.payload)) {
    Stream* stream = streams_.edit(event->stream);
    if (stream == nullptr) return false;
    take_bytes(effects, packet, event->bytes);
    ++stream->responses;
    stream->unread += event->bytes;
    responses.push_back({.ticket = event->stream,
                         .what = event->response,
                         .is_last = false,
                         .bytes = event->bytes});
    return true;
  }
  if (const auto* frame = get_if<server::DataFrame>(&packet.payload)) {
    if (!streams_.contains(frame->stream)) return false;
    take_bytes(effects, packet, frame->bytes);
    // The external client reads only whole messages, so credit for a partial one is returned at once.
    const server::WindowUpdate update{.stream = frame->stream, .bytes = frame->bytes};
    send_to(effects, packet.to.no, packet.from.no, update);
    return true;
  }
  if (holds_alternative<server::ConnectionReset>(packet.payload)) lose(packet.from.no, responses);
  return false;
}

// The member's process has ended, so fail every call that is waiting for it.
void ExternalClients::lose(std::uint32_t via, std::vector<ExternalClientResponse>& responses) {
  const Error gone = fail(Errc::Stopped).error();
  std::vector<CallId> calls;
  for (const auto& [call_id, call] : calls_) {
    if (call.via == via) calls.push_back(call_id);
  }
  std::vector<CallId> streams;
  for (const auto& [call_id, stream] : streams_) {
    if (stream.via == via) streams.push_back(call_id);
  }
  for (const CallId call_id : calls) {
    calls_.erase(call_id);
    responses.push_back({.ticket = call_id, .error = gone});
  }
  for (const CallId call_id : streams) {
    streams_.erase(call_id);
    responses.push_back({.ticket = call_id, .what = rpc::WatchResponse{}, .error = gone});
  }
  taken_.erase(via);
}

void ExternalClients::stand_at(std::uint32_t member) {
  std::vector<CallId> calls;
  for (const auto& [call_id, call] : calls_) calls.push_back(call_id);
  for (const CallId call_id : calls) calls_.edit(call_id)->via = member;
  std::vector<CallId> streams;
  for (const auto& [call_id, stream] : streams_) streams.push_back(call_id);
  for (const CallId call_id : streams) streams_.edit(call_id)->via = member;
}

void Client::stand_at(std::uint32_t member) {
  state_.external_clients.stand_at(member);
  for (std::uint64_t no = 1; no < state_.next_call; ++no) {
    if (Call* call = state_.calls.edit(no)) call->via = member;
  }
  std::vector<std::uint64_t> watches;
  for (const auto& [no, watch] : state_.watches) watches.push_back(no);
  for (const std::uint64_t no : watches) state_.watches.edit(no)->via = member;
}

}  // namespace orrery::client
