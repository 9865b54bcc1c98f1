package definitions

import (
	"context"
	"net/http"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Routes returns the province's routes.
func (b *Book) Routes() []route.Route {
	op := func(method, path, id, summary string) route.Operation {
		return route.Operation{Method: method, Path: "/definitions" + path, Right: schema.Manage, ID: id, Summary: summary}
	}
	const get, post = http.MethodGet, http.MethodPost
	behind := op(get, "/{id}/behind", "communes-behind", "The communes that don't use a register's latest version.")
	behind.Right = schema.Figures
	return route.Group(route.TagRules, route.Province,
		route.New(behind, b.behind),
		route.New(op(get, "", "definitions", "The province's registers, and the built-in ones that it can add to."), b.list),
		route.New(op(get, "/{id}", "definition", "A register's draft and latest version, and who has which."), b.get),
		route.New(op(post, "/check", "check-definition", "The problems of a definition, or else its form."), b.checkRoute),
		route.New(op(post, "/drafts", "save-definition", "Save a draft, which may still have problems."), b.save),
		route.New(op(http.MethodDelete, "/{id}/draft", "discard-definition", "Go back to the latest version."), b.discard),
		route.New(op(post, "/write-yaml", "write-definition", "A definition as the YAML of an overlay."), b.writeYAML),
		route.New(op(post, "/read-yaml", "read-definition", "The definition in the YAML of an overlay."), b.readYAML),
		route.New(op(post, "/{id}/send", "send-definition", "Send the draft, as a new version if it has changed."), b.send),
		route.New(op(post, "/{id}/retire", "retire-definition", "Close a register to new records, or reopen it."), b.retire),
	)
}

// Catalog lists a province's registers.
type Catalog struct {
	Registers jsontype.List[Summary] `json:"registers"`
	BuiltIn   jsontype.List[BuiltIn] `json:"built_in"`
	Waves     bool                   `json:"waves" doc:"This server can send in waves."`
}

// Summary is a register in the list.
type Summary struct {
	ID      string `json:"id"`
	Label   string `json:"label"`
	Extends bool   `json:"extends" doc:"It adds to a built-in register."`
	Retired bool   `json:"retired"`
	Version int    `json:"version" doc:"The latest; 0: it was never sent."`
	Changed bool   `json:"changed" doc:"The draft differs from that version."`

	Sent    int `json:"sent" doc:"The communes that have joined and were sent any version."`
	Current int `json:"current" doc:"Those of them that use the latest."`
	Trouble int `json:"trouble" doc:"Those with a machine that is too old, or can't use its version."`
}

// Detail is all that the province keeps of a register.
type Detail struct {
	Draft    Definition                    `json:"draft" doc:"What the editor shows."`
	Revision string                        `json:"revision" doc:"Pass it back when saving or sending the draft."`
	Sent     jsontype.Optional[Definition] `json:"sent" doc:"The latest version. Its fields can't be removed or retyped."`
	Version  int                           `json:"version" doc:"Its number; 0: the register was never sent."`
	Changed  bool                          `json:"changed" doc:"The draft differs from that version."`
	Communes jsontype.List[Delivery]       `json:"communes" doc:"All communes of the province."`
}

// Laggards are the communes that have joined, and don't use a register's latest version. Whoever sees the register's
// figures may know them, so they tell nothing of drafts or machines.
type Laggards struct {
	Communes jsontype.List[Laggard] `json:"communes"`
}

// Laggard is one such commune.
type Laggard struct {
	Code  string `json:"code"`
	Name  string `json:"name"`
	Using int    `json:"using" doc:"The newest version that one of its machines uses; 0: none."`
}

// Checked is the result of a check.
type Checked struct {
	Definition Definition             `json:"definition" doc:"With its id, names and codes."`
	Problems   jsontype.List[Problem] `json:"problems"`
	Preview    preview                `json:"preview" doc:"Its one register; null while there are problems."`
}

// File is a definition as YAML.
type File struct {
	Name string `json:"name,omitempty"`
	YAML string `json:"yaml"`
}

// Imported is a definition that was read from YAML, and isn't saved yet.
type Imported struct {
	Definition Definition               `json:"definition"`
	Revision   string                   `json:"revision" doc:"Of the draft with the same id, if there is one."`
	LeftOut    jsontype.List[node.Text] `json:"left_out" doc:"What the file has and a definition can't express."`
}

// Draft is a request to save a definition.
type Draft struct {
	Definition Definition `json:"definition"`
	Revision   string     `json:"revision,omitempty" doc:"Of the draft that it was made from; none for a new one."`
}

// Retirement closes a register to new records, or opens it again.
type Retirement struct {
	Retired bool `json:"retired"`
}

type byID struct {
	ID string `path:"id" maxLength:"48"`
}

func (b *Book) list(context.Context, route.Caller, *struct{}) (Catalog, error) {
	builtIn, err := b.Packs()
	if err != nil {
		return Catalog{}, err
	}
	all, err := b.registers()
	if err != nil {
		return Catalog{}, err
	}
	s, err := b.survey()
	if err != nil {
		return Catalog{}, err
	}
	catalog := Catalog{BuiltIn: builtIns(builtIn), Waves: b.Waves != nil}
	for id, r := range all {
		rows, err := s.deliveries(id)
		if err != nil {
			return Catalog{}, err
		}
		catalog.Registers = append(catalog.Registers, summarise(r, rows))
	}
	slices.SortFunc(catalog.Registers, func(a, b Summary) int { return strings.Compare(a.ID, b.ID) })
	return catalog, nil
}

func summarise(r register, rows []Delivery) Summary {
	summary := Summary{
		ID: r.draft.ID, Label: r.draft.Label, Extends: r.draft.extends(), Retired: r.sent.Retired,
		Version: r.latest.Number, Changed: r.changed(),
	}
	for _, row := range rows {
		if row.Sent == 0 || !row.Joined {
			continue
		}
		summary.Sent++
		if row.Using >= r.latest.Number {
			summary.Current++
		}
		if row.State == TooOld || row.State == Failed {
			summary.Trouble++
		}
	}
	return summary
}

// Detail returns a register's draft and latest version, and which version each commune has.
func (b *Book) Detail(id string) (Detail, error) {
	all, err := b.registers()
	if err != nil {
		return Detail{}, err
	}
	r, ok := all[id]
	if !ok {
		return Detail{}, errNoRegister
	}
	detail := Detail{Draft: r.draft, Revision: r.revision(), Version: r.latest.Number, Changed: r.changed()}
	if r.sent.ID != "" {
		detail.Sent.Value = &r.sent
	}
	s, err := b.survey()
	if err == nil {
		detail.Communes, err = s.deliveries(id)
	}
	return detail, err
}

func (b *Book) get(_ context.Context, _ route.Caller, in *byID) (Detail, error) {
	return b.Detail(in.ID)
}

func (b *Book) behind(_ context.Context, _ route.Caller, in *byID) (laggards Laggards, err error) {
	detail, err := b.Detail(in.ID)
	if err == nil && detail.Version == 0 {
		err = errNoRegister
	}
	for _, row := range detail.Communes {
		if row.Joined && row.Using < detail.Version {
			laggards.Communes = append(laggards.Communes, Laggard{row.Code, row.Name, row.Using})
		}
	}
	return laggards, err
}

// preview is null, or what [Book.Describe] returns.
type preview struct{ jsontype.Optional[any] }

// Schema implements huma.SchemaProvider. It refers to the answer of GET /schema.
func (preview) Schema(huma.Registry) *huma.Schema {
	return &huma.Schema{AnyOf: []*huma.Schema{{Ref: "#/components/schemas/Schema"}, {Type: "null"}}}
}

func (b *Book) checkRoute(_ context.Context, _ route.Caller, in *struct{ Body Definition }) (Checked, error) {
	d, problems, pack, err := b.Check(in.Body)
	checked := Checked{Definition: d, Problems: problems}
	if pack != nil {
		c, _ := pack.Collection(d.ID)
		checked.Preview.Value = new(b.Describe(pack, c))
	}
	return checked, err
}

func (b *Book) save(ctx context.Context, caller route.Caller, in *struct{ Body Draft }) (Detail, error) {
	id, err := b.SaveDraft(ctx, caller.Officer.Name, in.Body.Definition, in.Body.Revision)
	if err != nil {
		return Detail{}, err
	}
	return b.Detail(id)
}

func (b *Book) discard(ctx context.Context, caller route.Caller, in *byID) (Catalog, error) {
	if err := b.DiscardDraft(ctx, caller.Officer.Name, in.ID); err != nil {
		return Catalog{}, err
	}
	return b.list(ctx, caller, nil)
}

func (b *Book) writeYAML(_ context.Context, _ route.Caller, in *struct{ Body Definition }) (File, error) {
	d, problems, _, err := b.Check(in.Body)
	if err != nil {
		return File{}, err
	}
	if len(problems) > 0 {
		return File{}, refusal(d, problems)
	}
	builtIn, err := b.Packs()
	if err != nil {
		return File{}, err
	}
	return File{Name: d.ID + ".yaml", YAML: string(Overlay(d, builtIn))}, nil
}

func (b *Book) readYAML(_ context.Context, _ route.Caller, in *struct{ Body File }) (Imported, error) {
	builtIn, err := b.Packs()
	if err != nil {
		return Imported{}, err
	}
	d, leftOut, err := ReadOverlay([]byte(in.Body.YAML), builtIn)
	if err != nil {
		return Imported{}, err
	}
	all, err := b.registers()
	r := all[d.ID]
	return Imported{Definition: d.numberedLike(r.sent).complete(r.sent), Revision: r.revision(), LeftOut: leftOut}, err
}

func (b *Book) send(ctx context.Context, caller route.Caller, in *struct {
	ID   string `path:"id" maxLength:"48"`
	Body Sending
}) (Detail, error) {
	if err := b.Send(ctx, caller.Officer.Name, in.ID, in.Body); err != nil {
		return Detail{}, err
	}
	return b.Detail(in.ID)
}

func (b *Book) retire(ctx context.Context, caller route.Caller, in *struct {
	ID   string `path:"id" maxLength:"48"`
	Body Retirement
}) (Detail, error) {
	if err := b.Retire(ctx, caller.Officer.Name, in.ID, in.Body.Retired); err != nil {
		return Detail{}, err
	}
	return b.Detail(in.ID)
}
