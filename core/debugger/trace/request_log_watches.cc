// Follows watches: their creation, the groups that their watchers move through, their events and their end.
#include <algorithm>

#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "sim/world_lookups.h"
#include "trace/decision.h"
#include "trace/request_log.h"

namespace orrery::trace {
namespace {

// A watch's error has only a text, which may be wrapped by gRPC.
Error error_of_reason(const std::string& reason) {
  for (const Errc code : {Errc::PermissionDenied, Errc::UserEmpty, Errc::AuthOldRevision,
                          Errc::InvalidAuthToken, Errc::NoLeader, Errc::Compacted}) {
    if (reason.ends_with(wire_text(code))) return {code, reason};
  }
  return {Errc::Unmapped, reason};
}

}  // namespace

RequestNumber RequestLog::begin_watch(std::uint32_t client, std::uint64_t number,
                                      const rpc::WatchCreateRequest& create) {
  rpc::RangeRequest keys;
  keys.key = create.key;
  keys.range_end = create.range_end;
  keys.revision = create.start_revision;
  TracedRequest& begun = begin_request(client, number, keys);
  begun.is_watch = true;
  begun.text = "watch " + narration::describe_range(create.key, create.range_end);
  if (create.start_revision != 0) begun.text += text(" --rev {}", create.start_revision);
  return begun.no;
}

void RequestLog::end_watch(RequestNumber no, const rpc::WatchResponse& last) {
  std::optional<Error> error;
  if (!last.cancel_reason.empty()) error = error_of_reason(last.cancel_reason);
  if (last.compact_revision > 0) error = fail(Errc::Compacted).error();
  end_request(no, error, {});
  edit(no).revision = last.compact_revision;
}

void RequestLog::observe_watch(std::uint32_t client, std::uint64_t number, const client::Watch* was,
                               const client::Watch& is) {
  const client::Watch fresh;
  if (was == nullptr) {
    TracedRequest& begun = edit(begin_watch(client, number, is.request));
    begun.watch_name = is.name;
    begun.user = is.login.name;
    begun.is_program = is.program != 0;
    watches_[{client, number}] = {.request = begun.no, .step = step_};
    was = &fresh;
  }
  const RequestNumber no = of_watch(client, number);
  if (no == 0) return;
  if (is.create_order != 0 && is.create_order != was->create_order) {
    streams_.emplace(ClientKey(client, is.stream), begin_attempt(no, is.via));
  }
  if (!at(no).attempts.empty()) {
    const Link latest{.request = no, .attempt = at(no).attempts.size() - 1};
    if (is.paused != was->paused) mark(latest, TraceStage::Paused, 0, is.paused ? 1 : 0);
    if (is.events != was->events) {
      mark(latest, TraceStage::Events, 0, is.next_revision - 1, is.events - was->events);
    }
  }
  if (is.state != client::Watch::State::Canceled || was->state == is.state) return;
  const auto& received = is.buffered.empty() ? is.responses : is.buffered;
  end_watch(no, received.empty() ? rpc::WatchResponse() : received.back());
}

void RequestLog::observe_external_watches(const Scene& scene, const client::Client& was,
                                          const client::Client& is) {
  const auto* sent = sim::external_client_submitted<client::ExternalClientWatch>(scene.action);
  const auto* create = sent == nullptr ? nullptr : get_if<rpc::WatchCreateRequest>(&sent->request);
  if (create != nullptr) {
    const RequestNumber no = begin_watch(scene.client, sent->ticket, *create);
    edit(no).is_external = true;
    streams_.emplace(ClientKey(scene.client, sent->ticket), begin_attempt(no, sent->via));
  }
  std::optional<Error> lost;
  for (const client::ExternalClientResponse& client_response : scene.after.external_responses()) {
    const auto* response = get_if<rpc::WatchResponse>(&client_response.what);
    if (response == nullptr) continue;
    if (client_response.error) lost = client_response.error;
    if (!client_response.error)
      observe_external_response(scene.client, client_response.ticket, *response);
  }
  difference(was.external_clients().streams(), is.external_clients().streams(),
             [&](client::CallId call_id, const auto* /*then*/, const auto* now) {
               if (now != nullptr) return;
               const auto [first, last] = streams_.equal_range({scene.client, call_id});
               for (auto one = first; one != last; ++one) {
                 const RequestNumber no = one->second.request;
                 if (at(no).last_step == 0) end_request(no, lost, {});
               }
             });
}

void RequestLog::observe_external_response(std::uint32_t client, client::CallId call_id,
                                           const rpc::WatchResponse& response) {
  if (response.events.empty() && !response.canceled) return;
  const bool is_refusal = response.created && response.canceled;
  const bool ends_stream = !response.created && response.watch_id == watch::kInvalidWatchId;
  const auto [first, last] = streams_.equal_range({client, call_id});
  for (auto one = first; one != last; ++one) {
    const Link& link = one->second;
    const Milestone* received = attempt_of(link).find(TraceStage::Received, step_);
    const std::int64_t id = is_refusal ? watch::kInvalidWatchId : response.watch_id;
    const bool is_meant = ends_stream || (received != nullptr && received->number == id);
    if (!is_meant || at(link.request).last_step != 0) continue;
    if (response.canceled) {
      end_watch(link.request, response);
    } else {
      mark(link, TraceStage::Events, 0, response.events.back().kv.mod_revision,
           response.events.size());
    }
    if (!ends_stream) return;
  }
}

// Returns the attempt whose creation the step has handled, or null. A stream handles its requests in order.
const RequestLog::Link* RequestLog::take_creation(const Scene& scene) {
  if (!scene.on_lane(server::LaneKind::StreamRecv)) return nullptr;
  const server::StreamLane* was = scene.was->streams.find(scene.lane->no);
  const server::StreamLane* is = scene.is->streams.find(scene.lane->no);
  if (was == nullptr || is == nullptr || is->inbox.size() >= was->inbox.size()) return nullptr;
  const auto* create = get_if<rpc::WatchCreateRequest>(&was->inbox.front());
  if (create == nullptr) return nullptr;
  const auto [first, last] = streams_.equal_range({was->client.no, was->client_stream});
  const auto found = std::find_if(first, last, [&](const auto& row) {
    const RpcAttempt& attempt = attempt_of(row.second);
    return attempt.member == scene.member && attempt.find(TraceStage::Received, step_) == nullptr &&
           at(row.second.request).keys.front().key == create->key;
  });
  return found == last ? nullptr : &found->second;
}

void RequestLog::observe_watchers(const Scene& scene) {
  if (streams_.empty()) return;
  const Link* creation = take_creation(scene);
  const auto received = [&](std::int64_t id) {
    mark(*creation, TraceStage::Received, scene.member, id);
    mark(*creation, TraceStage::Checked, scene.member, auth_revision_of(*scene.was));
  };
  const auto changed = [&](watch::WatcherKey watcher_key, const watch::Watcher* was,
                           const watch::Watcher* is) {
    const MemberKey key =
        key_on(scene.after, scene.member, watcher_key.stream.value(), watcher_key.id);
    if (was == nullptr && creation != nullptr) {
      received(watcher_key.id);
      watchers_[key] = {.request = creation->request, .attempt = creation->attempt, .step = step_};
      creation = nullptr;
    }
    const auto known = watchers_.find(key);
    if (known == watchers_.end()) return;
    if (is == nullptr) return mark(known->second, TraceStage::Unwatched, scene.member);
    // Each retry takes a victim out of its batch and puts it back, which is no move.
    const auto place = [](const watch::Watcher& one) {
      return one.place == watch::Place::Moving ? watch::Place::Victim : one.place;
    };
    if (was != nullptr && place(*was) == place(*is)) return;
    mark(known->second, TraceStage::Placed, scene.member, static_cast<std::int64_t>(place(*is)),
         static_cast<std::uint64_t>(is->min_revision));
  };
  difference(scene.was->watches.watchers(), scene.is->watches.watchers(), changed);
  if (creation != nullptr) received(watch::kInvalidWatchId);
}

}  // namespace orrery::trace
