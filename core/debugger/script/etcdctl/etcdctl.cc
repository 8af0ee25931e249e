#include "script/etcdctl/etcdctl.h"

#include "base/assert.h"
#include "base/text.h"
#include "script/etcdctl/formats.h"
#include "script/language/text/scanner.h"

namespace orrery::script {

namespace {

// The exit status for a call that was never sent, and for an expired lease.
constexpr int kBadConnection = 2;
constexpr int kBadArguments = 128;

Printed failure(std::string_view message, int exit_status) {
  return {.err = text("Error: {}\n", message), .exit_status = exit_status};
}

Printed no_format(std::string_view name) {
  return failure(text("{} not supported as output format", name), 4);
}

// The text in which etcdctl's lease commands wrap an error.
std::string refusal(const client::Call& call) {
  const std::string detail = error_text(call, *call.answer->error);
  if (asks_for<rpc::LeaseRequest, rpc::LeaseGrantRequest>(call)) {
    return text("failed to grant lease ({})", detail);
  }
  const bool revokes = asks_for<rpc::LeaseRequest, rpc::LeaseRevokeRequest>(call);
  return revokes ? text("failed to revoke lease ({})", detail) : detail;
}

// Returns FILE from "snapshot save FILE".
std::string file_in(const std::string& line) {
  const auto words = all_tokens({.file = {}, .number = 1, .text = line});
  return words && words->size() > 2 ? words->at(2).text : "";
}

bool has_expired(const rpc::Response& response) {
  const auto* lease = get_if<rpc::LeaseResponse>(&response);
  const auto* renewed = lease == nullptr ? nullptr : get_if<rpc::LeaseKeepAliveResponse>(lease);
  return renewed != nullptr && renewed->ttl <= 0;
}

bool lacks_json(const client::Call& call) {
  const EtcdctlVersion version = call.style.version;
  return (version == EtcdctlVersion::V3_4 || version == EtcdctlVersion::V3_5) &&
         asks_for<rpc::ClusterRequest, rpc::MemberPromoteRequest>(call);
}

Printed formatted(const client::Call& call, const rpc::Response& response,
                  const std::string& endpoint) {
  switch (call.style.write_out) {
    case WriteOut::Simple: return {.out = simple_text(call, response, endpoint)};
    case WriteOut::Json:
      if (lacks_json(call)) return no_format("json");
      return {.out = response_json(response, call.style) + "\n"};
    case WriteOut::Fields: {
      const auto lines = fields_text(call, response, endpoint);
      return lines ? Printed{.out = *lines} : no_format("fields");
    }
    case WriteOut::Table: break;
  }
  // etcdctl supports tables only for members and endpoints.
  if (!asks_for<rpc::ClusterRequest, rpc::MemberListRequest>(call)) return no_format("table");
  return {.out = table_text(headings_of(call), table_rows(response, endpoint, call.style))};
}

// `user get --detail`: the call's first part has the user's roles, and each later part has one role.
Printed print_user_details(const client::Call& call) {
  const auto& request = get<rpc::AuthUserGetRequest>(get<rpc::AuthRequest>(call.request));
  const auto& user =
      get<rpc::AuthUserGetResponse>(get<rpc::AuthResponse>(call.parts.front().answer.response));
  Printed printed = call.answer->error ? failure(call.answer->error->detail, 1) : Printed();
  printed.out = text("User: {}\n", request.name);
  client::Call of_role = call;
  for (std::size_t i = 1; i < call.parts.size(); ++i) {
    of_role.request = rpc::AuthRequest(rpc::AuthRoleGetRequest{user.roles.at(i - 1)});
    Printed role = formatted(of_role, call.parts[i].answer.response, {});
    role.out.insert(0, printed.out + "\n");
    if (role.exit_status != 0) return role;
    printed.out = std::move(role.out);
  }
  if (call.answer->error) printed.out += "\n";
  return printed;
}

std::string formatted(const rpc::WatchResponse& response, const PrintStyle& style) {
  switch (style.write_out) {
    case WriteOut::Simple: return simple_text(response, style);
    case WriteOut::Json: return response_json(response) + "\n";
    case WriteOut::Fields: return fields_text(response, style);
    case WriteOut::Table: break;
  }
  return {};
}

std::string describe_cancel(const rpc::WatchResponse& response) {
  if (response.compact_revision != 0) return std::string(wire_text(Errc::Compacted));
  if (!response.cancel_reason.empty()) return response.cancel_reason;
  return std::string(wire_text(Errc::FutureRev));
}

// The response to the watch's own cancel request has no reason. clientv3 has closed the watch's channel by then.
bool confirms_cancel(const client::Watch& watch, const rpc::WatchResponse& response) {
  return watch.canceling && response.canceled && response.compact_revision == 0 &&
         response.cancel_reason.empty();
}

// A call that ended before it got to its own request.
std::optional<Printed> print_early_failure(const client::Call& call,
                                           std::span<const server::PeerPlace> places) {
  const std::optional<Error>& error = call.answer->error;
  if (call.auth.has_failed || (call.auth.is_pending && !call.each)) {
    // A later login is part of the call that needed it.
    const int status = call.auth.rejections.empty() ? kBadConnection : 1;
    Printed printed = failure(error->detail, status);
    if (!call.each || !call.style.as_etcdctl) return printed;
    // The results so far are lost, except those that are printed as they come.
    const Printed visited = print_parts(call, places);
    if (asks_for<rpc::MaintenanceRequest, rpc::DefragmentRequest>(call)) printed.out = visited.out;
    printed.err.insert(0, visited.err.substr(0, visited.err.find("Error: ")));
    return printed;
  }
  if (!call.plan.lists_members_at.empty()) {
    return failure(
        "failed to fetch endpoints from etcd cluster member list: " + error_text(call, *error), 1);
  }
  if (!call.plan.finds_leader || error->code != Errc::NotLeader) return std::nullopt;
  return failure(
      text("no leader endpoint given at [{}]", joined(endpoint_names(call, places), " ")),
      kBadArguments);
}

// The response as it reaches the printer, which is not always as Orrery's member sent it.
// differs: etcd 3.6 reports a permission for all keys as the root role's. Orrery's members report what was granted, and
//          only the console's etcdctl 3.6 shows that permission.
rpc::Response as_printed(const client::Call& call) {
  rpc::Response out = call.answer->response;
  const auto* alarm = get_if<rpc::AlarmRequest>(get_if<rpc::MaintenanceRequest>(&call.request));
  // clientv3 makes up one response for all the alarms that it has disarmed.
  if (alarm != nullptr && alarm->action == rpc::AlarmAction::Deactivate &&
      call.style.version != EtcdctlVersion::Common) {
    get<rpc::AlarmResponse>(get<rpc::MaintenanceResponse>(out)).header.reset();
  }
  const auto* role = get_if<rpc::AuthRoleGetRequest>(get_if<rpc::AuthRequest>(&call.request));
  if (role != nullptr && role->role == "root" && call.style.version == EtcdctlVersion::V3_6) {
    get<rpc::AuthRoleGetResponse>(get<rpc::AuthResponse>(out)).permissions = {
        rpc::Permission{rpc::PermissionType::ReadWrite, Blob(), Blob(std::string(1, '\0'))}};
  }
  return out;
}

}  // namespace

std::string error_text(const client::Call& call, const Error& error) {
  // clientv3 knows etcd's errors by their text, and passes any other on as gRPC formats it.
  const bool is_unknown = call.style.as_etcdctl && error.code == Errc::Unmapped;
  return (is_unknown ? "rpc error: code = Unknown desc = " : "") + error.detail;
}

bool is_refused_create(const rpc::WatchResponse& response) {
  return response.watch_id == -1 && response.created && response.canceled;
}

Printed print_call(const client::Call& call, std::span<const server::PeerPlace> places) {
  check(call.answer.has_value(), "the call has its answer");
  if (auto failed = print_early_failure(call, places)) return std::move(*failed);
  if (call.each) return print_parts(call, places);
  if (!call.parts.empty()) return print_user_details(call);
  const bool blames_connection = asks_for<rpc::LeaseRequest, rpc::LeaseKeepAliveRequest>(call) ||
                                 asks_for<rpc::LeaseRequest, rpc::LeaseTimeToLiveRequest>(call) ||
                                 asks_for<rpc::LeaseRequest, rpc::LeaseLeasesRequest>(call);
  if (call.answer->error) return failure(refusal(call), blames_connection ? kBadConnection : 1);
  if (const auto* compaction = get_if<rpc::CompactionRequest>(&call.request)) {
    return {.out = text("compacted revision {}\n", compaction->revision)};
  }
  if (asks_for<rpc::MaintenanceRequest, rpc::SnapshotRequest>(call)) {
    return {.out = text("Snapshot saved at {}\n", file_in(call.line))};
  }
  if (has_expired(call.answer->response) && call.line.contains(" --once")) {
    return failure(wire_text(Errc::LeaseNotFound), kBadConnection);
  }
  return formatted(call, as_printed(call), endpoint_text(call.via, places));
}

Printed print_line(const client::Program& program, const client::ProgramLine& line) {
  if (line.is_error) return {.err = line.text + "\n"};
  const auto* lock = get_if<client::LockHold>(&program.work);
  if (!program.style.as_etcdctl || (lock != nullptr && !lock->command.empty()))
    return {.out = line.text + "\n"};
  const auto* renewer = get_if<client::KeepAlive>(&program.work);
  if (!line.response) {
    // A value is part of the response on the line before it, and only -w simple reports a lease's end.
    const bool is_shown = renewer != nullptr && program.style.write_out == WriteOut::Simple;
    return {.out = is_shown ? line.text + "\n" : ""};
  }
  client::Call call;
  call.style = program.style;
  if (renewer != nullptr)
    call.request = rpc::LeaseRequest(rpc::LeaseKeepAliveRequest{renewer->lease});
  return formatted(call, *line.response, {});
}

Printed print_response(const client::Watch& watch, const rpc::WatchResponse& response) {
  Printed printed;
  if ((response.created && !response.canceled) || confirms_cancel(watch, response)) return printed;
  const bool is_progress = response.events.empty() && !response.canceled;
  if (is_progress) printed.out = text("progress notify: {}\n", response.header.revision);
  printed.out += formatted(response, watch.style);
  if (response.canceled) {
    printed.err = text("watch was canceled ({})\nError: watch is canceled by the server\n",
                       describe_cancel(response));
    printed.exit_status = 5;
  }
  return printed;
}

}  // namespace orrery::script
