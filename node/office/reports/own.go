package reports

import (
	"cmp"
	"context"
	"math"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// This file has an office's own forms: workbooks that it fills in for somebody else than its province. Their
// collections mirror those of requested reports, and nothing that lists, adds up or sends reports reads them.

const (
	ownPrefix  = "own-"
	ownAnswers = "own_form_answers" // with those fields of answers that an ordinary report has
)

var ownFiles = downlink.DeclareFiles("own_form_files", Keeper)

// ownForms has the fields of requests that describe a form, under the same names.
var ownForms = fields.Declare[struct {
	fields.Collection
	Source  fields.Text   `field:"Nguon"` // see FormSource.String
	Removed fields.Flag   `field:"DaBo"`
	MadeMS  fields.Number `field:"LapLuc"` // when it was last made
}]("own_forms", Keeper)

// FormSource is the attachment that an own form was made of. It is empty for a file from elsewhere.
type FormSource struct {
	Collection string `json:"collection" maxLength:"64"`
	Record     string `json:"record" maxLength:"64"`
	File       string `json:"file" maxLength:"100" doc:"Its hash."`
}

// String returns the source as it is stored.
func (s FormSource) String() string {
	return strings.TrimSpace(s.Collection + " " + s.Record + " " + s.File)
}

func sourceOf(form map[string]any) *FormSource {
	if parts := strings.Fields(ownForms.Source.Get(form)); len(parts) == 3 {
		return &FormSource{parts[0], parts[1], parts[2]}
	}
	return nil
}

func (r *report) isOwn() bool { return strings.HasPrefix(r.id, ownPrefix) }

// storedIn returns the collection that has the answer.
func (a answer) storedIn() string {
	if strings.HasPrefix(a.report, ownPrefix) {
		return ownAnswers
	}
	return answersCollection
}

func (d *Desk) keepsOwnForms() bool {
	_, known := d.Pack().Collection(ownForms.Name())
	return known && d.SaveIn == nil
}

// ownReports returns the own forms among some records with their answers, the newest first, except the erased ones.
func (d *Desk) ownReports(records fields.Records) (all []*report, err error) {
	if !d.keepsOwnForms() {
		return nil, nil
	}
	stored, err := ownForms.List(records)
	if err != nil {
		return nil, err
	}
	byID, ids := map[string]*report{}, map[string]bool{}
	for _, record := range stored {
		if r := requested([]engine.Placed{record}); !isErasedForm(record.Values) {
			r.source, r.closed = sourceOf(record.Values), ownForms.Removed.Get(record.Values)
			all, byID[r.id], ids[r.id] = append(all, r), r, true
		}
	}
	if len(all) == 0 {
		return nil, nil
	}
	err = selection{records: d.Engine, ids: ids}.EachPlaced(ownAnswers, func(record engine.Placed) error {
		a := readAnswer(record)
		p := byID[a.report].own()
		p.answers, p.answeredMS = append(p.answers, a), max(p.answeredMS, a.atMS)
		return nil
	})
	for _, r := range all {
		slices.SortFunc(r.own().answers, compareAnswers)
	}
	slices.SortFunc(all, func(a, b *report) int {
		return cmp.Or(cmp.Compare(b.askedMS, a.askedMS), cmp.Compare(a.id, b.id))
	})
	return all, err
}

func (d *Desk) only(id string) selection {
	return selection{records: d.Engine, ids: map[string]bool{id: true}}
}

func (d *Desk) findOwn(id string) (*report, error) {
	all, err := d.ownReports(d.only(id))
	if err != nil || len(all) == 0 {
		return nil, cmp.Or[error](err, errNoReport)
	}
	return all[0], nil
}

// OwnForms lists the office's own forms that the caller may see, without the removed ones. Unless allYears is set, it
// has those of the last thirteen months.
func (d *Desk) OwnForms(ctx context.Context, allYears bool) (list []Report, err error) {
	all, err := d.shownOwn(ctx, allYears)
	for _, r := range all {
		list = append(list, d.summary(r))
	}
	return list, err
}

func (d *Desk) shownOwn(ctx context.Context, allYears bool) (shown []*report, err error) {
	var records fields.Records = d.Engine
	if !allYears {
		since := d.Now().AddDate(0, -13, 0).UnixMilli()
		recent := subset.Dated{Field: ownForms.MadeMS.Name(), FromMS: since, ToMS: math.MaxInt64}
		records = fields.Candidates{Of: d.Engine, Subsets: []subset.Subset{recent}}
	}
	all, err := d.ownReports(records)
	for _, r := range all {
		if hidden, err := d.hides(ctx, r.source); err != nil {
			return nil, err
		} else if !hidden && !r.closed {
			shown = append(shown, r)
		}
	}
	return shown, err
}

// AdmitOwn returns an error if id names an own form whose source the caller may not see.
func (d *Desk) AdmitOwn(ctx context.Context, id string) error {
	if !strings.HasPrefix(id, ownPrefix) {
		return nil
	}
	r, err := d.findOwn(id)
	if err != nil {
		return err
	}
	if hidden, err := d.hides(ctx, r.source); hidden || err != nil {
		return cmp.Or[error](err, errNoReport)
	}
	return nil
}

// hides reports whether the caller may not see a source's record, which may have been restricted since.
func (d *Desk) hides(ctx context.Context, s *FormSource) (bool, error) {
	if s == nil || d.Sees == nil {
		return false, nil
	}
	v, err := s.read(ctx, d.Unguarded)
	if node.CodeOf(err) == node.NotFound { // Work isn't lost with its source.
		return false, nil
	}
	return err != nil || !d.Sees(ctx, s.Collection, v.Values), err
}

func (s FormSource) read(ctx context.Context, from Engine) (*engine.View, error) {
	id, err := crdt.ParseRecordID(s.Record)
	if err != nil || s.File == "" || len(strings.Fields(s.String())) != 3 {
		return nil, invalid("Không rõ tệp này thuộc hồ sơ nào.", "the file's record isn't named correctly")
	}
	return from.Get(ctx, s.Collection, id)
}

// checkSource refuses the file of a restricted record, because a form's copy of it reaches every machine unencrypted.
// It also refuses an erased record, and one whose erasure isn't for good, which [Desk.FollowSources] wouldn't notice.
func (d *Desk) checkSource(ctx context.Context, s FormSource) error {
	if s == (FormSource{}) {
		return nil
	}
	v, err := s.read(ctx, d.Engine)
	if err != nil {
		return err
	}
	c, _ := d.Pack().Collection(s.Collection)
	if c.Confidential || c.IsSecret(v.Values) || len(v.Erased) > 0 || c.Privacy.Reusable {
		return node.Errorf(node.Forbidden,
			"Tệp của hồ sơ này được bảo vệ nên không dùng làm biểu được. Hãy điền bằng Excel.",
			"this record's files are protected, so they can't become forms; fill it in with Excel")
	}
	return nil
}

// AddOwn saves a workbook as a form of the office. The same workbook, title, period and source are the same form, which
// takes the new ties, keeps its values, and comes back if it was removed.
func (d *Desk) AddOwn(ctx context.Context, officer string, o Order, source FormSource) (id string, err error) {
	if !d.keepsOwnForms() {
		return "", node.Errorf(node.NotFound, "Việc này làm ở máy của xã.", "this is done on an office's machine")
	}
	if err := d.checkSource(ctx, source); err != nil {
		return "", err
	}
	r, template, err := d.ordered(ctx, o)
	if err != nil {
		return "", err
	}
	r.id = ownPrefix + downlink.Digest([]byte(r.template + r.from + r.to + source.String() + r.title))[:12]
	if r.id, err = d.unerasedID(r.id); err != nil {
		return "", err
	}
	// With the ID at its end, no other form shares the copy. It comes after the form, by which an erasure finds it.
	copied := slices.Concat(template, []byte(r.id))
	r.template = downlink.Digest(copied)
	described := append(r.description(), ownForms.Source.Set(source.String()), ownForms.Removed.Set(false),
		ownForms.MadeMS.Set(d.Now().UnixMilli()))
	for _, change := range slices.Insert(ownFiles.Pieces(copied), 0, ownForms.Put(r.id, described...)) {
		if err := d.saveAtOffice(ctx, officer, r, change); err != nil {
			return "", err
		}
	}
	return r.id, nil
}

// RemoveOwn takes an own form off the list, or puts it back. Its values stay.
func (d *Desk) RemoveOwn(ctx context.Context, officer, id string, removed bool) error {
	r, err := d.findOwn(id)
	if err != nil {
		return err
	}
	return d.saveAtOffice(ctx, officer, r, ownForms.Update(r.own().requestID, ownForms.Removed.Set(removed)))
}
