package handouts

import (
	"bytes"
	"cmp"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/text/collation"
	"github.com/vungxa/vungxa/node/office/people/households"
)

// Handouts lists an office's hand-outs.
type Handouts struct {
	Items []HandoutView `json:"items" nullable:"false" doc:"The newest first."`
}

// HandoutView is all that the screen, the paper and Excel show.
type HandoutView struct {
	ID      string `json:"id"`
	Version int    `json:"version"`
	Title   string `json:"title"`
	Day     string `json:"day"`
	People  bool   `json:"people" doc:"A row is a person, and not a household."`
	Goods   string `json:"goods"`
	Unit    string `json:"unit"`
	Begun   bool   `json:"begun" doc:"Paying has begun, so a change needs a reason."`
	Closed  bool   `json:"closed"`

	Gaps    *HandoutGaps    `json:"gaps,omitempty"`
	Totals  HandoutTotals   `json:"totals"`
	Hamlets []HandoutHamlet `json:"hamlets" nullable:"false"`
	History []HandoutEntry  `json:"history,omitempty" doc:"Its closings and reopenings."`
}

// HandoutAmount is money and goods.
type HandoutAmount struct {
	Money int64   `json:"money"`
	Goods float64 `json:"goods"`
}

func (a amount) shown() HandoutAmount { return HandoutAmount{a.money, a.goods.Float()} }

// HandoutTotals add up some rows. A removed row counts only with its payments.
type HandoutTotals struct {
	Rows    int `json:"rows"`
	Paid    int `json:"paid"`
	Unpaid  int `json:"unpaid"`
	Review  int `json:"review" doc:"The rows with a warning."`
	Members int `json:"members"`

	Planned HandoutAmount `json:"planned"`
	Left    HandoutAmount `json:"left" doc:"Of the unpaid rows."`
	Low     HandoutAmount `json:"low" doc:"The least that has gone out."`
	High    HandoutAmount `json:"high" doc:"The most that has gone out."`
}

// HandoutHamlet is one signing sheet.
type HandoutHamlet struct {
	Code   string        `json:"code"`
	Name   string        `json:"name"`
	Totals HandoutTotals `json:"totals"`
	Rows   []HandoutRow  `json:"rows" nullable:"false" doc:"By given name."`
	Sheets []string      `json:"sheets,omitempty" nullable:"false" doc:"The records with its signed sheets."`
}

// HandoutRow is one household or person.
type HandoutRow struct {
	ID        string `json:"id"`
	Version   int    `json:"version"`
	Name      string `json:"name" doc:"Empty once she was erased."`
	Born      string `json:"born"`
	Status    string `json:"status" enum:"present,died,left,unlisted,casualty" doc:"Of the one whom it names, today."`
	Receiver  string `json:"receiver,omitempty" doc:"Who is to sign instead."`
	Household string `json:"household,omitempty"`
	Members   int64  `json:"members"`
	Removed   bool   `json:"removed,omitempty"`

	Due      HandoutAmount  `json:"due"`
	Low      HandoutAmount  `json:"low"`
	High     HandoutAmount  `json:"high"`
	Warnings []string       `json:"warnings,omitempty" enum:"ticked_twice,changed_apart,back_apart,late,paid_removed,paid_differs,all_taken_back,died,left,unlisted,casualty,nobody,fewer,nothing,twice,stored_twice"`
	History  []HandoutEntry `json:"history,omitempty" doc:"Left out while the row is as it was made."`
	Typed    []HandoutTyped `json:"typed,omitempty" doc:"The people whom the row names without a record."`
}

// HandoutTyped is somebody whose name was typed in. A request about her data starts from the entry that has it.
type HandoutTyped struct {
	Name  string `json:"name"`
	Entry string `json:"entry"`
}

// HandoutEntry is something that an officer has entered.
type HandoutEntry struct {
	ID       string        `json:"id"`
	Kind     string        `json:"kind" enum:"listed,removed,paid,back,dropped,one,two,kept,closed,reopened"`
	Officer  string        `json:"officer"`
	Day      string        `json:"day"`
	Reason   string        `json:"reason,omitempty"`
	Receiver string        `json:"receiver,omitempty"`
	Amount   HandoutAmount `json:"amount"`
	Tick     string        `json:"tick,omitempty" enum:"counts,open,repeats" doc:"Of a tick that wasn't taken back."`
	Late     bool          `json:"late,omitempty" doc:"The closing didn't know it."`
}

// View returns a hand-out with its rows.
func (s *Service) View(id string) (HandoutView, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.keepOpen(id)
	v, err := s.survey(id)
	if err != nil {
		return HandoutView{}, err
	}
	h, byHamlet := v.summary(), map[string][]*row{}
	byName, _ := s.collection(Entries).Field("TenNguoiNhan")
	keys := map[*row][]byte{}
	for _, r := range v.rows {
		byHamlet[r.hamlet], keys[r] = append(byHamlet[r.hamlet], r), byName.SortKey(v.heads[r.id].name)
	}
	sheets := map[string][]string{}
	err = s.Unfiltered.EachRecord(Sheets, func(sheet crdt.RecordID, _ int64, values map[string]any) error {
		if code := s.Pack().Successors.Hamlets.Successor(text(values, FieldHamlet)); values[FieldHandout] == id {
			sheets[code] = append(sheets[code], sheet.String())
		}
		return nil
	})
	for code, rows := range byHamlet {
		slices.SortFunc(rows, func(a, b *row) int {
			return cmp.Or(bytes.Compare(keys[a], keys[b]), cmp.Compare(v.heads[a.id].born, v.heads[b.id].born),
				cmp.Compare(a.id, b.id))
		})
		hamlet := HandoutHamlet{Code: code, Name: households.HamletName(s.Pack(), code), Totals: v.totals(rows)}
		hamlet.Sheets = sheets[code]
		for _, r := range rows {
			hamlet.Rows = append(hamlet.Rows, v.show(r))
		}
		h.Hamlets = append(h.Hamlets, hamlet)
	}
	slices.SortFunc(h.Hamlets, func(a, b HandoutHamlet) int {
		return cmp.Or(bytes.Compare(collation.NumericKey(a.Name), collation.NumericKey(b.Name)), cmp.Compare(a.Code, b.Code))
	})
	return h, err
}

// List returns all hand-outs without their hamlets.
func (s *Service) List() (Handouts, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	all, made := Handouts{Items: []HandoutView{}}, map[string]int64{}
	err := s.Unfiltered.EachRecord(Collection, func(id crdt.RecordID, madeMS int64, _ map[string]any) error {
		made[id.String()] = madeMS
		return nil
	})
	for id := range made {
		v, err := s.survey(id)
		if err != nil {
			return all, err
		}
		all.Items = append(all.Items, v.summary())
	}
	slices.SortFunc(all.Items, func(a, b HandoutView) int {
		return cmp.Or(cmp.Compare(made[b.ID], made[a.ID]), cmp.Compare(a.ID, b.ID))
	})
	return all, err
}

func (v *survey) summary() HandoutView {
	var gaps *HandoutGaps
	for _, e := range ofKind(v.own, kept) {
		if g, ok := e.gaps(); ok {
			gaps = &g
		}
	}
	closings := ofKind(v.own, closed, reopened)
	return HandoutView{
		ID: v.id, Version: len(v.all), Title: text(v.values, "Ten"), Day: text(v.values, "Ngay"),
		People: v.flag("TheoNguoi"), Goods: text(v.values, "Hang"), Unit: text(v.values, "DonVi"),
		Begun: len(ofKind(v.all, paid)) > 0, Closed: len(v.closings()) > 0, Hamlets: []HandoutHamlet{},
		Totals: v.totals(slices.Collect(maps.Values(v.rows))), History: v.history(&row{entries: closings}), Gaps: gaps,
	}
}

func (v *survey) totals(rows []*row) (t HandoutTotals) {
	var planned, left, low, high amount
	for _, r := range rows {
		least, most := r.paid()
		low, high = low.plus(least), high.plus(most)
		if len(v.warnings[r.id]) > 0 {
			t.Review++
		}
		if len(r.ticks) > 0 {
			t.Paid++
		} else if !r.removed {
			t.Unpaid, left = t.Unpaid+1, left.plus(r.amount)
		}
		if !r.removed {
			t.Rows, t.Members, planned = t.Rows+1, t.Members+int(r.people), planned.plus(r.amount)
		}
	}
	t.Planned, t.Left, t.Low, t.High = planned.shown(), left.shown(), low.shown(), high.shown()
	return t
}

func (v *survey) show(r *row) HandoutRow {
	head := v.heads[r.id]
	low, high := r.paid()
	shown := HandoutRow{
		ID: r.id, Version: len(r.entries), Name: head.name, Born: head.born, Status: string(head.status),
		Household: r.household, Members: r.people, Removed: r.removed, Due: r.shown(), Low: low.shown(), High: high.shown(),
	}
	if receiver := v.receiverOf(r.share); receiver.status == households.Present {
		shown.Receiver = receiver.name
	}
	for _, w := range v.warnings[r.id] {
		shown.Warnings = append(shown.Warnings, w.kind)
	}
	for _, e := range r.entries {
		name := cmp.Or(e.name, e.proxyName)
		if name != "" && !slices.ContainsFunc(shown.Typed, func(t HandoutTyped) bool { return t.Name == name }) {
			shown.Typed = append(shown.Typed, HandoutTyped{name, e.id})
		}
	}
	if first := r.entries[0]; len(r.entries) > 1 || first.kind != listed || first.reason != "" {
		shown.History = v.history(r)
	}
	return shown
}

func (v *survey) history(r *row) (all []HandoutEntry) {
	for _, e := range r.entries {
		shown := HandoutEntry{
			ID: e.id, Kind: e.kind, Officer: e.officer, Day: e.day, Reason: e.reason, Amount: e.shown(), Late: v.late[e.id],
			Receiver: v.receiverOf(e.share).name,
		}
		switch {
		case slices.Contains(r.open, e) && r.isUnsettled():
			shown.Tick = "open"
		case slices.Contains(r.sure, e) || slices.Contains(r.open, e):
			shown.Tick = "counts"
		case slices.Contains(r.ticks, e):
			shown.Tick = "repeats"
		}
		all = append(all, shown)
	}
	return all
}
