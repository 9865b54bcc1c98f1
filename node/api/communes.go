package api

import (
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/overview"
	"github.com/vungxa/vungxa/node/places"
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

// unconfirmed returns the communes that a message which came back after a restore may have been meant for, by its key.
func (s *server) unconfirmed(collection string) (map[string][]crdt.Scope, error) {
	restored, ok := s.Communes.(interface {
		Unconfirmed(collection string) (map[string][]crdt.Scope, error)
	})
	if !ok {
		return nil, nil
	}
	return restored.Unconfirmed(collection)
}

func (s *server) registerCommunes() {
	add := s.group(route.TagFigures, route.Everywhere)
	add(route.New(route.Get("/province/joined", route.Anyone, "joined-communes",
		"The communes that the province can write to."),
		func(context.Context, route.Caller, *struct{}) (list[Commune], error) {
			all, err := s.chosen(nil)
			out := list[Commune]{}
			for _, c := range all {
				joined := Commune{Code: c.Code, Name: c.Name}
				if changed := s.Pack().Successors.Communes; changed.IsMerged(c.Code) {
					joined.Successor, joined.SuccessorName = changed.Successor(c.Code), changed.Name(c.Code, c.Name)
				}
				out = append(out, joined)
			}
			return out, err
		}))
}

// communeOf returns the name of the office whose record it is. It is empty for a province's own record.
func (s *server) communeOf(v *engine.View) string {
	code, ok := strings.CutPrefix(string(v.Scope), "c/")
	if !ok {
		return ""
	}
	return overview.OfficeName(s.Pack(), code)
}

// officesOf replaces each commune that others were merged into by all of its offices that have joined.
func (s *server) officesOf(communes []string) (offices []string) {
	joined, _ := s.Communes.Joined() // If that fails, so does chosen.
	for _, code := range communes {
		members := slices.DeleteFunc(s.Pack().Successors.Communes.Members(code), func(member string) bool {
			return !slices.ContainsFunc(joined, func(c places.Commune) bool { return c.Code == member })
		})
		if len(members) == 0 {
			members = []string{code}
		}
		offices = append(offices, members...)
	}
	return offices
}

// chosen returns the joined communes with the given codes, without duplicates. No codes means all of them.
func (s *server) chosen(codes []string) ([]places.Commune, error) {
	if s.Communes == nil {
		return nil, errNoProvince
	}
	all, err := s.Communes.Joined()
	if err != nil || len(codes) == 0 {
		return all, err
	}
	for _, code := range codes {
		if !slices.ContainsFunc(all, func(c places.Commune) bool { return c.Code == code }) {
			return nil, node.Errorf(node.Invalid, "Không có xã nào mang mã %q đã kết nối với tỉnh.",
				"no office with the code %q has joined the province", code)
		}
	}
	return slices.DeleteFunc(all, func(c places.Commune) bool { return !slices.Contains(codes, c.Code) }), nil
}
