package labgob

import (
	"bytes"
	"encoding"
	"fmt"
	"reflect"
	"strconv"

	"orrery/goraft/guest/wire"
)

type decoder struct {
	wire.Scanner
	err error
}

func (d *decoder) fail(format string, args ...any) {
	if d.Fail(); d.err == nil {
		d.err = fmt.Errorf("gob: "+format, args...)
	}
}

func (d *decoder) value(p *plan, v reflect.Value) {
	switch p.kind {
	case reflect.String:
		if text := d.text(); !d.Failed {
			v.SetString(text)
		}
	case reflect.Slice, reflect.Array:
		d.list(p, v)
	case reflect.Map:
		d.pairs(p, v)
	case reflect.Struct:
		d.object(p, v)
	case reflect.Interface:
		d.dynamic(v)
	case reflect.Pointer:
		if v.IsNil() {
			v.Set(reflect.New(p.elem.of))
		}
		d.value(p.elem, v.Elem())
	default:
		d.scalar(v)
	}
	if d.Failed && d.err == nil {
		d.fail("the encoded value does not have type %s", p.of)
	}
}

func (d *decoder) scalar(v reflect.Value) {
	switch {
	case v.CanInt():
		if n := d.Int(); !d.Failed && !v.OverflowInt(n) {
			v.SetInt(n)
			return
		}
	case v.Kind() == reflect.Bool:
		if word := d.Word(); string(word) == "true" || string(word) == "false" {
			v.SetBool(word[0] == 't')
			return
		}
	case v.CanUint():
		if n, err := strconv.ParseUint(string(d.Word()), 10, 64); err == nil && !v.OverflowUint(n) {
			v.SetUint(n)
			return
		}
	case v.CanFloat():
		if f, err := strconv.ParseFloat(string(bytes.Trim(d.Skip(), `"`)), 64); err == nil {
			v.SetFloat(f)
			return
		}
	}
	d.Fail()
}

func (d *decoder) text() string {
	if d.Peek() != '{' {
		return string(d.Text())
	}
	if d.Open('{'); string(d.Text()) != "bytes" {
		d.Fail()
	}
	text := string(d.Bytes())
	d.More()
	return text
}

// list reuses a slice's capacity without clearing it, as gob does.
func (d *decoder) list(p *plan, v reflect.Value) {
	if p.isBytes {
		if data := d.Bytes(); !d.Failed {
			v.SetBytes(append(v.Bytes()[:0], data...))
		}
		return
	}
	d.Open('[')
	count, ahead := 0, d.Scanner
	for ; ahead.More(); count++ {
		ahead.Skip()
	}
	switch {
	case ahead.Failed || p.kind == reflect.Array && count != v.Len():
		d.Fail()
	case p.kind == reflect.Slice && count > v.Cap():
		v.Set(reflect.MakeSlice(p.of, count, count))
	case p.kind == reflect.Slice:
		v.SetLen(count)
	}
	for i := 0; d.More(); i++ {
		d.value(p.elem, v.Index(i))
	}
}

func (d *decoder) pairs(p *plan, v reflect.Value) {
	if d.Open('['); v.IsNil() && !d.Failed {
		v.Set(reflect.MakeMap(p.of))
	}
	for d.More() {
		key, elem := reflect.New(p.key.of).Elem(), reflect.New(p.elem.of).Elem()
		d.Open('[')
		d.value(p.key, key)
		if d.value(p.elem, elem); !d.More() && !d.Failed {
			v.SetMapIndex(key, elem)
		}
	}
}

func (d *decoder) object(p *plan, v reflect.Value) {
	if p.marshals {
		d.unmarshal(v)
		return
	}
	sent, matched := false, false
	for d.Open('{'); d.More(); {
		name := d.Text()
		// The fields that the host adds to a message are in lower case.
		sent = sent || len(name) > 0 && (name[0] < 'a' || name[0] > 'z')
		f := p.fieldNamed(name)
		if matched = matched || f != nil; f == nil || d.isZero(f.plan) {
			d.Skip()
		} else {
			d.value(f.plan, v.Field(f.index))
		}
	}
	if sent && !matched && v.NumField() > 0 {
		d.fail("type mismatch: no fields matched for %s", p.of)
	}
}

func (p *plan) fieldNamed(name []byte) *field {
	for i := range p.fields {
		if p.fields[i].name == string(name) {
			return &p.fields[i]
		}
	}
	return nil
}

// isZero reports whether gob would have omitted the next value from its struct.
func (d *decoder) isZero(p *plan) bool {
	first := d.Peek()
	if first == 'n' || p.kind == reflect.Interface || p.kind == reflect.Map || d.At+1 >= len(d.Data) {
		return first == 'n'
	}
	second := d.Data[d.At+1]
	return first == 'f' || first == '0' && second != '.' ||
		first == '"' && second == '"' || first == '[' && second == ']'
}

func (d *decoder) unmarshal(v reflect.Value) {
	data := bytes.Clone(d.Bytes())
	var err error
	switch value := v.Addr().Interface().(type) {
	case GobDecoder:
		err = value.GobDecode(data)
	case encoding.BinaryUnmarshaler:
		err = value.UnmarshalBinary(data)
	}
	if err != nil {
		d.fail("%v", err)
	}
}

func (d *decoder) dynamic(v reflect.Value) {
	var value reflect.Value
	switch d.Peek() {
	case 'n':
		d.Word()
		v.SetZero()
		return
	case '"':
		value = reflect.ValueOf(string(d.Text()))
	case '{':
		value = d.named()
	default:
		value = reflect.ValueOf(int(d.Int()))
	}
	if d.Failed || v.NumMethod() > 0 && !value.Type().Implements(v.Type()) {
		d.Fail()
		return
	}
	v.Set(value)
}

// named reads {"type": NAME, "value": VALUE}. Orrery sorts the keys of a message, which keeps this order.
func (d *decoder) named() reflect.Value {
	d.Open('{')
	d.Text()
	name := string(d.Text())
	t, _ := lookUp(name, nil)
	if t == nil {
		d.fail("name not registered for interface: %q", name)
		return reflect.Value{}
	}
	value := reflect.New(t).Elem()
	d.Text()
	d.value(planOf(t), value)
	d.More()
	return value
}
