package host

import (
	"bytes"
	"path"
	"path/filepath"
	"strings"

	"orrery/goraft/guest/wire"
	"orrery/goraft/reads"
)

// This file implements WASI's file system. The guest can read its lab, and whatever it writes goes to the server log.

const (
	errBadFile  = 8
	errInvalid  = 28
	errIsFolder = 31
	errNoEntry  = 44
	errNotThere = 52

	rootFolder = wire.InputFile + 1
	logFile    = wire.InputFile + 2

	folderType, regularType = 3, 4
)

type openFile struct {
	reads.Value
	path   string // absolute
	reader *bytes.Reader
}

func (l *life) fileSystemCall(name string, stack []uint64) int {
	number := uint32(stack[0])
	if file := l.files[number]; file != nil && strings.HasPrefix(name, "fd_") {
		return l.openFileCall(name, file, stack)
	}
	switch name {
	case "fd_fdstat_get":
		status := l.memory.bytes(uint32(stack[1]), 24)
		if clear(status); number == wire.InputFile {
			status[2] = 4 // non-blocking, so that Go polls it
		}
	case "fd_prestat_get":
		if number == wire.InputFile {
			littleEndian.PutUint64(l.memory.bytes(uint32(stack[1]), 8), 1) // not a folder
		} else if number == rootFolder {
			littleEndian.PutUint64(l.memory.bytes(uint32(stack[1]), 8), 1<<32) // a folder whose name has one byte
		} else {
			return errBadFile
		}
	case "fd_prestat_dir_name":
		copy(l.memory.bytes(uint32(stack[1]), 1), "/")
	case "path_open":
		return l.openPath(stack)
	case "fd_read":
		l.memory.put32(stack[3], 0)
	case "path_filestat_get":
		return l.putStatus(l.read(l.nameOfPath(l.pathIn(stack))), stack[4])
	case "fd_close", "fd_sync", "fd_seek", "fd_fdstat_set_flags", "fd_filestat_get", "fd_filestat_set_size",
		"path_create_directory", "path_unlink_file", "path_remove_directory":
	default:
		return errNotThere
	}
	return 0
}

func (l *life) pathIn(stack []uint64) string {
	folder := "/"
	if file := l.files[uint32(stack[0])]; file != nil {
		folder = file.path
	}
	return path.Join(folder, string(l.memory.bytes(uint32(stack[2]), uint32(stack[3]))))
}

// nameOfPath returns a name for package reads.
func (l *life) nameOfPath(absolute string) string {
	name, _ := filepath.Rel(l.settings.Source.Package, absolute)
	// To runtime.Caller, the folder of a source file is its import path.
	if rest, ok := strings.CutPrefix(name, l.manifest.ImportPath+"/"); ok {
		name = rest
	}
	if name == "." || !filepath.IsLocal(name) {
		return name
	}
	return "./" + name
}

func (l *life) openPath(stack []uint64) int {
	const readRight, writeRight, creates, truncates, appends = 1 << 1, 1 << 6, 1, 8, 1
	mayWrite := stack[5]&writeRight != 0
	file := &openFile{Value: reads.Value{Record: reads.Missing}, path: l.pathIn(stack)}
	if !mayWrite || stack[5]&readRight != 0 && stack[4]&(creates|truncates) == 0 && stack[7]&appends == 0 {
		file.Value = l.read(l.nameOfPath(file.path))
	}
	number := uint32(logFile)
	if file.Exists() {
		for number++; l.files[number] != nil; number++ {
		}
		l.files[number], file.reader = file, bytes.NewReader(file.Data)
	} else if !mayWrite {
		return errNoEntry
	}
	l.memory.put32(stack[8], int(number))
	return 0
}

func (l *life) openFileCall(name string, file *openFile, stack []uint64) int {
	switch name {
	case "fd_read":
		if file.Record == reads.Folder {
			return errIsFolder
		}
		count, _ := file.reader.Read(l.vector(stack))
		l.memory.put32(stack[3], count)
	case "fd_pread":
		count, _ := file.reader.ReadAt(l.vector(stack), int64(stack[3]))
		l.memory.put32(stack[4], count)
	case "fd_seek":
		offset, err := file.reader.Seek(int64(stack[1]), int(uint32(stack[2])))
		if err != nil {
			return errInvalid
		}
		littleEndian.PutUint64(l.memory.bytes(uint32(stack[3]), 8), uint64(offset))
	case "fd_readdir":
		if file.Record != reads.Folder {
			return errInvalid
		}
		entries := folderEntries(l.read(l.nameOfPath(file.path)+"/").Data, stack[3])
		l.memory.put32(stack[4], copy(l.memory.bytes(uint32(stack[1]), uint32(stack[2])), entries))
	case "fd_filestat_get":
		return l.putStatus(file.Value, stack[1])
	case "fd_fdstat_get":
		status := l.memory.bytes(uint32(stack[1]), 24)
		clear(status)
		status[0] = fileType(file.Record == reads.Folder)
	case "fd_close":
		delete(l.files, uint32(stack[0]))
	case "fd_sync", "fd_fdstat_set_flags":
	default:
		return errNotThere
	}
	return 0
}

func fileType(isFolder bool) byte {
	if isFolder {
		return folderType
	}
	return regularType
}

// putStatus leaves all times at zero, because they are not recorded.
func (l *life) putStatus(value reads.Value, at uint64) int {
	if !value.Exists() {
		return errNoEntry
	}
	status := l.memory.bytes(uint32(at), 64)
	clear(status)
	status[16] = fileType(value.Record == reads.Folder)
	littleEndian.PutUint64(status[32:], uint64(len(value.Data)))
	return 0
}

// folderEntries encodes a folder's list, without its first entries.
func folderEntries(list []byte, skipped uint64) (out []byte) {
	names := strings.Split(string(list), "\x00")
	for i := skipped; i < uint64(len(names)-1); i++ {
		name, isFolder := strings.CutSuffix(names[i], "/")
		out = littleEndian.AppendUint64(out, i+1) // where to continue
		out = littleEndian.AppendUint64(out, i+1) // the inode
		out = littleEndian.AppendUint32(out, uint32(len(name)))
		out = append(append(out, fileType(isFolder), 0, 0, 0), name...)
	}
	return out
}
