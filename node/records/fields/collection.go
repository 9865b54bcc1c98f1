package fields

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Collection reads and writes the records of one collection. It is embedded in the struct that is given to [Declare].
// Each such struct gets its own copies of the methods, and they are smaller if they pass on only a pointer.
type Collection struct{ *declaration }

type declaration struct {
	name   string
	keeper string // the pack's kept_by
	fields []anyField
}

// Declare returns a struct that describes a collection. T must embed [Collection], and its other members must be
// exported fields of type [Field] with a `field` tag, or embedded structs of such fields.
func Declare[T any](name, keeper string) T {
	var declared T
	target := reflect.ValueOf(&declared).Elem()
	c := Collection{&declaration{name: name, keeper: keeper}}
	for _, member := range reflect.VisibleFields(target.Type()) {
		if member.Type.Implements(reflect.TypeFor[anyField]()) {
			field := target.FieldByIndex(member.Index)
			field.SetString(member.Tag.Get("field"))
			c.fields = append(c.fields, field.Interface().(anyField))
		}
	}
	target.FieldByName("Collection").Set(reflect.ValueOf(c))
	return declared
}

// Name returns the collection's ID in the pack.
func (c Collection) Name() string { return c.name }

// Check returns an error for each way in which the declaration disagrees with a pack.
func (c Collection) Check(pack *schema.Pack) error {
	inPack, ok := pack.Collection(c.name)
	if !ok {
		return fmt.Errorf("the pack has no register %q", c.name)
	}
	var errs []error
	if inPack.KeptBy != c.keeper {
		errs = append(errs, fmt.Errorf("%s is kept by %q, not by %q", c.name, inPack.KeptBy, c.keeper))
	}
	declared := map[string]bool{}
	for _, field := range c.fields {
		switch f, ok := inPack.Field(field.Name()); {
		case !ok:
			errs = append(errs, fmt.Errorf("%s has no field %q", c.name, field.Name()))
		case !field.fits(f.Type):
			errs = append(errs, fmt.Errorf("%s.%s has the type %s, which is no %T", c.name, f.Name, f.Type, field))
		case declared[f.Name]:
			errs = append(errs, fmt.Errorf("%s.%s is declared twice", c.name, f.Name))
		}
		declared[field.Name()] = true
	}
	return errors.Join(errs...)
}

// Records is the part of the engine that reads collections. A province has the records of all its communes.
type Records interface {
	EachPlaced(collection string, f func(engine.Placed) error) error
}

// List returns all records of the collection.
func (c Collection) List(records Records) ([]engine.Placed, error) {
	return c.Where(records, func(engine.Placed) bool { return true })
}

// Where returns the records for which keep reports true. It leaves out those that an office's machine has written in
// the province's name.
func (c Collection) Where(records Records, keep func(engine.Placed) bool) (kept []engine.Placed, err error) {
	err = records.EachPlaced(c.name, func(record engine.Placed) error {
		if !record.Forged && keep(record) {
			kept = append(kept, record)
		}
		return nil
	})
	return kept, err
}

// IDOf returns the ID of the record that [Collection.Put] writes for a key in a scope.
func (c Collection) IDOf(scope crdt.Scope, key string) crdt.RecordID {
	return crdt.RefByKey(scope, c.name, key).ID()
}

// Create returns a change that adds a record.
func (c Collection) Create(values ...Value) engine.Change {
	return engine.Change{Collection: c.name, Values: Values(values...)}
}

// Put returns a change that writes the record with a key, and creates it if necessary. Repeating it changes nothing.
func (c Collection) Put(key string, values ...Value) engine.Change {
	return engine.Change{Collection: c.name, Key: key, Values: Values(values...)}
}

// Update returns a change that writes some fields of an existing record.
func (c Collection) Update(id crdt.RecordID, values ...Value) engine.Change {
	return engine.Change{Collection: c.name, Record: &id, Values: Values(values...)}
}

// Parse cleans values that a person has typed, and holds them to the pack's limits. Its error names the first bad
// field by its label.
func (c Collection) Parse(pack *schema.Pack, values ...Value) ([]Value, error) {
	inPack, ok := pack.Collection(c.name)
	if !ok {
		return nil, fmt.Errorf("the pack has no register %q", c.name)
	}
	parsed := make([]Value, len(values))
	for i, v := range values {
		f, ok := inPack.Field(v.field)
		if !ok {
			return nil, fmt.Errorf("%s has no field %q", c.name, v.field)
		}
		value, fault := f.Parse(v.value)
		if fault != nil {
			return nil, node.Errorf(node.Invalid, "%[1]s: %[2]s", "%[3]s: %[4]s",
				f.Label.VI, fault.Message.VI, f.Label.EN, fault.Message.EN)
		}
		parsed[i] = Value{v.field, value}
	}
	return parsed, nil
}

// NewSave returns an officer's save of some changes, in the scope of the node that stores it.
func (c Collection) NewSave(officer string, changes ...engine.Change) engine.Save {
	return engine.Save{Officer: officer, Keeper: c.keeper, Class: crdt.ClassRecords, Changes: changes}
}

// Saver is the part of an office's engine that writes.
type Saver interface {
	Save(context.Context, engine.Save) ([]crdt.RecordID, error)
}

// Save stores changes at an office. Changes to more records than one entry can hold take several saves.
func (c Collection) Save(ctx context.Context, office Saver, officer string, changes ...engine.Change) error {
	for some := range slices.Chunk(changes, crdt.MaxRecords) {
		if _, err := office.Save(ctx, c.NewSave(officer, some...)); err != nil {
			return err
		}
	}
	return nil
}
