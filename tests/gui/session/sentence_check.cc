#include "tests/gui/session/sentence_check.h"

#include <algorithm>
#include <array>
#include <random>

#include "gui/scene/actions/client_connections.h"
#include "gui/scene/queries/member_status.h"
#include "gui/session/explainer.h"
#include "sim/world_lookups.h"
#include "trace/lease_names.h"

namespace orrery::gui {
namespace {

using scene::Item;
using scene::Ref;

// A name in a sentence.
struct Mention {
  std::string words;
  bool exists = true;
  std::function<bool(const Item&)> is_shown_by;
};

// It knows the keys of the random runs, which are /k1 to /k12.
class MentionReader {
 public:
  MentionReader(const std::string& sentence, const sim::World& world) : world_(world) {
    for (const std::string_view word : split_fields(sentence, " ,.:;\"'()?"))
      words_.emplace_back(word);
    words_.resize(words_.size() + 3);
    for (std::size_t at = 0; at + 3 < words_.size(); ++at) read(at);
    if (sentence.find("permission denied") != std::string::npos) {
      all_.push_back({"permission denied", true, [](const Item& one) {
                        return one.name.starts_with("The permission check") ||
                               one.name.starts_with("May ");
                      }});
    }
  }

  const std::vector<Mention>& all() const { return all_; }

 private:
  static std::uint32_t numbered(const std::string& word, std::string_view prefix) {
    if (!word.starts_with(prefix)) return 0;
    return whole_number<std::uint32_t>(std::string_view(word).substr(prefix.size())).value_or(0);
  }

  bool any_member(const std::function<bool(const server::VolatileState&)>& holds) const {
    return std::ranges::any_of(sim::all_running(world_),
                               [&](const auto* one) { return holds(*one); });
  }

  void read(std::size_t at) {
    const std::string& word = words_[at];
    const std::uint32_t next = numbered(words_[at + 1], "");
    if (const std::uint32_t no = numbered(word, "n")) {
      all_.push_back({word, no <= world_.member_count(), [no](const Item& one) {
                        return one.ref.kind == Ref::Kind::Member && one.ref.member == no;
                      }});
    }
    if (numbered(word, "/k") != 0) read_key(word);
    if (numbered(word, "w") != 0) read_watcher(word, 0, word);
    if (numbered(word, "c") != 0 && words_[at + 1] == "s" &&
        (words_[at + 2].starts_with("watch") || words_[at + 3] == "watcher"))
      read_watcher("watcher of " + word, numbered(word, "c"), "");
    if (numbered(word, "L") != 0) read_lease(word);
    if ((word == "lease" || word == "Lease") && !words_[at + 1].starts_with('L'))
      read_lease(words_[at + 1]);
    if (word == "revisions" && words_[at + 1] == "before")
      read_revision(numbered(words_[at + 2], ""));
    if (next == 0) return;
    if (word == "entry" || word == "Entry") read_entry(next);
    if (word == "entries" || word == "Entries") {
      read_entry(next);
      if (const std::uint32_t last = numbered(words_[at + 3], "")) read_entry(last);
    }
    if (word == "revision" && (at == 0 || words_[at - 1] != "auth")) read_revision(next);
  }

  void read_entry(std::uint64_t index) {
    bool exists = false;
    for (std::uint32_t no = 1; no <= world_.member_count(); ++no)
      exists = exists || scene::MemberLog(world_.member(no)).at(index) != nullptr;
    all_.push_back({text("entry {}", index), exists, [index](const Item& one) {
                      return one.ref.kind == Ref::Kind::Entry && one.ref.number == index;
                    }});
  }

  // Revision 1 is the empty store.
  void read_revision(std::uint32_t revision) {
    const bool exists = revision > 1 && any_member([&](const server::VolatileState& one) {
                          return one.store.current_revision() >= revision;
                        });
    all_.push_back({text("revision {}", revision), exists, [revision](const Item& one) {
                      return one.ref.kind == Ref::Kind::Revision && one.ref.number == revision;
                    }});
  }

  void read_key(const std::string& key) {
    const bool exists = any_member([&](const server::VolatileState& one) {
      return one.store.index().find_key(key) != nullptr;
    });
    all_.push_back({key, exists, [key](const Item& one) {
                      return one.ref.kind == Ref::Kind::Revision && one.ref.text == key;
                    }});
  }

  // Any watch of this client, or else the watch of this name.
  void read_watcher(const std::string& words, std::uint32_t client, const std::string& name) {
    std::vector<Ref> refs;
    for (const auto& [no, one] : world_.clients()) {
      for (const auto& [id, watch] : one->watches()) {
        if (no == client || (client == 0 && one->find_watch(name) == &watch))
          refs.push_back(scene::watcher_ref(world_, no, watch));
      }
    }
    std::erase(refs, Ref());
    all_.push_back({words, !refs.empty(), [refs](const Item& one) {
                      const auto is_it = [&](const Ref& ref) {
                        return one.ref.member == ref.member && one.ref.text == ref.text;
                      };
                      return one.ref.kind == Ref::Kind::Watcher &&
                             (refs.empty() || std::ranges::any_of(refs, is_it));
                    }});
  }

  void read_lease(const std::string& name) {
    LeaseId id(whole_number<std::int64_t>(name, 16).value_or(0));
    if (numbered(name, "L") != 0) id = trace::LeaseNames(world_).id_of(name, world_).value_or(id);
    if (name.size() < 2 || id == LeaseId(0)) return;
    const bool exists = any_member(
        [&](const server::VolatileState& one) { return one.lessor.find(id) != nullptr; });
    all_.push_back({"lease " + name, exists, [id](const Item& one) {
                      return one.ref.kind == Ref::Kind::Lease &&
                             one.ref.number == static_cast<std::uint64_t>(id.value());
                    }});
  }

  const sim::World& world_;
  std::vector<std::string> words_;
  std::vector<Mention> all_;
};

// What a sentence names without the words that MentionReader looks for.
bool is_described(const Item& item, const std::string& sentence) {
  const auto says = [&](std::string_view words) {
    return sentence.find(words) != std::string::npos;
  };
  const Ref::Kind kind = item.ref.kind;
  if (kind == Ref::Kind::Client) return says(text("c{}", item.ref.number));
  if (kind == Ref::Kind::Entry) return says(" to ") && (says("ntries") || says("matchIndex"));
  if (kind == Ref::Kind::Watcher) return says("watch") || says("progress");
  if (kind == Ref::Kind::Lease) return says("ease");
  if (kind == Ref::Kind::Member && !item.ref.text.empty())
    return says("vote") || says(" role") || says("auth");
  return kind == Ref::Kind::Message && says("he network");
}

// Keys, revisions and watchers are in views that show one member.
bool is_of_one_member(const Mention& one) {
  return one.words.starts_with("/k") || one.words.starts_with("revision") ||
         one.words.starts_with('w');
}

void check_screen(const SentenceCheck& check, HeadlessController& on, scene::Size window,
                  SentenceTally& tally) {
  const std::string& sentence = on.cursor_narration().telling.sentence.text;
  const std::vector<Mention> mentions = MentionReader(sentence, on.world()).all();
  const std::string where = text("{} (step {}, {} wide)", sentence, on.position(), window.width());
  std::vector<Item> marked;
  bool offers_member = false;
  for (const scene::Picture& picture : check.draw(on, window)) {
    offers_member |=
        std::ranges::count(picture.items, scene::kFollowHeadline, &Item::view_action) > 0;
    std::ranges::copy_if(picture.items, std::back_inserter(marked), [&](const Item& one) {
      return std::ranges::any_of(check.marks, [&](const std::string& mark) {
        return one.name.find(mark) != std::string::npos;
      });
    });
  }
  const std::size_t missing = tally.missing.size();
  for (const Mention& one : mentions) {
    ++tally.names;
    if (!one.exists) {
      ++tally.names_gone;
    } else if (std::ranges::any_of(marked, one.is_shown_by)) {
      ++tally.names_shown;
    } else if (offers_member && is_of_one_member(one)) {
      ++tally.names_offered;
    } else {
      tally.missing.push_back(text("{} in: {}", one.words, where));
    }
  }
  for (const Item& item : marked) {
    const auto names_it = [&](const Mention& one) { return one.is_shown_by(item); };
    if (std::ranges::none_of(mentions, names_it) && !is_described(item, sentence))
      tally.stray_marks.push_back(text("{} under: {}", item.name, where));
  }
  const bool is_checked = std::ranges::any_of(mentions, &Mention::exists);
  ++tally.sentences;
  tally.checked += is_checked ? 1 : 0;
  tally.shown += is_checked && tally.missing.size() == missing ? 1U : 0U;
}

// % is a member, # a key's number, and @ the options that log in.
constexpr auto kRandomLines = std::to_array<std::string_view>({
    "put /k# v --endpoints=n%@",
    "put /k# v --endpoints=n%@",
    "del /k#@",
    "get /k# --endpoints=n%@",
    "get /k# --consistency=s --endpoints=n%@",
    "lease grant 2@",
    "compact 3@",
    "pause w2",
    "crash n%",
    "crash leader",
    "restart n%",
    "partition n%",
    "heal",
    "run 2500ms",
    "put /k# v --user alice:pw",
});

std::string login_of(std::uint32_t seed) {
  return seed % 4 == 0 ? " --user root:pw" : "";
}

}  // namespace

void start_random_run(HeadlessController& on, std::uint32_t seed) {
  const std::string login = login_of(seed);
  on.type(text("cluster {} --seed {}|until leader != none", seed % 5 == 0 ? 5 : 3, seed));
  on.type("repeat 12 put /k% old &|settle");
  if (!login.empty())
    on.type("user add root:pw|user grant-role root root|user add alice:pw|auth enable");
  if (seed % 3 == 0) return;
  on.type(text("as c2: watch /k --prefix --name w2 --via n{}{}", 1 + seed % 2, login));
  on.type(text("as c3: watch /k1 --name w3 --via n3{}", login));
}

std::string random_command(std::mt19937& random, std::uint32_t seed) {
  std::string line;
  for (const char one : kRandomLines.at(random() % kRandomLines.size())) {
    if (one == '%' || one == '#') {
      line += std::to_string(1 + random() % (one == '%' ? 3 : 12));
    } else {
      line += one == '@' ? login_of(seed) : std::string(1, one);
    }
  }
  const bool is_request = line.find("/k") != std::string::npos || line.starts_with("lease") ||
                          line.starts_with("compact");
  return is_request ? line + " &" : line;
}

std::string SentenceTally::summary() const {
  return text(
      "{} sentences, {} checked, {} shown in full; {} names, {} of things that do not exist, {} "
      "shown, {} offered",
      sentences, checked, shown, names, names_gone, names_shown, names_offered);
}

void SentenceCheck::check_headline(HeadlessController& on) {
  check_screen(*this, on, {1366, 768}, headlines);
}

void SentenceCheck::check_run(std::uint32_t seed) {
  std::mt19937 random(seed);
  HeadlessController on;
  const auto look = [&](SentenceTally& tally) {
    while (on.run_deferred()) {
    }
    for (const scene::Size window : {scene::Size(1366, 768), scene::Size(1440, 900)})
      check_screen(*this, on, window, tally);
  };
  start_random_run(on, seed);
  on.narrator().set_detail(seed % 2 == 0 ? scene::StepGranularity::Student
                                         : scene::StepGranularity::Engineer);
  for (int i = 0; i < 8; ++i) {
    const std::string line = random_command(random, seed);
    on.execute(line);
    // A request is cut short, because waiting for its timeout would take most of the test's time.
    if (line.ends_with('&')) on.execute("run 20ms");
    look(headlines);
    const std::size_t end = on.position();
    on.jump(end - random() % 60);
    look(headlines);
    on.jump(end);
  }
  on.jump(on.branch_summary().stop_before(on.position() + 1));
  on.explainer().open();
  for (std::size_t link = 1; link <= on.explainer().model().answer.links.size(); ++link) {
    on.execute(on.explainer().apply(text("why link {}", link)));
    look(links);
  }
}

scene::Size dock_size(scene::Size window, bool has_why) {
  constexpr double kBarsHeight = 250;
  constexpr double kWhyShare = 0.42;
  return {(window.width() - 16) / (has_why ? 1 + kWhyShare : 1), window.height() - kBarsHeight};
}

void for_each_panel(const LayoutNode& node, scene::Size size,
                    const std::function<void(const std::string&, scene::Size)>& visit) {
  constexpr double kGap = 8;
  constexpr double kHeader = 32;
  if (!node.panels.empty()) visit(node.panels.front(), {size.width() - 2, size.height() - kHeader});
  const bool is_row = node.kind == LayoutNode::Kind::Row;
  double shares = 0;
  for (const LayoutNode& part : node.parts) shares += part.share;
  const double free =
      (is_row ? size.width() : size.height()) - kGap * (static_cast<double>(node.parts.size()) - 1);
  for (const LayoutNode& part : node.parts) {
    const double length = free * part.share / shares;
    for_each_panel(part,
                   is_row ? scene::Size(length, size.height()) : scene::Size(size.width(), length),
                   visit);
  }
}

}  // namespace orrery::gui
