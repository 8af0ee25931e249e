package main

import (
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"orrery/goraft/builder"
)

// stub is a Raft that saves and applies whatever it is given. Each edition fills in the words in capitals.
const stub = `package raft

import (
	IMPORTS
)

type ApplyMsg struct {
	CommandValid bool
	Command      interface{}
	CommandIndex int
	FIELDS
}

type Raft struct {
	persister *Persister
	applyCh   chan ApplyMsg
}

func Make(_ []*labrpc.ClientEnd, _ int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	return &Raft{persister, applyCh}
}

func (rf *Raft) GetState() (int, bool)  { return len(rf.persister.ReadRaftState()), false }
func (rf *Raft) Snapshot(int, []byte) { println("Snapshot") }

func (rf *Raft) Start(command interface{}) (int, int, bool) {
	rf.applyCh <- ApplyMsg{CommandValid: true, Command: command, CommandIndex: 1}
	START
	return 1, 1, true
}
`

const (
	snapshotFields = "SnapshotValid bool; Snapshot []byte; SnapshotTerm, SnapshotIndex int"
	condInstall    = `package raft
func (rf *Raft) CondInstallSnapshot(int, int, []byte) bool { println("CondInstallSnapshot"); return true }`
	install = `rf.applyCh <- ApplyMsg{SnapshotValid: true, SnapshotIndex: 1, Snapshot: []byte("1\n[null,\"c1.1 put k\"]\n")}`

	wrapSnapshot = `var record bytes.Buffer
	labgob.NewEncoder(&record).Encode(labrpc.Record{Data: []byte("1\n[null,\"c1.1 put k\"]\n")})
	rf.persister.SaveStateAndSnapshot(helper(), record.Bytes());`

	// The harness does not compile without the course's network, but students add helpers to it.
	harness = `package raft
import "testing"
import "LABRPC"
type config struct { t *testing.T; net *labrpc.Network }
func (cfg *config) connect() { cfg.net.MakeEnd() }
func (cfg *config) size() int { return 3 }
func helper() []byte { return []byte("abc") }
`
	changedPersister = `package raft
import "sync"
type Persister struct { mu sync.Mutex; state, snapshot []byte }
func MakePersister() *Persister { return &Persister{} }
func (p *Persister) ReadRaftState() []byte { p.mu.Lock(); defer p.mu.Unlock(); return p.state }
func (p *Persister) ReadSnapshot() []byte { return p.snapshot }
func (p *Persister) SetUnlocked(state []byte) { p.state = state }
func (p *Persister) Save(state, snapshot []byte) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.SetUnlocked(state); snapshot != nil { p.snapshot = snapshot }
}`
)

func stubWith(imports, fields, start string) string {
	return strings.NewReplacer("IMPORTS", imports, "FIELDS", fields, "START", start).Replace(stub)
}

func writeLab(t *testing.T, files map[string]string) string {
	lab := filepath.Join(t.TempDir(), "my [lab]")
	for name, text := range files {
		name = filepath.Join(lab, name)
		os.MkdirAll(filepath.Dir(name), 0o755)
		if err := os.WriteFile(name, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return lab
}

func readLab(lab string) map[string]string {
	files := map[string]string{}
	fs.WalkDir(os.DirFS(lab), ".", func(name string, entry fs.DirEntry, _ error) error {
		if text, err := os.ReadFile(filepath.Join(lab, name)); err == nil {
			files[name] = string(text)
		}
		return nil
	})
	return files
}

// loggerLab uses a module that declares one function in two files with these build constraints, as logrus does.
func loggerLab(first, second string) map[string]string {
	const check = "\n\npackage logger\nfunc checkIfTerminal() int { return 3 }\n"
	return map[string]string{
		"go.mod": "module lab\ngo 1.21\nrequire example.com/logger v0.0.0\nreplace example.com/logger => ./third\n",
		"raft/raft.go": stubWith(`"lab/labrpc"; "example.com/logger"`, "",
			"rf.persister.SaveRaftState(make([]byte, logger.N))"),
		"third/go.mod":    "module example.com/logger\n",
		"third/logger.go": "package logger\nvar N = checkIfTerminal()\n",
		"third/first.go":  "//go:build " + first + check,
		"third/second.go": "//go:build " + second + check,
	}
}

var editions = map[string]struct {
	files map[string]string
	calls string // that the tester makes
}{
	"2020 with relative imports and no snapshots": {map[string]string{
		"src/raft/raft.go":      stubWith(`"../labrpc"; "../util"`, "", "rf.persister.SaveRaftState(util.Three()[:three])"),
		"src/raft/raft_test.go": "package raft\nimport \"testing\"\nconst three = 3\nfunc TestX(*testing.T) { config() }",
		"src/util/util.go":      "package util\nfunc Three() []byte { return make([]byte, 3) }",
	}, ""},
	"2020, whose tester reads applyCh while Make runs": {map[string]string{
		"raft/raft.go": strings.Replace(stubWith(`"../labrpc"`, "", "rf.persister.SaveRaftState(make([]byte, 3))"),
			"return &Raft", "applyCh <- ApplyMsg{}; return &Raft", 1),
		"raft/config.go": strings.Replace(harness, "LABRPC", "../labrpc", 1) +
			"func start1() { go func() { for range applyCh {} }(); Make(ends, 0, nil, applyCh) }",
	}, ""},
	"an older ApplyMsg and persister, with the student's own form of snapshots": {map[string]string{
		"raft/raft.go": strings.NewReplacer("CommandValid bool", "", "CommandValid: true, ", "", "CommandIndex", "Index").
			Replace(stubWith(`"../labrpc"`, "SnapshotValid bool; SnapshotIndex int; State []byte",
				"rf.persister.SaveRaftState(make([]byte, 3))")),
		"raft/persister.go": `package raft
type Persister struct { state, snapshot []byte }
func MakePersister() *Persister { return &Persister{} }
func (p *Persister) ReadRaftState() []byte { return p.state }
func (p *Persister) ReadSnapshot() []byte { return p.snapshot }
func (p *Persister) SaveRaftState(state []byte) { p.state = state }
func (p *Persister) SaveSnapshot(snapshot []byte) { p.snapshot = snapshot }`,
	}, ""},
	"2021 with a helper in the harness, and a type and an argument added to labrpc": {map[string]string{
		"src/go.mod":           "module 6.824\ngo 1.15\n",
		"src/raft/raft.go":     stubWith(`"6.824/labrpc"; "6.824/labgob"; "bytes"`, snapshotFields, wrapSnapshot+install),
		"src/labrpc/labrpc.go": "package labrpc\ntype ClientEnd struct{}\ntype Record struct{ Data []byte; F func(ClientEnd) }",
		"src/raft/cond.go":     condInstall,
		"src/raft/call.go": `package raft; import "6.824/labrpc"
func call(peer *labrpc.ClientEnd) bool { return peer.Call("Raft.Ping", 1, new(int), "a label") }`,
		"src/raft/config.go": strings.Replace(harness, "LABRPC", "6.824/labrpc", 1),
	}, "Snapshot\nCondInstallSnapshot\n"},
	"2022 with a named type of commands, and a function that takes the tester's config": {map[string]string{
		"go.mod": "module 6.824\ngo 1.15\n",
		"raft/raft.go": strings.Replace(stubWith(`"6.824/labrpc"`, "", "rf.persister.SaveRaftState(make([]byte, size(nil)))"),
			"Start(command interface{})", "Start(command Command)", 1),
		"raft/util.go":   "package raft\ntype Command interface{}\nfunc size(cfg *config) int { return cfg.size() }",
		"raft/config.go": strings.Replace(harness, "LABRPC", "6.824/labrpc", 1),
		"labrpc/labrpc.go": `package labrpc
type ClientEnd struct{ name string }
type Network struct{ ends []*ClientEnd }
func (n *Network) MakeEnd() *ClientEnd { return &ClientEnd{name: "end"} }`,
	}, ""},
	"2026 with its annotator, and an embedded file": {map[string]string{
		"go.mod": "module 6.5840\ngo 1.22\n",
		"raft1/raft.go": strings.ReplaceAll(stubWith(`"6.5840/labrpc"; "6.5840/tester1"; _ "embed"`, "",
			`tester.PostAnnotatorInfoInterval(tester.GetAnnotatorTimestamp(), "a", "b"); tester.AnnotateInfo("c", "d")
			rf.persister.Save(three, nil)`), "*Persister", "*tester.Persister") + "//go:embed data/*\nvar three []byte\n",
		"raft1/data/three":      "abc",
		"tester1/annotator.go":  "package tester\nfunc Annotate() {}\nfunc GetAnnotatorTimestamp() int64 { return rpcc() }",
		"tester1/annotation.go": "package tester\nfunc AnnotateInfo(_, _ string) { porcupine() }",
	}, "info: a b\ninfo: c d\n"},
	"a logger that only builds without the tag appengine": {loggerLab("appengine", "wasip1"), ""},
	"a logger that only builds with it":                   {loggerLab("appengine", "linux"), ""},
	"2023 with a changed persister, a leftover method, options for Make and another module": {map[string]string{
		"go.mod": "module 6.5840\ngo 1.15\nrequire example.com/three v0.0.0\nreplace example.com/three => ./third\n",
		"raft/raft.go": strings.Replace(stubWith(`"6.5840/labrpc"; "example.com/three"`, snapshotFields,
			"rf.persister.Save(make([]byte, three.N), nil);"+install), "ApplyMsg) *Raft", "ApplyMsg, _ ...int) *Raft", 1),
		"raft/cond.go":      condInstall,
		"raft/config.go":    strings.Replace(harness, "LABRPC", "6.5840/labrpc", 1) + "func ingestSnap() {}",
		"raft/persister.go": changedPersister,
		"third/go.mod":      "module example.com/three\n",
		"third/three.go":    "package three\nconst N = 3\n",
	}, "Snapshot\n"},
}

func TestEachEditionRunsWithItsOwnTesterAndIsNotWrittenTo(t *testing.T) {
	if os.Getenv("ORRERY_LONG") == "" {
		t.Skip("it needs ORRERY_LONG=1")
	}
	for name, edition := range editions {
		t.Run(name, func(t *testing.T) {
			lab := writeLab(t, edition.files)
			built, err := builder.Build(lab, t.TempDir(), guest)
			if err != nil {
				t.Fatal(err)
			} else if !maps.Equal(readLab(lab), edition.files) {
				t.Error("the lab has changed")
			}
			m := runProgram(t, built.Program)
			m.reset(nil)
			m.put("k")
			if m.log.String() != edition.calls || len(m.all("answer")) != 1 || m.failure() != "" {
				t.Errorf("the tester called %q, with the effects %v", &m.log, m.effects)
			}
			m.start(nil)
			expectJSON(t, []any{m.latest("show", "term"), m.failure()}, `[3,""]`)
		})
	}
}

func TestABuildIsCachedWhicheverFolderOfTheLabIsNamed(t *testing.T) {
	first, _ := builtFixture()
	for _, folder := range []string{"testdata", "testdata/lab", "testdata/lab/src", fixture} {
		if again, err := builder.Build(folder, cacheFolder, guest); !again.Cached || again.Program != first.Program {
			t.Errorf("%s: %v, %v", folder, again, err)
		}
	}
}

func TestAFolderThatCannotBeBuiltSaysWhereAndWhy(t *testing.T) {
	raft := func(start string) string { return stubWith(`"../labrpc"`, "", start) }
	for expected, files := range map[string]map[string]string{
		"raft/raft.go:28: undefined: missing":     {"raft/raft.go": raft("missing()")},
		"raft/raft.go:28:7: expected operand":     {"raft/raft.go": raft("_ = (;")},
		`raft.go:4: cannot import "../gone"`:      {"raft/raft.go": stubWith(`"../labrpc"; "../gone"`, "", "")},
		"must keep the course's signatures":       {"raft/raft.go": strings.Replace(raft(""), "_ int", "_, _ int", 1)},
		"found no Raft in":                        {"raft/notes.go": "package raft"},
		"has several Rafts; name one of them:\n ": {"a/raft/raft.go": raft(""), "b/raft/raft.go": raft("")},
	} {
		_, err := builder.Build(writeLab(t, files), t.TempDir(), guest)
		if err == nil || !strings.Contains(err.Error(), expected) || strings.Contains(err.Error(), "orrery_") {
			t.Errorf("expected %q, got %v", expected, err)
		}
	}
}
