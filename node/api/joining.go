package api

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node/schema"
)

// Joining lets an office join its province.
type Joining interface {
	// Joining returns the office's progress in joining.
	Joining() (JoiningState, error)
	// Join contacts the province with the code from its invitation letter. If the province is unreachable or has yet to
	// certify the office, the node keeps trying in the background.
	Join(ctx context.Context, code string) (JoiningState, error)
	// JoinByStick reads the province's answer from a USB drive, or writes the request to it.
	JoinByStick(ctx context.Context, path string) (JoiningState, error)
	// EnterProvince joins the province that has answered. name is the province's name as a person confirmed it.
	EnterProvince(name string) (JoiningState, error)
	// StopJoining forgets the code.
	StopJoining() error
}

type joiningOutput struct{ Body JoiningState }

type joinInput struct {
	Body struct {
		Code string `json:"code" minLength:"1" maxLength:"400" doc:"As on the letter: the address, a slash, the letters."`
	}
}

type joinStickInput struct {
	Body struct {
		Path string `json:"path" minLength:"1" maxLength:"4096"`
	}
}

type enterProvinceInput struct {
	Body struct {
		Province string `json:"province" minLength:"1" maxLength:"400" doc:"The name in offer."`
	}
}

func (s *server) registerJoining(api huma.API) {
	add(s, api, s.signedIn(schema.Manage, http.MethodGet, "/office/province", "joining", "The province that the office has joined, or how far that has come."),
		func(context.Context, *struct{}) (*joiningOutput, error) {
			state, err := s.Joining.Joining()
			return &joiningOutput{state}, err
		})
	op := s.signedIn(schema.Manage, http.MethodPost, "/office/province", "join-province", "Join the province by the code on its letter.")
	add(s, api, op, func(ctx context.Context, in *joinInput) (*joiningOutput, error) {
		state, err := s.Joining.Join(ctx, in.Body.Code)
		return &joiningOutput{state}, err
	})
	add(s, api, s.signedIn(schema.Manage, http.MethodPost, "/office/province/stick", "join-by-stick", "Take the province's answer from a stick, or write the request on it."),
		func(ctx context.Context, in *joinStickInput) (*joiningOutput, error) {
			state, err := s.Joining.JoinByStick(ctx, in.Body.Path)
			return &joiningOutput{state}, err
		})
	add(s, api, s.signedIn(schema.Manage, http.MethodPut, "/office/province", "enter-province", "Agree to the province that has answered: the office's records go to it from then on."),
		func(_ context.Context, in *enterProvinceInput) (*joiningOutput, error) {
			state, err := s.Joining.EnterProvince(in.Body.Province)
			return &joiningOutput{state}, err
		})
	add(s, api, s.signedIn(schema.Manage, http.MethodDelete, "/office/province", "stop-joining", "Forget the code that waits here."),
		func(context.Context, *struct{}) (*joiningOutput, error) {
			if err := s.Joining.StopJoining(); err != nil {
				return nil, err
			}
			state, err := s.Joining.Joining()
			return &joiningOutput{state}, err
		})
}
