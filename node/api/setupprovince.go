package api

import (
	"context"
	"net/http"

	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/places"
)

type setupProvince struct {
	Code string `json:"code"`
	Name string `json:"name"`
}

type foundProvinceInput struct{ Body ProvinceFounding }

func (s *server) registerSetupProvince() {
	s.add(route.New(s.atSetup(http.MethodGet, "/setup/provinces", "setup-provinces",
		"The provinces of the national list."),
		func(context.Context, route.Caller, *struct{}) (list[setupProvince], error) {
			out := list[setupProvince]{}
			for c := range places.All() {
				if n := len(out); n == 0 || out[n-1].Code != c.Province.Code {
					out = append(out, setupProvince(c.Province))
				}
			}
			return out, nil
		}))
	op := s.atSetup(http.MethodPost, "/setup/province", "found-province", "Found a province's server on this machine.")
	op.MaxBodyBytes = maxSignIn
	s.add(route.New(op, func(ctx context.Context, _ route.Caller, in *foundProvinceInput) (foundedAnswer, error) {
		officer, err := s.Setup.FoundProvince(ctx, in.Body)
		return foundedAnswer{officer}, err
	}))
}
