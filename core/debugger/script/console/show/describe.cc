#include "script/console/show/describe.h"

#include <algorithm>

#include "base/overloaded.h"
#include "base/text.h"
#include "compat/safety_rule_table.h"
#include "narration/fault_summary.h"
#include "narration/key_and_entry_format.h"
#include "script/console/show/show_log.h"
#include "script/console/show/show_records.h"
#include "script/console/show/show_storage.h"
#include "script/console/show/world_terms.h"
#include "script/language/text/duration.h"
#include "sim/external_node/dispatch.h"
#include "sim/external_node/reported_state.h"
#include "sim/external_node/value_text.h"
#include "sim/fault_repairs.h"
#include "sim/invariants/member_status.h"
#include "sim/world_lookups.h"
#include "watch/support/explain_match.h"

namespace orrery::script {

namespace {

using server::Member;
using server::VolatileState;

template <class Tag, class Rep>
std::string number(Strong<Tag, Rep> strong) {
  return std::to_string(strong.value());
}

std::string name_or_none(std::uint32_t member) {
  return member == 0 ? "none" : member_text(member);
}

// -- facts by name

void add_member(const sim::World& world, const Member& member, std::vector<StateLine>& out) {
  const std::string n = member_text(member.no());
  out.emplace_back(n + " status", server::to_text(invariants::visible_status(member)));
  const server::BugSet& bugs = member.plan().bugs;
  if (!bugs.empty()) out.emplace_back(n + " quirks", server::to_text(bugs));
  const SafetyRuleSet& omitted = member.plan().omitted_rules;
  if (!omitted.empty()) out.emplace_back(n + " without", server::omitted_rules_text({&omitted, 1}));
  if (!member.up()) return;
  const VolatileState& memory = member.running();
  const raft::Log& log = memory.raft.log();
  out.emplace_back(n + " role", raft::to_text(memory.raft.role()));
  out.emplace_back(n + " term", number(memory.raft.term()));
  out.emplace_back(n + " vote", name_or_none(world.number_of(memory.raft.vote())));
  out.emplace_back(n + " lead", name_or_none(world.number_of(memory.raft.leader())));
  out.emplace_back(n + " last", number(log.last_index()));
  const bool is_etcd = member.program() == nullptr;
  if (is_etcd) out.emplace_back(n + " durable", number(log.storage().last_index()));
  out.emplace_back(n + " commit", number(log.committed()));
  out.emplace_back(n + " applied", number(external_node::applied_index(member)));
  if (!is_etcd) return;
  out.emplace_back(n + " consistent", number(memory.consistent));
  out.emplace_back(n + " consistent-on-disk", number(memory.consistent_on_disk));
  out.emplace_back(n + " rev", std::to_string(memory.store.current_revision()));
  out.emplace_back(n + " compacted", std::to_string(memory.store.compact_revision()));
  out.emplace_back(n + " watchers",
                   text("{} synced, {} unsynced, {} in all", memory.watches.synced().size(),
                        memory.watches.unsynced().size(), memory.watches.watchers().size()));
  for (const server::LaneId& lane : sim::member_lanes(member)) {
    if (lane.kind == server::LaneKind::StreamSend && lane.send_case() != server::SendCase::Response)
      continue;
    out.emplace_back(text("{} lane {}", n, server::to_text(lane)),
                     server::position_of(member, lane));
  }
}

void add_network(const sim::World& world, std::vector<StateLine>& out) {
  for (const auto& [id, channel] : world.network().channels()) {
    for (const sim::InFlight& message : channel.queue) {
      out.emplace_back(text("message {}", sim::to_text(sim::MessageId{id.from, id.to, id.channel,
                                                                      message.number})),
                       external_node::payload_text(message.payload));
    }
  }
  for (const auto& [link, cut] : world.network().cuts()) {
    out.emplace_back(text("cut {}->{}", server::to_text(link.first), server::to_text(link.second)),
                     cut == sim::CutKind::Silent ? "silent" : "yes");
  }
  for (const auto& [link, degraded] : world.network().degraded()) {
    const sim::SetLink fault{link.first, link.second, degraded.quality};
    out.emplace_back("fault " + narration::describe_fault(fault), "yes");
  }
  for (const auto& [subject, held] : world.held()) {
    const std::string what =
        subject.kind == sim::Subject::Kind::Message
            ? sim::to_text(subject.channel)
            : text("{} {}", member_text(subject.owner), server::to_text(subject.lane));
    out.emplace_back("held " + what, "yes");
  }
}

std::string_view standing_of(const client::Program& program) {
  if (program.over) return "is over";
  if (program.paused) return "stands still";
  const auto* hold = get_if<client::LockHold>(&program.work);
  return hold != nullptr ? client::to_text(hold->phase) : "goes on";
}

std::string call_outcome_text(const client::Call& call) {
  if (!call.returned) return "waits";
  if (call.answer->error) return call.answer->error->detail;
  return "answered";
}

void add_client(std::uint32_t no, const client::Client& client, std::vector<StateLine>& out) {
  for (const auto& [call, state] : client.calls()) {
    if (state.program != 0) continue;
    const std::string answer = call_outcome_text(state);
    out.emplace_back(text("c{} call {:>3} {}", no, call, state.line),
                     text("{} by n{}", answer, state.via));
  }
  for (const auto& [number, program] : client.programs()) {
    out.emplace_back(text("c{} program {}", no, program.name),
                     text("{}: {}", standing_of(program), program.line));
  }
  for (const auto& [stream, watch] : client.watches()) {
    if (watch.program != 0) continue;
    out.emplace_back(text("c{} watch {}", no, watch.name),
                     text("{} at n{}, {} event(s): {}", client::to_text(watch.state), watch.via,
                          watch.events, watch.line));
    if (!watch.app_paused) continue;
    out.emplace_back(
        text("c{} watch {} client buffer", no, watch.name),
        text("{} event(s), {} bytes, unbounded", watch.buffered_events, watch.buffered_bytes));
  }
}

}  // namespace

std::string action_text(std::string_view described) {
  if (!described.ends_with(')')) return std::string(described);
  const bool has_about = described.starts_with("run ") || described.starts_with("d");
  const std::size_t open = described.find(" (");
  return std::string(has_about ? described.substr(0, open) : described);
}

std::vector<StateLine> state_lines(const sim::World& world) {
  std::vector<StateLine> out;
  out.emplace_back("clock", clock_text(world.now()));
  for (const auto& [no, clock] : world.clocks()) {
    out.emplace_back(text("n{} clock", no),
                     text("{}, {} percent", clock_text(clock.at(world.now())), clock.pace()));
  }
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    add_member(world, world.member(no), out);
  }
  add_network(world, out);
  for (const sim::Action& fault : sim::lasting_faults(world)) {
    if (holds_alternative<sim::SetLink>(fault)) continue;
    out.emplace_back("fault " + narration::describe_fault(fault), "yes");
  }
  for (const auto& [no, client] : world.clients()) add_client(no, *client, out);
  std::ranges::sort(out);
  return out;
}

std::vector<std::string> member_aspects() {
  return {"raft",   "log",     "lanes", "store", "bucket", "auth",   "watch",
          "leases", "matches", "wal",   "disk",  "reads",  "records"};
}

std::vector<std::string> cluster_aspects() {
  return {"members", "logs", "network", "clients", "violations", "faults"};
}

namespace {

std::string lines_of_state(const std::vector<StateLine>& lines) {
  std::string out;
  for (const auto& [name, value] : lines) out += text("{}: {}\n", name, value);
  return out;
}

constexpr std::string_view kMemberColumns = "{:<4} {:<17} {:>5} {:>5} {:>5} {:>7} {:>8}{}\n";
constexpr std::string_view kStoreColumns = " {:>11} {:>4}";

std::string member_row(const sim::World& world, const Member& member) {
  if (!member.up()) {
    const std::string why = member.panic_text().empty() ? "" : ": " + member.panic_text();
    return text("{:<4} {}{}\n", member_text(member.no()),
                server::to_text(invariants::visible_status(member)), why);
  }
  const VolatileState& memory = member.running();
  const std::string lead = name_or_none(world.number_of(memory.raft.leader()));
  return text(kMemberColumns, member_text(member.no()), raft::to_text(memory.raft.role()),
              memory.raft.term().value(), lead, memory.raft.log().last_index().value(),
              memory.raft.log().committed().value(), external_node::applied_index(member).value(),
              member.program() != nullptr ? ""
                                          : text(kStoreColumns, memory.consistent.value(),
                                                 memory.store.current_revision()));
}

std::string members_heading(const sim::World& world) {
  return text(kMemberColumns, "", "role", "term", "lead", "last", "commit", "applied",
              world.config().program.empty() ? text(kStoreColumns, "consistent", "rev") : "");
}

std::string members_table(const sim::World& world) {
  std::string out = members_heading(world);
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    out += member_row(world, world.member(no));
  }
  return out;
}

std::string show_lanes(const Member& member) {
  std::string out;
  for (const server::LaneId& lane : sim::member_lanes(member)) {
    std::vector<GuardRecord> reasons;
    const bool ready =
        with_conditions(reasons, [&] { return sim::member_readiness(member, lane).enabled; });
    const std::string waits =
        ready || reasons.empty() ? "" : ": waits until " + reasons.back().description;
    out += text("{:<24} {:<18} {}{}\n", server::to_text(lane), server::position_of(member, lane),
                ready ? "ready" : "blocked", waits);
  }
  return out;
}

std::string show_store(const VolatileState& memory) {
  std::string out = text("revision {}, compacted at {}\n", memory.store.current_revision(),
                         memory.store.compact_revision());
  rpc::RangeRequest all;
  all.key = Blob(BytesView("\0", 1));
  all.range_end = all.key;
  const auto found = memory.store.range(memory.backend, all);
  if (!found) return out + found.error().detail + "\n";
  for (const mvccpb::KeyValue& pair : found->kvs) {
    out += text("{} = {}  create {} mod {} version {}\n", quoted(pair.key.view()),
                quoted(pair.value.view()), pair.create_revision, pair.mod_revision, pair.version);
  }
  return out;
}

std::string show_watch(const VolatileState& memory) {
  std::string out;
  for (const auto& [watcher_key, watcher] : memory.watches.watchers()) {
    out += text("{} {} {}: next wanted revision {}, asked for {}\n", watch::to_text(watcher_key),
                watch::range_text(watcher), watch::to_text(watcher.place), watcher.min_revision,
                watcher.start_revision);
  }
  return out.empty() ? "no watchers\n" : out;
}

// Shows which watchers would match if the newest revision's keys were written again, and why the others would not.
std::string show_matches(const VolatileState& memory) {
  const std::int64_t now = memory.store.current_revision();
  const auto events = memory.store.events_in(memory.backend, now, now + 1);
  if (!events || events->empty()) return "nothing has been written\n";
  std::string out;
  for (watch::Event event : *events) {
    // The watchers have moved on since that write, so they are asked about another one of the same key.
    event.kv.mod_revision = now + 1;
    out += text("{} changed at revision {}. Its next change would be matched like this:\n",
                quoted(event.kv.key.view()), now);
    for (const std::string& line :
         watch::lines_of(watch::verdicts_of(memory.watches, event), memory.watches)) {
      out += "  " + line + "\n";
    }
  }
  return out;
}

std::string show_files(const Member& member, std::string_view part) {
  std::string out;
  const auto unsynced = member.disk().unsynced();
  for (const std::string& path : member.disk().paths()) {
    if (!path.contains(part)) continue;
    const auto waiting =
        std::ranges::find(unsynced, path, [](const auto& one) { return one.first; });
    out +=
        text("{:<52} {:>9} bytes{}\n", path, member.disk().size(path).value_or(0),
             waiting == unsynced.end() ? "" : text(", {} sectors not yet synced", waiting->second));
  }
  return out;
}

}  // namespace

std::string show_cluster(const sim::World& world, std::string_view aspect) {
  std::vector<StateLine> lines;
  if (aspect == "network") {
    add_network(world, lines);
    return lines.empty() ? "nothing in flight\n" : lines_of_state(lines);
  }
  if (aspect == "clients") {
    for (const auto& [no, client] : world.clients()) add_client(no, *client, lines);
    return lines.empty() ? "no clients yet\n" : lines_of_state(lines);
  }
  std::string faults;
  for (const sim::Action& fault : sim::lasting_faults(world)) {
    faults += narration::describe_fault(fault) + "\n";
  }
  if (aspect == "faults") {
    return faults.empty() ? "no disk, process, wall-clock, failpoint or link-quality faults\n"
                          : faults;
  }
  if (aspect == "members") return members_table(world);
  if (aspect == "logs") return show_logs(world);
  return text("step {}, {}, {} message(s) in flight\n", world.steps(), clock_text(world.now()),
              world.network().in_flight()) +
         members_table(world) + faults;
}

std::string show_member(const sim::World& world, std::uint32_t no, std::string_view aspect) {
  const Member& member = world.member(no);
  if (aspect == "disk") return show_files(member, "");
  if (aspect == "wal") return show_files(member, ".wal");
  if (aspect == "records") return show_wal_records(world, member);
  if (aspect == "bucket") return show_bucket(member);
  if (aspect == "log") return show_log(world, member);
  if (!member.up()) return member_row(world, member);
  if (aspect == "auth") return show_auth(member.running());
  if (aspect == "leases") return show_leases(member.running(), world.clock_of(no));
  if (aspect == "reads") return show_reads(member.running());
  if (aspect == "lanes") return show_lanes(member);
  if (aspect == "store") return show_store(member.running());
  if (aspect == "watch") return show_watch(member.running());
  if (aspect == "matches") return show_matches(member.running());
  if (aspect == "raft" && member.program() == nullptr &&
      member.running().raft.progress() != nullptr) {
    std::string out = members_heading(world) + member_row(world, member);
    for (const auto& [id, progress] : *member.running().raft.progress()) {
      out +=
          text("{}: {}\n", name_or_none(narration::number_of(world, id)), raft::to_text(progress));
    }
    return out;
  }
  std::vector<StateLine> lines;
  add_member(world, member, lines);
  return lines_of_state(lines);
}

std::string show_client(const sim::World& world, std::uint32_t client) {
  std::vector<StateLine> lines;
  add_client(client, *sim::find_client(world, client), lines);
  return lines_of_state(lines);
}

}  // namespace orrery::script
