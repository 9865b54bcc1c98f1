package api

import (
	"context"
	"encoding/base64"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/slips"
)

// This file has what a protected machine adds to sessions: steps that come before any work, and signs of activity.

// everyStep is for the routes that an unfinished sign-in can always call.
var everyStep = []auth.Step{auth.StepSecondFactor, auth.StepPassword, auth.StepEnrol}

// checkStep refuses an operation if the officer must first complete a sign-in step, such as the second factor.
func (s *server) checkStep(session *auth.Session, allowed []auth.Step) error {
	step := s.Auth.NextStep(session)
	if step == "" || slices.Contains(allowed, step) {
		return nil
	}
	return node.Errorf(node.Unauthenticated,
		"Đăng nhập chưa xong: còn thiếu mật khẩu hoặc xác thực hai bước.",
		"the sign-in isn't complete: a password or the second factor is missing")
}

type secondFactorCode struct {
	Code string `json:"code" maxLength:"32" doc:"Six digits from the app, or a printed code."`
}

type enrolmentRequest struct {
	Password string `json:"password,omitempty" doc:"Needed to replace a second factor."`
}

type enrolmentAnswer struct {
	Key     string `json:"key" doc:"The TOTP key in base 32, for typing into an app."`
	Picture string `json:"picture" doc:"The same as a QR code, in a data URL."`
}

type printedCodesAnswer struct {
	Codes list[string] `json:"codes" doc:"Each replaces the app's code once. They are shown only now."`
}

func (s *server) registerSessionSteps() {
	add := s.group(route.TagSessions, route.Everywhere)
	operation := func(method, path, id, summary string) route.Operation {
		return route.Operation{
			Method: method, Path: path, Right: route.Anyone, ID: id, Summary: summary, MaxBodyBytes: maxSignIn,
		}
	}
	add(route.Raw(operation(http.MethodPost, "/session/activity", "session-activity",
		"Report a person's action. On a protected machine, nothing else keeps a session alive."),
		func(ctx context.Context, _ route.Caller, _ *struct{}) (*struct{}, error) {
			s.Auth.Touch(sessionOf(ctx))
			return nil, nil
		}))
	add(route.Raw(operation(http.MethodPost, "/session/second-factor", "verify-second-factor",
		"Complete a sign-in with the second factor.").
		With(route.Policy{Steps: []auth.Step{auth.StepSecondFactor}}), s.verifySecondFactor))
	add(route.New(operation(http.MethodPost, "/session/second-factor/key", "begin-second-factor",
		"Get a new key for an authenticator app.").
		With(route.Policy{Steps: []auth.Step{auth.StepEnrol}}), s.beginEnrolment))
	add(route.New(operation(http.MethodPut, "/session/second-factor/key", "finish-second-factor",
		"Confirm the new key with the app's code, and get the printed codes.").
		With(route.Policy{Steps: []auth.Step{auth.StepEnrol}}),
		func(ctx context.Context, _ route.Caller, in *struct{ Body secondFactorCode }) (printedCodesAnswer, error) {
			codes, err := s.Auth.FinishEnrolment(sessionOf(ctx), in.Body.Code)
			return printedCodesAnswer{codes}, err
		}))
}

func (s *server) verifySecondFactor(
	ctx context.Context, _ route.Caller, in *struct{ Body secondFactorCode },
) (*struct{}, error) {
	session := sessionOf(ctx)
	err := s.Auth.VerifySecondFactor(session, in.Body.Code)
	if err != nil {
		s.noteSignIn(ctx, session.Officer.ID, nil)
	}
	return nil, err
}

func (s *server) beginEnrolment(
	ctx context.Context, _ route.Caller, in *struct{ Body enrolmentRequest },
) (enrolmentAnswer, error) {
	session := sessionOf(ctx)
	key, err := s.Auth.BeginEnrolment(ctx, session, in.Body.Password)
	if err != nil {
		return enrolmentAnswer{}, err
	}
	// Each of a province's servers has a key of its own, so the app's entry names the machine.
	account := session.Officer.ID + "@" + strings.ReplaceAll(s.Node.BasicInfo().Name, ":", " ")
	svg, err := slips.Picture("otpauth://totp/VungXa:" + url.PathEscape(account) + "?issuer=VungXa&secret=" + key)
	picture := "data:image/svg+xml;base64," + base64.StdEncoding.EncodeToString([]byte(svg))
	return enrolmentAnswer{Key: key, Picture: picture}, err
}

// hidesNames reports whether the officers' names are kept from whoever hasn't signed in.
func (s *server) hidesNames() bool {
	if s.Auth == nil {
		return false
	}
	_, enforced := s.Auth.Policy()
	return enforced
}
