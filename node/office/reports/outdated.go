package reports

import (
	"context"
	"fmt"

	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/records/engine"
)

// markOutdated tells the centre whether the communes' answers have changed since the total that it has was approved.
// Only that fact goes up without a person, and no number.
func (t *Totals) markOutdated(ctx context.Context, up *engine.Engine, asked *report, approval engine.Placed) error {
	own, err := t.Desk.allCached()
	if err != nil {
		return err
	}
	outdated, sent := false, asked.own().latest()
	for _, r := range own {
		row := listRow{IDs: r.ids(), Basis: r.basis()}
		outdated = outdated || row.approvalState(map[string]engine.Placed{asked.id: approval}) == "outdated"
	}
	// After a restore the centre may have a later total, for which this approval can't vouch.
	if !outdated && sent.id != answers.IDOf(asked.own().scope, approval.ID.String()) {
		return nil
	}
	if sent.outdated == outdated {
		return nil
	}
	save := answers.NewSave(t.Province, answers.Update(sent.id, answers.Outdated.Set(outdated)))
	save.Class = asked.class()
	_, err = up.Save(ctx, save)
	return err
}

// allCached is like all, for a caller that runs after every save and changes none of the reports.
func (d *Desk) allCached() ([]*report, error) {
	revision := memo.Revision(d.Engine, append(Collections(), approvals.Name())...)
	return cached(&d.kept, "all", fmt.Sprint(revision), d.all)
}
