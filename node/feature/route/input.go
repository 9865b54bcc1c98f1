package route

import (
	"errors"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/visible"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file has what handlers share for reading a request.

// ErrNoRecord answers for a record that doesn't exist, and for one that the caller may not see.
var ErrNoRecord = visible.ErrNoRecord

// Collection returns the collection that a request names.
func Collection(pack *schema.Pack, id string) (*schema.Collection, error) {
	if c, ok := pack.Collection(id); ok {
		return c, nil
	}
	return nil, node.Errorf(node.NotFound, "Không có sổ này.", "there is no such register")
}

// At prefixes the field names in an error with their place in the request, so that MaHoSo becomes values.MaHoSo.
func At(place string, err error) error {
	var e *node.Error
	if !errors.As(err, &e) || len(e.Fields) == 0 {
		return err
	}
	moved := *e
	moved.Fields = nil
	for _, f := range e.Fields {
		f.Field = place + f.Field
		moved.Fields = append(moved.Fields, f)
	}
	return &moved
}

// Invalid returns the error for a request with invalid fields.
func Invalid(fields ...node.FieldError) error {
	return &node.Error{Code: node.Invalid, Fields: fields, Message: node.Text{
		VI: "Có chỗ cần sửa rồi gửi lại.", EN: "Something has to be corrected before it is sent again.",
	}}
}

// ParseValues parses the values of a save, and reports all invalid ones together.
func ParseValues(c *schema.Collection, given map[string]any) (map[string]any, error) {
	values := make(map[string]any, len(given))
	var faults []node.FieldError
	for name, v := range given {
		f, ok := c.Field(name)
		if !ok || f.KeptBy != "" {
			faults = append(faults, node.FieldError{
				Field: name, Message: node.Text{VI: "mẫu không có trường này", EN: "the pack has no such field"},
			})
			continue
		}
		value, fault := c.Parse(f, v)
		if fault != nil {
			faults = append(faults, *fault)
			continue
		}
		values[name] = value
	}
	if len(faults) > 0 {
		return nil, Invalid(faults...)
	}
	return values, nil
}

// RecordID parses the id in a request. A malformed one is answered like an unknown one.
func RecordID(s string) (crdt.RecordID, error) {
	id, err := crdt.ParseRecordID(s)
	if err != nil {
		return id, ErrNoRecord
	}
	return id, nil
}

// Moment converts an optional input in Unix milliseconds. An absent one becomes the zero time.
func Moment(ms int64) time.Time {
	if ms == 0 {
		return time.Time{}
	}
	return time.UnixMilli(ms)
}
