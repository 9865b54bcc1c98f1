package restricted

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

var (
	askToKeep = node.Text{
		VI: "Hồ sơ này, hoặc việc gốc của nó, đã được hạn chế người xem ở một máy trong lúc máy khác vẫn lưu " +
			"như hồ sơ thường. Nay hồ sơ đang tạm được hạn chế.",
		EN: "One machine restricted this record, or the one that it came from, while another saved it as an ordinary " +
			"one. It is restricted for now.",
	}
	askToReassign = node.Text{
		VI: "Việc này đang giao cho chính cán bộ bị phản ánh. Người đó không còn đọc được nội dung, nên " +
			"lãnh đạo cần giao lại.",
		EN: "This is assigned to the officer complained of. She can no longer read its text, so a leader has to " +
			"reassign it.",
	}
	stillListed = node.Text{
		VI: "Khi chưa thu hồi, ở máy không được đánh dấu người đó vẫn thấy số, ngày, trạng thái, người vào sổ " +
			"và vẫn đính kèm tệp được.",
		EN: "While she holds it, an unmarked machine still shows her its number, dates, status and who entered it, " +
			"and lets her attach files.",
	}
	alreadyStored = node.Text{
		VI: "Trước khi biết về hạn chế, các máy đã lưu nội dung và tệp ở dạng đọc được, nên có thể đã có người " +
			"xem, in hoặc xuất ra, kể cả cán bộ bị phản ánh.",
		EN: "Before they learned of the restriction, machines had stored its text and files readable. So " +
			"somebody may have read, printed or exported them, even the officer complained of.",
	}
	errNotALeader = node.Errorf(node.Forbidden, "Chỉ lãnh đạo mới quyết định được việc này.",
		"only a leader can decide this")
)

// Findings asks about the records that are restricted only by the safe reading, and about those that are assigned to
// the officer complained of.
func (v *Vault) Findings(context.Context) (all []findings.Finding, err error) {
	gaps, err := v.cfg.Unfiltered.RestrictionGaps()
	inConflict := func(f *schema.Field) bool { return f.Policy == schema.PolicyReview } // The inbox asks about those.
	for _, gap := range gaps {
		question, choice := askToKeep, findings.Choice{
			ID: "restrict", Text: node.Text{VI: "Giữ hạn chế người xem", EN: "Keep it restricted"},
			Apply: func(ctx context.Context, caller route.Caller) error { return v.closeGap(ctx, caller, gap) },
		}
		if gap.HeldByAccused {
			question, choice.ID, choice.Check = askToReassign, "unassign", v.checkLeader
			if v.Active() {
				question = node.Textf("%s %s", "%s %s", question, stillListed)
			}
			choice.Text = node.Text{
				VI: "Giữ hạn chế và thu hồi việc để giao cho người khác",
				EN: "Keep it restricted, and take it back for somebody else",
			}
		} else if gap.Deleted || !gap.Unstored || slices.ContainsFunc(gap.Disputed, inConflict) {
			continue
		}
		all = append(all, findings.Finding{
			Kind: "restriction", Records: []findings.Record{{Collection: gap.Collection.ID, ID: gap.ID}},
			Question: node.Text{VI: question.VI + " " + alreadyStored.VI, EN: question.EN + " " + alreadyStored.EN},
			Choices:  []findings.Choice{choice},
		})
	}
	return all, err
}

func (v *Vault) checkLeader(_ context.Context, caller route.Caller) error {
	if !v.cfg.LoadedPack.Oversees(caller.Officer.Roles) {
		return errNotALeader
	}
	return nil
}

// closeGap saves what restricting the origin would have saved, had that machine known the record. It goes past the
// caller's guards, since the drafter of an issued document couldn't be changed otherwise.
func (v *Vault) closeGap(ctx context.Context, caller route.Caller, gap engine.RestrictionGap) error {
	c := gap.Collection
	if gap.HeldByAccused { // This comes first: once its restriction is stored, the record may be locked here.
		change := engine.Change{Collection: c.ID, Record: &gap.ID, Values: map[string]any{c.AssignedField: nil}}
		save := engine.Save{Officer: caller.Officer.Name, Class: crdt.ClassRecords, Changes: []engine.Change{change}}
		if _, err := v.cfg.Unfiltered.Save(ctx, save); err != nil {
			return err
		}
	}
	return v.cfg.Unfiltered.StoreRestriction(ctx, caller.Officer.Name, c, gap.ID)
}
