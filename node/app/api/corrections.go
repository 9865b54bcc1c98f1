package api

import (
	"context"
	"errors"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/registers/saving"
	"github.com/vungxa/vungxa/node/records/constraints/corrections"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/feebook"
	"github.com/vungxa/vungxa/node/records/facts/undo"
	"github.com/vungxa/vungxa/node/records/schema"
)

type refundInput struct {
	C    string `path:"c" maxLength:"48"`
	ID   string `path:"id" maxLength:"64"`
	Body refundBody
}

type refundBody struct {
	Version string `json:"version" minLength:"1" doc:"The record's current version."`
	Amount  int64  `json:"amount,omitempty" doc:"The đồng paid out. Negative: a further payment."`
	Cancels string `json:"cancels,omitempty" maxLength:"64" doc:"In place of amount: a booking that was a mistake."`
	Reason  string `json:"reason" doc:"At most 500 characters."`
}

func (s *server) refund(ctx context.Context, _ route.Caller, in *refundInput) (recordAnswer, error) {
	c, v, err := s.ws.View(ctx, in.C, in.ID)
	if err != nil {
		return recordAnswer{}, err
	}
	saver := s.saver(ctx)
	saver.Reason = in.Body.Reason
	booking := feebook.Booking{Amount: -in.Body.Amount, Cancels: in.Body.Cancels}
	if err := saver.Book(ctx, c, v, in.Body.Version, booking); err != nil {
		return recordAnswer{}, locateReason(err)
	}
	return s.read(ctx, c, v.ID)
}

// locateReason places the refusal of a correction without a reason at the request's field for it.
func locateReason(err error) error {
	if refusal, ok := errors.AsType[*node.Error](err); ok && errors.Is(err, saving.ErrNoReason) {
		refusal.Fields = []node.FieldError{{Field: "reason", Message: refusal.Message}}
	}
	return err
}

type savedBooking struct {
	Refund  int64 `json:"refund" doc:"The đồng paid out. Negative: a further payment."`
	Cancels bool  `json:"cancels,omitempty" doc:"The save cancels that booking as a mistake."`
	Choice  bool  `json:"choice,omitempty" doc:"The save settles a fee that two machines had recorded differently."`
}

// addCorrection adds to a save in a record's history what it corrects or refunds, and why.
func addCorrection(c *schema.Collection, save engine.Saved, out *saved) {
	refunds, _ := feebook.Fields(c)
	step, _ := undo.OfSave(c, save)
	setsStatus := slices.ContainsFunc(save.Wrote, func(w engine.Wrote) bool { return w.Field == c.StatusField })
	dates, payment := corrections.Dates(c), corrections.PaymentFields(c)
	var reason string
	var recorded []string
	for _, w := range save.Wrote {
		isDate := slices.Contains(dates, w.Field)
		switch {
		case w.Field == "":
		case w.Field == corrections.ReasonField(c):
			reason, _ = w.Value.(string)
		case w.Field == refunds:
			out.Booking = lastBooking(feebook.Parse(w.Value))
		case slices.Contains(corrections.CountFields(c), w.Field):
			recorded = append(recorded, w.Field)
		case step.Back, isDate && w.Value == nil && setsStatus: // The work was reopened.
		case isDate || slices.Contains(payment, w.Field):
			if slices.ContainsFunc(w.Replaced, func(p engine.Past) bool { return p.Value == w.Value }) {
				continue
			}
			recorded = append(recorded, w.Field)
			hadValue := slices.ContainsFunc(w.Replaced, func(p engine.Past) bool { return p.Value != nil })
			if hadValue && (isDate || w.Field != c.Fee.Amount) { // An amount may not have been paid yet.
				out.Corrects = append(out.Corrects, w.Field)
			}
		}
	}
	switch {
	case out.Booking != nil:
		out.Corrects, out.Reason = nil, reason
	case len(out.Corrects) > 0 && setsStatus: // Its other dates belong to the step.
		out.Reason = reason
	case reason != "" && len(recorded) > 0:
		out.Corrects, out.Reason = recorded, reason
	}
}

func lastBooking(all []feebook.Booking) *savedBooking {
	if len(all) == 0 {
		return nil
	}
	last := all[len(all)-1]
	if i := slices.IndexFunc(all, func(b feebook.Booking) bool { return b.ID == last.Cancels }); i >= 0 {
		return &savedBooking{Refund: -all[i].Amount, Cancels: true}
	}
	return &savedBooking{Refund: -last.Amount, Choice: last.Choice}
}
