// Evaluates the terms of the expression language on real etcd, through the client API and the members' exit statuses,
// logs and files. It is the counterpart of script::WorldTerms, for the terms that can be observed from outside.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/text.h"
#include "proto/codec.h"
#include "real_etcd/confirm/real_calls.h"
#include "real_etcd/confirm/real_member.h"
#include "real_etcd/confirm/real_session.h"
#include "real_etcd/confirm/real_watches.h"
#include "real_etcd/mirror/real_cluster_client.h"
#include "script/language/expression/expression.h"

namespace orrery::real_etcd {

// Whether the expression needs etcd to run with ETCD_VERIFY.
bool asks_about_assertions(const script::Expression& expression);

using RealMembers = std::map<std::uint32_t, std::unique_ptr<RealMember>>;

class RealTerms {
 public:
  // `root` is used once authentication is enabled. requires: the first five outlive this object
  RealTerms(const RealMembers& members, MirroredCluster& client, const RealWatches& watches,
            RealCalls& calls, const RealSessions& sessions, client::Login root)
      : members_(members),
        client_(client),
        watches_(watches),
        calls_(calls),
        sessions_(sessions),
        root_(std::move(root)) {}

  // requires: a term that can be read (readable_terms.h), with type-checked arguments
  Result<script::Value> operator()(std::string_view name,
                                   const std::vector<script::Value>& arguments) const;

  Result<rpc::StatusResponse> status_of(std::uint32_t member) const;
  // Of those that claim to lead, the member with the highest term; 0 = none. Only the members in `among` are
  // asked, or all if it is empty.
  std::uint32_t leader(const std::vector<std::uint32_t>& among = {}) const;

  template <class Response>
  Result<Response> ask(std::uint32_t member, const rpc::Request& request) const;

 private:
  std::vector<script::Value> names_of(std::string_view list) const;
  Result<script::Value> known_leader(const rpc::StatusResponse& status, std::uint32_t member) const;
  Result<script::Value> watch_term(std::string_view name, const std::string& watch_name) const;
  Result<script::Value> lock_term(std::string_view name, const std::string& lock_name) const;
  Result<script::Value> key_term(std::string_view name, std::uint32_t member,
                                 const std::vector<script::Value>& arguments) const;
  Result<script::Value> member_term(std::string_view name, std::uint32_t member,
                                    const std::vector<script::Value>& arguments) const;
  std::string listed_name(const rpc::Member& listed) const;
  Result<script::Value> member_list(std::uint32_t member, bool only_learners) const;
  Result<script::Value> service_term(std::string_view name, std::uint32_t member,
                                     const std::vector<script::Value>& arguments) const;

  const RealMembers& members_;
  MirroredCluster& client_;
  const RealWatches& watches_;
  RealCalls& calls_;
  const RealSessions& sessions_;
  client::Login root_;
};

template <class Response>
Result<Response> RealTerms::ask(std::uint32_t member, const rpc::Request& request) const {
  const auto found = members_.find(member);
  if (found == members_.end() || !found->second->is_up()) {
    return fail(Errc::InvalidState, text("n{} is not up", member));
  }
  if (found->second->is_paused()) {
    return fail(
        Errc::InvalidState,
        text("n{} is paused, so the real etcd member cannot be queried; `thaw` it first", member));
  }
  const auto bytes = client_.inspect(member, root_, request);
  if (!bytes) return fail(bytes.error());
  return rpc::decode<Response>(*bytes);
}

}  // namespace orrery::real_etcd
