#include "script/console/show/show_log.h"

#include <algorithm>
#include <map>
#include <vector>

#include "base/overloaded.h"
#include "base/text.h"
#include "datadir/entry_payload.h"
#include "script/console/show/world_terms.h"
#include "sim/narration/key_and_entry_format.h"

namespace orrery::lang {

namespace {

using server::VolatileState;

// The log contains the plaintext password in 3.4, and its hash from 3.5 on.
std::string secret_about(const std::string& password, const std::string& hash) {
  if (!password.empty()) return " password " + quoted(password);
  return hash.empty() ? " without a password" : " hash " + hash.substr(0, 12) + "...";
}

std::string auth_about(const rpc::AuthRequest& request) {
  if (const auto* add = get_if<rpc::AuthUserAddRequest>(&request)) {
    return "user add " + add->name + secret_about(add->password, add->hashed_password);
  }
  if (const auto* change = get_if<rpc::AuthUserChangePasswordRequest>(&request)) {
    return "user passwd " + change->name + secret_about(change->password, change->hashed_password);
  }
  if (const auto* login = get_if<rpc::InternalAuthenticateRequest>(&request)) {
    return "authenticate " + login->name + secret_about(login->password, "");
  }
  return std::string(server::name_of(rpc::Request(request)));
}

std::string entry_about(const sim::World& world, const raftpb::Entry& entry) {
  if (entry.type != raftpb::EntryType::Normal) return narration::entry_words(world, entry);
  if (!world.config().program.empty()) return std::string(entry.data.view());
  if (entry.data.empty()) return "empty, of a new leader";
  const auto request = datadir::decode_payload(entry.data.view());
  if (!request) return text("{} bytes", entry.data.size());
  return visit(
      Overloaded{
          [](const rpc::PutRequest& put) {
            return text("put {} {}", quoted(put.key.view()), quoted(put.value.view()));
          },
          [](const rpc::DeleteRangeRequest& del) {
            return text("delete {}", quoted(del.key.view()));
          },
          [](const rpc::RangeRequest& range) { return text("range {}", quoted(range.key.view())); },
          [](const rpc::TxnRequest& txn) {
            return text("txn of {} compare(s)", txn.compare.size());
          },
          [](const rpc::CompactionRequest& compact) {
            return text("compaction at {}", compact.revision);
          },
          [](const rpc::AuthRequest& auth) { return auth_about(auth); },
          [](const auto& other) { return std::string(server::name_of(rpc::Request(other))); }},
      request->request);
}

std::string_view whereabouts(const VolatileState& run, Index at) {
  const raft::Log& log = run.raft.log();
  if (at <= run.applied) return "applied";
  if (at <= log.committed()) return "committed";
  return at <= log.storage().last_index() ? "on disk" : "in memory";
}

// For example "3 applied". An entry that a snapshot replaced has no term.
std::string cell_of(const VolatileState& run, Index at) {
  const raft::Log& log = run.raft.log();
  if (at > log.last_index()) return "-";
  if (at < log.first_index()) return "snapshot";
  return text("{} {}", log.at(at).term.value(), whereabouts(run, at));
}

// Describes the entry at this index once, or per member if they differ.
std::string entries_about(const sim::World& world, const std::vector<std::uint32_t>& up, Index at) {
  std::map<Term, std::string> owners;
  std::map<Term, std::string> entries;
  for (const std::uint32_t no : up) {
    const raft::Log& log = world.member(no).running().raft.log();
    if (at < log.first_index() || at > log.last_index()) continue;
    const raftpb::Entry& entry = log.at(at);
    std::string& names = owners[entry.term];
    names += (names.empty() ? "" : ", ") + member_text(no);
    entries[entry.term] = entry_about(world, entry);
  }
  if (entries.size() == 1) return entries.begin()->second;
  std::string out;
  for (const auto& [term, entry] : entries) {
    out += text("{}{}: {}", out.empty() ? "" : "; ", owners[term], entry);
  }
  return out;
}

}  // namespace

std::string show_log(const sim::World& world, const VolatileState& run) {
  std::string out;
  const raft::Log& log = run.raft.log();
  for (Index at = log.first_index(); at <= log.last_index(); ++at) {
    const raftpb::Entry& entry = log.at(at);
    out += text("{:>5} term {:<3} {:<9} {}\n", at.value(), entry.term.value(), whereabouts(run, at),
                entry_about(world, entry));
  }
  return out;
}

std::string show_logs(const sim::World& world) {
  std::vector<std::uint32_t> up;
  std::string out = text("{:>5}", "index");
  Index last;
  Index first(UINT64_MAX);
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (!world.member(no).up()) continue;
    const raft::Log& log = world.member(no).running().raft.log();
    up.push_back(no);
    first = std::min(first, log.first_index());
    last = std::max(last, log.last_index());
    out += text("  {:<12}", member_text(no));
  }
  if (up.empty()) return "no member is up\n";
  out += "  entry\n";
  for (Index at = first; at <= last; ++at) {
    out += text("{:>5}", at.value());
    for (const std::uint32_t no : up) {
      out += text("  {:<12}", cell_of(world.member(no).running(), at));
    }
    out += text("  {}\n", entries_about(world, up, at));
  }
  return out;
}

}  // namespace orrery::lang
