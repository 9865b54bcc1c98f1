package reports

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/engine"
)

// Filing is a person's decision on which reports belong to a disaster. It changes no answer.
//
// "merge" counts the other disasters' reports under this one, "undo" gives them back, and "separate" ends the proposal
// to merge. "move" counts one commune's report under the other disaster, or under a new one if none is named.
type Filing struct {
	Action  string   `json:"action" enum:"merge,undo,separate,move"`
	Others  []string `json:"others,omitempty" maxItems:"200" doc:"IDs of disasters. For a move, none means a new one."`
	Commune string   `json:"commune,omitempty" maxLength:"32" doc:"Whose report is moved, or alone is given back."`
}

var (
	errNotBuiltIn = invalid("Chỉ gộp hoặc chuyển được các báo cáo thiên tai lập trên biểu có sẵn.",
		"only disaster reports on the built-in form can be merged or moved")
	errMergedAway = node.Errorf(node.Conflict,
		"Có nơi đã gộp đợt đó vào một đợt khác. Hãy hoàn tác việc gộp ấy trước.",
		"one of the senders has that disaster merged into a third; undo that merge first")
	errNothingFiled = node.Errorf(node.Conflict, "Không còn gì để gộp, chuyển hay hoàn tác ở đây. Hãy xem lại.",
		"there is nothing left to merge, move or undo here; look again")
)

// filingPlan has a decision's changes for each commune.
type filingPlan map[crdt.Scope][]engine.Change

// File saves a decision in the scope of each commune that it concerns, so that their machines follow it. Repeating an
// interrupted one completes it. It returns the disaster to show next, since this one may have no report left.
func (d *Desk) File(ctx context.Context, officer, id string, decision Filing) (next Report, err error) {
	ids := map[string]bool{id: true}
	for _, other := range decision.Others {
		ids[other] = true
	}
	all, err := d.selected(ids, true)
	if err != nil {
		return next, err
	}
	var named []*report
	for _, id := range append([]string{id}, decision.Others...) {
		r := holderOf(all, id)
		if r == nil {
			return next, errNoReport
		}
		if !r.isEvent() {
			return next, errNotBuiltIn
		}
		named = append(named, r)
	}
	r, plan := named[0], filingPlan{}
	others, show := filter(named, func(other *report) bool { return other != r }), []string{r.id}
	switch decision.Action {
	case "merge":
		// A commune's own report joins the province's disaster, from whichever page she merges them.
		into := r
		if i := slices.IndexFunc(named, (*report).isFromProvince); d.SaveIn == nil && i >= 0 {
			into = named[i]
		}
		err = plan.merge(filter(named, func(other *report) bool { return other != into }), into)
	case "separate":
		for _, other := range others {
			plan.separate(r, other)
		}
	case "move":
		to, p := d.event(unusedID(all, r.began)), r.parts[downlink.ScopeOf(decision.Commune)]
		if p == nil || p.folder == nil || len(decision.Others) > min(1, len(others)) {
			return next, errNothingFiled
		}
		if len(others) > 0 {
			to = others[0]
		} else {
			to = d.event(to.id, p.threads[0].kind)
		}
		err, show = plan.move(p, r, to), []string{to.id}
		plan[p.scope] = append(plan[p.scope], keepSeparate(r.id, to.id))
	case "undo":
		plan.undo(r, decision)
		show = append(show, decision.Others...)
	}
	if err != nil {
		return next, err
	}
	if err := d.saveFilings(ctx, officer, r, plan); err != nil {
		return next, err
	}
	if all, err = d.events(); err != nil {
		return next, err
	}
	for _, id := range show {
		if shown := holderOf(all, id); shown != nil {
			return d.summary(shown), nil
		}
	}
	return d.summary(r), nil
}

func (p *part) fileUnder(id, under, kind string) engine.Change {
	return filings.Put(id, filings.Report.Set(id), filings.Other.Set(under), filings.Kind.Set(kind),
		filings.Number.Set(p.folder.lastFiling+1))
}

func keepSeparate(a, b string) engine.Change {
	return filings.Put(pairKey(a, b),
		filings.Report.Set(min(a, b)), filings.Other.Set(max(a, b)), filings.Separate.Set(true))
}

func (p *part) moveTo(id, to, kind string) engine.Change {
	change := p.fileUnder(id, to, kind)
	change.Key, change.Values[filings.Moved.Name()] = "move "+id, true
	return change
}

// isFromProvince reports whether an office was asked about a disaster, or had its report filed under it.
func (r *report) isFromProvince() bool {
	return r.askedMS > 0 || !slices.ContainsFunc(r.own().threads, func(t *thread) bool { return t.id == r.id })
}

func (plan filingPlan) merge(others []*report, into *report) error {
	for _, other := range others {
		for _, p := range other.parts {
			if p.folder == nil { // A restored province only supposes that it asked this commune.
				continue
			}
			if err := plan.free(p, into, others...); err != nil {
				return err
			}
			plan[p.scope] = append(plan[p.scope], p.fileUnder(other.id, into.id, into.kind()))
		}
	}
	return nil
}

func (plan filingPlan) move(p *part, from, to *report) error {
	for _, t := range p.threads {
		plan[p.scope] = append(plan[p.scope], p.moveTo(t.id, to.id, to.kind()))
	}
	return plan.free(p, to, from)
}

// free makes a target a disaster of its own again, if a commune has it merged into one of those that now go to it.
func (plan filingPlan) free(p *part, target *report, sources ...*report) error {
	path := p.folder.path(target.id)
	if len(path) == 1 {
		return nil
	}
	if findIn(sources, path[len(path)-1]) == nil {
		return errMergedAway
	}
	plan[p.scope] = append(plan[p.scope], p.fileUnder(target.id, target.id, ""))
	return nil
}

func (plan filingPlan) separate(a, b *report) {
	for scope := range b.parts {
		plan[scope] = append(plan[scope], keepSeparate(a.id, b.id))
	}
}

func (plan filingPlan) undo(r *report, decision Filing) {
	for scope, p := range r.parts {
		if decision.Commune != "" && scope != downlink.ScopeOf(decision.Commune) {
			continue
		}
		for _, t := range p.threads {
			if id, moved := p.cameFrom(t); moved && slices.Contains(decision.Others, id) {
				plan[scope] = append(plan[scope], p.moveTo(id, id, ""))
			} else if slices.Contains(decision.Others, id) {
				plan[scope] = append(plan[scope], p.fileUnder(id, id, ""), keepSeparate(id, r.id))
			}
		}
		if len(plan[scope]) > 0 && p.folder.filed[r.id] != "" { // Two machines had merged in opposite directions.
			plan[scope] = append(plan[scope], p.fileUnder(r.id, r.id, ""))
		}
	}
}

// cameFrom returns the ID that was last merged or moved to bring a thread to its disaster, or "" if it began there.
func (p *part) cameFrom(t *thread) (id string, moved bool) {
	switch path := p.folder.pathOf(t.id); {
	case len(path) > 1:
		return path[len(path)-2], false
	case path[0] != t.id:
		return t.id, true
	}
	return "", false
}

func (d *Desk) saveFilings(ctx context.Context, officer string, r *report, plan filingPlan) error {
	if len(plan) == 0 {
		return errNothingFiled
	}
	for scope, changes := range plan { // A save names each record once.
		slices.SortStableFunc(changes, func(a, b engine.Change) int { return cmp.Compare(a.Key, b.Key) })
		plan[scope] = slices.CompactFunc(changes, func(a, b engine.Change) bool { return a.Key == b.Key })
	}
	if d.SaveIn == nil {
		return d.saveAtOffice(ctx, officer, r, plan[r.own().scope]...)
	}
	out := r.outbox(officer)
	for _, scope := range slices.Sorted(maps.Keys(plan)) {
		for i := range plan[scope] {
			plan[scope][i].Collection = provinceFilings.Name()
		}
		out.Add(scope, plan[scope]...)
	}
	return out.Send(ctx, d.SaveIn)
}
