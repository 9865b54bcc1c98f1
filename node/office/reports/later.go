package reports

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// This file compares a sent report with the registers. An answer keeps what the program counted for it, and the
// office's page counts again when it is opened. So no correction needs to know which reports it affects.

// ReportLaterCount is a cell for which the registers now give another number than when the report was sent.
type ReportLaterCount struct {
	Ref     string `json:"ref"`
	Name    string `json:"name"`
	Counted string `json:"counted" doc:"What was counted then, even if an officer typed over it."`
	Now     string `json:"now" doc:"Empty if the registers no longer give a number."`
}

// countingDigest identifies how a report's cells are counted: by which rules, form, ties, period and figures.
func (d *Desk) countingDigest(w *filling) string {
	text := fmt.Appendln(nil, figures.Definitions(d.Pack()), w.template, w.report.marks, w.ties, w.from, w.to)
	for _, in := range w.form.Inputs(nil) {
		if s := w.plan.Of(in.Ref); s != nil && s.Figure != nil { // Definitions lacks ratios and a province's figures.
			for _, part := range s.Figure.Parts() {
				text = fmt.Appendf(text, "%q %q\n", part.ID, part.Clauses())
			}
		}
	}
	return downlink.Digest(text)
}

// counts returns the numbers that the registers give for an answer's cells. The answer only names the rows of its
// lists. A list of records gets its [lengthAndDigest] in its first cell, since its texts show records as they are
// today.
func (d *Desk) counts(ctx context.Context, w *filling, answer form.Values) (form.Values, error) {
	inRows, err := d.count(ctx, w.report, w.form, answer)
	if err != nil {
		return nil, err
	}
	counts, lists := form.Values{}, map[*form.Table]map[int]string{}
	for _, in := range w.form.InputsOf(d.Office, answer) {
		found := w.found[in.Ref]
		if in.Table.Grows() {
			found = inRows.found[in.Ref]
		}
		if found.Value != "" && w.isRecounted(in) {
			counts[in.Ref] = found.Value
		}
		if in.Table.Grows() && in.Table.Shape == form.List && w.plan.Of(in.Ref) != nil {
			lists[in.Table] = map[int]string{}
		}
	}
	if len(lists) == 0 {
		return counts, nil
	}
	afresh, err := d.count(ctx, w.report, w.form, nil)
	if err != nil {
		return nil, err
	}
	listed := form.Values{}
	for ref, found := range afresh.found {
		listed[ref] = found.Value
	}
	for _, in := range w.form.Inputs(listed) {
		if rows, isList := lists[in.Table]; isList && listed[in.Ref] != "" {
			rows[in.Table.Index(in.Ref)] = fmt.Sprint(afresh.found[in.Ref].Records)
		}
	}
	for t, rows := range lists {
		counts[t.At(0, t.NameColumn)] = lengthAndDigest(rows)
	}
	return counts, nil
}

func isNumeric(in *form.Input) bool { return in.Kind == form.Number || in.Kind == form.Rate }

// isRecounted reports whether a cell is a number that can be counted again. People are counted only as they are today.
func (w *filling) isRecounted(in *form.Input) bool {
	return isNumeric(in) && !w.plan.Of(in.Ref).CountsPeople()
}

// lengthAndDigest returns a list's length, a space, and a short digest of its records' IDs, which are given by row.
func lengthAndDigest(rows map[int]string) string {
	digest := sha256.Sum256(fmt.Append(nil, slices.Sorted(maps.Values(rows))))
	return fmt.Sprintf("%d %x", len(rows), digest[:4])
}

// uncounted is kept for a cell among the [filling.presumedCounts] that had no count.
const uncounted = "-"

// presumedCounts returns an answer's numbers that are tied to the registers. Nearly all are sent as they were counted,
// so an answer keeps only the counts that differ from these, and even the longest has room for them.
func (w *filling) presumedCounts(office string, answer form.Values) form.Values {
	presumed := form.Values{}
	for _, in := range w.form.InputsOf(office, answer) {
		if answer[in.Ref] != "" && w.isRecounted(in) && w.plan.Of(in.Ref) != nil {
			presumed[in.Ref] = answer[in.Ref]
		}
	}
	return presumed
}

// isCompared reports whether a report has cells that are compared with the registers after it was sent. A disaster's
// numbers are recounted instead, and nothing may hold them up.
func (w *filling) isCompared() bool {
	return !w.disaster && slices.ContainsFunc(w.inputs, func(in *form.Input) bool { return w.plan.Of(in.Ref) != nil })
}

// tooManyCounts takes the place of the counting digest in an answer that has no room for its counts.
const tooManyCounts = "too many"

// countFields returns the fields in which an answer keeps its counts, within room bytes.
func (d *Desk) countFields(ctx context.Context, w *filling, answer form.Values, room int) ([]fields.Value, error) {
	if !w.isCompared() {
		return nil, nil
	}
	counts, err := d.counts(ctx, w, answer)
	if err != nil {
		return nil, err
	}
	for ref := range w.shares { // These follow from other cells, typed ones included.
		delete(counts, ref)
	}
	for ref, sent := range w.presumedCounts(d.Office, answer) {
		if counts[ref] = cmp.Or(counts[ref], uncounted); counts[ref] == sent {
			delete(counts, ref)
		}
	}
	encoded := counts.Encode()
	if len(encoded) > max(room, 0) {
		return []fields.Value{answers.Counting.Set(tooManyCounts)}, nil
	}
	kept := []fields.Value{answers.Counting.Set(d.countingDigest(w))}
	if encoded != "" {
		kept = append(kept, answers.Counts.Set(chunks(encoded)))
	}
	return kept, nil
}

// compareWithRegisters tells an office's page how the registers have come to differ from the report's last answer.
func (d *Desk) compareWithRegisters(ctx context.Context, w *filling, page *ReportPage) error {
	last := w.own().latest()
	// A period is counted only up to now, so a clock that is behind the sender's would miss a part of it.
	if w.disaster || d.Now().UnixMilli() < min(last.atMS, w.plan.PeriodEnd.UnixMilli()) {
		return nil
	}
	record, err := d.Engine.Get(ctx, last.storedIn(), last.id)
	if err != nil {
		return err
	}
	// An earlier release names no way of counting, and had other rules.
	if digest := answers.Counting.Get(record.Values); digest != d.countingDigest(w) {
		page.CountedOtherwise = digest != "" || w.isCompared()
		return nil
	}
	then, err := form.Decode(joined(answers.Counts.Get(record.Values)))
	if err != nil {
		return err
	}
	answer, err := form.Decode(joined(answers.Cells.Get(record.Values)))
	if err != nil {
		return err
	}
	now, err := d.counts(ctx, w, answer)
	if err != nil {
		return err
	}
	presumed := w.presumedCounts(d.Office, answer)
	for _, in := range w.form.InputsOf(d.Office, answer) {
		if was := cmp.Or(then[in.Ref], presumed[in.Ref], uncounted); was != uncounted && was != now[in.Ref] {
			page.Later = append(page.Later, laterCount(in, answer, was, now[in.Ref]))
		}
	}
	return nil
}

// laterCount describes a cell for which [Desk.counts] has given two different values.
func laterCount(in *form.Input, answer form.Values, was, now string) ReportLaterCount {
	name, t := cmp.Or(in.Name(), in.Cell()), in.Table
	switch {
	case !t.Grows():
	case t.Shape == form.List && in.Col == t.NameColumn:
		was, _, _ = strings.Cut(was, " ")
		if now, _, _ = strings.Cut(now, " "); was == now {
			name += " (số dòng; có dòng đã thay bằng dòng khác)"
		} else {
			name += " (số dòng)"
		}
	default:
		name = strings.TrimPrefix(answer[t.At(t.Index(in.Ref), t.NameColumn)]+", "+name, ", ")
	}
	return ReportLaterCount{in.Ref.String(), name, was, now}
}
