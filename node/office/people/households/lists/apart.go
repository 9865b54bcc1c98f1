package lists

import (
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file asks in the inbox about the residents whom doubles.go finds. Two lists' sure doubles are one question,
// since there may be thousands. The answers are decisions of package duplicates.

// askedVersion is everything that the questions depend on.
type askedVersion struct {
	revisions uint64
	merged    *duplicates.Groups
	pack      *schema.Pack
}

// importedApart is the rule. It reads the residents only if several machines have imported lists of them.
func (s *Service) importedApart(ctx context.Context) ([]findings.Finding, error) {
	s.asking.Lock()
	defer s.asking.Unlock()
	copies, err := s.listsOfSeveral.Get(s.Unfiltered.Revision(households.Copies),
		func() (map[households.ID]households.Copy, error) { return s.listsOfSeveralMachines(ctx) })
	if err != nil || copies == nil {
		return nil, err
	}
	p, err := s.comparer()
	if err != nil {
		return nil, err
	}
	revisions := memo.Revision(s.Unfiltered, households.Copies, households.Households, households.Residents)
	return s.asked.Get(askedVersion{revisions, p.merged, p.pack}, func() ([]findings.Finding, error) {
		if s.comparedLately = true; s.compared == nil {
			s.compared = map[string]*storedRecords{households.Households: {}, households.Residents: {}}
		}
		p.kept = s.compared
		if err := p.loadHouseholds(); err != nil {
			return nil, err
		}
		finder := &doubleFinder{p, copies, s.compared[households.Residents].devices}
		doubles, err := finder.find(ctx)
		return s.questions(finder, doubles), err
	})
}

// listsOfSeveralMachines returns the lists of residents, or nil if one machine has imported them all.
func (s *Service) listsOfSeveralMachines(ctx context.Context) (map[households.ID]households.Copy, error) {
	copies, devices := map[households.ID]households.Copy{}, map[crdt.Device]bool{}
	err := households.EachCopy(s.Unfiltered, func(c households.Copy) {
		if c.Kind == households.ResidentList {
			copies[c.ID] = c
		}
	})
	for id := range copies {
		v, err := s.Unfiltered.Get(ctx, households.Copies, id)
		if err != nil {
			return nil, err
		}
		writers, err := engine.ParseVersion(v.Version) // Machines that import one list create the same record.
		if err != nil {
			return nil, err
		}
		for _, at := range writers {
			devices[at.Log.Device] = true
		}
	}
	if len(devices) < 2 {
		return nil, err
	}
	return copies, err
}

// comparer returns a planner without a list.
func (s *Service) comparer() (*planner, error) {
	merged, err := s.Duplicates.Groups()
	return &planner{
		reader: &reader{vocabulary: newVocabulary(s.Pack(), nil)}, engine: s.Unfiltered, scope: s.Scope, merged: merged,
	}, err
}

func (s *Service) questions(f *doubleFinder, doubles []double) (all []findings.Finding) {
	listsOf := func(d double) [2]households.Copy {
		return [2]households.Copy{f.copies[d.kept.resident().Copy], f.copies[d.other.resident().Copy]}
	}
	together := map[[2]households.Copy][][2]households.ID{}
	for _, d := range doubles {
		if lists := listsOf(d); d.sure && lists[1].Date != "" { // Somebody who was typed in has no list.
			together[lists] = append(together[lists], [2]households.ID{d.kept.id, d.other.id})
		}
	}
	var single []findings.Finding
	for _, d := range doubles {
		switch pairs := together[listsOf(d)]; {
		case !d.sure || len(pairs) < 2:
			single = append(single, s.askAboutResident(f.planner, d))
		case pairs[0][0] == d.kept.id:
			all = append(all, s.askAboutLists(listsOf(d), pairs))
		}
	}
	return append(all, single...)
}

func needsResidents(ctx context.Context, caller route.Caller) error {
	return caller.Need(ctx, schema.SeeResidents)
}

func (s *Service) askAboutLists(lists [2]households.Copy, pairs [][2]households.ID) findings.Finding {
	newer, older := lists[0], lists[1]
	return findings.Finding{
		Kind: "lists_apart",
		Records: []findings.Record{
			{Collection: households.Copies, ID: newer.ID}, {Collection: households.Copies, ID: older.ID},
		},
		Question: node.Textf(
			"Hai máy đã nhập hai danh sách hộ: “%s” ngày %s và “%s” ngày %s. Có %d người đang được tính hai lần: "+
				"họ tên và năm sinh khớp nhau, lại cùng số định danh, cùng ngày sinh hoặc cùng người trong hộ.",
			"Two machines have imported two lists of households: “%s” of %s, and “%s” of %s. %d people now count twice. "+
				"Their names and years of birth agree, and so do their identity numbers, birthdays or households.",
			older.Source, households.ShowDay(older.Date), newer.Source, households.ShowDay(newer.Date), len(pairs)),
		Choices: []findings.Choice{{
			ID: "same", Check: needsResidents,
			Text: node.Textf("Tính mỗi người một lần, theo danh sách “%s” ngày %s. Sau đó vẫn tách được từng người.",
				"Count each of them once, as in “%s” of %s. Any of them can be separated later.",
				newer.Source, households.ShowDay(newer.Date)),
			Apply: func(ctx context.Context, caller route.Caller) error {
				return s.Duplicates.MergeResidents(ctx, caller.Officer, pairs)
			},
		}},
	}
}

func (s *Service) askAboutResident(p *planner, d double) findings.Finding {
	f := findings.Finding{Kind: "resident_twice", Question: node.Textf(
		"Hai máy đã ghi hai nhân khẩu giống nhau: (1) %s; (2) %s. Đây có phải là một người không?",
		"Two machines have recorded similar residents: (1) %s; (2) %s. Are they one person?",
		p.describeResident(d.kept), p.describeResident(d.other))}
	for _, id := range []households.ID{d.kept.id, d.other.id} {
		f.Records = append(f.Records, findings.Record{Collection: households.Residents, ID: id})
	}
	for _, id := range slices.Compact([]households.ID{d.kept.household, d.other.household}) {
		if p.liveHousehold(id) != nil {
			f.Records = append(f.Records, findings.Record{Collection: households.Households, ID: id})
		}
	}
	kept, other := duplicates.Resident(d.kept.id), duplicates.Resident(d.other.id)
	numbersDiffer := households.NumbersDiffer(d.kept.number, d.other.number)
	f.Choices = []findings.Choice{{
		ID: "same", Text: node.Textf("Là một người: gộp lại, giữ mục (1)", "One person: merge them, and keep (1)"),
		Check: func(ctx context.Context, caller route.Caller) error {
			if numbersDiffer {
				return duplicates.ErrNumbers
			}
			return needsResidents(ctx, caller)
		},
		Apply: func(ctx context.Context, caller route.Caller) error {
			return s.Duplicates.Merge(ctx, caller.Officer, kept, other)
		},
	}, {
		ID: "different", Text: node.Textf("Là hai người khác nhau", "Two different people"), Check: needsResidents,
		Apply: func(ctx context.Context, caller route.Caller) error {
			return s.Duplicates.KeepApart(ctx, caller.Officer, kept, other)
		},
	}}
	return f
}

func (p *planner) describeResident(s *record) node.Text {
	details := []string{s.name, households.ShowDay(string(s.born)), s.number, p.hamletName(s.hamletToday)}
	who := strings.Join(slices.DeleteFunc(details, func(detail string) bool { return detail == "" }), ", ")
	text := node.Text{VI: who, EN: who}
	if home := p.liveHousehold(s.household); home != nil && home.name != "" {
		text = node.Textf("%s, hộ %s", "%s, in the household of %s", text, home.name)
	}
	if s.resident().Status == households.Died {
		text = node.Textf("%s, đã mất", "%s, who has died", text)
	}
	return text
}
