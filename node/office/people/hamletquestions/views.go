package hamletquestions

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/collation"
	"github.com/vungxa/vungxa/node/feature/queues"
	"github.com/vungxa/vungxa/node/office/dossiers/slips/slipcode"
	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// Why a hamlet's phone can't have a request.
const (
	noPhones    = "no_phones" // There is no province, or it serves no phones.
	noSlip      = "no_slip"
	notSent     = "not_sent"    // The province lacks the request, or the hamlet's slip.
	unconfirmed = "unconfirmed" // It has the request, and hasn't said that it shows it. 1.3.0 never does.
	notShown    = "not_shown"   // Its term is over, others have crowded it out, or its words are erased.
)

const telephone fields.Text = "SoDienThoai" // in the register of hamlets

// View returns a grid for the page: silent hamlets first, then those whose answers differ, then those that left a
// question out, each by their names.
func (s *Service) View(ctx context.Context, id string) (HamletGrid, error) {
	pack := s.Pack()
	grid, err := ReadGrid(s.Unfiltered, pack, id)
	if err != nil {
		return grid, err
	}
	obstacleOf, err := s.obstacles(ctx, grid.Request)
	if err != nil {
		return grid, err
	}
	c, _ := pack.Collection(pack.CodeLists[schema.HamletList].Records)
	numbers := map[string]string{}
	err = s.Unfiltered.EachPlaced(c.ID, func(hamlet engine.Placed) error {
		numbers[workflow.ItemOf(c, hamlet.Values).Code] = telephone.Get(hamlet.Values)
		return nil
	})
	for i, row := range grid.Rows {
		grid.Rows[i].Telephone = cmp.Or(numbers[row.Hamlet], numbers[pack.Successors.Hamlets.Successor(row.Hamlet)])
		if row.rank() == 0 && err == nil {
			grid.Rows[i].Obstacle, err = obstacleOf(row.Hamlet)
		}
	}
	slices.SortStableFunc(grid.Rows, func(a, b HamletRow) int {
		byName := bytes.Compare(collation.NumericKey(a.Name), collation.NumericKey(b.Name))
		return cmp.Or(cmp.Compare(a.rank(), b.rank()), byName)
	})
	return grid, err
}

func (row HamletRow) differs() bool {
	return slices.ContainsFunc(row.Cells, func(c HamletCell) bool { return c.Differs })
}

func (row HamletRow) rank() int {
	switch {
	case len(row.Answers) == 0 && row.OpenedMS == 0:
		return 0
	case len(row.Answers) == 0:
		return 1
	case row.differs():
		return 2
	case slices.ContainsFunc(row.Cells, func(c HamletCell) bool { return c.Value == "" }):
		return 3
	}
	return 4
}

// obstacles returns a function that says why a hamlet's phone can't have an open request, or "" if it can.
func (s *Service) obstacles(ctx context.Context, r HamletRequest) (func(hamlet string) (string, error), error) {
	slips, err := (&hamletforms.Service{Env: s.Env, PhoneAddress: slipcode.PhoneAddress}).ListSlips(ctx)
	if err != nil {
		return nil, err
	}
	id, err := crdt.ParseRecordID(r.ID)
	if err != nil {
		return nil, err
	}
	stored, err := s.Unfiltered.Get(ctx, Collection, id)
	works := map[string]bool{} // by the hamlets that have a slip
	for _, slip := range slips.Slips {
		if hamlet := r.hamletFor(s.Pack().Successors.Hamlets, slip.Hamlet); !slip.Withdrawn {
			works[hamlet] = works[hamlet] || slip.AtProvince
		}
	}
	phones := Intake{Forms: &hamletforms.Intake{Env: s.Env}} // It works out from our records what the province offers.
	return func(hamlet string) (string, error) {
		switch atProvince, hasSlip := works[hamlet]; {
		case !slips.PhonesOn:
			return noPhones, nil
		case !hasSlip:
			return noSlip, nil
		case r.Closed:
			return "", nil
		case !atProvince || r.shownMS == 0 && stored.Tick < node.Province:
			return notSent, nil
		case r.shownMS == 0:
			return unconfirmed, nil
		}
		offers, _, err := phones.Offered(hamletforms.Sender{Scope: s.Scope, Hamlet: hamlet})
		if slices.ContainsFunc(offers, func(o Offer) bool { return o.ID == FormPrefix+r.ID }) {
			return "", err
		}
		return notShown, err
	}, err
}

// HamletRequestLine is a request in a list.
type HamletRequestLine = hamletforms.HamletRequestLine

// HamletRequests is a part of the list of requests.
type HamletRequests struct {
	Items []HamletRequestLine `json:"items" nullable:"false"`
	Next  string              `json:"next,omitempty" doc:"The cursor of the older ones."`
}

func lineOf(grid HamletGrid) HamletRequestLine {
	r := grid.Request
	return HamletRequestLine{
		ID: r.ID, Title: r.Title, AskedMS: r.AskedMS, DueMS: r.DueMS, Notice: len(r.Questions) == 0, Closed: r.Closed,
		Withdrawn: r.Withdrawn, Hamlets: len(grid.Rows), Answered: grid.Answered,
		Differs: slices.ContainsFunc(grid.Rows, HamletRow.differs),
	}
}

const perPage = 30

// List returns the requests from a cursor on, the newest first.
func (s *Service) List(ctx context.Context, cursor string) (HamletRequests, error) {
	page, err := s.Unfiltered.Search(ctx, engine.Query{
		Collection: Collection, SortField: requests.Asked.Name(), Desc: true, Limit: perPage, Cursor: cursor,
	})
	if err != nil {
		return HamletRequests{}, err
	}
	list := HamletRequests{Items: []HamletRequestLine{}, Next: page.Next}
	for _, v := range page.Items {
		grid, err := readGrid(s.Unfiltered, s.Pack(), requestOf(engine.Placed{ID: v.ID, Values: v.Values}))
		if err != nil {
			return list, err
		}
		list.Items = append(list.Items, lineOf(grid))
	}
	return list, nil
}

const day = 24 * time.Hour

// Waiting returns the open requests that are due within a day, or have differing answers.
func (s *Service) Waiting() (lines []HamletRequestLine, err error) {
	grids, err := s.recentGrids()
	for _, grid := range grids {
		if line := lineOf(grid); line.Differs || line.DueMS <= s.Now().Add(day).UnixMilli() {
			lines = append(lines, line)
		}
	}
	return lines, err
}

// recentGrids returns those of the open requests. One that nobody closes is left out a month after its deadline.
func (s *Service) recentGrids() ([]HamletGrid, error) {
	now := s.Now()
	recent := subset.Dated{
		Field: requests.Due.Name(), FromMS: now.Add(-30 * day).UnixMilli(), ToMS: now.AddDate(10, 0, 0).UnixMilli(),
	}
	candidates := fields.Candidates{Of: s.Unfiltered, Subsets: []subset.Subset{recent}}
	return gridsOf(candidates, s.Unfiltered, s.Pack(), func(r HamletRequest) bool {
		return !r.Closed && r.DueMS >= recent.FromMS
	})
}

var differingQueue = queues.Queue{
	ID: "hamlet-answers", Days: 5,
	Name: node.Text{VI: "Thôn trả lời khác nhau chưa ai chốt", EN: "Hamlets' differing answers not settled"},
}

// differing lists the hamlets whose answers differ, in the requests of [Service.Waiting].
func (s *Service) differing(_ context.Context, add func(queues.Item)) error {
	grids, err := s.recentGrids()
	for _, grid := range grids {
		for _, row := range grid.Rows {
			if row.differs() {
				add(queues.Item{Queue: differingQueue, Scope: s.Scope, SinceMS: row.Answers[len(row.Answers)-1].ReceivedMS})
			}
		}
	}
	return err
}
