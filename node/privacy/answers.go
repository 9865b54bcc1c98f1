package privacy

import (
	"cmp"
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
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// This file finds and erases a person in the answers to reports and to an office's own forms. An answer lists many
// people, so each place that names her is chosen by itself, as "COLLECTION/ID/CELL/FROM-TO".

var (
	phraseLabel    = node.Text{VI: "Họ tên hoặc số của người này trong một ô", EN: "Her name or number in one cell"}
	restOfRowLabel = node.Text{VI: "Phần còn lại của dòng", EN: "The rest of the row"}
)

// undecodedCell is in no form. It has the whole text of an earlier value that can't be decoded, so that a search finds
// her words there too, and an order erases that value.
var undecodedCell = form.Ref{Sheet: 999, Row: 1, Col: 1}

// phrase is a place in an answer.
type phrase struct {
	reports.Phrase
	cell  string      // the text of its cell; empty once its words are erased
	cells form.Values // the version of the answer that has that text
}

func (p phrase) suffix() string { return fmt.Sprintf("/%s/%d-%d", p.Cell, p.From, p.To) }

func (r record) withPhrase(at reports.Phrase, versions []form.Values) record {
	r.phrase = &phrase{Phrase: at}
	if i := slices.IndexFunc(versions, func(v form.Values) bool { return at.In(v[at.Cell]) != "" }); i >= 0 {
		r.phrase.cell, r.phrase.cells = versions[i][at.Cell], versions[i]
	}
	return r
}

// versionsOf returns an answer's cells, followed by those of its history if an erasure has written them again. That
// still has her words if a machine stopped before it gave the order, or if two erased different people while apart.
func (s *Service) versionsOf(r record) ([]form.Values, error) {
	items := fields.List(reports.AnswerCells).Get(r.Values)
	cells, _ := reports.DecodeCells(items) // What can't be decoded is shown to nobody.
	versions := []form.Values{cells}
	if !reports.MayBeErased(items) {
		return versions, nil
	}
	f, _ := r.c.Field(reports.AnswerCells)
	written, err := s.cfg.Unfiltered.EverWritten(r.c.ID, r.ID)
	for _, encoded := range written[f.ID] {
		value, notAList := f.Decode([]byte(encoded))
		earlier, _ := value.([]string)
		if slices.Equal(earlier, items) {
			continue
		}
		cells, notCells := reports.DecodeCells(earlier)
		if notAList != nil || notCells != nil {
			cells = form.Values{undecodedCell: cmp.Or(strings.Join(earlier, ""), strings.ToValidUTF8(encoded, " "))}
		}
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
	seen := map[[4]any]bool{}
	for _, r := range all {
		versions, err := s.versionsOf(r)
		failed = errors.Join(failed, err)
		for _, cells := range versions {
			for _, h := range r.phrasesWith(clues, cells) {
				namesakes := reports.Namesakes(cells, h.phrase.Cell)
				if key := [4]any{r.text(reports.AnswerReport), h.phrase.Phrase, h.phrase.cell, namesakes}; !seen[key] {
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

func (s *Service) reportsDesk() *reports.Desk {
	return &reports.Desk{Engine: s.cfg.Unfiltered, Pack: s.cfg.Pack, Now: s.cfg.Now}
}

// repeats returns the places at which the report's other answers repeat a phrase. They go together, since a row whose
// name stayed in one of them would count twice.
func (s *Service) repeats(ctx context.Context, desk *reports.Desk, r record) (all []record, failed error) {
	report := r.text(reports.AnswerReport)
	if report == "" || r.phrase.cell == "" {
		return nil, nil
	}
	ids, err := s.cfg.Unfiltered.Candidates(r.c, subset.Equal{Field: reports.AnswerReport, Value: report})
	if err != nil {
		return nil, err
	}
	var others []record
	failed = s.eachOf(ctx, r.c, ids, func(other record) {
		if other.ID != r.ID && other.text(reports.AnswerReport) == report {
			others = append(others, other)
		}
	})
	for _, other := range others {
		versions, err := s.versionsOf(other)
		failed = errors.Join(failed, err)
		for _, cells := range versions {
			cell, found, err := desk.Repeating(ctx, report, r.phrase.Cell, r.phrase.cells, cells)
			if failed = errors.Join(failed, err); found {
				all = append(all, other.withPhrase(reports.Phrase{Cell: cell, From: r.phrase.From, To: r.phrase.To}, versions))
			}
		}
	}
	return all, failed
}

// leftPhrases returns the words that an order has erased from an answer, and that another machine has written again
// meanwhile. Each answer is listed under the first of the orders that names it.
func (s *Service) leftPhrases(orders []erasures.Status) (left []missedRecord, err error) {
	seen := map[crdt.RecordID]bool{}
	for _, order := range orders {
		for _, rule := range order.Rules {
			c, known := s.cfg.Pack().Collection(rule.Collection)
			if !known || seen[rule.Record] || rule.Permanent() || !slices.Contains(reports.AnswerCollections(), c.ID) {
				continue
			}
			seen[rule.Record] = true
			held, err := s.cfg.Unfiltered.GetHeld(c, rule.Record)
			if code := node.CodeOf(err); code == node.NotFound || code == node.Damaged {
				continue
			}
			r := record{Held: held, c: c}
			versions, failed := s.versionsOf(r)
			if err := errors.Join(err, failed); err != nil {
				return nil, err
			}
			for _, at := range reports.LeftPhrases(versions) {
				left = append(left, missedRecord{record: r.withPhrase(at, versions), order: order.ID})
			}
		}
	}
	slices.SortFunc(left, func(a, b missedRecord) int { return strings.Compare(a.ref(), b.ref()) })
	return left, nil
}

// erasePhrases writes a plan's answers again without its phrases. Their targets name only the earlier values, so what
// another machine has erased in one of those stays out too.
func (s *Service) erasePhrases(ctx context.Context, officer string, plan ErasurePlan) error {
	byAnswer, firstRefs := map[engine.RecordRef][]record{}, map[string]string{}
	rowKey := func(r record) string { return reports.RowKey(r.phrase.In(r.phrase.cell)) }
	for _, r := range plan.records {
		if r.phrase != nil {
			byAnswer[r.at()] = append(byAnswer[r.at()], r)
			firstRefs[rowKey(r)] = min(cmp.Or(firstRefs[rowKey(r)], r.ref()), r.ref())
		}
	}
	for at, places := range byAnswer {
		versions, err := s.versionsOf(places[0])
		if err != nil {
			return err
		}
		if _, err := reports.DecodeCells(fields.List(reports.AnswerCells).Get(places[0].Values)); err != nil {
			return err
		}
		cells := reports.JoinErased(versions)
		for _, r := range places {
			tag := sha256.Sum256([]byte(firstRefs[rowKey(r)]))
			cells[r.phrase.Cell] = r.phrase.Erase(cells[r.phrase.Cell], [3]byte(tag[:3]))
		}
		_, err = s.cfg.Unfiltered.Save(ctx, engine.Save{
			Officer: officer, Class: crdt.ClassRecords, Keeper: reports.Keeper, Changes: []engine.Change{{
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
