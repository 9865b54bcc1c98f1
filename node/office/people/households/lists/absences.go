package lists

import (
	"cmp"
	"slices"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/text/names"
)

// This file applies what one row says about a death or a move to the other rows that it concerns.

// These match folded text.
var (
	wholeFamily = lazyregexp.New(`\b(?:ca|toan|toan bo|nguyen) (?:ho|nha|gia dinh|gd)\b|` +
		`^(?:ho|gia dinh|gd) (?:da|chuyen)\b`)
	registeredDeaths = lazyregexp.New(`^(?:(?:danh sach|ds|so|da) )*(?:khai|bao) tu(?: nam| thang| quy| t?\d+)*$`)
)

func (r *row) isListedAsAbsent() bool { return r.absence != nil }

// noteFamilyDoubt finds a note such as "Cả hộ đã chuyển đi".
func (r *row) noteFamilyDoubt(notes []string) {
	for _, note := range notes {
		if listrows.Mentioned(note)&listrows.Moved != 0 && wholeFamily.MatchString(names.Folded(note)) {
			r.familyDoubt = new(node.Textf("Dòng %d của hộ này ghi “%s”.", "Row %d of this household notes “%s”.",
				r.line, short(note)))
		}
	}
}

// shareFamilyDoubts lets all living members wait for an officer, if one's note says that the household has left.
func shareFamilyDoubts(families []*family) {
	for _, f := range families {
		var doubt *node.Text
		for _, r := range f.rows {
			doubt = cmp.Or(doubt, r.familyDoubt)
		}
		for _, r := range f.rows {
			if r.death == "" {
				r.doubt = cmp.Or(r.doubt, doubt)
			}
		}
	}
}

// applyAbsences finds the people who stand both among the residents and in a sheet or section of those who have died
// or left. The death is proposed in the resident's row. After a move, or among namesakes, an officer decides.
func applyAbsences(families []*family) {
	var absent []*row
	present := map[string][]*row{}
	for _, f := range families {
		for _, r := range f.rows {
			if r.isListedAsAbsent() || f.isUnknown {
				absent = append(absent, r)
			} else if r.refusal == nil && len(present[r.key]) < maxNamesakes {
				present[r.key] = append(present[r.key], r)
			}
		}
	}
	for _, r := range absent {
		same := slices.DeleteFunc(slices.Clone(present[r.key]), func(other *row) bool {
			return evidence(&r.person, &other.person) == 0
		})
		if len(same) == 1 && r.fits(same[0]) && r.death != "" && r.refusal == nil {
			same[0].noteDeath(r.death)
			same[0].doubt, r.crossedOut = nil, true
			r.refuse(new(node.Textf("Lặp lại dòng %s.", "It repeats row %s.", same[0].place(r))))
			continue
		}
		for _, other := range same {
			if other.death == "" && other.doubt == nil {
				other.doubt = new(node.Textf("Người này có thể cũng ở dòng %s. %s",
					"This person may be in row %s too. %s",
					r.place(other), *cmp.Or(r.absence, r.deathReason())))
			}
		}
	}
}

// fits reports whether two rows that are alike have more in common than namesakes in different households do.
func (r *row) fits(other *row) bool {
	return evidence(&r.person, &other.person) > byYear || r.family.isUnknown ||
		r.family.head.key == other.family.head.key
}
