package overview

import (
	"cmp"
	"slices"

	"github.com/vungxa/vungxa/sync/fleet"
)

// Contact is a commune's sync status at the province, judged against its usual sync interval.
type Contact struct {
	State          fleet.State
	LastMS         *int64 // when it was last in touch; nil if never
	MachineMissing bool   // the office is in touch, but one of its machines has long been absent
	Unheard        bool   // the server has gone back in time, and hasn't heard from the office since
}

// Coverage counts the communes whose figures are complete up to their last expected contact. A commune that syncs
// only on Fridays is complete on Thursday, although its machines are out of touch.
type Coverage struct {
	Communes int   `json:"communes" doc:"How many the figures are about."`
	Gaps     []Gap `json:"gaps" nullable:"false" doc:"The incomplete ones, the longest silent first."`
}

// Gap is a commune whose figures are incomplete.
type Gap struct {
	Code   string `json:"code" doc:"The commune's code."`
	Name   string `json:"name" doc:"The commune's name."`
	Reason string `json:"reason" enum:"never,late,explained,silent,cut,machine,unsent,restored" doc:"Why it is incomplete. never: no contact yet; late, silent: out of touch; explained: out of touch for a known reason; cut: revoked; machine: one of its machines is long absent; unsent: declared saves haven't arrived; restored: no contact since the server was restored."`
	LastMS *int64 `json:"last_ms" doc:"When it was last in touch; null: never."`
	Unsent int    `json:"unsent" doc:"Saves that its machines declared and that aren't here."`
}

// coverageOf returns how many communes' figures are complete, and which have gaps. It returns nil except at a province.
func (d *Desk) coverageOf(machines []Machine) *Coverage {
	if d.Contacts == nil {
		return nil
	}
	unsent := map[string]int{}
	for _, m := range machines {
		unsent[m.Commune] += orZero(m.Unsent)
	}
	c := &Coverage{Gaps: []Gap{}}
	successors := map[string]bool{} // whether each has a gap yet
	for code, saves := range unsent {
		successors[d.Pack.Successors.Communes.Successor(code)] = false
		contact := d.Contacts[code]
		if reason := contact.gapReason(saves); reason != "" {
			c.Gaps = append(c.Gaps, Gap{code, OfficeName(d.Pack, code), reason, contact.LastMS, saves})
		}
	}
	slices.SortFunc(c.Gaps, func(a, b Gap) int {
		return cmp.Or(cmp.Compare(orZero(a.LastMS), orZero(b.LastMS)), cmp.Compare(a.Code, b.Code))
	})
	// A merged commune has several offices, and the one that has been silent the longest stands for it.
	c.Communes, c.Gaps = len(successors), slices.DeleteFunc(c.Gaps, func(gap Gap) bool {
		successor := d.Pack.Successors.Communes.Successor(gap.Code)
		repeated := successors[successor]
		successors[successor] = true
		return repeated
	})
	return c
}

// gapReason returns why a commune's figures are incomplete, or "" if they aren't.
func (c Contact) gapReason(unsent int) string {
	switch {
	case c.LastMS == nil:
		return "never"
	case c.Unheard:
		return "restored"
	case c.State != fleet.Well && c.State != fleet.Due && c.State != fleet.New:
		return string(c.State)
	case c.MachineMissing:
		return "machine"
	case unsent > 0:
		return "unsent"
	}
	return ""
}
