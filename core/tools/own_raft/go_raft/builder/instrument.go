package builder

import (
	"fmt"
	"go/ast"
	"go/token"
	"slices"
	"strings"

	"orrery/goraft/program"
)

// An instrumenter inserts calls to package sim into one function: a record of each statement, a pause point before
// each channel operation, and the counters that detect endless loops and goroutine floods.
type instrumenter struct {
	*source
	manifest *program.Manifest
	function string
	loops    int
}

// simName is the name under which instrumented files import package sim.
const simName = "_orrery"

// instrument adds the file's statements to the manifest, whose last file must be this one.
func instrument(s *source, manifest *program.Manifest, simPath string) {
	s.insert(s.tree.Name.End(), fmt.Sprintf("; import %s %q", simName, simPath))
	for _, decl := range s.tree.Decls {
		function, ok := decl.(*ast.FuncDecl)
		switch {
		case !ok:
			(&instrumenter{source: s, manifest: manifest, function: "a package variable"}).literals(decl)
		case function.Body == nil:
		case receiverOf(function) != "Persister":
			if !s.isFallback() {
				instrumentBody(s, manifest, function.Name.Name, function.Body)
			}
		case mayChangePersister(function.Name.Name):
			s.insert(function.Body.Lbrace+1, fmt.Sprintf("defer %s.EndSave(%[1]s.BeginSave());", simName))
		}
	}
	wrapArgument(s, "math/rand", "Seed", "Salted")
	wrapArgument(s, "os", "Getenv", "Variable")
	wrapArgument(s, "os", "LookupEnv", "Variable")
	wrapArgument(s, "os", "ExpandEnv", "Variables")
	wrapArgument(s, "syscall", "Getenv", "Variable")
	s.edits = append(s.edits, edit{len(s.text), len(s.text), "\nvar _ = " + simName + ".At\n"})
}

// wrapArgument passes the argument of each call of a library function through a function of package sim.
func wrapArgument(s *source, pkg, function, wrapper string) {
	at := slices.IndexFunc(s.tree.Imports, func(spec *ast.ImportSpec) bool { return importPath(spec) == pkg })
	if at < 0 {
		return
	}
	callee := importName(s.tree.Imports[at]) + "." + function
	ast.Inspect(s.tree, func(node ast.Node) bool {
		call, ok := node.(*ast.CallExpr)
		if ok && len(call.Args) == 1 && s.textOf(call.Fun) == callee {
			s.insert(call.Args[0].Pos(), simName+"."+wrapper+"(")
			s.insert(call.Args[0].End(), ")")
		}
		return true
	})
}

func mayChangePersister(method string) bool {
	return token.IsExported(method) && !strings.HasPrefix(method, "Read") && !strings.HasSuffix(method, "Size")
}

func instrumentBody(s *source, manifest *program.Manifest, name string, body *ast.BlockStmt) {
	in := &instrumenter{source: s, manifest: manifest, function: name}
	// The counters are declared first, because a goto must not jump over a declaration.
	first := len(s.edits)
	s.insert(body.Lbrace+1, "")
	if in.list(body.List); in.loops > 0 {
		s.edits[first].text = fmt.Sprintf("var _loops [%d]%s.Loop;", in.loops, simName)
	}
}

// site registers a statement, of which `header` is the part outside its blocks.
func (in *instrumenter) site(at token.Pos, header ...ast.Node) int {
	site := program.Site{File: len(in.manifest.Files) - 1, Line: in.line(at), Function: in.function}
	for _, node := range header {
		in.describe(node, &site)
	}
	in.manifest.Sites = append(in.manifest.Sites, site)
	return len(in.manifest.Sites) - 1
}

func record(site int) string { return fmt.Sprintf("%s.At(%d);", simName, site) }

func (in *instrumenter) list(statements []ast.Stmt) {
	for _, statement := range statements {
		// Insertions go before a label, which must stay attached to its loop.
		start := statement.Pos()
		for labeled, ok := statement.(*ast.LabeledStmt); ok; labeled, ok = statement.(*ast.LabeledStmt) {
			statement = labeled.Stmt
		}
		if _, isEmpty := statement.(*ast.EmptyStmt); isEmpty {
			continue
		}
		header := headerOf(statement)
		site := in.site(statement.Pos(), header...)
		in.insert(start, record(site))
		if _, isDeferred := statement.(*ast.DeferStmt); !isDeferred && slices.ContainsFunc(header, usesChannel) {
			in.insert(start, simName+".Channel();")
		}
		in.statement(statement, start, site)
		if _, isSelect := statement.(*ast.SelectStmt); !isSelect {
			in.literals(header...)
		}
	}
}

func (in *instrumenter) statement(statement ast.Stmt, start token.Pos, site int) {
	switch s := statement.(type) {
	case *ast.BlockStmt:
		in.list(s.List)
	case *ast.IfStmt:
		in.branches(s)
	case *ast.SwitchStmt:
		in.clauses(s.Body)
	case *ast.TypeSwitchStmt:
		in.clauses(s.Body)
	case *ast.SelectStmt:
		in.clauses(s.Body)
	case *ast.ForStmt:
		in.manifest.Sites[site].Closed = isClosed(s)
		in.insert(start, fmt.Sprintf("_loops[%d] = %s.Loop{};", in.loops, simName))
		in.turn(s.Body.Lbrace+1, site)
		in.list(s.Body.List)
	case *ast.RangeStmt:
		in.manifest.Sites[site].Wait = "waits to receive from " + in.shortText(s.X)
		if usesChannel(s.Body) { // Two such loops can wake each other forever.
			in.insert(start, fmt.Sprintf("_loops[%d] = %s.Loop{};", in.loops, simName))
			in.turn(s.Body.Lbrace+1, site)
		}
		in.list(s.Body.List)
		in.insert(s.Body.Rbrace, ";"+record(site))
	case *ast.BranchStmt:
		if s.Tok == token.GOTO {
			in.turn(start, site)
		}
	case *ast.GoStmt:
		in.insert(start, simName+".Go();")
	case *ast.DeferStmt:
		if in.manifest.Sites[site].Lock != "" { // A pause after this Unlock is shown at this line.
			in.insert(s.End(), "; defer "+strings.TrimSuffix(record(site), ";"))
		}
	}
}

func (in *instrumenter) turn(at token.Pos, site int) {
	in.insert(at, fmt.Sprintf("_loops[%d].Turn(%d);", in.loops, site))
	in.loops++
}

func (in *instrumenter) branches(s *ast.IfStmt) {
	in.list(s.Body.List)
	switch next := s.Else.(type) {
	case *ast.BlockStmt:
		in.list(next.List)
	case *ast.IfStmt:
		if next.Init == nil {
			in.insert(next.Cond.Pos(), " "+record(in.site(next.Pos(), next.Cond)))
		}
		in.literals(headerOf(next)...)
		in.branches(next)
	}
}

func (in *instrumenter) clauses(body *ast.BlockStmt) {
	for _, clause := range body.List {
		switch c := clause.(type) {
		case *ast.CaseClause:
			in.insert(c.Colon+1, record(in.site(c.Pos())))
			in.list(c.Body)
		case *ast.CommClause:
			in.insert(c.Colon+1, record(in.site(c.Pos())))
			in.list(c.Body)
		}
	}
}

// literals instruments the function literals in the nodes.
func (in *instrumenter) literals(nodes ...ast.Node) {
	const prefix = "func in "
	for _, node := range nodes {
		ast.Inspect(node, func(node ast.Node) bool {
			literal, ok := node.(*ast.FuncLit)
			if ok {
				instrumentBody(in.source, in.manifest, prefix+strings.TrimPrefix(in.function, prefix), literal.Body)
			}
			return !ok
		})
	}
}
