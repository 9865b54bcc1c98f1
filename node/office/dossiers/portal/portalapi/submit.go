package portalapi

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/submit"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/records/schema"
)

// SubmissionHandlers has what the routes of submissions need.
type SubmissionHandlers struct {
	*workspace.Workspace
	// Sender is nil except on a province's hub.
	Sender *submit.Sender
}

// Routes returns the routes of submissions.
func (h SubmissionHandlers) Routes() []route.Route {
	return route.Group(route.TagReception, route.Everywhere,
		route.New(route.Get("/submissions", schema.Manage, "submissions",
			"The adapters with what each assumes; at a province also its settings, and what is under way."), h.submissions),
		route.Raw(route.Post("/submissions", schema.Write, "prepare-submissions",
			"Have the province hand dossiers to the authority: all of them, or none. It needs no connection."),
			h.prepareSubmissions),
		route.Raw(route.Put("/province/submissions", schema.Manage, "set-submissions",
			"Set where dossiers go, and try to sign in there."), h.setSubmissions,
			route.Audit(audit.Export, func(in *setSubmissionsInput, _ *struct{}) string {
				return "liên thông: " + in.Body.Where()
			})),
	)
}

type prepareSubmissionsInput struct {
	Body struct {
		Dossiers jsontype.List[string] `json:"dossiers" minItems:"1" maxItems:"200"`
		Absent   bool                  `json:"absent,omitempty" doc:"The officer has looked for them at the authority, and they aren't there. An undecided one needs that."`
	}
}

func (h SubmissionHandlers) prepareSubmissions(
	ctx context.Context, caller route.Caller, in *prepareSubmissionsInput,
) (_ *struct{}, err error) {
	ids := make([]crdt.RecordID, len(in.Body.Dossiers))
	for i, id := range in.Body.Dossiers {
		if ids[i], err = route.RecordID(id); err != nil {
			return nil, err
		}
	}
	return nil, h.Submitting().Prepare(ctx, caller.Officer.Name, ids, in.Body.Absent)
}

type setSubmissionsInput struct{ Body submit.Settings }

func (h SubmissionHandlers) setSubmissions(
	ctx context.Context, caller route.Caller, in *setSubmissionsInput,
) (*struct{}, error) {
	if h.Sender == nil {
		return nil, route.ErrServerOnly
	}
	// A closed tab must not leave half the communes untold.
	if err := h.Sender.Configure(context.WithoutCancel(ctx), caller.Officer.Name, in.Body); err != nil {
		return nil, err
	}
	return nil, h.Sender.Try(ctx)
}

type submissionsAnswer struct {
	Adapters jsontype.List[submitAdapter] `json:"adapters"`
	Province *submitOverview              `json:"province,omitempty"`
}

type submitAdapter struct {
	ID      string                          `json:"id" doc:"Its name and version."`
	Title   jsontype.Label                  `json:"title"`
	Assumes jsontype.List[submitAssumption] `json:"assumes"`
}

type submitAssumption struct {
	Says       jsontype.Label       `json:"says"`
	Source     string               `json:"source" doc:"Empty: none was found."`
	Dated      string               `json:"dated" doc:"When the source was true, or when one was looked for."`
	Confidence workspace.Confidence `json:"confidence"`
}

type submitOverview struct {
	Settings  submit.Settings           `json:"settings"`
	ContactMS int64                     `json:"contact_ms" doc:"When a member last dealt with the authority; 0: not since it started."`
	Trouble   jsontype.Label            `json:"trouble" doc:"What went wrong then; empty: nothing."`
	Counts    map[string]int            `json:"counts" doc:"By state, of dossiers that have had their turn."`
	Waiting   int                       `json:"waiting" doc:"Dossiers that the province isn't done with."`
	Open      jsontype.List[submitOpen] `json:"open" doc:"The first of them."`
}

type submitOpen struct {
	Office string `json:"office"`
	Code   string `json:"code"`
	State  string `json:"state" enum:"unsent,prepared,held,handed,taken,confirmed,refused,unknown,undecided"`
	AtMS   int64  `json:"at_ms" doc:"Of the last handover; 0: there was none."`
}

func (h SubmissionHandlers) submissions(ctx context.Context, _ route.Caller, _ *struct{}) (submissionsAnswer, error) {
	var out submissionsAnswer
	for _, a := range h.Adapters {
		adapter := submitAdapter{ID: a.ID, Title: jsontype.Label(a.Title)}
		for _, x := range a.Assumes {
			adapter.Assumes = append(adapter.Assumes, submitAssumption{
				jsontype.Label(x.Says), x.Source, x.Dated, workspace.Confidence(x.Confidence),
			})
		}
		out.Adapters = append(out.Adapters, adapter)
	}
	if h.Sender == nil {
		return out, nil
	}
	o, err := h.Sender.Overview(ctx)
	out.Province = &submitOverview{Settings: o.Settings, ContactMS: o.Contact.AtMS, Trouble: jsontype.Label(o.Contact.Trouble), Counts: map[string]int{}, Waiting: o.Waiting}
	for state, n := range o.Counts {
		out.Province.Counts[string(state)] = n
	}
	for _, open := range o.Open {
		out.Province.Open = append(out.Province.Open, submitOpen{open.Office, open.Code, string(open.State), open.AtMS})
	}
	return out, err
}
