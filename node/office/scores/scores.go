// Package scores fills in the score sheets of Decree 335/2025/NĐ-CP from an office's registers.
//
// Package formula has the arithmetic, and decides whose month a piece of work belongs to. This package reads the work
// (work.go, holders.go, clerical.go), weighs it by a catalogue (catalogue.go, setup.go), and keeps what people decide
// (steps.go).
//
// # Sheets
//
// A sheet is one officer's month or year. Only its steps are stored, each as a restricted record that is never changed:
// a statement, the submission, a head's mark, the confirmation. Every machine replays them in the same order, so those
// that were apart agree after syncing. Until a sheet is confirmed, its numbers follow the registers. The confirmation
// carries a copy of them, which is shown from then on.
//
// # Who sees what
//
// A score must not depend on who looks at it, so work is read from the whole engine. A line names its record only if
// the caller may see that record. A sheet is open to its officer, the heads above her, and the leaders.
package scores

import (
	"context"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/queues"
	"github.com/vungxa/vungxa/node/feature/roster"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Officer is someone who works, or has worked, at the office.
type Officer struct {
	ID, Name, Post string
	Roles          []string
	Left           string // the day from which she no longer works here, or ""
}

// ScoreMachine is another machine of the office.
type ScoreMachine roster.Colleague

// Office keeps a commune's score sheets.
type Office struct {
	part.Env
	Officers   func() ([]Officer, error)
	Colleagues func() ([]roster.Colleague, error)
	// LogRead adds a restricted record to the access log of a request.
	LogRead func(ctx context.Context, collection string, id crdt.RecordID)
	// Letterhead returns the office's name, the body above it and its place, as name, above and place.
	Letterhead func() (map[string]string, error)

	mu    sync.Mutex // guards found
	found memo.Cache[string, []findings.Finding]
}

// Province sends a catalogue to its communes, and counts their sheets.
type Province struct {
	part.Env
	Communes []places.Commune // whether or not they have joined
	SaveIn   downlink.SaveIn
}

// Part returns what the feature adds to an office's machine.
func (o *Office) Part() part.Part {
	p := part.Part{Name: "scores"}
	if _, keeps := o.Pack().Collection(storedSteps.Name()); keeps { // The Party committee and the Front don't.
		p.Findings, p.Queues = []findings.Rule{o.contested}, []queues.Source{o.waitingSheets}
	}
	return p
}

// PeriodPath names a month or a year.
type PeriodPath struct {
	Period string `path:"period" maxLength:"7" doc:"A month as 2026-11, or a year as 2026."`
}

// SheetPath names a sheet.
type SheetPath struct {
	PeriodPath
	Officer string `path:"officer" maxLength:"64" doc:"Her sign-in name."`
}

type (
	previewInput struct {
		SheetPath
		Body ScoreAssessment
	}
	stepInput struct {
		SheetPath
		Body ScoreRequest
	}
	catalogueInput struct{ Body ScoreCatalogueFile }
	choicesInput   struct{ Body ScoreChoices }
)

// maxWorkbookBytes bounds a catalogue's workbook.
const maxWorkbookBytes = 6 << 20

func previewRoute(path, id string) route.Route {
	op := route.Post(path, schema.Manage, id, "Read a catalogue's workbook. Nothing is stored.")
	op.MaxFileBytes = maxWorkbookBytes
	return route.New(op, previewWorkbook)
}

// Routes returns an office's routes.
func (o *Office) Routes() []route.Route {
	const sheet = "/scores/{period}/{officer}"
	upload := route.Post("/scoring/catalogue", schema.Manage, "import-score-catalogue",
		"Import the office's catalogue of products from its workbook.")
	upload.MaxFileBytes = maxWorkbookBytes
	return route.Group(route.TagWork, route.Office,
		route.New(route.Get("/scores/{period}", schema.Read, "score-table",
			"The work and scores of the officers whose sheets the caller may see."), o.Table),
		route.New(route.Get(sheet, schema.Read, "score-sheet", "An officer's month or year."), o.Sheet),
		route.New(route.Post(sheet+"/steps", schema.Write, "score-step", "Take a step with a sheet."),
			func(ctx context.Context, caller route.Caller, in *stepInput) (ScoreSheet, error) {
				return o.Take(ctx, caller, &in.SheetPath, in.Body)
			}),
		route.New(route.Post(sheet+"/preview", schema.Read, "preview-score",
			"The score that an assessment would give. Nothing is saved."), o.preview),
		route.New(route.Post(sheet+"/form", schema.Read, "score-form",
			"A month as form 01, or a year as form 02, in a Word file. It counts as an export.").
			With(route.Policy{Access: access.Export}), o.Form),
		route.New(route.Get("/scoring/waiting", schema.Read, "scores-waiting",
			"How many submitted sheets wait for the caller to confirm them, and which of her own were changed."), o.Waiting),
		route.New(route.Get("/scoring", schema.Manage, "score-setup",
			"The newest catalogue, who is scored, and which product each kind of work counts as."), o.Setup),
		route.New(route.Put("/scoring", schema.Manage, "choose-scoring", "Confirm who is scored, and the products."),
			func(ctx context.Context, caller route.Caller, in *choicesInput) (ScoreSetup, error) {
				return o.Choose(ctx, caller, in.Body)
			}),
		previewRoute("/scoring/catalogue/preview", "preview-score-catalogue"),
		route.New(upload, func(ctx context.Context, caller route.Caller, in *catalogueInput) (ScoreSetup, error) {
			return o.Import(ctx, caller, in.Body)
		}),
	)
}

// Routes returns a province's routes.
func (p *Province) Routes() []route.Route {
	upload := route.Post("/province/scoring/catalogue", schema.Manage, "send-score-catalogue",
		"Send a catalogue of products to all communes.")
	upload.MaxFileBytes, upload.Slow = maxWorkbookBytes, true
	return route.Group(route.TagWork, route.Province,
		route.New(route.Get("/province/scores/{period}", schema.Figures, "score-counts",
			"Each commune's confirmed sheets and yearly grades, without names."), p.Counts),
		previewRoute("/province/scoring/catalogue/preview", "preview-province-catalogue"),
		route.New(upload, func(ctx context.Context, caller route.Caller, in *catalogueInput) (ScoreCatalogue, error) {
			return p.Send(ctx, caller, in.Body)
		}),
	)
}
