#include "gui/scene/queries/inspector_reflection.h"

namespace orrery::scene::reflect_detail {

NodeFiller NodeFiller::child(std::string_view name) const {
  node->children.push_back({.name = std::string(name)});
  return {&node->children.back(), depth + 1};
}

NodeFiller NodeFiller::field(std::string_view name) const {
  if (name.ends_with('_')) name.remove_suffix(1);  // a private member's
  return child(name);
}

bool NodeFiller::is_too_deep() const {
  if (depth <= kReflectedDepth) return false;
  node->value = "\u2026";
  return true;
}

bool NodeFiller::is_full() const {
  if (node->children.size() < kReflectedItems) return false;
  child("\u2026");
  return true;
}

}  // namespace orrery::scene::reflect_detail
