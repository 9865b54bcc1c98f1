package numbering

import (
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
)

// sharedKinds asks about each kind of document that machines have put into different series.
func (s *Service) sharedKinds(context.Context) (found []findings.Finding, err error) {
	all, err := s.allSeries()
	for _, sr := range all {
		for _, kind := range sr.kinds {
			first := seriesOf(all, sr.register, kind)
			if first == sr.id {
				continue
			}
			inUse := all[slices.IndexFunc(all, func(other series) bool { return other.id == first })]
			f := findings.Finding{Kind: "series_kind", Question: node.Textf(
				"Hai máy đã xếp loại văn bản %s vào hai dãy số khác nhau. Hiện loại này lấy số của dãy “%s”.",
				"Two machines have put the kind %s into different series. For now it is numbered in the series “%s”.",
				kind, strings.Join(inUse.kinds, ", "))}
			for _, side := range []series{sr, inUse} {
				id := crdt.RefByKey(s.cfg.Scope, seriesCollection, side.id).ID()
				f.Records = append(f.Records, findings.Record{Collection: seriesCollection, ID: id})
				f.Choices = append(f.Choices, s.takeOut(side, kind))
			}
			found = append(found, f)
		}
	}
	return found, err
}

// takeOut doesn't go through SetKinds, which would refuse a series that shares a further kind.
func (s *Service) takeOut(sr series, kind string) findings.Choice {
	return findings.Choice{
		ID: sr.id, Check: findings.ForAdministrators(s.cfg.Pack()),
		Text: node.Textf("Bỏ %s khỏi dãy “%s”", "Take %s out of the series “%s”", kind, strings.Join(sr.kinds, ", ")),
		Apply: func(ctx context.Context, caller route.Caller) error {
			values := map[string]any{fieldKinds: nil}
			if rest := slices.DeleteFunc(slices.Clone(sr.kinds), func(k string) bool { return k == kind }); len(rest) > 0 {
				values[fieldKinds] = rest
			}
			return s.save(ctx, caller.Officer.Name, sr.change(values))
		},
	}
}
