#include "real_etcd/confirm/response_lines.h"

#include <algorithm>
#include <vector>

#include "base/text.h"
#include "proto/codec.h"
#include "proto/rpc/methods.h"
#include "real_etcd/mirror/real_cluster_client.h"
#include "serve/transport/grpc_status.h"
#include "server/membership/membership.h"

namespace orrery::real_etcd {
namespace {

std::string listed_member_text(const rpc::Member& member, const NumberOfUrl& number_of) {
  const std::uint32_t no = member.peer_urls.empty() ? 0 : number_of(member.peer_urls.front());
  return text("{}{}", no == 0 ? "an unknown member" : text("n{}", no),
              member.is_learner ? " (learner)" : "");
}

net::Lines named_lines(const rpc::Request& request, BytesView bytes, const NumberOfUrl& number_of) {
  net::Lines lines = net::answer_lines(rpc::method_of(request)->path, bytes);
  const auto* cluster = get_if<rpc::ClusterRequest>(&request);
  if (cluster == nullptr) return lines;
  std::erase_if(lines, [](const std::string& line) { return line.starts_with("member"); });
  std::vector<rpc::Member> members;
  if (holds_alternative<rpc::MemberAddRequest>(*cluster)) {
    const auto added = rpc::decode<rpc::MemberAddResponse>(bytes);
    if (!added) return lines;
    lines.push_back("added: " + listed_member_text(added->member, number_of));
    members = added->members;
  } else if (const auto list = rpc::decode<rpc::MemberListResponse>(bytes)) {
    members = list->members;  // the service's other responses have the same fields
  }
  std::vector<std::string> names;
  names.reserve(members.size());
  for (const rpc::Member& member : members) names.push_back(listed_member_text(member, number_of));
  std::ranges::sort(names);
  lines.push_back("members: " + (names.empty() ? "none" : joined(names, ", ")));
  return lines;
}

}  // namespace

net::Lines real_lines(const rpc::Request& request, const net::GrpcClient::Reply& reply,
                      const NumberOfUrl& number_of) {
  if (reply.code != 0) return net::error_lines(reply.code, reply.message);
  return named_lines(request, reply.bytes, number_of);
}

net::Lines simulated_lines(const rpc::Request& request,
                           const std::optional<server::CallAnswer>& answer,
                           server::Version version) {
  if (answer && answer->error && answer->error->code == Errc::NotForLearner) {
    const net::GrpcStatus status = net::status_of(*answer->error, version);
    return net::error_lines(status.code, status.message);
  }
  if (!answer || answer->error) return model_lines(request, answer);
  return named_lines(request, rpc::encode_response(answer->response),
                     [](const std::string& url) { return server::number_of_url(url); });
}

net::Lines lines_by_member(const LinesOfMembers& responses) {
  if (responses.size() == 1) return responses.begin()->second;
  net::Lines out;
  for (const auto& [member, lines] : responses) {
    for (const std::string& line : lines) out.push_back(text("{} (n{})", line, member));
  }
  return out;
}

std::string token_rejection_line(const std::string& message) {
  return "after a rejected token: " + message;
}

}  // namespace orrery::real_etcd
