package api

import (
	"context"
	"strconv"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/office/mergers"
	"github.com/vungxa/vungxa/node/office/people/households/listing"
	"github.com/vungxa/vungxa/node/office/registers/batch"
	"github.com/vungxa/vungxa/node/office/registers/inboxapi"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/peers/fallback"
	"github.com/vungxa/vungxa/node/peers/online"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Info describes a node.
type Info struct {
	Name     string
	Role     string // "box", "laptop" or "province"
	Device   string // as crdt.Device.String writes it
	Scope    string
	Commune  *mergers.Commune // nil at a province
	Province string           // the province that this server belongs to or this office has joined; "" if none
	Demo     bool
	ReadOnly bool
	Lost     bool // the province has revoked this machine
	Main     bool // it holds its office's key
	Peers    []Peer
	Stuck    []inboxapi.Stuck // logs that a peer refuses

	MainAway *fallback.MainMachine // nil except on a PC whose main machine is away
	Link     *online.ProvinceLink  // nil on a server

	Protection protection.Protection
	Damage     recovery.Damage
	Checking   Checking
}

// Checking is the progress of the background check of the store against its digests.
type Checking struct{ Left, Total int64 } // in bytes; Left is 0 when it is done

// Peer is another device that this node syncs with, and the state of the connection to it. Cut means that the demo has
// disconnected it, and Lost that the province has revoked it.
type Peer struct {
	Device        string  `json:"device"`
	Name          string  `json:"name"`
	Role          string  `json:"role" doc:"box, laptop or province"`
	Connected     bool    `json:"connected"`
	Cut           bool    `json:"cut" doc:"The demonstration has disconnected it."`
	LastContactMS *int64  `json:"last_contact_ms"`
	Lost          bool    `json:"lost,omitempty" doc:"The province has revoked that machine."`
	Refuses       bool    `json:"refuses,omitempty" doc:"It hangs up on this machine, again and again: this one may have been revoked."`
	WhyNot        *string `json:"why_not" doc:"Why there is no connection, or what the peer does not take, as far as is known."`
}

type nodeAnswer struct {
	Name     string                    `json:"name"`
	Role     string                    `json:"role" enum:"box,laptop,province"`
	Device   string                    `json:"device"`
	Scope    string                    `json:"scope"`
	Commune  optional[mergers.Commune] `json:"commune"`
	Province string                    `json:"province" doc:"The name of the province whose server this is, or that the office has joined; empty: none."`
	Demo     bool                      `json:"demo"`
	ReadOnly bool                      `json:"read_only"`
	Lost     bool                      `json:"lost,omitempty" doc:"The province has revoked this machine: nothing that is saved here reaches another one."`
	Visited  bool                      `json:"visited" doc:"The page is seen from another machine."`
	Pack     packRef                   `json:"pack"`
	NowMS    int64                     `json:"now_ms"`
	Peers    list[Peer]                `json:"peers"`
	Unsent   unsent                    `json:"unsent"`

	MainAway *fallback.MainMachine `json:"main_away,omitempty" doc:"Only on a PC whose main machine is away."`
	Link     *online.ProvinceLink  `json:"province_link,omitempty" doc:"Only in an office."`

	Protection protection.Protection `json:"protection"`
	Damage     damage                `json:"damage"`
	Checking   checking              `json:"checking"`
	Views      list[view]            `json:"views" doc:"What is computed from the records, and how far it is."`
}

type view struct {
	Name     string `json:"name" enum:"kpi,search"`
	State    string `json:"state" enum:"ready,computing,behind,failed" doc:"computing: it is being rebuilt in the background; behind: it lacks the newest changes."`
	Done     uint64 `json:"done" doc:"Records read so far, while computing."`
	Unread   uint64 `json:"unread" doc:"Records that are damaged and so not in it."`
	Position uint64 `json:"position" doc:"How many changes of the store are in it."`
	Store    uint64 `json:"store" doc:"How many there are."`
}

func viewOf(v engine.ViewState) view {
	out := view{Name: v.Name, State: "ready", Done: v.Done, Unread: v.Unread, Position: v.Position, Store: v.Store}
	switch {
	case v.Err != nil && node.CodeOf(v.Err) != node.ReadOnly: // on a full disk it waits, and resumes by itself
		out.State = "failed"
	case !v.Ready:
		out.State = "computing"
	case v.Behind():
		out.State = "behind"
	}
	return out
}

type damage struct {
	Count    int    `json:"count" doc:"Places in the store that aren't as they were written."`
	ReadOnly bool   `json:"read_only" doc:"Nobody knows how far the damage goes: nothing is saved until the store is repaired."`
	SinceMS  *int64 `json:"since_ms"`
}

type checking struct {
	Left  int64 `json:"left" doc:"Bytes of the store that are still to be compared with their digests since the start; 0: all of it is as it was written, or told as damage. Answers rest on what was compared."`
	Total int64 `json:"total" doc:"Of how many, while any are left."`
}

type packRef struct {
	ID      string `json:"id"`
	Version string `json:"version"`
}

type unsent struct {
	Count    int    `json:"count" doc:"Saves held here that the province is not known to have received."`
	OldestMS *int64 `json:"oldest_ms"`
	Files    int    `json:"files,omitempty" doc:"Once count is 0: the same for attachments, up to 1,000."`
	// Carried lists who is carrying some of these saves.
	Carried list[load] `json:"carried" doc:"Who has some of them on the way: a laptop that isn't connected now and has signed for them, a USB drive, a courier. None of it has arrived."`
}

// load counts the unsent saves that one laptop, USB drive or courier is carrying.
type load struct {
	Name    string `json:"name" doc:"The name of the laptop, the USB drive or the courier."`
	Count   int    `json:"count" doc:"How many saves it carries or, within a record, how many of the record's values."`
	SinceMS int64  `json:"since_ms" doc:"When a USB drive or a courier was given it; 0: unknown."`
}

// loadsOf lists who carries unsent saves, for the page. It omits connected laptops, whose saves are here too.
func (s *server) loadsOf(all []engine.Load) (out []load) {
	if len(all) == 0 {
		return nil
	}
	connected := map[string]bool{}
	for _, p := range s.Node.Info().Peers {
		connected[p.Device] = p.Connected
	}
	for _, l := range all {
		name := l.Courier
		if name == "" {
			if connected[l.Device.String()] {
				continue
			}
			name = s.Node.DeviceName(l.Device)
		}
		out = append(out, load{name, l.Count, l.SinceMS})
	}
	return out
}

// unsent summarizes the saves that the province isn't known to have received.
func (s *server) unsent() (u unsent, err error) {
	if u.Count, u.OldestMS, err = s.status.Unsent(); err != nil || u.Count == 0 {
		if err == nil && s.Files.Unsent != nil {
			u.Files, err = s.Files.Unsent()
		}
		return u, err
	}
	loads, err := s.status.Loads()
	u.Carried = s.loadsOf(loads)
	return u, err
}

func (s *server) registerNode() {
	add := s.group(route.TagMachine, route.Everywhere)
	add(route.New(route.Get("/node", route.Anyone, "node",
		"This node, its peers, and what the province has not received."), s.node))
	add(route.New(route.Get("/schema", route.Anyone, "schema",
		"The pack: registers that the officer may see, their fields, code lists, and roles.").
		With(route.Policy{Tokens: true}).
		WithExample("/schema", ""),
		func(ctx context.Context, _ route.Caller, _ *struct{}) (schemaAnswer, error) {
			return schemaOf(s.Pack(), s.rightsOf(ctx), s.Node.BasicInfo().Role == "province"), nil
		}))
}

func (s *server) node(ctx context.Context, _ route.Caller, _ *struct{}) (nodeAnswer, error) {
	waiting, err := s.unsent()
	if err != nil {
		return nodeAnswer{}, err
	}
	states, err := s.status.Views()
	if err != nil {
		return nodeAnswer{}, err
	}
	var views []view
	for _, v := range states {
		views = append(views, viewOf(v))
	}
	i, p := s.Node.Info(), s.Pack()
	if s.seesOnlyFigures(ctx) {
		i.Peers = nil
	}
	return nodeAnswer{
		Name: i.Name, Role: i.Role, Device: i.Device, Scope: i.Scope,
		Commune: optional[mergers.Commune]{Value: i.Commune}, Province: i.Province,
		Demo: i.Demo, ReadOnly: i.ReadOnly, Lost: i.Lost, Visited: route.IsVisit(ctx),
		Pack:  packRef{p.ID, strconv.FormatUint(uint64(p.Version), 10)},
		NowMS: s.Now().UnixMilli(), Peers: i.Peers, Unsent: waiting, MainAway: i.MainAway, Link: i.Link,
		Protection: i.Protection,
		Damage:     damage(i.Damage),
		Checking:   checking(i.Checking),
		Views:      views,
	}, nil
}

type schemaAnswer struct {
	Pack        packAnswer          `json:"pack" doc:"Which pack, or set of definitions, this node runs."`
	Collections list[collection]    `json:"collections" doc:"The registers that the caller may see."`
	CodeLists   map[string]codeList `json:"code_lists" doc:"The lists that fields take their codes from, by the list's id."`
	Roles       list[role]          `json:"roles" doc:"What an officer may be here."`
}

type role struct {
	ID     string             `json:"id" doc:"The role's id."`
	Label  label              `json:"label" doc:"Its name for people."`
	Hint   label              `json:"hint" doc:"What the role is for."`
	Rights list[schema.Right] `json:"rights" enum:"read,write,figures,manage" doc:"What the role allows."`

	Withholds []schema.Right `json:"withholds,omitempty" enum:"export,delete,deleted,fee" nullable:"false" doc:"From a new officer."`
	Oversees  bool           `json:"oversees,omitempty" doc:"It leads the office."`
}

type packAnswer struct {
	ID      string `json:"id" doc:"The pack's id, such as commune."`
	Version string `json:"version" doc:"The pack's version."`
	Label   label  `json:"label" doc:"Its name for people."`
	Record  *label `json:"record,omitempty" doc:"What it calls a record. Absent: a dossier."`
}

type collection struct {
	ID         string                 `json:"id" doc:"The register's id, for {c} in a path."`
	Label      label                  `json:"label" doc:"Its name for people."`
	Title      string                 `json:"title" doc:"The field that names a record."`
	Code       *string                `json:"code" doc:"The field with a record's number, or null."`
	Status     *string                `json:"status" doc:"The field with a record's status, or null."`
	Columns    list[string]           `json:"columns" doc:"The fields that a list shows."`
	Sort       route.Sort             `json:"sort" doc:"The usual order of a list."`
	Source     *string                `json:"source" doc:"The legal text or other source that it follows."`
	Confidence workspace.Confidence   `json:"confidence" doc:"V: read in the primary text. S: from a secondary source. ?: looked for and not found."`
	Fields     list[field]            `json:"fields" doc:"The register's fields."`
	Sections   list[section]          `json:"sections" doc:"How a form groups the fields."`
	Statuses   optional[statuses]     `json:"statuses" doc:"Which statuses may follow each other. It is null if the register has no status."`
	Person     optional[personFields] `json:"person" doc:"Fields that say whom a record is about; null: nobody."`
	Copies     optional[copiesFields] `json:"copies" doc:"Fields of certified copies, which have a page of their own; null: these are none."`
	Moves      list[move]             `json:"moves" doc:"Steps that an officer is offered. Which are possible now, a record says."`

	DerivedStatuses list[derivedStatus] `json:"derived_statuses,omitempty" doc:"What its rows may show in place of the stored status."`

	DerivedFields  list[field]  `json:"derived_fields,omitempty" doc:"Not stored, but a search can filter by them."`
	DerivedColumns list[string] `json:"derived_columns,omitempty" doc:"The columns, with the usual derived ones."`

	CodePrefix string       `json:"code_prefix,omitempty" doc:"Shown before a yearly number, to tell its register."`
	Asks       list[string] `json:"asks,omitempty" doc:"What a new record's form shows first. The rest is folded."`

	Hamlet  string         `json:"hamlet,omitempty" doc:"The field with a record's hamlet."`
	Fee     *feeFields     `json:"fee,omitempty" doc:"The fields of a record's fee."`
	Answers *answersLayout `json:"answers,omitempty" doc:"What each procedure asks."`

	Assigned string `json:"assigned,omitempty" doc:"The field with who holds a record."`
	Due      string `json:"due,omitempty" doc:"The field with its deadline."`
	FirstDue string `json:"first_due,omitempty" doc:"The field in which the node keeps the first deadline; no form changes it."`
	Urgent   string `json:"urgent,omitempty" doc:"The field that marks a record as urgent."`

	Assignable bool             `json:"assignable,omitempty" doc:"A batch can assign its records."`
	Submit     *label           `json:"submit,omitempty" doc:"The step by which a batch can submit its records."`
	Printed    *printedRegister `json:"printed,omitempty" doc:"The register on paper."`

	Consecutive string       `json:"consecutive,omitempty" doc:"The field with its consecutive number of the year."`
	Official    string       `json:"official,omitempty" doc:"The field with its code in the national system."`
	Frozen      *frozenRules `json:"frozen,omitempty" doc:"When its records can't be changed any more."`

	Place    string               `json:"place,omitempty" enum:"settings" doc:"settings: it is found there and not in the menu, and needs the right manage to write. Absent: in the menu."`
	KeptBy   string               `json:"kept_by,omitempty" doc:"It is written by routes of its own alone, as /office/officers."`
	Retired  bool                 `json:"retired,omitempty" doc:"It takes no new records."`
	Secret   bool                 `json:"secret,omitempty" doc:"It can have restricted records."`
	Single   bool                 `json:"single,omitempty" doc:"It has one record: creating another changes that."`
	Defaults list[map[string]any] `json:"defaults,omitempty" doc:"What holds while it has no record. The office is to set its own."`
}

type derivedStatus struct {
	Code  string `json:"code" doc:"For the status of a search. If the status field has this code too, only the label is new."`
	Label label  `json:"label" doc:"Its name for people."`
}

type frozenRules struct {
	Statuses list[string] `json:"statuses" doc:"The statuses in which a record is frozen."`
	Except   list[string] `json:"except" doc:"The fields that can still be changed."`
}

type section struct {
	Label  label        `json:"label" doc:"Its name for people."`
	Fields list[string] `json:"fields" doc:"The names of its fields."`
}

type personFields struct {
	Name    string `json:"name" doc:"The field with the person's name."`
	Number  string `json:"number" doc:"The field with her identity number. This and the following are empty if there is no such field."`
	Phone   string `json:"phone" doc:"The field with her telephone number."`
	Address string `json:"address" doc:"The field with her address."`
	Email   string `json:"email" doc:"The field with her e-mail address."`
	Born    string `json:"born" doc:"The field with her date of birth."`
}

type copiesFields struct {
	Name    string `json:"name" doc:"The field with the applicant's name."`
	Paper   string `json:"paper" doc:"The field that names the paper."`
	Pages   string `json:"pages" doc:"The field with the number of pages."`
	Copies  string `json:"copies" doc:"The field with the number of copies."`
	Fee     string `json:"fee" doc:"The field with the fee."`
	At      string `json:"at" doc:"The field with the moment of certification."`
	Officer string `json:"officer" doc:"Who took the fee."`
	Signer  string `json:"signer" doc:"The field that names who signed."`
	Note    string `json:"note" doc:"The field for a remark."`
}

type move struct {
	ID     string       `json:"id" doc:"The step's id, for the path of /moves/{move}."`
	Label  label        `json:"label" doc:"Its name for people."`
	From   list[string] `json:"from" doc:"The statuses from which it can be taken."`
	To     string       `json:"to" doc:"The status after it; empty: it stays."`
	Asks   list[string] `json:"asks" doc:"The fields that the step needs values for."`
	Offers list[string] `json:"offers" doc:"The fields that it may be given values for."`
	Sets   list[string] `json:"sets" doc:"Moments that are now, unless they are said with it."`
	Clock  string       `json:"clock" enum:",pause,resume,extend,start" doc:"What it does to the due date."`
	Slip   string       `json:"slip" doc:"The form to print with it; empty: none."`
}

type statuses struct {
	Next nextOf `json:"next" doc:"For each status, those that may follow it."`
}

// nextOf maps each status to those that may follow it. It is null if no source defines that.
type nextOf map[string][]string

// Schema describes the type in the OpenAPI document as a nullable map of string lists.
func (nextOf) Schema(huma.Registry) *huma.Schema {
	return &huma.Schema{Type: huma.TypeObject, Nullable: true, AdditionalProperties: &huma.Schema{
		Type: huma.TypeArray, Items: &huma.Schema{Type: huma.TypeString},
	}}
}

type field struct {
	Name       string               `json:"name" doc:"The field's key in a record's values."`
	Label      label                `json:"label" doc:"Its name for people."`
	Type       string               `json:"type" enum:"text,multiline,code,date,datetime,bool,integer,list,decimal,money" doc:"What it holds."`
	Unit       string               `json:"unit,omitempty" doc:"What an integer or a decimal counts, such as ha."`
	List       *string              `json:"list" doc:"Code list of a code or list field."`
	LabelOf    *string              `json:"label_of" doc:"Code field whose label a form writes here when the code is chosen."`
	Required   bool                 `json:"required" doc:"A new record must have it."`
	Generated  string               `json:"generated" enum:",temporary,number,yearly" doc:"The program fills it: with a temporary code, or where this machine has a digit with a number of the office, counted by the day or by the year."`
	Review     bool                 `json:"review" doc:"Differing values wait for a person."`
	Filter     bool                 `json:"filter" doc:"A search can filter by it."`
	Sortable   bool                 `json:"sortable" doc:"A search can sort by it."`
	Person     bool                 `json:"person,omitempty" doc:"It holds a person's name."`
	Answer     bool                 `json:"answer,omitempty" doc:"It holds the answer to a procedure's question, which is personal data."`
	Retired    bool                 `json:"retired,omitempty" doc:"A form shows it only if it has a value."`
	Year       string               `json:"year,omitempty" doc:"The field that holds this date's year, if only that is known."`
	Source     *string              `json:"source" doc:"The legal text or other source that it follows."`
	Confidence workspace.Confidence `json:"confidence" doc:"V: read in the primary text. S: from a secondary source. ?: looked for and not found."`
	Hint       optional[label]      `json:"hint" doc:"A sentence that helps to fill it in, or null."`
	Form       string               `json:"form,omitempty" enum:"time,hours,year" doc:"time: an hour of the day, as 07:30; hours: a number of working hours; year: a calendar year."`
	Deadline   bool                 `json:"deadline,omitempty" doc:"It holds a deadline, or what becomes one in a linked record. At 00:00 office time it ends with that day. The record's own deadline may also be given as a day alone."`
	Link       *fieldLink           `json:"link,omitempty" doc:"It holds the id of the record that this one came from."`
	Max        int                  `json:"max" doc:"Longest text in characters; 0 where it doesn't apply."`
}

type codeList struct {
	Label      label                `json:"label" doc:"Its name for people."`
	Source     *string              `json:"source" doc:"The legal text or other source that it follows."`
	Confidence workspace.Confidence `json:"confidence" doc:"V: read in the primary text. S: from a secondary source. ?: looked for and not found."`
	Open       bool                 `json:"open" doc:"No official text is known: any code is taken, items are suggestions."`
	Records    string               `json:"records,omitempty" doc:"The register whose records are its items."`
	Items      list[codeItem]       `json:"items" doc:"The list's codes, in their order."`
}

type codeItem struct {
	Code  string `json:"code" doc:"The value that a record stores."`
	Label label  `json:"label" doc:"Its name for people."`
	Ended bool   `json:"ended,omitempty" doc:"It names a code in old records, and is no longer suggested."`

	Successor string `json:"successor,omitempty" doc:"The code of the hamlet that this one was merged into."`
	Listed    string `json:"listed,omitempty" doc:"A hamlet's name in its register, where a decision may have renamed it."`
	NoWork    bool   `json:"no_work,omitempty" doc:"It names an officer whose roles don't let her work on records."`
}

func schemaOf(p *schema.Pack, rights []schema.Right, province bool) schemaAnswer {
	out := schemaAnswer{
		Pack:      packAnswer{p.ID, strconv.FormatUint(uint64(p.Version), 10), labelOf(p.Label), nil},
		CodeLists: map[string]codeList{},
	}
	if p.Record.VI != "" {
		out.Pack.Record = new(labelOf(p.Record))
	}
	for _, c := range p.Collections {
		if may(rights, schema.Read, c) {
			described := collectionOf(p, c)
			if !province {
				described.addDerived(c)
			}
			out.Collections = append(out.Collections, described)
		}
	}
	for _, r := range p.RolesAt(province) {
		out.Roles = append(out.Roles, role{r.ID, labelOf(r.Label), labelOf(r.Hint), r.Rights, r.Withholds, r.Oversees})
	}
	for id, l := range p.CodeLists {
		out.CodeLists[id] = codeListOf(l)
	}
	return out
}

func (out *collection) addDerived(c *schema.Collection) {
	for _, f := range listing.Fields(c.ID, 0) {
		out.DerivedFields, out.DerivedColumns = append(out.DerivedFields, fieldOf(f)), listing.Columns(c, nil)
	}
}

// becomesDeadline reports whether a link copies a field into a deadline, as a task takes that of a conclusion.
func becomesDeadline(p *schema.Pack, origin *schema.Collection, field string) bool {
	for _, c := range p.Collections {
		for _, f := range c.Fields {
			if c.KPI != nil && f.Link != nil && f.Link.To == origin.ID && f.Link.Copies[c.KPI.Due] == field {
				return true
			}
		}
	}
	return false
}

func collectionOf(p *schema.Pack, c *schema.Collection) collection {
	out := collection{
		ID: c.ID, Label: labelOf(c.Label), Title: c.TitleField, Code: jsontype.OrNull(c.CodeField), Status: jsontype.OrNull(c.StatusField),
		Columns: c.Columns, Sort: route.Sort(c.Sort), Source: jsontype.OrNull(c.Source), Confidence: workspace.Confidence(c.Confidence),
		CodePrefix: c.CodePrefix, Asks: c.Asks,
		Place: c.Place, KeptBy: c.KeptBy, Single: c.Single, Defaults: c.Defaults, Retired: c.Retired,
		Secret:   c.Secret != nil,
		Assigned: c.AssignedField, FirstDue: c.Working().First, Urgent: c.Working().Urgent,
		Printed: printedRegisterOf(c),
	}
	for _, status := range facts.DerivedStatuses(c) {
		out.DerivedStatuses = append(out.DerivedStatuses, derivedStatus{status.Code, labelOf(status.Label)})
	}
	out.Official = c.OfficialField
	out.Assignable = workflow.IsWork(c)
	if m := batch.SubmitMove(c); m != nil {
		out.Submit = new(labelOf(m.Label))
	}
	if c.KPI != nil {
		out.Due = c.KPI.Due
	}
	if c.Numbering != nil {
		out.Consecutive = c.Numbering.Number
	}
	if c.Frozen != nil {
		out.Frozen = &frozenRules{c.Frozen.Statuses, c.Frozen.Except}
	}
	out.Hamlet, out.Fee, out.Answers = c.Working().Hamlet, (*feeFields)(c.Fee), answersLayoutOf(p, c)
	for _, f := range c.Fields {
		if f.KeptBy == "" {
			described := fieldOf(f)
			described.Deadline = c.IsDeadline(f.Name) || becomesDeadline(p, c, f.Name)
			out.Fields = append(out.Fields, described)
		}
	}
	for _, s := range c.Sections {
		out.Sections = append(out.Sections, section{labelOf(s.Label), s.Fields})
	}
	if c.StatusField != "" {
		out.Statuses.Value = &statuses{c.Next}
	}
	if c.Person != nil {
		who := personFields(*c.Person)
		out.Person.Value = &who
	}
	if c.Copies != nil {
		copies := copiesFields(*c.Copies)
		out.Copies.Value = &copies
	}
	for _, m := range c.Moves {
		out.Moves = append(out.Moves, moveOf(m))
	}
	return out
}

func moveOf(m *schema.Move) move {
	return move{m.ID, labelOf(m.Label), m.From, m.To, m.Asks, m.Offers, m.Sets, m.Clock, m.Slip}
}

func fieldOf(f *schema.Field) field {
	out := field{
		Name: f.Name, Label: labelOf(f.Label), Type: string(f.Type), List: jsontype.OrNull(f.List), LabelOf: jsontype.OrNull(f.LabelOf), Required: f.Required,
		Generated: f.Generated, Review: f.Review(), Filter: f.Filter, Sortable: f.Sortable, Person: f.Person,
		Source: jsontype.OrNull(f.Source), Confidence: workspace.Confidence(f.Confidence), Form: f.Form, Max: f.Max,
		Answer: f.Answer, Year: f.Year, Unit: f.Unit, Retired: f.Retired,
	}
	if fields.IsYear(f) {
		out.Form, out.Unit = "year", ""
	}
	if l := f.Link; l != nil {
		out.Link = &fieldLink{l.To, labelOf(l.Label), l.Asks, l.Counts != ""}
	}
	if f.Hint != (node.Text{}) {
		hint := labelOf(f.Hint)
		out.Hint.Value = &hint
	}
	return out
}

func codeListOf(l *schema.CodeList) codeList {
	out := codeList{Label: labelOf(l.Label), Source: jsontype.OrNull(l.Source), Confidence: workspace.Confidence(l.Confidence), Open: l.Open, Records: l.Records}
	for _, i := range l.Items {
		out.Items = append(out.Items, codeItem{i.Code, labelOf(i.Label), i.Ended, i.Successor, i.Listed, i.NoWork})
	}
	return out
}
