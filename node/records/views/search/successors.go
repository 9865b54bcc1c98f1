package search

import (
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/schema"
)

// WithPredecessors widens a query for a commune or a hamlet to those that were merged into it, because stored records
// keep their scopes and codes.
func (q Query) WithPredecessors(pack *schema.Pack) Query {
	communes := pack.Successors.Communes.Members(strings.TrimPrefix(string(q.Scope), "c/"))
	q.MoreScopes = nil
	for _, code := range communes[1:] {
		q.MoreScopes = append(q.MoreScopes, crdt.Scope("c/"+code))
	}
	c, ok := pack.Collection(q.Collection)
	if !ok {
		return q
	}
	q.Filters = slices.Clone(q.Filters)
	for i, f := range q.Filters {
		hamlet, isCode := f.Value.(string)
		if !isCode || f.Op != Equal || f.Field != c.Working().Hamlet {
			continue
		}
		hamlets := []string{hamlet}
		for _, commune := range communes {
			hamlets = append(hamlets, pack.Successors.HamletsIn(commune).Members(hamlet)[1:]...)
		}
		if len(hamlets) > 1 {
			q.Filters[i] = Filter{Field: f.Field, Op: AnyOf, Value: hamlets}
		}
	}
	return q
}

// inScopes returns the records of the query's Scope and MoreScopes.
func (s *search) inScopes() (ids []crdt.RecordID, err error) {
	for _, scope := range append([]crdt.Scope{s.q.Scope}, s.q.MoreScopes...) {
		some, err := s.having(s.exact(indexScope, []byte(scope), []byte{0}))
		if err != nil {
			return nil, err
		}
		ids = append(ids, some...)
	}
	return sorted(ids), nil
}
