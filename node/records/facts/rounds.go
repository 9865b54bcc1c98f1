package facts

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Rounds returns a record's values once for each time that it was open, oldest first. Each reads like a record that
// was never reopened: a later round was received when it was reopened. It returns nil for a record that has no
// earlier ending.
func Rounds(c *schema.Collection, values map[string]any) []map[string]any {
	rounds := storedRounds(c, values)
	_, reopened := c.ReopeningFields()
	for i, round := range rounds {
		if i < len(rounds)-1 {
			dropLaterSteps(c, round)
		}
		began := c.Moment(reopened, round)
		if began == nil {
			continue
		}
		round[c.KPI.Received] = *began
		if c.Clock != nil {
			delete(round, c.Clock.Elsewhere)
		}
		if asked := c.Moment(c.KPI.Waits, round); asked != nil && *asked < *began && !c.Waiting(round) {
			delete(round, c.KPI.Waits)
		}
		if came := c.Moment(c.KPI.Complete, round); came != nil && (*came < *began || round[c.KPI.Waits] == nil) {
			delete(round, c.KPI.Complete)
		}
	}
	return rounds
}

// RoundAt returns the last of a record's [Rounds] that had begun at a moment, or the record itself if it has none.
func RoundAt(c *schema.Collection, values map[string]any, ms int64) map[string]any {
	for i, round := range Rounds(c, values) {
		if began, _, _ := c.Fact(round); i == 0 || *began <= ms {
			values = round
		}
	}
	return values
}

// LastRound returns the values from which a record's present term is counted.
func LastRound(c *schema.Collection, values map[string]any) map[string]any {
	return RoundAt(c, values, math.MaxInt64)
}

// KeepsEnding reports whether a record's ending would still count if the work were reopened at a moment.
func KeepsEnding(c *schema.Collection, values map[string]any, ms int64) bool {
	ended := trueEnding(c, values)
	return ended != nil && monthOf(c, *ended) < monthOf(c, ms)
}

// trueEnding returns the ending that a reopening may keep, or nil. A date of ending is a mistake if the status is an
// open one or the work was received in a later month.
func trueEnding(c *schema.Collection, values map[string]any) *int64 {
	endings, _ := c.ReopeningFields()
	received, ended, _ := c.Fact(values)
	if endings == "" || ended == nil || !c.Closed(values) || c.IsPrepared(values) {
		return nil
	}
	if monthOf(c, *cmp.Or(received, ended)) > monthOf(c, *ended) {
		return nil
	}
	return ended
}

// DescribeReopening says how a record would count if it were reopened at a moment. It returns false if the record has
// no dated ending, or its register no deadlines.
func DescribeReopening(c *schema.Collection, values map[string]any, ms int64) (node.Text, bool) {
	_, ended, _ := c.Fact(values)
	if ended == nil || c.KPI.Due == "" {
		return node.Text{}, false
	}
	day := time.UnixMilli(*ended).In(c.Zone()).Format("02/01/2006")
	if KeepsEnding(c, values, ms) {
		return node.Textf(
			"Khi mở lại, lần kết thúc ngày %s vẫn tính cho tháng đó, và thời hạn mới tính từ hôm nay.",
			"If this is reopened, its ending on %s still counts for that month, and a new term runs from today.",
			day), true
	}
	return node.Textf(
		"Khi mở lại, lần kết thúc ngày %s không còn được tính, và hạn cũ giữ nguyên.",
		"If this is reopened, its ending on %s no longer counts, and the old deadline stays.", day), true
}

// Reopen adds to a change that reopens a record the values that keep its ending. [KeepsEnding] must hold.
func Reopen(c *schema.Collection, before, change map[string]any, ms int64) error {
	rounds := storedRounds(c, before)
	if rounds == nil {
		rounds = append(rounds, maps.Clone(before))
	}
	if len(rounds) > schema.MaxItems {
		return node.Errorf(node.Conflict, "Mục này đã mở lại quá nhiều lần. Hãy ghi một mục mới.",
			"this record has been reopened too often; enter a new one")
	}
	for _, m := range c.Moves {
		if m.Triggered(change) { // A poor rating is about the answer that was given.
			rounds[len(rounds)-1][m.When.Field] = change[m.When.Field]
		}
	}
	lines := interimLines(c, before)
	for _, round := range rounds {
		line, err := encodeEnding(c, round)
		if err != nil {
			return err
		}
		lines = append(lines, string(line))
	}
	endings, reopened := c.ReopeningFields()
	change[endings], change[reopened] = lines[max(0, len(lines)-schema.MaxItems):], ms
	for _, name := range []string{c.FirstDueField(), extensionField(c)} {
		if before[name] != nil || change[name] != nil {
			change[name] = nil
		}
	}
	return nil
}

// encodeEnding returns the line that keeps a round's ending.
func encodeEnding(c *schema.Collection, round map[string]any) ([]byte, error) {
	kept, round := fieldsOfRound(c), maps.Clone(round)
	maps.DeleteFunc(round, func(name string, value any) bool { return value == nil || kept[name] == nil })
	line, err := json.Marshal(round)
	if err != nil {
		return nil, fmt.Errorf("encode an ending: %w", err)
	}
	return line, nil
}

// storedRounds returns a copy of a record for each earlier ending, and one for the present.
//
// An ending counts only if the work went on in a later month. That can cease to be true: release 1.0.0 takes a
// reopening back without knowing of the list, and dates can be corrected. The two rounds are then one again.
func storedRounds(c *schema.Collection, values map[string]any) (rounds []map[string]any) {
	endings, reopened := c.ReopeningFields()
	lines, _ := values[endings].([]string)
	if len(lines) == len(interimLines(c, values)) {
		return nil
	}
	present := maps.Clone(values)
	delete(present, endings)
	for _, round := range append(parseEndings(c, lines, present), present) {
		received, ended, _ := c.Fact(round)
		began := c.Moment(reopened, round)
		if delete(round, reopened); len(rounds) == 0 {
			rounds = append(rounds, round)
			continue
		}
		earlier := rounds[len(rounds)-1]
		if began != nil && KeepsEnding(c, earlier, min(*began, *cmp.Or(ended, began))) {
			round[reopened] = min(*began, *cmp.Or(ended, began))
			rounds = append(rounds, round)
			continue
		}
		if first := c.FirstDeadline(earlier); first != nil && *first >= *cmp.Or(received, first) {
			round[cmp.Or(c.FirstDueField(), c.KPI.Due)] = *first
		}
		round[reopened], rounds[len(rounds)-1] = earlier[reopened], round
	}
	for _, m := range c.Moves {
		if m.When != nil {
			dropInherited(present, m.When.Field, rounds[:len(rounds)-1])
		}
	}
	return rounds
}

// dropInherited removes from the present round a rating that is still the one of an earlier answer.
func dropInherited(present map[string]any, field string, earlier []map[string]any) {
	for _, round := range slices.Backward(earlier) {
		if rating, ok := round[field].(string); ok {
			if present[field] == rating {
				delete(present, field)
			}
			return
		}
	}
}

// parseEndings returns a copy of a record for each readable line, with the values that it had at that ending.
func parseEndings(c *schema.Collection, lines []string, present map[string]any) (rounds []map[string]any) {
	kept := fieldsOfRound(c)
	for _, line := range lines {
		var stored map[string]any
		if json.Unmarshal([]byte(line), &stored) != nil {
			continue
		}
		round := maps.Clone(present)
		for name, f := range kept {
			delete(round, name)
			if ms, ok := stored[name].(float64); ok && f.Type == schema.Datetime {
				round[name] = int64(ms)
			} else if text, ok := stored[name].(string); ok && f.Type != schema.Datetime {
				round[name] = text
			}
		}
		if c.Moment(c.KPI.Resolved, round) != nil {
			rounds = append(rounds, round)
		}
	}
	return rounds
}

// fieldsOfRound returns the fields whose values an ending keeps, by name. They are only dates and codes, because the
// list is neither encrypted nor erased.
func fieldsOfRound(c *schema.Collection) map[string]*schema.Field {
	_, reopened := c.ReopeningFields()
	names := []string{
		reopened, c.StatusField, c.KPI.Resolved, c.KPI.Due, c.KPI.Waits, c.KPI.Complete, c.FirstDueField(),
		extensionField(c),
	}
	for _, m := range c.Moves {
		if m.When != nil {
			names = append(names, m.When.Field)
		}
	}
	kept := map[string]*schema.Field{}
	for _, name := range names {
		if f, ok := c.Field(name); ok && (f.Type == schema.Datetime || f.Type == schema.Date || f.Type == schema.Code) {
			kept[name] = f
		}
	}
	return kept
}

func extensionField(c *schema.Collection) string {
	if f, ok := c.Kept(schema.KeeperExtensions); ok {
		return f.Name
	}
	return ""
}

// dropLaterSteps removes from an ended round the steps of later months.
func dropLaterSteps(c *schema.Collection, round map[string]any) {
	if f, ok := c.Kept(schema.KeeperSteps); ok {
		round[f.Name] = slices.DeleteFunc(slices.Clone(stepLines(f, round)), func(line string) bool {
			step, _ := steps.ParseLine(line)
			return !step.Back && KeepsEnding(c, round, step.AtMS)
		})
	}
}

// monthOf returns a number that grows by one with each month of the office's calendar.
func monthOf(c *schema.Collection, ms int64) int {
	year, month, _ := time.UnixMilli(ms).In(c.Zone()).Date()
	return 12*year + int(month)
}
