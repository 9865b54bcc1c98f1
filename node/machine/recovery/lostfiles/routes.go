package lostfiles

import (
	"context"
	"crypto/sha256"
	"encoding/hex"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/attachrefs"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Routes returns the feature's routes.
func (s *Service) Routes() []route.Route {
	const path = "/node/lost-files"
	search := route.Post(path+"/search", schema.Manage, "search-lost-files",
		"Look for vanished attachments, and restore those that a connected backup has.")
	search.Slow = true
	return route.Group(route.TagMachine, route.Everywhere,
		route.New(route.Get(path, schema.Manage, "lost-files",
			"The attachments that have vanished from this machine, and whose loss nobody has accepted."), s.list),
		route.New(search, s.searchNow),
		route.New(route.Post(path+"/accept", schema.Manage, "accept-lost-files",
			"Accept the loss of these attachments, which ends the warnings."), s.accept),
	)
}

// maxListed is how many losses are looked up for the page. A whole folder may have vanished.
const maxListed = 50

// LostFiles are the losses that need attention.
type LostFiles struct {
	Count int                     `json:"count"`
	Files jsontype.List[LostFile] `json:"files" doc:"Of the first 50, those whose records aren't hidden or deleted."`
	Mark  string                  `json:"mark" doc:"Identifies exactly these losses."`
}

// LostFile is a vanished attachment, with a record that names it.
type LostFile struct {
	Collection string `json:"collection"`
	Record     string `json:"record"`
	Hash       string `json:"hash"`
}

func (s *Service) list(ctx context.Context, caller route.Caller, _ *struct{}) (LostFiles, error) {
	losses, err := s.Losses(ctx)
	answer := LostFiles{Count: len(losses), Mark: markOf(losses)}
	for _, loss := range losses[:min(len(losses), maxListed)] {
		_, err := caller.Records.Get(ctx, loss.Collection, loss.Record)
		if code := node.CodeOf(err); err == nil {
			answer.Files = append(answer.Files, LostFile{loss.Collection, loss.Record.String(), loss.Hash.String()})
		} else if code != node.NotFound && code != node.Forbidden {
			return answer, err
		}
	}
	return answer, err
}

func markOf(losses []attachrefs.Loss) string {
	sum := sha256.New()
	for _, loss := range losses {
		sum.Write(append(loss.Record[:], loss.Hash[:]...)) // It never fails.
	}
	return hex.EncodeToString(sum.Sum(nil))
}

func (s *Service) searchNow(ctx context.Context, caller route.Caller, _ *struct{}) (LostFiles, error) {
	if _, _, err := s.Recover(ctx); err != nil {
		return LostFiles{}, err
	}
	s.cfg.SendHeartbeat()
	return s.list(ctx, caller, nil)
}

// LossAcceptance accepts the losses that an administrator has seen, and no later ones.
type LossAcceptance struct {
	Mark string `json:"mark" maxLength:"64" doc:"From the list."`
}

type acceptRequest struct{ Body LossAcceptance }

func (s *Service) accept(ctx context.Context, caller route.Caller, in *acceptRequest) (LostFiles, error) {
	losses, err := s.Losses(ctx)
	if err != nil {
		return LostFiles{}, err
	}
	if len(losses) == 0 || in.Body.Mark != markOf(losses) {
		return LostFiles{}, node.Errorf(node.Conflict, "Danh sách tệp bị mất vừa thay đổi. Hãy xem lại danh sách.",
			"the list of lost files has changed; look at it again")
	}
	if err := s.cfg.Audit(ctx, caller.Officer.Name, len(losses)); err != nil {
		return LostFiles{}, err
	}
	if err := s.cfg.Index.AcceptLosses(losses); err != nil {
		return LostFiles{}, err
	}
	s.cfg.SendHeartbeat()
	return s.list(ctx, caller, nil)
}
