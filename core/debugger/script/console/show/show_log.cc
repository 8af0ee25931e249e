#include "script/console/show/show_log.h"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "base/overloaded.h"
#include "base/text.h"
#include "datadir/entry_payload.h"
#include "narration/key_and_entry_format.h"
#include "script/console/show/world_terms.h"
#include "sim/external_node/reported_state.h"
#include "trace/stored_log.h"

namespace orrery::script {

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

constexpr narration::OperationSpelling kLogSpelling{
    .keys = [](BytesView key, BytesView /*range_end*/) { return quoted(key); },
    .value = [](BytesView value) { return quoted(value); }};

std::string entry_about(const sim::World& world, const raftpb::Entry& entry) {
  if (entry.type != raftpb::EntryType::Normal) return narration::describe_entry(world, entry);
  if (!world.config().program.empty()) return std::string(entry.data.view());
  if (entry.data.empty()) return "empty, of a new leader";
  const auto request = datadir::decode_payload(entry.data.view());
  if (!request) return text("{} bytes", entry.data.size());
  return visit(
      Overloaded{
          [](const rpc::PutRequest& put) {
            return narration::describe_operation(put, kLogSpelling);
          },
          [](const rpc::DeleteRangeRequest& del) {
            return narration::describe_operation(del, kLogSpelling);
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

std::string_view whereabouts(const server::Member& member, Index at) {
  const raft::Log& log = member.running().raft.log();
  if (at <= external_node::applied_index(member)) return "applied";
  if (at <= log.committed()) return "committed";
  // Only a program knows which of its saved keys hold entries.
  if (member.program() != nullptr) return "appended";
  return at <= log.storage().last_index() ? "on disk" : "in memory";
}

// A member's log: in its memory while it runs, and otherwise on its disk.
class MemberLog {
 public:
  static Result<MemberLog> of(const server::Member& member) {
    MemberLog out;
    out.member_ = &member;
    if (member.up()) {
      out.memory_ = &member.running();
      return out;
    }
    auto stored = trace::stored_log(member);
    if (!stored) return fail(stored.error());
    out.stored_ = std::move(*stored);
    return out;
  }

  std::string name() const { return member_text(member_->no()); }
  std::string heading() const { return memory_ != nullptr ? name() : name() + " (down)"; }
  Index first() const { return memory_ != nullptr ? log().first_index() : stored_.first_index(); }
  Index last() const { return memory_ != nullptr ? log().last_index() : stored_.last_index(); }
  const raftpb::Entry& at(Index index) const {
    return memory_ != nullptr ? log().at(index) : stored_.at(index);
  }
  std::string_view state_of(Index index) const {
    return memory_ != nullptr ? whereabouts(*member_, index) : "on disk";
  }

 private:
  const raft::Log& log() const { return memory_->raft.log(); }

  const server::Member* member_ = nullptr;
  const VolatileState* memory_ = nullptr;
  raft::Storage stored_;
};

// For example "3 applied". An entry that a snapshot replaced has no term.
std::string cell_of(const MemberLog& log, Index at) {
  if (at > log.last()) return "-";
  if (at < log.first()) return "snapshot";
  return text("{} {}", log.at(at).term.value(), log.state_of(at));
}

// Describes the entry at this index once, or per member if they differ.
std::string entries_about(const sim::World& world, const std::vector<MemberLog>& logs, Index at) {
  std::map<Term, std::string> owners;
  std::map<Term, std::string> entries;
  for (const MemberLog& log : logs) {
    if (at < log.first() || at > log.last()) continue;
    const raftpb::Entry& entry = log.at(at);
    std::string& names = owners[entry.term];
    names += (names.empty() ? "" : ", ") + log.name();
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

std::string show_log(const sim::World& world, const server::Member& member) {
  const auto log = MemberLog::of(member);
  if (!log) return log.error().detail + "\n";
  std::string out;
  for (Index at = log->first(); at <= log->last(); ++at) {
    const raftpb::Entry& entry = log->at(at);
    out += text("{:>5} term {:<3} {:<9} {}\n", at.value(), entry.term.value(), log->state_of(at),
                entry_about(world, entry));
  }
  return out;
}

std::string show_logs(const sim::World& world) {
  std::vector<MemberLog> logs;
  std::string out = text("{:>5}", "index");
  std::string unreadable;
  Index last;
  Index first(UINT64_MAX);
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    auto log = MemberLog::of(world.member(no));
    if (!log) {
      if (world.config().program.empty()) unreadable += log.error().detail + "\n";
      continue;
    }
    first = std::min(first, log->first());
    last = std::max(last, log->last());
    out += text("  {:<12}", log->heading());
    logs.push_back(std::move(*log));
  }
  if (logs.empty()) return "no member is up\n" + unreadable;
  out += "  entry\n";
  for (Index at = first; at <= last; ++at) {
    out += text("{:>5}", at.value());
    for (const MemberLog& log : logs) out += text("  {:<12}", cell_of(log, at));
    out += text("  {}\n", entries_about(world, logs, at));
  }
  return out + unreadable;
}

}  // namespace orrery::script
