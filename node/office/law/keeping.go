package law

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/law/statute"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// The limits of a province's library, and of an office's own.
const (
	maxTexts        = 500
	maxLibraryBytes = 40 << 20
)

// LawSave adds a text, or corrects one. A correction with no effects, last day or consolidated law at all, as a client
// of 1.2.0 sends it, keeps those that are stored. An empty list of effects takes them back.
type LawSave struct {
	ID string `json:"id,omitempty" maxLength:"64" doc:"Of the text to correct. A new one replaces its namesake."`
	LawFacts
	Articles []statute.Article `json:"articles,omitempty" maxItems:"20000" doc:"Absent: a corrected text keeps its own."`
}

// Save stores a text. A province's goes to all its communes, and repeating the call finishes an interrupted attempt.
func (s *Service) Save(ctx context.Context, officer string, in LawSave) (id string, err error) {
	s.saving.Lock()
	defer s.saving.Unlock()
	all, err := s.stored()
	if err != nil {
		return "", err
	}
	text, err := s.place(all, in)
	if err != nil {
		return "", err
	}
	values, err := s.check(in.LawFacts, text.reviewed)
	if err != nil {
		return "", err
	}
	if len(in.Articles) > 0 || in.ID == "" {
		if err := s.storeArticles(ctx, all, &text, in.Articles); err != nil {
			return "", err
		}
	}
	r := s.own()
	change := r.Put(text.ID, append(values, r.ID.Set(text.ID), r.File.Set([]string{text.file.Item()}),
		r.Bytes.Set(text.bytes), r.SavedMS.Set(s.Now().UnixMilli()), r.Withdrawn.Set(false))...)
	// A province's own record comes first, so that no commune has a text that can't be withdrawn.
	if err := s.saveHere(ctx, officer, change); err != nil {
		return "", err
	}
	return text.ID, s.send(ctx, officer, change)
}

// confirmed returns what was confirmed of the text that a file would take the place of, or else the proposal. What
// the file still proposes of it has its sentence.
func (s *Service) confirmed(proposed LawFacts) (facts LawFacts, err error) {
	all, err := s.stored()
	i := slices.IndexFunc(all, func(t LawText) bool { return t.Own && keyOf(t.LawFacts) == keyOf(proposed) })
	switch {
	case i < 0:
		return proposed, err
	case all[i].reviewed:
		facts = all[i].LawFacts
	default:
		facts, _ = withProposal(all[i].LawFacts, statute.Proposal{Effects: proposed.Effects, LastDay: proposed.LastDay,
			Consolidates: proposed.Consolidates})
	}
	facts.Effects = slices.Clone(facts.Effects)
	for k, e := range facts.Effects {
		if j := slices.IndexFunc(proposed.Effects, sameAs(e)); j >= 0 {
			facts.Effects[k].Sentence = proposed.Effects[j].Sentence
		}
	}
	if facts.LastDay == proposed.LastDay {
		facts.LastDaySentence = proposed.LastDaySentence
	}
	return facts, err
}

// unsaved returns the proposed effects that aren't among the confirmed ones. She may have removed them on purpose.
func unsaved(proposed, confirmed []statute.Effect) []statute.Effect {
	return slices.DeleteFunc(slices.Clone(proposed), func(e statute.Effect) bool {
		return slices.ContainsFunc(confirmed, sameAs(e))
	})
}

func sameAs(a statute.Effect) func(statute.Effect) bool {
	key := statute.NumberKey(a.Number)
	return func(b statute.Effect) bool {
		return a.Repeals == b.Repeals && a.Articles == b.Articles && a.From == b.From && key == statute.NumberKey(b.Number)
	}
}

// check returns the values of what was confirmed about a text, which may have been reviewed before.
func (s *Service) check(f LawFacts, wasReviewed bool) ([]fields.Value, error) {
	seen := map[string]bool{statute.NumberKey(f.Number): true, "": true}
	for _, number := range slices.Concat(f.Replaces, f.Amends) {
		if seen[statute.NumberKey(number)] {
			return nil, invalid("Hãy ghi mỗi văn bản bị thay thế hoặc sửa đổi một lần, và không ghi chính văn bản này.",
				"name each replaced or amended text once, and don't name this one")
		}
		seen[statute.NumberKey(number)] = true
	}
	if strings.TrimSpace(f.Title) == "" || strings.TrimSpace(f.InForce) == "" {
		return nil, invalid("Hãy ghi tên văn bản và ngày có hiệu lực.", "give the text's title and its day of force")
	}
	if err := checkDays(f); err != nil {
		return nil, err
	}
	if key := statute.NumberKey(f.Consolidates); key != "" && key == statute.NumberKey(f.Number) {
		return nil, invalid("Văn bản hợp nhất có số riêng, khác số của văn bản gốc.",
			"a consolidated text has a number of its own, which isn't its law's")
	}
	effects, err := checkEffects(f)
	if err != nil {
		return nil, err
	}
	r, reviews := s.own(), f.Effects != nil || f.LastDay != "" || f.Consolidates != ""
	replaces, amends := statute.Summarise(effects)
	values := []fields.Value{r.Number.Set(f.Number), r.Title.Set(f.Title), r.InForce.Set(f.InForce),
		r.Replaces.Set(replaces), r.Amends.Set(amends)}
	if reviews || !wasReviewed {
		values = append(values, r.Details.Set(detailsOf(effects, f)), r.LastDay.Set(f.LastDay),
			r.Consolidates.Set(f.Consolidates), r.Reviewed.Set(reviews))
	}
	return r.Parse(s.Pack(), values...)
}

// place returns the text that a save changes, or a new one. Its id follows from the number, so two machines that add
// the same text make one record.
func (s *Service) place(all []LawText, in LawSave) (LawText, error) {
	key, hasID := keyOf(in.LawFacts), func(id string) int {
		return slices.IndexFunc(all, func(t LawText) bool { return t.ID == id })
	}
	named := slices.IndexFunc(all, func(t LawText) bool { return t.Own && keyOf(t.LawFacts) == key })
	isProvinces := slices.ContainsFunc(all, func(t LawText) bool { return !t.Own && isCopyOf(in.LawFacts, t) })
	switch corrected := hasID(in.ID); {
	case in.ID != "" && corrected < 0:
		return LawText{}, errNoText
	case corrected >= 0 && !all[corrected].Own, isProvinces:
		return LawText{}, errProvinces
	case corrected >= 0 && named >= 0 && named != corrected:
		return LawText{}, invalid("Đã có văn bản khác mang số này.", "another text has this number")
	case corrected >= 0:
		return all[corrected], nil
	case named >= 0:
		return all[named], nil
	}
	for n := 0; ; n++ { // A text whose number was corrected keeps its id.
		if id := downlink.Digest(fmt.Appendf(nil, "%s %d %s", s.own().Name(), n, key)); hasID(id) < 0 {
			return LawText{ID: id}, nil
		}
	}
}

var errProvinces = node.Errorf(node.Forbidden,
	"Văn bản này do tỉnh gửi, nên chỉ tỉnh sửa hoặc rút được.",
	"this text is the province's, so only the province can change or withdraw it")

// storeArticles gives a text its file, unless the library would grow too large.
func (s *Service) storeArticles(ctx context.Context, all []LawText, text *LawText, articles []statute.Article) error {
	if !slices.ContainsFunc(articles, func(a statute.Article) bool { return strings.TrimSpace(a.Text) != "" }) {
		return invalid("Văn bản không có nội dung.", "the text is empty")
	}
	plain, err := encode(articles)
	if err != nil {
		return err
	}
	text.bytes = int64(len(plain))
	count, bytes := 1, text.bytes
	for _, other := range all {
		if other.Own && other.ID != text.ID {
			count, bytes = count+1, bytes+other.bytes
		}
	}
	if count > maxTexts || bytes > maxLibraryBytes {
		return invalid("Chỉ giữ được %d văn bản, với %d MB chữ. Hãy rút bớt văn bản không còn dùng.",
			"a library holds at most %d texts, with %d MB of text; withdraw some", maxTexts, maxLibraryBytes>>20)
	}
	text.file, err = s.store(ctx, plain)
	return err
}

// Withdraw takes a text out of the library. A province's own record comes last, so that an interrupted withdrawal
// stays on offer.
func (s *Service) Withdraw(ctx context.Context, officer, id string) error {
	s.saving.Lock()
	defer s.saving.Unlock()
	library, err := s.Library()
	all := library.Texts
	i := slices.IndexFunc(all, func(t LawText) bool { return t.ID == id })
	if i < 0 {
		return cmp.Or[error](err, errNoText)
	}
	if !all[i].Own {
		return errProvinces
	}
	for _, t := range all {
		if t.Replaced && len(t.ReplacedBy) == 1 && t.ReplacedBy[0].ID == id {
			return node.Errorf(node.Conflict,
				"Rút văn bản này thì “%s” lại hiện như còn hiệu lực. Hãy rút văn bản đó trước, hoặc sửa thông tin.",
				"“%s” would then seem to be in force again; withdraw that first, or edit this one's details", t.Title)
		}
		repeals := func(l LawLink) bool { return l.ID == id && l.Repeals && !l.Future }
		if !t.hasEnded() && slices.ContainsFunc(t.AmendedBy, repeals) {
			return node.Errorf(node.Conflict,
				"Rút văn bản này thì các điều đã bị bãi bỏ của “%s” lại hiện như còn hiệu lực. "+
					"Nếu đúng vậy, hãy bỏ dòng bãi bỏ đó ở Sửa thông tin trước.",
				"the repealed articles of “%s” would then seem to be in force again; "+
					"if they are, first remove that repeal from this text's details", t.Title)
		}
	}
	r := s.own()
	change := r.Put(id, r.ID.Set(id), r.File.Set(nil), r.Withdrawn.Set(true))
	if err := s.send(ctx, officer, change); err != nil {
		return err
	}
	return s.saveHere(ctx, officer, change)
}

func (s *Service) saveHere(ctx context.Context, officer string, change engine.Change) error {
	if s.Province == nil {
		return ofOffice.Save(ctx, s.Unfiltered, officer, change)
	}
	out := downlink.NewOutbox(ofProvince, officer)
	out.Add(s.Scope, change)
	return out.Send(ctx, s.Province.SaveIn)
}

// send writes a change for each of a province's communes. At an office it does nothing.
func (s *Service) send(ctx context.Context, officer string, change engine.Change) error {
	if s.Province == nil {
		return nil
	}
	out := downlink.NewOutbox(ofProvince, officer)
	out.Class = crdt.ClassBulk
	for _, commune := range s.Province.Communes {
		out.Add(downlink.ScopeOf(commune.Code), change)
	}
	return out.Send(ctx, s.Province.SaveIn)
}
