package rollback

import (
	"context"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Part returns what the feature adds to a node.
func (s *Service) Part() part.Part {
	return part.Part{Name: "rollback", Loops: []loop.Loop{{
		Name: "rollback.refuse", Changed: []func() <-chan struct{}{s.Changed}, Run: s.EndCredentials,
	}}}
}

// RollbackClosing is what an administrator says when she closes the notice.
type RollbackClosing struct {
	OnlyMoved bool `json:"only_moved,omitempty" doc:"The directory was moved and nothing is lost, so tokens work again."`
}

type closingInput struct{ Body RollbackClosing }

// Routes returns the feature's routes.
func (s *Service) Routes() []route.Route {
	report := route.Get("/node/rollback", route.Anyone, "rollback",
		"Whether this machine has gone back in time, what has come back, and what is left to check.")
	closing := route.Post("/node/rollback/close", schema.Manage, "close-rollback",
		"Say that all has been checked after a rollback.")
	return route.Group(route.TagMachine, route.Everywhere,
		route.New(report, func(ctx context.Context, _ route.Caller, _ *struct{}) (RollbackReport, error) {
			return s.Report(ctx)
		}),
		route.New(closing, func(ctx context.Context, c route.Caller, in *closingInput) (r RollbackReport, err error) {
			if err := s.Close(ctx, c.Officer.Name, in.Body.OnlyMoved); err != nil {
				return r, err
			}
			return s.Report(ctx)
		}),
	)
}

// sessionEnded returns the error for a session from before a rollback. The sign-in page shows what it says of the field
// "session".
func sessionEnded(cause Cause) error {
	why := node.Text{
		VI: "Dữ liệu của máy này đã được khôi phục hoặc đưa về thời điểm cũ, nên các phiên làm việc trước đó đã kết thúc.",
		EN: "This machine's data were recovered or put back to an earlier state, so earlier sessions have ended.",
	}
	if cause == Copied {
		why = node.Text{
			VI: "Dữ liệu của máy này đã được chép hoặc chuyển chỗ, nên các phiên làm việc trước đó đã kết thúc.",
			EN: "This machine's data were copied or moved, so earlier sessions have ended.",
		}
	}
	return &node.Error{
		Code: node.Unauthenticated, Message: node.Textf("%s Hãy đăng nhập lại.", "%s Sign in again.", why),
		Fields: []node.FieldError{{Field: "session", Message: why}},
	}
}

// EndCredentials ends the sessions and revokes the tokens from before an open rollback, since the machine may have
// forgotten that they were ended. The tokens of a directory that may only have been moved are refused, but kept.
func (s *Service) EndCredentials(ctx context.Context) error {
	state := s.State()
	if state == nil {
		return nil
	}
	if s.endedMS != state.NoticedMS {
		s.cfg.EndSessions(time.UnixMilli(state.NoticedMS), sessionEnded(state.Cause))
		s.endedMS = state.NoticedMS
	}
	if state.Cause == Copied {
		return nil
	}
	return s.distrustSecrets(ctx, state)
}

// distrustSecrets revokes the tokens from before a rollback, and marks the printed codes. Those that an officer prints
// afterwards are left alone, whatever the clock says.
func (s *Service) distrustSecrets(ctx context.Context, state *State) error {
	if err := s.cfg.RevokeTokens(ctx, state.NoticedMS); err != nil || state.CodesMarked || s.cfg.MarkCodesStale == nil {
		return err
	}
	if err := s.cfg.MarkCodesStale(); err != nil {
		return err
	}
	return s.edit(func(now *State) { now.CodesMarked = now.CodesMarked || now.NoticedMS == state.NoticedMS })
}

// Close ends the open rollback on an administrator's word, if there is one.
func (s *Service) Close(ctx context.Context, officer string, onlyMoved bool) error {
	state := s.State()
	if state == nil {
		return nil
	}
	if err := s.checkNothingRequired(ctx); err != nil {
		return err
	}
	about := "Đã kiểm tra sau khi dữ liệu lùi về " + moment(state.ToMS).VI
	switch {
	case onlyMoved && state.Cause != Copied:
		return node.Errorf(node.Conflict,
			"Dữ liệu không chỉ được chuyển chỗ. %s", "the data weren't merely moved. %s", state.finding())
	case onlyMoved:
		about = "Chỉ chuyển chỗ, không mất gì"
	default:
		if err := s.distrustSecrets(ctx, state); err != nil {
			return err
		}
	}
	if err := s.cfg.Audit(ctx, officer, about); err != nil {
		return err
	}
	return s.editOpen(func(now *State) {
		if now.NoticedMS == state.NoticedMS && now.Cause == state.Cause { // Otherwise she hasn't seen the latest.
			now.ClosedMS, now.OnlyMoved = max(s.cfg.Now().UnixMilli(), 1), onlyMoved
		}
	})
}

// checkNothingRequired returns an error that names the first required check, if there is one.
func (s *Service) checkNothingRequired(ctx context.Context) error {
	for _, source := range s.checks {
		checks, err := source(ctx)
		if err != nil {
			return err
		}
		for _, check := range checks {
			if check.Required {
				return node.Errorf(node.Conflict,
					"Còn việc phải làm trước. %s", "something must be done first. %s", check.Text)
			}
		}
	}
	return nil
}
