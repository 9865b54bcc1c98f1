package api

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

type deletedInput struct {
	C      string `path:"c" maxLength:"48" doc:"The register's id."`
	Cursor string `query:"cursor" maxLength:"4096" doc:"The value of next in the previous page."`
	Limit  int    `query:"limit" minimum:"1" maximum:"200" default:"50" doc:"The most items on a page."`
}

type deletedAnswer struct {
	Items list[recordAnswer] `json:"items" doc:"Newest deletion first."`
	Total int                `json:"total" doc:"How many deleted records the register has."`
	Next  *string            `json:"next" doc:"Send this as cursor to get the next page. It is null on the last page."`
}

type versionInput struct {
	C    string `path:"c" maxLength:"48" doc:"The register's id."`
	ID   string `path:"id" maxLength:"64" doc:"The record's id."`
	Body versionBody
}

type versionBody struct {
	Version string `json:"version" minLength:"1" doc:"The version of the record that you read, so that later changes aren't deleted unseen."`
}

func (s *server) registerDeletion() {
	add := s.group(route.TagRecords, route.Everywhere)
	const record = "/collections/{c}/records/{id}"
	add(route.New(route.Get("/collections/{c}/deleted", schema.Read, "deleted",
		"A page of a register's deleted records.").
		With(route.Policy{Tokens: true, Also: []schema.Right{schema.SeeDeleted}}).
		WithExample("/collections/petitions/deleted", ""), s.deleted))
	add(route.New(route.Post(record+"/delete", schema.Write, "delete",
		"Hide a record from every list. It can be restored.").
		With(route.Policy{Tokens: true, Also: []schema.Right{schema.Delete}}).
		WithExample("/collections/petitions/records/$ID/delete", `{"version": "$VERSION"}`), s.remove))
	add(route.New(route.Post(record+"/restore", schema.Write, "restore",
		"Restore a deleted record.").
		With(route.Policy{Tokens: true, Also: []schema.Right{schema.Delete, schema.SeeDeleted}}).
		WithExample("/collections/petitions/records/$ID/restore", `{"version": "$VERSION"}`), s.restore))
}

func (s *server) deleted(ctx context.Context, _ route.Caller, in *deletedInput) (deletedAnswer, error) {
	c, err := route.Collection(s.Pack(), in.C)
	if err != nil {
		return deletedAnswer{}, err
	}
	page, err := s.Records.Deleted(ctx, c.ID, in.Cursor, in.Limit)
	if err != nil {
		return deletedAnswer{}, err
	}
	access.NotePage(ctx, page.Total, page.Next == "")
	out := deletedAnswer{Total: page.Total, Next: jsontype.OrNull(page.Next)}
	for _, d := range page.Items {
		out.Items = append(out.Items, s.deletedOf(c, &d))
	}
	return out, nil
}

func (s *server) remove(ctx context.Context, _ route.Caller, in *versionInput) (recordAnswer, error) {
	return s.exist(ctx, in, engine.Change{Delete: true})
}

func (s *server) restore(ctx context.Context, _ route.Caller, in *versionInput) (recordAnswer, error) {
	return s.exist(ctx, in, engine.Change{Restore: true})
}

func (s *server) exist(ctx context.Context, in *versionInput, change engine.Change) (recordAnswer, error) {
	c, id, err := s.ws.Address(in.C, in.ID)
	if err != nil {
		return recordAnswer{}, err
	}
	change.Collection, change.Record, change.Seen = c.ID, &id, in.Body.Version
	if change.Delete {
		if err := s.saver(ctx).CheckDeletion(c, id); err != nil {
			return recordAnswer{}, err
		}
	}
	_, err = s.Records.Save(ctx, engine.Save{
		Officer: sessionOf(ctx).Officer.Name, Class: crdt.ClassRecords, Changes: []engine.Change{change},
	})
	if err != nil {
		return recordAnswer{}, err
	}
	return s.read(ctx, c, id)
}

func (s *server) readDeleted(ctx context.Context, c *schema.Collection, id crdt.RecordID) (recordAnswer, error) {
	d, err := s.Records.DeletedRecord(ctx, c.ID, id)
	if err != nil {
		return recordAnswer{}, err
	}
	out := s.deletedOf(c, d)
	out.Cells = map[string]cell{}
	return out, nil
}

func (s *server) deletedOf(c *schema.Collection, d *engine.Deleted) recordAnswer {
	r := s.recordOf(c, &d.View)
	r.Conflicts = nil // they are settled when it is restored
	r.Deleted = s.ws.DeletionOf(d.Deletion)
	return r
}
