package receptionapi

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/records/schema"
)

func (h Handlers) copyRoutes() []route.Route {
	return route.Group(route.TagReception, route.Everywhere,
		route.New(route.Get("/collections/{c}/next", schema.Read, "next",
			"What the next certified copies get that are saved at this machine: their number and the fee of today; who "+
				"usually signs, and what the office is called on paper.").
			With(route.Policy{Impersonal: true}),
			h.next),
		route.New(route.Put("/collections/{c}/next", schema.Write, "count-on",
			"Go on with the count of this year's register on paper. Numbers that are taken are passed over."), h.countOn),
	)
}

type nextInput struct {
	C   string `path:"c" maxLength:"48"`
	Day string `query:"day" format:"date" doc:"The day of attestation_fees and attestation_wordings. Absent: today."`
}

type copyFee struct {
	First int64  `json:"first" doc:"For each of the original's pages 1 and 2, in đồng."`
	More  int64  `json:"more" doc:"For each page from the third on."`
	Most  int64  `json:"most" doc:"For one copy; 0: without end."`
	Basis string `json:"basis" doc:"The text that says so."`
}

type nextAnswer struct {
	Number string  `json:"number" doc:"Empty: this machine has no digit, and gives temporary codes. Another officer may take it first: what holds is the saved record's."`
	Fee    copyFee `json:"fee"`
	Signer string  `json:"signer" doc:"Name and position of who signs for the office; empty: it has set nobody."`
	Office string  `json:"office" doc:"Its name on paper."`

	Fees     map[string]any `json:"attestation_fees,omitempty" doc:"The values of that setting which are in force."`
	Wordings map[string]any `json:"attestation_wordings,omitempty" doc:"The values of that setting which are in force."`
}

func (h Handlers) next(_ context.Context, _ route.Caller, in *nextInput) (nextAnswer, error) {
	number, err := h.Unfiltered.NextNumber(in.C)
	if err != nil {
		return nextAnswer{}, err
	}
	fee, err := h.Desk().CopyFee()
	if err != nil {
		return nextAnswer{}, err
	}
	day := cmp.Or(in.Day, h.Desk().Now().In(h.Pack().Zone()).Format(time.DateOnly))
	fees, feesErr := rules.On(h.Desk().Engine, h.Pack(), "attestation_fees", day)
	wordings, wordingsErr := rules.On(h.Desk().Engine, h.Pack(), "attestation_wordings", day)
	if err := errors.Join(feesErr, wordingsErr); err != nil {
		return nextAnswer{}, err
	}
	office, err := h.Desk().Office()
	signer := strings.Trim(office["signer"]+", "+office["position"], ", ")
	return nextAnswer{number, copyFee(fee), signer, office["name"], fees.Values, wordings.Values}, err
}

type countOnInput struct {
	C    string `path:"c" maxLength:"48"`
	Body struct {
		Next uint32 `json:"next" minimum:"1" maximum:"9999999"`
	}
}

func (h Handlers) countOn(ctx context.Context, caller route.Caller, in *countOnInput) (nextAnswer, error) {
	if err := h.Unfiltered.CountOn(in.C, in.Body.Next); err != nil {
		return nextAnswer{}, err
	}
	return h.next(ctx, caller, &nextInput{C: in.C})
}
