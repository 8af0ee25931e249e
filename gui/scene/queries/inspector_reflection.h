// Converts any core value into a tree of names and values for the inspector. It uses each type's fields() list, so no
// per-type code is needed. Long containers are truncated.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "base/blob.h"
#include "base/digest.h"
#include "base/strong_types.h"
#include "base/text.h"
#include "gui/scene/base/picture.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/labels_and_tooltips.h"

namespace orrery::scene {

struct InspectorNode {
  std::string name;
  std::string value = {};
  std::vector<InspectorNode> children = {};
  ItemChange change = ItemChange::Same;
  std::string expression = {};  // the same value in the command language; empty if it has no term
};

constexpr std::size_t kReflectedItems = 64;
constexpr int kReflectedDepth = 7;

namespace reflect_detail {

template <class T>
concept HasText = requires(const T& value) {
  { to_text(value) } -> std::convertible_to<std::string_view>;
};

template <class T>
struct IsStrong : std::false_type {};
template <class Tag, class Rep>
struct IsStrong<Strong<Tag, Rep>> : std::true_type {};
template <class T>
struct IsOptional : std::false_type {};
template <class T>
struct IsOptional<std::optional<T>> : std::true_type {};
template <class T>
struct IsPair : std::false_type {};
template <class A, class B>
struct IsPair<std::pair<A, B>> : std::true_type {};

template <class T>
concept IsPointer = !std::is_pointer_v<T> && requires(const T& value) {
  *value;
  value.operator->();
};

template <class T>
std::string scalar(const T& value) {
  if constexpr (std::is_same_v<T, bool>) {
    return value ? "yes" : "no";
  } else if constexpr (std::is_integral_v<T>) {
    return std::to_string(value);
  } else if constexpr (IsStrong<T>::value) {
    return std::to_string(value.value());
  } else if constexpr (std::is_convertible_v<const T&, std::string_view>) {
    return bytes_text(std::string_view(value));
  } else if constexpr (HasText<T>) {
    return std::string(to_text(value));
  } else {
    return std::to_string(static_cast<int>(value));
  }
}

template <class T>
constexpr bool kScalar = std::is_integral_v<T> || std::is_enum_v<T> || IsStrong<T>::value ||
                         std::is_convertible_v<const T&, std::string_view>;

template <class T>
std::string label(const T& key, std::size_t i) {
  if constexpr (kScalar<T>) {
    return scalar(key);
  } else if constexpr (HasText<T>) {
    return std::string(to_text(key));
  } else {
    return std::to_string(i);
  }
}

// Fills one node. As a class, and not a lambda for each struct, it is compiled once for each type.
struct NodeFiller {
  InspectorNode* node;
  int depth;

  NodeFiller child(std::string_view name) const;
  NodeFiller field(std::string_view name) const;
  // Each shows an ellipsis if it returns true.
  bool is_too_deep() const;
  bool is_full() const;

  template <class T>
  void operator()(const char* name, const T& value) const {
    field(name)(value);
  }

  template <class T>
  void operator()(const T& value) const {
    if constexpr (kScalar<T>) {
      node->value = scalar(value);
    } else if constexpr (IsOptional<T>::value) {
      value ? (*this)(*value) : (*this)(std::monostate{});
    } else if constexpr (kIsChoice<T>) {
      visit(*this, value);
    } else if constexpr (std::is_same_v<T, std::monostate>) {
      node->value = "none";
    } else if (!is_too_deep()) {
      add_parts(value);
    }
  }

  template <class T>
  void add_parts(const T& value) const {
    if constexpr (IsPointer<T>) {
      NodeFiller{node, depth + 1}(*value);
    } else if constexpr (IsPair<T>::value) {
      child("first")(value.first);
      child("second")(value.second);
    } else if constexpr (StdRange<T>) {
      add_items(value);
    } else if constexpr (HasFields<T>) {
      value.fields(*this);
    } else {
      node->value = "\u2026";
    }
  }

  template <class Range>
  void add_items(const Range& range) const {
    node->value = text("{} items", range.size());
    for (const auto& item : range) {
      if (is_full()) return;
      const std::size_t i = node->children.size();
      if constexpr (IsPair<std::remove_cvref_t<decltype(item)>>::value) {
        child(label(item.first, i))(item.second);
      } else {
        child(std::to_string(i))(item);
      }
    }
  }
};

}  // namespace reflect_detail

template <class T>
InspectorNode reflect(const std::string& name, const T& value) {
  InspectorNode node{.name = name};
  reflect_detail::NodeFiller{&node, 0}(value);
  return node;
}

}  // namespace orrery::scene
