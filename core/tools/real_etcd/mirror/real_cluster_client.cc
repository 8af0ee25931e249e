#include "real_etcd/mirror/real_cluster_client.h"

#include "base/text.h"
#include "proto/codec.h"
#include "proto/rpc/methods.h"
#include "proto/rpc/rpc.h"
#include "real_etcd/mirror/nested_message.h"

namespace orrery::real_etcd {

namespace {

using net::GrpcClient;
using net::Lines;
using Reply = GrpcClient::Reply;

constexpr Nanos kReachLimit = seconds(10);
constexpr Nanos kInspectLimit = seconds(2);
constexpr Nanos kFirstResponse = seconds(5);
constexpr std::string_view kNoAuth = "etcdserver: authentication is not enabled";

bool is_move(const rpc::Request& request) {
  return nested_message<rpc::MaintenanceRequest, rpc::MoveLeaderRequest>(&request) != nullptr;
}

// Whether this is `alarm disarm` without a member ID.
bool disarms_everything(const rpc::Request& request) {
  const auto* alarm = nested_message<rpc::MaintenanceRequest, rpc::AlarmRequest>(&request);
  return alarm != nullptr && alarm->action == rpc::AlarmAction::Deactivate &&
         alarm->member_id == rpc::AlarmRequest{}.member_id;
}

bool rejects_token(const Reply& reply) {
  return reply.message == wire_text(Errc::InvalidAuthToken) ||
         reply.message == wire_text(Errc::AuthOldRevision) ||
         reply.message == wire_text(Errc::UserEmpty);
}

Result<rpc::StatusResponse> status_at(GrpcClient& caller) {
  const auto bytes = caller.call("/etcdserverpb.Maintenance/Status", BytesView(), kReachLimit);
  return bytes ? rpc::decode<rpc::StatusResponse>(*bytes) : fail(bytes.error());
}

}  // namespace

Result<MirroredCluster> MirroredCluster::reach(const std::vector<std::string>& endpoints,
                                               const client::Login& login) {
  MirroredCluster out;
  out.endpoints_ = endpoints;
  out.login_ = login;
  for (const std::string& endpoint : endpoints) {
    const auto status = status_at(out.callers_.emplace_back(endpoint));
    if (!status) {
      return fail(Errc::Unavailable, text("--endpoints {}: {}", endpoint, status.error().detail));
    }
    out.ids_.push_back(status->header.member_id);
    if (out.version_.empty()) out.version_ = status->version;
  }
  return out;
}

void MirroredCluster::pair_members(const std::vector<std::uint64_t>& model_ids) {
  members_.clear();
  for (std::size_t i = 0; i < model_ids.size(); ++i) {
    members_[model_ids[i]] = ids_[i % ids_.size()];
  }
}

void MirroredCluster::connect(std::uint32_t via, const std::string& endpoint) {
  if (endpoints_.size() < via) {
    endpoints_.resize(via, endpoint);
    callers_.resize(via, GrpcClient(endpoint));
  }
  endpoints_[via - 1] = endpoint;
  callers_[via - 1] = GrpcClient(endpoint);
}

Result<Bytes> MirroredCluster::inspect(std::uint32_t via, const client::Login& root,
                                       const rpc::Request& request) {
  const std::size_t endpoint = endpoint_of(via);
  const rpc::Method* method = rpc::method_of(request);
  const auto attempt = [&] {
    return callers_[endpoint].ask(method->path, method->encode(request), kInspectLimit,
                                  root_token_);
  };
  Reply reply = attempt();
  const auto needs_login = [&] {
    return reply.message.contains("auth") || reply.message.ends_with("user name is empty");
  };
  // Members may use different kinds of token. A login for each look would make the log grow while they are compared.
  std::string& accepted = accepted_root_tokens_[endpoint];
  if (needs_login() && !accepted.empty() && accepted != root_token_) {
    root_token_ = accepted;
    reply = attempt();
  }
  if (needs_login() && !root.name.empty()) {
    CallId login = log_in(endpoint, root);
    // A learner serves no login, but accepts the token of another member.
    const bool is_learner = login.refusal.message == wire_text(Errc::NotForLearner);
    for (std::size_t i = 0; is_learner && login.token.empty() && i < callers_.size(); ++i)
      login = log_in(i, root);
    root_token_ = login.token;
    reply = attempt();
  }
  if (reply.code != 0) return fail(Errc::Unavailable, text("n{}: {}", via, reply.message));
  accepted = root_token_;
  return reply.bytes;
}

std::uint64_t MirroredCluster::there(std::uint64_t model_id) const {
  const auto found = members_.find(model_id);
  return found == members_.end() ? model_id : found->second;
}

MirroredCluster::CallId MirroredCluster::log_in(std::size_t endpoint, const client::Login& login) {
  const client::Login& credentials = login.name.empty() ? login_ : login;
  if (credentials.name.empty()) return {};
  const rpc::Request request = rpc::AuthRequest(
      rpc::AuthenticateRequest{.name = credentials.name, .password = credentials.password});
  const Reply reply = send(endpoint, request, {});
  if (reply.message == kNoAuth) return {};
  if (reply.code != 0) return {.token = {}, .refusal = reply};
  const auto response = rpc::decode<rpc::AuthenticateResponse>(reply.bytes);
  return {.token = response ? response->token : "", .refusal = {}};
}

Reply MirroredCluster::send(std::size_t endpoint, const rpc::Request& request,
                            const std::string& token) {
  const rpc::Method* method = rpc::method_of(request);
  const Bytes bytes = method->encode(request);
  GrpcClient& caller = callers_[endpoint];
  if (method->shape == rpc::Streaming::Unary) {
    return caller.ask(method->path, bytes, time_limit_, token);
  }
  return caller.ask_stream(method->path, bytes, time_limit_, token);
}

Reply MirroredCluster::enable_auth(std::size_t endpoint, const rpc::Request& request,
                                   const std::string& token) {
  Reply reply = send(endpoint, request, token);
  if (reply.message != wire_text(Errc::RootRoleNotExist)) return reply;
  (void)send(endpoint, rpc::AuthRequest(rpc::AuthRoleAddRequest{"root"}), token);
  (void)send(endpoint, rpc::AuthRequest(rpc::AuthUserGrantRoleRequest{"root", "root"}), token);
  return send(endpoint, request, token);
}

// Lists the alarms and disarms each. The last response is the result.
Reply MirroredCluster::disarm(std::size_t endpoint, const std::string& token) {
  Reply reply = send(endpoint, rpc::MaintenanceRequest(rpc::AlarmRequest{}), token);
  const auto listed = rpc::decode<rpc::AlarmResponse>(reply.bytes);
  if (reply.code != 0 || !listed) return reply;
  for (const rpc::AlarmMember& alarm : listed->alarms) {
    const rpc::AlarmRequest one{rpc::AlarmAction::Deactivate, alarm.member_id, alarm.alarm};
    reply = send(endpoint, rpc::MaintenanceRequest(one), token);
  }
  return reply;
}

// etcdctl finds the leader's endpoint before it transfers leadership.
std::size_t MirroredCluster::leaders_endpoint(const client::Login& login) {
  for (std::uint32_t i = 0; i < callers_.size(); ++i) {
    const auto bytes = inspect(i + 1, login, rpc::MaintenanceRequest(rpc::StatusRequest{}));
    const auto status = bytes ? rpc::decode<rpc::StatusResponse>(*bytes) : fail(bytes.error());
    if (status && status->leader.value() == status->header.member_id) return i;
  }
  return 0;
}

void MirroredCluster::translate(rpc::Request& request, const rpc::Response* model) const {
  const auto* granted = nested_message<rpc::LeaseResponse, rpc::LeaseGrantResponse>(model);
  auto* grant = nested_message<rpc::LeaseRequest, rpc::LeaseGrantRequest>(&request);
  if (grant != nullptr && granted != nullptr) grant->id = granted->id;
  const auto rename = [&](auto* requested) {
    if (requested != nullptr) requested->id = decltype(requested->id)(there(requested->id.value()));
  };
  rename(nested_message<rpc::ClusterRequest, rpc::MemberRemoveRequest>(&request));
  rename(nested_message<rpc::ClusterRequest, rpc::MemberUpdateRequest>(&request));
  rename(nested_message<rpc::ClusterRequest, rpc::MemberPromoteRequest>(&request));
  auto* move = nested_message<rpc::MaintenanceRequest, rpc::MoveLeaderRequest>(&request);
  if (move != nullptr) move->target_id = NodeId(there(move->target_id.value()));
}

void MirroredCluster::learn(const rpc::Response* model, const Reply& reply) {
  const auto* added = nested_message<rpc::ClusterResponse, rpc::MemberAddResponse>(model);
  if (added == nullptr || reply.code != 0) return;
  const auto here = rpc::decode<rpc::MemberAddResponse>(reply.bytes);
  if (here) members_[added->member.id.value()] = here->member.id.value();
}

Reply MirroredCluster::send_command(std::size_t endpoint, const rpc::Request& request,
                                    const std::string& token) {
  if (nested_message<rpc::AuthRequest, rpc::AuthEnableRequest>(&request) != nullptr)
    return enable_auth(endpoint, request, token);
  return disarms_everything(request) ? disarm(endpoint, token) : send(endpoint, request, token);
}

Reply MirroredCluster::send_as(std::size_t endpoint, const rpc::Request& request,
                               const client::Login& login) {
  std::string& kept = kept_tokens_[{client_, login.name}];
  if (login.keeps_token && !kept.empty()) {
    Reply reply = send_command(endpoint, request, kept);
    if (!rejects_token(reply)) return reply;
    token_rejections_.push_back(reply.message);
  }
  const CallId credentials = log_in(endpoint, login);
  if (credentials.refusal.code != 0) return credentials.refusal;
  if (login.keeps_token) kept = credentials.token;
  return send_command(endpoint, request, credentials.token);
}

Reply MirroredCluster::exchange(std::uint32_t via, const client::Login& login, rpc::Request request,
                                const rpc::Response* model) {
  const std::size_t endpoint = is_move(request) ? leaders_endpoint(login) : endpoint_of(via);
  translate(request, model);
  Reply reply = send_as(endpoint, request, login);
  learn(model, reply);
  return reply;
}

Lines MirroredCluster::ask(std::uint32_t via, const client::Login& login, rpc::Request request,
                           const rpc::Response* model) {
  const std::string_view method = rpc::method_of(request)->path;
  const Reply reply = exchange(via, login, std::move(request), model);
  if (reply.code != 0) return net::error_lines(reply.code, reply.message);
  return net::answer_lines(method, reply.bytes);
}

MirroredCluster::Stream MirroredCluster::open_stream(std::uint32_t via, const client::Login& login,
                                                     std::string_view method, bool needs_leader) {
  const std::size_t endpoint = endpoint_of(via);
  const CallId credentials = log_in(endpoint, login);
  if (credentials.refusal.code != 0) {
    return {.stream = nullptr,
            .refusal = net::error_lines(credentials.refusal.code, credentials.refusal.message)};
  }
  return {.stream = std::make_unique<net::GrpcClientStream>(endpoints_[endpoint], method,
                                                            credentials.token, needs_leader),
          .refusal = {}};
}

MirroredCluster::Stream MirroredCluster::watch(std::uint32_t via, const client::Login& login,
                                               const rpc::WatchCreateRequest& request) {
  Stream out = open_stream(via, login);
  if (out.stream == nullptr) return out;
  (void)out.stream->write(rpc::encode(rpc::WatchRequest(request)));
  const auto first = out.stream->read(kFirstResponse);
  if (!first) {
    const auto& ending = out.stream->ending();
    return {
        .stream = nullptr,
        .refusal = ending ? net::error_lines(ending->code, ending->message) : Lines{"no response"}};
  }
  out.refusal = net::watch_lines(*first);
  return out;
}

Lines model_lines(const rpc::Request& request, const std::optional<server::CallAnswer>& answer) {
  if (!answer) return {net::kNoAnswerLine};
  if (answer->error) return net::error_lines(*answer->error);
  return net::answer_lines(rpc::method_of(request)->path, rpc::encode_response(answer->response));
}

}  // namespace orrery::real_etcd
