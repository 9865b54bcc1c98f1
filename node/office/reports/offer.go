package reports

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/reports/form"
)

// This file offers the hamlets' answers to an officer. Nothing but her confirmation puts a number into a report.

// ReportQuestion is a question for the hamlets whose answers would fill a column or a cell.
type ReportQuestion struct {
	Place    string `json:"place"`
	Label    string `json:"label"`
	Unit     string `json:"unit,omitempty"`
	ByHamlet bool   `json:"by_hamlet,omitempty" doc:"It fills each hamlet's row, and not one cell with their sum."`
}

// ReportOffer is what the hamlets' answers would change in a report.
type ReportOffer struct {
	Requests []ReportAsking  `json:"requests" nullable:"false"`
	Cells    []ReportOffered `json:"cells" nullable:"false"`
	IsNew    bool            `json:"is_new" doc:"Nobody at this machine has decided about some of the cells."`
	Version  string          `json:"version" doc:"Taking the answers needs it."`
}

// ReportAsking names a request to the hamlets.
type ReportAsking struct {
	ID    string `json:"id"`
	Title string `json:"title"`
}

// ReportOffered is a cell for which the hamlets' answers give another value.
type ReportOffered struct {
	Ref      string `json:"ref"`
	Name     string `json:"name"`
	Now      string `json:"now"`
	Offered  string `json:"offered"`
	Proposed bool   `json:"proposed" doc:"False if the cell may hold an officer's own number, or a register's."`
}

// HamletQuestions proposes a question for each column of hamlets and each other cell that still lacks a number.
func (d *Desk) HamletQuestions(ctx context.Context, id string) (all []ReportQuestion, err error) {
	err = d.edit(ctx, id, func(w *filling) error {
		ofHamlets, seen := d.hamletList().tables(w.form), map[string]bool{"": true}
		for _, in := range w.inputs {
			c, place := w.cells[in.Ref], placeOf(in, ofHamlets)
			_, isPartial := in.LowerBound(c.Value)
			lacks := c.Value == "" || c.Value == form.StillCounting || c.Origin == fromLast || isPartial
			isSpare := in.Table.Grows() && in.Table.Index(in.Ref) > 0 && rowName(in, w.values) == ""
			if lacks && !isSpare && !seen[place] && !w.disaster {
				q := ReportQuestion{Place: place, ByHamlet: ofHamlets[in.Table]}
				q.Label, q.Unit = w.form.Question(in, q.ByHamlet)
				all, seen[place] = append(all, q), true
			}
		}
		return nil
	})
	return all, err
}

// offer returns nil unless the hamlets were asked for the report.
func (w *filling) offer() *ReportOffer {
	if len(w.replies) == 0 {
		return nil
	}
	o := &ReportOffer{Cells: []ReportOffered{}}
	o.Version = downlink.Digest([]byte(w.offered.Encode() + w.values.Encode()))
	for _, r := range w.replies {
		o.Requests = append(o.Requests, ReportAsking{r.Request, r.Title})
	}
	o.Requests = slices.Compact(o.Requests)
	for _, in := range w.inputs {
		now, offered := w.values[in.Ref], w.offered[in.Ref]
		if !w.editing {
			now = w.sent.values[in.Ref]
		}
		isFree := now == "" || now == form.StillCounting || now == w.heard[in.Ref]
		if offered == "" || offered == now || offered == form.StillCounting && !isFree && w.heard[in.Ref] == "" {
			continue
		}
		name := in.Name()
		if in.Table.Grows() {
			name = rowName(in, w.values) + ", " + strings.Join(in.Heads, ", ")
		}
		o.Cells = append(o.Cells, ReportOffered{in.String(), name, now, offered, isFree})
		o.IsNew = o.IsNew || offered != w.heard[in.Ref]
	}
	return o
}

// TakeReplies puts the hamlets' answers into some cells of the draft, and notes that the officer has declined the
// others. seen is the offer's Version. It reopens a sent report only if it takes a cell.
func (d *Desk) TakeReplies(ctx context.Context, id, seen string, cells []string) error {
	return d.edit(ctx, id, func(w *filling) error {
		o := w.offer()
		if o == nil || o.Version != seen {
			return node.Errorf(node.Conflict, "Số liệu vừa thay đổi. Hãy xem lại.",
				"the figures have just changed; look again")
		}
		taken := form.Values{}
		for _, in := range filter(w.inputs, func(in *form.Input) bool { return slices.Contains(cells, in.String()) }) {
			if offered := w.offered[in.Ref]; offered != "" {
				taken[in.Ref] = in.AsTyped(offered)
			}
		}
		if w.heard = maps.Clone(w.offered); len(taken) == 0 && !w.editing {
			return d.keep(w, w.own().latest().number)
		}
		w.take(taken)
		return d.keep(w, 0)
	})
}

// newsFor is as long as a draft is kept, which remembers the offers that were declined.
const newsFor = 30 * 24 * time.Hour

// MarkNews sets HamletNews in an office's list. It reads only the recently sent reports for which hamlets were asked.
func (d *Desk) MarkNews(ctx context.Context, list []Report) error {
	for i, r := range list {
		if d.Replies == nil || r.Disaster || r.SentMS < d.Now().Add(-newsFor).UnixMilli() {
			continue
		}
		replies, err := d.Replies(r.ID)
		if err == nil && len(replies) > 0 {
			err = d.edit(ctx, r.ID, func(w *filling) error {
				offer := w.offer()
				list[i].HamletNews = offer != nil && offer.IsNew
				return nil
			})
		}
		// A report that can't be read yet says so when it is opened, and must not hide the others.
		if err != nil && node.CodeOf(err) != node.Unavailable {
			return err
		}
	}
	return nil
}
