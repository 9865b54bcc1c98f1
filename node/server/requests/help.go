package requests

import (
	"cmp"
	"context"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/engine"
)

// HelpRequest is an officer's request for help, with the province's answer.
type HelpRequest struct {
	ID         string        `json:"id"`
	Commune    string        `json:"commune"`
	Text       string        `json:"text"`
	By         string        `json:"by"`
	Page       string        `json:"page" doc:"Where the officer was."`
	AtMS       int64         `json:"at_ms"`
	Machine    *MachineState `json:"machine,omitempty"`
	State      string        `json:"state" enum:"saved,asked,answered,arrived,read" doc:"saved: the province hasn't signed for it yet; arrived: the answer is in the office."`
	Answer     string        `json:"answer"`
	AnsweredBy string        `json:"answered_by"`
	AnsweredMS int64         `json:"answered_ms"`

	record engine.Placed
}

// helps lists the requests that a filter keeps: unanswered ones first, then the newest.
func (r Reader) helps(keep func(engine.Placed) bool) (all []HelpRequest, err error) {
	records, err := helpRequests.Where(r.Records, keep)
	for _, p := range records {
		all = append(all, helpOf(p))
	}
	slices.SortFunc(all, func(a, b HelpRequest) int {
		return cmp.Or(trueFirst(a.Answer == "", b.Answer == ""),
			cmp.Compare(b.AnsweredMS, a.AnsweredMS), cmp.Compare(b.AtMS, a.AtMS))
	})
	return all, err
}

func helpOf(p engine.Placed) HelpRequest {
	v := p.Values
	h := HelpRequest{
		ID: p.ID.String(), Commune: downlink.CommuneOf(p.Scope), Text: helpRequests.Text.Get(v),
		By: helpRequests.By.Get(v), Page: helpRequests.Page.Get(v), AtMS: p.MadeMS,
		Machine: decodeMachine(helpRequests.Machine.Get(v)), State: "answered", Answer: helpRequests.Answer.Get(v),
		AnsweredBy: helpRequests.AnsweredBy.Get(v), AnsweredMS: helpRequests.AnsweredMS.Get(v), record: p,
	}
	switch {
	case h.Answer == "":
		h.State = "asked"
	case helpRequests.ReadMS.Get(v) == h.AnsweredMS: // A corrected answer is unread again.
		h.State = "read"
	case p.Arrived:
		h.State = "arrived"
	}
	return h
}

// Helps lists the requests for help from one commune, or from all if commune is empty.
func (p *Province) Helps(commune string) ([]HelpRequest, error) {
	return p.helps(func(r engine.Placed) bool { return commune == "" || downlink.CommuneOf(r.Scope) == commune })
}

// Answer answers a request for help, or corrects the answer.
func (p *Province) Answer(ctx context.Context, by, id, words string) error {
	if blank(words) {
		return errNoText
	}
	found, err := p.helps(func(r engine.Placed) bool { return r.ID.String() == id })
	if err != nil || len(found) == 0 {
		return cmp.Or(err, errNotFound)
	}
	values, err := helpRequests.Parse(p.Pack, helpRequests.Answer.Set(words), helpRequests.AnsweredBy.Set(by),
		helpRequests.AnsweredMS.Set(max(p.Now().UnixMilli(), found[0].AnsweredMS+1)))
	if err != nil {
		return err
	}
	return downlink.Amend(ctx, helpRequests, p.SaveIn, by, []engine.Placed{found[0].record}, values...)
}

// AskHelp sends a request for help to the province, with this machine's state. officer is the sign-in name, name the
// full name, page where the officer was, and words her text.
func (o *Office) AskHelp(ctx context.Context, officer, name, page, words string) error {
	if blank(words) {
		return errNoText
	}
	state, err := o.state()
	if err != nil {
		return err
	}
	return o.create(ctx, helpRequests.Collection, name, helpRequests.Text.Set(words), helpRequests.By.Set(name),
		helpRequests.Login.Set(officer), helpRequests.Page.Set(page), helpRequests.Machine.Set(state))
}

// Helps lists an officer's requests, from whichever machine they were sent.
func (o *Office) Helps(ctx context.Context, officer string) ([]HelpRequest, error) {
	all, err := o.helps(func(r engine.Placed) bool { return helpRequests.Login.Get(r.Values) == officer })
	for i, h := range all {
		switch h.State {
		case "answered":
			all[i].State = "arrived"
		case "asked":
			v, err := o.Engine.Get(ctx, helpCollection, h.record.ID)
			if err != nil {
				return nil, err
			}
			if v.Tick < node.Province {
				all[i].State = "saved"
			}
		}
	}
	return all, err
}

// MarkRead notes that an officer has read the answer to one of their requests.
func (o *Office) MarkRead(ctx context.Context, officer, id string) error {
	found, err := o.helps(func(r engine.Placed) bool {
		return r.ID.String() == id && helpRequests.Login.Get(r.Values) == officer && helpRequests.Answer.Has(r.Values)
	})
	if err != nil || len(found) == 0 {
		return cmp.Or(err, errNotFound)
	}
	h := found[0]
	read := helpRequests.Update(h.record.ID, helpRequests.ReadMS.Set(h.AnsweredMS))
	return helpRequests.Save(ctx, o.Engine, h.By, read)
}
