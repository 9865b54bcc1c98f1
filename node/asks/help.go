package asks

import (
	"cmp"
	"context"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/engine"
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
	err = r.Records.EachPlaced(helpCollection, func(p engine.Placed) error {
		if keep(p) {
			all = append(all, helpOf(p))
		}
		return nil
	})
	slices.SortFunc(all, func(a, b HelpRequest) int {
		return cmp.Or(trueFirst(a.Answer == "", b.Answer == ""), cmp.Compare(b.AnsweredMS, a.AnsweredMS), cmp.Compare(b.AtMS, a.AtMS))
	})
	return all, err
}

func helpOf(p engine.Placed) HelpRequest {
	h := HelpRequest{
		ID: p.ID.String(), Commune: communeOf(p), Text: text(p, "NoiDung"), By: text(p, "NguoiHoi"), Page: text(p, "Trang"), AtMS: p.MadeMS,
		Machine: machineOf(p), State: "answered", Answer: text(p, "TraLoi"), AnsweredBy: text(p, "NguoiTraLoi"), record: p,
	}
	h.AnsweredMS, _ = p.Values["TraLoiLuc"].(int64)
	switch {
	case h.Answer == "":
		h.State = "asked"
	case p.Values["DaDoc"] == h.AnsweredMS: // a corrected answer is unread again
		h.State = "read"
	case p.Arrived:
		h.State = "arrived"
	}
	return h
}

// Helps lists the requests of one commune, or of all if none is named.
func (p *Province) Helps(commune string) ([]HelpRequest, error) {
	return p.helps(func(r engine.Placed) bool { return commune == "" || communeOf(r) == commune })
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
	h := found[0]
	values := map[string]any{"TraLoi": words, "NguoiTraLoi": by, "TraLoiLuc": max(p.Now().UnixMilli(), h.AnsweredMS+1)}
	s, err := p.save(by, h.record.Scope, engine.Change{Collection: helpCollection, Record: &h.record.ID, Values: values})
	if err == nil {
		_, err = p.SaveIn(ctx, []engine.Save{s})
	}
	return err
}

// AskHelp sends an officer's words together with this machine's state.
func (o *Office) AskHelp(ctx context.Context, officer, name, page, words string) error {
	if blank(words) {
		return errNoText
	}
	state, err := o.state()
	if err != nil {
		return err
	}
	values := map[string]any{"NoiDung": words, "NguoiHoi": name, "TenDangNhap": officer, "Trang": page, "TinhTrang": state}
	return o.write(ctx, name, engine.Change{Collection: helpCollection, Values: values})
}

// Helps lists an officer's requests, from whichever machine they were sent.
func (o *Office) Helps(ctx context.Context, officer string) ([]HelpRequest, error) {
	all, err := o.helps(func(r engine.Placed) bool { return text(r, "TenDangNhap") == officer })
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
		return r.ID.String() == id && text(r, "TenDangNhap") == officer && text(r, "TraLoi") != ""
	})
	if err != nil || len(found) == 0 {
		return cmp.Or(err, errNotFound)
	}
	h := found[0]
	return o.write(ctx, h.By, engine.Change{Collection: helpCollection, Record: &h.record.ID, Values: map[string]any{"DaDoc": h.AnsweredMS}})
}
