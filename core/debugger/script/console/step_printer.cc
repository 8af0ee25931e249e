#include "script/console/step_printer.h"

#include <string>

#include "base/text.h"
#include "script/console/panic_cause.h"
#include "script/console/show/describe.h"
#include "script/etcdctl/etcdctl.h"
#include "sim/invariants/member_status.h"
#include "sim/world_lookups.h"

namespace orrery::script {

namespace {

void say_printed(const Printed& printed, Outcome& out) {
  out.add(Piece::Kind::Output, printed.out);
  out.add(Piece::Kind::Error, printed.err);
  out.exit_status = printed.exit_status;
}

// `before`: null when the watch is new.
void print_watch(const client::Watch* before, const client::Watch& after, Outcome& out) {
  if (after.program != 0) return;
  for (std::size_t i = before == nullptr ? 0 : before->responses.size(); i < after.responses.size();
       ++i) {
    say_printed(print_response(after, after.responses[i]), out);
  }
  const bool broke = after.state == client::Watch::State::Resuming;
  if (!broke || before == nullptr || before->state == after.state) return;
  out.add(Piece::Kind::Note,
          text("{}: the connection to n{} broke; it resumes at n{} from revision {}\n", after.name,
               before->via, after.via, after.next_revision));
}

// etcdctl's own programs print bare lines, as in their own terminal. The others prefix their name.
void print_program(const client::Program& program, std::size_t known, Outcome& out) {
  const bool bare = holds_alternative<client::LockHold>(program.work) ||
                    holds_alternative<client::Observe>(program.work) ||
                    holds_alternative<client::KeepAlive>(program.work);
  for (std::size_t i = known; i < program.lines.size(); ++i) {
    const Printed printed = print_line(program, program.lines[i]);
    const std::string name = bare ? "" : program.name + ": ";
    if (!printed.out.empty()) out.add(Piece::Kind::Output, name + printed.out);
    if (!printed.err.empty()) out.add(Piece::Kind::Error, name + printed.err);
  }
  if (program.over && known < program.lines.size()) out.exit_status = program.status;
}

// Whether the call is a login that clientv3 makes for a watch's stream, and repeats without a word.
bool is_silent_login(const client::Client& client, const client::Call& call) {
  if (call.login_for_watch == 0) return false;
  const client::Watch& watch = *client.watches().find(call.login_for_watch);
  if (watch.program != 0) return client.programs().find(watch.program)->style.as_etcdctl;
  return !call.auth.has_failed && (watch.style.as_etcdctl || !watch.endpoints.empty());
}

// clientv3 hides a rejected token from its caller, and only logs it.
void print_token_rejections(const client::Call& call, Outcome& out) {
  if (!call.login.keeps_token) return;
  for (const Error& error : call.auth.rejections) {
    out.add(Piece::Kind::Error, text("warning: retrying with a new token ({})\n", error.detail));
  }
}

std::uint32_t client_addressed_by(const sim::Action& action) {
  const server::Address party = place_of_action(action);
  return party.kind == server::Address::Kind::Client ? party.no : 0;
}

client::Client copy_of_client(const sim::World& world, std::uint32_t id) {
  const auto* found = id == 0 ? nullptr : sim::find_client(world, id);
  return found == nullptr ? client::Client() : *found;
}

}  // namespace

StepPrinter::StepPrinter(const sim::World& before, const sim::Action& action)
    : client_id_(client_addressed_by(action)), client_(copy_of_client(before, client_id_)) {
  statuses_.reserve(before.member_count());
  for (std::uint32_t no = 1; no <= before.member_count(); ++no) {
    statuses_.push_back(before.member(no).status());
  }
  // A start that fails is news even if the last one failed too.
  std::uint32_t started = 0;
  if (const auto* join = get_if<sim::Join>(&action)) started = join->member;
  if (const auto* restart = get_if<sim::Restart>(&action)) started = restart->member;
  if (started != 0 && started <= statuses_.size()) statuses_[started - 1] = server::Status::Down;
}

void StepPrinter::print(const sim::World& after, Outcome& out) const {
  const auto* now = client_id_ == 0 ? nullptr : sim::find_client(after, client_id_);
  if (now != nullptr) print_arrivals(after, *now, out);
  print_panics(after, out);
}

void StepPrinter::print_arrivals(const sim::World& world, const client::Client& after,
                                 Outcome& out) const {
  for (const auto& [number, open] : client_.open_calls()) {
    if (after.open_calls().contains(number)) continue;
    const client::Call& call = *after.calls().find(number);
    if (call.program != 0 || is_silent_login(after, call)) continue;
    print_token_rejections(call, out);
    say_printed(print_call(call, world.config().places), out);
  }
  using client::Poll;
  using client::Watch;
  difference(client_.watches(), after.watches(),
             [&](std::uint64_t, const Watch* old, const Watch* watch) {
               if (watch != nullptr) print_watch(old, *watch, out);
             });
  for (const auto& [number, program] : after.programs()) {
    const client::Program* old = client_.programs().find(number);
    print_program(program, old == nullptr ? 0 : old->lines.size(), out);
  }
  difference(client_.polls(), after.polls(), [&](std::uint64_t, const Poll* old, const Poll* poll) {
    if (poll == nullptr) return;
    for (std::size_t i = old == nullptr ? 0 : old->answers.size(); i < poll->answers.size(); ++i) {
      out.add(Piece::Kind::Output, v2watch::body_text(poll->answers[i]) + "\n");
    }
  });
}

void StepPrinter::print_panics(const sim::World& world, Outcome& out) const {
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::Member& member = world.member(no);
    const bool is_unchanged = no <= statuses_.size() && statuses_[no - 1] == member.status();
    if (member.status() != server::Status::Panicked || is_unchanged) continue;
    if (invariants::has_exited(member)) {
      out.add(Piece::Kind::Output, text("n{} stopped: {}\n", no, member.panic_text()),
              Piece::Wording::Free);
      continue;
    }
    // An external node's failure is already a complete sentence.
    const std::string head = member.program() == nullptr ? text("n{} panicked: ", no) : "";
    out.add(Piece::Kind::Error, text("{}{}\n", head, member.panic_text()));
    if (std::string cause = panic_cause_text(member); !cause.empty()) {
      out.add(Piece::Kind::Note, cause + "\n");
    }
  }
}

}  // namespace orrery::script
