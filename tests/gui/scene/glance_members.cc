// Collects the statements about members, their logs, their disks and the links between them.
#include <algorithm>
#include <charconv>

#include "gui/scene/actions/context_actions.h"
#include "gui/scene/actions/raft_log_durability.h"
#include "gui/scene/cluster/cluster_summary.h"
#include "gui/scene/queries/inspect.h"
#include "gui/scene/views/views.h"
#include "script/console/show/describe.h"
#include "server/member.h"
#include "sim/external_node/dispatch.h"
#include "tests/gui/scene/glance.h"

namespace orrery::scene {
namespace {

constexpr std::size_t kMessagesInspected = 3;  // of each moment

// "panicked: ..." and "removed: ..." may have any words behind them.
bool stands_still(const std::string& role) {
  return role == "down" || role.starts_with("removed") || role.starts_with("panicked");
}

// "n3, leader of term 2, 5 entries, 4 committed", "entry 5 of n3, term 2: hello = world1, in memory only",
// "n1 can't send to n2"
void collect_stage(const Item& item, Statements& statements) {
  std::string name = item.name;
  if (item.ref.kind == Ref::Kind::Entry && name.starts_with("entry ")) {
    const std::string member = part(name, " of ", ",");
    const std::string entry = member + " entry " + part(name, "entry ", " of ");
    statements.say("stage", entry + " committed", take_end(name, ", committed"));
    statements.say("stage", entry + " on disk", name.ends_with(", on disk"));
    statements.say("stage", entry + " term",
                   part(name, ", term ", name.find(": ") != std::string::npos ? ": " : ","));
    return;
  }
  if (item.ref.kind == Ref::Kind::Link && name.find('c') != 0) {
    const std::string a = name.substr(0, name.find(' '));
    const std::string back = part(name, " and ", " ");
    if (!back.empty() && back.starts_with('n')) {
      const bool is_whole = !name.ends_with(" can't reach each other");
      statements.say("stage", text("{}->{} open", a, back), is_whole);
      statements.say("stage", text("{}->{} open", back, a), is_whole);
    } else if (name.find(" can't send to n") != std::string::npos) {
      statements.say("stage", text("{}->{} open", a, part(name, " can't send to ", "")), false);
    }
    return;
  }
  const std::vector<std::string> parts = split(name, ", ");
  if (item.ref.kind != Ref::Kind::Member || parts.size() < 4 || !parts[0].starts_with('n')) return;
  const bool is_up = parts[1] != "down" && parts[1] != "panicked";
  statements.say("stage", parts[0] + " up", is_up);
  if (!is_up) return;
  statements.say("stage", parts[0] + " term", part(parts[1], " term ", ""));
  const bool leads = parts[1].starts_with("leader") || parts[1].starts_with("stale leader");
  statements.say("stage", parts[0] + " leads", leads);
  statements.say("stage", parts[0] + " last", split(parts[2], " ").front());
  statements.say("stage", parts[0] + " commit", split(parts[3], " ").front());
}

// "n3 leader, term 2 commit 4 applied 4", "n3 index 5, term 2: put hello world1, committed, not synced to disk"
void collect_logs(std::string name, Statements& statements) {
  name.resize(std::min(name.size(), name.find("; ")));  // without the remarks that follow
  const std::string member = name.substr(0, name.find(' '));
  if (!member.starts_with('n')) return;
  if (name.find(" index ") == member.size()) {
    const std::string entry = member + " entry " + part(name, " index ", ",");
    if (name.find(", term ") == std::string::npos) return;  // "on its way", "removed"
    statements.say("logs", entry + " on disk", !take_end(name, ", not synced to disk"));
    statements.say("logs", entry + " committed", !name.ends_with(", not committed"));
    statements.say("logs", entry + " term", part(name, ", term ", ":"));
    return;
  }
  if (name.find(" applied ") == std::string::npos) return;
  statements.say("logs", member + " up", true);
  statements.say("logs", member + " term", part(name, " term ", " "));
  statements.say("logs", member + " commit", part(name, " commit ", " "));
  statements.say("logs", member + " leads", name.find(" StateLeader,") == member.size());
}

// "n3, leader, term 2, raft index 5, ...", with a sign where members differ
void collect_table(const Item& item, Statements& statements) {
  if (item.ref.kind != Ref::Kind::Member) return;
  const std::string member = part(item.name, "", ",");
  const std::string role = part(item.name, ", ", ",");
  statements.say("table", member + " up", !stands_still(role));
  if (stands_still(role)) return;
  const auto number = [&](std::string_view title) {
    return split(part(item.name, title, ","), " ").back();
  };
  statements.say("table", member + " leads", role == "leader");
  statements.say("table", member + " term", number(", term "));
  statements.say("table", member + " commit", number(", raft index "));
  statements.say("table", member + " applied", number(", applied "));
  statements.say("table", member + " revision", number(", revision "));
}

// "entry 5 in n3's memory and on its disk, term 2", "entry 5 in n3's log file, which survives a crash, term 2",
// "revision 4: hello = world1, in n3's backend file, which survives a crash"
void collect_storage(const Item& item, std::uint32_t no, Statements& statements) {
  const std::string member = text("n{}", no);
  if (item.ref.kind == Ref::Kind::Revision) {
    const std::string revision = part(item.name, "revision ", ":");
    const bool is_hidden = item.name.find("not yet visible to readers") != std::string::npos;
    if (!is_hidden && as_number(revision) > as_number(statements.value(member + " revision"))) {
      statements.object(text("{} But {} has revision {}.", item.name, member,
                             statements.value(member + " revision")));
    }
    return;
  }
  if (item.ref.kind != Ref::Kind::Entry) return;
  const std::string entry = text("{} entry {}", member, part(item.name, "entry ", " in "));
  const std::string term = part(item.name, ", term ", ";");
  const bool is_file = item.name.find("'s log file, ") != std::string::npos;
  // An old leader's entry may lie there still.
  if (is_file && statements.value(entry + " term") != term) return;
  statements.say("storage", entry + " term", term);
  statements.say("storage", entry + " on disk",
                 is_file || item.name.find("'s memory and on its disk") != std::string::npos);
}

void collect_state(const std::string& name, const std::string& value, Statements& statements) {
  const std::vector<std::string> words = split(name, " ");
  if (name.starts_with("cut ")) statements.say("state", words[1] + " open", false);
  if (words.size() != 2 || !words[0].starts_with('n')) return;
  const std::string& what = words[1];
  if (what == "role") statements.say("state", words[0] + " leads", value == "StateLeader");
  if (what == "term" || what == "last" || what == "commit" || what == "applied") {
    statements.say("state", name, value);
  }
  if (what == "rev") statements.say("state", words[0] + " revision", value);
}

// "n3 is the leader of term 2. n1 is down."
void collect_current_state(const sim::World& world, Statements& statements) {
  const std::string now = describe_current_state(world);
  const std::string leader = part(now, "", " is the leader of term ");
  if (now.starts_with("There is no leader")) {
    for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
      if (statements.value(text("n{} leads", no)) == "yes")
        statements.object(text("{} n{} does", now, no));
    }
    return;
  }
  statements.say("now", leader + " leads", true);
  statements.say("now", leader + " term", part(now, " is the leader of term ", "."));
}

void collect_inspector(const InspectorNode& node, const std::string& member,
                       Statements& statements) {
  for (const InspectorNode& one : node.children) {
    const std::string& name = one.name;
    if (name == "term") statements.say("inspector", member + " term", one.value);
    if (name == "last index") statements.say("inspector", member + " last", one.value);
    if (name == "committed") statements.say("inspector", member + " commit", one.value);
    if (name == "revision") statements.say("inspector", member + " revision", one.value);
    if (name == "raft") statements.say("inspector", member + " leads", one.value == "StateLeader");
    if (name == "raft" || name == "store") collect_inspector(one, member, statements);
  }
}

// A crash takes what isn't on disk, and nothing else.
void ask_disk(const sim::World& world, std::uint32_t no, Statements& statements) {
  if (!world.member(no).up()) return;
  server::Member copy = world.member(no);
  sim::crash_member(copy, {});
  const LogEnd left = end_of_log(copy, 1'000);
  if (!left.is_known) return;
  const LogEnd shown = end_of_log(world.member(no), 8);
  for (const LogCell& cell : shown.cells) {
    const bool is_left = std::ranges::any_of(left.cells, [&](const LogCell& one) {
      return one.index == cell.index && one.term == cell.term;
    });
    const bool is_in_snapshot =
        left.cells.empty() ? cell.index <= left.last : cell.index < left.cells.front().index;
    statements.say("disk", text("n{} entry {} on disk", no, cell.index), is_left || is_in_snapshot);
  }
}

void ask_choices(const sim::World& world, std::uint32_t no, Statements& statements) {
  const Choices found = choices_for(world, {.kind = Ref::Kind::Member, .member = no});
  for (const Choice& one : found.rows) {
    if (one.command == text("crash n{}", no)) statements.say("menu", text("n{} up", no), true);
    if (one.command == text("restart n{}", no)) statements.say("menu", text("n{} up", no), false);
  }
}

// What a message would come to, and what its loss.
void ask_message(const sim::World& world, const Ref& ref, Statements& statements) {
  for (const Choice& one : choices_for(world, ref).rows) {
    const std::string member = one.then.substr(0, one.then.find(' '));
    if (one.then.find(" already has entr") != std::string::npos) {
      const std::string message = part(one.then, " already has entr", ".");
      const std::string last = message.substr(message.rfind(' ') + 1);
      if (as_number(last) > as_number(statements.value(member + " last"))) {
        statements.object(text("{} But it has {}.", one.then, statements.value(member + " last")));
      }
    }
    if (one.then.ends_with(" will retransmit it.") &&
        (statements.value(member + " up") == "no" ||
         statements.value(member + " leads") != "yes")) {
      statements.object(one.then + " But it's down, or leads no longer.");
    }
  }
}

}  // namespace

Scene whole_scene(const sim::World& world) {
  return {.now = world,
          .before = world,
          .viewport_size = Size(1280, 700),
          .visible = Rect(0, 0, 1280, 20'000)};
}

void collect_members(const sim::World& world, Statements& statements) {
  Scene scene = whole_scene(world);
  for (const Item& item : draw_cluster(scene).items) collect_stage(item, statements);
  for (const Item& item : draw_raft_logs(scene).items) collect_logs(item.name, statements);
  for (const Item& item : draw_metrics(scene, {}).items) collect_table(item, statements);
  for (const auto& [name, value] : script::state_lines(world))
    collect_state(name, value, statements);
  collect_current_state(world, statements);
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const InspectorNode node = inspect(world, {.kind = Ref::Kind::Member, .member = no});
    collect_inspector(node, text("n{}", no), statements);
    if (!world.member(no).up()) continue;
    scene.member = no;
    for (const Item& item : draw_storage(scene).items) collect_storage(item, no, statements);
  }
}

void ask_outlooks(const sim::World& world, Statements& statements) {
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    ask_disk(world, no, statements);
    ask_choices(world, no, statements);
  }
  std::size_t queried = 0;
  for (const Item& item : draw_cluster(whole_scene(world)).items) {
    if (item.ref.kind != Ref::Kind::Message || ++queried > kMessagesInspected) continue;
    ask_message(world, item.ref, statements);
  }
}

std::vector<std::string> split(const std::string& text, std::string_view between) {
  std::vector<std::string> out;
  std::size_t from = 0;
  for (std::size_t at = text.find(between); at != std::string::npos;
       at = text.find(between, from)) {
    out.push_back(text.substr(from, at - from));
    from = at + between.size();
  }
  out.push_back(text.substr(from));
  return out;
}

std::string part(const std::string& text, std::string_view before, std::string_view after) {
  const std::size_t begin = text.find(before);
  if (begin == std::string::npos) return {};
  const std::size_t from = begin + before.size();
  return text.substr(from, after.empty() ? std::string::npos : text.find(after, from) - from);
}

bool take_end(std::string& text, std::string_view end) {
  if (!text.ends_with(end)) return false;
  text.resize(text.size() - end.size());
  return true;
}

std::uint64_t as_number(const std::string& word) {
  std::uint64_t out = 0;
  std::from_chars(word.data(), word.data() + word.size(), out);
  return out;
}

}  // namespace orrery::scene
