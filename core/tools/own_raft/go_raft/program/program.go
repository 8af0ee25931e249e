// Package program describes a built program: the folder that the builder writes and the host reads.
package program

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"

	"github.com/tetratelabs/wazero"
)

const (
	WasmFile     = "raft.wasm"
	ManifestFile = "manifest.json"
	machineCode  = "machine-code"
)

type Manifest struct {
	Files      []File
	Sites      []Site   // Site 0 stands for code that is not the student's.
	Packages   []string // the names of the student's packages
	ImportPath string   // of the Raft package

	// HasPreVote is set if the code mentions PreVote, whose RPCs can look exactly like those of a vote.
	HasPreVote bool

	// IgnoresOldApplies is set for the tester of 2021, which skips an entry that it has already applied.
	IgnoresOldApplies bool

	// CallsCondInstallSnapshot is set for the testers of 2021 and 2022. A later Raft may have kept the method, unused.
	CallsCondInstallSnapshot bool
}

type File struct {
	Name    string // as shown to the user, such as "raft.go"
	InStack string // as in a stack trace, such as "6.5840/raft1/raft.go"
	Text    string
}

// A Site is a statement of the student's code.
type Site struct {
	File     int
	Line     int
	Function string
	Wait     string   `json:",omitempty"` // what a goroutine that is blocked here does, such as "sleeps"
	Lock     string   `json:",omitempty"` // the expression that it locks or unlocks, such as "rf.mu"
	Sends    string   `json:",omitempty"` // the channel on which it sends more than a signal
	Calls    []string `json:",omitempty"` // the names of the functions and methods that it calls
	Closed   bool     `json:",omitempty"` // a loop that calls nothing and uses no channel, so it cannot be waiting
}

func ReadManifest(folder string) (*Manifest, error) {
	data, err := os.ReadFile(filepath.Join(folder, ManifestFile))
	if err != nil {
		return nil, err
	}
	manifest := new(Manifest)
	return manifest, json.Unmarshal(data, manifest)
}

// Compile translates the program to machine code, and keeps that in the folder. The builder calls it first, because
// the host runs in a sandbox and cannot write.
func Compile(ctx context.Context, folder string) (wazero.Runtime, wazero.CompiledModule, error) {
	code, err := os.ReadFile(filepath.Join(folder, WasmFile))
	if err != nil {
		return nil, nil, err
	}
	cache, err := wazero.NewCompilationCacheWithDir(filepath.Join(folder, machineCode))
	if err != nil {
		return nil, nil, err
	}
	config := wazero.NewRuntimeConfig().WithCompilationCache(cache).WithDebugInfoEnabled(false)
	engine := wazero.NewRuntimeWithConfig(ctx, config)
	module, err := engine.CompileModule(ctx, code)
	return engine, module, err
}
