package portal

import (
	"context"
	"maps"
	"reflect"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// rowsPerSave is how many rows of the largest size fit into one entry of the log.
const rowsPerSave = 10

// Choice says which values of a Line an officer takes. That she leaves the others is remembered until they change.
type Choice struct {
	Row         int
	ID, Version string // of the dossier, as the preview showed it
	Fields      []string
	// Same says that a row which names another person is the dossier's all the same. Taking a field says so too.
	Same bool
}

// Apply updates the known dossiers and adds the missing ones. A line without a choice gets what is proposed, but is
// never linked to a dossier without its code. separate are the rows of which the officer says that they are none of
// the dossiers that they resemble.
//
// A refused row is added to the plan's faults. After an error, importing the list again does the rest.
func (p *Plan) Apply(ctx context.Context, choices []Choice, separate []int) (added, updated int, err error) {
	if err := p.wrongFile(); err != nil {
		return 0, 0, err
	}
	// This comes first, so that another machine doesn't get the dossiers before the meanings, and set them back.
	if err := p.rememberNames(ctx); err != nil {
		return 0, 0, err
	}
	wanted := map[int]bool{}
	for _, row := range separate {
		wanted[row] = p.unknown[row]
	}
	for _, m := range p.Missing {
		wanted[m.Row] = true
	}
	changed, err := p.update(ctx, choices, wanted)
	if updated = len(changed); err != nil {
		return 0, updated, err
	}
	rows := slices.DeleteFunc(slices.Clone(p.list.rows), func(row imports.Row) bool { return !wanted[row.Number] })
	if err := p.noteSeparate(ctx, rows); err != nil {
		return 0, updated, err
	}
	created := map[int]bool{}
	if err := p.create(ctx, rows, false, func(row imports.Row) { created[row.Number] = true }); err != nil {
		return len(created), updated, err
	}
	others, err := p.rememberRows(ctx, choices)
	if err == nil {
		err = p.remember(ctx, created, changed)
	}
	if err == nil {
		p.systems, err = portallists.Systems(p.by.Store)
	}
	if err == nil {
		var followed []string
		followed, err = p.follow(ctx, nil)
		others = slices.Compact(slices.Sorted(slices.Values(append(others, followed...))))
	}
	others = slices.DeleteFunc(others, func(id string) bool { return changed[id] > 0 || !p.wasHeld[id] })
	p.Followed = p.countUnannounced(slices.Clone(others))
	return len(created), updated + len(others), err
}

// countUnannounced counts the dossiers that the preview didn't show as merely getting another officer.
func (p *Plan) countUnannounced(ids []string) int {
	isCredited, isAnnounced := map[int]bool{}, map[string]bool{}
	for _, m := range p.Credited {
		isCredited[m.Row] = true
	}
	for _, line := range p.Lines {
		delete(isCredited, line.Row)
	}
	for _, m := range p.list.shared {
		isAnnounced[m.id.String()] = isCredited[m.row.Number]
	}
	return len(slices.DeleteFunc(ids, func(id string) bool { return isAnnounced[id] }))
}

// remember keeps the officer's answers about the whole list, what it left out, and last how far it reaches.
func (p *Plan) remember(ctx context.Context, added map[int]bool, changed map[string]int) error {
	if err := sources.Save(ctx, p.by.Store, p.by.Officer, p.newAnswers()...); err != nil {
		return err
	}
	if err := p.rememberWords(ctx); err != nil {
		return err
	}
	if err := p.noteLeftOut(ctx, added, changed); err != nil || len(p.ownRows()) == 0 {
		return err
	}
	layout := p.layouts.After(p.Preview, p.list.job.Choices)
	layout.System, layout.Dates = p.System.ID, p.Dates
	if err := p.layouts.Remember(ctx, p.by.Store, p.by.Officer, p.Preview, layout); err != nil {
		return err
	}
	if err := p.rememberReach(ctx); err != nil || p.untilMS == 0 || p.Same+len(p.Lines)+len(added) == 0 {
		return err
	}
	return portallists.Note(ctx, p.by.Store, p.by.Officer, p.by.Machine, p.untilMS)
}

// update saves what is taken of the lines, and returns the changed dossiers' rows by ID. A row of which anything is
// taken is no longer wanted as a new dossier.
func (p *Plan) update(ctx context.Context, choices []Choice, wanted map[int]bool) (map[string]int, error) {
	var bulk []imports.Row
	changed, refusals := map[string]int{}, []node.Code{node.Invalid, node.NotFound, node.Forbidden, node.Conflict}
	for _, line := range p.Lines {
		values, byHand := p.chosen(line, choices)
		if len(values) == 0 {
			continue
		}
		row := imports.Row{Number: line.Row, Key: line.Record.ID.String()}
		if p.restartsTerm(line, values, byHand) {
			byHand = true
		} else {
			row.Values = p.splitDeadline(line.Record, values)
		}
		if wanted[line.Row] = false; line.Record.Imported && !byHand {
			maps.Copy(row.Values, values)
		} else if len(values) > 0 {
			switch err := p.by.Save(ctx, line.Record, values); {
			case err == nil:
				changed[row.Key] = row.Number
			case slices.Contains(refusals, node.CodeOf(err)):
				p.reject(line.Row, node.Reason(err))
				continue
			default:
				return changed, err
			}
		}
		if len(row.Values) > 0 {
			bulk = append(bulk, row)
		}
	}
	bulk, err := p.upsert(ctx, imports.EngineSink{Overwrite: true, Complete: p.guardUpdates()}, bulk)
	for _, row := range bulk {
		changed[row.Key] = row.Number
	}
	return changed, err
}

// noteSeparate records that new rows differ from the dossiers that the officer was shown beside them, so that the inbox
// doesn't ask again. It precedes their creation, after which a repeated import would no longer show those dossiers.
func (p *Plan) noteSeparate(ctx context.Context, rows []imports.Row) error {
	if _, ok := p.by.Desk.Pack().Collection(naturalkey.Decisions); !ok {
		return nil
	}
	codes := map[int]string{}
	for _, row := range rows {
		codes[row.Number] = row.Key
	}
	var decisions []engine.Change
	for _, line := range p.Lines {
		if code, isNew := codes[line.Row]; isNew {
			id := crdt.RefByKey(line.Record.Scope, p.list.c.ID, code).ID()
			decisions = append(decisions, engine.Change{
				Collection: naturalkey.Decisions, Key: naturalkey.PairKey(id, line.Record.ID),
				Values: map[string]any{naturalkey.FieldDecision: naturalkey.Different},
			})
		}
	}
	for batch := range slices.Chunk(decisions, crdt.MaxRecords) {
		save := engine.Save{Officer: p.by.Officer, Class: crdt.ClassRecords, Keeper: naturalkey.Keeper, Changes: batch}
		if _, err := p.by.Store.Save(ctx, save); err != nil {
			return err
		}
	}
	return nil
}

// guardUpdates returns a step that keeps an update from overwriting what somebody has saved since the plan was made.
func (p *Plan) guardUpdates() func(string, []engine.Row) error {
	seen := map[string]*engine.View{}
	for _, line := range p.Lines {
		seen[line.Record.ID.String()] = line.Record
	}
	return func(_ string, rows []engine.Row) error {
		for i, row := range rows {
			rows[i].CorrectsDeadline = p.followsLists(seen[row.Key])
			rows[i].Allow = func(stored, _ map[string]any) error {
				for name := range row.Values {
					if !reflect.DeepEqual(stored[name], seen[row.Key].Values[name]) {
						return &node.Error{Code: node.Conflict, Message: changedMeanwhile}
					}
				}
				return nil
			}
		}
		return nil
	}
}

// chosen returns the values to take from a line, and whether an officer has worked on them or on the status here.
func (p *Plan) chosen(line Line, choices []Choice) (values map[string]any, byHand bool) {
	c, typed := p.list.c, p.byHand[line.Record.ID]
	choice, isChosen := choiceFor(line, choices)
	values, byHand = map[string]any{}, slices.Contains(typed, c.StatusField)
	for _, change := range line.Changes {
		if !isChosen && !change.Take || isChosen && !slices.Contains(choice.Fields, change.Field) {
			continue
		}
		if !change.Take && choice.Version != line.Record.Version {
			p.reject(line.Row, changedMeanwhile)
			return nil, false
		}
		values[change.Field], byHand = change.Theirs, byHand || slices.Contains(typed, change.Field)
	}
	if line.By != ByCode && (!isChosen || values[c.OfficialField] == nil) {
		return nil, false
	}
	return values, byHand
}

// create imports rows as new dossiers, and calls accepted with each that was, with the dossier's values. A dossier's ID
// follows from its code, so two machines make the same record.
func (p *Plan) create(ctx context.Context, rows []imports.Row, dry bool, accepted func(imports.Row)) error {
	onlyNew := func(_, _ map[string]any) error { return &node.Error{Code: node.Conflict, Message: changedMeanwhile} }
	sink := imports.EngineSink{Dry: dry, Allow: onlyNew, Complete: p.complete}
	for batch := range slices.Chunk(rows, rowsPerSave) { // The values of all would double the list's memory.
		done, err := p.upsert(ctx, sink, p.asDossiers(batch))
		for _, row := range done {
			accepted(row)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// asDossiers gives rows the values of new dossiers, and rejects those that can't be any.
func (p *Plan) asDossiers(rows []imports.Row) (fit []imports.Row) {
	for _, row := range rows {
		values := p.newValues(row)
		origin := p.originOfCode(row, p.list.c.FilingOf(values).Code)
		row.Values, row.Defaults = values, nil
		maps.Copy(values, fields.Values(
			systemField.Set(p.System.ID), listingsField.Set(p.listingsAfter(row, nil)), keptField.Set(origin)))
		switch {
		case row.Values[p.list.c.Clock.Procedure] == nil:
			p.reject(row.Number, noProcedure)
		case row.Values[p.list.c.Person.Name] == nil:
			p.reject(row.Number, noName)
		case !p.by.Sees(row.Values):
			p.reject(row.Number, notHers)
		case p.list.lacksStatus(row): // It would count as open, and soon as late.
			p.reject(row.Number, noStatus)
		default:
			fit = append(fit, row)
		}
	}
	return fit
}

// complete adds missing deadlines, and turns all values but the code into defaults. The engine then takes any two rows
// with one code for the same row, so a deletion also holds against another machine's import of a different list.
func (p *Plan) complete(collection string, rows []engine.Row) error {
	if err := p.by.Desk.AddDeadlines(collection, rows); err != nil {
		return err
	}
	for i, row := range rows {
		all := map[string]any{}
		maps.Copy(all, row.Defaults)
		maps.Copy(all, row.Values)
		rows[i].Values, rows[i].Defaults = map[string]any{p.list.c.CodeField: row.Key}, all
	}
	return nil
}

// upsert passes rows to the import's sink, and returns those that have changed something.
func (p *Plan) upsert(ctx context.Context, sink imports.EngineSink, rows []imports.Row) (done []imports.Row, _ error) {
	sink.Engine, sink.Officer, sink.Collection = p.by.Store, p.by.Officer, p.list.c.ID
	for batch := range slices.Chunk(rows, rowsPerSave) {
		outcomes, err := sink.Upsert(ctx, batch)
		if err != nil {
			return done, err
		}
		for i, o := range outcomes {
			switch o.State {
			case imports.Created, imports.Changed:
				done = append(done, batch[i])
			case imports.Refused:
				p.reject(batch[i].Number, o.Reason)
			case imports.Held:
				p.reject(batch[i].Number, changedMeanwhile)
			}
		}
	}
	return done, nil
}
