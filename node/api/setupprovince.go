package api

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node/places"
)

// ProvinceFounding is a request to create a province's server on this machine.
type ProvinceFounding struct {
	Province   string          `json:"province" maxLength:"2" doc:"Its code in the national list."`
	Officer    FoundingOfficer `json:"officer" doc:"The first administrator."`
	Passphrase string          `json:"passphrase" minLength:"1" maxLength:"256" doc:"Seals the province's key, and is asked for when offices are certified."`

	Sheet *RecoverySheet `json:"sheet,omitempty" doc:"With it, the server is a protected one."`
}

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
