// Overloaded combines one lambda per alternative of a OneOf into a visitor. Avoid catch-all lambdas, so that a new
// alternative fails to compile until every visitor handles it.
#pragma once

namespace orrery {

template <class... Fs>
struct Overloaded : Fs... {
  using Fs::operator()...;
};

template <class... Fs>
Overloaded(Fs...) -> Overloaded<Fs...>;

}  // namespace orrery
