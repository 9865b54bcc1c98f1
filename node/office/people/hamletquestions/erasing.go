package hamletquestions

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/records/engine"
)

const followReason = "Biểu mà các thôn được hỏi đã bị xóa dữ liệu"

// FollowForms has the words of the requests erased that were asked for an own form which is erased, since they quote
// it. That includes those which arrive later. The hamlets' answers stay.
func (s *Service) FollowForms(ctx context.Context) error {
	forms, err := reports.ErasedOwnForms(s.Unfiltered, s.Pack())
	if err != nil {
		return err
	}
	var due []crdt.RecordID
	for _, form := range forms {
		found, err := requests.Where(having(s.Unfiltered, requests.Report, form), func(r engine.Placed) bool {
			return requests.Report.Get(r.Values) == form && requests.Title.Get(r.Values) != ""
		})
		if err != nil {
			return err
		}
		for _, r := range found {
			due = append(due, r.ID)
		}
	}
	if len(due) == 0 {
		return nil
	}
	words := []string{requests.Title.Name(), requests.Text.Name(), requests.Labels.Name()}
	return s.Erasures.OrderAll(ctx, auth.Officer{ID: program}, followReason, Collection, due, words)
}
