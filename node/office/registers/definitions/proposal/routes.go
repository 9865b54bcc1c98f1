package proposal

import (
	"cmp"
	"context"
	"net/http"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/registers/definitions"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Config is what the routes work with.
type Config struct {
	// Check is [definitions.Book.Check].
	Check func(definitions.Definition) (definitions.Definition, []definitions.Problem, *schema.Pack, error)
	Now   func() time.Time
}

// Routes returns the routes, which a province serves beside those of package definitions.
func (cfg Config) Routes() []route.Route {
	op := func(path, id, summary string) route.Operation {
		return route.Operation{
			Method: http.MethodPost, Path: "/definitions/" + path, Right: schema.Manage, ID: id, Summary: summary,
			MaxFileBytes: maxBytes,
		}
	}
	return route.Group(route.TagRules, route.Province,
		route.New(op("propose", "propose-definition", "Propose a register from a list. Nothing is stored."),
			cfg.propose),
		route.New(op("try", "try-definition", "Import a list in memory, and count it. Nothing is stored."), cfg.try),
	)
}

// List is a file that a person has dropped.
type List struct {
	Name    string `json:"name" maxLength:"300"`
	Content []byte `json:"content" doc:"A workbook or CSV of at most 4 MiB and 5,000 rows."`
	Sheet   string `json:"sheet,omitempty" maxLength:"100" doc:"Absent: the fullest."`

	Sheets listrows.Choices `json:"sheets,omitzero" maxItems:"1000" nullable:"false" required:"false"`
}

// TrialRequest is a definition with the list to try it on.
type TrialRequest struct {
	Definition definitions.Definition `json:"definition"`
	List       List                   `json:"list"`
}

func (cfg Config) propose(ctx context.Context, _ route.Caller, in *struct{ Body List }) (Proposal, error) {
	return cfg.Propose(ctx, in.Body)
}

func (cfg Config) try(ctx context.Context, _ route.Caller, in *struct{ Body TrialRequest }) (Trial, error) {
	d, _, pack, err := cfg.Check(in.Body.Definition)
	if err != nil {
		return Trial{}, err
	}
	if pack == nil {
		return Trial{}, node.Errorf(node.Invalid, "Sổ còn chỗ cần sửa.", "the register has to be corrected")
	}
	return Try(ctx, d, pack, cfg.jobOf(in.Body.List))
}

func (cfg Config) jobOf(list List) imports.Job {
	choices := imports.Choices{Sheet: cmp.Or(list.Sheets.Taken(), list.Sheet), Sheets: list.Sheets}
	return imports.Job{File: sheet.Bytes(list.Content), Now: cfg.Now(), Choices: choices}
}
