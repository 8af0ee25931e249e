// Row: one kind of sentence: when it is true, how it reads, why it matters.
//   used by: the tables (outcomes.cc, acts.cc, work.cc), story.cc, why.cc    uses: scene.h
//   ideas:   a finder looks at the step and fills in the names that the text wants: {m}, {term}. {n}, who acts, and
//            {c}, the client, are there already. The first row that is true speaks.
#pragma once

#include <concepts>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "story/scene.h"
#include "story/story.h"

namespace orrery::story {

class Values {
 public:
  // The first word of a name counts.
  void set(std::string_view name, std::string word) { words_.emplace_back(name, std::move(word)); }

  template <std::integral Number>
  void set(std::string_view name, Number number) {
    set(name, std::to_string(number));
  }

  template <class Tag, class Rep>
  void set(std::string_view name, Strong<Tag, Rep> number) {
    set(name, std::to_string(number.value()));
  }

  // Another member, besides the one that acts.
  void set_member(std::string_view name, std::uint32_t no);
  // "entry 6", "entries 6 to 8"
  void set_span(std::string_view name, Index first, Index last);

  About& about() { return about_; }
  const About& about() const { return about_; }

  // The pattern with its names replaced; what is not known stays as it is.
  std::string fill(std::string_view pattern) const;

 private:
  std::vector<std::pair<std::string_view, std::string>> words_;
  About about_;
};

using Finder = bool (*)(const StepScene& scene, Values& values);

enum class Speaks : std::uint8_t {
  Always,
  Otherwise,  // where the row above has not, nor the one that it stands in for
  Alone,      // where nobody else has
};

struct Row {
  std::string_view kind;
  Rank rank;
  Tone tone;
  Finder when;  // null = always
  std::string_view text;
  std::string_view why = {};
  std::string_view label = {};
  Speaks speaks = Speaks::Always;
};

constexpr Row otherwise(Row row) {
  row.speaks = Speaks::Otherwise;
  return row;
}

constexpr Row alone(Row row) {
  row.speaks = Speaks::Alone;
  return row;
}

// A row that is true of a step, and what it has to say there.
struct Spoken {
  const Row* row = nullptr;
  Values values;
};
// The first speaks, at most two more follow.
std::vector<Spoken> spoken_of(const StepScene& scene);

// What became true; from the top, the first that fits speaks.
std::span<const Row> outcomes();
// All of it about a member that is somebody's program. see/programs.cc
std::span<const Row> programs();
// What people did to the world.
std::span<const Row> acts();
// A message arrived, and nothing became true.
std::span<const Row> arrivals();
// A member worked, and nothing became true. The kind is lane and position, "raft wal-write", or a position alone.
std::span<const Row> work();

}  // namespace orrery::story
