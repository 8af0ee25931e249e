// Generates random messages for the codec tests, in which each field may be zero, small or huge.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <type_traits>
#include <vector>

#include "base/seeded_random.h"
#include "proto/codecs/enumerators.h"
#include "proto/walpb.h"

namespace orrery {

class RandomValues {
 public:
  explicit RandomValues(std::uint64_t seed) : seed_(seed) {}

  std::uint64_t below_bound(std::uint64_t bound) {
    return below(draw(seed_, Purpose::TestData, 0, ++counter_), bound);
  }

  template <class M>
  M some() {
    M out;
    depth_ = 3;
    fill(out);
    return out;
  }

 private:
  bool flag() { return below_bound(2) == 1; }

  std::uint64_t number() {
    const std::uint64_t raw = draw(seed_, Purpose::TestData, 1, ++counter_);
    return below_bound(4) == 0 ? 0 : raw >> below_bound(64);
  }

  std::string bytes() {
    std::string out(below_bound(3) == 0 ? 0 : below_bound(300), '\0');
    for (char& c : out) c = static_cast<char>(below_bound(256));
    return out;
  }

  void fill(bool& out) { out = flag(); }
  void fill(std::string& out) { out = bytes(); }
  void fill(Blob& out) { out = Blob(bytes()); }
  void fill(std::monostate&) {}

  template <class Tag, class Rep>
  void fill(Strong<Tag, Rep>& out) {
    out = Strong<Tag, Rep>(static_cast<Rep>(number()));
  }

  template <class T>
  void fill(std::optional<T>& out) {
    out.reset();
    if (flag()) fill(out.emplace());
  }

  template <class T>
  void fill(std::vector<T>& out) {
    out.resize(depth_ == 0 ? 0 : below_bound(4));
    for (T& item : out) fill(item);
  }

  // Only what says nothing has no messages inside.
  template <class... Ts>
  void fill(Choice<Kinds<Ts...>>& out) {
    std::uint64_t left = depth_ == 0 ? 0 : below_bound(sizeof...(Ts));
    (void)((left-- == 0 && (fill_as<Ts>(out), true)) || ...);
  }

  template <class T, class C>
  void fill_as(C& out) {
    T held{};
    fill(held);
    out = std::move(held);
  }

  void fill(walpb::RecordType& out) { out = static_cast<walpb::RecordType>(1 + below_bound(5)); }

  template <class T>
  void fill(T& out) {
    if constexpr (std::is_enum_v<T>) {
      out = static_cast<T>(below_bound(static_cast<std::uint64_t>(wire::kEnumerators<T>.last) + 1));
    } else if constexpr (std::is_integral_v<T>) {
      out = static_cast<T>(number());
    } else {
      --depth_;
      out.fields([&](const char*, const auto& field) {
        // fields() gives const access, but this message is not const.
        fill(const_cast<std::remove_cvref_t<decltype(field)>&>(field));  // NOLINT
      });
      ++depth_;
    }
    if constexpr (std::is_same_v<T, rpc::Compare>) {
      if (out.target == rpc::CompareTarget::Value) out.number = 0;
      if (out.target != rpc::CompareTarget::Value) out.value = {};
    }
  }

  std::uint64_t seed_;
  std::uint64_t counter_ = 0;
  int depth_ = 0;
};

}  // namespace orrery
