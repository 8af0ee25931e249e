// Names an invariant for a reader, in the words of base/invariant_catalog.h.
#pragma once

#include <string>
#include <string_view>

namespace orrery::narration {

// An invariant as part of a sentence: its label, or else its name. Those that are sentences themselves get quotes.
std::string invariant_text(std::string_view name);
// The same, with the name that scripts use beside a label.
std::string invariant_text_and_name(std::string_view name);
// The same, with its definition beside a name that has no label and is no sentence.
std::string invariant_with_meaning(std::string_view name);
// What is so in a run that does not violate it, as a clause: "no watch misses an event".
std::string invariant_kept(std::string_view name);

}  // namespace orrery::narration
