package api

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/people/households/listing"
	"github.com/vungxa/vungxa/node/office/registers/saving"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
)

const defaultLimit = 50

type searchInput struct {
	C    string `path:"c" maxLength:"48" doc:"The register's id."`
	Body route.SearchBody
}

type pageAnswer struct {
	Items  list[recordAnswer] `json:"items" doc:"The records of this page."`
	Total  int                `json:"total" doc:"How many records match, on all pages."`
	Next   *string            `json:"next" doc:"Send this as cursor to get the next page. It is null on the last page."`
	AsOfMS int64              `json:"as_of_ms" doc:"The moment of the answer, in Unix milliseconds."`

	Tally *listing.Tally `json:"tally,omitempty" doc:"Of households or residents, if the search asks for derived."`
}

type recordAnswer struct {
	ID         string               `json:"id" doc:"The record's id, which is the same on all machines."`
	Collection string               `json:"collection" doc:"The id of its register."`
	Version    string               `json:"version" doc:"The state that this answer shows. Send it back with a change."`
	Title      string               `json:"title" doc:"What people call the record, taken from its register's title field."`
	Values     map[string]any       `json:"values" doc:"Every field of the register's schema; null where it is missing."`
	Flags      list[workspace.Flag] `json:"flags" doc:"Checks that the record fails. They mark it, and don't refuse a save."`
	Conflicts  list[string]         `json:"conflicts" doc:"Fields in which a person has to settle something. Where the pack lets a rule choose, differing values stand in cells alone."`
	Tick       string               `json:"tick" enum:"here,office,province,covered" doc:"How far it has got: this machine, another of the office, the province, or a checkpoint that the province signed."`
	Carried    list[load]           `json:"carried" doc:"Who has some of it on the way to the province. None of it has arrived."`
	CreatedMS  int64                `json:"created_ms" doc:"When it was first saved, in Unix milliseconds."`
	UpdatedMS  int64                `json:"updated_ms" doc:"When it was last saved, in Unix milliseconds."`
	UpdatedBy  string               `json:"updated_by" doc:"The name of the officer or the program that saved it last."`

	CreatedUncertain bool `json:"created_uncertain,omitempty" doc:"created_ms comes from a wrong or doubted clock."`
	UpdatedUncertain bool `json:"updated_uncertain,omitempty" doc:"updated_ms comes from a wrong or doubted clock."`

	Damaged bool                `json:"damaged,omitempty" doc:"The record is here and can't be read; only in lists, and nothing else is set."`
	Edited  bool                `json:"edited,omitempty" doc:"It was deleted by someone who hadn't seen all of it; it is in no list."`
	Deleted *workspace.Deletion `json:"deleted,omitempty" doc:"It was deleted; restore takes that back. Values are what it said."`
	Cells   map[string]cell     `json:"cells,omitempty" doc:"Each field's values with their authors, by the field's name. Not in lists."`

	Ended     facts.Timing `json:"ended,omitempty" enum:"early,on_time,late" doc:"How it last ended. Not in lists."`
	Reopened  bool         `json:"reopened,omitempty" doc:"Its term runs from a reopening. Not in lists."`
	Reopening *reopening   `json:"reopening,omitempty" doc:"A value that would reopen it. Not in lists."`

	EarlierEndings list[string] `json:"earlier_endings,omitempty" doc:"Those that count although it was reopened."`

	Commune string          `json:"commune,omitempty" doc:"At a province: the name of the commune whose record it is."`
	Whose   string          `json:"whose,omitempty" doc:"Where the title field is a code: the title of the record that this one came from, or its person's name."`
	Task    *workspace.Task `json:"task,omitempty" doc:"The record as a line of a to-do list. In a search, only if it asks for tasks."`

	WhoseDetails string `json:"whose_details,omitempty" doc:"With whose: the hamlet and the household's number."`

	Passage *workspace.Passage `json:"passage,omitempty" doc:"In a search by text: where the record's files have it."`

	OfficerNames map[string]string `json:"officer_names,omitempty" doc:"At a province, by sign-in name. Not in lists."`

	Derived map[string]any `json:"derived,omitempty" doc:"By derived field, if a search asks for it; null: unknown."`

	Paid *int64 `json:"paid,omitempty" doc:"The đồng that were paid, less refunds. Absent until a fee has been taken."`

	Erased list[string] `json:"erased,omitempty" doc:"Fields that were erased for good, and take no value again."`

	Secret   bool                    `json:"secret,omitempty" doc:"Only a few may see it."`
	Locked   bool                    `json:"locked,omitempty" doc:"It is encrypted, and can't be read or changed here."`
	Overfull bool                    `json:"overfull,omitempty" doc:"Rival versions have made it too large, or a save didn't fit."`
	Progress *workspace.LinkProgress `json:"progress,omitempty" doc:"How much of what came from it is done. In lists that ask for it."`

	Due   *dueState                     `json:"due,omitempty" doc:"How it stands to its due date; absent: nothing is due."`
	Moves *list[workspace.PossibleMove] `json:"moves,omitempty" doc:"Steps that are possible now. Not in lists."`

	Steps    list[takenStep]      `json:"steps,omitempty" doc:"The steps that were taken, oldest first, without those taken back. Not in lists."`
	Requests list[pendingRequest] `json:"requests,omitempty" doc:"What waits for a leader. Not in lists."`
	TakeBack *lastStep            `json:"take_back,omitempty" doc:"The step that the officer may take back. Not in lists."`

	FirstDueByTermMS *int64 `json:"first_due_by_term_ms,omitempty" doc:"For a leader: the later first deadline that a late dossier's procedure gives it. Not in lists."`

	Objection  *takenStep   `json:"objection,omitempty" doc:"The step with which a leader has turned it down, while that stands. Not in lists."`
	Unanswered list[string] `json:"unanswered,omitempty" doc:"The fields of its required questions without an answer. Not in lists."`

	Files   *list[RecordFile]            `json:"files,omitempty" doc:"Its scans and other files, by name. Not in lists; absent where its register keeps none."`
	Printed *list[workspace.PrintedSlip] `json:"printed,omitempty" doc:"Slips that were printed of it, newest first. Not in lists; absent where none is printed of its register."`

	Submission *workspace.Submission `json:"submission,omitempty" doc:"Its way to the authority. Not in lists; absent where there is nothing to tell."`
}

type cell struct {
	Conflict bool          `json:"conflict" doc:"Machines have saved different values without knowing of each other."`
	Review   bool          `json:"review,omitempty" doc:"A person has to settle it."`
	Siblings list[sibling] `json:"siblings" doc:"The field's current values. There are several while they conflict."`
	Hidden   list[sibling] `json:"hidden,omitempty" doc:"What a revocation or a ruling of the province hides."`
}

type sibling struct {
	Value      any    `json:"value" doc:"The value, in the same form as in the record's values."`
	Officer    string `json:"officer" doc:"The name of the officer or the program that saved it."`
	Device     string `json:"device" doc:"The id of the machine on which it was saved."`
	DeviceName string `json:"device_name" doc:"The name of the machine on which it was saved."`
	AtMS       int64  `json:"at_ms" doc:"As its device's clock claimed."`
	Shown      bool   `json:"shown" doc:"It is the one that the record's values show."`
	Tick       string `json:"tick" enum:"here,office,province,covered" doc:"How far it has got: this machine, another of the office, the province, or a checkpoint that the province signed."`

	EffectiveMS int64          `json:"effective_ms,omitempty" doc:"The claim or, if that lies in the future, when the province committed it; 0: not believed."`
	Suspect     bool           `json:"suspect,omitempty" doc:"Its clock was wrong."`
	Uncertain   bool           `json:"uncertain,omitempty" doc:"Its clock was wrong or in doubt, or at_ms is to come."`
	Erased      bool           `json:"erased,omitempty" doc:"Its value was erased by law."`
	Replaced    list[replaced] `json:"replaced,omitempty" doc:"The values that it replaced."`
}

type replaced struct {
	Value      any    `json:"value" doc:"The earlier value."`
	Officer    string `json:"officer" doc:"The name of the officer or the program that saved it."`
	DeviceName string `json:"device_name" doc:"The name of the machine on which it was saved."`
	AtMS       int64  `json:"at_ms" doc:"When it was saved, in Unix milliseconds by that machine's clock."`
}

type changeBody struct {
	Version string         `json:"version" minLength:"1" doc:"The version of the record that you read. What others have saved since then isn't overwritten."`
	Values  map[string]any `json:"values" doc:"The fields to change, by name. null empties a field, and the others stay as they are."`
	Again   bool           `json:"again,omitempty" doc:"Save the values even if the record already shows them. This repeats a save that a peer refused."`

	Reason string `json:"reason,omitempty" doc:"Why a recorded date or payment is corrected. Programs need none."`

	KeepSignature bool `json:"keep_signature,omitempty" doc:"Refuse a change to what was signed, with an error at keep_signature. Otherwise it sends the record back for signature."`
}

type changeInput struct {
	C    string `path:"c" maxLength:"48" doc:"The register's id."`
	ID   string `path:"id" maxLength:"64" doc:"The record's id."`
	Body changeBody
}

func (s *server) registerRecords() {
	add := s.group(route.TagRecords, route.Everywhere)
	add(route.New(route.Post("/collections/{c}/search", schema.Read, "search",
		"A page of a register's records.").
		With(route.Policy{Tokens: true}).
		WithExample("/collections/petitions/search",
			`{"text": "den duong", "open": true, "limit": 20}`), s.search))
	op := route.Post("/collections/{c}/records", schema.Write, "create", "Save a new record.").
		With(route.Policy{Tokens: true, Idempotency: route.StoredKey}).
		WithExample("/collections/petitions/records", `{"values": {"NoiDung": "Đèn đường bị hỏng"}}`)
	op.Status = http.StatusCreated
	add(route.New(op, s.create))
	add(route.New(route.Get("/collections/{c}/records/{id}", schema.Read, "record",
		"One record, with every field's values and their authors.").
		With(route.Policy{Tokens: true}).
		WithExample("/collections/petitions/records/$ID", ""), s.record))
	add(route.New(route.Get("/collections/{c}/records/{id}/history", schema.Read, "history",
		"A record's saves, the newest first.").
		With(route.Policy{Tokens: true}).
		WithExample("/collections/petitions/records/$ID/history?limit=5", ""), s.history))
	add(route.New(route.Patch("/collections/{c}/records/{id}", schema.Write, "change",
		"Change some fields of a record.").
		With(route.Policy{Tokens: true}).
		WithExample("/collections/petitions/records/$ID",
			`{"version": "$VERSION", "values": {"NoiDung": "Hai đèn đường bị hỏng"}}`), s.change))
	s.group(route.TagReception, route.Everywhere)(route.New(route.Post("/collections/{c}/similar", schema.Write,
		"similar", "Records in which the person of a form that is being filled asks for the same: open ones, and "+
			"those of the last 30 days."), s.similar))
	s.registerDeletion()
}

func (s *server) search(ctx context.Context, _ route.Caller, in *searchInput) (pageAnswer, error) {
	c, err := route.Collection(s.Pack(), in.C)
	if err != nil {
		return pageAnswer{}, err
	}
	q, err := s.queryOf(c, in.Body)
	if err != nil {
		return pageAnswer{}, err
	}
	office := s.registers(ctx)
	if q.Tags, err = office.Tags(workflow.Whose(in.Body.Whose)); err != nil {
		return pageAnswer{}, err
	}
	page, err := s.Records.Search(ctx, q)
	if err != nil {
		return pageAnswer{}, err
	}
	access.NotePage(ctx, page.Total, page.Next == "")
	if in.Body.Whole && page.Next == "" {
		access.NoteWhole(ctx)
	}
	out := pageAnswer{Total: page.Total, Next: jsontype.OrNull(page.Next), AsOfMS: page.AsOfMS}
	for _, v := range page.Items {
		r := s.recordOf(c, v)
		if err := s.addWhose(ctx, c, v, &r); err != nil {
			return pageAnswer{}, err
		}
		if r.Passage, err = s.ws.PassageOf(c, v, q.Text); err != nil {
			return pageAnswer{}, err
		}
		if in.Body.Progress {
			if r.Progress, err = workspace.ProgressOf(ctx, office, v); err != nil {
				return pageAnswer{}, err
			}
		}
		if in.Body.Tasks {
			t, err := s.ws.TaskOf(ctx, v)
			if err != nil {
				return pageAnswer{}, err
			}
			r.Task = &t
		}
		out.Items = append(out.Items, r)
	}
	if in.Body.Derived {
		q.Viewer = s.viewer(ctx)
		err = s.addDerived(q, page, &out)
	}
	return out, err
}

func (s *server) addDerived(q engine.Query, page engine.Page, out *pageAnswer) error {
	if !s.listing().Derives(q.Collection, q.Viewer) {
		return nil
	}
	roll, err := s.Roll()
	if err != nil {
		return err
	}
	for i, v := range page.Items {
		out.Items[i].Derived = listing.Values(roll, v.Collection, v.ID)
	}
	tally, err := s.listing().Tally(q)
	out.Tally = &tally
	return err
}

func (s *server) queryOf(c *schema.Collection, b route.SearchBody) (engine.Query, error) {
	q := engine.Query{
		Collection: c.ID, Text: b.Text, Status: b.Status, Flagged: b.Flagged, Conflicted: b.Conflicted,
		Open: b.Open, Overdue: b.Overdue, Cursor: b.Cursor, Limit: b.Limit,
	}
	if q.Limit == 0 {
		q.Limit = defaultLimit
	}
	if b.Commune != "" {
		q.Scope = downlink.ScopeOf(b.Commune)
	}
	if b.Sort != nil {
		q.SortField, q.Desc = b.Sort.Field, b.Sort.Desc
	}
	if t, ok := node.ParseTick(b.Tick); ok {
		q.Tick = &t
	}
	for _, given := range b.IDs {
		id, err := route.RecordID(given)
		if err != nil {
			return q, err
		}
		q.IDs = append(q.IDs, id)
	}
	for i, f := range b.Filters {
		value, err := filterValue(c, f)
		if err != nil {
			return q, route.At(fmt.Sprintf("filters[%d].", i), err)
		}
		asked := engine.Filter{Field: f.Field, Op: engine.Op(f.Op), Value: value}
		if asked.Op == engine.Missing && f.Field == c.AssignedField && workflow.IsWork(c) {
			asked.Op, asked.Value = engine.Unassigned, workflow.FormerOfficers(s.Pack(), c)
		}
		q.Filters = append(q.Filters, s.desk().WithFormerCodes(c, asked))
	}
	return q.WithPredecessors(s.Pack()), nil
}

func filterValue(c *schema.Collection, f route.Filter) (any, error) {
	spec, ok := c.Field(f.Field)
	if derived := listing.Field(c.ID, f.Field); derived != nil {
		if spec, ok = derived, true; spec.List != "" { // Package listing reads the codes, of which there may be several.
			spec.Type = schema.Text
		}
	}
	if !ok {
		return nil, route.Invalid(node.FieldError{Field: "field", Message: node.Text{VI: "mẫu không có trường này", EN: "the pack has no such field"}})
	}
	value, fault := spec.Parse(f.Value)
	switch {
	case fault != nil:
		fault.Field = "value"
		return nil, route.Invalid(*fault)
	case (value == nil) != (engine.Op(f.Op) == engine.Missing):
		return nil, route.Invalid(node.FieldError{Field: "value", Message: node.Text{
			VI: "cần một giá trị, trừ khi lọc “để trống”", EN: "give a value, unless you filter for empty fields",
		}})
	}
	return value, nil
}

func (s *server) create(ctx context.Context, _ route.Caller, in *workspace.CreateInput) (recordAnswer, error) {
	request, err := requestOf(ctx, createRecord+" "+in.C, in.Body)
	if err != nil {
		return recordAnswer{}, err
	}
	saver := s.saver(ctx)
	saver.Request = request
	out, err := s.save(ctx, saver, in.C, engine.Change{}, in.Body.Values)
	if err != nil && request != nil {
		return s.firstRecord(ctx, in.C, *request, err)
	}
	return out, err
}

func (s *server) change(ctx context.Context, _ route.Caller, in *changeInput) (recordAnswer, error) {
	id, err := route.RecordID(in.ID)
	if err != nil {
		return recordAnswer{}, err
	}
	saver := s.saver(ctx)
	saver.Office.KeepSignature, saver.Reason = in.Body.KeepSignature, in.Body.Reason
	change := engine.Change{Record: &id, Seen: in.Body.Version, Anew: in.Body.Again}
	out, err := s.save(ctx, saver, in.C, change, in.Body.Values)
	if signed, ok := errors.AsType[*node.Error](err); ok && errors.Is(err, workflow.ErrSigned) {
		signed.Fields = []node.FieldError{{Field: "keep_signature", Message: signed.Message}}
	}
	return out, locateReason(err)
}

// saver returns the service that saves records in the name of the request's officer, and within her limits.
func (s *server) saver(ctx context.Context) saving.Saver {
	office := s.registers(ctx)
	office.Whole, office.History = s.Unfiltered, s.Unfiltered.History
	return saving.Saver{
		Office: office, SaveUnfiltered: s.Unfiltered.Save, Author: sessionOf(ctx).Officer.Name, Fees: s.feeGuard(ctx),
		OlderMachines: s.OlderMachines, Unfiltered: s.Unfiltered,
	}
}

func (s *server) saveThrough(
	ctx context.Context, c *schema.Collection, change engine.Change,
	store func(context.Context, engine.Save) ([]crdt.RecordID, error),
) (*engine.View, error) {
	saver := s.saver(ctx)
	saver.SaveUnfiltered = store
	return saver.Save(ctx, c, change)
}

// save parses a form's values, saves them, and answers with the record.
func (s *server) save(
	ctx context.Context, saver saving.Saver, collection string, change engine.Change, given map[string]any,
) (recordAnswer, error) {
	c, err := route.Collection(s.Pack(), collection)
	if err != nil {
		return recordAnswer{}, err
	}
	if change.Values, err = route.ParseValues(c, given); err != nil {
		return recordAnswer{}, route.At("values.", err)
	}
	v, err := saver.Save(ctx, c, change)
	if err != nil {
		return recordAnswer{}, route.At("values.", err)
	}
	if change.Record == nil && !c.Single {
		return s.wholeNew(ctx, c, v)
	}
	return s.whole(ctx, c, v)
}

func (s *server) record(ctx context.Context, _ route.Caller, in *workspace.RecordInput) (recordAnswer, error) {
	c, id, err := s.ws.Address(in.C, in.ID)
	if err != nil {
		return recordAnswer{}, err
	}
	out, err := s.read(ctx, c, id)
	if err == nil && out.Deleted != nil && !out.Edited {
		err = need(ctx, schema.SeeDeleted, c)
	}
	return out, err
}

func (s *server) read(ctx context.Context, c *schema.Collection, id crdt.RecordID) (recordAnswer, error) {
	v, err := s.Records.Get(ctx, c.ID, id)
	if node.CodeOf(err) == node.NotFound {
		return s.readDeleted(ctx, c, id)
	}
	if err != nil {
		return recordAnswer{}, err
	}
	return s.whole(ctx, c, v)
}

// whole returns a record's full response, with the details that lists omit, such as its steps, files and conflicts.
func (s *server) whole(ctx context.Context, c *schema.Collection, v *engine.View) (out recordAnswer, err error) {
	if out, err = s.wholeNew(ctx, c, v); err == nil {
		err = s.addTakeBack(ctx, c, v, &out)
	}
	return out, err
}

// wholeNew is whole for a record that has just been created, whose history needn't be read.
func (s *server) wholeNew(ctx context.Context, c *schema.Collection, v *engine.View) (out recordAnswer, err error) {
	out = s.recordOf(c, v)
	if err := s.addWhose(ctx, c, v, &out); err != nil {
		return recordAnswer{}, err
	}
	if out.Moves, err = s.ws.MovesOf(ctx, c, v); err != nil {
		return recordAnswer{}, err
	}
	if v.Locked {
		out.Moves = &list[workspace.PossibleMove]{}
	}
	out.Task = new(s.ws.NamedTask(ctx, c, v))
	for _, move := range *out.Moves {
		if move.Next && s.ws.MayStepOn(ctx, v) {
			out.Task.Next.Value = &move
		}
	}
	s.addSteps(c, v, &out)
	if s.Communes != nil {
		out.OfficerNames = s.ws.OfficerNames(ctx, c, v)
	}
	if out.Submission, err = s.ws.SubmissionOf(ctx, v); err != nil {
		return recordAnswer{}, err
	}
	if c.Slips != nil {
		out.Printed = workspace.PrintedOf(c, v)
	}
	if out.Files, err = s.filesOf(c, v); err != nil {
		return recordAnswer{}, err
	}
	if v.Edited {
		d, err := s.Records.DeletedRecord(ctx, c.ID, v.ID)
		if err != nil {
			return recordAnswer{}, err
		}
		out.Deleted = s.ws.DeletionOf(d.Deletion)
	}
	out.Cells = map[string]cell{}
	for name, view := range v.Cells {
		if f, ok := c.Field(name); ok && f.KeptBy == "" {
			out.Cells[name] = s.cellOf(f, view)
		}
	}
	return out, nil
}

func (s *server) recordOf(c *schema.Collection, v *engine.View) recordAnswer {
	r := recordAnswer{
		ID: v.ID.String(), Collection: v.Collection, Version: v.Version,
		Title: s.ws.TitleOf(c, v.Values), Secret: c.IsSecret(v.Values),
		CreatedUncertain: v.CreatedUncertain, UpdatedUncertain: v.UpdatedUncertain,
		Conflicts: v.Conflicts, Damaged: v.Damaged, Edited: v.Edited, Tick: v.Tick.String(), Carried: s.loadsOf(v.Carried), CreatedMS: v.CreatedMS, UpdatedMS: v.UpdatedMS, UpdatedBy: v.UpdatedBy,
	}
	r.Erased, r.Values = v.Erased, make(map[string]any, len(c.Fields))
	for _, f := range c.Fields {
		if f.KeptBy == "" {
			r.Values[f.Name] = f.Present(v.Values[f.Name])
		}
	}
	r.Locked, r.Overfull = v.Locked, v.Overfull
	if rounds := facts.Rounds(c, v.Values); len(rounds) > 1 {
		ended, _ := c.Field(c.KPI.Resolved)
		for _, round := range rounds[:len(rounds)-1] {
			r.EarlierEndings = append(r.EarlierEndings, fmt.Sprint(ended.Present(round[ended.Name])))
		}
	}
	if c.Fee != nil && v.Values[c.Fee.Paid] != nil {
		r.Paid = new(v.Paid.Total())
	}
	if s.Communes != nil {
		r.Commune = s.ws.CommuneOf(v)
	}
	if standing := s.desk().Standing(c, v.Values); standing != nil {
		r.Due = &dueState{standing.Says.VI, standing.Says.EN, standing.Late}
		if c.Done(v.Values) && slices.Contains(v.Conflicts, c.StatusField) {
			r.Due = &dueState{VI: "Chờ quyết định", EN: "Awaits a decision"}
		}
	}
	for _, f := range v.Flags {
		r.Flags = append(r.Flags, workspace.FlagOf(f))
	}
	return r
}

func (s *server) cellOf(f *schema.Field, v engine.CellView) cell {
	out := cell{Conflict: v.Conflict, Review: v.Review}
	for _, w := range v.Siblings {
		out.Siblings = append(out.Siblings, s.siblingOf(f, w))
	}
	for _, w := range v.Hidden {
		out.Hidden = append(out.Hidden, s.siblingOf(f, w))
	}
	return out
}

func (s *server) siblingOf(f *schema.Field, w engine.Sibling) sibling {
	out := sibling{
		Value: f.Present(w.Value), Officer: w.Officer, Device: w.Device.String(), DeviceName: s.Node.DeviceName(w.Device),
		AtMS: w.AtMS, Shown: w.Shown, Tick: w.Tick.String(),
		EffectiveMS: w.EffectiveMS, Suspect: w.Suspect, Uncertain: w.Uncertain, Erased: w.Erased,
	}
	for _, r := range w.Replaced {
		out.Replaced = append(out.Replaced, replaced{
			Value: f.Present(r.Value), Officer: r.Officer, DeviceName: s.Node.DeviceName(r.Device), AtMS: r.AtMS,
		})
	}
	return out
}

// listQuery converts the "search" part of an export request into a query for the records to export.
func (s *server) listQuery(ctx context.Context, collection string, search route.SearchBody) (q engine.Query, err error) {
	c, err := route.Collection(s.Pack(), collection)
	if err != nil {
		return q, err
	}
	if q, err = s.queryOf(c, search); err != nil {
		return q, route.At("search.", err)
	}
	q.Tags, err = s.registers(ctx).Tags(workflow.Whose(search.Whose))
	return q, err
}
