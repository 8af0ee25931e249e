package builder

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
)

var (
	embedLine    = regexp.MustCompile(`(?m)^\s*//go:embed\s(.*)`)
	embedPattern = regexp.MustCompile("\"[^\"]*\"|`[^`]*`|\\S+")
)

// addEmbedded copies the files that a source embeds to its folder in the workspace. The compiler reports missing ones.
func (w *workspace) addEmbedded(s *source, target string) {
	folder := os.DirFS(filepath.Dir(s.path))
	add := func(name string, entry fs.DirEntry, err error) error {
		// A Go file would be compiled, in place of its instrumented copy.
		if err == nil && entry.Type().IsRegular() && path.Ext(name) != ".go" {
			w.files[path.Join(target, name)], err = fs.ReadFile(folder, name)
		}
		return err
	}
	for _, line := range embedLine.FindAllStringSubmatch(string(s.text), -1) {
		for _, pattern := range embedPattern.FindAllString(line[1], -1) {
			names, _ := fs.Glob(folder, strings.TrimPrefix(strings.Trim(pattern, "\"`"), "all:"))
			for _, name := range names {
				fs.WalkDir(folder, name, add)
			}
		}
	}
}
