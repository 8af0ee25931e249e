// Package reads gives a Raft the environment variables and files that it would see under `go test`, and records them.
//
// A saved run may be shared, so it holds only a short record of each read. The content is kept in a private folder on
// the user's machine, where a replay finds it after the original has changed.
package reads

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// A Source reads by name: "$NAME" is a variable, "./PATH" a file or folder, and "./PATH/" the list of a folder.
type Source struct {
	Package string // the Raft's folder, to which paths are relative
	Root    string // nothing outside this folder is read
	Copies  string // the private folder
}

// A Value is the result of a read.
type Value struct {
	Record string // one of the constants, a switch such as "1", or "copy FINGERPRINT"
	Data   []byte
}

const (
	Missing  = "missing"
	Folder   = "folder"
	Secret   = "withheld: it may be a secret"
	Outside  = "withheld: it is outside your lab"
	TooLarge = "withheld: it is larger than 4 MB"

	maxSize    = 4 << 20
	copyPrefix = "copy "
)

var (
	secretName = regexp.MustCompile(`(?i)secret|passw|passphrase|credential|token|apikey|(^|_)(key|pass|auth)($|_)`)
	switchText = regexp.MustCompile(`(?i)^([0-9]{0,3}|true|false|on|off|yes|no|trace|debug|info|warn|error)$`)
	copyRecord = regexp.MustCompile(`^` + copyPrefix + `[0-9a-f]{16}$`)
)

func (v Value) Exists() bool { return v.Record != Missing && !strings.HasPrefix(v.Record, "withheld") }

func copyOf(data []byte) Value {
	sum := sha256.Sum256(data)
	return Value{fmt.Sprintf("%s%x", copyPrefix, sum[:8]), data}
}

// Read returns the value as it is now.
func (s Source) Read(name string) Value {
	variable, isVariable := strings.CutPrefix(name, "$")
	if !isVariable {
		return s.readPath(name)
	}
	switch text, isSet := os.LookupEnv(variable); {
	case !isSet:
		return Value{Record: Missing}
	case secretName.MatchString(variable): // The Raft could print it, and its output is part of the run.
		return Value{Record: Secret}
	case switchText.MatchString(text):
		return Value{text, []byte(text)}
	default:
		return copyOf([]byte(text))
	}
}

func (s Source) readPath(name string) Value {
	path, err := filepath.EvalSymlinks(filepath.Join(s.Package, name))
	if err != nil {
		return Value{Record: Missing}
	}
	root, _ := filepath.EvalSymlinks(s.Root)
	if relative, _ := filepath.Rel(root, path); !filepath.IsLocal(relative) {
		return Value{Record: Outside}
	}
	switch info, err := os.Stat(path); {
	case err != nil:
	case info.IsDir() && strings.HasSuffix(name, "/"):
		return copyOf(listOf(path))
	case info.IsDir():
		return Value{Record: Folder}
	case info.Size() > maxSize:
		return Value{Record: TooLarge}
	case info.Mode().IsRegular(): // Reading a pipe would block.
		if data, err := os.ReadFile(path); err == nil {
			return copyOf(data)
		}
	}
	return Value{Record: Missing}
}

// listOf ends each name with a zero byte, and a folder's with a slash before that.
func listOf(folder string) (list []byte) {
	entries, _ := os.ReadDir(folder)
	for _, entry := range entries {
		if list = append(list, entry.Name()...); entry.IsDir() {
			list = append(list, '/')
		}
		list = append(list, 0)
	}
	return list
}

// Recall returns the value that a record stands for, or false if this machine has no copy of it.
func (s Source) Recall(record string) (Value, bool) {
	switch {
	case switchText.MatchString(record):
		return Value{record, []byte(record)}, true
	case copyRecord.MatchString(record):
		data, _ := os.ReadFile(s.pathOf(record))
		value := copyOf(data)
		return value, value.Record == record
	}
	value := Value{Record: record}
	return value, record == Folder || !value.Exists()
}

func (s Source) pathOf(record string) string {
	return filepath.Join(s.Copies, strings.TrimPrefix(record, copyPrefix))
}

// Keep copies a value to the private folder. The host cannot, because it runs in a sandbox.
func (s Source) Keep(name string) error {
	value := s.Read(name)
	if !copyRecord.MatchString(value.Record) {
		return nil
	}
	if err := os.MkdirAll(s.Copies, 0o700); err != nil {
		return err
	}
	return os.WriteFile(s.pathOf(value.Record), value.Data, 0o600)
}
