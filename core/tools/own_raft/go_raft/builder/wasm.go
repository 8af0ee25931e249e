package builder

import (
	"encoding/binary"
	"os"
)

// mergeData rewrites the data section of a WebAssembly file as one segment. Go's linker splits it into tens of
// thousands to leave out runs of zeros, and applying them one by one takes most of the time of a restart.
func mergeData(file string) error {
	const header, dataSection = 8, 11
	code, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	for r := (wasmReader{code[min(header, len(code)):]}); len(r.rest) > 0; {
		before := code[:len(code)-len(r.rest)]
		id, section := r.number(), r.take(r.number())
		if id != dataSection {
			continue
		}
		merged := mergedSegments(wasmReader{section})
		if merged == nil {
			break
		}
		out := binary.AppendUvarint(append(before[:len(before):len(before)], dataSection), uint64(len(merged)))
		return os.WriteFile(file, append(append(out, merged...), r.rest...), 0o644)
	}
	return nil
}

// mergedSegments returns nil unless the segments have constant addresses, as Go's do.
func mergedSegments(r wasmReader) []byte {
	const active, constant, end = 0, 0x41, 0x0b
	var image []byte
	for count := r.number(); count > 0; count-- {
		kind, instruction, address, last := r.number(), r.number(), r.number(), r.number()
		if kind != active || instruction != constant || last != end {
			return nil
		}
		data := r.take(r.number())
		image = append(image, make([]byte, max(address+len(data)-len(image), 0))...)
		copy(image[address:], data)
	}
	return append(binary.AppendUvarint([]byte{1, active, constant, 0, end}, uint64(len(image))), image...)
}

type wasmReader struct{ rest []byte }

func (r *wasmReader) number() int {
	n, size := binary.Uvarint(r.rest)
	r.take(max(size, 1))
	return int(n)
}

func (r *wasmReader) take(size int) (taken []byte) {
	size = min(size, len(r.rest))
	taken, r.rest = r.rest[:size], r.rest[size:]
	return taken
}
