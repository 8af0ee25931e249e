package builder

import (
	"go/ast"
	"go/token"
	"regexp"
	"slices"
	"strings"

	"orrery/goraft/program"
)

// This file decides from the syntax alone what a statement may wait for.

// headerOf returns the parts of a statement that lie outside its blocks.
func headerOf(statement ast.Stmt) []ast.Node {
	var parts []ast.Node
	switch s := statement.(type) {
	case *ast.BlockStmt:
	case *ast.IfStmt:
		parts = []ast.Node{s.Init, s.Cond}
	case *ast.ForStmt:
		parts = []ast.Node{s.Init, s.Cond, s.Post}
	case *ast.RangeStmt:
		parts = []ast.Node{s.X}
	case *ast.SwitchStmt:
		parts = []ast.Node{s.Init, s.Tag}
	case *ast.TypeSwitchStmt:
		parts = []ast.Node{s.Init, s.Assign}
	case *ast.SelectStmt:
		for _, clause := range s.Body.List {
			parts = append(parts, clause.(*ast.CommClause).Comm)
		}
	default:
		parts = []ast.Node{s}
	}
	return slices.DeleteFunc(parts, func(node ast.Node) bool { return node == nil })
}

// contains does not look into function literals.
func contains(root ast.Node, matches func(ast.Node) bool) bool {
	found := false
	ast.Inspect(root, func(node ast.Node) bool {
		_, isLiteral := node.(*ast.FuncLit)
		found = found || matches(node)
		return !found && !isLiteral
	})
	return found
}

func usesChannel(root ast.Node) bool {
	return contains(root, func(node ast.Node) bool {
		_, isSend := node.(*ast.SendStmt)
		unary, isUnary := node.(*ast.UnaryExpr)
		return isSend || isUnary && unary.Op == token.ARROW
	})
}

// isClosed reports whether only the loop's own statements can end it. `for !done {}` waits for another goroutine.
func isClosed(loop *ast.ForStmt) bool {
	builtins := []string{"len", "cap", "min", "max", "append", "int", "int32", "int64", "uint64"}
	waits := contains(loop, func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.SelectStmt, *ast.RangeStmt:
			return true
		case *ast.CallExpr:
			name, isName := n.Fun.(*ast.Ident)
			return !isName || !slices.Contains(builtins, name.Name)
		}
		return false
	})
	isEmpty := len(loop.Body.List) == 0 && loop.Post == nil
	return !waits && !usesChannel(loop) && !(isEmpty && loop.Cond != nil)
}

func (s *source) shortText(node ast.Node) string {
	text := []rune(strings.Join(strings.Fields(s.textOf(node)), " "))
	if len(text) > 40 {
		return string(text[:40]) + "..."
	}
	return string(text)
}

var signal = regexp.MustCompile(`^(true|false|nil|[0-9]+|struct ?\{\}\{\})$`)

// callsIn returns the names of the functions and methods that are called, also in arguments.
func callsIn(part ast.Node) (names []string) {
	contains(part, func(node ast.Node) bool {
		if call, ok := node.(*ast.CallExpr); ok {
			switch callee := call.Fun.(type) {
			case *ast.Ident:
				names = append(names, callee.Name)
			case *ast.SelectorExpr:
				names = append(names, callee.Sel.Name)
			}
		}
		return false
	})
	return names
}

// describe adds a part of a statement to the site. The cases of a select are joined with "or".
func (s *source) describe(part ast.Node, site *program.Site) {
	site.Calls = append(site.Calls, callsIn(part)...)
	wait := ""
	contains(part, func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.SendStmt:
			wait = "waits to send on " + s.shortText(n.Chan)
			if !signal.MatchString(s.textOf(n.Value)) {
				site.Sends = s.shortText(n.Chan)
			}
		case *ast.UnaryExpr:
			if n.Op == token.ARROW {
				wait = "waits to receive from " + s.shortText(n.X)
			}
		case *ast.CallExpr:
			if method, ok := n.Fun.(*ast.SelectorExpr); ok {
				switch method.Sel.Name {
				case "Lock", "RLock", "Unlock", "RUnlock":
					site.Lock = s.shortText(method.X)
				case "Wait":
					wait = "waits in " + s.shortText(n)
				case "Sleep":
					wait = "sleeps"
				}
			}
		}
		return wait != ""
	})
	if site.Wait == "" {
		site.Wait = wait
	} else if wait != "" {
		site.Wait += " or " + strings.TrimPrefix(wait, "waits ")
	}
}
