// Answers Why? about a request that the user expected to fail. It names each check that could have stopped it.
#include <algorithm>

#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "sim/world_lookups.h"
#include "why/question/topics.h"

namespace orrery::explain {
namespace {

// Finds the reasons, as of the step in which a member evaluated the request.
class AllowanceInquiry {
 public:
  AllowanceInquiry(Inquiry& inquiry, const FollowedRequest& followed,
                   const trace::Milestone& checked)
      : inquiry_(inquiry),
        request_(followed.request),
        trace_(followed.trace),
        step_(checked.step),
        member_(checked.member),
        world_(inquiry.world_at(step_ - 1)) {}

  std::vector<std::string> reasons() {
    add_permission();
    add_token();
    add_compares();
    add_alarm();
    add_quorum();
    return reasons_;
  }

 private:
  const server::VolatileState& memory() const { return world_.member(member_).running(); }

  void add_rule(const std::string& sentence, std::string_view panel) {
    inquiry_.add_rule(step_, sentence, {panel, member_});
    reasons_.push_back(sentence);
  }

  void add_permission() {
    const auth::AuthStore& auth = memory().auth;
    if (!auth.enabled()) {
      if (!auth.users().empty() || !request_.user.empty()) {
        add_rule(text("Authentication was off on n{}, and roles count only after `auth enable`.",
                      member_),
                 "auth");
      }
    } else if (trace_.permissions) {
      add_rule(trace_.permissions->sentence, "auth");
      if (trace_.permissions->user.is_root)
        reasons_.emplace_back("The role root allows everything, whichever keys it was granted.");
    } else if (request_.user.empty()) {
      add_rule(text("Authentication was on, but n{} asked for no user for this request.", member_),
               "auth");
    }
    // An entry is checked in log order, so the changes that other members are ahead by do not count for it.
    if (trace_.entry != Index(0)) return;
    if (auth.revision() >= sim::find_furthest(world_)->auth.revision()) return;
    reasons_.push_back(explain_auth_lag(inquiry_, member_, step_ - 1));
  }

  void add_token() {
    const client::Call* call = find_call(inquiry_.world(), request_.client, request_.call);
    if (call == nullptr || !call->login.keeps_token || !memory().auth.enabled()) return;
    if (!call->auth.rejections.empty()) {
      reasons_.emplace_back(
          "Its first token was rejected, and the client logged in again by itself.");
    } else if (memory().auth.rules().jwt) {
      reasons_.emplace_back(kJwtLifetime);
    } else {
      reasons_.emplace_back("Each use of a simple token restarts its TTL.");
    }
  }

  void add_compares() {
    const auto* txn = get_if<rpc::TxnRequest>(&request_.request);
    if (txn == nullptr || txn->compare.empty()) return;
    add_rule(text("Its compares held at revision {}.", memory().store.current_revision()),
             "transaction");
    const auto absent = std::ranges::find_if(txn->compare, [&](const rpc::Compare& one) {
      return one.range_end.empty() && !key_on(memory(), one.key, memory().store.current_revision());
    });
    if (absent == txn->compare.end()) return;
    reasons_.push_back(text("{} did not exist, so its version and its revisions counted as 0.",
                            narration::shown_key(absent->key)));
  }

  void add_alarm() {
    if (memory().alarms.any(rpc::AlarmType::NoSpace)) {
      add_rule("The NOSPACE alarm was active, but it refuses only requests that add data.",
               "pages");
    }
  }

  void add_quorum() {
    const auto* read = get_if<rpc::RangeRequest>(&request_.request);
    const bool is_local = read != nullptr && read->serializable;
    if (is_local) reasons_.emplace_back("A serializable read needs neither a leader nor a quorum.");
    if (is_local || (read == nullptr && trace_.entry == Index(0))) return;
    std::vector<trace::Blocker> absent;
    for (const NodeId id : memory().raft.cluster().voters.ids()) {
      std::ranges::copy(trace::member_obstacle(world_, member_, id).blockers,
                        std::back_inserter(absent));
    }
    if (absent.empty() || !trace::quorum_obstacle(world_, member_).empty()) return;
    reasons_.push_back(text("A quorum ({}) was enough, although {}.",
                            trace::quorum_text(world_, member_),
                            trace::blockers_text(world_, absent, trace::Tense::Past)));
  }

  Inquiry& inquiry_;                     // not state
  const trace::TracedRequest& request_;  // not state
  const trace::RequestTrace& trace_;     // not state
  std::size_t step_;
  std::uint32_t member_;
  const sim::World& world_;  // not state
  std::vector<std::string> reasons_;
};

}  // namespace

Result<void> ask_about(Inquiry& inquiry, const AllowedRequestTopic& topic) {
  const auto followed = follow_request(inquiry, topic.request, inquiry.position());
  if (!followed || followed->trace.outcome != trace::RequestOutcome::Ok)
    return ask_about(inquiry, topic.request);
  const trace::TracedRequest& request = followed->request;
  inquiry.move_to(request.last_step);
  inquiry.ask(text("Why did \"{}\" succeed?", request.text), "request " + request.text);
  add_sending(inquiry, request);
  const trace::RpcAttempt& attempt = *request.attempt_at(request.last_step);
  const trace::Milestone* checked =
      attempt.find(trace::TraceStage::Checked, request.last_step, attempt.member);
  if (checked == nullptr)
    checked = attempt.find(trace::TraceStage::Responded, request.last_step, attempt.member);
  std::vector<std::string> reasons;
  if (checked != nullptr && inquiry.world().config().program.empty())
    reasons = AllowanceInquiry(inquiry, *followed, *checked).reasons();
  reasons.push_back(followed->trace.cause);
  inquiry.expect_result(RequestTopic{request.client, request.call});
  inquiry.conclude(joined(reasons, " "), LinkRole::Outcome, request.last_step,
                   text("c{} receives: {}.", request.client, request.result), {"request-trace"});
  return {};
}

}  // namespace orrery::explain
