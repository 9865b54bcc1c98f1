package hamletquestions

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/places/succession"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/views/derived"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// FormPrefix, followed by a request's ID, is the form by which a phone knows that request. No form of a register begins
// so, and a province of 1.3.0 therefore refuses an answer instead of storing it as a form.
const FormPrefix = "question:"

// A slip's reply has at most so many requests, and so many bytes of them before it is compressed.
const mostOffers, mostOfferBytes = 30, 32 << 10

// term is how long phones get a request that nobody closes, after its deadline or else after they first could.
const term = 14 * day

// Intake is all that a hamlet's phone can do with requests at a province. It returns nothing of any answer.
type Intake struct {
	Forms *hamletforms.Intake // It has the records, and saves as it does for forms.
}

// Offer is all that a phone gets of a request.
type Offer struct {
	hamletforms.Form
	Text    string `json:"text"`
	AskedMS int64  `json:"asked_ms"`
	DueMS   int64  `json:"due_ms,omitempty"`
}

func offerOf(r HamletRequest) Offer {
	form := hamletforms.Form{ID: FormPrefix + r.ID, Title: r.Title, Fields: []hamletforms.Field{}}
	for _, q := range r.Questions {
		field := hamletforms.Field{Name: q.Key, Label: q.Label, Type: "number", Unit: q.Unit}
		switch {
		case q.Kind == YesNo:
			field.Type = "flag"
		case q.Kind == Text:
			field.Type, field.Max = "text", MaxText
		case q.Whole, q.Unit == "đồng": // The phone reads only whole numbers beyond a thousand million.
			field.Type, field.Max = "count", 1e12-1
		}
		form.Fields = append(form.Fields, field)
	}
	return Offer{form, r.Text, r.AskedMS, r.DueMS}
}

// openRequest is what a province keeps at hand of each open request, so that a slip reads only its own.
type openRequest struct {
	Scope                   crdt.Scope
	Hamlets                 []string
	Questions               int
	AskedMS, ShownMS, DueMS int64
}

func (in *Intake) openRequests() (map[crdt.RecordID]openRequest, error) {
	records := in.Forms.Unfiltered
	read := func(only []crdt.RecordID, add func(crdt.RecordID, openRequest)) error {
		candidates := having(records, requests.Closed, false)
		if only != nil {
			candidates = fields.Candidates{Of: records, Subsets: []subset.Subset{subset.Named{IDs: only}}}
		}
		return candidates.EachPlaced(Collection, func(record engine.Placed) error {
			if r := requestOf(record); !record.Forged && r.isOffered() {
				add(record.ID, openRequest{record.Scope, r.Hamlets, len(r.Questions), r.AskedMS, r.shownMS, r.DueMS})
			}
			return nil
		})
	}
	return derived.Table(derived.Of(records), "open requests to hamlets", []string{Collection}, read)
}

// Part returns what the feature adds to a province.
func (in *Intake) Part() part.Part {
	return part.Part{Name: "hamletquestions.intake", Loops: []loop.Loop{
		{Name: "hamletquestions.shown", Run: in.NoteShown, Watch: []string{Collection}, LeaderOnly: true},
	}}
}

// NoteShown tells the offices which requests phones can get. A sync receipt wouldn't do, because a province of 1.3.0
// signs one for requests that it shows to nobody.
func (in *Intake) NoteShown(ctx context.Context) error {
	open, err := in.openRequests()
	out := downlink.NewOutbox(requests, program)
	for id, r := range open {
		if r.ShownMS == 0 {
			out.Add(r.Scope, requests.Update(id, requests.Shown.Set(in.Forms.Now().UnixMilli())))
		}
	}
	if err != nil || out.Empty() {
		return err
	}
	return out.Send(ctx, in.Forms.SaveIn)
}

// isOffered reports whether phones get the request. One without a title has been erased.
func (r HamletRequest) isOffered() bool { return !r.Closed && !r.Withdrawn && r.Title != "" }

func (in *Intake) mergers(from hamletforms.Sender) *succession.Map {
	return in.Forms.Pack().Successors.HamletsIn(downlink.CommuneOf(from.Scope))
}

// Offered returns the open requests of a slip's hamlet, and the number of those that didn't fit. Questions come
// before notices, and the newest first. An office's wrong clock can neither put one in front nor end it early.
func (in *Intake) Offered(from hamletforms.Sender) (offers []Offer, more int, err error) {
	open, err := in.openRequests()
	if err != nil {
		return nil, 0, err
	}
	var ids []crdt.RecordID
	mergers, nowMS := in.mergers(from), in.Forms.Now().UnixMilli()
	since := func(r openRequest) int64 { return cmp.Or(r.ShownMS, nowMS) }
	for id, r := range open {
		if r.Scope == from.Scope && nowMS-max(since(r), r.AskedMS, r.DueMS) < term.Milliseconds() &&
			(HamletRequest{Hamlets: r.Hamlets}).hamletFor(mergers, from.Hamlet) != "" {
			ids = append(ids, id)
		}
	}
	slices.SortFunc(ids, func(a, b crdt.RecordID) int {
		x, y := open[a], open[b]
		return cmp.Or(cmp.Compare(min(y.Questions, 1), min(x.Questions, 1)), cmp.Compare(since(y), since(x)),
			cmp.Compare(y.AskedMS, x.AskedMS), slices.Compare(a[:], b[:]))
	})
	offers, size := []Offer{}, 0
	for i, id := range ids {
		r, hamlet, err := in.request(from, id.String())
		if err != nil {
			return nil, 0, err
		}
		offer := offerOf(r)
		isJoined := func(other string) bool {
			return other != hamlet && mergers.Successor(other) == mergers.Successor(hamlet)
		}
		if len(r.Questions) > 0 && slices.ContainsFunc(r.Hamlets, isJoined) { // Each part has a row of its own.
			offer.Text = strings.TrimSpace("Chỉ tính phần " + mergers.OwnName(hamlet, hamlet) + " cũ.\n" + offer.Text)
		}
		encoded, err := json.Marshal(offer)
		if size += len(encoded); err != nil || i == mostOffers || size > mostOfferBytes {
			return offers, len(ids) - i, err
		}
		offers = append(offers, offer)
	}
	return offers, 0, nil
}

// request returns a request, open or not, and the asked hamlet for which a slip speaks. That is "" alike for a request
// to other hamlets and for none.
func (in *Intake) request(from hamletforms.Sender, id string) (r HamletRequest, hamlet string, err error) {
	if record, malformed := crdt.ParseRecordID(id); malformed == nil {
		var found *engine.Held
		if found, err = in.Forms.Find(Collection, record); found != nil && found.Scope == from.Scope && !found.Deleted {
			r = requestOf(engine.Placed{ID: found.ID, Values: found.Values})
		}
	}
	return r, r.hamletFor(in.mergers(from), from.Hamlet), err
}
