#include "real_etcd/confirm/go_helpers.h"

#include <array>
#include <chrono>
#include <string_view>
#include <vector>

#include "base/strings/ascii.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "go_test_cluster.h"
#include "script/language/text/scanner.h"

namespace orrery::real_etcd {
namespace {

struct GoImport {
  std::string_view name;  // empty = a blank line
  std::string_view line;
};

constexpr std::array kGoImports{
    GoImport{"context", R"("context")"},
    GoImport{"fmt", R"("fmt")"},
    GoImport{"maps", R"("maps")"},
    GoImport{"net", R"("net")"},
    GoImport{"http", R"("net/http")"},
    GoImport{"httputil", R"("net/http/httputil")"},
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

// etcd's checks require this notice in every file.
constexpr std::string_view kLicenseNotice = R"(//
// Licensed under the Apache License, Version 2.0 (the "License");
// you may not use this file except in compliance with the License.
// You may obtain a copy of the License at
//
//     http://www.apache.org/licenses/LICENSE-2.0
//
// Unless required by applicable law or agreed to in writing, software
// distributed under the License is distributed on an "AS IS" BASIS,
// WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
// See the License for the specific language governing permissions and
// limitations under the License.
)";

int current_year() {
  const auto today = std::chrono::floor<std::chrono::days>(std::chrono::system_clock::now());
  return static_cast<int>(std::chrono::year_month_day(today).year());
}

// Removes comments and the contents of strings, in which a key or a value may look like code.
std::string only_code(std::string_view source) {
  std::string out;
  for (const std::string_view line : lines_in(source)) {
    for (std::size_t at = 0; at < line.size() && !line.substr(at).starts_with("//");) {
      const bool is_string = line[at] == '"' || line[at] == '`';
      if (!is_string) out += line[at];
      at = is_string ? script::behind_quotes(line, at) : at + 1;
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

// Returns the part of a declaration that `code` needs, because etcd's linters reject unused code. A method is needed
// if it is called. A line that ends with "//if TEXT" is needed if the code has that text, and so is a whole
// declaration that begins with such a line.
std::string needed_part(std::string_view declaration, const std::string& code) {
  constexpr std::string_view kMethod = "func (c *@Cluster) ";
  constexpr std::string_view kIf = "//if ";
  std::string out;
  for (const std::string_view line : lines_in(declaration)) {
    if (line.starts_with(kMethod)) {
      const std::string_view rest = line.substr(kMethod.size());
      if (!code.contains(text("c.{}(", rest.substr(0, rest.find('('))))) return "";
    }
    const std::size_t mark = line.find(kIf);
    if (mark != std::string_view::npos && !code.contains(line.substr(mark + kIf.size()))) {
      if (out.empty()) return "";
      continue;
    }
    const std::string_view kept = line.substr(0, mark);
    out += text("{}\n", kept.substr(0, kept.find_last_not_of(" \t") + 1));
  }
  return out;
}

// In go_test_cluster.go.in, # stands for the test's name, and @ for the same in lower camel case.
std::string with_go_names(std::string_view declaration, const std::string& name) {
  std::string out;
  for (const char letter : declaration) {
    if (letter == '@') {
      out += lower_case(name.front()) + name.substr(1);
    } else {
      out += letter == '#' ? name : std::string(1, letter);
    }
  }
  return out;
}

}  // namespace

std::string go_file_with(const std::string& test, const std::string& name) {
  const std::vector<std::string_view> all = go_declarations();
  std::string helpers;
  std::string code;
  // Helpers call each other, so more are added until nothing changes.
  for (std::size_t size = 1; size != code.size();) {
    size = code.size();
    code = only_code(test + helpers);
    helpers.clear();
    for (const std::string_view declaration : all) {
      if (const std::string part = needed_part(declaration, code); !part.empty())
        helpers += "\n" + part;
    }
  }
  std::string out = text(
      "// Copyright {} The etcd Authors\n{}\n//go:build !cluster_proxy\n\npackage e2e\n\nimport "
      "(\n",
      current_year(), kLicenseNotice);
  for (const GoImport& one : kGoImports) {
    if (one.name.empty()) out += "\n";
    if (!one.name.empty() && code.contains(text("{}.", one.name))) {
      out += text("\t{}\n", one.line);
    }
  }
  return out + ")\n\n" + test + with_go_names(helpers, name);
}

}  // namespace orrery::real_etcd
