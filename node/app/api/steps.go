package api

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/facts/undo"
	"github.com/vungxa/vungxa/node/records/schema"
)

// takenStep is a workflow step that was taken with a record.
type takenStep struct {
	Move    string `json:"move" doc:"Empty for a change of status without a move."`
	Label   label  `json:"label" doc:"Its name for people."`
	AtMS    int64  `json:"at_ms" doc:"When the step was taken, in Unix milliseconds."`
	Officer string `json:"officer" doc:"The name of the officer or the program that took it."`
	To      string `json:"to,omitempty" doc:"The name of the officer to whom it gave the record."`
	Note    string `json:"note,omitempty" doc:"The reason or remark."`
	Back    bool   `json:"back,omitempty" doc:"The move was taken back here."`

	Handover steps.Handover `json:"handover,omitempty" enum:"left,away" doc:"Why it took the record from its holder."`
	From     string         `json:"from,omitempty" doc:"With handover: the name of that holder."`

	Edit          bool  `json:"edit,omitempty" doc:"The program wrote the step for a save without a move."`
	WasFirstDueMS int64 `json:"was_first_due_ms,omitempty" doc:"The first deadline that such a save replaced."`
	FirstDueMS    int64 `json:"first_due_ms,omitempty" doc:"The first deadline that such a save set."`

	Timing facts.Timing `json:"timing,omitempty" enum:"early,on_time,late" doc:"By the first deadline; only in steps."`
}

type lastStep struct {
	ID   string    `json:"id" doc:"The id of the save that took the step."`
	Step takenStep `json:"step" doc:"The step that would be taken back."`
}

type pendingRequest struct {
	Field   string      `json:"field" doc:"The field that holds the request."`
	Label   label       `json:"label" doc:"Its name for people."`
	SinceMS int64       `json:"since_ms" doc:"When it was requested, in Unix milliseconds."`
	Details list[label] `json:"details" doc:"What is asked for, and why."`
}

type reopening struct {
	Field string       `json:"field" doc:"The field that reopens the record."`
	Codes list[string] `json:"codes" doc:"The values with which it does so."`
	Says  label        `json:"says" doc:"How the record would then count."`
}

func (s *server) takenStepOf(c *schema.Collection, step steps.Step) takenStep {
	if step.Handover == "" {
		step.From = ""
	}
	return takenStep{
		Move: step.Move, Label: labelOf(undo.Label(c, step)),
		AtMS: step.AtMS, Officer: step.Officer, To: step.To, Note: step.Note, Back: step.Back && !step.Settles,
		Edit: step.Edit, WasFirstDueMS: step.WasFirstMS, FirstDueMS: step.FirstMS,
		Handover: step.Handover, From: s.ws.NameIn(c, c.AssignedField, map[string]any{c.AssignedField: step.From}),
	}
}

// savesSearched is how far back in a record's history its last step is looked for.
const savesSearched = 100

// addSteps adds to a record's answer its steps, its requests, what is outstanding, and the value that would reopen it.
func (s *server) addSteps(c *schema.Collection, v *engine.View, out *recordAnswer) {
	for _, step := range undo.Standing(c, v) {
		taken := s.takenStepOf(c, step)
		taken.Timing = facts.At(c, v.Values, step.AtMS).Timing(c.Zone())
		out.Steps = append(out.Steps, taken)
	}
	if step, m := facts.Objection(c, v.Values); m != nil {
		out.Objection = new(s.takenStepOf(c, step))
	}
	for _, q := range facts.Unanswered(c, v.Values) {
		out.Unanswered = append(out.Unanswered, q.Field)
	}
	state := facts.Stored(c, v.Values)
	if out.Reopened = state.Reopened != nil; state.Ended != nil {
		out.Ended = state.Timing(c.Zone())
	}
	status, _ := v.Values[c.StatusField].(string)
	says, hasEnded := facts.DescribeReopening(c, v.Values, s.desk().Now().UnixMilli())
	for _, m := range c.Moves {
		if hasEnded && m.When != nil && slices.Contains(m.From, status) && !slices.Contains(c.KPI.Closed, m.To) {
			out.Reopening = &reopening{m.When.Field, m.When.In, labelOf(says)}
		}
	}
	for _, f := range c.Pending(v.Values) {
		request := pendingRequest{Field: f.Name, Label: labelOf(f.Label), SinceMS: *c.Moment(f.Name, v.Values)}
		for _, detail := range workflow.RequestDetails(c, f.Name, v.Values) {
			request.Details = append(request.Details, labelOf(detail))
		}
		out.Requests = append(out.Requests, request)
	}
}

// addTakeBack adds to a record's answer the step that the officer may take back, and the deadline that she may correct.
func (s *server) addTakeBack(ctx context.Context, c *schema.Collection, v *engine.View, out *recordAnswer) error {
	if _, logs := c.Kept(schema.KeeperSteps); !logs || v.Edited || sessionOf(ctx) == nil || !s.mayStep(ctx) {
		return nil
	}
	var err error
	if out.FirstDueByTermMS, err = s.registers(ctx).FirstDueByTerm(v); err != nil {
		return err
	}
	// The officer may just have passed a restricted record on, and is still answered with it.
	history, err := s.Unfiltered.History(ctx, c.ID, v.ID, "", savesSearched)
	last := undo.Last(c, v, history.Saves)
	if err != nil || last == nil {
		return err
	}
	if err = s.registers(ctx).CheckTakeBack(v, last); err == nil {
		out.TakeBack = &lastStep{last.ID, s.takenStepOf(c, last.Step)}
	} else if node.CodeOf(err) != node.Forbidden {
		return err
	}
	return nil
}

type takeBackInput struct {
	C    string `path:"c" maxLength:"48"`
	ID   string `path:"id" maxLength:"64"`
	Body takeBackBody
}

type takeBackBody struct {
	Step   string `json:"step" maxLength:"256" doc:"The id in the record's take_back."`
	Reason string `json:"reason" doc:"At most 500 characters."`
}

func (s *server) takeBack(ctx context.Context, caller route.Caller, in *takeBackInput) (recordAnswer, error) {
	c, v, err := s.ws.View(ctx, in.C, in.ID)
	if err != nil {
		return recordAnswer{}, err
	}
	history, err := s.Unfiltered.History(ctx, c.ID, v.ID, "", savesSearched)
	if err != nil {
		return recordAnswer{}, err
	}
	saver := s.saver(ctx)
	saver.Reason = in.Body.Reason
	change, err := saver.TakeBack(ctx, c, v, history.Saves, in.Body.Step)
	if err != nil {
		return recordAnswer{}, err
	}
	save := engine.Save{
		Officer: caller.Officer.Name, Class: crdt.ClassRecords, Changes: []engine.Change{change},
	}
	if _, err := s.Records.Save(ctx, save); err != nil {
		return recordAnswer{}, err
	}
	if v, err = s.Unfiltered.Get(ctx, c.ID, v.ID); err != nil {
		return recordAnswer{}, err
	}
	return s.whole(ctx, c, v)
}
