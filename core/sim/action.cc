// Formats actions as lines of text and parses them back.
#include "sim/action.h"

#include <array>
#include <optional>
#include <vector>

#include "base/overloaded.h"
#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "compat/safety_rule_table.h"
#include "datadir/disk_archive.h"

namespace orrery::sim {
namespace {

using server::Address;
using server::Channel;
using server::LaneId;
using server::LaneKind;

std::optional<Address> read_address(std::string_view word) {
  if (word.size() < 2 || (word[0] != 'n' && word[0] != 'c')) return std::nullopt;
  const auto no = whole_number<std::uint32_t>(word.substr(1));
  if (!no || *no == 0) return std::nullopt;
  return word[0] == 'n' ? server::member_address(*no) : server::client_address(*no);
}

// Returns the number in a name such as "n2" or "c1", if the name is of this kind.
std::optional<std::uint32_t> read_party(std::string_view word,
                                        Address::Kind kind = Address::Kind::Member) {
  const auto address = read_address(word);
  return address && address->kind == kind ? std::optional(address->no) : std::nullopt;
}

// "5000000ns"
std::optional<Nanos> read_time(std::string_view word) {
  if (!word.ends_with("ns")) return std::nullopt;
  const auto count = whole_number<std::int64_t>(word.substr(0, word.size() - 2));
  return count && *count >= 0 ? std::optional(Nanos(*count)) : std::nullopt;
}

// Splits a word at the separator. The second part is empty if there is none.
std::pair<std::string_view, std::string_view> split_at(std::string_view word,
                                                       std::string_view sign) {
  const std::size_t at = word.find(sign);
  if (at == std::string_view::npos) return {word, ""};
  return {word.substr(0, at), word.substr(at + sign.size())};
}

std::optional<std::pair<Address, Address>> read_link(std::string_view word) {
  const auto from = read_address(split_at(word, "->").first);
  const auto to = read_address(split_at(word, "->").second);
  if (!from || !to) return std::nullopt;
  return std::pair(*from, *to);
}

std::optional<Channel> read_channel(std::string_view word) {
  for (const Channel channel :
       {Channel::Append, Channel::General, Channel::Snapshot, Channel::Calls, Channel::Pipeline}) {
    if (word == server::to_text(channel)) return channel;
  }
  return std::nullopt;
}

// "n1->n2", "append#17"
std::optional<MessageId> read_message(std::string_view between, std::string_view name) {
  const auto link = read_link(between);
  const auto channel = read_channel(split_at(name, "#").first);
  const auto number = whole_number(split_at(name, "#").second);
  if (!link || !channel || !number) return std::nullopt;
  return MessageId{link->first, link->second, *channel, *number};
}

// "n1", "stream-send#3.control"
std::optional<RunLane> read_lane(std::string_view whose, std::string_view word) {
  const auto member = read_party(whose);
  const auto [name, choice] = split_at(word, ".");
  const auto [kind_name, digits] = split_at(name, "#");
  const auto no = whole_number(kind_name == name ? "0" : digits);
  if (!member || !no) return std::nullopt;
  LaneId lane{.no = *no};
  for (std::uint8_t one = 0; one < server::kSendCases; ++one) {
    if (server::case_of({.choice = one}) == choice) lane.choice = one;
  }
  for (std::uint8_t kind = 0; kind < server::kLaneKinds; ++kind) {
    lane.kind = static_cast<LaneKind>(kind);
    if (server::to_text(lane.kind) == kind_name) return RunLane{.member = *member, .lane = lane};
  }
  return std::nullopt;
}

// An action's line, split into words once its first word has been recognized.
struct ActionLine {
  std::string_view all;
  std::vector<std::string_view> tokens;
  std::string_view form;  // what is expected

  std::size_t size() const { return tokens.size(); }
  // Returns an empty word for an index past the end.
  std::string_view operator[](std::size_t i) const { return i < size() ? tokens[i] : ""; }

  Result<Action> bad() const {
    return fail(Errc::Syntax, text("cannot parse the action {}: expected {}", excerpt(all), form));
  }
};

template <class A>
Result<Action> read_message_action(const ActionLine& line) {
  const auto message = read_message(line[1], line[2]);
  return line.size() == 3 && message ? Action(A{*message}) : line.bad();
}

template <class A>
Result<Action> read_link_action(const ActionLine& line) {
  const auto link = read_link(line[1]);
  return line.size() == 2 && link ? Action(A{link->first, link->second}) : line.bad();
}

Result<Action> read_cut(const ActionLine& line) {
  const auto link = read_link(line[1]);
  const bool is_silent = line[2] == "--silent";
  if (!link || line.size() != (is_silent ? 3U : 2U)) return line.bad();
  return Action(Cut{link->first, link->second, is_silent});
}

Result<Action> read_run(const ActionLine& line) {
  const auto lane = read_lane(line[1], line[2]);
  return line.size() == 3 && lane ? Action(*lane) : line.bad();
}

Result<Action> read_crash(const ActionLine& line) {
  const auto member = read_party(line[1]);
  if (!member) return line.bad();
  if (line.size() == 2) return Action(Crash{.member = *member, .survivors = {}});
  if (line[2] != "keep" || line.size() < 4) return line.bad();
  const auto at = static_cast<std::size_t>(line[3].data() - line.all.data());
  const auto survivors = disk::parse_survivors(line.all.substr(at));
  if (!survivors) return fail(survivors.error());
  return Action(Crash{.member = *member, .survivors = *survivors});
}

// "--pre-vote", "--snapshot-count=5"
server::ServerFlag read_flag(std::string_view word) {
  const auto [name, value] = split_at(word.substr(2), "=");
  return {std::string(name), std::string(value.empty() ? "true" : value)};
}

Result<Action> read_flags(const ActionLine& line) {
  SetFlags out;
  std::size_t at = 1;
  for (; line[at].starts_with("--"); ++at) out.flags.push_back(read_flag(line[at]));
  return at > 1 && at == line.size() ? Action(out) : line.bad();
}

Result<Action> read_restart(const ActionLine& line) {
  const auto member = read_party(line[1]);
  if (!member) return line.bad();
  Restart out{.member = *member};
  std::size_t at = 2;
  if (at + 1 < line.size() && line[at] == "as") {
    const auto as = server::find_release(line[at + 1]);
    if (!as || !line[at + 1].starts_with('v')) return line.bad();
    out.as = as->release.line;
    out.patch = as->release.patch;
    at += 2;
  }
  if (at + 1 < line.size() && line[at] == "quirks") {
    const auto bugs = server::parse_bugs(line[at + 1]);
    if (!bugs) return fail(bugs.error());
    out.bugs = *bugs;
    at += 2;
  }
  for (; line[at].starts_with("--"); ++at) {
    if (line[at] == "--force-new-cluster") {
      out.force_new_cluster = true;
    } else {
      out.flags.push_back(read_flag(line[at]));
    }
  }
  return at == line.size() ? Action(out) : line.bad();
}

Result<Action> read_join(const ActionLine& line) {
  const Result<Action> read = read_restart(line);
  if (!read) return read;
  const auto& start = get<Restart>(*read);
  if (start.force_new_cluster) return line.bad();
  return Action(Join{start.member, start.as, start.bugs, start.patch, start.flags});
}

Result<Action> read_clock(const ActionLine& line) {
  const auto member = read_party(line[1]);
  const auto pace = whole_number<std::uint32_t>(line[2]);
  if (line.size() != 3 || !member || !pace) return line.bad();
  return Action(SetClock{.member = *member, .pace = *pace});
}

Result<Action> read_rule(const ActionLine& line) {
  const auto member = line.size() == 3 ? std::optional(0U) : read_party(line[3]);
  if (line.size() > 4 || !member || (line[2] != "off" && line[2] != "on")) return line.bad();
  const auto rule = server::parse_safety_rule(line[1]);
  if (!rule) return fail(rule.error());
  return Action(SetRule{.member = *member, .rule = *rule, .on = line[2] == "on"});
}

Result<Action> read_fix(const ActionLine& line) {
  if (line.size() != 2) return line.bad();
  for (const server::BugRow& row : server::bug_table()) {
    if (row.name == line[1]) return Action(FixBug{row.bug});
  }
  return line.bad();
}

Result<Action> read_select(const ActionLine& line) {
  const auto member = read_party(line[1]);
  if (line.size() != 4 || !member) return line.bad();
  for (const server::SelectRow& row : server::select_table()) {
    const auto choice = row.find_case(line[3]);
    if (row.name != line[2] || !choice) continue;
    return Action(SetSelect{.member = *member, .select = row.select, .choice = *choice});
  }
  return line.bad();
}

Result<Action> read_wait(const ActionLine& line) {
  const auto until = read_time(line[1]);
  const auto member = line.size() == 2 ? std::optional(0U) : read_party(line[2]);
  if (line.size() > 3 || !until || !member) return line.bad();
  return Action(Wait{.until = *until, .member = *member});
}

Result<Action> read_install(const ActionLine& line) {
  const auto member = read_party(line[1]);
  const bool is_restored = line[3] == "restored";
  if (line.size() != (is_restored ? 4U : 3U) || !member) return line.bad();
  const auto packed = datadir::unbase64(line[2]);
  if (!packed) return fail(packed.error());
  auto archive = datadir::Archive::of(*packed);
  if (!archive) return fail(archive.error());
  return Action(
      Install{.member = *member, .archive = std::move(*archive), .is_restored = is_restored});
}

Result<Action> read_timeout(const ActionLine& line) {
  const auto client = read_party(line[1], Address::Kind::Client);
  const auto [name, digits] = split_at(line[2], "#");
  const auto call = whole_number(digits);
  if (line.size() != 3 || !client || name != "call" || !call) return line.bad();
  return Action(ClientTimeout{.client = *client, .call = *call});
}

Result<Action> read_wake(const ActionLine& line) {
  const auto client = read_party(line[1], Address::Kind::Client);
  const auto [name, digits] = split_at(line[2], "#");
  const auto number = whole_number(digits);
  if (line.size() != 3 || !client || !number) return line.bad();
  using Kind = client::TimerId::Kind;
  for (const Kind kind : {Kind::Program, Kind::Watch, Kind::Call, Kind::Ping}) {
    if (client::to_text(kind) != name) continue;
    return Action(ClientWake{.client = *client, .timer = {.kind = kind, .no = *number}});
  }
  return line.bad();
}

template <class A>
Result<Action> read_hold(const ActionLine& line) {
  if (line.size() != 3) return line.bad();
  if (const auto lane = read_lane(line[1], line[2])) return Action(A{*lane});
  const auto link = read_link(line[1]);
  const auto channel = read_channel(line[2]);
  return link && channel ? Action(A{ChannelId{link->first, link->second, *channel}}) : line.bad();
}

Result<Action> read_delay(const ActionLine& line) {
  const auto message = read_message(line[1], line[2]);
  const auto by = read_time(line[3]);
  return line.size() == 4 && message && by ? Action(Delay{*message, *by}) : line.bad();
}

Result<Action> read_member_fault(const ActionLine& line) {
  const auto member = read_party(line[1]);
  const auto what = parse_member_fault(line.all);
  return member && what ? Action(MemberFault{.member = *member, .what = *what}) : line.bad();
}

Result<Action> read_link_quality(const ActionLine& line) {
  const auto link = read_link(line[1]);
  const auto latency = read_time(line[3]);
  const auto loss = whole_number<std::uint32_t>(line[5]);
  const auto reorder = whole_number<std::uint32_t>(line[7]);
  const bool is_labeled = line[2] == "latency" && line[4] == "loss" && line[6] == "reorder";
  if (line.size() != 8 || !is_labeled || !link || !latency || !loss || !reorder) return line.bad();
  return Action(SetLink{link->first, link->second, {*latency, *loss, *reorder}});
}

struct Verb {
  std::string_view name;
  Result<Action> (*read)(const ActionLine& line);
  std::string_view form;
};

constexpr std::string_view kOfMessage =
    "VERB FROM->TO CHANNEL#NUMBER, e.g. deliver n1->n2 append#3";
constexpr std::string_view kOfLink = "VERB FROM->TO, e.g. cut n1->n2";
constexpr std::string_view kOfHeld =
    "VERB FROM->TO CHANNEL or VERB MEMBER LANE, e.g. hold n1 apply";

constexpr auto kVerbs = std::to_array<Verb>({
    {"deliver", read_message_action<Deliver>, kOfMessage},
    {"drop", read_message_action<Drop>, kOfMessage},
    {"duplicate", read_message_action<Duplicate>, kOfMessage},
    {"run", read_run, "run MEMBER LANE, e.g. run n1 apply"},
    {"timeout", read_timeout, "timeout CLIENT call#NUMBER, e.g. timeout c1 call#2"},
    {"wake", read_wake, "wake CLIENT KIND#NUMBER, e.g. wake c1 program#2"},
    {"crash", read_crash, "crash MEMBER [keep SURVIVORS], e.g. crash n2 keep torn:3"},
    {"restart", read_restart,
     "restart MEMBER [as VERSION] [quirks NAMES] [--FLAG=VALUE...], e.g. restart n2 as v3.5 quirks "
     "none"},
    {"join", read_join, "join MEMBER [as VERSION] [quirks NAMES] [--FLAG=VALUE...]"},
    {"install", read_install, "install MEMBER BASE64 [restored]"},
    {"cut", read_cut, "cut FROM->TO [--silent], e.g. cut n1->n2"},
    {"mend", read_link_action<HealLink>, kOfLink},
    {"hold", read_hold<Hold>, kOfHeld},
    {"release", read_hold<ReleaseHold>, kOfHeld},
    {"delay", read_delay,
     "delay FROM->TO CHANNEL#NUMBER NANOSECONDSns, e.g. delay n1->n2 append#3 5000000ns"},
    {"select", read_select, "select MEMBER SELECT CASE, e.g. select n1 read answer"},
    {"clock", read_clock, "clock MEMBER PERCENT, e.g. clock n2 150"},
    {"fix", read_fix, "fix BUG, e.g. fix auth_ops_skip_ci_save"},
    {"flags", read_flags, "flags --FLAG=VALUE..., e.g. flags --election-timeout=3000"},
    {"rule", read_rule, "rule NAME (off | on) [MEMBER], e.g. rule commit_own_term off n1"},
    {"disk", read_member_fault,
     "disk MEMBER (free BYTES | errors AREA | fsync NANOSECONDSns), e.g. disk n2 errors wal"},
    {"flip", read_member_fault, "flip MEMBER PATH OFFSET BIT, e.g. flip n2 member/snap/db 8200 3"},
    {"truncate", read_member_fault,
     "truncate MEMBER PATH SIZE, e.g. truncate n2 member/snap/db 4096"},
    {"stop", read_member_fault, "stop MEMBER"},
    {"wipe", read_member_fault, "wipe MEMBER"},
    {"freeze", read_member_fault, "freeze MEMBER"},
    {"thaw", read_member_fault, "thaw MEMBER"},
    {"wallclock", read_member_fault, "wallclock MEMBER NANOSECONDSns, e.g. wallclock n2 -5000ns"},
    {"failpoint", read_member_fault,
     "failpoint MEMBER NAME TERM, e.g. failpoint n2 raftBeforeSave sleep(500)"},
    {"link", read_link_quality, "link FROM->TO latency NANOSECONDSns loss PERCENT reorder PERCENT"},
    {"wait", read_wait, "wait NANOSECONDSns [MEMBER], e.g. wait 1500000000ns"},
});

template <class Start>
std::string release_and_bugs_text(const Start& start) {
  std::string out;
  if (start.as) out += " as " + server::word_of({.line = *start.as, .patch = start.patch});
  if (start.bugs) out += " quirks " + (start.bugs->empty() ? "none" : server::to_text(*start.bugs));
  return out;
}

std::string subject_text(const OneOf<ChannelId, RunLane>& what) {
  if (const auto* channel = get_if<ChannelId>(&what)) return to_text(*channel);
  const auto& lane = get<RunLane>(what);
  return text("n{} {}", lane.member, server::to_text(lane.lane));
}

// Member 0 stands for all members, and is not written.
std::string member_suffix(std::uint32_t member) {
  return member == 0 ? "" : text(" n{}", member);
}

}  // namespace

std::string to_text(const ChannelId& channel) {
  return text("{}->{} {}", server::to_text(channel.from), server::to_text(channel.to),
              server::to_text(channel.channel));
}

std::string to_text(const MessageId& message) {
  return text("{}->{} {}#{}", server::to_text(message.from), server::to_text(message.to),
              server::to_text(message.channel), message.number);
}

namespace {

std::string select_text(const SetSelect& action) {
  const server::SelectRow& row = server::row_of(action.select);
  const std::string_view choice = action.choice < row.cases.size() ? row.cases[action.choice] : "?";
  return text("select n{} {} {}", action.member, row.name, choice);
}

}  // namespace

std::string to_text(const Action& action) {
  return visit(
      Overloaded{
          [](const Deliver& a) { return "deliver " + to_text(a.message); },
          [](const Drop& a) { return "drop " + to_text(a.message); },
          [](const Duplicate& a) { return "duplicate " + to_text(a.message); },
          [](const RunLane& a) { return text("run n{} {}", a.member, server::to_text(a.lane)); },
          [](const Submit& a) { return text("c{} {}", a.client, client::line_of(a.command)); },
          [](const ClientTimeout& a) { return text("timeout c{} call#{}", a.client, a.call); },
          [](const ClientWake& a) {
            return text("wake c{} {}#{}", a.client, client::to_text(a.timer.kind), a.timer.no);
          },
          [](const Crash& a) {
            return text("crash n{} keep {}", a.member, disk::to_text(a.survivors));
          },
          [](const Restart& a) {
            return text("restart n{}{}{}{}", a.member, release_and_bugs_text(a),
                        a.force_new_cluster ? " --force-new-cluster" : "",
                        server::to_text(a.flags));
          },
          [](const Join& a) {
            return text("join n{}{}{}", a.member, release_and_bugs_text(a),
                        server::to_text(a.flags));
          },
          [](const Install& a) {
            return text("install n{} {}{}", a.member, base64(a.archive.packed()),
                        a.is_restored ? " restored" : "");
          },
          [](const Cut& a) {
            return text("cut {}->{}{}", server::to_text(a.from), server::to_text(a.to),
                        a.is_silent ? " --silent" : "");
          },
          [](const Hold& a) { return "hold " + subject_text(a.what); },
          [](const ReleaseHold& a) { return "release " + subject_text(a.what); },
          [](const Delay& a) { return text("delay {} {}ns", to_text(a.message), a.by.value()); },
          [](const Wait& a) {
            return text("wait {}ns{}", a.until.value(), member_suffix(a.member));
          },
          [](const SetSelect& a) { return select_text(a); },
          [](const Arrive& a) { return to_text(a); },
          [](const Reply& a) { return to_text(a); },
          [](const MemberFault& a) { return to_text(a); },
          [](const SetLink& a) {
            return text("link {}->{} latency {}ns loss {} reorder {}", server::to_text(a.from),
                        server::to_text(a.to), a.quality.latency.value(), a.quality.loss,
                        a.quality.reorder);
          },
          [](const SetClock& a) { return text("clock n{} {}", a.member, a.pace); },
          [](const FixBug& a) { return text("fix {}", server::to_text(a.bug)); },
          [](const SetFlags& a) { return "flags" + server::to_text(a.flags); },
          [](const SetRule& a) {
            return text("rule {} {}{}", server::row_of(a.rule).name, a.on ? "on" : "off",
                        member_suffix(a.member));
          },
          [](const HealLink& a) {
            return text("mend {}->{}", server::to_text(a.from), server::to_text(a.to));
          }},
      action);
}

Result<Action> parse_action(std::string_view line) {
  ActionLine read{.all = line,
                  .tokens = split_fields(line, " "),
                  .form =
                      "an action name such as deliver, drop, duplicate, delay, hold, release, run, "
                      "timeout, wake, crash, restart, install, cut, mend, clock, rule or wait"};
  if (read[0] == "arrive") return parse_arrival(line);
  if (read[0] == "reply") return parse_reply(line);
  for (const Verb& verb : kVerbs) {
    if (verb.name != read[0]) continue;
    read.form = verb.form;
    return verb.read(read);
  }
  return read.bad();
}

}  // namespace orrery::sim

template class orrery::Choice<orrery::sim::ActionKinds>;
