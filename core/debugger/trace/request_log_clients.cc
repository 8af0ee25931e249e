// Follows calls on the client's side: when each is sent, sent again and answered.
#include <algorithm>

#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "trace/request_log.h"
#include "trace/request_text.h"

namespace orrery::trace {
namespace {

// A call that visits each endpoint ends with the last one's response, although an earlier one may have failed.
std::string earlier_failure_of(const client::Call& call) {
  for (const client::CallPart& part : call.parts) {
    if (part.answer.error && !call.answer->error)
      return text("n{} failed: {}", part.via, narration::describe_error(*part.answer.error));
  }
  return {};
}

}  // namespace

void RequestLog::observe_client(const Scene& scene) {
  const client::Client nobody;
  const client::Client& was = scene.client_was == nullptr ? nobody : *scene.client_was;
  const client::Client& is = scene.client_is == nullptr ? nobody : *scene.client_is;
  const std::size_t known = requests_.size();
  observe_response(scene);
  difference(was.watches(), is.watches(),
             [&](std::uint64_t number, const client::Watch* then, const client::Watch* now) {
               if (now != nullptr) observe_watch(scene.client, number, then, *now);
             });
  lease_names_ = LeaseNames(scene.after);
  difference(was.calls(), is.calls(),
             [&](std::uint64_t number, const client::Call* then, const client::Call* now) {
               if (now != nullptr) observe_call(scene.client, number, then, *now);
             });
  observe_external_calls(scene, was, is);
  observe_external_watches(scene, was, is);
  for (std::size_t i = known; i < requests_.size(); ++i) {
    TracedRequest& begun = requests_[i];
    if (!begun.is_watch) begun.text = request_text(begun.request, lease_names_, scene.after);
  }
}

void RequestLog::observe_response(const Scene& scene) {
  const auto* answer = scene.arrived<server::CallAnswer>();
  const RequestNumber no = answer == nullptr ? 0 : of_call(scene.client, answer->call);
  if (no == 0) return;
  const std::vector<RpcAttempt>& attempts = at(no).attempts;
  const std::uint32_t from = scene.message->from.no;
  std::optional<std::size_t> found;
  for (std::size_t i = 0; i < attempts.size(); ++i) {
    if (attempts[i].member != from || attempts[i].find(TraceStage::Delivered, step_) != nullptr)
      continue;
    found = i;
    // Without such a match, the response is a duplicate or comes from an external node.
    const Milestone* sent = attempts[i].find(TraceStage::Responded, step_, from);
    if (sent != nullptr && sent->detail == scene.message->number) break;
  }
  if (found)
    mark({.request = no, .attempt = *found}, TraceStage::Delivered, 0, code_of(answer->error));
}

void RequestLog::observe_call(std::uint32_t client, std::uint64_t number, const client::Call* was,
                              const client::Call& is) {
  if (was == nullptr) {
    TracedRequest& begun = begin_request(client, number, is.request);
    begun.user = is.login.name;
    begun.is_program = is.program != 0 || is.login_for_watch != 0;
    calls_[{client, number}] = {.request = begun.no, .step = step_};
  }
  const bool has_ended = is.answer && (was == nullptr || !was->answer);
  const RequestNumber no = of_call(client, number);
  if (no == 0) return;
  if (was == nullptr || was->asked != is.asked) {
    std::string aside;
    if (!is.auxiliary.empty()) aside = server::name_of(is.auxiliary.front());
    if (is.auth.is_pending && is.login_for_watch == 0)
      aside = "log in as " + narration::shown(is.login.name);
    begin_attempt(no, is.via, std::move(aside));
  }
  if (!has_ended) return;
  end_request(no, is.answer->error, is.answer->response);
  if (std::string failure = earlier_failure_of(is); !failure.empty())
    edit(no).result = std::move(failure);
}

void RequestLog::observe_external_calls(const Scene& scene, const client::Client& was,
                                        const client::Client& is) {
  using Call = client::ExternalClients::Call;
  const auto changed = [&](client::CallId call_id, const Call* then, const Call* now) {
    if (then == nullptr) {
      TracedRequest& begun = begin_request(scene.client, call_id, now->request);
      begun.is_external = true;
      calls_[{scene.client, call_id}] = begin_attempt(begun.no, now->via);
    }
    const RequestNumber no = of_call(scene.client, call_id);
    if (now != nullptr || no == 0) return;
    const auto& all = scene.after.external_responses();
    const auto client_response =
        std::ranges::find(all, call_id, &client::ExternalClientResponse::ticket);
    if (client_response == all.end())
      return end_request(no, Error{Errc::Canceled, "canceled by the client"}, {});
    const auto* response = get_if<rpc::Response>(&client_response->what);
    end_request(no, client_response->error, response == nullptr ? rpc::Response() : *response);
  };
  difference(was.external_clients().calls(), is.external_clients().calls(), changed);
}

}  // namespace orrery::trace
