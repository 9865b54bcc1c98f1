package sources

import (
	"fmt"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/records/facts"
)

// This file finds the records that a cell can't place because they lack a fact.

// A dossier without a channel is neither online nor in person, so a cell that selects by channel leaves it out. Where
// a condition has the empty code beside others, that stands for the books' entries, which are made at the counter and
// have no such field. Release 1.0.0 needs it in a tie to count them.
const channelField = facts.ChannelField

// channels has the codes of all channels. A form that has cells for the first two is taken to have them all.
var channels = []string{"1", "2", "3"}

// asksForNoChannel reports whether a condition is about just the dossiers without a channel.
func asksForNoChannel(c condition) bool {
	return c.field == channelField && !c.not && slices.Equal(c.codes, []string{""})
}

func needsChannel(c condition) bool {
	return c.field == channelField && !slices.Equal(c.codes, []string{""})
}

// lacksChannel reports whether a source leaves a record out for lack of a channel.
func (s *Source) lacksChannel(x *record) bool {
	return slices.Contains(x.unknown, facts.Channel) && slices.ContainsFunc(s.where, needsChannel)
}

// without returns a source that doesn't select by a field.
func (s *Source) without(field string) *Source {
	wider := *s
	wider.where = slices.DeleteFunc(slices.Clone(s.where), func(c condition) bool { return c.field == field })
	return &wider
}

// concerned returns a source for the records that may belong in a cell if they lack a fact, or nil if the cell doesn't
// depend on it. A record that ended on an unknown day is shown in the period of its receipt.
func (s *Source) concerned(fact facts.Fact) *Source {
	wider, isOutcome := s.without(channelField), s.stage == done || s.stage == open
	switch {
	case fact == facts.Channel && slices.ContainsFunc(s.where, needsChannel):
	case fact == facts.Status && isOutcome:
		wider = wider.without(s.register.collection.StatusField)
	case fact == facts.Receipt && (s.stage == received || s.stage == carried || s.stage == load):
		wider.stage = load
	case fact == facts.Receipt && s.stage == open:
	case fact == facts.Ending && isOutcome:
		wider.stage, wider.timing = received, nil
	default:
		return nil
	}
	return wider
}

// lacking is the records that may belong in a cell, by the fact that they lack, and how often they would count.
type lacking map[facts.Fact]map[crdt.RecordID]int64

// noteUnknown notes a record that may belong in a cell, and lacks a fact on which the cell depends.
func (c *counter) noteUnknown(cell form.Ref, s *Source, x *record) {
	for _, fact := range x.unknown {
		wider := s.concerned(fact)
		if wider == nil {
			continue
		}
		n := c.times(wider, x)
		if fact == facts.Receipt && wider.stage == load { // What was reopened in the period is carried over already.
			wider.stage = carried
			n -= c.times(wider, x)
		}
		if n > 0 {
			if c.unknown[cell] == nil {
				c.unknown[cell] = lacking{}
			}
			if c.unknown[cell][fact] == nil {
				c.unknown[cell][fact] = map[crdt.RecordID]int64{}
			}
			c.unknown[cell][fact][x.id] = n
		}
	}
}

// Unknown returns how many records of the last count lack each fact. It leaves out the cells that were typed over.
func (p *Plan) Unknown(isTyped func(form.Ref) bool) map[facts.Fact]int64 {
	counts := map[facts.Fact]int64{}
	for _, fact := range facts.All {
		records := map[crdt.RecordID]int64{}
		for cell, lacks := range p.unknown {
			if !isTyped(cell) {
				maps.Copy(records, lacks[fact])
			}
		}
		if len(records) > 0 {
			counts[fact] = int64(len(records))
		}
	}
	return counts
}

// NoChannel returns how many dossiers the last count left out of a cell, because their channel isn't known.
func (p *Plan) NoChannel() int64 {
	return p.Unknown(func(form.Ref) bool { return false })[facts.Channel]
}

// CanBeUnknown reports whether any cell depends on a fact that its records may lack.
func (p *Plan) CanBeUnknown() bool {
	for _, s := range p.sources {
		if s.register != nil && s.stage != "" && s.register.collection.StatusField != "" {
			return true
		}
	}
	return false
}

// Division is some cells that share out their records by a fact, so that a record without it is in none of them.
type Division struct {
	Fact  facts.Fact
	Cells []form.Ref
}

// Lacking returns how many records of the last count belong in a division, and lack its fact.
func (p *Plan) Lacking(d Division) (n int64) {
	for _, times := range p.unknown[d.Cells[len(d.Cells)-1]][d.Fact] {
		n += times
	}
	return n
}

// Divisions returns the divisions among some inputs: the channels of one number, and what was received in the period
// with what was carried over.
func (p *Plan) Divisions(inputs []*form.Input) (all []Division) {
	var keys []string
	families := map[string][]*form.Input{}
	for _, in := range inputs {
		if s := p.Of(in.Ref); s != nil && s.register != nil && s.sum+s.shows == "" && s.whole == nil {
			key := familyOf(in, s)
			if families[key] = append(families[key], in); len(families[key]) == 1 {
				keys = append(keys, key)
			}
		}
	}
	for _, key := range keys {
		all = append(all, p.divisionsIn(families[key])...)
	}
	return all
}

// familyOf returns a key that is equal for the cells of a table which differ only in their stage and channel.
func familyOf(in *form.Input, s *Source) string {
	row := 0
	if in.Table.Grows() {
		row = in.Table.Index(in.Ref)
	}
	return fmt.Sprintf("%p %d %q %q %s %v %v %t %q", in.Table, row, in.Section, in.Commune, s.register.ID,
		s.without(channelField).where, s.timing, s.year, []string{s.date, s.shift})
}

func (p *Plan) divisionsIn(family []*form.Input) (all []Division) {
	wholes := map[string][][]form.Ref{} // by stage: each set of cells that has all its records
	for _, stage := range []string{"", received, carried, load, done, open} {
		var cells []form.Ref
		var covered []string
		hasRest := false
		for _, in := range family {
			s := p.Of(in.Ref)
			switch codes := channelsOf(s); {
			case s.stage != stage:
			case slices.ContainsFunc(s.where, asksForNoChannel):
				cells, hasRest = append(cells, in.Ref), true
			case !slices.ContainsFunc(s.where, func(c condition) bool { return c.field == channelField }):
				wholes[stage] = append(wholes[stage], []form.Ref{in.Ref})
			case !overlap(codes, covered):
				cells, covered = append(cells, in.Ref), union(covered, codes)
			}
		}
		if !covers(covered, channels[:2]) {
			continue
		}
		if wholes[stage] = append(wholes[stage], cells); !hasRest {
			all = append(all, Division{facts.Channel, cells})
		}
	}
	for _, inPeriod := range wholes[received] {
		for _, before := range wholes[carried] {
			all = append(all, Division{facts.Receipt, slices.Concat(inPeriod, before)})
		}
	}
	return all
}

// channelsOf returns the channels that a source counts.
func channelsOf(s *Source) []string {
	return slices.DeleteFunc(slices.Clone(channels), func(code string) bool {
		return slices.ContainsFunc(s.where, func(c condition) bool {
			return c.field == channelField && slices.Contains(c.codes, code) == c.not
		})
	})
}
