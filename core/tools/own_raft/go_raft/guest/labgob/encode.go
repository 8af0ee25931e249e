package labgob

import (
	"encoding"
	"fmt"
	"math"
	"reflect"
	"strconv"
	"unicode/utf8"

	"orrery/goraft/guest/wire"
)

type encoder struct {
	out []byte
	err error
}

func (e *encoder) fail(format string, args ...any) {
	if e.err == nil {
		e.err = fmt.Errorf("gob: "+format, args...)
	}
}

func (e *encoder) top(v reflect.Value) {
	if !v.IsValid() {
		e.fail("cannot encode nil value")
		return
	}
	p := planOf(v.Type())
	if p.private != nil {
		e.fail("type %s has no exported fields", p.private)
	}
	e.value(p, v)
}

func (e *encoder) value(p *plan, v reflect.Value) {
	switch p.kind {
	case reflect.Bool:
		e.out = strconv.AppendBool(e.out, v.Bool())
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		e.out = strconv.AppendInt(e.out, v.Int(), 10)
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64, reflect.Uintptr:
		e.out = strconv.AppendUint(e.out, v.Uint(), 10)
	case reflect.Float32, reflect.Float64:
		e.float(v.Float())
	case reflect.String:
		e.text(v.String())
	case reflect.Slice, reflect.Array:
		e.list(p, v)
	case reflect.Map:
		e.pairs(p, v)
	case reflect.Struct:
		e.object(p, v)
	case reflect.Interface:
		e.dynamic(v.Elem())
	case reflect.Pointer:
		if v.IsNil() {
			e.fail("cannot encode nil pointer of type %s", p.of)
			return
		}
		e.value(p.elem, v.Elem())
	default:
		e.fail("cannot encode type %s", p.of)
	}
}

func (e *encoder) float(f float64) {
	if math.IsNaN(f) || math.IsInf(f, 0) {
		e.text(strconv.FormatFloat(f, 'g', -1, 64))
		return
	}
	e.out = strconv.AppendFloat(e.out, f, 'g', -1, 64)
}

func (e *encoder) text(s string) {
	if utf8.ValidString(s) {
		e.out = wire.AppendString(e.out, s)
		return
	}
	e.out = append(wire.AppendBytes(append(e.out, `{"bytes":`...), []byte(s)), '}')
}

// end replaces the comma after the last element, if there is one, with the closing bracket.
func (e *encoder) end(bracket byte) {
	if last := len(e.out) - 1; e.out[last] == ',' {
		e.out = e.out[:last]
	}
	e.out = append(e.out, bracket)
}

func (e *encoder) list(p *plan, v reflect.Value) {
	if p.isBytes {
		e.out = wire.AppendBytes(e.out, v.Bytes())
		return
	}
	e.out = append(e.out, '[')
	for i := range v.Len() {
		e.value(p.elem, v.Index(i))
		e.out = append(e.out, ',')
	}
	e.end(']')
}

func (e *encoder) pairs(p *plan, v reflect.Value) {
	e.out = append(e.out, '[')
	for pair := v.MapRange(); pair.Next(); {
		e.out = append(e.out, '[')
		e.value(p.key, pair.Key())
		e.out = append(e.out, ',')
		e.value(p.elem, pair.Value())
		e.out = append(e.out, ']', ',')
	}
	e.end(']')
}

func (e *encoder) object(p *plan, v reflect.Value) {
	if p.marshals {
		e.marshal(v)
		return
	}
	e.out = append(e.out, '{')
	for i := range p.fields {
		f := &p.fields[i]
		e.out = append(append(append(e.out, '"'), f.name...), '"', ':')
		isOptional := f.kind == reflect.Pointer || f.kind == reflect.Map || f.marshals
		if value := v.Field(f.index); isOptional && value.IsZero() {
			e.out = append(e.out, "null"...)
		} else {
			e.value(f.plan, value)
		}
		e.out = append(e.out, ',')
	}
	e.end('}')
}

func (e *encoder) marshal(v reflect.Value) {
	pointer := reflect.New(v.Type())
	pointer.Elem().Set(v)
	var data []byte
	var err error
	switch value := pointer.Interface().(type) {
	case GobEncoder:
		data, err = value.GobEncode()
	case encoding.BinaryMarshaler:
		data, err = value.MarshalBinary()
	}
	if err != nil {
		e.fail("%v", err)
	}
	e.out = wire.AppendBytes(e.out, data)
}

var stringType, intType = reflect.TypeOf(""), reflect.TypeOf(0)

// dynamic writes the contents of an interface.
func (e *encoder) dynamic(v reflect.Value) {
	switch {
	case !v.IsValid():
		e.out = append(e.out, "null"...)
	case v.Type() == stringType && utf8.ValidString(v.String()):
		e.out = wire.AppendString(e.out, v.String())
	case v.Type() == intType:
		e.out = strconv.AppendInt(e.out, v.Int(), 10)
	default:
		_, name := lookUp("", baseOf(v.Type()))
		if name == "" {
			e.fail("type not registered for interface: %s", v.Type())
		}
		e.out = append(wire.AppendString(append(e.out, `{"type":`...), name), `,"value":`...)
		e.top(v)
		e.out = append(e.out, '}')
	}
}
