// Package builder compiles a student's Raft to WebAssembly. It only reads the student's folder, and runs none of its
// code.
package builder

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"go/scanner"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"

	"orrery/goraft/program"
)

type Result struct {
	Program string `json:"program"` // the folder to pass to the host
	Package string `json:"package"` // the student's Raft package
	Root    string `json:"root"`    // the folder whose files it may read
	Cached  bool   `json:"cached"`
}

// Build compiles the Raft in dir into a folder below cache, unless that holds a build of the same sources.
func Build(dir, cache string, guest fs.FS) (Result, error) {
	l, err := findLayout(dir)
	if err != nil {
		return Result{}, err
	}
	w, err := newWorkspace(l, guest)
	if list := (scanner.ErrorList{}); errors.As(err, &list) {
		var text strings.Builder
		scanner.PrintError(&text, list)
		return Result{}, compileError(l, text.String())
	} else if err != nil {
		return Result{}, err
	}
	if cache, err = filepath.Abs(cache); err != nil {
		return Result{}, err
	}
	manifest, _ := json.Marshal(w.manifest)
	result := Result{Program: filepath.Join(cache, w.hash(manifest)), Package: l.raft, Root: l.root}
	if l.goMod == "" && filepath.Base(l.root) != "src" { // The parent of a lone package may be any folder.
		result.Root = l.raft
	}
	if result.Cached = isBuilt(result.Program); result.Cached {
		return result, nil
	}
	return result, w.build(result.Program, manifest)
}

func isBuilt(folder string) bool {
	_, err := os.Stat(filepath.Join(folder, program.ManifestFile))
	return err == nil
}

// hash covers all that decides the program's behavior. The toolchain is taken to be the one that built this host.
func (w *workspace) hash(manifest []byte) string {
	sum := sha256.New()
	fmt.Fprintln(sum, runtime.Version(), runtime.GOARCH)
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, module := range info.Deps {
			fmt.Fprintln(sum, module.Path, module.Version)
		}
	}
	sum.Write(manifest)
	files, _ := json.Marshal(w.files) // in the order of their names
	sum.Write(files)
	return fmt.Sprintf("%x", sum.Sum(nil)[:10])
}

// build works in a temporary folder and renames it, so that no other process sees half a program.
func (w *workspace) build(target string, manifest []byte) error {
	if err := os.MkdirAll(filepath.Dir(target), 0o755); err != nil {
		return err
	}
	temporary, err := os.MkdirTemp(filepath.Dir(target), "building-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(temporary)
	module, out := filepath.Join(temporary, "module"), filepath.Join(temporary, "program")
	if err := w.write(module); err != nil {
		return err
	}
	if err := w.compile(module, filepath.Join(out, program.WasmFile)); err != nil {
		return err
	}
	if err := mergeData(filepath.Join(out, program.WasmFile)); err != nil {
		return err
	}
	defer debug.SetGCPercent(debug.SetGCPercent(400))
	engine, _, err := program.Compile(context.Background(), out)
	if err != nil {
		return err
	}
	engine.Close(context.Background())
	if err := os.WriteFile(filepath.Join(out, program.ManifestFile), manifest, 0o644); err != nil {
		return err
	}
	if err := os.Rename(out, target); err != nil && !isBuilt(target) {
		return err
	}
	return nil
}

func (w *workspace) write(module string) error {
	for name, text := range w.files {
		name = filepath.Join(module, filepath.FromSlash(name))
		if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
			return err
		}
		if err := os.WriteFile(name, text, 0o644); err != nil {
			return err
		}
	}
	return nil
}

func (w *workspace) compile(module, wasm string) error {
	tool := os.Getenv("ORRERY_GO")
	if tool == "" {
		tool = "go"
	}
	build := func(tags string) ([]byte, error) {
		command := exec.Command(tool, "build", "-mod=mod", "-trimpath", "-buildvcs=false", "-tags="+tags,
			"-ldflags=-s -w -buildid=", "-o", wasm, "./"+mainFolder)
		command.Dir = module
		command.Env = append(command.Environ(), "GOOS=wasip1", "GOARCH=wasm", "GOWASM=", "CGO_ENABLED=0",
			"GO111MODULE=on", "GOWORK=off", "GOFLAGS=-tags=", "GOEXPERIMENT=")
		return command.CombinedOutput()
	}
	// The tag keeps older versions of loggers such as logrus from looking for a terminal, which they cannot do in
	// WebAssembly. Newer versions know that, and may not compile with the tag.
	output, err := build("appengine")
	if err != nil && bytes.Contains(output, []byte("checkIfTerminal redeclared")) {
		output, err = build("")
	}
	if exit := (*exec.ExitError)(nil); errors.As(err, &exit) {
		return compileError(w.layout, w.translate(string(output)))
	} else if err != nil {
		return fmt.Errorf("cannot run Go: %w; install Go 1.27 or later, or set ORRERY_GO to its go command", err)
	}
	return nil
}

func compileError(l layout, messages string) error {
	return fmt.Errorf("%s does not compile:\n%s", l.raft, strings.TrimSpace(messages))
}

var position = regexp.MustCompile(`(?m)(?:\./)?([^\s:]+\.go):(\d+)(:\d+)?`)

// translate makes the compiler's messages name the student's files. It drops columns, which the insertions shift.
func (w *workspace) translate(output string) string {
	lines := slices.DeleteFunc(strings.Split(output, "\n"), func(line string) bool {
		return strings.HasPrefix(line, "# ") || strings.HasPrefix(line, "go: downloading")
	})
	output = position.ReplaceAllStringFunc(strings.Join(lines, "\n"), func(found string) string {
		parts := position.FindStringSubmatch(found)
		if origin, ok := w.origins[filepath.ToSlash(parts[1])]; ok {
			return origin + ":" + parts[2]
		} else if filepath.ToSlash(parts[1]) == mainFolder+"/main.go" {
			return "Make, Start, GetState and the persister must keep the course's signatures"
		}
		return found
	})
	return strings.NewReplacer(w.guestPath("simsync"), "sync", "simsync.", "sync.", guestFolder+"/", "").Replace(output)
}
