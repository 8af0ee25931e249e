package builder

import (
	"bytes"
	"fmt"
	"go/ast"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"orrery/goraft/program"
)

// A workspace is the module that gets compiled: instrumented copies of the student's packages, the guest packages and
// a main function. It is assembled in memory, so that a cached build writes nothing.
type workspace struct {
	layout
	guest      fs.FS
	files      map[string][]byte           // by slash-separated path in the module
	origins    map[string]string           // the student's file that each one is a copy of
	added      map[string]bool             // the folders of the student's packages
	testerUses map[string]bool             // the names that the student's code needs from the course's tester
	replaced   map[string]*replacedPackage // by name
	thirdParty bool
	manifest   program.Manifest

	hasOwnPersister bool // the Raft package declares it
	makeHasOptions  bool // Make is variadic
}

// A replacedPackage is the lab's own labrpc or labgob.
type replacedPackage struct {
	folder string
	uses   map[string]bool
}

const (
	guestImports = "orrery/goraft/guest"
	guestFolder  = "orrery_guest"
	mainFolder   = guestFolder + "/main"
	testerFolder = "tester1"

	// languageLine lets the guest packages use Go 1.22 in a module whose go line is older. That line has to stay,
	// because it decides how the student's loop variables and timers behave.
	languageLine = "//go:build go1.22\n"
)

func newWorkspace(l layout, guest fs.FS) (*workspace, error) {
	w := &workspace{layout: l, guest: guest, files: map[string][]byte{}, origins: map[string]string{},
		added: map[string]bool{}, testerUses: map[string]bool{}, replaced: map[string]*replacedPackage{}}
	w.manifest.Sites = []program.Site{{}}
	w.manifest.ImportPath = path.Join(w.module, w.inModule(w.raft))
	l.describeTester(&w.manifest)
	if err := w.addGuest(); err != nil {
		return nil, err
	}
	if err := w.addPackage(l.raft); err != nil {
		return nil, err
	}
	if err := w.addTester(); err != nil {
		return nil, err
	}
	for _, name := range []string{"labrpc", "labgob"} {
		if err := w.addToReplaced(name); err != nil {
			return nil, err
		}
	}
	w.addMain()
	w.addModule()
	return w, nil
}

func (w *workspace) guestPath(name string) string { return path.Join(w.module, guestFolder, name) }

// inModule returns the place of a student's folder in the workspace.
func (w *workspace) inModule(folder string) string {
	relative, _ := filepath.Rel(w.root, folder)
	return strings.ReplaceAll(filepath.ToSlash(relative), "..", "parent")
}

func (w *workspace) addGuest() error {
	return fs.WalkDir(w.guest, "guest", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || strings.HasSuffix(name, "_test.go") {
			return err
		}
		text, err := fs.ReadFile(w.guest, name)
		if strings.HasSuffix(name, ".go") {
			text = bytes.ReplaceAll(text, []byte(guestImports), []byte(w.guestPath("")))
			text = append([]byte(languageLine+"\n"), bytes.TrimPrefix(text, []byte("//go:build wasip1\n\n"))...)
		}
		w.files[guestFolder+strings.TrimPrefix(name, "guest")] = text
		return err
	})
}

func (w *workspace) addPackage(folder string) error {
	if w.added[folder] {
		return nil
	}
	w.added[folder] = true
	all, err := readPackage(folder)
	if err != nil {
		return err
	}
	own, harness := slices.DeleteFunc(slices.Clone(all), isHarness), []*source(nil)
	used := map[string]bool{}
	for _, s := range all {
		if isHarness(s) {
			harness = append(harness, s)
		} else {
			usedNames(s, s.tree, used)
		}
	}
	if harness, err = prune(harness, used); err != nil {
		return err
	}
	own = append(own, harness...)
	if folder == w.raft {
		w.makeHasOptions = slices.ContainsFunc(own, func(s *source) bool { return s.declaresVariadic("Make") })
	}
	if folder == w.raft && used["Persister"] { // Until 2024 the persister is part of the Raft package.
		w.hasOwnPersister = true
		if !slices.ContainsFunc(own, func(s *source) bool { return s.declares("Persister") }) {
			own = append(own, w.fallback("persister.go", folder, own[0].tree.Name.Name))
		}
	}
	return w.addSources(own)
}

// fallback returns a file of guest/tester as a part of another package.
func (w *workspace) fallback(name, folder, pkg string) *source {
	text, _ := fs.ReadFile(w.guest, "guest/tester/"+name)
	text = bytes.Replace(text, []byte("package tester\n"), []byte("package "+pkg+"\n"), 1)
	s, _ := parseSource(filepath.Join(folder, fallbackPrefix+name), text)
	return s
}

const fallbackPrefix = "orrery_"

func (s *source) isFallback() bool { return strings.HasPrefix(filepath.Base(s.path), fallbackPrefix) }

// addTester adds what the Raft uses of the course's tester1, which has held the persister since 2025.
func (w *workspace) addTester() error {
	if !w.hasOwnPersister {
		w.testerUses["MakePersister"] = true
	}
	folder := filepath.Join(w.root, testerFolder)
	sources, err := readPackage(folder)
	if err != nil {
		return err
	}
	sources = slices.DeleteFunc(sources, func(s *source) bool {
		// Since 2026, the annotations are in two files.
		return isTest(s.path) || s.declares("Annotate") || s.declares("AnnotateInfo")
	})
	sources = append(sources, w.fallback("annotations.go", folder, "tester"))
	if !slices.ContainsFunc(sources, func(s *source) bool { return s.declares("Persister") }) {
		sources = append(sources, w.fallback("persister.go", folder, "tester"))
	}
	if sources, err = prune(sources, w.testerUses); err != nil {
		return err
	}
	return w.addSources(sources)
}

// addToReplaced gives a guest package the declarations that the student has added to the course's package.
func (w *workspace) addToReplaced(name string) error {
	own := w.replaced[name]
	if own == nil || own.folder == "" {
		return nil
	}
	api, _ := parseSource(name, w.files[path.Join(guestFolder, name, name+".go")])
	sources, err := readPackage(own.folder)
	if err == nil {
		sources, err = prune(sources, own.uses, api)
	}
	if err != nil {
		return err
	}
	return w.addSources(sources)
}

var preVote = regexp.MustCompile(`(?i)pre[-_ ]?(vote|candidate|elect)`)

func (w *workspace) addSources(sources []*source) error {
	for _, s := range sources {
		name := path.Join(w.inModule(filepath.Dir(s.path)), filepath.Base(s.path))
		shown := name
		if filepath.Dir(s.path) == w.raft {
			shown = filepath.Base(s.path)
		}
		if pkg := s.tree.Name.Name; w.replaced[pkg] != nil && w.replaced[pkg].folder == filepath.Dir(s.path) {
			name = path.Join(guestFolder, pkg, "own_"+filepath.Base(s.path))
		}
		if isTest(name) { // `go build` would skip it.
			name += ".go"
		}
		text, _ := os.ReadFile(s.path) // A file of the harness is shown whole.
		if !s.isFallback() {
			w.manifest.Files = append(w.manifest.Files,
				program.File{Name: shown, InStack: path.Join(w.module, name), Text: string(text)})
		}
		if !slices.Contains(w.manifest.Packages, s.tree.Name.Name) {
			w.manifest.Packages = append(w.manifest.Packages, s.tree.Name.Name)
		}
		w.manifest.HasPreVote = w.manifest.HasPreVote || preVote.Match(s.text)
		w.addEmbedded(s, path.Dir(name))
		instrument(s, &w.manifest, w.guestPath("sim"))
		for _, spec := range s.tree.Imports {
			if err := w.redirect(s, spec); err != nil {
				return err
			}
		}
		w.files[name], w.origins[name] = s.edited(), s.path
	}
	return nil
}

// redirect points an import at a guest package or at the copy of a student's package, which it adds.
func (w *workspace) redirect(s *source, spec *ast.ImportSpec) error {
	from := importPath(spec)
	folder := w.localFolder(filepath.Dir(s.path), from)
	to := func(target, name string) error {
		if spec.Name != nil {
			name = ""
		}
		s.replace(spec.Path, name+" "+strconv.Quote(target))
		return nil
	}
	switch base := path.Base(from); {
	case from == "sync" && !s.declares("Persister"): // The bridge reads the persister, and must not be paused there.
		return to(w.guestPath("simsync"), "sync")
	case base == "go-deadlock":
		return to(w.guestPath("simsync"), "deadlock")
	case from == "encoding/gob":
		return to(w.guestPath("labgob"), "gob")
	case base == "labgob" || base == "labrpc":
		if w.replaced[base] == nil {
			w.replaced[base] = &replacedPackage{folder, map[string]bool{}}
		}
		selectedNames(s, importName(spec), w.replaced[base].uses)
		return to(w.guestPath(base), "")
	case base == testerFolder:
		selectedNames(s, importName(spec), w.testerUses)
		return to(path.Join(w.module, testerFolder), "")
	case base == "raftapi" && !hasGoFiles(folder):
		return to(w.guestPath(base), "")
	case folder == "":
		w.thirdParty = w.thirdParty || !isStandard(from)
		return nil
	case !hasGoFiles(folder):
		return fmt.Errorf("%s:%d: cannot import %q: %s has no Go files", s.path, s.line(spec.Pos()), from, folder)
	}
	if err := w.addPackage(folder); err != nil {
		return err
	}
	return to(path.Join(w.module, w.inModule(folder)), "")
}

func (w *workspace) addMain() {
	raft, persister := w.manifest.ImportPath, path.Join(w.module, testerFolder)
	if w.hasOwnPersister {
		persister = raft
	}
	makeRaft := "raft.Make"
	if w.makeHasOptions {
		makeRaft = "member.WithoutOptions(raft.Make)"
	}
	w.files[mainFolder+"/main.go"] = fmt.Appendf(nil, `%s
package main

import (
	member %q
	raft %q
	storage %q
)

func main() {
	member.ReadsDuringMake = %t
	member.Run(%s, storage.MakePersister)
}
`, languageLine, w.guestPath("member"), raft, persister, w.testerReadsDuringMake(), makeRaft)
}

var (
	goLine          = regexp.MustCompile(`(?m)^\s*go\s+[0-9]\S*`)
	godebugLines    = regexp.MustCompile(`(?m)^\s*godebug\s*(\([^)]*\)|.*)`)
	toolchainLine   = regexp.MustCompile(`(?m)^\s*toolchain\s.*`)
	relativeReplace = regexp.MustCompile(`=>\s*\.\.?/\S*`)
)

func (w *workspace) addModule() {
	text := w.goMod
	if text == "" { // Outside a module, Go compiles the language of 1.21.
		text = "module " + w.module + "\ngo 1.21\n"
	} else if w.thirdParty {
		text = toolchainLine.ReplaceAllString(text, "")
		text = relativeReplace.ReplaceAllStringFunc(text, func(found string) string {
			return "=> " + strconv.Quote(filepath.Join(w.root, strings.TrimSpace(found[2:])))
		})
		w.files["go.sum"], _ = os.ReadFile(filepath.Join(w.root, "go.sum"))
	} else { // The requirements are the tester's, and without them the build needs no network.
		text = strings.Join(append([]string{"module " + w.module, goLine.FindString(text)},
			godebugLines.FindAllString(text, -1)...), "\n") + "\n"
	}
	if !goLine.MatchString(text) { // This is what a missing line means, but `go build` would add its own version.
		text += "\ngo 1.16\n"
	}
	w.files["go.mod"] = []byte(text)
}
