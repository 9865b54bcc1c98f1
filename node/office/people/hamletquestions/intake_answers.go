package hamletquestions

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

const (
	// answersPerSlip bounds, for each request, what a stolen slip can store. Openings need no bound, having one key.
	answersPerSlip = 50
	mostReplaced   = 100
)

// ErrAnswersFull is returned once a slip has corrected its answer to one request too often.
var ErrAnswersFull = errors.New("the slip has sent too many answers to this request")

// Reply is what a phone sends beside the members of a form when it answers a request. Nothing in it is trusted.
type Reply struct {
	Hamlet   string   `json:"hamlet"`   // the code on the slip with which he wrote it
	Replaces []string `json:"replaces"` // the phone's IDs of its earlier answers
}

// Accept saves an answer, also to a closed request, unless the commune has one with its ID.
func (in *Intake) Accept(
	ctx context.Context, from hamletforms.Sender, id string, sent hamletforms.Submission, reply Reply,
) error {
	r, hamlet, err := in.request(from, strings.TrimPrefix(sent.Form, FormPrefix))
	mergers := in.mergers(from)
	if hamlet == "" || mergers.Successor(reply.Hamlet) != mergers.Successor(from.Hamlet) {
		return cmp.Or(err, hamletforms.ErrInvalid)
	}
	a := HamletAnswer{
		Values: map[string]string{}, ReceivedMS: in.Forms.Now().UnixMilli(), hamlet: r.hamletFor(mergers, reply.Hamlet),
	}
	saysNothing := len(r.Questions) > 0
	for _, given := range sent.Answers {
		a.Values[given.Name], saysNothing = given.Value, saysNothing && oneLine(given.Value) == ""
	}
	for _, old := range reply.Replaces {
		if old != id { // No key leads to the ID of an officer's answer, so a phone can't name one.
			a.replaces = append(a.replaces, answers.IDOf(from.Scope, old).String())
		}
	}
	values, invalid := r.answerValues(a)
	if invalid != nil || saysNothing || len(a.Values) < len(sent.Answers) || len(reply.Replaces) > mostReplaced {
		return hamletforms.ErrInvalid
	}
	_, err = in.Forms.SaveOnce(ctx, from, answers.Collection, id, func() ([]fields.Value, error) {
		earlier, err := answers.Where(having(in.Forms.Unfiltered, answers.Request, r.ID), func(e engine.Placed) bool {
			return answers.Request.Get(e.Values) == r.ID && answers.Slip.Get(e.Values) == from.Key
		})
		if len(earlier) >= answersPerSlip {
			return nil, ErrAnswersFull
		}
		return append(values, answers.Slip.Set(from.Key)), err
	})
	return err
}

// Progress returns how far an answer has come, and whether it is "late" or its request "withdrawn".
func (in *Intake) Progress(from hamletforms.Sender, id string) (p hamletforms.Progress, fate string, err error) {
	a, err := in.Forms.Find(answers.Name(), answers.IDOf(from.Scope, id))
	if a == nil || err != nil {
		return hamletforms.Progress{State: "unknown"}, "", err
	}
	p = hamletforms.Progress{State: "province", Erased: len(a.Erased) > 0}
	if p.Held = answers.Held.Get(a.Values) || p.Erased; p.Held {
		p.State = "office"
	}
	mergers := in.mergers(from)
	p.Foreign = mergers.Successor(answers.Hamlet.Get(a.Values)) != mergers.Successor(from.Hamlet)
	r, _, err := in.request(from, answers.Request.Get(a.Values))
	if r.Withdrawn {
		fate = "withdrawn"
	} else if r.Closed && !slices.Contains(r.known, shortID(a.ID.String())) {
		fate = "late"
	}
	return p, fate, err
}

// NoteOpened saves that a hamlet's head has opened a request, unless that is known. The phone's time counts only if it
// lies between the asking and now.
func (in *Intake) NoteOpened(ctx context.Context, from hamletforms.Sender, form string, atMS int64) error {
	r, hamlet, err := in.request(from, strings.TrimPrefix(form, FormPrefix))
	if hamlet == "" {
		return cmp.Or(err, hamletforms.ErrInvalid)
	}
	if nowMS := in.Forms.Now().UnixMilli(); atMS < max(r.AskedMS, 1) || atMS > nowMS {
		atMS = nowMS
	}
	_, err = in.Forms.SaveOnce(ctx, from, openings.Collection, openingKey(r.ID, hamlet), func() ([]fields.Value, error) {
		return []fields.Value{openings.Request.Set(r.ID), openings.Hamlet.Set(hamlet), openings.Opened.Set(atMS)}, nil
	})
	return err
}
