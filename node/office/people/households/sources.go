package households

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// The fields of a copy that say what its list speaks for. Hamlets are lines of a text, since a list has only 64 items.
const (
	FieldCoveredHamlets = "CacThon"
	FieldCoveredGroups  = "CacNhom" // for a payment list, its kinds of payment
)

// Source says whose lists a register is a copy of. Lists may come a few hamlets at a time, so there can be several.
type Source struct {
	Names          string // of those who made the lists, joined by commas
	Oldest, Latest string // the lists' dates; empty if there is none
}

// coveringList is a finished import, with the hamlets and the kinds of payment that it speaks for.
type coveringList struct {
	Copy
	hamlets, groups []string
	classes         []string // of a poverty list; see [ClassGroup]
}

// SourceOf describes the lists of a kind that newer ones haven't wholly replaced. Given a hamlet's code, it describes
// only those that hold for that hamlet.
func SourceOf(from Reader, pack *schema.Pack, kind CopyKind, hamlet string) (source Source, err error) {
	lists, err := coveringLists(from, pack, kind)
	successor := pack.Successors.Hamlets.Successor
	type part struct{ hamlet, group string }
	replaced := map[part]bool{}
	var names []string
	for _, list := range lists {
		holds := false
		for _, covered := range list.hamlets {
			if hamlet != "" && covered != "" && covered != successor(hamlet) && covered != hamlet &&
				successor(covered) != hamlet {
				continue
			}
			for _, group := range list.groups {
				holds = holds || !replaced[part{covered, group}] && !replaced[part{successor(covered), group}]
				replaced[part{covered, group}] = true
			}
		}
		if !holds {
			continue
		}
		source.Oldest, source.Latest = list.Date, cmp.Or(source.Latest, list.Date)
		if !slices.Contains(names, list.Source) {
			names = append(names, list.Source)
		}
	}
	slices.Reverse(names)
	source.Names = strings.Join(names, ", ")
	return source, err
}

// coveringLists returns the finished imports of a kind, the newest first.
func coveringLists(from Reader, pack *schema.Pack, kind CopyKind) (lists []coveringList, err error) {
	err = each(from, Copies, func(id ID, values map[string]any) {
		list := coveringList{Copy: CopyOf(id, values), groups: []string{""}}
		if list.Kind != kind || list.ImportedMS == 0 {
			return
		}
		if text := stored(values).text(FieldCoveredHamlets); text != "" {
			list.hamlets = strings.Split(text, "\n")
		}
		if groups := fields.List(FieldCoveredGroups).Get(values); kind == PaymentList && len(groups) > 0 {
			list.groups = groups
		} else if kind == PovertyList {
			list.classes = groups
		}
		lists = append(lists, list)
	})
	slices.SortFunc(lists, func(a, b coveringList) int {
		return cmp.Or(cmp.Compare(b.Date, a.Date), cmp.Compare(b.ImportedMS, a.ImportedMS))
	})
	for i := range lists {
		// A list that says nothing about whom it lacks only adds to the earlier ones, if there are any.
		if list := &lists[i]; len(list.hamlets) > 0 || i == len(lists)-1 {
			if list.hamlets = slices.DeleteFunc(list.hamlets, isNoHamlet); len(list.hamlets) == 0 {
				list.hamlets, list.classes = allHamlets(pack), nil // Its rows may all be of one hamlet.
			}
		}
	}
	return lists, err
}

// Coverage says which hamlets the imported lists speak for, and for which kinds of payment or classes there.
type Coverage struct {
	pack  *schema.Pack
	parts map[coveredPart]bool
}

type coveredPart struct {
	kind   CopyKind
	hamlet string
	group  string // empty for all
}

// ClassGroup names one class of one round among the groups that a poverty list covers.
func ClassGroup(year int, class Class) string { return strconv.Itoa(year) + "/" + string(class) }

// ReadCoverage returns what the finished imports cover.
func ReadCoverage(from Reader, pack *schema.Pack) (Coverage, error) {
	c := Coverage{pack, map[coveredPart]bool{}}
	for _, kind := range []CopyKind{ResidentList, PovertyList, PaymentList} {
		lists, err := coveringLists(from, pack, kind)
		if err != nil {
			return c, err
		}
		for _, list := range lists {
			if kind == PovertyList {
				list.groups = list.classes
			}
			for _, hamlet := range list.hamlets {
				for _, group := range list.groups {
					c.Add(kind, hamlet, group)
				}
			}
		}
	}
	return c, nil
}

// Add notes that a list covers a group in a hamlet.
func (c Coverage) Add(kind CopyKind, hamlet, group string) {
	c.parts[coveredPart{kind, hamlet, group}] = true
}

// Has reports whether lists cover a group in a hamlet: as part of its successor, or in all that were merged into it.
func (c Coverage) Has(kind CopyKind, hamlet, group string) bool {
	lacks := func(hamlet string) bool {
		return !c.parts[coveredPart{kind, hamlet, group}] && !c.parts[coveredPart{kind, hamlet, ""}]
	}
	hamlets := c.pack.Successors.Hamlets
	if !lacks(hamlet) || !lacks(hamlets.Successor(hamlet)) {
		return true
	}
	merged := hamlets.Members(hamlet)[1:]
	return len(merged) > 0 && !slices.ContainsFunc(merged, lacks)
}

// NoHamlet stands among the hamlets that a list covers for its rows that name none.
const NoHamlet = "-"

func isNoHamlet(code string) bool { return code == NoHamlet }

// allHamlets returns the codes of the office's hamlets, or one empty code if it has none.
func allHamlets(pack *schema.Pack) (codes []string) {
	if list := pack.CodeLists[schema.HamletList]; list != nil {
		for _, item := range list.Items {
			codes = append(codes, item.Code)
		}
	}
	if len(codes) == 0 {
		return []string{""}
	}
	return codes
}
