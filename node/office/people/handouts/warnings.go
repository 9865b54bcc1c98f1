package handouts

import (
	"cmp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// survey is a hand-out beside what the office knows of its people today.
type survey struct {
	*book
	roll     *households.Roll
	heads    map[string]person    // by row
	proxies  map[string]person    // by resident
	warnings map[string][]warning // by row, without those that were answered
	late     map[string]bool      // the entries that no closing knew
}

// person is someone as her record names her. An erased one has no name.
type person struct {
	name, born string
	status     households.Status
}

// mayHaveDied is the status of a head whose household has lost somebody in a disaster, or who has a dead namesake.
const mayHaveDied households.Status = "casualty"

// warning is something that needs a look. An answer holds until its facts change.
type warning struct{ kind, facts string }

func (s *Service) survey(id string) (*survey, error) {
	b, err := s.read(id)
	if err != nil {
		return nil, err
	}
	v := &survey{book: b, heads: map[string]person{}, proxies: map[string]person{}, warnings: map[string][]warning{}}
	if v.roll, err = s.Roll(); err != nil {
		return nil, err
	}
	dead := map[string]bool{}
	for _, p := range v.roll.People {
		if p.Status == households.Died {
			dead[names.Key(p.Name)+"/"+p.Hamlet] = true
		}
	}
	for _, r := range b.rows {
		r.hamlet = s.Pack().Successors.Hamlets.Successor(r.hamlet)
		if v.heads[r.id], err = s.head(v.roll, r, dead); err != nil {
			return nil, err
		}
	}
	for _, e := range where(b.all, func(e *entry) bool { return e.proxy != "" }) {
		if v.proxies[e.proxy], err = s.resident(v.roll, e.proxy); err != nil {
			return nil, err
		}
	}
	if v.late, err = b.late(); err != nil {
		return nil, err
	}
	numbers, err := s.numbers.Get(s.Unfiltered.Revision(households.Residents), func() (map[string]string, error) {
		all := map[string]string{}
		return all, households.EachResident(s.Unfiltered, func(p households.Resident) {
			all[p.ID.String()] = schema.Number(p.Number)
		})
	})
	if err != nil {
		return nil, err
	}
	twins, books := v.twins(numbers), map[string]*book{}
	for _, r := range b.rows {
		rivals, err := s.rivals(id, r, books)
		if err != nil {
			return nil, err
		}
		v.warn(r, twins[r.id], rivals)
	}
	return v, nil
}

func (s *Service) resident(roll *households.Roll, id string) (person, error) {
	if p := roll.People[idOf(id)]; p != nil {
		return person{p.Name, p.Born.Year(), p.Status}, nil
	}
	values, err := s.held(households.Residents, id)
	if p := households.ResidentOf(idOf(id), values); p.Name != "" { // Her record was deleted.
		return person{p.Name, p.Born.Year(), households.Unlisted}, err
	}
	return person{status: households.Present}, err
}

// head returns whom a row names. dead has the names and hamlets of the residents who have died.
func (s *Service) head(roll *households.Roll, r *row, dead map[string]bool) (p person, err error) {
	damage, err := s.held(damages.Collection, r.damage)
	p.status = households.Present
	switch {
	case err != nil:
	case r.resident != "":
		p, err = s.resident(roll, r.resident)
	case damage != nil:
		p.name, p.born = text(damage, "ChuHo"), households.ResidentOf(households.ID{}, damage).Born.Year()
		if dead[names.Key(p.name)+"/"+r.hamlet] {
			p.status = mayHaveDied
		}
	case r.household != "":
		var values map[string]any
		values, err = s.held(households.Households, r.household)
		p.name = text(values, "ChuHo")
	default:
		p.name = r.typedName()
	}
	if p.status == households.Present && fields.Number("Chet").Get(damage)+fields.Number("MatTich").Get(damage) > 0 {
		p.status = mayHaveDied
	}
	return p, err
}

// late returns the entries that change a closed hand-out's numbers, and that none of its closings knew.
func (b *book) late() (map[string]bool, error) {
	late := map[string]bool{}
	for i, closing := range b.closings() {
		known, err := engine.ParseVersion(closing.known)
		if err != nil {
			return nil, err
		}
		for _, e := range ofKind(b.all, listed, removed, paid, back, dropped, one, two) {
			isKnown := func(at crdt.Pos) bool { return crdt.Covers(known, at) }
			late[e.id] = (i == 0 || late[e.id]) && !slices.ContainsFunc(e.at, isKnown)
		}
	}
	return late, nil
}

// twins returns, for each row, the others that may be for the same household or person.
func (v *survey) twins(numbers map[string]string) map[string][]string {
	marks := map[string][]string{}
	for _, r := range v.rows {
		if r.removed {
			continue
		}
		mark := func(kind, value string) {
			if value != "" {
				marks[kind+value] = append(marks[kind+value], r.id)
			}
		}
		people := []*households.Person{v.roll.People[idOf(r.resident)]}
		if home := v.roll.Homes[idOf(r.household)]; home != nil {
			if mark("record ", home.ID.String()); v.flag("TienTheoKhau") || v.flag("LuongTheoKhau") {
				people = append(people, home.Members...)
			}
		}
		for _, p := range people {
			if p != nil {
				mark("record ", p.ID.String())
				mark("number ", numbers[p.ID.String()])
			}
		}
		if head := v.heads[r.id]; head.name != "" {
			mark("name ", names.Key(head.name)+"/"+r.hamlet)
		}
	}
	twins := map[string][]string{}
	for mark, rows := range marks {
		for _, a := range rows {
			for _, b := range rows {
				if a != b && (!strings.HasPrefix(mark, "name ") || v.areAlike(a, b, numbers)) {
					twins[a] = append(twins[a], b)
				}
			}
		}
	}
	return twins
}

// areAlike reports whether nothing tells the namesakes of two rows apart.
func (v *survey) areAlike(a, b string, numbers map[string]string) bool {
	x, y := v.heads[a], v.heads[b]
	first, second := numbers[v.rows[a].resident], numbers[v.rows[b].resident]
	return (x.born == "" || y.born == "" || x.born == y.born) && !names.AccentsDiffer(x.name, y.name) &&
		!households.NumbersDiffer(first, second)
}

// receiverOf returns who signs for a share, if that is not the one whom its row names.
func (v *survey) receiverOf(s share) person {
	if s.proxy != "" {
		return v.proxies[s.proxy]
	}
	return person{name: s.proxyName, status: households.Present}
}

// hasFewer reports whether a row's share is still the one for more members than its household has today.
func (v *survey) hasFewer(r *row, home *households.Home) bool {
	if home == nil || len(home.Members) == 0 || int64(len(home.Members)) >= r.people {
		return false
	}
	then, now := v.due(r.people), v.due(int64(len(home.Members)))
	return r.money == then.money && now.money < then.money || r.goods == then.goods && now.goods < then.goods
}

func (v *survey) warn(r *row, twins, rivals []string) {
	var answered []string
	for _, e := range ofKind(r.entries, kept) {
		answered = append(answered, e.about...)
	}
	add := func(holds bool, kind string, facts ...any) {
		if !holds {
			return
		}
		w := warning{kind, digest(kind, facts)}
		if kind == "ticked_twice" || kind == "changed_apart" || !slices.Contains(answered, w.facts) {
			v.warnings[r.id] = append(v.warnings[r.id], w)
		}
	}
	waits, signer := !r.removed && len(r.ticks) == 0, v.heads[r.id]
	if r.proxy+r.proxyName != "" {
		signer = v.receiverOf(r.share)
	}
	differing := where(r.ticks, func(tick *entry) bool {
		return (r.removed || tick.amount != r.amount) && slices.Contains(slices.Concat(r.sure, r.open), tick)
	})
	// A first settlement only narrows a range that has its own warning. One that replaces another changes a total.
	settlements := ofKind(r.entries, one, two)
	late := where(r.entries, func(e *entry) bool {
		isFirst := slices.Contains(settlements, e) && len(standing(settlements, []*entry{e})) == len(settlements)
		return v.late[e.id] && !isFirst
	})
	backs := ofKind(r.entries, back, dropped)
	tookPayment := func(e *entry) bool { // as a repeat, while another machine settled it as a payment
		return slices.ContainsFunc(r.settlements, func(s *entry) bool {
			return slices.ContainsFunc(s.counted, func(tick string) bool { return slices.Index(e.about, tick) > 0 })
		})
	}
	// An officer said that the row wasn't paid, and didn't know of these ticks.
	unknown := where(r.ticks, func(tick *entry) bool {
		return slices.ContainsFunc(ofKind(backs, back), func(e *entry) bool { return tick.step <= e.step })
	})
	home := v.roll.Homes[idOf(r.household)]
	slices.Sort(twins)

	add(r.isUnsettled(), "ticked_twice")
	add(r.disputed, "changed_apart")
	add(len(unknown) > 0, "back_apart", ids(unknown))
	add(len(late) > 0, "late", ids(late))
	add(len(differing) > 0 && r.removed, "paid_removed", ids(differing))
	add(len(differing) > 0 && !r.removed, "paid_differs", ids(differing), r.amount)
	// An officer believed that a payment would stay, and another took it back.
	add(waits && len(backs) > 0 && (backs[len(backs)-1].kind == dropped || slices.ContainsFunc(backs, tookPayment)),
		"all_taken_back", ids(backs))
	add(waits && signer.status != households.Present, string(signer.status), cmp.Or(r.proxy, r.resident))
	if own := v.heads[r.id].status; v.flag("TheoNguoi") { // A person's gift is her own, whoever signs for it.
		add(waits && own != households.Present && own != signer.status, string(own), r.resident)
	}
	add(waits && signer.status == households.Present && home != nil && len(home.Members) == 0, "nobody")
	if waits && v.hasFewer(r, home) {
		add(true, "fewer", len(home.Members))
	}
	add(waits && r.amount == amount{}, "nothing")
	add(len(twins) > 0, "twice", slices.Compact(twins))
	add(len(rivals) > 0, "stored_twice", rivals)
}
