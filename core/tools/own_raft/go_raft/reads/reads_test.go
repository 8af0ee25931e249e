package reads

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func newSource(t *testing.T) Source {
	home := t.TempDir()
	s := Source{Package: home + "/lab/raft", Root: home + "/lab", Copies: home + "/copies"}
	os.MkdirAll(s.Package, 0o755)
	for _, name := range []string{"private", "lab/shared", "lab/raft/own", "lab/raft/large"} {
		os.WriteFile(filepath.Join(home, name), []byte("text of "+name), 0o644)
	}
	os.Truncate(s.Package+"/large", maxSize+1)
	os.Symlink(home+"/private", s.Package+"/link")
	return s
}

func TestOnlyASwitchIsWrittenOutInItsRecord(t *testing.T) {
	s := newSource(t)
	t.Setenv("VERBOSE", "1")
	t.Setenv("DATABASE", "user:hunter2@host")
	t.Setenv("API_TOKEN", "123")
	for name, expected := range map[string]string{
		"$VERBOSE": "1", "$DATABASE": copyPrefix, "$API_TOKEN": Secret, "$ORRERY_NOT_SET": Missing,
		"./own": copyPrefix, "../shared": copyPrefix, "./none": Missing, "..": Folder, "./large": TooLarge,
		"../../private": Outside, "./link": Outside, "../../": Outside,
	} {
		value := s.Read(name)
		if !strings.HasPrefix(value.Record, expected) || !value.Exists() && value.Data != nil {
			t.Errorf("%s: expected %q, got %q", name, expected, value)
		}
	}
}

func TestAKeptValueOutlivesItsFile(t *testing.T) {
	s := newSource(t)
	record := s.Read("./own").Record
	if _, ok := s.Recall(record); ok {
		t.Error("a value was recalled before it was kept")
	}
	s.Keep("./own")
	os.Remove(s.Package + "/own")
	if value, ok := s.Recall(record); !ok || string(value.Data) != "text of lab/raft/own" {
		t.Error(value, ok)
	}
	if value, ok := s.Recall("copy ../private"); ok || value.Data != nil {
		t.Error("a record named a file outside the copies")
	}
}
