package reports

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/records/views/derived"
)

const (
	// recountPause is the least time between two recounts that change neither casualties nor a range, so that entering
	// a hundred households doesn't send a hundred urgent answers.
	recountPause = 5 * time.Minute
	// recountAuthor stands for the officer in a recount.
	recountAuthor = "Tự đếm lại theo danh sách hộ"
)

// Recount sends an answer for each open disaster whose sent counts differ from the office's household list. It returns
// when to call it again although no record has changed, or 0.
func (d *Desk) Recount(ctx context.Context) (again time.Duration, err error) {
	defer d.kept.steps.Clear() // No workbook stays in memory for this.
	return d.recountAll(ctx)
}

func (d *Desk) recountAll(ctx context.Context) (again time.Duration, err error) {
	follows := func(r *report) bool { return r.isEvent() && r.due(r.own()) != 0 && r.own().followsList() }
	all, err := d.disastersWith(concern{name: "recounts", applies: func(all []*report) (bool, []derived.Source, error) {
		return slices.ContainsFunc(all, follows), nil, nil
	}})
	if err != nil {
		return 0, unlessUnreadable(err)
	}
	for _, r := range filter(all, follows) {
		postponed, failed := d.recount(ctx, r)
		if err = errors.Join(err, unlessUnreadable(failed)); postponed {
			again = time.Minute
		}
	}
	return again, err
}

func (d *Desk) recount(ctx context.Context, r *report) (postponed bool, err error) {
	f, err := d.form(ctx, r)
	if err != nil {
		return false, err
	}
	sent, err := d.merge(ctx, r, r.own())
	if err != nil {
		return false, err
	}
	list, err := d.countHouseholds(ctx, r, sent)
	if err != nil {
		return false, err
	}
	values, changed, next := maps.Clone(sent.values), form.Values{}, sent.next(list)
	behind := sent.isAheadOf(list)
	urgent := sent.countedApart() && !behind
	inputs, repeats := f.Inputs(nil), sent.isRecountOf(list)
	dead, missing := sent.cellAt(inputAt(inputs, deadCell)), sent.cellAt(inputAt(inputs, missingCell))
	for _, in := range inputs {
		c := sent.cellAt(in)
		// A machine that lacks counted entries sends only further casualties, since the others may never arrive.
		if m := list.follow(c, false); m.kind != "" && !repeats &&
			(!behind || c.topic.isCasualty() && m.span.High > c.spanOf(filter(c.writes, list.includes)).High) {
			result := c.after(next, in, "", m)
			values[in.Ref] = result.value(result.live(), "")
			changed[in.Ref] = m.encode(values[in.Ref])
			urgent = urgent || c.topic.isCasualty() || c.span().IsRange() != result.span().IsRange()
			if in.Ref == dead.ref {
				dead = result
			}
		}
	}
	// A recount of the same entries may lack this range, as those of release 1.0.0 do.
	marked := changed[missing.ref] != "" ||
		repeats && decodeMark(sent.heads[0].changed[missing.ref]).kind == markDoubted
	if m := list.doubtMissing(missing, dead); m.kind != "" && !marked && (!behind || changed[dead.ref] != "") {
		changed[missing.ref], urgent = m.encode(values[missing.ref]), true
	}
	last := r.own().latest()
	if !urgent && (len(changed) == 0 || last.recount && d.Now().Sub(d.at(last.atMS)).Abs() < recountPause) {
		return len(changed) > 0, nil
	}
	// The key follows from the content, so machines that make the same recount write one record.
	ids := r.answeredIDs()
	key := downlink.Digest(fmt.Appendln(nil, ids, sent.seen(), list.basis, values.Encode(), changed.Encode()))
	return false, d.saveAtOffice(ctx, recountAuthor, r, answers.Put(key, append(
		answerValues(ids[0], last.number+1, values), answers.Recount.Set(true), answers.Seen.Set(chunks(sent.seen())),
		answers.Changed.Set(chunks("|"+changed.Encode())), answers.Covers.Set(ids), answers.Basis.Set(list.basis),
	)...))
}

// isAheadOf reports whether entries were counted that this machine doesn't have.
func (m *merged) isAheadOf(list listCount) bool {
	return slices.ContainsFunc(m.cells, list.lags) ||
		slices.ContainsFunc(m.heads, func(v *revision) bool { return v.recount && !list.version.Includes(v.list) })
}

// isRecountOf reports whether the last answer has recounted the same entries. Machines that read them differently would
// otherwise correct each other for ever.
func (m *merged) isRecountOf(list listCount) bool {
	return len(m.heads) == 1 && m.heads[0].recount && m.heads[0].basis == list.basis
}

// countedApart reports whether the last answers have counted different versions of the list.
func (m *merged) countedApart() bool {
	counts := filter(m.heads, func(v *revision) bool { return v.basis != "" })
	return slices.ContainsFunc(counts, func(v *revision) bool { return v.basis != counts[0].basis })
}
