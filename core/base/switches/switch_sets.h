// Defines the sets of bugs, release changes and corrections that a member has. The enumerators are in bugs.h, changes.h
// and corrections.h, which only the code that names one includes, so that a new switch does not recompile everything
// that holds a member.
//   in: bug_recorder.cc
#pragma once

#include <array>
#include <bit>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <source_location>
#include <string_view>
#include <vector>

namespace orrery::switches {

// The room in a set. It can be raised in steps of 64 without changing any digest.
inline constexpr std::size_t kMaxSwitches = 256;

// A set of the enumerators of one enum.
template <class Enum>
class EnumSet {
 public:
  constexpr EnumSet() = default;

  constexpr EnumSet(std::initializer_list<Enum> some) {
    for (const Enum one : some) add(one);
  }

  constexpr bool has(Enum one) const { return (words_[word(one)] & bit(one)) != 0; }
  constexpr bool empty() const { return *this == EnumSet(); }

  constexpr void add(Enum one) { words_[word(one)] |= bit(one); }
  constexpr void remove(Enum one) { words_[word(one)] &= ~bit(one); }
  constexpr void set(Enum one, bool on) { on ? add(one) : remove(one); }

  constexpr void add(const EnumSet& more) {
    for (std::size_t i = 0; i < kWords; ++i) words_[i] |= more.words_[i];
  }

  // Returns the elements in the order of their enumerators.
  std::vector<Enum> list() const {
    std::vector<Enum> out;
    for (std::size_t i = 0; i < kWords; ++i) {
      for (std::uint64_t rest = words_[i]; rest != 0; rest &= rest - 1) {
        out.push_back(static_cast<Enum>(64 * i + static_cast<std::size_t>(std::countr_zero(rest))));
      }
    }
    return out;
  }

  // Empty words at the end are left out, so that a digest does not depend on kMaxSwitches.
  template <class F>
  void fields(F&& f) const {
    std::size_t used = kWords;
    while (used > 1 && words_[used - 1] == 0) --used;
    for (std::size_t i = 0; i < used; ++i) f("bits_", words_[i]);
  }
  friend constexpr bool operator==(const EnumSet&, const EnumSet&) = default;

 private:
  static constexpr std::size_t kWords = kMaxSwitches / 64;

  static constexpr std::size_t word(Enum one) { return static_cast<std::size_t>(one) / 64; }
  static constexpr std::uint64_t bit(Enum one) {
    return std::uint64_t{1} << (static_cast<std::size_t>(one) % 64);
  }

  std::array<std::uint64_t, kWords> words_ = {};
};

enum class Bug : std::uint16_t;
enum class Change : std::uint16_t;
enum class Correction : std::uint16_t;
using ChangeSet = EnumSet<Change>;
using CorrectionSet = EnumSet<Correction>;

// A value that a bug's line sees, such as {"key", kv.key}. Why? shows it beside the line.
struct BugValue {
  enum class Kind : std::uint8_t { Number, Flag, Bytes };
  std::string_view name;
  Kind kind = Kind::Number;
  std::int64_t number = 0;
  std::string_view bytes;

  BugValue(std::string_view n, std::string_view v) : name(n), kind(Kind::Bytes), bytes(v) {}

  template <std::integral T>
  BugValue(std::string_view n, T v)
      : name(n),
        kind(std::same_as<T, bool> ? Kind::Flag : Kind::Number),
        number(static_cast<std::int64_t>(v)) {}
};

using BugValues = std::initializer_list<BugValue>;
struct BugRecorder;

// Adds the values to the record of the has_bug() that has just returned true, if there is one. Returns true. The build
// makes this call of a `/// Bug` comment.
bool bug_line_sees(BugValues values);

class BugSet : public EnumSet<Bug> {
 public:
  using EnumSet::EnumSet;

  // Whether the line at `where` takes the bug's branch.
  bool has_bug(Bug bug, const std::source_location& where = std::source_location::current()) const {
    return has(bug) && record(bug, where);
  }

  void set_recorder(BugRecorder* recorder) { recorder_ = recorder; }

 private:
  bool record(Bug bug, const std::source_location& where) const;

  BugRecorder* recorder_ = nullptr;  // not state: set only in a private copy of the world
};

// One switch of a module, under the name that the inspector shows.
struct NamedSwitch {
  const char* name = "";  // not state
  bool is_on = false;
};

}  // namespace orrery::switches
