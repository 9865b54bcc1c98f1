package search

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file reads a year in a query's text. "ket hon 2025" finds the marriages of 2025, and still those that have 2025
// in their number or their text.

// yearWord matches a year between spaces, with the word "năm" before it. A number such as 117/2025 stays a number.
var yearWord = lazyregexp.New(`(?i)(?:^|\s)(?:năm\s+)?((?:19|20)\d\d)(?:\s|$)`)

// readYear replaces a text that has a year with the records that it finds. The date that counts is the one by which
// the collection is ordered.
func (s *search) readYear() error {
	text := s.q.Text
	found := yearWord.FindStringSubmatch(text)
	date, ok := s.c.Field(s.c.Sort.Field)
	if found == nil || schema.Number(text) != "" || !ok || date.Type != schema.Date && date.Type != schema.Datetime {
		return nil
	}
	written, err := s.withText(strings.Replace(text, found[0], " "+found[1]+" ", 1))
	if err != nil {
		return err
	}
	year, _ := strconv.Atoi(found[1]) // It has four digits.
	dated, err := s.withText(strings.Replace(text, found[0], " ", 1), s.wholeYear(date, year)...)
	s.q.Text, s.byText = "", [][]crdt.RecordID{sorted(slices.Concat(written, dated))}
	return err
}

// wholeYear returns the filters for a year by the office's clock.
func (s *search) wholeYear(date *schema.Field, year int) []Filter {
	start := time.Date(year, time.January, 1, 0, 0, 0, 0, s.index.cfg.Pack.Zone())
	end := start.AddDate(1, 0, 0).Add(-time.Millisecond)
	if date.Type == schema.Date {
		return []Filter{{date.Name, From, start.Format(time.DateOnly)}, {date.Name, To, end.Format(time.DateOnly)}}
	}
	return []Filter{{date.Name, From, start.UnixMilli()}, {date.Name, To, end.UnixMilli()}}
}

// withText returns the records that have a text and pass the query's filters and some more.
func (s *search) withText(text string, filters ...Filter) ([]crdt.RecordID, error) {
	part := *s
	part.q = Query{Text: strings.TrimSpace(text), Filters: slices.Concat(s.q.Filters, filters)}
	if err := part.readSpellings(); err != nil {
		return nil, err
	}
	within, bands, err := part.bands()
	if err != nil {
		return nil, err
	}
	if within.bounded() {
		bands = append(bands, within)
	}
	sets, _, err := part.sets()
	if err != nil {
		return nil, err
	}
	ids, but, err := part.all(bands, sets...)
	if err == nil && but {
		var every []crdt.RecordID
		every, err = s.having(s.sortRows(usualOrder(s.c))) // This order has a row for each record.
		ids = those(every, ids, false)
	}
	if err != nil {
		return nil, err
	}
	return s.withPhrase(part.q.Text, ids)
}
