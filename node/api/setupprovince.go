package api

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node/places"
)

type setupProvince struct {
	Code string `json:"code"`
	Name string `json:"name"`
}

type provincesOutput struct{ Body list[setupProvince] }

type foundProvinceInput struct{ Body ProvinceFounding }

func (s *server) registerSetupProvince(api huma.API) {
	add(s, api, s.atSetup(http.MethodGet, "/setup/provinces", "setup-provinces", "The provinces of the national list."),
		func(context.Context, *struct{}) (*provincesOutput, error) {
			out := &provincesOutput{}
			for c := range places.All() {
				if n := len(out.Body); n == 0 || out.Body[n-1].Code != c.Province.Code {
					out.Body = append(out.Body, setupProvince(c.Province))
				}
			}
			return out, nil
		})
	op := s.atSetup(http.MethodPost, "/setup/province", "found-province", "Found a province's server on this machine.")
	op.MaxBodyBytes = maxSignIn
	add(s, api, op, func(ctx context.Context, in *foundProvinceInput) (*foundedOutput, error) {
		officer, err := s.Setup.FoundProvince(ctx, in.Body)
		return &foundedOutput{foundedAnswer{officer}}, err
	})
}
