package hamletforms

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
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

func (s *Service) allReceived() (all []received, err error) {
	records, err := forms.List(s.Unfiltered)
	pack, known := s.Pack(), map[string]received{}
	for _, r := range records {
		f, ok := known[forms.Form.Get(r.Values)]
		if !ok {
			f = receivedOf(pack, r.ID, r.Values)
			known[forms.Form.Get(r.Values)] = f
		}
		all = append(all, received{r.ID, r.Values, f.form, f.c})
	}
	return all, err
}

func receivedOf(pack *schema.Pack, id crdt.RecordID, values map[string]any) received {
	form, _ := FormOf(pack, forms.Form.Get(values))
	c, _ := pack.Collection(form.Collection)
	return received{id, values, form, c}
}

// visit is one request of an officer.
type visit struct {
	*Service
	ctx       context.Context
	caller    route.Caller
	pack      *schema.Pack
	disasters map[string]*disaster // by the day that they were looked up for
}

func (s *Service) visit(ctx context.Context, caller route.Caller) *visit {
	return &visit{s, ctx, caller, s.Pack(), map[string]*disaster{}}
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
	record, err := v.Unfiltered.Get(v.ctx, Collection, id)
	if err != nil {
		return received{}, orNoForm(err)
	}
	if f := receivedOf(v.pack, id, record.Values); f.isFor(v.ctx, v.caller) {
		return f, nil
	}
	return received{}, errNoForm
}

// HamletFormCounts is what the menu and the settings show.
type HamletFormCounts struct {
	InUse   bool `json:"in_use" doc:"The province has switched phones on, or the office has a form."`
	Waiting int  `json:"waiting" doc:"Of those that the officer may see."`
	Settled int  `json:"settled" doc:"The entered and returned forms that an administrator can erase."`
}

type countInput struct {
	Before string `query:"before" format:"date" doc:"Count as settled only the forms received before this day."`
}

func (s *Service) count(ctx context.Context, caller route.Caller, in *countInput) (out HamletFormCounts, err error) {
	all, err := s.allReceived()
	if err != nil {
		return out, err
	}
	reads := slices.Contains(s.Pack().Rights(caller.Officer.Roles), schema.Read)
	for _, f := range all {
		if reads && stateOf(f.values) == stateWaiting && f.isFor(ctx, caller) {
			out.Waiting++
		}
	}
	address, err := s.PhoneAddress(s.Unfiltered)
	out.InUse, out.Settled = len(all) > 0 || address != "", len(s.settled(all, in.Before))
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

	Listed string `json:"listed,omitempty" doc:"While it waits: a record that is about the same household or person."`
	Unfit  int    `json:"unfit,omitempty" doc:"While it waits: how many answers the register doesn't take."`
	Reason string `json:"reason,omitempty" enum:"duplicate,unclear,elsewhere,call" doc:"Of its return, even an overruled one."`
	Record string `json:"record,omitempty" doc:"What it was entered as."`
	// A deleted record leaves its form entered, because it may have been deleted as a duplicate.
	RecordDeleted bool `json:"record_deleted,omitempty"`
	MayReopen     bool `json:"may_reopen,omitempty" doc:"It can be made to wait again."`
}

const formsPerPage = 200

func (s *Service) search(
	ctx context.Context, caller route.Caller, in *struct{ Body HamletFormSearch },
) (HamletFormList, error) {
	v, q := s.visit(ctx, caller), in.Body
	out := HamletFormList{Forms: []HamletForm{}, Counts: map[string]int{}}
	all, err := s.allReceived()
	if err != nil {
		return out, err
	}
	isWanted := func(id crdt.RecordID) bool { return id.String() == q.Record }
	all = slices.DeleteFunc(all, func(f received) bool {
		if stateOf(f.values) == stateWaiting && !caller.Records.Sees(ctx, f.form.Collection, nil) {
			out.Unseen++
		}
		if q.Record != "" && !slices.ContainsFunc(f.records(s.Scope), isWanted) || !v.hasWords(f, q.Text) ||
			!f.isFor(ctx, caller) {
			return true
		}
		out.Counts[stateOf(f.values)]++
		return q.State != "" && stateOf(f.values) != q.State
	})
	slices.SortFunc(all, inListOrder)
	out.Total, all = len(all), all[min(q.Offset, len(all)):]
	for _, f := range all[:min(formsPerPage, len(all))] {
		form, err := v.describe(f)
		if err != nil {
			return out, err
		}
		out.Forms = append(out.Forms, form.HamletForm)
	}
	return out, nil
}

// inListOrder has the waiting forms first: dangers and casualties, and then the oldest. Of the others the newest lead.
func inListOrder(a, b received) int {
	order := func(f received) (rank int, at int64) {
		switch at = forms.Received.Get(f.values); {
		case stateOf(f.values) != stateWaiting:
			return 2, -at
		case forms.Danger.Has(f.values) || casualties(f.values) > 0:
			return 0, at
		}
		return 1, at
	}
	rankA, atA := order(a)
	rankB, atB := order(b)
	return cmp.Or(cmp.Compare(rankA, rankB), cmp.Compare(atA, atB), slices.Compare(a.id[:], b.id[:]))
}

func (v *visit) hasWords(f received, text string) bool {
	if text == "" {
		return true
	}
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
	WrittenMS int64          `json:"written_ms" doc:"By the phone's clock, which may be wrong."`
	Answers   []HamletAnswer `json:"answers" nullable:"false"`
	Values    map[string]any `json:"values" doc:"While it waits: what is proposed for a new record."`
}

// HamletAnswer is an answer, written out in Vietnamese.
type HamletAnswer struct {
	Name  string `json:"name"`
	Label string `json:"label"`
	Value string `json:"value"`
	Unfit bool   `json:"unfit,omitempty" doc:"The register doesn't take it, so it isn't among the values."`
}

func (s *Service) read(ctx context.Context, caller route.Caller, in *formInput) (HamletFormDetails, error) {
	v := s.visit(ctx, caller)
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
	}, WrittenMS: forms.Written.Get(f.values), Answers: []HamletAnswer{}, Values: map[string]any{}}
	if kind, is := forms.Danger.Lookup(f.values); is {
		out.Name, out.Danger = "", DangerLabel(kind)
	}
	for _, a := range answersOf(f.values) {
		out.Answers = append(out.Answers, f.present(a))
		if a.Name == HouseText {
			out.House = a.Value
		}
	}
	here, err := v.photosHere(f.values)
	if err != nil {
		return out, err
	}
	for _, hash := range here {
		out.Photos = append(out.Photos, hash.String())
	}
	out.Coming = max(0, len(forms.Announced.Get(f.values))-len(here))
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
	out.RecordDeleted, out.MayReopen = record == nil, own == nil
	return err
}

func (v *visit) describeWaiting(f received, out *HamletFormDetails) error {
	p, err := v.propose(f, "")
	for _, i := range p.unfit {
		out.Answers[i].Unfit = true
	}
	for name, value := range p.values {
		if field, _ := f.c.Field(name); field.KeptBy == "" {
			out.Values[name] = field.Present(value)
		}
	}
	out.Listed, out.Unfit = p.listed, len(p.unfit)
	return err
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
func (f received) present(a answer) HamletAnswer {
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
	return HamletAnswer{Name: a.Name, Label: a.Label, Value: a.Value}
}

func (f received) summary() string {
	var parts []string
	for _, a := range answersOf(f.values) {
		switch q, _ := f.question(a.Name); {
		case a.Name == HouseText || a.Name == DangerText:
			parts = slices.Insert(parts, 0, a.Value)
		case a.Name != f.form.NameField && q.Casualty == "":
			parts = append(parts, f.present(a).Label+": "+f.present(a).Value)
		}
	}
	return strings.Join(parts, "; ")
}

// photosHere returns those of a form's photos whose content is on this machine.
func (s *Service) photosHere(form map[string]any) (here []attach.Hash, err error) {
	for _, item := range files.Get(form) {
		file, err := schema.ParseFile(item)
		if err != nil {
			return nil, err
		}
		if has, err := s.Photos.Has(file.Hash); err != nil {
			return nil, err
		} else if has {
			here = append(here, file.Hash)
		}
	}
	return here, nil
}
