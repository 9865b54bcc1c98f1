package imports

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/records/schema"
)

const (
	batchesAhead = 4                // converted while one is saved
	maxBatchSpan = 2 * MaxBatchRows // rows of the file in a batch, taken or not
)

// batch holds consecutive rows of the file. Its accepted rows fit into one save.
type batch struct {
	all   []judged
	taken []Row
	size  int
}

// produce is the import's second pass: it converts rows and sends them in batches. The rows must match surveyed, the
// first pass's checksum.
func (v *converter) produce(ctx context.Context, batches chan<- batch, surveyed uint64) error {
	var b batch
	send := func() {
		select {
		case batches <- b:
		case <-ctx.Done():
		}
		b = batch{}
	}
	seen := map[digest]firstRow{}
	v.skipped.left = map[string]bool{}
	sum, err := v.each(ctx, func(row listrows.Row, mark string) error {
		j := v.judge(row, mark, seen)
		size := v.size(j.Row)
		if len(b.taken) == MaxBatchRows || len(b.all) == maxBatchSpan || b.size+size > MaxBatchSize {
			send()
		}
		if b.all = append(b.all, j); j.fate == taken {
			b.taken, b.size = append(b.taken, j.Row), b.size+size
		}
		return nil
	})
	if err != nil {
		return err
	}
	if sum != surveyed {
		return refuse("tệp đã thay đổi trong khi nhập; hãy nhập lại khi không ai ghi vào nó", "the file changed while it was imported; run again when nobody writes to it")
	}
	send()
	v.convertDropped(seen)
	return ctx.Err()
}

func (v *converter) judge(row listrows.Row, mark string, seen map[digest]firstRow) judged {
	if row.Kind == listrows.Left { // It is read all the same, for the ditto marks below it.
		j := v.convert(row, mark)
		v.showRead(j, row)
		v.skipped.left[j.Key] = true
		return judged{Row: Row{Number: row.Number}, fate: passed, findings: []RowError{*leftByChoice.found()}}
	}
	if row.IsDropped {
		v.skipped.dropped = append(v.skipped.dropped, row.Row)
	}
	if row.Kind.IsFrame() {
		return passOver(row.Row)
	}
	j := v.convert(row, mark)
	if row.Kind != listrows.Struck {
		v.showRead(j, row)
	}
	if j.fate == taken {
		v.once(&j, row.Row, seen)
	}
	if j.fate == taken {
		v.addFormerKeys(&j, row.Row, j.read, seen)
	}
	v.followComparison(&j)
	v.noteStoredNumbers(&j)
	j.read = sheet.Row{} // a batch doesn't keep the cells
	return j
}

// showRead passes a row to Job.Read.
func (v *converter) showRead(j judged, row listrows.Row) {
	if v.Read == nil {
		return
	}
	if j.read.Cells != nil {
		row.Row = j.read
	}
	texts := map[string]string{}
	for _, c := range v.cells {
		texts[c.field.Name] = clean(v.gather(c, row.Row).Text)
	}
	for _, c := range v.implied {
		texts[c.Field] = c.textOf(row)
	}
	v.Read(j.Row, texts)
}

// saver passes batches of converted rows to the sink, and records the results in the import's report.
type saver struct {
	*converter
	sink     Sink
	report   *Report
	progress Progress
	known    []Row // the numbers and keys of the rows that were found unchanged by their content

	listed [Unchanged + 1]int // how many rows of each state the report's Taken has
}

// saveAll saves batches on the caller's goroutine, while produce converts the file's rows on another.
func (s *saver) saveAll(ctx context.Context, produce func(context.Context, chan<- batch) error) error {
	if err := s.foundNotes(s.report.Notes); err != nil {
		return err
	}
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	var reader errgroup.Group
	batches := make(chan batch, batchesAhead)
	reader.Go(func() error {
		defer close(batches)
		return produce(ctx, batches)
	})
	for b := range batches {
		if err := s.save(ctx, b); err != nil {
			stop()
			_ = reader.Wait() // it ends because of err
			return err
		}
	}
	if err := reader.Wait(); err != nil {
		return err
	}
	if err := cmp.Or(s.askAboutStoredGroups(ctx), s.askAboutEqualRows()); err != nil {
		return err
	}
	return s.compareTotals()
}

func (s *saver) foundNotes(notes []node.Text) error {
	for _, note := range notes {
		if err := s.found(RowError{Level: Doubtful, Reason: note}); err != nil {
			return err
		}
	}
	return nil
}

// noteTaken adds a row to the report's Taken, with its title before its other texts.
func (s *saver) noteTaken(row Row, state State) {
	const mostRows, mostTexts = 200, 4
	if state > Unchanged || s.listed[state] == mostRows {
		return
	}
	var texts []string
	for _, c := range s.cells {
		switch text, _ := row.Values[c.field.Name].(string); {
		case text == "" || c.field.Type != schema.Text && c.field.Type != schema.Multiline:
		case c.field.Name == s.Collection.TitleField:
			texts = slices.Insert(texts, 0, text)
		default:
			texts = append(texts, text)
		}
	}
	s.listed[state]++
	cells := fmt.Sprintf("%.200s", strings.Join(texts[:min(len(texts), mostTexts)], " · "))
	s.report.Taken = append(s.report.Taken, TakenRow{row.Number, state, Private{cells}})
}

func (s *saver) save(ctx context.Context, b batch) error {
	outcomes, err := s.upsert(ctx, b.taken)
	if err != nil {
		return err
	}
	for _, j := range b.all {
		switch j.fate {
		case taken:
			if outcomes[0].State == Refused {
				j.fate = rejected
			}
			if outcomes[0].State == Unchanged && isContentKey(j.Key) {
				s.known = append(s.known, Row{Number: j.Number, Key: j.Key})
			}
			s.noteTaken(j.Row, outcomes[0].State)
			concerns := s.concerned(j.Row, outcomes[0])
			if outcomes[0].State == Held { // what is said of values that were taken does not apply
				j.findings = nil
				s.rows.Omit(j.Number)
			} else if len(outcomes[0].Concerns) > 0 {
				s.report.Risky = append(s.report.Risky, j.Number)
			}
			j.findings = append(j.findings, concerns...)
			// Without a mapping, no prefix keeps two lists' numbers apart.
			if outcomes[0].State == Changed && s.Mapping == nil && len(concerns) == 0 {
				j.noteChange()
			}
			j.findings = append(j.findings, s.explainRefusal(j.Row, outcomes[0], s.report.outcome(outcomes[0]))...)
			outcomes = outcomes[1:]
		case rejected:
			s.report.Rejected++
		case repeated:
			s.report.Repeated++
		}
		if j.fate == rejected || j.fate == repeated || s.held[j.Number] == Skip {
			s.rows.Omit(j.Number)
		}
		if err := s.record(j); err != nil {
			return err
		}
	}
	s.progress.Done += len(b.all)
	s.tell(s.progress)
	return nil
}

func (s *saver) upsert(ctx context.Context, rows []Row) ([]Outcome, error) {
	if err := ctx.Err(); err != nil || len(rows) == 0 {
		return nil, err
	}
	first, last := rows[0].Number, rows[len(rows)-1].Number
	outcomes, err := s.sink.Upsert(ctx, rows)
	if err != nil {
		return nil, fmt.Errorf("save rows %d to %d (those before are in; run again to go on): %w", first, last, err)
	}
	if len(outcomes) != len(rows) {
		return nil, fmt.Errorf("save rows %d to %d: %d answers to %d rows", first, last, len(outcomes), len(rows))
	}
	return outcomes, nil
}

// record reports a row's findings. For a rejected row, it reports only the reasons for the rejection.
func (s *saver) record(j judged) error {
	if j.fate != passed {
		s.report.Rows++
	}
	for _, e := range j.findings {
		if e.Row = j.Number; j.fate != rejected || e.Level == LeftOut {
			s.report.add(e)
			if err := s.found(e); err != nil {
				return err
			}
		}
	}
	return nil
}

func (s *saver) found(e RowError) error {
	if s.Found == nil {
		return nil
	}
	return s.Found(e)
}
