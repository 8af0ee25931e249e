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

template <class T>
InspectorNode reflect(const std::string& name, const T& value, int depth = 0);

namespace reflect_detail {

struct AnyVisitor {
  template <class T>
  void operator()(const char*, const T&) const {}
};

template <class T>
concept HasFields = requires(const T& value) { value.fields(AnyVisitor{}); };

template <class T>
concept HasText = requires(const T& value) {
  { to_text(value) } -> std::convertible_to<std::string_view>;
};

template <class T>
concept IsRange = requires(const T& value) {
  value.begin();
  value.end();
  value.size();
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
    return bytes_words(std::string_view(value));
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

template <class T>
void add_item(InspectorNode& node, const T& item, std::size_t i, int depth) {
  if constexpr (IsPair<T>::value) {
    node.children.push_back(reflect(label(item.first, i), item.second, depth + 1));
  } else {
    node.children.push_back(reflect(std::to_string(i), item, depth + 1));
  }
}

template <class T>
void add_range(InspectorNode& node, const T& range, int depth) {
  node.value = text("{} items", range.size());
  std::size_t i = 0;
  for (const auto& item : range) {
    if (i >= kReflectedItems) {
      node.children.push_back({.name = "\u2026"});
      return;
    }
    add_item(node, item, i++, depth);
  }
}

}  // namespace reflect_detail

template <class T>
InspectorNode reflect(const std::string& name, const T& value, int depth) {
  using namespace reflect_detail;
  InspectorNode node{.name = name};
  if constexpr (kScalar<T>) {
    node.value = scalar(value);
  } else if constexpr (IsOptional<T>::value) {
    if (!value) return {.name = name, .value = "none"};
    return reflect(name, *value, depth);
  } else if constexpr (kIsChoice<T>) {
    return visit([&](const auto& held) { return reflect(name, held, depth); }, value);
  } else if constexpr (std::is_same_v<T, std::monostate>) {
    node.value = "none";
  } else {
    if (depth > kReflectedDepth) return {.name = name, .value = "\u2026"};
    if constexpr (IsPointer<T>) {
      return reflect(name, *value, depth + 1);
    } else if constexpr (IsPair<T>::value) {
      node.children.push_back(reflect("first", value.first, depth + 1));
      node.children.push_back(reflect("second", value.second, depth + 1));
    } else if constexpr (IsRange<T>) {
      add_range(node, value, depth);
    } else if constexpr (HasFields<T>) {
      value.fields([&](std::string_view field, const auto& part) {
        if (field.ends_with('_')) field.remove_suffix(1);  // a private member's
        node.children.push_back(reflect(std::string(field), part, depth + 1));
      });
    } else {
      node.value = "\u2026";
    }
  }
  return node;
}

}  // namespace orrery::scene
