package downlink

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Communes lets a province write records for its offices and read their records.
type Communes interface {
	// Joined lists the communes whose offices have joined, in the order of the national list.
	Joined() ([]places.Commune, error)
	// SaveIn commits saves, each in the scope of one commune, and returns their records' ids.
	SaveIn(context.Context, []engine.Save) ([][]crdt.RecordID, error)
	// EachPlaced calls f with every commune's records of a collection.
	EachPlaced(collection string, f func(engine.Placed) error) error
}

// OfficesOf replaces each commune that others were merged into by all of its offices that have joined.
func OfficesOf(from Communes, pack *schema.Pack, communes []string) (offices []string) {
	joined, _ := from.Joined() // If that fails, so does Chosen.
	for _, code := range communes {
		members := slices.DeleteFunc(pack.Successors.Communes.Members(code), func(member string) bool {
			return !slices.ContainsFunc(joined, func(c places.Commune) bool { return c.Code == member })
		})
		if len(members) == 0 {
			members = []string{code}
		}
		offices = append(offices, members...)
	}
	return offices
}

// Chosen returns the joined communes with the given codes, without duplicates. No codes means all of them.
func Chosen(from Communes, codes []string) ([]places.Commune, error) {
	if from == nil {
		return nil, route.ErrServerOnly
	}
	all, err := from.Joined()
	if err != nil || len(codes) == 0 {
		return all, err
	}
	for _, code := range codes {
		if !slices.ContainsFunc(all, func(c places.Commune) bool { return c.Code == code }) {
			return nil, level.Errorf(node.Invalid, "Không có {xã} nào mang mã %q đã tham gia {tỉnh}.",
				"no {office} with the code %q has joined the {province}", code)
		}
	}
	return slices.DeleteFunc(all, func(c places.Commune) bool { return !slices.Contains(codes, c.Code) }), nil
}

// Unconfirmed returns the function that lists the communes which a message that came back after a restore may have been
// meant for, by the message's key.
func Unconfirmed(from Communes) func(collection string) (map[string][]crdt.Scope, error) {
	if restored, ok := from.(interface {
		Unconfirmed(collection string) (map[string][]crdt.Scope, error)
	}); ok {
		return restored.Unconfirmed
	}
	return func(string) (map[string][]crdt.Scope, error) { return nil, nil }
}
