//go:build !linux

package host

import "os"

func StandardStreams() Streams { return Streams{os.Stdin, os.Stdout, os.Stderr} }
