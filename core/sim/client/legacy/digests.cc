// A saved run is checked against the digests of its worlds, so a digest can never change. The structs can. This file
// maps a call and a watch to the fields and numbers that their digests were first computed from.
#include "base/digest.h"
#include "sim/client/calls.h"
#include "sim/client/streams/watch.h"

namespace orrery::client {
namespace {

template <class... Fields>
Digest followed_by(Digest so_far, const Fields&... fields) {
  ((so_far = combine(so_far, digest_of(fields))), ...);
  return so_far;
}

// A call had the phases of a stream. It is never in Send between two steps.
StreamPhase stored_phase(UnaryCall::Phase phase) {
  if (phase == UnaryCall::Phase::AwaitConnection) return StreamPhase::AwaitConnection;
  return phase == UnaryCall::Phase::BackOff ? StreamPhase::BackOff : StreamPhase::Open;
}

// Even a program's call had a plan, which said whether it waits forever.
Digest stored_plan(const Call& call) {
  const CallPlan& plan = call.plan;
  const Digest out = followed_by(0, plan.logins, plan.lists_members_at, plan.client_urls,
                                 plan.finds_leader, plan.checks_alarms);
  return followed_by(out, plan.timeout, plan.has_chosen_timeout, !call.options.timeout.has_value(),
                     plan.timeout_covers_login, plan.is_stream);
}

}  // namespace

Digest Call::digest() const {
  Digest out = followed_by(0, line, request, via, fixed_via, endpoints, each, parts, asked);
  out = followed_by(out, attempts, auxiliary, alarms, login, auth.is_pending, auth.token);
  out = followed_by(out, auth.has_failed, login_for_watch, program, invoked, deadline);
  out = followed_by(out, returned, answer, chunks);
  if (!hashes_all) return out;
  out = followed_by(out, process, is_keep_alive, stored_phase(phase), is_connecting, setback);
  out = followed_by(out, auth.is_first, auth.rejections, login.keeps_token, has_deadline);
  return combine(out, stored_plan(*this));
}

Digest Watch::digest() const {
  Digest out = followed_by(0, line, name, stream, program, via, fixed_via, attempts, resumed);
  out = followed_by(out, next_revision, login, request, state, canceling, create_order, watch_id);
  out = followed_by(out, responses, events, paused, unread, held_bytes, read_bytes, window, frame);
  if (app_paused) out = followed_by(out, app_paused, buffered);
  if (!endpoints.empty()) out = followed_by(out, endpoints);
  if (awaits_ping) out = followed_by(out, awaits_ping);
  if (small_buffers) out = followed_by(out, small_buffers);
  return hashes_all ? followed_by(out, process, phase, setback, needs_leader) : out;
}

}  // namespace orrery::client
