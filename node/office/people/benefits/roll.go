package benefits

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Roll returns who lives where today, with the poverty and the payments that the findings go by. It checks nobody's
// rights.
func (s *Service) Roll() (*households.Roll, error) {
	s.rolling.Lock()
	defer s.rolling.Unlock()
	s.rollAsked = s.cfg.Now()
	current, now, err := s.version()
	if err != nil {
		return nil, err
	}
	return s.roll.Get(current, func() (*households.Roll, error) {
		c, err := readCommune(s.cfg.Unfiltered, &s.mirror, current.pack, current.merges, now)
		if err != nil {
			return nil, err
		}
		covered, err := households.ReadCoverage(&s.mirror, current.pack)
		if err != nil {
			return nil, err
		}
		if err := c.coverByRows(&s.mirror, covered); err != nil {
			return nil, err
		}
		roll := &households.Roll{Round: c.summary.Round}
		c.addHomes(roll, current, covered)
		c.addUnplaced(roll, covered, c.outlook.Today().LatestRound(now))
		c.addPeople(roll, current.pack, covered, now)
		return roll, nil
	})
}

// rollKept is how long the roll and its mirror, which have every resident's name, stay in memory unasked.
const rollKept = 5 * time.Minute

func (s *Service) releaseIfIdle(context.Context) error {
	s.rolling.Lock()
	defer s.rolling.Unlock()
	if s.cfg.Now().Sub(s.rollAsked).Abs() >= rollKept {
		s.roll = memo.Cache[version, *households.Roll]{}
		clear(s.mirror.registers)
	}
	return nil
}

// coverByRows lets a whole poverty list that names no hamlets speak for those of its households. A list that only adds
// to the earlier ones speaks for none.
func (c *commune) coverByRows(from households.Reader, covered households.Coverage) error {
	byRows := map[households.ID]bool{}
	err := from.EachRecord(households.Copies, func(id households.ID, _ int64, values map[string]any) error {
		byRows[id] = fields.Text(households.FieldCoveredHamlets).Get(values) == households.NoHamlet &&
			households.CopyOf(id, values).ImportedMS != 0
		return nil
	})
	for home, r := range c.reviews {
		if byRows[r.Copy] {
			covered.Add(households.PovertyList, c.homes[home].Hamlet, households.ClassGroup(r.Year, r.Class))
		}
	}
	return err
}

func (c *commune) addHomes(roll *households.Roll, v version, covered households.Coverage) {
	successor := v.pack.Successors.Hamlets.Successor
	isListed := func(hamlet string, class households.Class) bool {
		return covered.Has(households.PovertyList, hamlet, households.ClassGroup(roll.Round, class)) ||
			covered.Has(households.PovertyList, hamlet, households.ClassGroup(roll.Round-1, class))
	}
	roll.Homes = make(map[households.ID]*households.Home, len(c.homes))
	for id, h := range c.homes {
		home := &households.Home{ID: id, Head: h.Head, Hamlet: successor(h.Hamlet), Class: c.reviews[id].Class}
		switch roll.Homes[id] = home; {
		case home.Class != "":
		case c.notPoor[id]:
			home.Class = households.NotPoor
		case !isListed(h.Hamlet, households.Poor):
			home.Maybe = []households.Class{households.Poor, households.NearPoor, households.NotPoor}
		case !isListed(h.Hamlet, households.NearPoor):
			home.Class, home.Maybe = households.NotPoor, []households.Class{households.NearPoor}
		default:
			home.Class = households.NotPoor
		}
	}
	for id := range c.homes {
		roll.Homes[id] = cmp.Or(roll.Homes[v.merges.Home(id)], roll.Homes[id])
	}
}

// addUnplaced takes the rows without a household that are in force. Last round's are, until a newer list covers them.
func (c *commune) addUnplaced(roll *households.Roll, covered households.Coverage, latest int) {
	hamlets := map[string]bool{}
	for _, home := range roll.Homes {
		hamlets[home.Hamlet] = true
	}
	isReplaced := func(r households.Review) bool {
		lacks := func(hamlet string) bool {
			return hamlet != "" && !covered.Has(households.PovertyList, hamlet, households.ClassGroup(roll.Round, r.Class))
		}
		if r.Hamlet != "" {
			return !lacks(r.Hamlet)
		}
		return !slices.ContainsFunc(slices.Collect(maps.Keys(hamlets)), lacks)
	}
	for _, r := range c.listed {
		if !c.isUnplaced(r) || r.Class == households.NotPoor || r.Year > latest {
			continue
		}
		if r.Year >= roll.Round || r.Year == roll.Round-1 && !isReplaced(r) {
			roll.Unplaced = append(roll.Unplaced, r.Hamlet)
		}
	}
}

func (c *commune) addPeople(roll *households.Roll, pack *schema.Pack, covered households.Coverage, now time.Time) {
	month, rule, possible := now.Format(monthLayout), c.outlook.Today(), c.possibleRows()
	kinds := pack.CodeLists["LoaiChiTra"].Items
	unlistedKinds, inhabited := map[string][]households.PaymentKind{}, map[string]bool{}
	roll.People = make(map[households.ID]*households.Person, len(c.people))
	for _, p := range c.people {
		listed := &households.Person{
			ID: p.ID, Name: p.Name, Born: p.Born, Sex: p.Sex, Hamlet: p.Hamlet, Household: p.Household,
			Status: p.Status, Age: rule.AgeOn(birthOf(p.Born), c.summary.Today),
		}
		for _, id := range p.records {
			roll.People[id] = listed
		}
		if p.isSaidDead() {
			listed.Status = households.Died
		}
		if home := roll.Homes[p.Household]; home != nil {
			listed.Hamlet = cmp.Or(p.Hamlet, home.Hamlet)
			join(home, listed, p.Relation == households.RelationHead)
		}
		if !inhabited[listed.Hamlet] {
			inhabited[listed.Hamlet] = true
			for _, kind := range kinds {
				if !covered.Has(households.PaymentList, listed.Hamlet, kind.Code) {
					unlistedKinds[listed.Hamlet] = append(unlistedKinds[listed.Hamlet], households.PaymentKind(kind.Code))
				}
			}
		}
		unlisted, doubtful := unlistedKinds[listed.Hamlet], kindsPaid(possible[p], month)
		listed.Paid, listed.MaybePaid = kindsPaid(c.owned[p], month), append(slices.Clip(unlisted), doubtful...)
		if listed.Paid == nil && doubtful == nil && len(unlisted) < len(kinds) {
			listed.Paid = []households.PaymentKind{}
		}
	}
	for _, hamlet := range pack.CodeLists[schema.HamletList].Items {
		isCurrent := !hamlet.Ended && !pack.Successors.Hamlets.IsMerged(hamlet.Code)
		if isCurrent && (!inhabited[hamlet.Code] || !covered.Has(households.ResidentList, hamlet.Code, "")) {
			roll.Unlisted = append(roll.Unlisted, hamlet.Code)
		}
	}
}

// join adds a person to her household. Its head has the name in its record. Among namesakes, such as a father and his
// son, it is the one who is listed as the head.
func join(home *households.Home, p *households.Person, listedAsHead bool) {
	if p.LivesHere() {
		home.Members = append(home.Members, p)
	}
	switch named := p.Name == home.Head; {
	case home.Headed == nil && (named || listedAsHead && home.Head != "" && names.Same(p.Name, home.Head)):
		home.Headed = p
	case named && listedAsHead && (p.LivesHere() || !home.Headed.LivesHere()):
		home.Headed = p
	}
}

func kindsPaid(rows []*row, month string) (kinds []households.PaymentKind) {
	for _, r := range rows {
		if r.PaidFor(month) {
			kinds = append(kinds, r.Kind)
		}
	}
	slices.Sort(kinds)
	return slices.Compact(kinds)
}
