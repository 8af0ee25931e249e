#include "cli/confirm/go_helpers.h"

#include <array>
#include <string_view>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"
#include "go_test_cluster.h"
#include "script/language/text/ascii.h"

namespace orrery::cli {
namespace {

struct GoImport {
  std::string_view name;  // empty = a blank line
  std::string_view line;
};

constexpr std::array kGoImports{
    GoImport{"context", R"("context")"},
    GoImport{"fmt", R"("fmt")"},
    GoImport{"maps", R"("maps")"},
    GoImport{"os", R"("os")"},
    GoImport{"exec", R"("os/exec")"},
    GoImport{"slices", R"("slices")"},
    GoImport{"strconv", R"("strconv")"},
    GoImport{"strings", R"("strings")"},
    GoImport{"sync", R"("sync")"},
    GoImport{"testing", R"("testing")"},
    GoImport{"time", R"("time")"},
    GoImport{},
    GoImport{"require", R"("github.com/stretchr/testify/require")"},
    GoImport{"zap", R"("go.uber.org/zap")"},
    GoImport{},
    GoImport{"mvccpb", R"("go.etcd.io/etcd/api/v3/mvccpb")"},
    GoImport{"rpctypes", R"("go.etcd.io/etcd/api/v3/v3rpc/rpctypes")"},
    GoImport{"clientv3", R"(clientv3 "go.etcd.io/etcd/client/v3")"},
    GoImport{"e2e", R"("go.etcd.io/etcd/tests/v3/framework/e2e")"},
};

// Removes comments and the contents of strings, in which a key or a value may look like code.
std::string only_code(std::string_view source) {
  std::string out;
  for (const std::string_view line : lines_in(source)) {
    bool is_in_string = false;
    for (std::size_t at = 0; at < line.size(); ++at) {
      if (!is_in_string && line.substr(at).starts_with("//")) break;
      if (line[at] == '"') is_in_string = !is_in_string;
      if (is_in_string && line[at] == '\\') ++at;
      if (!is_in_string) out += line[at];
    }
    out += '\n';
  }
  return out;
}

// Returns the declarations of go_test_cluster.go.in, each with its comment.
std::vector<std::string_view> go_declarations() {
  constexpr std::string_view kEnd = "\n}\n";
  std::vector<std::string_view> out;
  std::string_view rest = kGoTestCluster;
  for (std::size_t at = rest.find(kEnd); at != std::string_view::npos; at = rest.find(kEnd)) {
    out.push_back(trimmed(rest.substr(0, at + kEnd.size())));
    rest.remove_prefix(at + kEnd.size());
  }
  return out;
}

// Every declaration is needed but a method that `code` does not call.
bool is_needed(std::string_view declaration, const std::string& code) {
  constexpr std::string_view kMethod = "func (c *@Cluster) ";
  const std::size_t at = declaration.find(kMethod);
  if (at == std::string_view::npos) return true;
  const std::string_view rest = declaration.substr(at + kMethod.size());
  return code.find(text("c.{}(", rest.substr(0, rest.find('(')))) != std::string::npos;
}

// In go_test_cluster.go.in, # stands for the test's name, and @ for the same in lower camel case.
std::string with_go_names(std::string_view declaration, const std::string& name) {
  std::string out;
  for (const char letter : declaration) {
    if (letter == '@') {
      out += script::lower_case(name.front()) + name.substr(1);
    } else {
      out += letter == '#' ? name : std::string(1, letter);
    }
  }
  return out;
}

}  // namespace

std::string go_file_with(const std::string& test, const std::string& name) {
  const std::vector<std::string_view> all = go_declarations();
  std::vector<bool> is_used(all.size());
  std::string code = only_code(test);
  for (std::size_t size = 0; size != code.size();) {
    size = code.size();
    for (std::size_t i = 0; i < all.size(); ++i) {
      if (is_used[i] || !is_needed(all[i], code)) continue;
      is_used[i] = true;
      code += only_code(all[i]);
    }
  }
  std::string out = "//go:build !cluster_proxy\n\npackage e2e\n\nimport (\n";
  for (const GoImport& one : kGoImports) {
    if (one.name.empty()) out += "\n";
    if (!one.name.empty() && code.find(text("{}.", one.name)) != std::string::npos) {
      out += text("\t{}\n", one.line);
    }
  }
  out += ")\n\n" + test;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (is_used[i]) out += text("\n{}\n", with_go_names(all[i], name));
  }
  return out;
}

}  // namespace orrery::cli
