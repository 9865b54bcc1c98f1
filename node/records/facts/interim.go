package facts

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/records/schema"
)

// This file keeps an ending that is reopened on a later day of its own month. It begins no round and no term, and
// counts only for a report whose period ends before the reopening.

// interim is such an ending's line in the list of endings. Release 1.3.0 finds no date in it, and skips it.
type interim struct {
	Ending  json.RawMessage `json:"interim"`
	UntilMS int64           `json:"until"` // the start of the day on which it was reopened
}

func isInterim(line string) bool { return strings.HasPrefix(line, `{"interim":`) }

// interimLines returns those of a record's endings, oldest first.
func interimLines(c *schema.Collection, values map[string]any) []string {
	endings, _ := c.ReopeningFields()
	lines, _ := values[endings].([]string)
	return slices.DeleteFunc(slices.Clone(lines), func(line string) bool { return !isInterim(line) })
}

// KeepInterim adds the ending to a change that reopens a record, if that is of an earlier day. It is for a reopening
// for which [KeepsEnding] doesn't hold.
func KeepInterim(c *schema.Collection, before, change map[string]any, ms int64) error {
	year, month, day := time.UnixMilli(ms).In(c.Zone()).Date()
	todayMS := time.Date(year, month, day, 0, 0, 0, 0, c.Zone()).UnixMilli()
	endings, _ := c.ReopeningFields()
	lines, _ := before[endings].([]string)
	if ended := trueEnding(c, before); ended == nil || *ended >= todayMS || len(lines) >= schema.MaxItems {
		return nil
	}
	ending, err := encodeEnding(c, LastRound(c, before))
	if err != nil {
		return err
	}
	line, err := json.Marshal(interim{ending, todayMS})
	if err != nil {
		return fmt.Errorf("encode an ending: %w", err)
	}
	change[endings] = append(slices.Clone(lines), string(line))
	return nil
}

// RoundsCutAt is like [Rounds], but also begins a round where one of a period's bounds lies between an ending and its
// reopening in the same month. That round keeps the old deadline. It returns nil if no bound does.
func RoundsCutAt(c *schema.Collection, values map[string]any, boundsMS ...int64) (cut []map[string]any) {
	lines := interimLines(c, values)
	if len(lines) == 0 {
		return nil
	}
	rounds := Rounds(c, values)
	if rounds == nil {
		rounds = append(rounds, maps.Clone(values))
	}
	_, reopened := c.ReopeningFields()
	for _, round := range rounds {
		for _, line := range lines {
			var kept interim
			if json.Unmarshal([]byte(line), &kept) != nil {
				continue
			}
			for _, earlier := range parseEndings(c, []string{string(kept.Ending)}, round) {
				began, ended, _ := c.Fact(round)
				_, endedBefore, _ := c.Fact(earlier)
				isBetween := func(ms int64) bool { return *endedBefore < ms && ms <= kept.UntilMS }
				isWithin := *cmp.Or(began, endedBefore) <= *endedBefore && kept.UntilMS <= *cmp.Or(ended, &kept.UntilMS)
				if isWithin && slices.ContainsFunc(boundsMS, isBetween) {
					earlier[reopened] = round[reopened]
					cut, round[reopened], round[c.KPI.Received] = append(cut, earlier), kept.UntilMS, kept.UntilMS
				}
			}
		}
		cut = append(cut, round)
	}
	if len(cut) == len(rounds) {
		return nil
	}
	return cut
}

// EndingBefore returns when a record's work had last ended for a report whose period lasts until a moment, or nil.
func EndingBefore(c *schema.Collection, values map[string]any, untilMS int64) *int64 {
	_, ended, _ := c.Fact(RoundAt(c, values, untilMS-1))
	for _, round := range RoundsCutAt(c, values, untilMS) {
		if began, at, _ := c.Fact(round); began == nil || *began < untilMS {
			ended = at
		}
	}
	return ended
}
