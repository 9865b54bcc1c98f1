package lists

import (
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
)

// planPoverty plans a year's list of poor and near-poor households. It adds no households and changes no other year.
func (p *planner) planPoverty() error {
	if err := p.loadHouseholds(); err != nil {
		return err
	}
	if len(p.households.live) == 0 {
		p.preview.Problem = new(node.Textf("Hãy nhập danh sách hộ và nhân khẩu trước.",
			"Import the list of households first."))
		return nil
	}
	reviews, err := p.load(households.Reviews)
	if err != nil {
		return err
	}
	latest := p.latestReviews(reviews)
	index, listedAt, kept := indexOf(p.residents.live), map[*record]*row{}, p.keptRowsIn(reviews)
	for _, f := range p.families {
		first := f.firstAccepted()
		if first == nil {
			continue
		}
		home, why := p.findHousehold(f, index)
		var earlier *record
		if home == nil {
			if earlier = kept.claim(first); earlier != nil {
				home = p.liveHousehold(earlier.household)
			}
		}
		switch other := listedAt[home]; {
		case other != nil:
			f.refuse(new(node.Textf("Hộ này đã có ở dòng %s.", "This household is in row %s already.", other.place(first))))
		case home != nil:
			listedAt[home] = first
			p.planReview(home, latest[home.id], households.Class(first.group), p.lineOf(first))
		default:
			p.keepUnmatched(reviews, first, earlier, why)
		}
		p.planDeathsAtHome(f, home)
	}
	p.dropSettledRows(reviews, listedAt)
	var expected []listed
	for _, home := range p.households.live {
		class := classOf(latest[home.id])
		covered := p.includes(p.covers, home.hamlet, string(class)) || p.includes(p.covers, "", string(class))
		if class != households.NotPoor && covered {
			expected = append(expected, listed{home, listedAt[home] != nil})
		}
	}
	unplaced := p.hamletsOfUnplacedRows(listedAt)
	for _, home := range p.absent(expected) {
		line := p.lineOfRecord(home)
		if line.Name == "" && len(home.members) > 0 { // Its head was erased.
			line = p.lineOfRecord(home.members[0])
		}
		mayBeListed := unplaced[home.hamletToday] || unplaced[""] || home.hamletToday == "" && len(unplaced) > 0
		if !mayBeListed || p.hold(home.id.String(), line, mayBeAnUnplacedRow) {
			p.planReview(home, latest[home.id], households.NotPoor, line)
		}
	}
	return nil
}

var mayBeAnUnplacedRow = node.Textf(
	"Không thấy hộ này trong danh sách, nhưng có dòng chưa rõ là hộ nào. Hộ giữ nguyên phân loại; "+
		"chỉ đánh dấu nếu hộ đã thoát nghèo.",
	"This household wasn't found in the list, but a row without a household may be its own. It keeps its class; "+
		"tick it only if it is no longer poor.")

// hamletsOfUnplacedRows returns the hamlets in which the list has a family that got no household, whatever the reason.
func (p *planner) hamletsOfUnplacedRows(listedAt map[*record]*row) map[string]bool {
	placed, hamlets := map[*family]bool{}, map[string]bool{}
	for _, r := range listedAt {
		placed[r.family] = true
	}
	for _, f := range p.families {
		for _, r := range f.rows {
			if !placed[f] && !r.crossedOut {
				hamlets[r.hamletToday] = true
			}
		}
	}
	return hamlets
}

// liveHousehold returns nil if there is no such household, or it was deleted.
func (p *planner) liveHousehold(id households.ID) *record {
	if home := p.households.byID[id]; home != nil && !home.deleted {
		return home
	}
	return nil
}

// latestReviews returns each household's review of the list's year, or else its last one before.
func (p *planner) latestReviews(reviews *register) map[households.ID]*record {
	latest := map[households.ID]*record{}
	for _, s := range reviews.live {
		other := latest[s.household]
		newer := yearOf(s) > yearOf(other) || yearOf(s) == yearOf(other) && s.madeMS >= other.madeMS
		if newer && yearOf(s) <= p.preview.Year {
			latest[s.household] = s
		}
	}
	return latest
}

func yearOf(review *record) int {
	if review == nil {
		return -1
	}
	return review.value.(households.Review).Year
}

func classOf(review *record) households.Class {
	if review == nil {
		return households.NotPoor
	}
	return review.value.(households.Review).Class
}

// findHousehold returns the one stored household that fits a family best, or why there is none.
func (p *planner) findHousehold(f *family, index candidates) (*record, *node.Text) {
	var claims []claim
	for _, v := range p.votes(f, index) {
		if v.heads {
			v.score++
		}
		if v.heads || v.members > 1 || v.strongest >= byDate || v.hasAllThatRemain() {
			claims = append(claims, claim{f.head, v.household, v.score})
		}
	}
	if f.code != "" {
		for _, home := range p.households.live {
			if home.code == f.code && home.key == f.head.key && !home.isMerged &&
				!differ(home.hamletToday, f.head.hamletToday) {
				claims = append(claims, claim{f.head, home, byKey * MaxRows})
			}
		}
	}
	switch strongestFirst(claims); {
	case len(claims) == 0:
		return nil, new(node.Textf("Không tìm thấy hộ này. Ngoài họ tên, cần khớp năm sinh, số định danh hoặc mã hộ.",
			"This household wasn't found. Beside the name, the birth, the identity number or its code has to agree."))
	case len(claims) > 1 && claims[0].score == claims[1].score:
		return nil, new(node.Textf("Có nhiều hộ khớp với dòng này.", "Several households fit this row."))
	}
	return claims[0].record, nil
}

// planReview records a household's class, and reports how that compares with its latest review.
func (p *planner) planReview(home, latest *record, class households.Class, line ComparedLine) {
	year, before := p.preview.Year, classOf(latest)
	review := households.Review{Household: home.id, Year: year, Class: class, Copy: p.copyID()}
	if yearOf(latest) == year {
		review = latest.value.(households.Review)
		if review.Class = class; before != class && p.update(latest, review, line) == nil {
			return
		}
	} else {
		key := households.ReviewKey(home.id, year)
		p.saves = append(p.saves, func() engine.Change { return households.Create(key, review) })
	}
	c, _ := p.pack.Collection(households.Reviews)
	f, _ := c.Field("PhanLoai")
	line.Changes = []ListDifference{p.difference(f, string(before), string(class))}
	switch {
	case before == class:
		p.preview.Counts.Unchanged++
	case before == households.NotPoor:
		p.report(outcomeNew, line, nil)
	case class == households.NotPoor:
		p.report(outcomeGone, line, nil)
	default:
		p.report(outcomeChanged, line, nil)
	}
}
