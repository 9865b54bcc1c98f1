package privacy

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// This file finds an erased dossier's copy, which a machine that didn't know the dossier took from the portal's list.

// possibleCopies returns the dossiers that may be the same as one that is about to be erased, where one of the
// two has no portal code. Only the name ties them, so this is the last moment at which they can be found.
func (s *Service) possibleCopies(ctx context.Context, planned []record) (copies []RefusedRecord, err error) {
	key := naturalkey.Key{Kind: naturalkey.Listed}
	for _, c := range s.registers() {
		byValue := map[string][]record{}
		subsets := []subset.Subset{subset.Deleted{}, subset.Uncreated{}} // They still hold their data.
		for _, r := range planned {
			if r.c.ID != c.ID || !naturalkey.HasLists(c) || r.restricted() {
				continue
			}
			if value := key.Value(c, r.Values); value != "" {
				byValue[value] = append(byValue[value], r)
				from, to := naturalkey.DossierOf(c, r.Values).CopiesReceived()
				near := subset.Dated{Field: c.KPI.Received, FromMS: from.UnixMilli(), ToMS: to.UnixMilli()}
				subsets = append(subsets, near)
			}
		}
		if len(byValue) == 0 {
			continue
		}
		ids, err := s.cfg.Unfiltered.Candidates(c, append(subsets, subset.Equal{Field: c.KPI.Received})...)
		if err != nil {
			return nil, err
		}
		err = s.eachOf(ctx, c, ids, func(r record) {
			alike := byValue[key.Value(c, r.Values)]
			i := slices.IndexFunc(alike, func(other record) bool { return key.Matches(r.c, r.Values, other.Values) })
			if i < 0 || r.restricted() {
				return
			}
			copies = append(copies, RefusedRecord{s.summary(r), mayBeCopyOf(alike[i])})
		})
		if err != nil {
			return nil, err
		}
	}
	return copies, nil
}

func mayBeCopyOf(r record) node.Text {
	return node.Textf(
		"Có thể trùng với hồ sơ %s: cùng họ tên, cùng thủ tục, ngày tiếp nhận gần nhau. "+
			"Hãy nhờ cán bộ đối chiếu trước. Nếu đúng là một người, hãy tìm theo số hồ sơ này và xóa nốt.",
		"It may be a copy of dossier %s: the same name and procedure at about the same time. "+
			"Have an officer compare them first. If it is the same person's, search for its number and erase it too.",
		r.text(r.c.CodeField))
}

type erasedDossier struct {
	order  crdt.RecordID
	number string
	tie    node.Text // what its possible copy has in common with it
}

var (
	sameCode    = node.Text{VI: "cùng mã trên Cổng", EN: "the same portal code"}
	sameRequest = node.Text{VI: "cùng thủ tục, ngày tiếp nhận gần nhau", EN: "the same procedure at about the same time"}
)

// erasedDossiers returns the dossiers that the orders name, by their portal codes. The caller holds s.cache.mu.
func (s *Service) erasedDossiers(c *schema.Collection) (map[string]*erasedDossier, error) {
	isOther := func(ref string) bool { return !naturalkey.HasLists(c) || !strings.HasPrefix(ref, c.ID+"/") }
	// The register is read again when a missing one arrives.
	erased, err := s.readable(slices.DeleteFunc(slices.Sorted(maps.Keys(s.cache.erasedBy)), isOther))
	all := map[string]*erasedDossier{}
	for _, r := range erased {
		if code := naturalkey.DossierOf(c, r.Values).Code; code != "" {
			all[code] = &erasedDossier{s.cache.erasedBy[r.ref()], r.text(c.CodeField), sameCode}
		}
	}
	return all, err
}

// readable returns those of some records that are here and aren't damaged.
func (s *Service) readable(refs []string) (records []record, err error) {
	for _, ref := range refs {
		r, err := s.get(ref)
		if err == nil {
			records = append(records, r)
		} else if code := node.CodeOf(err); code != node.NotFound && code != node.Damaged {
			return nil, err
		}
	}
	return records, nil
}

// asCopy reports whether a record has the portal code of an erased dossier. Without the name, nothing else ties them:
// many citizens ask for one procedure on one day.
func (r record) asCopy(erased map[string]*erasedDossier) (missedRecord, bool) {
	if len(erased) == 0 {
		return missedRecord{}, false
	}
	e, ok := erased[naturalkey.DossierOf(r.c, r.Values).Code]
	if !ok {
		return missedRecord{}, false
	}
	return missedRecord{record: r, order: e.order, copyOf: e}, true
}

// question asks about a possible copy. The name is gone, so only a person can tell.
func (e erasedDossier) question() node.Text {
	return node.Textf(
		"Hồ sơ này có thể trùng với hồ sơ %s đã bị xóa vĩnh viễn dữ liệu cá nhân (%s). "+
			"Cũng có thể là của người khác: hãy đối chiếu họ tên với đơn đề nghị xóa.",
		"This may be a copy of dossier %s, whose personal data were erased for good (%s). "+
			"It may also be somebody else's, so compare the name with the citizen's request.", e.number, e.tie)
}
