package benefits

import (
	"bytes"
	"context"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
)

// mirror is a [households.Reader] that keeps what it has read, so that a list after a save reads only that record.
type mirror struct {
	engine    *engine.Engine
	registers map[string]*mirrored
}

type mirrored struct {
	revision uint64
	records  []mirroredRecord // ordered by ID, as the store has them
}

// mirroredRecord takes a third of the memory of a record's map.
type mirroredRecord struct {
	id     households.ID
	madeMS int64
	values []namedValue
}

type namedValue struct {
	name  string
	value any
}

// EachRecord passes the same map to every call of f.
func (m *mirror) EachRecord(collection string, f func(households.ID, int64, map[string]any) error) error {
	if err := m.update(collection); err != nil {
		delete(m.registers, collection)
		return err
	}
	values := map[string]any{}
	for _, r := range m.registers[collection].records {
		clear(values)
		for _, v := range r.values {
			values[v.name] = v.value
		}
		if err := f(r.id, r.madeMS, values); err != nil {
			return err
		}
	}
	return nil
}

func (m *mirror) update(collection string) error {
	held, wasRead := m.registers[collection]
	if !wasRead {
		held = &mirrored{}
		m.registers[collection] = held
	}
	changed, now, known := m.engine.ChangedSince(collection, held.revision)
	held.revision = now
	// Reviews and lists go by when they were made, which only the engine's walk tells.
	isDated := collection == households.Reviews || collection == households.Copies
	if !wasRead || !known || isDated && len(changed) > 0 {
		held.records = nil
		return m.engine.EachRecord(collection, held.add)
	}
	for _, id := range changed {
		if at, found := held.find(id); found {
			held.records = slices.Delete(held.records, at, at+1)
		}
		v, err := m.engine.Get(context.Background(), collection, id)
		if err == nil && !v.Edited {
			err = held.add(id, 0, v.Values)
		}
		if err != nil && node.CodeOf(err) != node.NotFound {
			return err
		}
	}
	return nil
}

func (m *mirrored) find(id households.ID) (at int, found bool) {
	return slices.BinarySearchFunc(m.records, id, func(r mirroredRecord, id households.ID) int {
		return bytes.Compare(r.id[:], id[:])
	})
}

func (m *mirrored) add(id households.ID, madeMS int64, values map[string]any) error {
	var kept []namedValue
	for name, value := range values {
		if value != nil {
			kept = append(kept, namedValue{name, value})
		}
	}
	at, _ := m.find(id)
	m.records = slices.Insert(m.records, at, mirroredRecord{id, madeMS, slices.Clone(kept)})
	return nil
}
