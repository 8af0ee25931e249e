// Turns a request's milestones into the spans of its waterfall.
#include <algorithm>
#include <initializer_list>
#include <optional>
#include <span>

#include "base/strings/plural.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "server/calls/handler_lane.h"
#include "trace/request_trace.h"
#include "watch/watcher.h"

namespace orrery::trace {
namespace {

using SpanKind = Span::Kind;
using SpanState = Span::State;
using HandlerPhase = server::CallPhase;

// Depths in the waterfall of a call. Each is caused by the one before.
constexpr int kClient = 0;
constexpr int kHandler = 1;
constexpr int kLeader = 2;
constexpr int kReplica = 3;
constexpr int kApplier = 4;
constexpr int kStore = 5;

std::string code_text(std::int64_t code) {
  const auto errc = static_cast<Errc>(code);
  const std::string message = narration::describe_error({errc, std::string(wire_text(errc))});
  return message.empty() ? "error" : message;
}

// Empty for a phase that other spans stand for.
std::string_view phase_label(HandlerPhase phase) {
  switch (phase) {
    case HandlerPhase::Admit: return "identify the user, validate";
    case HandlerPhase::Propose: return "wait for a leader";
    case HandlerPhase::Serve: return "serve from local state";
    case HandlerPhase::Read: return "read in an open transaction";
    case HandlerPhase::CheckPassword: return "check the password";
    case HandlerPhase::Confirm: return "confirm the auth revision";
    case HandlerPhase::Renew: return "look up the lease";
    case HandlerPhase::WaitRevoked: return "wait for the lease's revocation";
    case HandlerPhase::Refresh: return "restart the TTL";
    case HandlerPhase::Forward: return "forward to the leader";
    case HandlerPhase::WaitPeer: return "wait for the leader's response";
    case HandlerPhase::CatchUp: return "wait for the apply loop";
    case HandlerPhase::WaitLeader: return "wait for the new leader";
    case HandlerPhase::Defrag: return "defragment the backend";
    case HandlerPhase::SnapshotCommit: return "commit the backend";
    case HandlerPhase::SnapshotSend: return "send the backend file";
    case HandlerPhase::WaitApply:
    case HandlerPhase::WaitRead:
    case HandlerPhase::Answer: break;
  }
  return {};
}

// A call that is forwarded again has several handlers on one member, whose milestones can interleave.
bool are_of_two_handlers(const Milestone& a, const Milestone& b) {
  return a.member == b.member && a.handler != 0 && b.handler != 0 && a.handler != b.handler;
}

class SpanBuilder {
 public:
  SpanBuilder(const TracedRequest& request, std::size_t position, Nanos now)
      : request_(request), here_{.step = position, .when = now} {}

  std::vector<Span> build() {
    const RpcAttempt* main = request_.attempt_at(here_.step);
    for (const RpcAttempt& attempt : request_.attempts) {
      if (attempt.step > here_.step) break;
      attempt_ = &attempt;
      const auto end =
          std::ranges::upper_bound(attempt.milestones, here_.step, {}, &Milestone::step);
      marks_ = {attempt.milestones.begin(), end};
      // An earlier attempt that reached the log may take effect, so it keeps its detail.
      const bool is_logged =
          attempt.aside.empty() && next(nullptr, {TraceStage::Appended}) != nullptr;
      if (request_.is_watch) {
        add_watch();
      } else if (&attempt == main || is_logged) {
        add_call();
      } else {
        add_summary();
      }
    }
    add_end(main);
    return std::move(spans_);
  }

 private:
  // The first milestone after `from` (null = the start) with one of these stages, on any member if `on` is 0.
  const Milestone* next(const Milestone* from, std::initializer_list<TraceStage> stages,
                        std::uint32_t on = 0) const {
    const std::size_t start =
        from == nullptr ? 0 : static_cast<std::size_t>(from - marks_.data()) + 1;
    for (const Milestone& one : marks_.subspan(start)) {
      if (from != nullptr && are_of_two_handlers(*from, one)) continue;
      if (std::ranges::find(stages, one.stage) != stages.end() && (on == 0 || one.member == on))
        return &one;
    }
    return nullptr;
  }

  static SpanState state_at_end(const Milestone* to, bool fails) {
    if (to == nullptr) return SpanState::Open;
    if (fails) return SpanState::Failed;
    return SpanState::Done;
  }

  // The span is open if `to` is null, and has failed if `to` is a crash, a truncation or a refusal.
  Span& add(SpanKind kind, int depth, const Milestone& from, const Milestone* to,
            std::string label) {
    const bool fails =
        to != nullptr && (to->stage == TraceStage::Crashed ||
                          to->stage == TraceStage::Overwritten || to->stage == TraceStage::Refused);
    if (fails && to->stage == TraceStage::Crashed) label += ": crashed";
    if (fails && to->stage == TraceStage::Overwritten) label += ": overwritten";
    if (fails && to->stage == TraceStage::Refused) label += ": " + code_text(to->number);
    const Milestone& end = to == nullptr ? here_ : *to;
    const std::uint32_t member = to != nullptr && to->member != 0 ? to->member : from.member;
    return spans_.emplace_back(
        Span{.kind = kind,
             .state = state_at_end(to, fails),
             .member = member,
             .depth = depth,
             .place = member == 0 ? text("c{}", request_.client) : text("n{}", member),
             .label = std::move(label),
             .first_step = from.step,
             .last_step = end.step,
             .began = from.when,
             .ended = end.when});
  }

  Milestone sent() const { return {.step = attempt_->step, .when = attempt_->when}; }

  // The moment at which the client stopped waiting for this attempt, if it has.
  std::optional<Milestone> abandoned() const {
    const RpcAttempt* following = attempt_ + 1;
    if (following != request_.attempts.data() + request_.attempts.size() &&
        following->step <= here_.step) {
      return Milestone{.step = following->step, .when = following->when};
    }
    if (!request_.has_ended(here_.step) || request_.last_step < attempt_->step) return std::nullopt;
    return Milestone{.step = request_.last_step, .when = request_.ended};
  }

  void add_from_client(SpanKind kind, const Milestone* to, std::string label) {
    const std::optional<Milestone> left = to == nullptr ? abandoned() : std::nullopt;
    Span& span = add(kind, kClient, sent(), left ? &*left : to, std::move(label));
    span.member = 0;
    span.place = request_.client == 0 ? text("n{}", attempt_->member)
                                      : text("c{} -> n{}", request_.client, attempt_->member);
    if (left) span.state = SpanState::Failed;
  }

  void add_summary() {
    const Milestone* delivered = next(nullptr, {TraceStage::Delivered});
    std::string label = attempt_->aside.empty() ? "attempt" : attempt_->aside;
    if (delivered == nullptr) label += ": no response";
    const bool is_refused = delivered != nullptr && delivered->number >= 0;
    if (is_refused) label += ": " + code_text(delivered->number);
    add_from_client(SpanKind::Client, delivered, std::move(label));
    if (is_refused) spans_.back().state = SpanState::Failed;
  }

  void add_send() {
    std::string label =
        request_.is_watch ? "watch" : std::string(server::name_of(request_.request));
    if (!request_.user.empty()) label += ", token of " + narration::shown(request_.user);
    if (request_.client == 0) label = "find the lease expired";
    // An external node shows nothing between the request and its response.
    const Milestone* arrival = next(nullptr, {TraceStage::Received, TraceStage::Delivered});
    add_from_client(SpanKind::Send, arrival, attempt_->aside.empty() ? label : attempt_->aside);
  }

  void add_call() {
    add_send();
    const Milestone* proposed = nullptr;
    for (const Milestone& one : marks_) {
      if (one.stage == TraceStage::Received) add_phase(one, HandlerPhase::Admit);
      if (one.stage == TraceStage::Phase) add_phase(one, static_cast<HandlerPhase>(one.number));
      if (one.stage != TraceStage::Proposed) continue;
      if (proposed == nullptr) add_entry(one);
      proposed = &one;
    }
    add_response();
  }

  static std::string status_label(const Milestone& responded) {
    return responded.number < 0 ? "OK" : code_text(responded.number);
  }

  void add_response() {
    const Milestone* received = next(nullptr, {TraceStage::Received}, attempt_->member);
    const Milestone* responded = next(received, {TraceStage::Responded}, attempt_->member);
    if (responded == nullptr || request_.client == 0) return;
    const Milestone* delivered = next(responded, {TraceStage::Delivered});
    const bool is_answer = delivered != nullptr && delivered->step == request_.last_step;
    std::string label = is_answer ? request_.result : status_label(*responded);
    const bool is_too_late = !is_answer && request_.has_ended(here_.step);
    if (is_too_late) label += ", which the client did not take";
    const Milestone* end = delivered == nullptr && is_too_late ? responded : delivered;
    Span& span = add(SpanKind::Respond, kClient, *responded, end, std::move(label));
    span.place = text("n{} -> c{}", attempt_->member, request_.client);
    if (is_too_late || (is_answer && request_.error)) span.state = SpanState::Failed;
  }

  static std::string proposal_label(const Milestone& proposed) {
    if (proposed.number == proposed.member) return "propose";
    if (proposed.number == 0) return "propose, forward to the leader";
    return text("propose, forward to leader n{}", proposed.number);
  }

  void add_phase(const Milestone& entered, HandlerPhase phase) {
    if (phase == HandlerPhase::WaitRead) return add_read(entered);
    std::string label(phase_label(phase));
    if (label.empty()) return;
    const Milestone* left =
        next(&entered,
             {TraceStage::Phase, TraceStage::Proposed, TraceStage::Refused, TraceStage::Crashed},
             entered.member);
    const bool reads = phase == HandlerPhase::Serve || phase == HandlerPhase::Read;
    SpanKind kind = reads ? SpanKind::Serve : SpanKind::Handle;
    if (phase == HandlerPhase::Forward || phase == HandlerPhase::WaitPeer) kind = SpanKind::Forward;
    if (phase == HandlerPhase::Propose) kind = SpanKind::Propose;
    if (left != nullptr && left->stage == TraceStage::Proposed) {
      label = proposal_label(*left);
    }
    const Milestone* checked = next(&entered, {TraceStage::Checked}, entered.member);
    if (kind == SpanKind::Serve && checked != nullptr) {
      label = checked->number == 0 ? "read the store" : "check permissions, read the store";
    }
    add(kind, kHandler, entered, left, std::move(label));
  }

  void add_read(const Milestone& entered) {
    const std::uint32_t on = entered.member;
    const Milestone* sent = next(&entered, {TraceStage::ReadIndexSent}, on);
    const Milestone* known =
        next(&entered, {TraceStage::ReadIndexKnown, TraceStage::Refused, TraceStage::Crashed}, on);
    std::string label = "ReadIndex";
    if (sent != nullptr && sent->number != 0) {
      label +=
          sent->number == on ? ", confirmed by a quorum" : text(" from leader n{}", sent->number);
    }
    add(SpanKind::ReadIndex, kHandler, entered, known, std::move(label));
    if (known == nullptr || known->stage != TraceStage::ReadIndexKnown) return;
    add(SpanKind::WaitApplied, kHandler, *known,
        next(known, {TraceStage::ReadIndexApplied, TraceStage::Crashed}, on),
        text("wait for applied index {}", known->number));
  }

  void add_entry(const Milestone& proposed) {
    const Milestone* appended = next(&proposed, {TraceStage::Appended});
    if (appended == nullptr) {
      add(SpanKind::Append, kLeader, proposed, nullptr, "wait for the leader's append");
      return;
    }
    add(SpanKind::Append, kLeader, proposed, appended, text("append entry {}", appended->number));
    for (const Milestone* copy = appended; copy != nullptr;
         copy = next(copy, {TraceStage::Appended})) {
      const Milestone* end = next(
          copy, {TraceStage::Synced, TraceStage::Crashed, TraceStage::Overwritten}, copy->member);
      Span& span = add(SpanKind::Fsync, kReplica, *appended, end,
                       copy == appended ? "WAL fsync" : "replicate, WAL fsync");
      span.member = copy->member;
      span.place = text("n{}", copy->member);
    }
    const Milestone* committed = next(appended, {TraceStage::Committed});
    if (committed == nullptr) {
      add(SpanKind::Commit, kReplica, *appended,
          next(appended, {TraceStage::Overwritten}, appended->member), "wait for a quorum");
      return;
    }
    add_commit(*appended, *committed);
  }

  void add_commit(const Milestone& appended, const Milestone& committed) {
    const Milestone* last_sync = &appended;
    for (const Milestone& one : marks_) {
      if (one.stage == TraceStage::Synced && one.step < committed.step) last_sync = &one;
    }
    add(SpanKind::Commit, kReplica, *last_sync, &committed,
        committed.number == 0 ? "learn of the commit"
                              : text("commit: {} of {} disks", committed.number, committed.detail));
    // The endpoint comes first, because the client's answer depends on it.
    for (const bool is_endpoint : {true, false}) {
      for (const Milestone* one = &committed; one != nullptr;
           one = next(one, {TraceStage::Committed})) {
        if ((one->member == attempt_->member) == is_endpoint) add_apply(*one);
      }
    }
  }

  void add_apply(const Milestone& committed) {
    const std::uint32_t on = committed.member;
    const Milestone* applied = next(&committed, {TraceStage::Applied, TraceStage::Crashed}, on);
    const auto within = [&](TraceStage stage) {
      const Milestone* found = next(&committed, {stage}, on);
      return found != nullptr && (applied == nullptr || found->step <= applied->step) ? found
                                                                                      : nullptr;
    };
    const Milestone* checked = within(TraceStage::Checked);
    const Milestone* refused =
        checked == nullptr ? nullptr : next(checked, {TraceStage::Refused}, on);
    if (refused != nullptr && applied != nullptr && refused->step > applied->step)
      refused = nullptr;
    const Milestone* written = within(TraceStage::Written);
    const Milestone* notified = within(TraceStage::Notified);
    const bool is_endpoint = on == attempt_->member;
    add(SpanKind::Apply, kApplier, committed,
        refused != nullptr && !is_endpoint ? refused : applied, "apply");
    if (is_endpoint && checked != nullptr) add_store_work(*checked, refused, written);
    if (notified != nullptr && notified->number > 0) {
      add(SpanKind::Notify, kStore, *notified,
          next(notified, {TraceStage::Written, TraceStage::Crashed}, on),
          "notify " + count_text(static_cast<std::uint64_t>(notified->number), "watcher"));
    }
  }

  void add_store_work(const Milestone& checked, const Milestone* refused,
                      const Milestone* written) {
    const bool is_txn =
        holds_alternative<rpc::TxnRequest>(request_.request) && attempt_->aside.empty();
    const bool is_denied = refused != nullptr && refused->step == checked.step &&
                           is_denial(static_cast<Errc>(refused->number));
    if (checked.number != 0)
      add(SpanKind::Check, kStore, checked, is_denied ? refused : &checked, "check permissions");
    if (written != nullptr) {
      add(SpanKind::Write, kStore, checked, written,
          text("{}write revision {}", is_txn ? "compare, " : "", written->number));
    } else if (refused != nullptr && !is_denied) {
      add(SpanKind::Write, kStore, checked, refused, "execute");
    } else if (refused != nullptr) {
      Span& skipped = add(SpanKind::Write, kStore, {.member = checked.member}, nullptr,
                          is_txn ? "compare, write, notify watchers" : "write, notify watchers");
      skipped.state = SpanState::NotReached;
      skipped.last_step = 0;
      skipped.ended = {};
    } else if (is_txn) {
      add(SpanKind::Write, kStore, checked, &checked, "compare");
    }
  }

  void add_watch() {
    add_send();
    const std::size_t first = spans_.size();
    const std::optional<Milestone> left = abandoned();
    const auto until = [&](const Milestone& from, const Milestone* end) {
      if (end != nullptr || !left) return end;
      if (left->step < from.step) return &from;
      return &*left;
    };
    const Milestone* first_events = nullptr;
    const Milestone* last_events = nullptr;
    std::uint64_t events = 0;
    for (const Milestone& one : marks_) {
      if (one.stage == TraceStage::Placed) {
        const Milestone* end =
            next(&one, {TraceStage::Placed, TraceStage::Unwatched, TraceStage::Crashed});
        add(SpanKind::Watcher, kHandler, one, until(one, end),
            std::string(to_text(static_cast<watch::Place>(one.number))));
      } else if (one.stage == TraceStage::Paused && one.number == 1) {
        add(SpanKind::Client, kHandler, one, until(one, next(&one, {TraceStage::Paused})),
            "stop reading");
      } else if (one.stage == TraceStage::Events) {
        if (first_events == nullptr) first_events = &one;
        last_events = &one;
        events += one.detail;
      }
    }
    if (last_events == nullptr) return;
    add(SpanKind::Client, kHandler, *first_events, last_events,
        text("receive {}, up to revision {}", count_text(events, "event"), last_events->number));
    std::ranges::stable_sort(std::span(spans_).subspan(first), {}, &Span::first_step);
  }

  // Adds the end that the client saw, unless a response was that end.
  void add_end(const RpcAttempt* main) {
    if (!request_.has_ended(here_.step)) return;
    const auto is_answer = [&](const Span& one) {
      return one.kind == SpanKind::Respond && one.last_step == request_.last_step &&
             one.label == request_.result;
    };
    if (std::ranges::any_of(spans_, is_answer)) return;
    const Milestone end{.member = request_.client == 0 ? main->member : 0,
                        .step = request_.last_step,
                        .when = request_.ended};
    Span& span = add(SpanKind::Respond, kClient, end, &end, request_.result);
    if (request_.error) span.state = SpanState::Failed;
  }

  const TracedRequest& request_;
  Milestone here_;
  const RpcAttempt* attempt_ = nullptr;
  std::span<const Milestone> marks_;  // of attempt_, up to here_
  std::vector<Span> spans_;
};

}  // namespace

std::vector<Span> spans_of(const TracedRequest& request, std::size_t position, Nanos now) {
  return SpanBuilder(request, position, now).build();
}

}  // namespace orrery::trace
