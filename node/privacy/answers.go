package privacy

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// This file finds and erases a person in the answers to reports and to an office's own forms. An answer lists many
// people, so each place that names her is chosen by itself, as "COLLECTION/ID/CELL/FROM-TO".

var phraseLabel = node.Text{VI: "Họ tên hoặc số của người này trong một ô", EN: "Her name or number in one cell"}

// phrase is a place in an answer.
type phrase struct {
	reports.Phrase
	cell string // the text of its cell; empty once its words are erased
}

func (p phrase) suffix() string { return fmt.Sprintf("/%s/%d-%d", p.Cell, p.From, p.To) }

func (r record) withPhrase(at reports.Phrase, versions []form.Values) record {
	r.phrase = &phrase{Phrase: at}
	if i := slices.IndexFunc(versions, func(v form.Values) bool { return at.In(v[at.Cell]) != "" }); i >= 0 {
		r.phrase.cell = versions[i][at.Cell]
	}
	return r
}

// versionsOf returns an answer's cells, followed by those of its history if an erasure has written them again. That
// still has her words if a machine stopped before it gave the order, or if two erased different people while apart.
func (s *Service) versionsOf(r record) ([]form.Values, error) {
	items := fields.List(reports.AnswerCells).Get(r.Values)
	cells, _ := reports.DecodeCells(items) // What can't be decoded is shown to nobody.
	versions := []form.Values{cells}
	if !slices.ContainsFunc(items, func(item string) bool { return strings.Contains(item, "*") }) {
		return versions, nil
	}
	f, _ := r.c.Field(reports.AnswerCells)
	written, err := s.cfg.Unfiltered.EverWritten(r.c.ID, r.ID)
	for _, encoded := range written[f.ID] {
		value, _ := f.Decode([]byte(encoded))
		items, _ = value.([]string)
		cells, _ = reports.DecodeCells(items)
		versions = append(versions, cells)
	}
	return versions, err
}

// getPhrase returns the place that a reference names. It refuses what can't be a person's, and so may be a figure.
func (s *Service) getPhrase(collection, rest string) (record, error) {
	c, known := s.cfg.Pack().Collection(collection)
	var name, cell string
	var at reports.Phrase
	_, notARef := fmt.Sscanf(strings.ReplaceAll(rest, "/", " "), "%s %s %d-%d", &name, &cell, &at.From, &at.To)
	id, notAnID := crdt.ParseRecordID(name)
	if !known || errors.Join(notARef, notAnID, at.Cell.UnmarshalText([]byte(cell))) != nil {
		return record{}, errNoRecord
	}
	held, err := s.cfg.Unfiltered.GetHeld(c, id)
	if err != nil {
		return record{}, err
	}
	r := record{Held: held, c: c}
	versions, err := s.versionsOf(r)
	r = r.withPhrase(at, versions)
	words := at.In(r.phrase.cell)
	isFigure := words != "" && !strings.ContainsFunc(words, unicode.IsLetter) && len(compact(words)) < shortestNumber
	if held.Scope != s.cfg.OfficeScope || isFigure {
		return record{}, errNoRecord
	}
	return r, err
}

// inAnswers returns the places that have a person's name or number. Those that a report's answers repeat count once.
func (s *Service) inAnswers(ctx context.Context, clues []clue) (hits []hit, failed error) {
	var all []record
	for _, name := range reports.AnswerCollections() {
		if c, has := s.cfg.Pack().Collection(name); has && failed == nil {
			failed = s.cfg.Unfiltered.EachHeldContext(ctx, c, s.cfg.OfficeScope, func(held engine.Held) {
				all = append(all, record{Held: held, c: c})
			})
		}
	}
	seen := map[[3]string]bool{}
	for _, r := range all {
		versions, err := s.versionsOf(r)
		failed = errors.Join(failed, err)
		for _, cells := range versions {
			for _, h := range r.phrasesWith(clues, cells) {
				if key := [3]string{r.text(reports.AnswerReport), h.phrase.suffix(), h.phrase.cell}; !seen[key] {
					seen[key], hits = true, append(hits, h)
				}
			}
		}
	}
	slices.SortFunc(hits, func(a, b hit) int { return strings.Compare(a.ref(), b.ref()) })
	return slices.CompactFunc(hits, func(a, b hit) bool { return a.ref() == b.ref() }), failed
}

func (r record) phrasesWith(clues []clue, cells form.Values) (hits []hit) {
	for cell, text := range cells {
		for _, c := range clues {
			for _, at := range reports.Phrases(cell, text, c.text) {
				h := hit{record: r.withPhrase(at, []form.Values{cells})}
				h.add(c.match, DisclosedFact{r.c.Label, rowOf(cells, cell)})
				hits = append(hits, h)
			}
		}
	}
	return hits
}

// rowOf writes out a cell's row, by which an officer tells a person from her namesake.
func rowOf(cells form.Values, of form.Ref) string {
	var texts []string
	for _, cell := range slices.SortedFunc(maps.Keys(cells), func(a, b form.Ref) int { return a.Col - b.Col }) {
		if cell.Sheet == of.Sheet && cell.Row == of.Row && cell.Extra == of.Extra {
			texts = append(texts, cells[cell])
		}
	}
	return strings.Join(texts, " · ")
}

// repeats returns the same place in those of the report's answers that have the same text there.
func (s *Service) repeats(r record) (all []record, err error) {
	report := r.text(reports.AnswerReport)
	ids, err := s.cfg.Unfiltered.Candidates(r.c, subset.Equal{Field: reports.AnswerReport, Value: report})
	if err != nil || r.phrase.cell == "" {
		return nil, err
	}
	var failed error
	err = s.eachOf(context.Background(), r.c, ids, func(other record) {
		versions, err := s.versionsOf(other)
		isSame := func(v form.Values) bool { return v[r.phrase.Cell] == r.phrase.cell }
		failed = errors.Join(failed, err)
		if other.text(reports.AnswerReport) == report && slices.ContainsFunc(versions, isSame) {
			all = append(all, other.withPhrase(r.phrase.Phrase, versions))
		}
	})
	return all, errors.Join(err, failed)
}

// erasePhrases writes a plan's answers again without its phrases. Their targets name only the earlier values.
func (s *Service) erasePhrases(ctx context.Context, plan ErasurePlan) error {
	byAnswer, tags := map[engine.RecordRef][]record{}, map[string][3]byte{}
	for _, r := range plan.records {
		if r.phrase != nil {
			sum := sha256.Sum256([]byte(r.ref()))
			byAnswer[r.at()], tags[compact(r.phrase.In(r.phrase.cell))] = append(byAnswer[r.at()], r), [3]byte(sum[:3])
		}
	}
	for at, places := range byAnswer {
		cells, err := reports.DecodeCells(fields.List(reports.AnswerCells).Get(places[0].Values))
		if err != nil {
			return err
		}
		for _, r := range places {
			cells[r.phrase.Cell] = r.phrase.Erase(cells[r.phrase.Cell], tags[compact(r.phrase.In(r.phrase.cell))])
		}
		sent, err := s.cfg.Unfiltered.Get(ctx, at.Collection, at.ID)
		if err != nil {
			return err
		}
		// Reports show an answer's last author as its sender. The order and the audit log say who has erased.
		_, err = s.cfg.Unfiltered.Save(ctx, engine.Save{
			Officer: sent.UpdatedBy, Class: crdt.ClassRecords, Keeper: reports.Keeper, Changes: []engine.Change{{
				Collection: at.Collection, Record: &at.ID, Seen: places[0].Version, Restate: true,
				Values: map[string]any{reports.AnswerCells: reports.EncodeCells(cells)},
			}},
		})
		if err != nil {
			return err
		}
	}
	return nil
}
