package submit

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"io"
	"strings"
	"time"
	"unicode"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// Program is the author that a dossier's history shows for the saves of a submission.
const Program = "liên thông"

const (
	mostHandovers = 5                  // after this many, only a person can have it sent again
	askedFor      = 7 * 24 * time.Hour // how long an undecided dossier is still looked up

	maxNumber, maxReason = 64, 400 // characters, within what the pack's fields take
)

var (
	errOvertaken = errors.New("another server has claimed the handover")
	errNoContact = errors.New("the authority isn't spoken to now")
)

// errand is the state of one attempt to advance one dossier's submission.
type errand struct {
	*Sender
	progress
	v         *engine.View
	set       Settings
	adapter   *Adapter // nil: submissions are off
	authority Authority
}

func (e *errand) begin(ctx context.Context, id crdt.RecordID) (err error) {
	if err := e.read(ctx, id); err != nil {
		return err
	}
	e.set, err = e.settings()
	e.adapter = e.Adapters.Find(e.set.Adapter)
	return err
}

func (e *errand) read(ctx context.Context, id crdt.RecordID) (err error) {
	if e.v, err = e.Engine.Get(ctx, Collection, id); err == nil {
		e.progress = progressOf(e.v.Values)
	}
	return err
}

// step advances a dossier's submission by one step. It always looks the dossier up at the authority before sending it.
func (e *errand) step(ctx context.Context) error {
	if e.wish == 0 || e.v.Edited {
		return nil
	}
	if e.official != "" || e.state == Confirmed || !e.wanted() && !e.state.mayBeThere() {
		return e.write(ctx, dossiers.Wanted.Set(0)) // settled by hand, or a wish that is fulfilled already
	}
	if e.wanted() && e.steady().Before(e.handFrom) {
		return nil
	}
	over := e.over(e.set.wait()) // judged before the question: a "no" from within the wait proves nothing
	number, err := e.ask(ctx)
	switch {
	case number != "":
		return e.confirm(ctx, number)
	case ctx.Err() != nil:
		return ctx.Err()
	case !e.wanted():
		return e.follow(ctx, over, err)
	case err == nil || errors.Is(err, ErrCannotAsk):
		return e.hand(ctx)
	}
	return nil
}

// follow decides whether to wait, resend or leave to a person a dossier that was sent and wasn't found. over says that
// the wait after the handover had passed. asking is the look-up's error, or nil if the authority doesn't have it.
func (e *errand) follow(ctx context.Context, over bool, asking error) error {
	unreached := asking != nil && !errors.Is(asking, ErrCannotAsk)
	waits := !over || unreached && !e.over(2*e.set.wait())
	switch {
	case e.state == Undecided && e.over(askedFor):
		return e.write(ctx, dossiers.Wanted.Set(0))
	case e.state == Undecided: // a person may be typing it in by now
		return nil
	case e.state == Taken && errors.Is(asking, ErrCannotAsk): // accepted, so it is filed under our code
		return e.confirm(ctx, Code(e.v))
	case time.UnixMilli(e.atMS).Sub(e.Now()) > 24*time.Hour: // It was sent under a wrong date, so the wait is unknown.
		return e.become(ctx, Undecided, "")
	case waits && e.state == Handed: // the sender was interrupted
		return e.become(ctx, Unknown, "")
	case waits:
		return nil
	case e.state != Taken && asking == nil && e.made < mostHandovers:
		return e.hand(ctx)
	}
	return e.become(ctx, Undecided, "")
}

// over reports whether more than d has passed since the last handover.
func (e *errand) over(d time.Duration) bool { return e.Now().After(time.UnixMilli(e.atMS).Add(d)) }

// rest returns how long to wait before the dossier's next turn.
func (e *errand) rest() time.Duration {
	if e.state == Undecided && !e.wanted() {
		return cmp.Or(e.set.wait(), time.Hour)
	}
	return cmp.Or(e.set.patience(), time.Minute)
}

// ask looks the dossier up. It signs in again each time, so that an expired session is never mistaken for a refusal.
func (e *errand) ask(ctx context.Context) (number string, err error) {
	if e.adapter == nil || e.authority == nil && e.steady().Before(e.askFrom) {
		return "", errNoContact
	}
	ctx, cancel := context.WithTimeout(ctx, e.set.patience())
	defer cancel()
	if e.authority == nil {
		e.authority, err = e.adapter.Open(ctx, e.set)
	}
	if err == nil {
		number, err = e.authority.Ask(ctx, Code(e.v))
	}
	if e.heard(err); err != nil && !errors.Is(err, ErrCannotAsk) {
		e.askFrom = e.steady().Add(e.set.patience())
	}
	return number, err
}

// hand commits that the dossier is being sent, sends it, and commits the answer.
func (e *errand) hand(ctx context.Context) error {
	if len(lacks(e.v, e.adapter)) > 0 {
		return e.become(ctx, Held, "")
	}
	dossier, doubted := dossierOf(e.v), e.state.mayBeThere()
	// The timeout starts before the claim, so that a server that stalls after it sends nothing late.
	sending, cancel := context.WithTimeout(ctx, e.set.patience())
	defer cancel()
	if err := e.claim(ctx); err != nil {
		return err
	}
	answer, err := e.authority.Hand(sending, dossier)
	if err != nil {
		e.handFrom = e.steady().Add(e.set.patience())
		defer e.heard(err) // whatever asking brings, the administrator sees this
	}
	number, asking := e.ask(ctx) // also after a refusal, which may be that of a repeated request
	reason := cmp.Or(oneLine(answer.Reason, maxReason), "?")
	switch {
	case number != "":
		return e.confirm(ctx, number)
	case err != nil:
		return e.become(ctx, Unknown, "")
	case !answer.Refused && errors.Is(asking, ErrCannotAsk):
		return e.confirm(ctx, dossier.Code)
	case !answer.Refused:
		return e.become(ctx, Taken, "")
	case asking != nil && (doubted || !errors.Is(asking, ErrCannotAsk)):
		return e.become(ctx, Undecided, reason)
	}
	return e.become(ctx, Refused, reason)
}

// claim commits a handover with a random ticket, and reads it back. If another server has claimed the same handover,
// the field holds both tickets, and a server that sees that doesn't send.
func (e *errand) claim(ctx context.Context) error {
	drawn := make([]byte, 8)
	if _, err := io.ReadFull(e.Rand, drawn); err != nil {
		return err
	}
	ticket := hex.EncodeToString(drawn)
	err := e.write(ctx,
		dossiers.State.Set(string(Handed)), dossiers.Begun.Set(e.made+1), dossiers.HandedMS.Set(e.Now().UnixMilli()),
		dossiers.Ticket.Set(ticket), dossiers.Adapter.Set(e.adapter.ID), dossiers.Reason.Set(""))
	if err != nil {
		return err
	}
	if dossiers.Ticket.Get(e.v.Values) != ticket || len(e.v.Cells[dossiers.Ticket.Name()].Siblings) != 1 {
		return errOvertaken
	}
	return nil
}

func (e *errand) confirm(ctx context.Context, number string) error {
	values := []fields.Value{dossiers.State.Set(string(Confirmed)), dossiers.Wanted.Set(0), dossiers.Reason.Set("")}
	if e.official == "" {
		values = append(values, dossiers.Official.Set(cmp.Or(oneLine(number, maxNumber), Code(e.v))))
	}
	return e.write(ctx, values...)
}

func (e *errand) become(ctx context.Context, state State, reason string) error {
	values := []fields.Value{dossiers.State.Set(string(state)), dossiers.Reason.Set(reason)}
	if !state.mayBeThere() {
		values = append(values, dossiers.Wanted.Set(0))
	}
	return e.write(ctx, values...)
}

// write commits values that replace only the version that was read, and reads the dossier again.
func (e *errand) write(ctx context.Context, values ...fields.Value) error {
	change := dossiers.Update(e.v.ID, values...)
	change.Seen = e.v.Version
	out := downlink.NewOutbox(dossiers, Program)
	out.Add(e.v.Scope, change)
	if err := out.Send(ctx, e.SaveIn); err != nil {
		return err
	}
	return e.read(ctx, e.v.ID)
}

// oneLine shortens an authority's message to fit a field.
func oneLine(said string, most int) string {
	runes := []rune(strings.Join(strings.FieldsFunc(said, func(r rune) bool { return r == ' ' || r == unicode.ReplacementChar || !unicode.IsPrint(r) }), " "))
	return strings.TrimSpace(string(runes[:min(len(runes), most)]))
}
