package households

import (
	"cmp"
	"slices"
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
				list.hamlets = allHamlets(pack)
			}
		}
	}
	return lists, err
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
