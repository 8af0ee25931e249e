// Package labgob replaces the course's labgob and encoding/gob. It writes one line of JSON for each value, which the
// debugger can show, and which is many times faster than starting a gob stream for each RPC.
//
// It keeps the rules of gob that cause bugs in a Raft: unexported fields are not sent, a zero field does not
// overwrite the field that it is decoded into, and a type inside an interface must be registered.
package labgob

import (
	"bufio"
	"errors"
	"io"
	"reflect"

	"orrery/goraft/guest/wire"
)

type (
	LabEncoder struct{ to io.Writer }
	LabDecoder struct{ from lineReader }

	Encoder = LabEncoder
	Decoder = LabDecoder
)

type GobEncoder interface{ GobEncode() ([]byte, error) }
type GobDecoder interface{ GobDecode([]byte) error }

type lineReader interface {
	ReadBytes(delimiter byte) ([]byte, error)
}

func NewEncoder(to io.Writer) *LabEncoder { return &LabEncoder{to} }

func NewDecoder(from io.Reader) *LabDecoder {
	if lines, ok := from.(lineReader); ok {
		return &LabDecoder{lines}
	}
	return &LabDecoder{bufio.NewReader(from)}
}

// scratch is reused between calls. It is nil while in use, because a GobEncode method may encode too.
var scratch []byte

func (e *LabEncoder) Encode(value any) error { return e.EncodeValue(reflect.ValueOf(value)) }

func (e *LabEncoder) EncodeValue(value reflect.Value) error {
	state := encoder{out: scratch[:0]}
	scratch = nil
	if state.top(value); state.err != nil {
		return state.err
	}
	line := append(state.out, '\n')
	_, err := e.to.Write(line)
	scratch = line
	return err
}

func (d *LabDecoder) Decode(into any) error {
	line, err := d.from.ReadBytes('\n')
	if err != nil && len(line) > 0 {
		return io.ErrUnexpectedEOF
	} else if err != nil {
		return err
	}
	return Unmarshal(line, into)
}

func Marshal(value any) ([]byte, error) {
	state := encoder{out: make([]byte, 0, 128)}
	state.top(reflect.ValueOf(value))
	return state.out, state.err
}

func Unmarshal(data []byte, into any) error {
	if into == nil {
		return nil
	}
	pointer := reflect.ValueOf(into)
	if pointer.Kind() != reflect.Pointer || pointer.IsNil() {
		return errors.New("gob: attempt to decode into a non-pointer")
	}
	state := decoder{Scanner: wire.Scanner{Data: data}}
	state.value(planOf(pointer.Type().Elem()), pointer.Elem())
	return state.err
}

func Register(value any) { RegisterName(reflect.TypeOf(value).String(), value) }

func RegisterName(name string, value any) {
	tables.Lock()
	defer tables.Unlock()
	register(name, reflect.TypeOf(value))
}
