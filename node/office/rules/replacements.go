package rules

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/packs/procedures"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/schema/lineage"
)

// Procedures is the collection of the settings that add, change and replace procedures.
const Procedures = "own_procedures"

const (
	procedureCode fields.Text = "Ma"
	replacedCode  fields.Text = "ThayCho"

	// replacing ends the stored kind of a rule that replaces a procedure. Release 1.0.0 would take such a rule for a
	// new procedure without questions or free period. It ignores a kind that it doesn't know, and keeps the old code.
	replacing = "/replacing"
)

// storedKind returns the kind under which a rule of a collection is stored.
func storedKind(collection, content string) string {
	var values map[string]any
	if json.Unmarshal([]byte(content), &values) == nil && replacedCode.Get(values) != "" {
		return collection + replacing
	}
	return collection
}

// collectionOf returns the collection of the settings that a stored rule belongs to.
func collectionOf(rule map[string]any) string {
	return strings.TrimSuffix(stored.Kind.Get(rule), replacing)
}

// WithReplacements returns a copy of the pack that knows which procedures replace which. A province holds the settings
// of all its offices, so there only its rules count.
//
// A rule that has ended or was withdrawn still explains the dossiers that were received under its code, unless that
// code has a meaning without it.
func WithReplacements(records Records, pack *schema.Pack, today string, atProvince bool) (*schema.Pack, error) {
	if _, ok := pack.Collection(Procedures); !ok {
		return pack, nil
	}
	words, err := allWords(records, pack, Procedures, rulesOf(Procedures)...)
	if err != nil {
		return nil, err
	}
	var past, standing []lineage.Link
	independent := map[string]bool{}
	for _, w := range words {
		link := lineage.Link{Old: replacedCode.Get(w.Values), New: procedureCode.Get(w.Values), From: w.From, Until: w.Until}
		isOver := w.Until != "" && w.Until < max(w.From, today)
		switch {
		case atProvince && !w.Province:
		case link.Old == "":
			independent[link.New] = independent[link.New] || !isOver
		case isOver:
			past = append(past, link)
		default:
			standing = append(standing, link)
		}
	}
	if len(past) > 0 { // An idle node doesn't parse the list otherwise.
		list, err := procedures.All()
		if err != nil {
			return nil, err
		}
		shipped := list.Fields()
		past = slices.DeleteFunc(past, func(link lineage.Link) bool {
			_, ships := shipped[link.New]
			return ships || independent[link.New]
		})
	}
	out := *pack
	out.Successors.Procedures = lineage.New(slices.Compact(append(past, standing...)))
	return &out, nil
}
