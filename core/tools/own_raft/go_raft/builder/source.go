package builder

import (
	"bytes"
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// A source is a parsed Go file and the edits that make its copy. No edit adds or removes a line, so that compile
// errors and stack traces name the student's own lines.
type source struct {
	path  string
	text  []byte
	tree  *ast.File
	file  *token.File
	edits []edit
}

type edit struct {
	from, to int
	text     string
}

func parseSource(path string, text []byte) (*source, error) {
	files := token.NewFileSet()
	tree, err := parser.ParseFile(files, path, text, 0)
	if err != nil {
		return nil, err
	}
	return &source{path: path, text: text, tree: tree, file: files.File(tree.Package)}, nil
}

// readPackage parses the files that `go test` would compile into the package. It skips a test that does not parse.
func readPackage(folder string) ([]*source, error) {
	target := build.Default
	target.GOOS, target.GOARCH, target.CgoEnabled = "wasip1", "wasm", false
	names, _ := globIn(folder, "*.go")
	var sources []*source
	for _, name := range names {
		if matches, _ := target.MatchFile(folder, filepath.Base(name)); !matches {
			continue
		}
		text, err := os.ReadFile(name)
		if err != nil {
			return nil, err
		}
		s, err := parseSource(name, text)
		if isTest(name) && (err != nil || strings.HasSuffix(s.tree.Name.Name, "_test")) {
			continue
		} else if err != nil {
			return nil, err
		}
		sources = append(sources, s)
	}
	return sources, nil
}

func isTest(path string) bool { return strings.HasSuffix(path, "_test.go") }

func (s *source) line(at token.Pos) int { return s.file.PositionFor(at, false).Line }

func (s *source) textOf(node ast.Node) string {
	return string(s.text[s.file.Offset(node.Pos()):s.file.Offset(node.End())])
}

// insert keeps the order of insertions at the same position.
func (s *source) insert(at token.Pos, text string) {
	s.edits = append(s.edits, edit{s.file.Offset(at), s.file.Offset(at), text})
}

func (s *source) replace(node ast.Node, text string) {
	text += strings.Repeat("\n", strings.Count(s.textOf(node), "\n"))
	s.edits = append(s.edits, edit{s.file.Offset(node.Pos()), s.file.Offset(node.End()), text})
}

func (s *source) edited() []byte {
	slices.SortStableFunc(s.edits, func(a, b edit) int { return a.from - b.from })
	var out bytes.Buffer
	done := 0
	for _, e := range s.edits {
		out.Write(s.text[done:e.from])
		out.WriteString(e.text)
		done = e.to
	}
	out.Write(s.text[done:])
	return out.Bytes()
}

func importPath(spec *ast.ImportSpec) string {
	path, _ := strconv.Unquote(spec.Path.Value)
	return path
}

func (s *source) imports(path string) bool {
	return slices.ContainsFunc(s.tree.Imports, func(spec *ast.ImportSpec) bool { return importPath(spec) == path })
}

func (s *source) declares(name string) bool { return s.tree.Scope.Lookup(name) != nil }

func (s *source) declaresVariadic(name string) bool {
	return slices.ContainsFunc(s.tree.Decls, func(decl ast.Decl) bool {
		function, ok := decl.(*ast.FuncDecl)
		if !ok || function.Recv != nil || function.Name.Name != name || function.Type.Params.NumFields() == 0 {
			return false
		}
		parameters := function.Type.Params.List
		_, ok = parameters[len(parameters)-1].Type.(*ast.Ellipsis)
		return ok
	})
}

// receiverOf returns the name of the type that a method belongs to, or "" for a function.
func receiverOf(function *ast.FuncDecl) string {
	name := ""
	if function.Recv != nil && len(function.Recv.List) > 0 {
		ast.Inspect(function.Recv.List[0].Type, func(node ast.Node) bool {
			if ident, ok := node.(*ast.Ident); ok && name == "" {
				name = ident.Name
			}
			return true
		})
	}
	return name
}
