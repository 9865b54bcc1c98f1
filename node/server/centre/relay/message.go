package relay

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

type values = map[string]any

// The kinds of message.
const (
	kindDirective = "directive"
	kindReport    = "report"
	kindRule      = "rule"
	kindCalendar  = "calendar"
)

// source describes a collection in which messages travel.
type source struct {
	fields.Collection
	kind      string
	key       func(values) string // a record's key, which is the same in every scope
	withdrawn func(values) bool
	ending    string   // the field in which a withdrawal is written
	amendable []string // the other fields that the centre can change after sending
}

var sources = []*source{{
	Collection: directiveRecords.Collection, kind: kindDirective, key: directiveRecords.Key.Get,
	ending:    directiveRecords.WithdrawnOn.Name(),
	withdrawn: func(v values) bool { return directiveRecords.WithdrawnOn.Get(v) != "" },
}, {
	Collection: requestRecords.Collection, kind: kindReport, key: requestRecords.Key.Get,
	ending: requestRecords.Closed.Name(), withdrawn: requestRecords.Closed.Get,
	amendable: []string{requestRecords.DueMS.Name(), requestRecords.RemindedMS.Name()},
}, {
	Collection: ruleRecords.Collection, kind: kindRule, key: rules.KeyOf, ending: ruleRecords.Until.Name(),
	withdrawn: func(v values) bool {
		until := ruleRecords.Until.Get(v)
		return until != "" && until < ruleRecords.From.Get(v)
	},
}}

// messageID returns the ID of the message that a record belongs to: its kind, a slash and its key or year.
func (s *source) messageID(v values) string {
	if s.kind == kindRule {
		var content struct {
			WholeYear bool `json:"CaNam"`
		}
		if json.Unmarshal([]byte(ruleRecords.Content.Get(v)), &content) == nil && content.WholeYear {
			year, _, _ := strings.Cut(ruleRecords.From.Get(v), "-")
			return kindCalendar + "/" + year
		}
	}
	return s.kind + "/" + s.key(v)
}

// standing returns the records that haven't been withdrawn.
func (s *source) standing(records []engine.Placed) []engine.Placed {
	return slices.DeleteFunc(slices.Clone(records), func(r engine.Placed) bool { return s.withdrawn(r.Values) })
}

// message is what the centre has sent to one province. Only a calendar has more than one record.
type message struct {
	id      string
	source  *source
	records []engine.Placed
}

// readMessages returns the messages in an uplink, or those to all provinces at the centre.
func readMessages(in fields.Records) (all []message, err error) {
	for _, s := range sources {
		// A stolen member's uplink could otherwise speak to its own province in the centre's name.
		records, err := s.Where(in, func(r engine.Placed) bool { return !r.Forged })
		if err != nil {
			return nil, err
		}
		index := map[[2]string]int{}
		for _, record := range records {
			id := s.messageID(record.Values)
			key := [2]string{string(record.Scope), id}
			if _, seen := index[key]; !seen {
				index[key], all = len(all), append(all, message{id: id, source: s})
			}
			all[index[key]].records = append(all[index[key]].records, record)
		}
	}
	return all, nil
}

func (m message) kind() string {
	kind, _, _ := strings.Cut(m.id, "/")
	return kind
}

func (m message) withdrawn() bool { return len(m.source.standing(m.records)) == 0 }

// edition returns a digest that changes when the centre amends or withdraws the message.
func (m message) edition() string {
	var lines []string
	for _, r := range m.source.standing(m.records) {
		line := fmt.Sprintln(m.source.key(r.Values), r.Values[m.source.ending])
		for _, field := range m.source.amendable {
			line += fmt.Sprintln(r.Values[field])
		}
		lines = append(lines, line)
	}
	slices.Sort(lines)
	return downlink.Digest([]byte(strings.Join(lines, "")))
}

// communesOf returns the codes of the communes that have any of the records, in order.
func communesOf(records []engine.Placed) (codes []string) {
	for _, record := range records {
		codes = append(codes, downlink.CommuneOf(record.Scope))
	}
	slices.Sort(codes)
	return slices.Compact(codes)
}
