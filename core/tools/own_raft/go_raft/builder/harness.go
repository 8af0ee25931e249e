package builder

import (
	"go/ast"
	"go/token"
	"path"
	"slices"
	"strings"
)

// The course's test harness shares packages with the student's code, and needs the real labrpc. It is left out, except
// for the declarations that the student's code uses: a min function that was added to config.go, the tests'
// RaftElectionTimeout, or the persister.

func isHarness(s *source) bool {
	return isTest(s.path) || s.imports("testing") && (s.declares("config") || s.declares("Test")) ||
		s.declares("rfsrv") || s.declares("Rfproxy") || s.declares("TesterProxy")
}

// usedNames adds the identifiers in a node that may refer to the top level of its package, and ".NAME" for selectors.
func usedNames(s *source, node ast.Node, names map[string]bool) {
	ast.Inspect(node, func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.SelectorExpr:
			usedNames(s, n.X, names)
			names["."+n.Sel.Name] = true
			return false
		case *ast.KeyValueExpr:
			if _, isField := n.Key.(*ast.Ident); isField {
				usedNames(s, n.Value, names)
				return false
			}
		case *ast.FuncDecl:
			if usedNames(s, n.Type, names); n.Body != nil {
				usedNames(s, n.Body, names)
			}
			return false
		case *ast.Ident:
			if n.Obj == nil || n.Obj == s.tree.Scope.Lookup(n.Name) {
				names[n.Name] = true
			}
		}
		return true
	})
}

// declaredNames returns the names whose use makes a declaration necessary. A method goes with its type.
func declaredNames(decl ast.Decl) (names []string) {
	switch d := decl.(type) {
	case *ast.FuncDecl:
		if d.Recv != nil {
			return []string{receiverOf(d)}
		}
		return []string{d.Name.Name}
	case *ast.GenDecl:
		for _, spec := range d.Specs {
			switch spec := spec.(type) {
			case *ast.TypeSpec:
				names = append(names, spec.Name.Name)
			case *ast.ValueSpec:
				for _, name := range spec.Names {
					names = append(names, name.Name)
				}
			}
		}
	}
	return slices.DeleteFunc(names, func(name string) bool { return name == "_" })
}

// isUncalled reports whether this is a method of the tester or of its network that no wanted code calls. A student's
// function may take the tester as an argument, but most of its methods need the course's labrpc.
func isUncalled(decl ast.Decl, wanted map[string]bool) bool {
	method, ok := decl.(*ast.FuncDecl)
	return ok && method.Recv != nil && slices.Contains([]string{"config", "Network"}, receiverOf(method)) &&
		!wanted["."+method.Name.Name]
}

// prune returns the files reduced to the declarations that the wanted names need. It omits files with none,
// and what a replacement declares.
func prune(harness []*source, wanted map[string]bool, replacements ...*source) ([]*source, error) {
	isWanted := func(name string) bool {
		return wanted[name] && !slices.ContainsFunc(replacements, func(s *source) bool { return s.declares(name) })
	}
	kept, usedIn := map[ast.Decl]bool{}, map[*source]map[string]bool{}
	for more := true; more; {
		more = false
		for _, s := range harness {
			for _, decl := range s.tree.Decls {
				if kept[decl] || !slices.ContainsFunc(declaredNames(decl), isWanted) || isUncalled(decl, wanted) {
					continue
				}
				if usedIn[s] == nil {
					usedIn[s] = map[string]bool{}
				}
				kept[decl], more = true, true
				usedNames(s, decl, wanted)
				usedNames(s, decl, usedIn[s])
			}
		}
	}
	var out []*source
	for _, s := range harness {
		if usedIn[s] == nil {
			continue
		}
		removeUnused(s, kept, usedIn[s])
		reduced, err := parseSource(s.path, s.edited())
		if err != nil {
			return nil, err
		}
		out = append(out, reduced)
	}
	return out, nil
}

func removeUnused(s *source, kept map[ast.Decl]bool, used map[string]bool) {
	for _, decl := range s.tree.Decls {
		group, ok := decl.(*ast.GenDecl)
		if !ok || group.Tok != token.IMPORT {
			if !kept[decl] {
				s.replace(decl, "")
			}
			continue
		}
		for _, spec := range group.Specs {
			if used[importName(spec.(*ast.ImportSpec))] {
				continue
			} else if group.Lparen.IsValid() {
				s.replace(spec, "")
			} else {
				s.replace(group, "")
			}
		}
	}
}

// importName guesses the name under which a file uses an import. The course's tester1 and raft1 drop their digit.
func importName(spec *ast.ImportSpec) string {
	if spec.Name != nil {
		return spec.Name.Name
	}
	name := path.Base(strings.TrimSuffix(importPath(spec), "/v2"))
	if name == "tester1" || name == "raft1" {
		return strings.TrimSuffix(name, "1")
	}
	return name
}

// selectedNames adds each NAME that a file uses as PACKAGE.NAME.
func selectedNames(s *source, pkg string, names map[string]bool) {
	ast.Inspect(s.tree, func(node ast.Node) bool {
		if selector, ok := node.(*ast.SelectorExpr); ok {
			if ident, ok := selector.X.(*ast.Ident); ok && ident.Name == pkg {
				names[selector.Sel.Name] = true
			}
		}
		return true
	})
}
