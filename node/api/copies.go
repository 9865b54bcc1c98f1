package api

import (
	"context"
	"net/http"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node/schema"
)

// registerCopies registers the routes that the page needs before it saves the next certified copy.
func (s *server) registerCopies(api huma.API) {
	add(s, api, s.signedIn(schema.Read, http.MethodGet, "/collections/{c}/next", "next", "What the next certified copies get that are saved at this machine: their number and the fee of today; who usually signs, and what the office is called on paper."), s.next)
	add(s, api, s.signedIn(schema.Write, http.MethodPut, "/collections/{c}/next", "count-on", "Go on with the count of this year's register on paper. Numbers that are taken are passed over."), s.countOn)
}

type nextInput struct {
	C string `path:"c" maxLength:"48"`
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
}

type nextOutput struct{ Body nextAnswer }

func (s *server) next(_ context.Context, in *nextInput) (*nextOutput, error) {
	number, err := s.Engine.NextNumber(in.C)
	if err != nil {
		return nil, err
	}
	fee, err := s.desk().CopyFee()
	if err != nil {
		return nil, err
	}
	office, err := s.desk().Office()
	signer := strings.Trim(office["signer"]+", "+office["position"], ", ")
	return &nextOutput{nextAnswer{number, copyFee(fee), signer, office["name"]}}, err
}

type countOnInput struct {
	C    string `path:"c" maxLength:"48"`
	Body struct {
		Next uint32 `json:"next" minimum:"1" maximum:"9999999"`
	}
}

func (s *server) countOn(ctx context.Context, in *countOnInput) (*nextOutput, error) {
	if err := s.Engine.CountOn(in.C, in.Body.Next); err != nil {
		return nil, err
	}
	return s.next(ctx, &nextInput{in.C})
}
