// OneOf<A, B, C> is a tagged union with the interface of std::variant (visit, get_if, holds_alternative, get) at a
// fifth of its compile time. Each alternative has one function for copying, moving, comparing, digesting and
// destroying, shared by all unions, where std::variant instantiates about fifty per type and union. A large union can
// be compiled once:
// `using PayloadKinds = Kinds<Message, CallRequest, ...>;`
// `extern template class Choice<PayloadKinds>;` in the header, and
// `template class orrery::Choice<PayloadKinds>;` in one source file.
//   invariant: it always holds a value: moves never throw, and a new value is fully built before the old one is
//            destroyed.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <new>
#include <type_traits>
#include <utility>
#include <variant>  // std::monostate, the empty alternative

#include "base/assert.h"
#include "base/digest.h"

namespace orrery {

template <class... Ts>
struct Kinds {};

// kIsState says whether the type can be part of a world, in which case it has a digest.
template <class Kinds, bool kIsState = true>
class Choice;

template <class... Ts>
using OneOf = Choice<Kinds<Ts...>>;

template <class T>
inline constexpr bool kIsChoice = false;
template <class Kinds, bool kIsState>
inline constexpr bool kIsChoice<Choice<Kinds, kIsState>> = true;

namespace choice_detail {

template <class T>
void copy(void* to, const void* from) {
  ::new (to) T(*static_cast<const T*>(from));
}

template <class T>
void move(void* to, void* from) noexcept {
  ::new (to) T(std::move(*static_cast<T*>(from)));
}

template <class T>
void destroy(void* held) noexcept {
  std::destroy_at(static_cast<T*>(held));
}

template <class T>
bool equal(const void* a, const void* b) {
  return *static_cast<const T*>(a) == *static_cast<const T*>(b);
}

template <class T>
Digest digest(const void* held) {
  return digest_of(*static_cast<const T*>(held));
}

constexpr std::size_t largest(std::initializer_list<std::size_t> sizes) {
  std::size_t out = 0;
  for (const std::size_t size : sizes) out = size > out ? size : out;
  return out;
}

constexpr std::size_t first_true(std::initializer_list<bool> answers) {
  std::size_t out = 0;
  for (const bool answer : answers) {
    if (answer) return out;
    ++out;
  }
  return out;
}
// NOLINTBEGIN(modernize-avoid-c-arrays): a list of one is how narrowing is asked for
// As std::variant: no conversion that narrows, so that text is never taken for a bool.
template <class From, class To>
concept Becomes = requires(From&& from) { std::type_identity_t<To[]>{std::forward<From>(from)}; };
// NOLINTEND(modernize-avoid-c-arrays)
// Returns the index of the alternative that a T is stored as: T itself, or else the first that it converts to. Returns
// the number of alternatives if there is none.
template <class T, class... Ts>
constexpr std::size_t index_for() {
  using Plain = std::remove_cvref_t<T>;
  if constexpr ((std::is_same_v<Plain, Ts> || ...)) {
    return first_true({std::is_same_v<Plain, Ts>...});
  } else {
    return first_true({Becomes<T, Ts>...});
  }
}

template <std::size_t kIndex, class T>
struct Numbered {
  using Type = T;
};

template <class Indexes, class... Ts>
struct AllNumbered;
template <std::size_t... kIndexes, class... Ts>
struct AllNumbered<std::index_sequence<kIndexes...>, Ts...> : Numbered<kIndexes, Ts>... {};

template <std::size_t kIndex, class T>
Numbered<kIndex, T> pick(const Numbered<kIndex, T>*);

template <std::size_t kIndex, class... Ts>
using Alternative = typename decltype(pick<kIndex>(
    static_cast<const AllNumbered<std::index_sequence_for<Ts...>, Ts...>*>(nullptr)))::Type;

}  // namespace choice_detail

template <class... Ts, bool kIsState>
class Choice<Kinds<Ts...>, kIsState> {
 public:
  using First = choice_detail::Alternative<0, Ts...>;

  Choice() { ::new (place()) First(); }

  template <class T>
    requires(!std::is_same_v<std::remove_cvref_t<T>, Choice>) &&
            (choice_detail::index_for<T, Ts...>() < sizeof...(Ts))
  Choice(T&& value) : index_(choice_detail::index_for<T, Ts...>()) {  // NOLINT: as std::variant
    using Held = choice_detail::Alternative<choice_detail::index_for<T, Ts...>(), Ts...>;
    ::new (place()) Held(std::forward<T>(value));
  }

  Choice(const Choice& other);
  Choice(Choice&& other) noexcept;
  Choice& operator=(const Choice& other);
  Choice& operator=(Choice&& other) noexcept;
  ~Choice();

  std::size_t index() const { return index_; }

  template <class T>
  bool holds() const {
    static_assert((std::is_same_v<T, Ts> || ...), "the set has no such alternative");
    return index_ == choice_detail::first_true({std::is_same_v<T, Ts>...});
  }

  // requires: holds<T>()
  template <class T>
  T& as() {
    return *std::launder(static_cast<T*>(place()));
  }

  template <class T>
  const T& as() const {
    return *std::launder(static_cast<const T*>(place()));
  }

  Digest digest() const
    requires kIsState;

  friend bool operator==(const Choice& a, const Choice& b) { return a.equals(b); }

 private:
  void* place() { return static_cast<void*>(bytes_); }

  const void* place() const { return static_cast<const void*>(bytes_); }

  void destroy();
  bool equals(const Choice& other) const;

  alignas(Ts...) std::byte bytes_[choice_detail::largest({sizeof(Ts)...})];  // NOLINT: of one T
  std::uint8_t index_ = 0;
};

// Not inline, so that `extern template` keeps them out of other objects.
// NOLINTBEGIN(modernize-avoid-c-arrays): tables of functions, whose types std::array makes unreadable
template <class... Ts, bool kIsState>
Choice<Kinds<Ts...>, kIsState>::Choice(const Choice& other) : index_(other.index_) {
  static constexpr void (*kCopy[])(void*, const void*) = {choice_detail::copy<Ts>...};
  kCopy[index_](place(), other.place());
}

template <class... Ts, bool kIsState>
Choice<Kinds<Ts...>, kIsState>::Choice(Choice&& other) noexcept : index_(other.index_) {
  static constexpr void (*kMove[])(void*, void*) noexcept = {choice_detail::move<Ts>...};
  kMove[index_](place(), other.place());
}

template <class... Ts, bool kIsState>
Choice<Kinds<Ts...>, kIsState>& Choice<Kinds<Ts...>, kIsState>::operator=(const Choice& other) {
  return *this = Choice(other);
}

template <class... Ts, bool kIsState>
Choice<Kinds<Ts...>, kIsState>& Choice<Kinds<Ts...>, kIsState>::operator=(Choice&& other) noexcept {
  if (this == &other) return *this;
  std::destroy_at(this);
  return *std::construct_at(this, std::move(other));
}

template <class... Ts, bool kIsState>
Choice<Kinds<Ts...>, kIsState>::~Choice() {
  if constexpr (!(std::is_trivially_destructible_v<Ts> && ...)) {
    static constexpr void (*kDestroy[])(void*) noexcept = {choice_detail::destroy<Ts>...};
    kDestroy[index_](place());
  }
}

template <class... Ts, bool kIsState>
Digest Choice<Kinds<Ts...>, kIsState>::digest() const
  requires kIsState
{
  static constexpr Digest (*kDigest[])(const void*) = {choice_detail::digest<Ts>...};
  return combine(mix(index_), kDigest[index_](place()));
}

template <class... Ts, bool kIsState>
bool Choice<Kinds<Ts...>, kIsState>::equals(const Choice& other) const {
  static constexpr bool (*kEqual[])(const void*, const void*) = {choice_detail::equal<Ts>...};
  return index_ == other.index_ && kEqual[index_](place(), other.place());
}
// NOLINTEND(modernize-avoid-c-arrays)
template <class T, class Kinds, bool kIsState>
bool holds_alternative(const Choice<Kinds, kIsState>& choice) {
  return choice.template holds<T>();
}

// Null if there is no choice, or it holds another type.
template <class T, class Kinds, bool kIsState>
T* get_if(Choice<Kinds, kIsState>* choice) {
  return choice != nullptr && choice->template holds<T>() ? &choice->template as<T>() : nullptr;
}

template <class T, class Kinds, bool kIsState>
const T* get_if(const Choice<Kinds, kIsState>* choice) {
  return choice != nullptr && choice->template holds<T>() ? &choice->template as<T>() : nullptr;
}

// requires: the choice holds a T
template <class T, class Kinds, bool kIsState>
T& get(Choice<Kinds, kIsState>& choice) {
  check(choice.template holds<T>(), "the choice holds what is read");
  return choice.template as<T>();
}

template <class T, class Kinds, bool kIsState>
const T& get(const Choice<Kinds, kIsState>& choice) {
  check(choice.template holds<T>(), "the choice holds what is read");
  return choice.template as<T>();
}

template <class T, class Kinds, bool kIsState>
T&& get(Choice<Kinds, kIsState>&& choice) {
  return std::move(get<T>(choice));
}

namespace choice_detail {

template <class Result, class F, class C, class T, class... Rest>
Result visit_from(F& f, C& choice, std::size_t index) {
  if constexpr (sizeof...(Rest) > 0) {
    if (index > 0) return visit_from<Result, F, C, Rest...>(f, choice, index - 1);
  }
  return f(choice.template as<T>());
}

template <class F, class C, class... Ts>
decltype(auto) visit(F& f, C& choice, const Kinds<Ts...>*) {
  using Result = decltype(f(choice.template as<Alternative<0, Ts...>>()));
  return visit_from<Result, F, C, Ts...>(f, choice, choice.index());
}

}  // namespace choice_detail

// Calls f with the value that is held. f must accept every alternative, and return the same type for each.
template <class F, class Kinds, bool kIsState>
decltype(auto) visit(F&& f, const Choice<Kinds, kIsState>& choice) {
  return choice_detail::visit(f, choice, static_cast<const Kinds*>(nullptr));
}

template <class F, class Kinds, bool kIsState>
decltype(auto) visit(F&& f, Choice<Kinds, kIsState>& choice) {
  return choice_detail::visit(f, choice, static_cast<const Kinds*>(nullptr));
}

}  // namespace orrery
