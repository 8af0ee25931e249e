package builder

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"orrery/goraft/program"
)

// A layout says where the parts of a student's lab are.
type layout struct {
	raft   string // the folder of the Raft package
	root   string // the folder that the module's import paths are relative to
	module string
	goMod  string // the text of go.mod, or "" as in 2020
}

// defaultModule names a lab that has no go.mod.
const defaultModule = "lab"

var moduleLine = regexp.MustCompile(`(?m)^\s*module\s+"?([^\s"]+)`)

// findLayout accepts the lab's root, its src folder or the Raft package.
func findLayout(dir string) (layout, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return layout{}, err
	}
	if info, err := os.Stat(dir); err != nil || !info.IsDir() {
		return layout{}, fmt.Errorf("%s is not a folder; expected your lab's folder, its src, or src/raft1", dir)
	}
	raft, err := findRaft(dir)
	if err != nil {
		return layout{}, err
	}
	for root := raft; root != filepath.Dir(root); root = filepath.Dir(root) {
		text, err := os.ReadFile(filepath.Join(root, "go.mod"))
		if name := moduleLine.FindSubmatch(text); err == nil && name != nil {
			return layout{raft: raft, root: root, module: string(name[1]), goMod: string(text)}, nil
		}
	}
	return layout{raft: raft, root: filepath.Dir(raft), module: defaultModule}, nil
}

func findRaft(dir string) (string, error) {
	// A lab that was updated to 2025 can have both packages. Its tests use raft1.
	for _, name := range []string{".", "raft1", "raft", "src/raft1", "src/raft"} {
		if folder := filepath.Join(dir, name); declaresMake(folder) {
			return folder, nil
		}
	}
	var found []string
	for _, pattern := range []string{"*/raft*", "*/*/raft*"} {
		names, _ := globIn(dir, pattern)
		found = append(found, slices.DeleteFunc(names, func(name string) bool { return !declaresMake(name) })...)
	}
	switch len(found) {
	case 0:
		return "", fmt.Errorf("found no Raft in %s; expected a Go package with "+
			"func Make(peers, me, persister, applyCh) in that folder, or in raft1, raft, src/raft1 or src/raft", dir)
	case 1:
		return found[0], nil
	}
	return "", fmt.Errorf("%s has several Rafts; name one of them:\n  %s", dir, strings.Join(found, "\n  "))
}

// globIn matches a pattern below a folder whose own name may contain wildcards.
func globIn(dir, pattern string) ([]string, error) {
	names, err := fs.Glob(os.DirFS(dir), pattern)
	for i, name := range names {
		names[i] = filepath.Join(dir, name)
	}
	return names, err
}

var makeFunction = regexp.MustCompile(`(?m)^func\s+Make\s*\(`)

// declaresMake does not parse, so that a Raft with a syntax error is still found.
func declaresMake(folder string) bool {
	return anyFile(folder, func(text []byte) bool { return makeFunction.Match(text) })
}

func anyFile(folder string, matches func(text []byte) bool) bool {
	names, _ := globIn(folder, "*.go")
	return slices.ContainsFunc(names, func(name string) bool {
		text, _ := os.ReadFile(name)
		return matches(text)
	})
}

// describeTester tells the editions of the course's tester apart. Those of 2021 and 2022 call CondInstallSnapshot, and
// all since 2022 have ingestSnap. Without a tester, the Raft's own methods decide.
func (l layout) describeTester(manifest *program.Manifest) {
	mentions := func(word string) bool {
		return anyFile(l.raft, func(text []byte) bool { return bytes.Contains(text, []byte(word)) })
	}
	isStrict := mentions("ingestSnap(")
	manifest.IgnoresOldApplies = !isStrict && mentions("CondInstallSnapshot(")
	manifest.CallsCondInstallSnapshot = !isStrict || mentions(".CondInstallSnapshot(m.")
}

// testerReadsDuringMake recognizes the tester of 2020, which reads applyCh in a function literal before it calls Make.
func (l layout) testerReadsDuringMake() bool {
	return anyFile(l.raft, func(text []byte) bool {
		before, _, callsMake := bytes.Cut(text, []byte("Make(ends"))
		return callsMake && bytes.Contains(before, []byte("range applyCh")) && !bytes.Contains(text, []byte("applier("))
	})
}

// localFolder returns the folder of the student's package with this import path, or "" if it is not the student's.
func (l layout) localFolder(importer, path string) string {
	if strings.HasPrefix(path, ".") {
		return filepath.Join(importer, path)
	}
	if rest, ok := strings.CutPrefix(path, l.module+"/"); ok {
		return filepath.Join(l.root, rest)
	}
	// Without its go.mod, the module's name is unknown. Try each tail of the path, such as "src/util" and "util".
	for rest, more := path, l.goMod == ""; more; _, rest, more = strings.Cut(rest, "/") {
		if !isStandard(path) && hasGoFiles(filepath.Join(l.root, rest)) {
			return filepath.Join(l.root, rest)
		}
	}
	return ""
}

func hasGoFiles(folder string) bool {
	names, _ := globIn(folder, "*.go")
	return folder != "" && len(names) > 0
}

var standardLibrary = strings.Fields(`archive bufio bytes cmp compress container context crypto database debug embed
	encoding errors expvar flag fmt go hash html image index io iter log maps math mime net os path plugin reflect
	regexp runtime slices sort strconv strings structs sync syscall testing text time unicode unique unsafe weak`)

func isStandard(path string) bool {
	first, _, _ := strings.Cut(path, "/")
	return slices.Contains(standardLibrary, first)
}
