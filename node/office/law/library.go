package law

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/office/law/ranking"
	"github.com/vungxa/vungxa/node/office/law/statute"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// records describes a collection of texts.
type records struct {
	fields.Collection
	ID           fields.Text   `field:"Ma"`
	Number       fields.Text   `field:"So"`
	Title        fields.Text   `field:"Ten"`
	InForce      fields.Text   `field:"HieuLuc"`
	Replaces     fields.List   `field:"ThayThe"`
	Amends       fields.List   `field:"SuaDoi"`
	Details      fields.List   `field:"ChiTiet"`
	LastDay      fields.Text   `field:"DenNgay"`
	Consolidates fields.Text   `field:"HopNhat"`
	Reviewed     fields.Flag   `field:"DaXet"`
	Bytes        fields.Number `field:"Co"`
	SavedMS      fields.Number `field:"LuuLuc"`
	Withdrawn    fields.Flag   `field:"DaRut"`
	File         fields.List   `field:"Tep"`
}

var (
	ofOffice   = fields.Declare[records]("law_texts", "law")
	ofProvince = fields.Declare[records]("province_law_texts", "law")
)

// LawFacts is what an administrator confirms about a text.
type LawFacts struct {
	Number   string   `json:"number" maxLength:"200" doc:"Such as 60/2014/QH13. It may be empty."`
	Title    string   `json:"title" maxLength:"1000"`
	InForce  string   `json:"in_force" maxLength:"10" doc:"Its first day, such as 2016-01-01."`
	Replaces []string `json:"replaces,omitempty" maxItems:"64" doc:"The numbers of the texts that it replaces wholly."`
	Amends   []string `json:"amends,omitempty" maxItems:"64" doc:"Those of the texts that it amends or partly replaces."`

	Effects []statute.Effect `json:"effects,omitempty" maxItems:"128" doc:"These beat replaces and amends."`

	LastDay         string `json:"last_day,omitempty" maxLength:"10" doc:"The last on which it applies."`
	LastDaySentence string `json:"last_day_sentence,omitempty" maxLength:"8000" doc:"The words behind a proposal."`
	EndedAfter      string `json:"ended_after,omitempty" maxLength:"10" doc:"That day again, once its end is confirmed."`
	Consolidates    string `json:"consolidates,omitempty" maxLength:"200" doc:"The number of its law."`
}

// LawText is a text in the library, as it stands today.
type LawText struct {
	ID string `json:"id"`
	LawFacts
	Own     bool `json:"own,omitempty" doc:"It was added here, and can be changed here."`
	Missing bool `json:"missing,omitempty" doc:"Its articles haven't reached this machine yet."`

	Future     bool      `json:"future,omitempty" doc:"It isn't in force yet."`
	Replaced   bool      `json:"replaced,omitempty" doc:"A text that replaces it is in force."`
	Ends       string    `json:"ends,omitempty" doc:"Its last day, or that of the law that it consolidates."`
	Expired    bool      `json:"expired,omitempty" doc:"That day has passed, and its end is certain."`
	ReplacedBy []LawLink `json:"replaced_by,omitempty"`
	AmendedBy  []LawLink `json:"amended_by,omitempty" doc:"All other effects on it, also those on single articles."`

	MayHaveEnded  bool   `json:"may_have_ended,omitempty" doc:"That day has passed, but it may still apply."`
	EndExceptions string `json:"end_exceptions,omitempty" doc:"Its words by which it may outlast that day."`

	endsPlainly bool // Its last day has passed, and its articles are known to make no exception.
	file        schema.File
	bytes       int64
	savedMS     int64
	ofProvince  bool
	reviewed    bool // Somebody has confirmed its effects by article.
}

// LawLink names a text that replaces or amends another.
type LawLink struct {
	ID       string `json:"id"`
	Name     string `json:"name" doc:"Its number, or else its title."`
	InForce  string `json:"in_force" doc:"The effect's first day."`
	Future   bool   `json:"future,omitempty"`
	Articles string `json:"articles,omitempty" doc:"Those that it changes. Absent: the whole text."`
	Repeals  bool   `json:"repeals,omitempty"`
}

// LawLibrary lists the texts that a machine can search.
type LawLibrary struct {
	Texts     []LawText `json:"texts" nullable:"false"`
	UpdatedMS int64     `json:"updated_ms,omitempty" doc:"When the province saved the newest of its texts."`
}

var errNoText = node.Errorf(node.NotFound,
	"Không có văn bản này, hoặc văn bản đã được rút.", "there is no such text, or it was withdrawn")

var (
	numberWithYear = lazyregexp.New(`/(19|20)\d\d\b`)
	// The province and each commune count such numbers by themselves.
	localNumber = lazyregexp.New(`\b(ubnd|hdnd|du|mttq)\b`)
)

// keyOf returns what makes two texts of one library the same: their number, or else their title. A number without a
// year comes again in every year.
func keyOf(f LawFacts) string {
	key := cmp.Or(statute.NumberKey(f.Number), fold.Text(f.Title))
	if !numberWithYear.MatchString(f.Number) {
		key += fmt.Sprintf(" %.4s", f.InForce)
	}
	return key
}

// isCopyOf reports whether an office's text is one that the province has too.
func isCopyOf(own LawFacts, t LawText) bool {
	return t.ofProvince && keyOf(t.LawFacts) == keyOf(own) && t.InForce == own.InForce
}

// reaches reports whether a text means another, if it names one of that one's numbers. An office's never means the
// province's.
func (t LawText) reaches(other LawText, number string) bool {
	return t.ID != other.ID && (other.InForce <= t.InForce || numberWithYear.MatchString(number)) &&
		(t.ofProvince == other.ofProvince || t.ofProvince && !localNumber.MatchString(fold.Text(number)))
}

// own returns the collection that this node writes.
func (s *Service) own() records {
	if s.Province != nil {
		return ofProvince
	}
	return ofOffice
}

// stored returns the texts that aren't withdrawn, those of the province first. The result must not be changed.
func (s *Service) stored() ([]LawText, error) {
	s.listing.Lock()
	defer s.listing.Unlock()
	revision := memo.Revision(s.Unfiltered, ofProvince.Name(), ofOffice.Name())
	return s.listed.Get(revision, func() (all []LawText, err error) {
		if s.Province != nil { // It holds a copy for each commune too, and the offices' own texts.
			c, _ := s.Pack().Collection(ofProvince.Name())
			err = s.Unfiltered.EachInScope(c, s.Scope, s.collect(&all, ofProvince))
		} else if err = s.Unfiltered.EachRecord(ofProvince.Name(), s.collect(&all, ofProvince)); err == nil {
			err = s.Unfiltered.EachRecord(ofOffice.Name(), s.collect(&all, ofOffice))
		}
		return all, err
	})
}

func (s *Service) collect(all *[]LawText, r records) func(crdt.RecordID, int64, map[string]any) error {
	return func(_ crdt.RecordID, _ int64, values map[string]any) error {
		// Two machines that were apart may each have given it a file. Both then take the same one.
		files := slices.Sorted(slices.Values(r.File.Get(values)))
		if r.Withdrawn.Get(values) || len(files) == 0 {
			return nil
		}
		file, err := schema.ParseFile(files[0]) // The store decodes only what can be parsed.
		endedAfter := r.LastDay.Get(values)
		if !slices.Contains(r.Details.Get(values), endDetail+endedAfter) {
			endedAfter = ""
		}
		*all = append(*all, LawText{
			ID: r.ID.Get(values), Own: r.Name() == s.own().Name(), ofProvince: r.Name() == ofProvince.Name(),
			LawFacts: LawFacts{
				Number: r.Number.Get(values), Title: r.Title.Get(values), InForce: r.InForce.Get(values),
				Replaces: r.Replaces.Get(values), Amends: r.Amends.Get(values),
				Effects: effectsOf(r.Replaces.Get(values), r.Amends.Get(values), r.Details.Get(values)),
				LastDay: r.LastDay.Get(values), EndedAfter: endedAfter, Consolidates: r.Consolidates.Get(values),
			},
			reviewed: r.Reviewed.Get(values),
			file:     file, bytes: r.Bytes.Get(values), savedMS: r.SavedMS.Get(values),
		})
		return err
	}
}

// Library returns the texts as they stand today, by title. An office's own text gives way to the province's copy
// of it.
func (s *Service) Library() (LawLibrary, error) {
	library := LawLibrary{Texts: []LawText{}}
	all, err := s.stored()
	if err != nil {
		return library, err
	}
	today, seen := s.Now().In(s.Pack().Zone()).Format(time.DateOnly), map[string]LawText{}
	for _, t := range all {
		key := keyOf(t.LawFacts)
		if isCopyOf(t.LawFacts, seen[key]) && !t.ofProvince {
			continue
		}
		here, err := s.Files.Has(t.file.Hash)
		if err != nil && node.CodeOf(err) != node.Unavailable { // An object store may be down.
			return library, err
		}
		t.Missing, t.Future = !here || s.Files.IsDamaged(t.file.Hash), t.InForce > today
		if t.LastDay != "" && t.LastDay < today && !t.Missing {
			if err := s.readEnd(&t); err != nil {
				return library, err
			}
		}
		seen[key], library.Texts = t, append(library.Texts, t)
		if t.ofProvince {
			library.UpdatedMS = max(library.UpdatedMS, t.savedMS)
		}
	}
	relate(library.Texts, today)
	slices.SortFunc(library.Texts, func(a, b LawText) int {
		return cmp.Or(cmp.Compare(fold.Text(a.Title), fold.Text(b.Title)), cmp.Compare(a.ID, b.ID))
	})
	return library, nil
}

// LawPart is an article, or another part of a text.
type LawPart struct {
	statute.Article
	LawForce
	District bool   `json:"district,omitempty" doc:"It names the district level, which ended in July 2025."`
	Within   string `json:"within,omitempty" doc:"The heading of the attached regulation that it belongs to."`
}

// attachments returns for each part the heading of the attached regulation or the annex that it stands in, or "". Such
// a regulation counts its articles from 1 again.
func attachments(parts []statute.Article) []string {
	within := make([]string, len(parts))
	current, heading, hasArticles, inAnnex := "", "", false, false
	for i, a := range parts {
		switch {
		case a.Number == "1" && hasArticles:
			current, heading = cmp.Or(heading, "Văn bản"), ""
		case a.Number != "":
			heading, hasArticles = "", true
		case heading == "" && attachedKind.MatchString(a.Heading):
			heading = a.Heading
		}
		if within[i] = current; hasArticles && a.Number == "" && (annexHeading.MatchString(a.Heading) || inAnnex) {
			within[i] = "Phụ lục" // A form there may have headings such as "Điều 5".
		}
		inAnnex = within[i] == "Phụ lục"
	}
	return within
}

var annexHeading = lazyregexp.New(`^(?i:phụ lục|mẫu|điều \d)`)

var attachedKind = lazyregexp.New(`^(?i:quy |điều lệ|nội quy|hướng dẫn|đề án|chương trình|kế hoạch)`)

// LawWhole is a text with all its parts.
type LawWhole struct {
	Text  LawText   `json:"text"`
	Parts []LawPart `json:"parts" nullable:"false" doc:"Empty while the text is missing."`
}

// Whole returns one text of the library.
func (s *Service) Whole(id string) (LawWhole, error) {
	library, err := s.Library()
	i := slices.IndexFunc(library.Texts, func(t LawText) bool { return t.ID == id })
	if i < 0 {
		return LawWhole{}, cmp.Or[error](err, errNoText)
	}
	whole := LawWhole{library.Texts[i], []LawPart{}}
	if whole.Text.Missing {
		return whole, nil
	}
	parts, err := s.load(whole.Text.file)
	force := forceOf(whole.Text, numbersOf(parts))
	for i, within := range attachments(parts) {
		whole.Parts = append(whole.Parts, LawPart{parts[i], force[i], ranking.NamesDistrict(parts[i]), within})
	}
	return whole, err
}
