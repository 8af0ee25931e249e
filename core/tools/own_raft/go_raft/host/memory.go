package host

import (
	"encoding/binary"
	"reflect"
	"strings"
	"unsafe"

	"github.com/tetratelabs/wazero/experimental"

	"orrery/goraft/guest/wire"
)

// memory is the guest's linear memory. The host reads Go values from it through the runtime's type descriptors, as a
// debugger does, because reflection in the guest would allocate and so change how the run goes on.
type memory struct {
	data  []byte
	types map[uint32]*goType
	names uint32 // the address that the offsets of type names are relative to

	isReadable bool // If not, every value is opaque.
}

// reserved serves every life, so that the memory never moves and a restart maps no pages. It is not on the heap,
// where it would make the garbage collector wait for as much garbage again.
var reserved [256 << 20 / 8]uint64

func (m *memory) Allocate(_, _ uint64) experimental.LinearMemory { return m }

func (m *memory) Reallocate(size uint64) []byte {
	if size > uint64(unsafe.Sizeof(reserved)) {
		return nil
	}
	m.data = unsafe.Slice((*byte)(unsafe.Pointer(&reserved)), size)
	return m.data
}

func (m *memory) Free() { clear(m.data); m.data = nil }

// bytes returns nil for a range outside the memory.
func (m *memory) bytes(at, size uint32) []byte {
	if uint64(at)+uint64(size) > uint64(len(m.data)) {
		return nil
	}
	return m.data[at : at+size]
}

func (m *memory) unsigned(at, size uint32) uint64 {
	var word [8]byte
	copy(word[:], m.bytes(at, size))
	return littleEndian.Uint64(word[:])
}

// word reads 32 bits. Go's pointers and lengths have 64, but the upper half is zero.
func (m *memory) word(at uint32) uint32 { return uint32(m.unsigned(at, 4)) }

func (m *memory) put32(at uint64, n int) { littleEndian.PutUint32(m.bytes(uint32(at), 4), uint32(n)) }

func (m *memory) shared(at uint32) *wire.Shared {
	return (*wire.Shared)(unsafe.Pointer(&m.bytes(at, uint32(unsafe.Sizeof(wire.Shared{})))[0]))
}

// The offsets in internal/abi.Type and the structs that extend it.
const (
	typeFlags = 20
	typeKind  = 23
	typeName  = 40
	typeExtra = 48
)

type goType struct {
	address   uint32
	name      string
	kind      reflect.Kind
	size      uint32
	isDirect  bool // an interface holds the value itself, and not a pointer to it
	hasMethod bool // of an interface
	length    int  // of an array
	key, elem *goType
	fields    []goField
}

type goField struct {
	name   string
	offset uint32
	*goType
}

// findNames works back from a type whose name is short enough to follow two bytes of header. That type is
// *wire.Shared, so it also shows whether this version of Go has the descriptors that this file expects.
func (m *memory) findNames(sampleType, sampleName uint32) {
	m.names = sampleName - 2 - m.word(sampleType+typeName)
	sample, expected := m.word(sampleType+typeExtra), reflect.TypeFor[wire.Shared]()
	m.isReadable = reflect.Kind(m.unsigned(sample+typeKind, 1)&31) == reflect.Struct &&
		m.word(sample) == uint32(expected.Size()) && m.word(sample+typeExtra+16) == uint32(expected.NumField()) &&
		m.name(m.word(m.word(sample+typeExtra+8)+24)) == expected.Field(1).Name
}

func (m *memory) name(at uint32) string {
	length, width := binary.Uvarint(m.bytes(at+1, 4))
	return string(m.bytes(at+1+uint32(width), uint32(length)))
}

func (m *memory) typeAt(at uint32) *goType {
	if known := m.types[at]; known != nil {
		return known
	}
	const extraStar, direct = 1 << 1, 1 << 5 // Go 1.26 moved the second flag from the kind to the flags.
	flags, kind := m.unsigned(at+typeFlags, 1), m.unsigned(at+typeKind, 1)
	t := &goType{address: at, kind: reflect.Kind(kind & 31), size: m.word(at), isDirect: (flags|kind)&direct != 0}
	if t.name = m.name(m.names + m.word(at+typeName)); flags&extraStar != 0 {
		t.name = strings.TrimPrefix(t.name, "*")
	}
	m.types[at] = t
	switch t.kind {
	case reflect.Pointer, reflect.Slice, reflect.Array:
		t.elem, t.length = m.typeAt(m.word(at+typeExtra)), int(m.word(at+typeExtra+16))
	case reflect.Map:
		t.key, t.elem = m.typeAt(m.word(at+typeExtra)), m.typeAt(m.word(at+typeExtra+8))
	case reflect.Interface:
		t.hasMethod = m.word(at+typeExtra+16) > 0
	case reflect.Struct:
		for i := range m.word(at + typeExtra + 16) {
			field := m.word(at+typeExtra+8) + 24*i
			t.fields = append(t.fields, goField{m.name(m.word(field)), m.word(field + 16), m.typeAt(m.word(field + 8))})
		}
	}
	return t
}

// A value is a Go value in the guest. The zero value stands for nil.
type value struct {
	*goType
	memory *memory
	at     uint32
}

func (v value) isValid() bool { return v.goType != nil }

func (t *goType) isSigned() bool   { return t.kind >= reflect.Int && t.kind <= reflect.Int64 }
func (t *goType) isUnsigned() bool { return t.kind >= reflect.Uint && t.kind <= reflect.Uintptr }
func (t *goType) isInteger() bool  { return t.isSigned() || t.isUnsigned() }

func (v value) integer() int64 {
	n, unused := v.memory.unsigned(v.at, v.size), 64-8*v.size
	if v.isSigned() {
		return int64(n<<unused) >> unused
	}
	return int64(n)
}

// text returns the contents of a string or of a slice of bytes.
func (v value) text() []byte { return v.memory.bytes(v.memory.word(v.at), v.memory.word(v.at+8)) }

func (v value) field(i int) value {
	return value{v.fields[i].goType, v.memory, v.at + v.fields[i].offset}
}

func (v value) len() int {
	switch v.kind {
	case reflect.Array:
		return v.length
	case reflect.Slice:
		return int(v.memory.word(v.at + 8))
	}
	if header := v.memory.word(v.at); header != 0 { // A map and a channel begin with their count.
		return int(v.memory.word(header))
	}
	return 0
}

func (v value) index(i int) value {
	first := v.at
	if v.kind == reflect.Slice {
		first = v.memory.word(v.at)
	}
	return value{v.elem, v.memory, first + uint32(i)*v.elem.size}
}

// target follows pointers and interfaces.
func (v value) target() value {
	for range 8 {
		switch {
		case !v.isValid() || v.kind != reflect.Pointer && v.kind != reflect.Interface:
			return v
		case v.memory.word(v.at) == 0:
			return value{}
		case v.kind == reflect.Pointer:
			v = value{v.elem, v.memory, v.memory.word(v.at)}
		default:
			v = v.memory.dynamic(v.at, v.hasMethod)
		}
	}
	return value{}
}

// dynamic returns the contents of the interface at an address, which must not be nil.
func (m *memory) dynamic(at uint32, hasMethod bool) value {
	if !m.isReadable {
		return value{&goType{}, m, at}
	}
	descriptor := m.word(at)
	if hasMethod {
		descriptor = m.word(descriptor + 8)
	}
	if t := m.typeAt(descriptor); !t.isDirect {
		return value{t, m, m.word(at + 8)}
	}
	return value{m.typeAt(descriptor), m, at + 8}
}

// entries returns the keys and elements of a map in the layout of Go 1.24 and later. It returns false for any other.
func (v value) entries() (pairs [][2]value, ok bool) {
	m, header := v.memory, v.memory.word(v.at)
	group := m.typeAt(m.word(v.address + typeExtra + 16))
	if v.len() == 0 {
		return nil, true
	} else if len(group.fields) != 2 || group.fields[1].kind != reflect.Array || len(group.fields[1].elem.fields) != 2 {
		return nil, false
	}
	read := func(at uint32) {
		for i, control := range m.bytes(at, 8) {
			if slot := (value{group, m, at}).field(1).index(i); control&0x80 == 0 {
				pairs = append(pairs, [2]value{slot.field(0), slot.field(1)})
			}
		}
	}
	directory, tables := m.word(header+16), m.word(header+24)
	if tables == 0 {
		read(directory)
	}
	for i, previous := uint32(0), uint32(0); i < tables; i++ {
		table := m.word(directory + 8*i)
		for j := uint32(0); table != previous && j <= m.word(table+24); j++ {
			read(m.word(table+16) + j*group.size)
		}
		previous = table
	}
	return pairs, len(pairs) == v.len()
}
