package pdftext

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/views/filetext"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// This file keeps the machine's texts in step with the register, and knows which documents wait to be read here.

// Follow drops the texts of files that their documents no longer have, and notes the documents that wait. Its first
// pass looks at all of them, since an earlier release may have erased some.
func (s *Service) Follow(ctx context.Context) error {
	s.keeping.Lock()
	defer s.keeping.Unlock()
	return s.follow(ctx)
}

func (s *Service) follow(ctx context.Context) (err error) {
	ids, revision, known := s.Unfiltered.ChangedSince(documents.Name(), s.revision)
	if !known || !s.counted {
		if ids, err = s.everyDocument(); err != nil {
			return err
		}
	}
	for _, id := range ids {
		if err := s.review(id); err != nil {
			return err
		}
		if err := ctx.Err(); err != nil {
			return err
		}
	}
	s.revision, s.counted = revision, true
	return nil
}

// everyDocument returns the documents that are stored, and those that have a text here. It reads none of them.
func (s *Service) everyDocument() ([]crdt.RecordID, error) {
	ids, err := filetext.Records(s.Store)
	c, has := s.Pack().Collection(documents.Name())
	if err != nil || !has {
		return nil, err
	}
	stored, err := s.Unfiltered.Candidates(c, subset.All{})
	ids = append(ids, stored...)
	slices.SortFunc(ids, compareIDs)
	return slices.Compact(ids), err
}

func compareIDs(a, b crdt.RecordID) int { return slices.Compare(a[:], b[:]) }

// review does the work of Follow for one document. A deleted one keeps its texts as it keeps its values, so that a
// citizen's request finds it. A restricted one has none, since they wouldn't be encrypted to the marked machines.
func (s *Service) review(id crdt.RecordID) error {
	c, _ := s.Pack().Collection(documents.Name())
	document, err := s.Unfiltered.GetHeld(c, id)
	if node.CodeOf(err) == node.Damaged {
		return nil // It changes when it is repaired.
	} else if err != nil && node.CodeOf(err) != node.NotFound {
		return err
	}
	if c.IsSecret(document.Values) || slices.Contains(document.Erased, documents.Words.Name()) {
		document.Values = nil
	}
	if err := filetext.Drop(s.Store, id, hashesOf(filesField.Get(document.Values), "")...); err != nil {
		return err
	}
	files, stale, err := s.lacking(id, document.Values)
	if delete(s.waiting, id); !document.Deleted && (stale || len(files) > 0) {
		if s.waiting == nil {
			s.waiting = map[crdt.RecordID]int64{}
		}
		s.waiting[id] = document.MadeMS
	}
	return err
}

// UnreadDocuments are incoming documents whose files wait to be read.
type UnreadDocuments struct {
	IDs []string `json:"ids" nullable:"false"`
}

// pending gives only IDs, the newest first. It doesn't read as the caller, since every open page asks and would fill
// the access log.
func (s *Service) pending(ctx context.Context, _ route.Caller, _ *struct{}) (UnreadDocuments, error) {
	s.keeping.Lock()
	defer s.keeping.Unlock()
	found := UnreadDocuments{IDs: []string{}}
	if err := s.follow(ctx); err != nil {
		return found, err
	}
	newerFirst := func(a, b crdt.RecordID) int {
		return cmp.Or(cmp.Compare(s.waiting[b], s.waiting[a]), compareIDs(a, b))
	}
	for _, id := range slices.SortedFunc(maps.Keys(s.waiting), newerFirst) {
		document, err := s.Unfiltered.Get(ctx, documents.Name(), id)
		if code := node.CodeOf(err); code == node.NotFound || code == node.Damaged {
			continue
		} else if err != nil {
			return found, err
		}
		if unread, err := s.unreadOf(id, document.Values); err != nil {
			return found, err
		} else if unread.Stale || len(unread.Files) > 0 {
			found.IDs = append(found.IDs, id.String())
		}
		if len(found.IDs) == engine.MaxPage {
			break
		}
	}
	return found, nil
}
