// Draws one member's users, roles and permissions, the merged key ranges of each user, and every member's auth
// revision.
#include <algorithm>

#include "auth/auth_store.h"
#include "gui/scene/base/table_layout.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "gui/scene/views/views.h"

namespace orrery::scene {
namespace {

using auth::AuthStore;

std::string range_words(BytesView begin, BytesView end) {
  if (end.empty()) return "[" + bytes_words(begin, 24) + ", \u221e)";
  // A single key is a range that ends at the next possible key.
  if (end.size() == begin.size() + 1 && end.starts_with(begin) && end.back() == '\0') {
    return bytes_words(begin, 24);
  }
  return "[" + bytes_words(begin, 24) + ", " + bytes_words(end, 24) + ")";
}

std::string tree_words(const IntervalTree<bool>& tree) {
  std::vector<std::string> out;
  tree.visit({}, {}, [&](const Interval& range, bool) {
    out.push_back(range_words(range.begin.view(), range.end.view()));
  });
  return out.empty() ? "-" : joined(out, " \u222a ");
}

std::string permission_words(const rpc::Permission& permission) {
  const std::string what = permission.type == rpc::PermissionType::Read    ? "read"
                           : permission.type == rpc::PermissionType::Write ? "write"
                                                                           : "read, write";
  const BytesView end = permission.range_end.view();
  if (end.empty()) return what + " " + bytes_words(permission.key.view(), 24);
  const bool open = end == BytesView("\0", 1);
  return what + " " + range_words(permission.key.view(), open ? BytesView() : end);
}

std::size_t tokens_of(const AuthStore& store, const std::string& user) {
  std::size_t out = 0;
  for (const auto& [token, row] : store.tokens().rows()) out += row.username == user ? 1U : 0U;
  return out;
}

void draw_members(const Scene& scene, TableLayout& sheet) {
  sheet.head({{"member", 9},
              {"auth", 9},
              {"auth revision", 14, true},
              {"users", 6, true},
              {"roles", 6, true},
              {"tokens", 7, true}});
  for (std::uint32_t no = 1; no <= scene.now.member_count(); ++no) {
    const auto* run = scene.running(no);
    if (run == nullptr) {
      sheet.row({{.words = text("n{}", no)}, {.words = "down", .color = Color::Bad}});
      continue;
    }
    const auto revision = [](const server::VolatileState& one) { return one.auth.revision(); };
    sheet.row({{.words = text("n{}", no), .face = Face::Bold},
               {.words = run->auth.enabled() ? "enabled" : "disabled"},
               figure_cell(scene, no, revision),
               {.words = std::to_string(run->auth.users().size())},
               {.words = std::to_string(run->auth.roles().size())},
               {.words = std::to_string(run->auth.tokens().size())}},
              {.ref = {.kind = Ref::Kind::Member, .member = no}});
  }
}

void draw_users(const Scene& scene, const AuthStore& store, TableLayout& sheet) {
  const auto* before = scene.running_before(scene.member);
  sheet.head(
      {{"user", 16}, {"roles", 14}, {"tokens", 7, true}, {"may read", 22}, {"may write", 22}});
  for (const auto& [name, user] : store.users()) {
    const rpc::UserRow* old = before == nullptr ? &user : before->auth.users().find(name);
    std::vector<std::string> roles;
    roles.reserve(user.roles.size());
    for (const std::string& role : user.roles) roles.push_back(role);
    const bool root = store.has_role(name, std::string(auth::kRoot));
    const auth::Permissions* may = store.cache().find(name);
    const auto allowed = [&](IntervalTree<bool> auth::Permissions::* ranges) -> Cell {
      if (root) return {.words = "everything", .face = Face::Mono};
      return {.words = may == nullptr ? "-" : tree_words(may->*ranges), .face = Face::Mono};
    };
    sheet.row({name_cell(name, change_of(old, &user)),
               {.words = joined(roles, ", ")},
               {.words = std::to_string(tokens_of(store, name))},
               allowed(&auth::Permissions::readable),
               allowed(&auth::Permissions::writable)});
  }
}

void draw_roles(const Scene& scene, const AuthStore& store, TableLayout& sheet) {
  const auto* before = scene.running_before(scene.member);
  sheet.head({{"role", 16}, {"permissions", 64}});
  for (const auto& [name, role] : store.roles()) {
    const rpc::RoleRow* old = before == nullptr ? &role : before->auth.roles().find(name);
    std::vector<std::string> permissions;
    permissions.reserve(role.permissions.size());
    for (const rpc::Permission& one : role.permissions)
      permissions.push_back(permission_words(one));
    sheet.row({name_cell(name, change_of(old, &role)),
               {.words = name == auth::kRoot ? "everything" : joined(permissions, "; "),
                .face = Face::Mono}});
  }
}

}  // namespace

Picture draw_auth(const Scene& scene) {
  TableLayout sheet(scene);
  draw_members(scene, sheet);
  sheet.gap();
  const auto* run = scene.running(scene.member);
  if (run == nullptr) {
    sheet.line(text("n{} is down: its users are in its backend file", scene.member), Color::Bad,
               Face::Bold);
  } else if (run->auth.users().empty() && run->auth.roles().empty()) {
    sheet.hint(
        "No user and no role yet. Try: user add root:secret, role add root, user "
        "grant-role root root, auth enable");
  } else {
    draw_users(scene, run->auth, sheet);
    sheet.gap();
    draw_roles(scene, run->auth, sheet);
    sheet.gap();
    sheet.paragraph(
        "A user has the union of its roles' permissions: adjacent or overlapping ranges are "
        "merged. Every change here increments the auth revision.",
        Color::Muted, 0);
  }
  return sheet.finish();
}

}  // namespace orrery::scene
