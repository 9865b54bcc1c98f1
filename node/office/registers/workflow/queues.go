package workflow

import (
	"context"
	"math"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/queues"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/facts/assignee"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/derived"
)

// This file has the queues of every register: the tabs and the reminders of an officer's first page. A record is in one
// at most, so that one cause gives one line.

// ListsQueue is the ID of the queue that says that an office has stopped importing the portal's lists.
const ListsQueue = "lists"

func queue(id string, days int, vi, en string) queues.Queue {
	return queues.Queue{ID: id, Days: days, Name: node.Text{VI: vi, EN: en}}
}

var (
	overdueQueue  = queue("overdue", 10, "trễ hạn", "overdue")
	approvalQueue = queue("approval", 5, "chờ duyệt", "waiting for approval")
	nobodyQueue   = queue("nobody", 5, "chưa giao cho ai", "given to nobody")
	undatedQueue  = queue("undated", 20, "không có hạn và không ai xử lý", "without a deadline and untouched")
	papersQueue   = queue("papers", 40, "chờ dân bổ sung giấy tờ", "waiting for the citizen's papers")
	readyQueue    = queue("ready", 40, "chưa trả kết quả", "finished and not handed over")
	unissuedQueue = queue("unissued", 5, "đã ký mà chưa ban hành", "signed and not issued")
	officialQueue = queue("official", 20, "chưa nhập lên Cổng", "not entered in the national portal")
	conflictQueue = queue("conflicts", 5, "Bản ghi bị sửa khác nhau chưa ai quyết định", "Unsettled conflicts")
	listsQueue    = queue(ListsQueue, 15, "Danh sách từ Cổng chưa được nhập tiếp", "The portal's lists not imported")
)

// in returns a register's own queue of a kind.
func in(c *schema.Collection, q queues.Queue) queues.Queue {
	q.ID, q.Name = q.ID+"/"+c.ID, node.Textf("%s %s", "%s %s", c.Label, q.Name)
	return q
}

// ProvinceQueues declares the queues that a province counts in its communes' registers.
func ProvinceQueues(env part.Env) part.Part {
	q := registerQueues{env}
	return part.Part{Name: "work queues", Queues: []queues.Source{q.work, q.conflicts}}
}

// OfficeQueues declares the queue that an office counts, since the index of a province can't tell its communes apart.
func OfficeQueues(env part.Env) part.Part {
	return part.Part{Name: "work queues", Queues: []queues.Source{registerQueues{env}.official}}
}

type registerQueues struct{ part.Env }

// waiting is what is kept of a record that may be in a queue.
type waiting struct {
	Scope    crdt.Scope
	Queue    queues.Queue // It is empty if only a deadline can put it into one.
	SinceMS  int64
	DueMS    int64
	Imported bool
	Urgent   bool // A province names that from its first overdue minute.
}

func (q registerQueues) work(ctx context.Context, add func(queues.Item)) error {
	pack, now := q.Pack(), q.Now()
	reach, err := portallists.ReadReach(q.Unfiltered, pack, now)
	if err != nil {
		return err
	}
	reachMS := reach.UntilByScope()
	for scope, ms := range reachMS {
		add(queues.Item{Queue: listsQueue, Scope: scope, SinceMS: ms})
	}
	for _, c := range pack.Collections {
		queries := waitingQueries(c)
		if len(queries) == 0 {
			continue
		}
		all, err := followed(ctx, q.Unfiltered, c, "waiting work", queries, func(v *engine.View) (waiting, bool) {
			w := waitingOf(c, v)
			return w, w.SinceMS != 0 || w.DueMS != 0
		})
		if err != nil {
			return err
		}
		named, overdue := map[string]queues.Queue{}, in(c, overdueQueue)
		for id, w := range all {
			if _, known := named[w.Queue.ID]; !known {
				named[w.Queue.ID] = in(c, w.Queue)
			}
			item := queues.Item{Queue: named[w.Queue.ID], Scope: w.Scope, SinceMS: w.SinceMS, Collection: c.ID, Record: id}
			if w.Urgent {
				item.DueMS = w.DueMS
			} else if w.SinceMS == 0 || w.DueMS != 0 && w.DueMS < w.SinceMS { // It was overdue before it waited for that.
				item.Queue, item.SinceMS = overdue, w.DueMS
			}
			if w.Imported { // It may have been finished in the portal since the last list.
				item.UntilMS = reachMS[w.Scope]
			}
			add(item)
		}
	}
	return nil
}

// waitingQueries returns queries that together find all of a register's records that can be in a queue.
func waitingQueries(c *schema.Collection) (all []engine.Query) {
	if c.Work == nil || c.Place != "" {
		return nil
	}
	if c.KPI != nil {
		all = append(all, engine.Query{Open: true})
	}
	statuses := slices.Clone(c.Work.Approval)
	for _, m := range c.Moves {
		statuses = append(statuses, m.From...)
	}
	if c.Numbering != nil && c.Numbering.Waits != "" {
		statuses = append(statuses, c.Numbering.Waits)
	}
	for _, status := range slices.Compact(slices.Sorted(slices.Values(statuses))) {
		awaitsApproval := c.KPI == nil && slices.Contains(c.Work.Approval, status) // Otherwise it is open.
		if awaitsApproval || reception.IsReady(c, status) || isUnissued(c, status) {
			all = append(all, engine.Query{Filters: []engine.Filter{{Field: c.StatusField, Op: engine.Equal, Value: status}}})
		}
	}
	return all
}

// isUnissued reports whether a status has only the number left to give.
func isUnissued(c *schema.Collection, status string) bool {
	if c.Numbering == nil || c.Numbering.Waits == "" || !c.IsFrozen(map[string]any{c.StatusField: status}) {
		return false
	}
	asksForNumber := func(m *schema.Move) bool { return m.To == c.Numbering.Waits && slices.Contains(m.From, status) }
	return status == c.Numbering.Waits || slices.ContainsFunc(c.Moves, asksForNumber)
}

// waitingOf returns the queue of a record. Where it isn't known since when it waits, its last save counts.
func waitingOf(c *schema.Collection, v *engine.View) waiting {
	w := waiting{Scope: v.Scope, Imported: v.Imported}
	since := func(q queues.Queue, ms *int64) waiting {
		if w.Queue, w.SinceMS = q, v.UpdatedMS; ms != nil && *ms > 0 {
			w.SinceMS = *ms
		}
		return w
	}
	var state facts.State
	if c.KPI != nil {
		state = facts.Stored(c, v.Values)
	}
	status, due := fields.Text(c.StatusField).Get(v.Values), state.RunningDue()
	switch {
	case reception.IsReady(c, status):
		if v.Imported { // Many lists don't say when a result was handed over.
			return w
		}
		return since(readyQueue, state.Ended)
	case isUnissued(c, status):
		return since(unissuedQueue, nil)
	case c.KPI != nil && !state.Open(), isDelivered(c, v.Values):
		return w
	case state.Phase == facts.Waiting:
		return since(papersQueue, state.WaitingSince)
	}
	w.DueMS, w.Urgent = valueOr(due, 0), c.IsUrgent(v.Values)
	switch turn, _ := assignee.Awaited(c, v.Values); {
	case slices.Contains(c.Work.Approval, status), len(c.Pending(v.Values)) > 0:
		return since(approvalQueue, &turn.SinceMS)
	case c.KPI == nil:
		return w
	case isHeldByNobody(c, v.Values) && !v.Imported:
		return since(nobodyQueue, new(max(v.UpdatedMS, valueOr(state.Began(), 0)))) // It may have been given back.
	case due == nil && c.Clock == nil:
		return since(undatedQueue, nil)
	}
	return w
}

func valueOr(ms *int64, otherwise int64) int64 {
	if ms == nil {
		return otherwise
	}
	return *ms
}

// isDelivered reports whether a document has come from another office and isn't registered. Only package dispatch knows
// whether it still waits.
func isDelivered(c *schema.Collection, values map[string]any) bool {
	n := c.Numbering
	return n != nil && n.Sender != "" && values[n.Sender] != nil && values[n.Entered] == nil && values[n.Number] == nil
}

// followed keeps a value for each record that keep accepts. It first reads those that some queries find, and from then
// on only the records that change.
func followed[T any](
	ctx context.Context, e *engine.Engine, c *schema.Collection, key string, first []engine.Query,
	keep func(*engine.View) (T, bool),
) (map[crdt.RecordID]T, error) {
	read := func(only []crdt.RecordID, add func(crdt.RecordID, T)) error {
		ids := only
		for i := 0; only == nil && i < len(first); i++ {
			q := first[i]
			q.Collection, q.Limit = c.ID, engine.MaxPage
			found, err := e.Matches(q)
			if err != nil {
				return err
			}
			ids = append(ids, found...)
		}
		for _, id := range ids {
			v, err := e.Get(ctx, c.ID, id)
			if code := node.CodeOf(err); err != nil && code != node.NotFound && code != node.Damaged {
				return err
			} else if err != nil { // It is deleted. Damage is a trouble of its own.
				continue
			}
			if value, kept := keep(v); kept {
				add(id, value)
			}
		}
		return nil
	}
	return derived.Table(e.Derived(), key+"/"+c.ID, []string{c.ID}, read)
}

// conflicts lists the records in which a person has to settle a field, since their last save.
func (q registerQueues) conflicts(ctx context.Context, add func(queues.Item)) error {
	for _, c := range q.Pack().Collections {
		if !IsSettledInSight(c) {
			continue
		}
		keep := func(v *engine.View) (waiting, bool) {
			return waiting{Scope: v.Scope, SinceMS: v.UpdatedMS}, len(v.Conflicts) > 0
		}
		all, err := followed(ctx, q.Unfiltered, c, "conflicts", []engine.Query{{Conflicted: true}}, keep)
		if err != nil {
			return err
		}
		for id, w := range all {
			add(queues.Item{Queue: conflictQueue, Scope: w.Scope, SinceMS: w.SinceMS, Collection: c.ID, Record: id})
		}
	}
	return nil
}

// IsSettledInSight reports whether a province counts a register's conflicts itself. An office reports the others.
func IsSettledInSight(c *schema.Collection) bool {
	return c.Work != nil && c.Place == "" && !c.Confidential
}

func (q registerQueues) official(ctx context.Context, add func(queues.Item)) error {
	for _, c := range q.Pack().Collections {
		if c.KPI == nil || c.OfficialField == "" {
			continue
		}
		page, err := q.Unfiltered.Work(ctx, engine.Work{
			Collections: []string{c.ID}, Heap: engine.HeapOfficial, From: math.MinInt64,
			To: q.Now().AddDate(0, 0, -officialQueue.Days).UnixMilli(), Limit: math.MaxInt,
		})
		if err != nil {
			return err
		}
		for _, v := range page.Items {
			add(queues.Item{Queue: in(c, officialQueue), Scope: v.Scope, SinceMS: v.CreatedMS, Collection: c.ID, Record: v.ID})
		}
	}
	return nil
}
