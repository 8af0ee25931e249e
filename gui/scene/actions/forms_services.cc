// Defines the Lease, Lock, Members and Maintenance forms. They name leases, lock holders and members, not IDs.
#include <algorithm>
#include <array>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "gui/scene/actions/forms_parts.h"
#include "gui/scene/base/key_labels.h"
#include "script/console/shell/shell_operators.h"
#include "script/console/show/world_terms.h"
#include "server/membership/membership.h"
#include "sim/world_lookups.h"
#include "trace/lease_names.h"

namespace orrery::scene {
namespace {

FormField ttl_field(std::string value, std::string hint) {
  return {.name = "ttl",
          .label = "TTL in seconds",
          .kind = FieldKind::Number,
          .value = std::move(value),
          .hint = std::move(hint)};
}

// The running client programs of one kind, by the names that `cancel` takes.
template <class Work, class Describe>
std::vector<FormOption> program_options(const sim::World& world, const Describe& describe) {
  std::vector<FormOption> out;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, program] : client->programs()) {
      const auto* work = get_if<Work>(&program.work);
      if (work == nullptr || program.over || program.stopping) continue;
      out.push_back({script::argument_word(program.name),
                     text("{} ({})", key_text(program.name), describe(*work))});
    }
  }
  return out;
}

// -- leases

void lease_fields(const FormContext& context, Form& form) {
  const trace::LeaseNames names(context.world);
  std::vector<FormOption> leases = lease_options(context);
  std::vector<FormOption> renewers = program_options<client::KeepAlive>(
      context.world,
      [&](const client::KeepAlive& work) { return "renews " + names.name_of(work.lease); });
  std::vector<FormOption> operations{{"grant", "Grant a lease and attach keys"}};
  if (!leases.empty()) {
    operations.insert(operations.end(), {{"renew", "Renew once"},
                                         {"keep-alive", "Keep renewing"},
                                         {"timetolive", "Ask for the time to live"},
                                         {"revoke", "Revoke, which deletes its keys"}});
  }
  if (!renewers.empty()) operations.push_back({"stop", "Stop renewing"});
  const std::string next = names.next_name();
  form.fields = {
      choice_field("operation", "Operation", std::move(operations)),
      only_when(ttl_field("10", "The lease expires this long after its last renewal"), "operation",
                {"grant"}),
      only_when({.name = "keys",
                 .label = "Keys",
                 .value = text("/workers/{0}/a /workers/{0}/b", next),
                 .placeholder = "none",
                 .hint = "Separated by spaces. They are deleted when the lease ends"},
                "operation", {"grant"}),
      only_when(choice_field("lease", "Lease", std::move(leases)), "operation",
                {"renew", "keep-alive", "timetolive", "revoke"}),
      only_when(choice_field("renewer", "Client", std::move(renewers)), "operation", {"stop"})};
  add_request_fields(context, form, false);
}

FormLines grant_lines(FormReader& read) {
  FormLines out{request_text(read, "lease grant " + read.number("ttl", 1, lease::kMaxTtl))};
  const std::string name = trace::LeaseNames(read.world()).next_name();
  const std::string keys = read.raw("keys");
  for (const std::string_view key : split_fields(keys, " ")) {
    out.push_back(
        request_text(read, text("put {} alive --lease={}", script::argument_word(key), name)));
  }
  return out;
}

FormLines lease_lines(FormReader& read) {
  const std::string operation = read.one("operation");
  if (operation == "grant") return grant_lines(read);
  if (operation == "stop") return {"cancel " + read.one("renewer")};
  const std::string lease = read.one("lease");
  if (operation == "renew") return {request_text(read, "lease keep-alive --once " + lease)};
  return {request_text(
      read, text("lease {} {}{}", operation, lease, operation == "timetolive" ? " --keys" : ""))};
}

// -- locks

// A lock is about several clients, so the default is one that has no program yet.
FormField locking_client_field(const sim::World& world) {
  std::uint32_t busy = 0;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, program] : client->programs()) busy = program.over ? busy : no;
  }
  FormField out = client_field(busy + 1);
  out.value = out.options.back().value;
  return out;
}

void lock_fields(const FormContext& context, Form& form) {
  std::vector<FormOption> holders =
      program_options<client::LockHold>(context.world, [](const client::LockHold& work) {
        const bool holds = work.phase == client::LockHold::Phase::Held;
        return (holds ? "holds " : "waits for ") + key_text(work.name.view());
      });
  std::vector<FormOption> operations{{"acquire", "Acquire, or wait in line"}};
  if (!holders.empty()) {
    operations.insert(operations.end(),
                      {{"release", "Release, or stop waiting"},
                       {"pause", "Pause a client's process", "As in a long garbage collection"},
                       {"resume", "Resume a paused client"}});
  }
  FormField ttl = ttl_field("10", "The lock is released this long after its holder stops renewing");
  ttl.placeholder = ttl.value;
  form.fields = {
      choice_field("operation", "Operation", std::move(operations)),
      only_when({.name = "key", .label = "Lock", .value = "/locks/job"}, "operation", {"acquire"}),
      only_when(locking_client_field(context.world), "operation", {"acquire"}),
      only_when(std::move(ttl), "operation", {"acquire"}),
      only_when(choice_field("holder", "Client", std::move(holders)), "operation",
                {"release", "pause", "resume"}),
      only_when(duration_field("resume", "Resume it"), "operation", {"pause"})};
  add_request_fields(context, form, false);
}

FormLines lock_lines(FormReader& read) {
  const std::string operation = read.one("operation");
  if (operation == "release") return {"cancel " + read.one("holder"), "settle"};
  if (operation != "acquire")
    return {operation + " " + read.one("holder") + duration_suffix(read, "resume")};
  const std::string key = read.required_word("key");
  const std::string ttl = read.number("ttl", 1, lease::kMaxTtl);
  return {request_text(read, "lock " + key + optional_flag("ttl", ttl))};
}

// -- members

struct ClusterRoster {
  std::vector<FormOption> all;
  std::vector<FormOption> learners;
  std::vector<FormOption> followers;  // voters other than the leader
};

ClusterRoster roster_of(const FormContext& context) {
  ClusterRoster out;
  if (context.furthest() == nullptr) return out;
  const std::uint32_t leader = sim::leader_number(context.world);
  for (std::uint32_t no = 1; no <= context.world.member_count(); ++no) {
    const rpc::Member* member = context.furthest()->membership.find(context.world.member(no).id());
    if (member == nullptr) continue;
    out.all.push_back(member_option(context.world, no));
    if (no != leader) (member->is_learner ? out.learners : out.followers).push_back(out.all.back());
  }
  std::ranges::reverse(out.all);  // the newest member is the likeliest to be removed
  return out;
}

void members_fields(const FormContext& context, Form& form) {
  ClusterRoster roster = roster_of(context);
  const std::string next = script::member_text(context.world.member_count() + 1);
  std::vector<FormOption> operations;
  if (!roster.learners.empty()) operations.push_back({"promote", "Promote a learner to a voter"});
  operations.push_back({"learner", text("Add {} as a learner and start it", next)});
  operations.push_back({"voter", text("Add {} as a voter and start it", next)});
  if (roster.all.size() > 1) operations.push_back({"remove", "Remove a member"});
  if (!roster.followers.empty()) operations.push_back({"move", "Move the leader"});
  form.fields = {
      choice_field("operation", "Operation", std::move(operations)),
      only_when(choice_field("learner", "Learner", std::move(roster.learners)), "operation",
                {"promote"}),
      only_when(choice_field("removed", "Member", std::move(roster.all)), "operation", {"remove"}),
      only_when(choice_field("successor", "New leader", std::move(roster.followers)), "operation",
                {"move"})};
  add_request_fields(context, form, false);
}

// etcd refuses to add or remove a member until it has been connected to its peers for five seconds.
bool has_recent_connection(const sim::World& world) {
  const std::uint32_t leader = sim::leader_number(world);
  const server::VolatileState* memory = sim::find_running(world, leader);
  if (memory == nullptr) return true;
  const Nanos since = world.clock_of(leader) - seconds(5).value();
  return std::ranges::any_of(memory->active_since,
                             [&](const auto& peer) { return peer.second >= since; });
}

FormLines members_lines(FormReader& read) {
  const std::string operation = read.one("operation");
  if (operation == "promote") {
    return {request_text(read, "member promote " + read.one("learner")), "settle"};
  }
  if (operation == "move") return {request_text(read, "move-leader " + read.one("successor"))};
  FormLines out;
  if (has_recent_connection(read.world())) out.emplace_back("run 5100ms");
  if (operation == "remove") {
    out.push_back(request_text(read, "member remove " + read.one("removed")));
    return out;
  }
  const std::uint32_t no = read.world().member_count() + 1;
  out.push_back(request_text(
      read, text("member add n{}{} --peer-urls={}", no, operation == "learner" ? " --learner" : "",
                 server::peer_url_of(no))));
  out.insert(out.end(), {text("join n{}", no), "run 500ms"});
  return out;
}

// -- maintenance

void maintenance_fields(const FormContext& context, Form& form) {
  form.fields = {choice_field("operation", "Operation",
                              {{"hash", "Compare the members' hashes"},
                               {"defrag", "Defragment the backend file"},
                               {"save", "Save a snapshot (a backup)"},
                               {"restore", "Restore all members from a snapshot",
                                "Replaces their disks, and starts them as a new cluster"}}),
                 only_when({.name = "file", .label = "File", .value = "backup.db"}, "operation",
                           {"save", "restore"}),
                 only_when({.name = "bump",
                            .label = "Bump the revision by",
                            .kind = FieldKind::Number,
                            .placeholder = "nothing",
                            .hint = "Also marks all revisions before the new one as compacted"},
                           "operation", {"restore"})};
  add_request_fields(context, form, false);
  // A restore sends no request, and must be possible when no member is up.
  for (FormField& field : form.fields) {
    if (field.name != "member" && !field.name.starts_with("login")) continue;
    field = only_when(std::move(field), "operation", {"hash", "defrag", "save"});
  }
}

FormLines restore_lines(FormReader& read) {
  const std::string file = read.required_word("file");
  const std::string bump = read.number("bump", 1);
  FormLines out{text("snapshot restore {}{}{}", file, optional_flag("bump-revision", bump),
                     bump.empty() ? "" : " --mark-compacted")};
  for (std::uint32_t no = 1; no <= read.world().member_count(); ++no) {
    out.push_back("restart " + script::member_text(no));
  }
  out.emplace_back("settle election");
  return out;
}

FormLines maintenance_lines(FormReader& read) {
  const std::string operation = read.one("operation");
  if (operation == "restore") return restore_lines(read);
  if (operation == "save")
    return {request_text(read, "snapshot save " + read.required_word("file"))};
  return {request_text(read, operation == "defrag" ? "defrag" : "endpoint hashkv --cluster")};
}

constexpr std::array kServiceForms{
    FormRow{"lease", "Lease", "Keys that are attached to a lease are deleted when it expires.",
            "Send", lease_fields, lease_lines},
    FormRow{"lock", "Lock", "Each client writes a leased key. The oldest key holds the lock.",
            "Send", lock_fields, lock_lines},
    FormRow{"members", "Members", "Changes the cluster's membership or its leader.", "Send",
            members_fields, members_lines},
    FormRow{"maintenance", "Maintenance", "Checks, shrinks, backs up or restores the store.", "Run",
            maintenance_fields, maintenance_lines},
};

}  // namespace

std::span<const FormRow> service_forms() {
  return kServiceForms;
}

}  // namespace orrery::scene
