package workflow

import (
	"context"
	"encoding/base64"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// noteQuoted stores, as a document is signed, the joint version of the records that it may quote. No clock is then
// needed to tell what was written in them afterwards.
func (s *saving) noteQuoted(ctx context.Context) error {
	f, ok := s.c.Kept(schema.KeeperSignature)
	if !ok || s.c.Signed != nil {
		return nil
	}
	quoted, err := s.quoted(ctx)
	if node.CodeOf(err) == node.Unavailable { // The index is being built.
		return nil // She can still sign. The document is then read as one that an earlier release has signed.
	}
	if err != nil || len(quoted) == 0 {
		return err
	}
	var seen crdt.Cell
	for _, v := range quoted {
		positions, err := engine.ParseVersion(v.Version)
		if err != nil {
			return err
		}
		for _, p := range positions {
			seen.Writes = append(seen.Writes, crdt.Write{Dot: crdt.Dot{Log: p.Log, Seq: p.Seq}})
		}
	}
	encoded, err := wire.EncodePositions(seen.Known())
	if version := base64.RawURLEncoding.EncodeToString(encoded); len(version) <= f.Max {
		s.said[f.Name] = version
	}
	return err
}

// quoted returns a document's origins, and the records that were made from the nearest of them.
func (s *saving) quoted(ctx context.Context) (all []*engine.View, err error) {
	whole := Office{Engine: s.Whole, Desk: s.Desk}
	if s.Whole == nil {
		whole.Engine = s.Engine
	}
	origins, err := whole.Origins(ctx, s.view)
	for _, origin := range origins {
		if origin.View != nil {
			all = append(all, origin.View)
		}
	}
	if err != nil || len(all) == 0 {
		return nil, err
	}
	for _, link := range s.Desk.Pack().LinksTo(all[0].Collection) {
		derived, err := whole.Children(ctx, link, all[0].ID)
		if err != nil {
			return nil, err
		}
		all = append(all, derived...)
	}
	return all, nil
}
