package lists

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// compared are the collections whose records decide what a list changes.
var compared = []string{
	households.Households, households.Residents, households.Reviews, households.Payments, duplicates.Collection,
}

// remainder is what an import still has to save. It is kept between the import's requests, because comparing the whole
// list again for each of them would take quadratic time.
type remainder struct {
	upload   [sha256.Size]byte
	revision uint64 // of the compared collections, as long as only this import changes them
	recent   bool   // it was used since the last call of releaseIfIdle

	pack     *schema.Pack
	listKey  string
	listCopy engine.Change
	saves    []func() engine.Change
}

// take removes at most n changes from the remainder, and returns them.
func (r *remainder) take(n int) (changes []engine.Change) {
	for _, save := range r.saves[:min(n, len(r.saves))] {
		change := save()
		if changes = append(changes, change); slices.Contains(compared, change.Collection) {
			r.revision++
		}
	}
	r.saves, r.recent = r.saves[len(changes):], true
	return changes
}

// remainderOf returns what is left to save of a list, or nil if it is imported. The caller holds s.busy.
func (s *Service) remainderOf(ctx context.Context, upload ListUpload) (*remainder, error) {
	expected := upload.Expect
	upload.Expect = ""
	encoded, err := json.Marshal(upload)
	if err != nil {
		return nil, err
	}
	digest, revision := sha256.Sum256(encoded), memo.Revision(s.Unfiltered, compared...)
	kept := s.unfinished
	s.unfinished = nil
	if kept != nil && expected == "" && kept.upload == digest && kept.revision == revision {
		return kept, nil
	}
	p, err := s.plan(ctx, upload)
	switch {
	case err != nil:
		return nil, err
	case p.preview.Problem != nil:
		return nil, &node.Error{Code: node.Invalid, Message: *p.preview.Problem}
	case expected != "" && expected != p.preview.Plan:
		return nil, node.Errorf(node.Conflict,
			"Sổ vừa thay đổi sau khi bạn xem trước. Hãy xem lại rồi nhập.",
			"the registers have changed since the preview; look at it again")
	case p.isImported():
		return nil, nil
	}
	return &remainder{
		upload: digest, revision: revision,
		pack: p.pack, listKey: p.listKey, listCopy: p.copyChange(upload.Source), saves: p.saves,
	}, nil
}

// releaseIfIdle frees the remainder of an import that hasn't gone on since the last call, and the inbox's records.
func (s *Service) releaseIfIdle(context.Context) error {
	s.asking.Lock()
	if !s.comparedLately {
		s.compared = nil
	}
	s.comparedLately = false
	s.asking.Unlock()

	s.busy.Lock()
	defer s.busy.Unlock()
	if s.unfinished != nil && s.unfinished.recent {
		s.unfinished.recent = false
	} else {
		s.unfinished = nil
	}
	return nil
}
