#include "script/console/debugger/mark_parts.h"

#include <array>
#include <utility>

#include "base/digest.h"
#include "base/text.h"
#include "script/language/text/command_tokens.h"
#include "script/language/text/scanner.h"

namespace orrery::script {
namespace {

// These come first, in this order.
constexpr auto kLeadingMarkParts =
    std::to_array<std::string_view>({"step", "fact", "at", "from", "uncaptioned", "titled"});

std::string title_checksum(const std::string& title) {
  return text("{:08x}", digest_bytes(title) >> 32U);
}

// A key or a filter may begin with '@' too.
bool names_a_thing(const std::string& part) {
  PartFields fields(part);
  std::string_view kind = fields.next();
  const bool is_selected = kind == "select";
  if (is_selected) kind = fields.next();
  if (course::is_one_of(kind, {"request", "watcher", "message", "lane"}))
    return part.contains(":@");
  fields.next();
  return course::is_one_of(kind, {"entry", "entries", "revision", "lease", "step"}) &&
         fields.next().starts_with('@');
}

}  // namespace

std::vector<std::string> parts_in(const std::string& list) {
  std::vector<std::string> out;
  const auto all = all_tokens(SourceLine{"mark", 1, list});
  if (!all) return out;
  for (const Word& word : *all) out.push_back(word.text);
  return out;
}

std::string list_of_parts(const std::vector<std::string>& parts) {
  std::vector<std::string> words;
  words.reserve(parts.size());
  for (const std::string& part : parts) words.push_back(word_text(part));
  return joined(words, " ");
}

std::optional<std::string> part_named(const std::string& list, std::string_view name) {
  for (const std::string& part : parts_in(list)) {
    PartFields fields(part);
    if (fields.next() == name) return fields.rest();
  }
  return std::nullopt;
}

void set_part(std::string& list, std::string_view name, const std::optional<std::string>& fields) {
  if (part_named(list, name) == fields) return;
  std::vector<std::string> parts = parts_in(list);
  std::erase_if(parts, [&](const std::string& one) { return PartFields(one).next() == name; });
  if (fields) parts.push_back(fields->empty() ? std::string(name) : text("{}:{}", name, *fields));
  std::ranges::stable_sort(parts, {}, [](const std::string& one) {
    return std::ranges::find(kLeadingMarkParts, PartFields(one).next());
  });
  list = list_of_parts(parts);
}

std::optional<std::size_t> caption_step(const MarkScreen& screen, std::size_t position) {
  return part_named(screen.about, "step").transform([&](const std::string& back) {
    return position - std::min(leading_number<std::size_t>(back), position);
  });
}

bool hides_caption(const MarkScreen& screen) {
  return part_named(screen.about, "uncaptioned").has_value();
}

void hide_caption(MarkScreen& screen, bool hides) {
  set_part(screen.about, "uncaptioned", hides ? std::optional<std::string>("") : std::nullopt);
}

std::string about_without_data(const MarkScreen& screen) {
  MarkScreen out;
  if (const auto back = part_named(screen.about, "step"))
    set_part(out.about, "step", std::to_string(leading_number(*back)));
  hide_caption(out, hides_caption(screen));
  return out.about;
}

bool names_facts(const MarkScreen& screen) {
  const auto has_identity = [](const std::string& list) {
    return list.contains(":@") && std::ranges::any_of(parts_in(list), names_a_thing);
  };
  return part_named(screen.about, "fact") || part_named(screen.about, "at") ||
         part_named(screen.about, "from") || has_identity(screen.show) ||
         has_identity(screen.about);
}

void set_automatic_title(TimelineMark& mark, std::string title) {
  set_part(mark.screen.about, "titled", title_checksum(title));
  mark.title = std::move(title);
}

bool has_automatic_title(const TimelineMark& mark) {
  return part_named(mark.screen.about, "titled") == title_checksum(mark.title);
}

TimelineMark made_again(const TimelineMark& old, TimelineMark made) {
  if (made.title.empty() && has_automatic_title(old)) set_automatic_title(made, old.title);
  if (made.title.empty()) made.title = old.title;
  if (made.note.empty()) made.note = old.note;
  if (!made.screen.view.empty()) return made;
  made.screen.view = old.screen.view;
  if (made.screen.member == 0) made.screen.member = old.screen.member;
  if (hides_caption(old.screen)) hide_caption(made.screen, true);
  return made;
}

void give_up_fact(TimelineMark& mark) {
  if (mark.lost.empty()) return;
  mark.lost.clear();
  const bool hides = hides_caption(mark.screen);
  mark.screen = {.view = mark.screen.view, .member = mark.screen.member};
  hide_caption(mark.screen, hides);
}

}  // namespace orrery::script
