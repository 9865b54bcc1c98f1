// Package staff has the routes by which an administrator adds and changes officers, and gives them sign-in codes.
//
// It also takes officers from a list (read.go). Package officers keeps the staff, and package signin keeps
// each machine's sign-in list in step with it.
package staff

import (
	"bytes"
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Handlers has what the routes that manage officers need.
type Handlers struct {
	Pack   func() *schema.Pack
	Auth   *auth.Auth
	Office *officers.Office
	Proxy  string // the page's public name, or ""
	// Machine returns a device's name, and reports whether it is this machine, which "" also stands for.
	Machine func(device string) (self bool, name string)
}

// officeOfficer is an officer as the office's administrators see her.
type officeOfficer struct {
	ID          string                `json:"id" doc:"The handle by which they sign in."`
	Name        string                `json:"name"`
	Post        string                `json:"post,omitempty"`
	Roles       jsontype.List[string] `json:"roles"`
	Fields      jsontype.List[string] `json:"fields" doc:"Fields of work: codes of the list LinhVuc."`
	StandIn     string                `json:"stand_in" doc:"Handle of who stands in for them; empty: nobody."`
	Left        *string               `json:"left" doc:"The day from which they don't work here, and don't sign in; null: they do."`
	PasswordSet bool                  `json:"password_set" doc:"At this machine."`
	LastSeenMS  *int64                `json:"last_seen_ms" doc:"When they last signed in at this machine."`
	OfficerLimits
}

// OfficerFields is what an administrator enters about an officer. Fields are her fields of work, and StandIn is the
// handle of the officer who covers for her.
type OfficerFields struct {
	Name    string   `json:"name" maxLength:"200"`
	Post    *string  `json:"post,omitempty" maxLength:"200" doc:"Absent: it stays as it is."`
	Roles   []string `json:"roles" maxItems:"16" nullable:"false"`
	Fields  []string `json:"fields,omitempty" maxItems:"64" nullable:"false"`
	StandIn string   `json:"stand_in,omitempty" maxLength:"64"`
	OfficerLimits
}

// officer returns the officer that a request describes. post is hers unless the request has one.
func (f OfficerFields) officer(id, post string) officers.Officer {
	post = *cmp.Or(f.Post, &post)
	return officers.Officer{ID: id, Name: f.Name, Post: post, Roles: f.Roles, Fields: f.Fields, StandIn: f.StandIn}
}

type officerChange struct {
	OfficerFields
	Left string `json:"left,omitempty" maxLength:"10" doc:"As 2026-11-23; absent: they work here."`
}

// CodeAnswer is the response with a one-time sign-in code for an officer, which expires at UntilMS.
type CodeAnswer struct {
	Code       string `json:"code" doc:"For one sign-in. Who signs in by it may set a password without the old one."`
	UntilMS    int64  `json:"until_ms"`
	DeviceName string `json:"device_name" doc:"The machine at which it is good. Another machine takes it once the officer is known there."`
	Link       string `json:"link,omitempty" doc:"It signs in with the code at the public address, if the page has one."`
}

type addOfficerInput struct{ Body OfficerFields }

type addedOfficer struct {
	Officer officeOfficer `json:"officer"`
	CodeAnswer
}

type changeOfficerInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body officerChange
}

type codeInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body codeOrder
}

type codeOrder struct {
	Device string `json:"device,omitempty" maxLength:"64" doc:"Another machine of the office; empty: this one."`
}

// Routes returns the routes that list, add and change officers.
func (h Handlers) Routes() []route.Route {
	op := route.Post("/office/officers", schema.Manage, "add-officer",
		"Add an officer, with a one-time code for the first sign-in at this machine.").
		With(route.Policy{Idempotency: route.CachedKey})
	op.Status = http.StatusCreated
	return route.Group(route.TagOfficers, route.Everywhere,
		route.New(route.Get("/office/officers", schema.Manage, "office-officers",
			"Who works at the office, and who has left, by name."), h.listOfficers),
		route.New(op, h.addOfficer,
			route.Audit(audit.Officer, func(_ *addOfficerInput, out addedOfficer) string {
				return rolesOf(&out.Officer)
			})),
		route.New(route.Put("/office/officers/{id}", schema.Manage, "change-officer",
			"Change an officer. The last administrator stays one."), h.changeOfficer,
			route.Audit(audit.Officer, func(_ *changeOfficerInput, out officeOfficer) string { return rolesOf(&out) })),
		route.New(route.Post("/office/officers/{id}/code", schema.Manage, "officer-code",
			"Make a one-time code for a first sign-in or a forgotten password, at this machine or another one of the "+
				"office. Another one needs no connection for it."),
			h.officerCode,
			route.Audit(audit.OfficerCode, func(in *codeInput, out CodeAnswer) string {
				return strings.Trim(in.ID+", "+out.DeviceName, ", ")
			})),
	)
}

func (h Handlers) listOfficers(context.Context, route.Caller, *struct{}) (jsontype.List[officeOfficer], error) {
	all, err := h.Office.List()
	if err != nil {
		return nil, err
	}
	if c, ok := h.Pack().Collection(officers.Collection); ok {
		name, _ := c.Field(c.TitleField)
		slices.SortStableFunc(all, func(a, b officers.Officer) int {
			return bytes.Compare(name.SortKey(a.Name), name.SortKey(b.Name))
		})
	}
	out := jsontype.List[officeOfficer]{}
	for _, o := range all {
		out = append(out, h.officerOf(o))
	}
	return out, nil
}

func (h Handlers) officerOf(o officers.Officer) officeOfficer {
	out := officeOfficer{
		ID: o.ID, Name: o.Name, Roles: o.Roles, Fields: o.Fields, StandIn: o.StandIn, Left: jsontype.OrNull(o.Left),
	}
	out.Post, out.OfficerLimits = o.Post, OfficerLimits{o.Withheld, &o.FieldsOnly, &o.SeesResidents}
	for _, here := range h.Auth.Officers() {
		if here.ID == o.ID {
			out.PasswordSet = here.PasswordSet
		}
	}
	if seen := h.Auth.LastSeenMS(o.ID); seen != 0 {
		out.LastSeenMS = &seen
	}
	return out
}

func (h Handlers) addOfficer(
	ctx context.Context, caller route.Caller, in *addOfficerInput,
) (addedOfficer, error) {
	by := caller.Officer.Name
	o := in.Body.officer("", "")
	if _, protected := h.Auth.Policy(); protected {
		o.Withheld = h.Pack().WithheldAtFirst(o.Roles)
	}
	o.Limits = in.Body.over(o.Limits)
	o, err := h.Office.Add(ctx, by, o)
	if err != nil {
		return addedOfficer{}, err
	}
	out := addedOfficer{}
	out.Officer = h.officerOf(o)
	out.CodeAnswer, err = h.newCode(ctx, caller.Officer, o.ID, "")
	return out, err
}

func (h Handlers) changeOfficer(
	ctx context.Context, caller route.Caller, in *changeOfficerInput,
) (officeOfficer, error) {
	before, err := h.Office.Find(in.ID)
	if err != nil {
		return officeOfficer{}, err
	}
	o := in.Body.officer(in.ID, before.Post)
	o.Left, o.Limits = in.Body.Left, in.Body.over(before.Limits)
	o, err = h.Office.ChangeAs(ctx, caller.Current(), o)
	if err != nil {
		return officeOfficer{}, err
	}
	return h.officerOf(o), nil
}

func (h Handlers) officerCode(ctx context.Context, caller route.Caller, in *codeInput) (CodeAnswer, error) {
	return h.newCode(ctx, caller.Officer, in.ID, in.Body.Device)
}

func (h Handlers) newCode(ctx context.Context, by auth.Officer, officer, device string) (CodeAnswer, error) {
	self, name := h.Machine(device)
	if self {
		device = ""
	}
	c, err := h.Office.NewCodeAs(ctx, by, officer, device)
	if err != nil {
		return CodeAnswer{}, err
	}
	out := CodeAnswer{Code: c.Code, UntilMS: c.Until.UnixMilli(), DeviceName: name}
	if h.Proxy != "" && device == "" && !route.IsVisit(ctx) {
		out.Link = "https://" + h.Proxy + "/#code=" + c.Code
	}
	return out, nil
}

// OfficerLimits is what an administrator withholds from an officer. What a request leaves out stays as it is. A new
// officer then has all four rights, except on a protected machine, where she lacks those that her roles withhold.
type OfficerLimits struct {
	Withheld   []schema.Right `json:"withheld,omitempty" enum:"export,delete,deleted,fee" nullable:"false"`
	FieldsOnly *bool          `json:"fields_only,omitempty" doc:"She sees only her fields' dossiers, and her own."`

	SeesResidents *bool `json:"sees_residents,omitempty" doc:"She sees households. A new officer doesn't, unless it is said."`
}

// over returns an officer's limits after a request that may leave some of them out.
func (l OfficerLimits) over(before officers.Limits) officers.Limits {
	if l.Withheld != nil {
		before.Withheld = l.Withheld
	}
	if l.FieldsOnly != nil {
		before.FieldsOnly = *l.FieldsOnly
	}
	if l.SeesResidents != nil {
		before.SeesResidents = *l.SeesResidents
	}
	return before
}

// limitsText describes an officer's limits for the audit log.
func limitsText(l OfficerLimits) (text string) {
	for _, right := range l.Withheld {
		text += " −" + string(right)
	}
	if l.SeesResidents != nil && *l.SeesResidents {
		text += " +" + string(schema.SeeResidents)
	}
	if l.FieldsOnly != nil && *l.FieldsOnly {
		text += " (theo lĩnh vực)"
	}
	return text
}

func rolesOf(o *officeOfficer) string {
	text := o.Name + ": " + strings.Join(o.Roles, ", ") + limitsText(o.OfficerLimits)
	if o.Left != nil {
		text += ", " + *o.Left
	}
	return text
}
