#include "server/watches/stream_lanes.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/assert.h"
#include "base/condition_trace.h"
#include "base/text.h"
#include "server/calls/client_disconnect.h"
#include "server/context.h"

namespace orrery::server {

static watch::StreamContext stream_context(const Context& context) {
  return {.header = header(context, context.memory.store.current_revision())};
}

// The progress timer ticks at whole intervals after the stream was opened, but only while a watch wants it to.
static void arm_progress(StreamLane& lane, Nanos now) {
  if (lane.progress_every == Nanos(0) || lane.next_progress != Nanos(0)) return;
  const std::int64_t passed =
      (now.value() - lane.progress_from.value()) / lane.progress_every.value();
  lane.next_progress = lane.progress_from + (passed + 1) * lane.progress_every.value();
}

// ---- The receive loop

static bool names_token_errors(const Context& context) {
  if (!context.has_correction(Correction::WatchRefusalsDependOnRelease)) return true;
  if (context.release_does(Change::WatchReportsTokenErrors)) return true;
  return false;
}

static std::string watch_refusal(const Context& context, Errc why) {
  if (names_token_errors(context)) {
    if (why == Errc::InvalidAuthToken)
      return text("rpc error: code = Unauthenticated desc = {}", wire_text(why));
    if (why == Errc::UserEmpty || why == Errc::AuthOldRevision)
      return text("rpc error: code = InvalidArgument desc = {}", wire_text(why));
  }
  return text("rpc error: code = PermissionDenied desc = {}", wire_text(Errc::PermissionDenied));
}

// A watch requires read permission on its keys, which is checked only when it is created.
static std::string permission_error(Context& context, const StreamLane& lane) {
  auth::AuthStore& auth = context.memory.auth;
  const auto* create = get_if<rpc::WatchCreateRequest>(&lane.inbox.front());
  if (!auth.enabled() || create == nullptr) return {};
  const auto user = lane.token.empty() ? std::optional(auth::AuthInfo{})
                                       : auth.info_of(lane.token, context.token_clock());
  /// Go on only if the auth token is valid.
  if (!user.has_value()) return watch_refusal(context, Errc::InvalidAuthToken);
  Blob key = create->key;
  if (context.has_correction(Correction::EmptyWatchKeyIsSmallest) && key.empty())
    key = Blob(BytesView("\0", 1));
  BytesView range_end = create->range_end.view();
  if (!context.release_does(Change::OpenEndedWatchIsAuthorized) &&
      range_end == BytesView("\0", 1)) {
    range_end = {};
  }
  const auto allowed = auth.may_read(*user, key, range_end);
  return allowed ? "" : watch_refusal(context, allowed.error().code);
}

// Creating a watcher reads the store's revision and joins a group in one step, for which the watch mutex must be free.
// A write that came between the two would be neither in the watcher's past nor in its future.
void stream_recv_loop(Context& context, std::uint64_t no) {
  VolatileState& memory = context.memory;
  StreamLane* lane = memory.streams.edit(no);
  check(lane != nullptr, "the stream is open");
  context.member.touch_stream(no);
  // Two rare cases: the client has gone, or the last request's response still waits for room in the control channel.
  if (lane->closing) return close_stream(context, no);
  if (lane->stream.unsent) {
    watch::push_control(lane->stream);
    return;
  }

  // The usual case: take the client's next request, such as one to create a watcher.
  const rpc::WatchRequest& request = lane->inbox.front();
  watch::StreamContext known = stream_context(context);
  known.permission_error = permission_error(context, *lane);
  const watch::Received received = watch::on_request(lane->stream, memory.watches, request, known);
  const auto* create = get_if<rpc::WatchCreateRequest>(&request);
  if (create != nullptr && create->progress_notify) arm_progress(*lane, context.now());
  if (received == watch::Received::Done) lane->inbox.drop_front(1);
  if (lane->inbox.empty()) memory.waiting_streams.erase(no);
  arm_watch_loops(context);
}

Readiness stream_recv_readiness(const ConstContext& context, const StreamLane& lane) {
  if (lane.closing) return ready_if(watch_mutex_is_free(context));
  if (lane.stream.unsent) {
    const watch::ControlChannel& control = lane.stream.control;
    /// True if the control channel has a free slot.
    const bool has_room = control.used() < control.slots();
    return ready_if(has_room);
  }
  /// Go on only if a request has arrived on the stream.
  if (lane.inbox.empty()) return kBlocked;
  // The answer's header has the store's revision, so a request counts as a read.
  return ready_if(client_port_is_open(context) && may_begin_read(context) &&
                  watch_mutex_is_free(context));
}

// ---- The send loop

static void send_response(Context& context, StreamLane& lane) {
  write_response(context, lane.client, lane.client_stream, watch::take_response(lane.stream));
}

static void tick(Context& context, StreamLane& lane) {
  watch::tick_progress(lane.stream, context.memory.watches, stream_context(context));
  lane.next_progress = Nanos(0);
  const auto& options = lane.stream.options;
  const bool is_requested =
      std::ranges::any_of(options, [](const auto& entry) { return entry.second.progress_notify; });
  if (is_requested) arm_progress(lane, context.now());
}

// In Go this is a select, which takes any case that is ready. Here the simulator has made that choice.
// Event and Control only fill the outbox. Response is the case that sends.
void stream_send_loop(Context& context, std::uint64_t no, SendCase choice) {
  VolatileState& memory = context.memory;
  StreamLane* lane = memory.streams.edit(no);
  check(lane != nullptr, "the stream is open");
  context.member.touch_stream(no);
  if (choice == SendCase::Event) {
    const auto previous = [&](const Blob& key, std::int64_t revision) {
      const ConditionTrace untraced(nullptr);  // what this finds does not decide the step
      const auto found = memory.store.find(memory.backend, backend::View::Read, key, revision);
      return found ? *found : std::nullopt;
    };
    watch::take_event(lane->stream, memory.watches, stream_context(context), previous);
  } else if (choice == SendCase::Control) {
    watch::take_control(lane->stream);
  } else if (choice == SendCase::Progress) {
    tick(context, *lane);
  } else {  // SendCase::Response
    send_response(context, *lane);
  }
}

Readiness stream_send_readiness(const ConstContext& context, std::uint64_t no,
                                const StreamLane& lane, SendCase choice) {
  /// Go on only if the client has not closed the stream.
  if (lane.closing) return kBlocked;
  if (choice == SendCase::Response) {
    /// Go on only if a response is ready to go out.
    if (lane.stream.outbox.empty()) return kBlocked;
    // This is where a client that does not read holds up the loop.
    const Http2Connection* connection = context.memory.connections.find(lane.client.no);
    return ready_if(connection == nullptr || connection->has_capacity(lane.client_stream));
  }
  if (choice == SendCase::Progress) {
    /// Go on only if a watcher wants to hear of progress unasked.
    if (lane.next_progress == Nanos(0)) return kBlocked;
  }
  /// Go on only if the last response has gone out.
  if (!lane.stream.outbox.empty()) return kBlocked;
  if (choice == SendCase::Progress) return ready_at(lane.next_progress);
  if (choice == SendCase::Event) {
    /// True if the event channel has a batch.
    const bool has_batch = context.memory.watches.has_event(watch::StreamId(no));
    return ready_if(has_batch);
  }
  /// True if the control channel has a response.
  const bool has_answer = !lane.stream.control.empty();
  return ready_if(has_answer);
}

// ---- Waking the loops

void arm_watch_loops(Context& context) {
  VolatileState& memory = context.memory;
  const Nanos now = context.now();
  if (!memory.watches.unsynced().empty() && memory.sync.next <= now) {
    memory.sync.next = next_tick_after(now, context.settings().watches.sync_interval);
  }
  if (memory.watches.has_victims() && memory.victims.next <= now) {
    memory.victims.next = next_tick_after(now, context.settings().watches.victim_interval);
  }
}

void touch_stream_of(Context& context, watch::StreamId stream) {
  context.member.touch_stream(stream.value());
}

void open_progress_ticker(const Context& context, StreamLane& lane) {
  const Nanos base = context.settings().watches.progress_interval;
  if (base == Nanos(0)) return;
  const std::uint64_t random = context.effects.draw(
      Purpose::WatchProgress, context.member.id().value(), lane.stream.id.value());
  lane.progress_every = watch::progress_interval(base, random);
  lane.progress_from = context.now();
}

// ---- Streams that require a leader
//
// A member that is partitioned from the others applies nothing, so its watchers hear nothing, while their connections
// stay healthy. A client can ask to have its stream ended in that case, and then watch at another member.

static std::vector<std::uint64_t> streams_needing_leader(const VolatileState& memory) {
  std::vector<std::uint64_t> out;
  for (const auto& [no, lane] : memory.streams) {
    if (lane.needs_leader && !lane.closing) out.push_back(no);
  }
  return out;
}

bool has_lost_leader(const VolatileState& memory) {
  return memory.seen_leader == NodeId(0) && memory.leader_since != Nanos(0);
}

// gRPC sends a stream's status in its trailers, which flow control does not hold back.
void send_stream_error(Context& context, const Address& client, std::uint64_t client_stream,
                       Errc why) {
  rpc::WatchResponse response;
  response.watch_id = -1;
  response.canceled = true;
  response.cancel_reason = wire_text(why);
  context.note("ends stream {} of {}, which requires a {}", client_stream, to_text(client),
               why == Errc::NoLeader ? "leader" : "voter");
  context.send(client, Channel::Calls,
               WatchAnswer{.stream = client_stream, .response = std::move(response), .bytes = 0});
}

void end_leaderless_streams(Context& context) {
  constexpr int kElectionTimeouts = 3;
  if (!has_lost_leader(context.memory)) return;
  const int limit = kElectionTimeouts * context.settings().raft.election_ticks;
  for (const std::uint64_t no : streams_needing_leader(context.memory)) {
    StreamLane& lane = *context.memory.streams.edit(no);
    if (++lane.leaderless_ticks < limit) continue;
    const Address client = lane.client;
    const CallReset reset{.number = lane.client_stream, .is_watch = true};
    send_stream_error(context, client, reset.number, Errc::NoLeader);
    receive_reset(context, client, reset);
  }
}

void reset_leaderless_ticks(Context& context) {
  for (const std::uint64_t no : streams_needing_leader(context.memory)) {
    context.memory.streams.edit(no)->leaderless_ticks = 0;
  }
}

}  // namespace orrery::server
