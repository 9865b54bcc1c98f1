package hamletforms

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
)

var errNoForm = node.Errorf(node.NotFound, "Không có phiếu này trên máy này.", "there is no such form on this machine")

func orNoForm(err error) error {
	if err == nil || node.CodeOf(err) == node.NotFound {
		return errNoForm
	}
	return err
}

// received is a form that an office has, with its definition in today's pack.
type received struct {
	id     crdt.RecordID
	values map[string]any
	form   Form
	c      *schema.Collection // its register; nil if this machine doesn't know that
}

// load returns errNoForm if this machine lacks the form.
func (s *Service) load(id crdt.RecordID) (received, error) {
	record, err := s.Unfiltered.Get(context.Background(), Collection, id)
	if err != nil {
		return received{}, orNoForm(err)
	}
	return receivedOf(s.Pack(), id, record.Values), nil
}

func receivedOf(pack *schema.Pack, id crdt.RecordID, values map[string]any) received {
	form, _ := FormOf(pack, forms.Form.Get(values))
	c, _ := pack.Collection(form.Collection)
	return received{id, values, form, c}
}

// visit is one request of an officer.
type visit struct {
	*Service
	ctx    context.Context
	caller route.Caller
	pack   *schema.Pack
	index  index
	lists  *lists
	seen   map[[2]string]bool // whether she may see the forms of a kind that were entered as a record
	twins  map[twin]int       // how many forms wait
}

// twin is what the forms about one household or person have in common.
type twin struct {
	place
	form string
	who  uint32
}

func (s *Service) visit(ctx context.Context, caller route.Caller) (*visit, error) {
	desk := &reports.Desk{Engine: s.Unfiltered, Pack: s.Pack, Now: s.Now}
	x, err := allForms(s.Unfiltered, s.Pack())
	v := &visit{s, ctx, caller, x.pack, x, newLists(ctx, s.Env, desk), map[[2]string]bool{}, map[twin]int{}}
	for _, r := range x.rows {
		if x.waits(r) && r.Who != 0 && r.Form != DangerForm {
			v.twins[twin{x.placeOf(r), r.Form, r.Who}]++
		}
	}
	return v, err
}

// sees is [Sees] for a form that isn't read.
func (v *visit) sees(r row) bool {
	key := [2]string{r.Form}
	if r.State == stateEntered && r.Form != DamageForm { // No household is restricted.
		key[1] = r.Record.String()
	}
	if _, known := v.seen[key]; !known {
		v.seen[key] = Sees(v.ctx, v.caller, v.pack, fields.Values(forms.Form.Set(key[0]), forms.Record.Set(key[1])))
	}
	return v.seen[key]
}

// Sees reports whether an officer who may read records may see a form. She needs the right to its register, and to its
// record if that was restricted.
func Sees(ctx context.Context, caller route.Caller, pack *schema.Pack, form map[string]any) bool {
	return receivedOf(pack, crdt.RecordID{}, form).isFor(ctx, caller)
}

func (f received) isFor(ctx context.Context, caller route.Caller) bool {
	return caller.Records.Sees(ctx, f.form.Collection, nil) && (f.c == nil || f.c.Secret == nil ||
		!caller.Records.HidesSave(ctx, f.c.ID, forms.Record.Get(f.values), nil))
}

// open returns a form that the officer may see.
func (v *visit) open(name string) (received, error) {
	id, err := route.RecordID(name)
	if err != nil {
		return received{}, errNoForm
	}
	if f, err := v.load(id); err != nil || f.isFor(v.ctx, v.caller) {
		return f, err
	}
	return received{}, errNoForm
}

// HamletFormCounts is what the menu and the settings show.
type HamletFormCounts struct {
	InUse   bool `json:"in_use" doc:"The province has switched phones on, or the office has a form."`
	Waiting int  `json:"waiting" doc:"Of those that the officer may see."`
	Settled int  `json:"settled" doc:"The entered and returned forms that an administrator can erase."`

	Requests []HamletRequestLine `json:"requests,omitempty" doc:"The open ones that are due, or have differing answers."`
}

// HamletRequestLine is a request of package hamletquestions in a list.
type HamletRequestLine struct {
	ID        string `json:"id"`
	Title     string `json:"title"`
	AskedMS   int64  `json:"asked_ms"`
	DueMS     int64  `json:"due_ms,omitempty"`
	Notice    bool   `json:"notice"`
	Closed    bool   `json:"closed"`
	Withdrawn bool   `json:"withdrawn"`
	Hamlets   int    `json:"hamlets"`
	Answered  int    `json:"answered"`
	Differs   bool   `json:"differs" doc:"Some hamlet's answers differ."`
}

type countInput struct {
	Before string `query:"before" format:"date" doc:"Count as settled only the forms received before this day."`
}

func (s *Service) count(ctx context.Context, caller route.Caller, in *countInput) (out HamletFormCounts, err error) {
	v, err := s.visit(ctx, caller)
	if err != nil {
		return out, err
	}
	reads := slices.Contains(s.Pack().Rights(caller.Officer.Roles), schema.Read)
	for _, r := range v.index.rows {
		if reads && v.index.waits(r) && v.sees(r) {
			out.Waiting++
		}
	}
	if reads && s.Requests != nil {
		if out.Requests, err = s.Requests(); err != nil {
			return out, err
		}
	}
	address, err := s.PhoneAddress(s.Unfiltered)
	out.InUse, out.Settled = len(v.index.rows) > 0 || address != "", len(s.settled(v.index, in.Before))
	return out, err
}

// HamletFormSearch chooses forms.
type HamletFormSearch struct {
	State  string `json:"state,omitempty" enum:"waiting,entered,returned"`
	Text   string `json:"text,omitempty" maxLength:"200" doc:"Words of its hamlet or answers; accents are ignored."`
	Record string `json:"record,omitempty" maxLength:"64" doc:"Only the forms that were entered as this record."`
	Offset int    `json:"offset,omitempty" minimum:"0"`
}

// HamletFormList has at most 200 of the forms that a search finds.
type HamletFormList struct {
	Forms  []HamletForm   `json:"forms" nullable:"false"`
	Total  int            `json:"total"`
	Counts map[string]int `json:"counts" doc:"How many the search finds in each state."`
	Unseen int            `json:"unseen,omitempty" doc:"All waiting forms of registers that the officer may not see."`
}

// HamletForm is a row of the list.
type HamletForm struct {
	ID         string `json:"id"`
	Form       string `json:"form" doc:"danger, damage, or register:COLLECTION."`
	Title      string `json:"title" doc:"Of the form."`
	Register   string `json:"register" doc:"Where it is entered; empty if this machine lacks it."`
	State      string `json:"state" enum:"waiting,entered,returned"`
	Hamlet     string `json:"hamlet" doc:"Its name today."`
	Name       string `json:"name" doc:"Whom it is about; empty for a danger."`
	Summary    string `json:"summary" doc:"Its answers, without the name, the kind of danger and the casualties."`
	House      string `json:"house,omitempty" doc:"How it describes a house, which an officer has to grade."`
	Danger     string `json:"danger,omitempty" doc:"The name of its kind."`
	Dead       int64  `json:"dead,omitempty"`
	Missing    int64  `json:"missing,omitempty"`
	Injured    int64  `json:"injured,omitempty"`
	ReceivedMS int64  `json:"received_ms" doc:"By the province."`
	Erased     bool   `json:"erased,omitempty" doc:"It can't be entered any more."`

	Photos []string `json:"photos" nullable:"false" doc:"The hashes of those on this machine."`
	Coming int      `json:"photos_coming,omitempty"`

	Corrects bool          `json:"corrects,omitempty" doc:"It replaces an earlier form."`
	Replaced bool          `json:"replaced,omitempty" doc:"A correction replaces it."`
	Twice    bool          `json:"twice,omitempty" doc:"Another form of its hamlet with the same name waits too."`
	Doubts   []HamletDoubt `json:"doubts,omitempty" doc:"While it waits: what an officer has to check."`

	Listed string `json:"listed,omitempty" doc:"While it waits: a record that is about the same household or person."`
	Unfit  int    `json:"unfit,omitempty" doc:"While it waits: how many answers the register doesn't take."`
	Reason string `json:"reason,omitempty" enum:"duplicate,unclear,elsewhere,call" doc:"Of its return, even an overruled one."`
	Record string `json:"record,omitempty" doc:"What it was entered as."`
	// A deleted record leaves its form entered, because it may have been deleted as a duplicate.
	RecordDeleted bool `json:"record_deleted,omitempty"`
	MayReopen     bool `json:"may_reopen,omitempty" doc:"It can be made to wait again."`
}

// HamletDoubt is a question about a proposed value.
type HamletDoubt struct {
	Field string    `json:"field"`
	Text  node.Text `json:"text"`
}

const formsPerPage = 200

func (s *Service) search(
	ctx context.Context, caller route.Caller, in *struct{ Body HamletFormSearch },
) (HamletFormList, error) {
	q, out := in.Body, HamletFormList{Forms: []HamletForm{}, Counts: map[string]int{}}
	v, err := s.visit(ctx, caller)
	if err != nil {
		return out, err
	}
	var found []row
	wanted := idIn(q.Record)
	for _, r := range v.index.rows {
		if v.index.waits(r) && !v.sees(r) {
			out.Unseen++
		}
		isOther := q.Record != "" && wanted != r.Own && (wanted != r.Record || r.State != stateEntered)
		if isOther || r.State == stateWaiting && !v.index.waits(r) || !v.sees(r) {
			continue
		}
		if q.Text != "" {
			if f, err := v.load(r.ID); err != nil {
				return out, err
			} else if !v.hasWords(f, q.Text) {
				continue
			}
		}
		if out.Counts[r.State]++; q.State == "" || r.State == q.State {
			found = append(found, r)
		}
	}
	slices.SortFunc(found, inListOrder)
	out.Total, found = len(found), found[min(q.Offset, len(found)):]
	for _, r := range found[:min(formsPerPage, len(found))] {
		f, err := v.load(r.ID)
		if err != nil {
			return out, err
		}
		form, err := v.describe(f)
		if err != nil {
			return out, err
		}
		out.Forms = append(out.Forms, form.HamletForm)
	}
	return out, nil
}

func (v *visit) hasWords(f received, text string) bool {
	said := []string{v.hamletOf(f), f.form.Title}
	for _, a := range answersOf(f.values) {
		said = append(said, f.present(a).Value)
	}
	words := " " + strings.Join(fold.Words(strings.Join(said, " ")), " ")
	return !slices.ContainsFunc(fold.Words(text), func(word string) bool { return !strings.Contains(words, " "+word) })
}

func (v *visit) hamletCode(f received) string {
	return v.pack.Successors.Hamlets.Successor(forms.Hamlet.Get(f.values))
}

func (v *visit) hamletOf(f received) string { return households.HamletName(v.pack, v.hamletCode(f)) }

// HamletFormDetails is a whole form.
type HamletFormDetails struct {
	HamletForm
	WrittenMS int64            `json:"written_ms" doc:"By the phone's clock, which may be wrong."`
	Answers   []HamletFormLine `json:"answers" nullable:"false"`
	Values    map[string]any   `json:"values" doc:"While it waits: what is proposed for a new record."`
	Update    map[string]any   `json:"update,omitempty" doc:"Proposed for the listed record. Null empties a field."`
	Amends    bool             `json:"amends,omitempty" doc:"The listed record is that of a form which it corrects."`
}

// HamletFormLine is an answer, written out in Vietnamese.
type HamletFormLine struct {
	Name  string `json:"name"`
	Label string `json:"label"`
	Value string `json:"value"`
	Unfit bool   `json:"unfit,omitempty" doc:"The register doesn't take it, so it isn't among the values."`
}

func (s *Service) read(ctx context.Context, caller route.Caller, in *formInput) (HamletFormDetails, error) {
	v, err := s.visit(ctx, caller)
	if err != nil {
		return HamletFormDetails{}, err
	}
	f, err := v.openToShow(in.ID)
	if err != nil {
		return HamletFormDetails{}, err
	}
	return v.describe(f)
}

// openToShow notes in the access log that she has read the record that the form is, or will become.
func (v *visit) openToShow(name string) (received, error) {
	f, err := v.open(name)
	if err != nil || f.c == nil {
		return f, err
	}
	v.caller.Opened(v.ctx, f.c, f.records(v.Scope)[0])
	return f, nil
}

func (v *visit) describe(f received) (out HamletFormDetails, err error) {
	out = HamletFormDetails{HamletForm: HamletForm{
		ID: f.id.String(), Form: forms.Form.Get(f.values), Title: f.form.Title, Register: f.form.Collection,
		State: stateOf(f.values), Hamlet: v.hamletOf(f), Name: forms.Name.Get(f.values), Summary: f.summary(),
		Dead: forms.Dead.Get(f.values), Missing: forms.Missing.Get(f.values), Injured: forms.Injured.Get(f.values),
		ReceivedMS: forms.Received.Get(f.values), Erased: isErased(f.values), Record: forms.Record.Get(f.values),
		Reason: forms.Returned.Get(f.values), Photos: []string{},
	}, WrittenMS: forms.Written.Get(f.values), Answers: []HamletFormLine{}, Values: map[string]any{}}
	if kind, is := forms.Danger.Lookup(f.values); is {
		out.Name, out.Danger = "", DangerLabel(kind)
	}
	for _, a := range answersOf(f.values) {
		out.Answers = append(out.Answers, f.present(a))
		if a.Name == HouseText {
			out.House = a.Value
		}
	}
	r := v.index.rows[f.id]
	out.Corrects, out.Replaced = len(v.index.ancestors(f.id)) > 0, v.index.isReplaced(r)
	out.Twice = v.index.waits(r) && v.twins[twin{v.index.placeOf(r), r.Form, r.Who}] > 1
	here, coming, err := v.photosOf(f)
	if err != nil {
		return out, err
	}
	for _, hash := range here {
		out.Photos = append(out.Photos, hash.String())
	}
	out.Coming = coming
	switch out.State {
	case stateReturned:
		out.MayReopen = true
	case stateEntered:
		return out, v.describeEntered(f, &out)
	default:
		return out, v.describeWaiting(f, &out)
	}
	return out, nil
}

func (v *visit) describeEntered(f received, out *HamletFormDetails) error {
	record, err := v.record(f, out.Record)
	if err != nil {
		return err
	}
	own, err := v.record(f, f.ownID(v.Scope).String())
	out.RecordDeleted, out.MayReopen = record == nil, own == nil && !v.index.replaced[f.id]
	return err
}

func (v *visit) describeWaiting(f received, out *HamletFormDetails) error {
	p, err := v.propose(f, "")
	for _, i := range p.unfit {
		out.Answers[i].Unfit = true
	}
	for _, d := range p.doubts {
		if question, ok := errors.AsType[*node.Error](d.why); ok {
			out.Doubts = append(out.Doubts, HamletDoubt{d.field, question.Message})
		}
	}
	out.Values, out.Update = f.shown(p.values), f.shown(p.update)
	out.Listed, out.Amends, out.Unfit = p.listed, p.amends, len(p.unfit)
	return err
}

func (f received) shown(values map[string]any) map[string]any {
	out := map[string]any{}
	for name, value := range values {
		if field, _ := f.c.Field(name); field.KeptBy == "" {
			if out[name] = value; value != nil {
				out[name] = field.Present(value)
			}
		}
	}
	return out
}

// record returns a record of a form's register, or nil if it is deleted or unknown.
func (s *Service) record(f received, name string) (*engine.View, error) {
	id, err := crdt.ParseRecordID(name)
	if err != nil || f.c == nil {
		return nil, nil
	}
	record, err := s.Unfiltered.Get(context.Background(), f.c.ID, id)
	if node.CodeOf(err) == node.NotFound {
		return nil, nil
	}
	return record, err
}

func (f received) question(name string) (Field, bool) {
	i := slices.IndexFunc(f.form.Fields, func(q Field) bool { return q.Name == name })
	if i < 0 {
		return Field{}, false
	}
	return f.form.Fields[i], true
}

// present prefers the pack's words to the phone's.
func (f received) present(a answer) HamletFormLine {
	q, _ := f.question(a.Name)
	if i := slices.IndexFunc(q.Choices, func(c Choice) bool { return c.Code == a.Value }); i >= 0 {
		a.Value = q.Choices[i].Label
	}
	switch day := strings.Split(a.Value, "-"); {
	case q.Type == "flag":
		a.Value = cmp.Or(map[string]string{"true": "Có", "false": "Không"}[a.Value], a.Value)
	case q.Type == "number":
		a.Value = strings.ReplaceAll(a.Value, ".", ",")
	case q.Type == "date":
		slices.Reverse(day)
		a.Value = strings.Join(day, "/")
	}
	a.Label, a.Value = cmp.Or(q.Label, a.Label, a.Name), strings.TrimSpace(a.Value+" "+q.Unit)
	return HamletFormLine{Name: a.Name, Label: a.Label, Value: a.Value}
}

func (f received) summary() string {
	var parts []string
	for _, a := range answersOf(f.values) {
		switch q, _ := f.question(a.Name); {
		case a.Name == HouseText || a.Name == DangerText:
			parts = slices.Insert(parts, 0, a.Value)
		case a.Name != f.form.NameField && q.Casualty == "" && a.Name != damageDay.Name():
			parts = append(parts, f.present(a).Label+": "+f.present(a).Value)
		}
	}
	return strings.Join(parts, "; ")
}

// photosOf returns those of a form's own and inherited photos that are on this machine, and how many more will come.
func (v *visit) photosOf(f received) (here []attach.Hash, coming int, err error) {
	line, err := v.lineOf(v.index, f)
	if err != nil {
		return nil, 0, err
	}
	for _, item := range filesOf(line) {
		file, err := schema.ParseFile(item)
		if err != nil {
			return nil, 0, err
		}
		if has, err := v.Photos.Has(file.Hash); err != nil {
			return nil, 0, err
		} else if has && !slices.Contains(here, file.Hash) {
			here = append(here, file.Hash)
		}
	}
	var expected []string
	for _, form := range line {
		expected = append(expected, forms.Announced.Get(form.values)...)
	}
	slices.Sort(expected)
	return here, max(0, len(slices.Compact(expected))-len(here)), nil
}
