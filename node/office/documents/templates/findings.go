package templates

import (
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
)

// differingFiles asks about each of an office's templates to which two machines have given different files.
func (s *Service) differingFiles(ctx context.Context) (found []findings.Finding, err error) {
	all, err := s.uploaded()
	for _, t := range all {
		if t.shelf != officeShelf {
			continue
		}
		v, err := s.Unfiltered.Get(ctx, t.shelf.collection, t.shelf.IDOf(t.scope, t.ID))
		if err != nil {
			return nil, err
		}
		f := findings.Finding{
			Kind: "template_file", Records: []findings.Record{{Collection: v.Collection, ID: v.ID}},
			Question: node.Textf("Hai máy đã lưu hai tệp khác nhau cho mẫu Word “%s”. Hiện tệp lưu sau đang được dùng.",
				"Two machines have saved different files for the Word template “%s”. The later one is in use.", t.Name),
		}
		for _, upload := range v.Cells[t.shelf.Digest.Name()].Siblings {
			choice := s.keepFile(t, upload)
			if !slices.ContainsFunc(f.Choices, func(other findings.Choice) bool { return other.ID == choice.ID }) {
				f.Choices = append(f.Choices, choice)
			}
		}
		if len(f.Choices) > 1 {
			found = append(found, f)
		}
	}
	return found, err
}

func (s *Service) keepFile(t WordTemplate, upload engine.Sibling) findings.Choice {
	t.digest, _ = upload.Value.(string)
	t.SavedBy, t.SavedMS = upload.Officer, upload.AtMS
	at := time.UnixMilli(t.SavedMS).In(s.Pack().Zone()).Format("15:04 02/01/2006")
	return findings.Choice{
		ID: t.digest, Text: node.Textf("Dùng tệp do %s lưu lúc %s", "Use the file that %s saved at %s", t.SavedBy, at),
		Check: findings.ForAdministrators(s.Pack()),
		Apply: func(ctx context.Context, caller route.Caller) error {
			change := t.change()
			change.Anew = true
			return t.shelf.Save(ctx, s.Unfiltered, caller.Officer.Name, change)
		},
	}
}
