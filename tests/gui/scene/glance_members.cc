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

constexpr std::size_t kMessagesAsked = 3;  // of each moment

// "panicked: ..." and "removed: ..." may have any words behind them.
bool stands_still(const std::string& role) {
  return role == "down" || role.starts_with("removed") || role.starts_with("panicked");
}

// "n3, leader of term 2, 5 entries, 4 committed", "entry 5 of n3, term 2: hello = world1, in memory only",
// "n1 can't send to n2"
void hear_stage(const Item& item, Statements& said) {
  std::string name = item.name;
  if (item.ref.kind == Ref::Kind::Entry && name.starts_with("entry ")) {
    const std::string who = part(name, " of ", ",");
    const std::string entry = who + " entry " + part(name, "entry ", " of ");
    said.say("stage", entry + " committed", take_end(name, ", committed"));
    said.say("stage", entry + " on disk", name.ends_with(", on disk"));
    said.say("stage", entry + " term",
             part(name, ", term ", name.find(": ") != std::string::npos ? ": " : ","));
    return;
  }
  if (item.ref.kind == Ref::Kind::Link && name.find('c') != 0) {
    const std::string a = name.substr(0, name.find(' '));
    const std::string back = part(name, " and ", " ");
    if (!back.empty() && back.starts_with('n')) {
      const bool is_whole = !name.ends_with(" can't reach each other");
      said.say("stage", text("{}->{} open", a, back), is_whole);
      said.say("stage", text("{}->{} open", back, a), is_whole);
    } else if (name.find(" can't send to n") != std::string::npos) {
      said.say("stage", text("{}->{} open", a, part(name, " can't send to ", "")), false);
    }
    return;
  }
  const std::vector<std::string> parts = split(name, ", ");
  if (item.ref.kind != Ref::Kind::Member || parts.size() < 4 || !parts[0].starts_with('n')) return;
  const bool is_up = parts[1] != "down" && parts[1] != "panicked";
  said.say("stage", parts[0] + " up", is_up);
  if (!is_up) return;
  said.say("stage", parts[0] + " term", part(parts[1], " term ", ""));
  const bool leads = parts[1].starts_with("leader") || parts[1].starts_with("stale leader");
  said.say("stage", parts[0] + " leads", leads);
  said.say("stage", parts[0] + " last", split(parts[2], " ").front());
  said.say("stage", parts[0] + " commit", split(parts[3], " ").front());
}

// "n3 leader, term 2 commit 4 applied 4", "n3 index 5, term 2: put hello world1, committed, not synced to disk"
void hear_logs(std::string name, Statements& said) {
  name.resize(std::min(name.size(), name.find("; ")));  // without the remarks that follow
  const std::string who = name.substr(0, name.find(' '));
  if (!who.starts_with('n')) return;
  if (name.find(" index ") == who.size()) {
    const std::string entry = who + " entry " + part(name, " index ", ",");
    if (name.find(", term ") == std::string::npos) return;  // "on its way", "removed"
    said.say("logs", entry + " on disk", !take_end(name, ", not synced to disk"));
    said.say("logs", entry + " committed", !name.ends_with(", not committed"));
    said.say("logs", entry + " term", part(name, ", term ", ":"));
    return;
  }
  if (name.find(" applied ") == std::string::npos) return;
  said.say("logs", who + " up", true);
  said.say("logs", who + " term", part(name, " term ", " "));
  said.say("logs", who + " commit", part(name, " commit ", " "));
  said.say("logs", who + " leads", name.find(" StateLeader,") == who.size());
}

// "n3, leader, term 2, raft index 5, ...", with a sign where members differ
void hear_table(const Item& item, Statements& said) {
  if (item.ref.kind != Ref::Kind::Member) return;
  const std::string who = part(item.name, "", ",");
  const std::string role = part(item.name, ", ", ",");
  said.say("table", who + " up", !stands_still(role));
  if (stands_still(role)) return;
  const auto number = [&](std::string_view title) {
    return split(part(item.name, title, ","), " ").back();
  };
  said.say("table", who + " leads", role == "leader");
  said.say("table", who + " term", number(", term "));
  said.say("table", who + " commit", number(", raft index "));
  said.say("table", who + " applied", number(", applied "));
  said.say("table", who + " revision", number(", revision "));
}

// "entry 5 in n3's memory and on its disk, term 2", "entry 5 in n3's log file, which survives a crash, term 2",
// "revision 4: hello = world1, in n3's backend file, which survives a crash"
void hear_storage(const Item& item, std::uint32_t no, Statements& said) {
  const std::string who = text("n{}", no);
  if (item.ref.kind == Ref::Kind::Revision) {
    const std::string revision = part(item.name, "revision ", ":");
    const bool is_hidden = item.name.find("not yet visible to readers") != std::string::npos;
    if (!is_hidden && as_number(revision) > as_number(said.value(who + " revision"))) {
      said.object(
          text("{} But {} has revision {}.", item.name, who, said.value(who + " revision")));
    }
    return;
  }
  if (item.ref.kind != Ref::Kind::Entry) return;
  const std::string entry = text("{} entry {}", who, part(item.name, "entry ", " in "));
  const std::string term = part(item.name, ", term ", ";");
  const bool is_file = item.name.find("'s log file, ") != std::string::npos;
  // An old leader's entry may lie there still.
  if (is_file && said.value(entry + " term") != term) return;
  said.say("storage", entry + " term", term);
  said.say("storage", entry + " on disk",
           is_file || item.name.find("'s memory and on its disk") != std::string::npos);
}

void hear_state(const std::string& name, const std::string& value, Statements& said) {
  const std::vector<std::string> words = split(name, " ");
  if (name.starts_with("cut ")) said.say("state", words[1] + " open", false);
  if (words.size() != 2 || !words[0].starts_with('n')) return;
  const std::string& what = words[1];
  if (what == "role") said.say("state", words[0] + " leads", value == "StateLeader");
  if (what == "term" || what == "last" || what == "commit" || what == "applied") {
    said.say("state", name, value);
  }
  if (what == "rev") said.say("state", words[0] + " revision", value);
}

// "n3 is the leader of term 2. n1 is down."
void hear_now(const sim::World& world, Statements& said) {
  const std::string now = now_words(world);
  const std::string leader = part(now, "", " is the leader of term ");
  if (now.starts_with("There is no leader")) {
    for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
      if (said.value(text("n{} leads", no)) == "yes") said.object(text("{} n{} does", now, no));
    }
    return;
  }
  said.say("now", leader + " leads", true);
  said.say("now", leader + " term", part(now, " is the leader of term ", "."));
}

void hear_inspector(const InspectorNode& node, const std::string& who, Statements& said) {
  for (const InspectorNode& one : node.children) {
    const std::string& name = one.name;
    if (name == "term") said.say("inspector", who + " term", one.value);
    if (name == "last index") said.say("inspector", who + " last", one.value);
    if (name == "committed") said.say("inspector", who + " commit", one.value);
    if (name == "revision") said.say("inspector", who + " revision", one.value);
    if (name == "raft") said.say("inspector", who + " leads", one.value == "StateLeader");
    if (name == "raft" || name == "store") hear_inspector(one, who, said);
  }
}

// A crash takes what isn't on disk, and nothing else.
void ask_disk(const sim::World& world, std::uint32_t no, Statements& said) {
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
    said.say("disk", text("n{} entry {} on disk", no, cell.index), is_left || is_in_snapshot);
  }
}

void ask_choices(const sim::World& world, std::uint32_t no, Statements& said) {
  const Choices found = choices_for(world, {.kind = Ref::Kind::Member, .member = no});
  for (const Choice& one : found.rows) {
    if (one.command == text("crash n{}", no)) said.say("menu", text("n{} up", no), true);
    if (one.command == text("restart n{}", no)) said.say("menu", text("n{} up", no), false);
  }
}

// What a message would come to, and what its loss.
void ask_message(const sim::World& world, const Ref& ref, Statements& said) {
  for (const Choice& one : choices_for(world, ref).rows) {
    const std::string who = one.then.substr(0, one.then.find(' '));
    if (one.then.find(" already has entr") != std::string::npos) {
      const std::string words = part(one.then, " already has entr", ".");
      const std::string last = words.substr(words.rfind(' ') + 1);
      if (as_number(last) > as_number(said.value(who + " last"))) {
        said.object(text("{} But it has {}.", one.then, said.value(who + " last")));
      }
    }
    if (one.then.ends_with(" will retransmit it.") &&
        (said.value(who + " up") == "no" || said.value(who + " leads") != "yes")) {
      said.object(one.then + " But it's down, or leads no longer.");
    }
  }
}

}  // namespace

Scene whole_scene(const sim::World& world) {
  return {
      .now = world, .before = world, .room = Size(1280, 700), .visible = Rect(0, 0, 1280, 20'000)};
}

void hear_members(const sim::World& world, Statements& said) {
  Scene scene = whole_scene(world);
  for (const Item& item : draw_cluster(scene).items) hear_stage(item, said);
  for (const Item& item : draw_raft_logs(scene).items) hear_logs(item.name, said);
  for (const Item& item : draw_metrics(scene, {}).items) hear_table(item, said);
  for (const auto& [name, value] : script::state_lines(world)) hear_state(name, value, said);
  hear_now(world, said);
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const InspectorNode node = inspect(world, {.kind = Ref::Kind::Member, .member = no});
    hear_inspector(node, text("n{}", no), said);
    if (!world.member(no).up()) continue;
    scene.member = no;
    for (const Item& item : draw_storage(scene).items) hear_storage(item, no, said);
  }
}

void ask_outlooks(const sim::World& world, Statements& said) {
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    ask_disk(world, no, said);
    ask_choices(world, no, said);
  }
  std::size_t asked = 0;
  for (const Item& item : draw_cluster(whole_scene(world)).items) {
    if (item.ref.kind != Ref::Kind::Message || ++asked > kMessagesAsked) continue;
    ask_message(world, item.ref, said);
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
