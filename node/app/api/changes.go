package api

import (
	"context"
	"time"

	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/accounts/tokens"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/changes"
)

type changesInput struct {
	Since string `query:"since" maxLength:"400" doc:"The position of the previous answer. Without it, all records are listed."`
	Limit int    `query:"limit" minimum:"1" maximum:"1000" default:"200" doc:"The most records in an answer. It may have more, to complete a transaction."`
	Wait  int    `query:"wait" minimum:"0" maximum:"25" doc:"Seconds to wait while nothing has happened."`
}

type changesAnswer struct {
	Anew     bool                `json:"anew" doc:"Discard what you hold. This answer, and those up to the first without more, list all records."`
	Changes  list[changedRecord] `json:"changes" doc:"The records that have changed, each as it is now."`
	Position string              `json:"position" doc:"Keep it together with the changes. Only this machine knows it: another one answers as if for the first time."`
	More     bool                `json:"more" doc:"Ask again at once."`
}

type changedRecord struct {
	Collection string         `json:"collection" doc:"The id of its register."`
	ID         string         `json:"id" doc:"The record's id."`
	Gone       bool           `json:"gone,omitempty" doc:"It was deleted, hidden by the province, or restricted: remove your copy."`
	Scope      string         `json:"scope,omitempty" doc:"Whose it is: c/ and the commune's code."`
	Values     map[string]any `json:"values,omitempty" doc:"Every field as the record shows it now; null where it is missing or erased."`
}

func (s *server) registerChanges() {
	add := s.group(route.TagRecords, route.Everywhere)
	op := route.Get("/changes", schema.Read, "changes",
		"The records that have changed since a position, as they are now.").
		With(route.Policy{Tokens: true}).
		WithExample("/changes?limit=100", "")
	op.Description = "It covers the token's registers, and never restricted records. A record may come more than once."
	add(route.New(op, s.changes))
}

func (s *server) changes(ctx context.Context, _ route.Caller, in *changesInput) (changesAnswer, error) {
	q := changes.Query{Since: in.Since, Limit: in.Limit, Wait: time.Duration(in.Wait) * time.Second, Stop: s.Done}
	for _, c := range s.Pack().Collections {
		if tokens.Offered(c) {
			q.Collections = append(q.Collections, c)
		}
	}
	page, err := s.Records.Changes(ctx, q)
	if p := programOf(ctx); err == nil && p != nil {
		_, err = s.Tokens.Check(p.secret) // it may have been revoked while it waited
	}
	if page.Anew {
		access.NoteWhole(ctx)
	}
	out := changesAnswer{Anew: page.Anew, Position: page.Position, More: page.More}
	for _, c := range page.Changes {
		out.Changes = append(out.Changes, changedOf(c))
	}
	return out, err
}

func changedOf(c changes.Change) changedRecord {
	r := changedRecord{Collection: c.Collection.ID, ID: c.ID.String(), Scope: string(c.Scope), Gone: c.Values == nil, Values: map[string]any{}}
	for _, f := range c.Collection.Fields {
		if f.KeptBy == "" && !r.Gone {
			r.Values[f.Name] = f.Present(c.Values[f.Name])
		}
	}
	return r
}
