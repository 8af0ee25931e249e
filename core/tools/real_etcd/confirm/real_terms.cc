#include "real_etcd/confirm/real_terms.h"

#include <algorithm>

#include "base/strings/split.h"
#include "platform/data_dir.h"
#include "real_etcd/confirm/readable_terms.h"
#include "script/console/show/etcd_assertions.h"
#include "script/console/show/known_messages.h"
#include "script/console/show/service_terms.h"
#include "script/console/show/world_terms.h"
#include "script/language/expression/evaluate.h"
#include "script/language/expression/expression_terms.h"

namespace orrery::real_etcd {
namespace {

using script::Value;

Value signed_value(std::uint64_t number) {
  return {static_cast<std::int64_t>(number)};
}

Result<Value> file_term(std::string_view name, const RealMember& member) {
  return platform::read_data_dir(member.data_dir())
      .and_then(name == "commit_on_disk" ? script::stored_commit_index
                                         : script::stored_consistent_index)
      .transform([](Index index) { return signed_value(index.value()); });
}

Value real_history_term(std::string_view name, RealMember& member,
                        const std::vector<Value>& arguments) {
  const std::string wanted = arguments.size() > 1 ? get<std::string>(arguments[1].held) : "";
  if (name == "logged") return {member.log().has_line(wanted)};
  (void)member.status();  // which notices that the process has ended
  const std::vector<std::string>& failed = member.failed_assertions();
  if (name == "verify_error") return {failed.empty() ? std::string() : failed.back()};
  return {std::ranges::any_of(failed, [&](const std::string& one) {
    return script::MessagePattern(wanted).matches(script::message_words(one));
  })};
}

}  // namespace

bool asks_about_assertions(const script::Expression& expression) {
  return script::has_term(expression, "fails_verify") ||
         script::has_term(expression, "verify_error");
}

Result<rpc::StatusResponse> RealTerms::status_of(std::uint32_t member) const {
  auto status = ask<rpc::StatusResponse>(member, rpc::MaintenanceRequest(rpc::StatusRequest{}));
  if (!status || status->raft_applied_index >= status->raft_index) return status;
  // Installing a snapshot advances this metric, but not the applied index that Status reports. Before 3.4, Status has
  // no applied index at all.
  const auto applied = members_.at(member)->metric("etcd_server_proposals_applied_total");
  status->raft_applied_index = std::max(status->raft_applied_index, applied.value_or(0));
  return status;
}

std::uint32_t RealTerms::leader(const std::vector<std::uint32_t>& among) const {
  std::uint32_t found = 0;
  std::uint64_t term = 0;
  for (const auto& [no, member] : members_) {
    if (!among.empty() && std::ranges::count(among, no) == 0) continue;
    const auto status = status_of(no);
    if (!status || status->leader.value() != status->header.member_id) continue;
    if (status->raft_term < term) continue;
    found = no;
    term = status->raft_term;
  }
  return found;
}

Result<Value> RealTerms::operator()(std::string_view name,
                                    const std::vector<Value>& arguments) const {
  if (name == "leader") return Value(script::member_text(leader()));
  const TermSource source = source_of_term(name);
  if (source == TermSource::Names) return Value(names_of(name));
  if (source == TermSource::Calls) return calls_.term(name, arguments);
  const auto& subject = get<std::string>(arguments.front().held);
  if (name == "revision" && !watches_.all().contains(subject)) {
    return (*this)("rev", {Value(subject == "leader" ? script::member_text(leader()) : subject)});
  }
  if (source == TermSource::Lock || (name == "canceled" && sessions_.contains(subject)))
    return lock_term(name, subject);
  if (source == TermSource::Watch) return watch_term(name, subject);
  if (subject.empty()) {
    return fail(Errc::InvalidState,
                "the expression refers to the leader, but the real etcd cluster has no leader now");
  }
  const auto member = leading_number<std::uint32_t>(std::string_view(subject).substr(1));
  if (!members_.contains(member)) return fail(Errc::NotFound, "there is no member " + subject);
  if (name == "status") return Value(members_.at(member)->status());
  if (source == TermSource::Files) return file_term(name, *members_.at(member));
  if (source == TermSource::History)
    return real_history_term(name, *members_.at(member), arguments);
  if (name == "cluster_version") {
    return members_.at(member)->cluster_version().transform(
        [](const auto& one) { return Value(one); });
  }
  if (source == TermSource::Range) return key_term(name, member, arguments);
  if (source == TermSource::Service) return service_term(name, member, arguments);
  return member_term(name, member, arguments);
}

std::vector<Value> RealTerms::names_of(std::string_view list) const {
  if (list == "clients") return calls_.client_names();
  std::vector<Value> names;
  if (list == "members") {
    for (const auto& [no, member] : members_) names.emplace_back(script::member_text(no));
  } else {
    for (const auto& [name, watch] : watches_.all()) names.emplace_back(name);
  }
  return names;
}

std::string RealTerms::listed_name(const rpc::Member& listed) const {
  const auto known = std::ranges::find_if(members_, [&](const auto& one) {
    return std::ranges::count(listed.peer_urls, one.second->peer_url()) > 0;
  });
  return known == members_.end() ? text("{:x}", listed.id.value())
                                 : script::member_text(known->first);
}

Result<Value> RealTerms::member_list(std::uint32_t member, bool only_learners) const {
  const auto list =
      ask<rpc::MemberListResponse>(member, rpc::ClusterRequest(rpc::MemberListRequest{}));
  if (!list) return fail(list.error());
  std::vector<std::string> names;
  for (const rpc::Member& listed : list->members) {
    if (!only_learners || listed.is_learner) names.push_back(listed_name(listed));
  }
  return script::sorted_list(std::move(names));
}

// A learner does not list members, so every member is asked.
Result<Value> RealTerms::known_leader(const rpc::StatusResponse& status,
                                      std::uint32_t member) const {
  if (status.leader.value() == 0) return Value(script::member_text(0));
  for (const auto& [no, unused] : members_) {
    const auto list =
        ask<rpc::MemberListResponse>(no, rpc::ClusterRequest(rpc::MemberListRequest{}));
    if (!list) continue;
    const auto found = std::ranges::find(list->members, status.leader, &rpc::Member::id);
    if (found != list->members.end()) return Value(listed_name(*found));
  }
  return fail(Errc::Unavailable, text("no member lists the leader that n{} follows", member));
}

Result<Value> RealTerms::service_term(std::string_view name, std::uint32_t member,
                                      const std::vector<Value>& arguments) const {
  if (name == "member_list" || name == "listed_learners") {
    return member_list(member, name == "listed_learners");
  }
  if (name == "leases") {
    const auto all =
        ask<rpc::LeaseLeasesResponse>(member, rpc::LeaseRequest(rpc::LeaseLeasesRequest{}));
    if (!all) return fail(all.error());
    std::vector<std::string> ids;
    for (const rpc::LeaseStatus& lease : all->leases)
      ids.push_back(script::lease_id_text(lease.id));
    return script::sorted_list(std::move(ids));
  }
  if (name == "ttl") {
    const auto id = script::lease_id_in(arguments[1]);
    if (!id) return fail(id.error());
    const auto left = ask<rpc::LeaseTimeToLiveResponse>(
        member, rpc::LeaseRequest(rpc::LeaseTimeToLiveRequest{.id = *id}));
    return left ? Result<Value>(Value(left->ttl)) : fail(left.error());
  }
  const auto status = status_of(member);
  if (!status) return fail(status.error());
  if (name != "alarms") return Value(name == "db_size" ? status->db_size : status->db_size_in_use);
  // Status lists the alarms as errors. The Alarm call would add a log entry and need a quorum.
  std::vector<std::string> alarms;
  for (const char* alarm : {"CORRUPT", "NOSPACE"}) {
    if (joined(status->errors, " ").contains(alarm)) alarms.emplace_back(alarm);
  }
  return script::sorted_list(std::move(alarms));
}

Result<Value> RealTerms::watch_term(std::string_view name, const std::string& watch_name) const {
  const auto found = watches_.all().find(watch_name);
  // A watch that never started has received no events either, which must not pass for a lost event.
  if (found == watches_.all().end() || !found->second.is_created) {
    return fail(
        Errc::InvalidState,
        text("etcd has not confirmed the creation of the watch {}, so its events cannot be checked",
             watch_name));
  }
  if (name == "canceled") return Value(found->second.is_canceled);
  std::vector<Value> items;
  std::int64_t highest = 0;
  for (const rpc::WatchResponse& response : found->second.responses) {
    for (const rpc::Event& event : response.events) {
      highest = std::max(highest, event.kv.mod_revision);
      items.push_back(name == "values" ? Value(std::string(event.kv.value.view()))
                                       : Value(event.kv.mod_revision));
    }
  }
  if (name == "revision") return Value(highest);
  return name == "events" ? signed_value(items.size()) : Value(std::move(items));
}

Result<Value> RealTerms::lock_term(std::string_view name, const std::string& lock_name) const {
  const auto found = sessions_.find(lock_name);
  if (found == sessions_.end()) return fail(Errc::NotFound, "there is no lock " + lock_name);
  if (name == "token") return Value(found->second.token());
  if (name == "canceled") return Value(found->second.phase() == RealSession::Phase::Over);
  return Value(found->second.phase() == RealSession::Phase::Held);
}

// A serializable read shows the member's own store.
Result<Value> RealTerms::key_term(std::string_view name, std::uint32_t member,
                                  const std::vector<Value>& arguments) const {
  rpc::RangeRequest request;
  request.serializable = true;
  request.count_only = arguments.size() == 1;
  const std::string everything(1, '\0');
  request.key = Blob(request.count_only ? everything : get<std::string>(arguments[1].held));
  if (request.count_only) request.range_end = Blob(everything);
  if (arguments.size() > 2) request.revision = get<std::int64_t>(arguments[2].held);
  const auto response = ask<rpc::RangeResponse>(member, request);
  if (!response) return fail(response.error());
  if (name == "rev") return Value(response->header.revision);
  if (name == "keys") return Value(response->count);
  if (name == "exists") return Value(!response->kvs.empty());
  const rpc::KeyValue pair = response->kvs.empty() ? rpc::KeyValue{} : response->kvs.front();
  if (name == "value") return Value(std::string(pair.value.view()));
  if (name == "version") return Value(pair.version);
  return Value(name == "create_revision" ? pair.create_revision : pair.mod_revision);
}

Result<Value> RealTerms::member_term(std::string_view name, std::uint32_t member,
                                     const std::vector<Value>& arguments) const {
  if (name == "auth_revision") {
    const auto auth =
        ask<rpc::AuthStatusResponse>(member, rpc::AuthRequest(rpc::AuthStatusRequest{}));
    if (!auth) return fail(auth.error());
    return signed_value(auth->auth_revision);
  }
  if (name == "hashkv" || name == "compacted") {
    const std::int64_t revision = arguments.size() > 1 ? get<std::int64_t>(arguments[1].held) : 0;
    const auto hash =
        ask<rpc::HashKVResponse>(member, rpc::MaintenanceRequest(rpc::HashKVRequest{revision}));
    if (!hash) return fail(hash.error());
    return name == "hashkv" ? signed_value(hash->hash) : Value(hash->compact_revision);
  }
  const auto status = status_of(member);
  if (!status) return fail(status.error());
  if (name == "lead") return known_leader(*status, member);
  if (name == "role") {
    return Value(status->leader.value() == status->header.member_id ? "leader" : "follower");
  }
  // Status reports the term of the last entry that the member has applied, which stands still while it campaigns.
  if (name == "term")
    return signed_value(members_.at(member)->log().last_term().value_or(status->raft_term));
  return signed_value(name == "commit" ? status->raft_index : status->raft_applied_index);
}

}  // namespace orrery::real_etcd
