// Reads and writes the two lists of a MarkScreen, `show` and `about`. Each is a list of words, and each word is a part:
// a name and its fields, with colons between them. core/debugger/script/runs/FORMAT.md lists the parts.
#pragma once

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/strings/split.h"
#include "script/console/debugger/marks.h"

namespace orrery::script {

// A list that cannot be read has no parts.
std::vector<std::string> parts_in(const std::string& list);
std::string list_of_parts(const std::vector<std::string>& parts);

// Reads a part such as "select:revision:1:7:/a:b". The last field may have colons of its own.
class PartFields {
 public:
  explicit PartFields(std::string_view part) : rest_(part) {}

  std::string_view next() {
    const std::string_view field = rest_.substr(0, rest_.find(':'));
    rest_.remove_prefix(std::min(field.size() + 1, rest_.size()));
    return field;
  }
  template <class Number>
  Number number() {
    return whole_number<Number>(next()).value_or(0);
  }
  std::string rest() const { return std::string(rest_); }

 private:
  std::string_view rest_;
};

// The fields of the part that has this name.
std::optional<std::string> part_named(const std::string& list, std::string_view name);
// Adds the part, replaces it, or removes it if there are no `fields`. Equal parts give an equal list in any order.
void set_part(std::string& list, std::string_view name, const std::optional<std::string>& fields);

// -- The caption is the headline beside a slide's view.
// The step whose fact it words. Nothing if the mark leaves that to the debugger.
std::optional<std::size_t> caption_step(const MarkScreen& screen, std::size_t position);
bool hides_caption(const MarkScreen& screen);
void hide_caption(MarkScreen& screen, bool hides);
// The parts of `about` that cannot hold anything of the user's.
std::string about_without_data(const MarkScreen& screen);

// Whether the mark names facts in the place of steps. It does so in a script, and while its fact is gone.
bool names_facts(const MarkScreen& screen);

// A title that Orrery has written follows its fact through edits. It is known by a checksum, so that it becomes the
// user's own with any change, even one in a text editor.
void set_automatic_title(TimelineMark& mark, std::string title);
bool has_automatic_title(const TimelineMark& mark);

// The mark that `made` becomes if it takes the place of `old`: it keeps the texts and the view that it does not give.
TimelineMark made_again(const TimelineMark& old, TimelineMark made);
// Makes a mark whose fact is gone an ordinary mark of the step at which it stands.
void give_up_fact(TimelineMark& mark);

}  // namespace orrery::script
