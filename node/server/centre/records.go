package centre

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// List shows a province's administrator what is sent to the centre, and what awaits approval.
type List struct {
	Counts    []node.Text `json:"counts" nullable:"false" doc:"What is sent by itself, as sums by day over the whole province."`
	FiguresMS int64       `json:"figures_ms" doc:"As of when they were last sent; 0: never."`
	Marked    []Marked    `json:"marked" nullable:"false" doc:"The registers whose records may go."`
	Waiting   []Item      `json:"waiting" nullable:"false" doc:"Records that go once somebody agrees, the newest first."`
	More      int         `json:"more" doc:"How many wait besides."`
	Sent      int         `json:"sent" doc:"Records that have gone, and weren't withdrawn."`
	Connected bool        `json:"connected" doc:"The connection to the centre is up."`
	Unsent    int         `json:"unsent" doc:"Saves that the centre hasn't signed for yet."`
}

// Marked is a register with those of its fields that may be sent to the centre.
type Marked struct {
	Label  node.Text   `json:"label"`
	Fields []node.Text `json:"fields" nullable:"false"`
}

// Item is a record that awaits approval, with the exact text that would be sent to the centre. Mark is the token by
// which [Post.Send] names it.
type Item struct {
	Mark     string `json:"mark" doc:"Names the record with this very text."`
	Commune  string `json:"commune"`
	Register string `json:"register"`
	Text     string `json:"text"`
	Again    bool   `json:"again" doc:"It has gone before, with another text."`

	origin string
	madeMS int64
	copy   *crdt.RecordID
}

// MaxItems is the maximum number of records in a List.
const MaxItems = 500

// Announce returns a List of the figures and fields that a pack would send, before anything is sent.
func Announce(pack *schema.Pack) List {
	l := List{Counts: []node.Text{}, Marked: []Marked{}, Waiting: []Item{}}
	for _, f := range pack.Figures {
		if f.Counted != nil {
			l.Counts = append(l.Counts, f.Label)
		}
	}
	for _, c := range marked(pack) {
		m := Marked{Label: c.Label}
		for _, name := range c.Centre {
			f, _ := c.Field(name)
			m.Fields = append(m.Fields, f.Label)
		}
		l.Marked = append(l.Marked, m)
	}
	return l
}

func marked(pack *schema.Pack) []*schema.Collection {
	return slices.DeleteFunc(slices.Clone(pack.Collections), func(c *schema.Collection) bool { return len(c.Centre) == 0 })
}

// List returns what is sent automatically, and the records that await approval.
func (p *Post) List() (l List, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	l = Announce(p.Pack())
	said, err := statements(p.Envoy)
	if err != nil {
		return l, err
	}
	waiting, sent, err := p.waiting()
	if err != nil {
		return l, err
	}
	shown := min(len(waiting), MaxItems)
	l.FiguresMS, l.Sent = said[p.Province.Code].AsOfMS, sent
	l.Waiting, l.More = append(l.Waiting, waiting[:shown]...), len(waiting)-shown
	l.Unsent, _, err = p.Envoy.Unsent()
	return l, err
}

// waiting returns the current text of the records that may be sent and haven't been, and counts those that have.
func (p *Post) waiting() (items []Item, sent int, err error) {
	copies := map[any]engine.Placed{}
	err = p.Envoy.EachPlaced(Records, func(r engine.Placed) error {
		copies[r.Values["Goc"]] = r
		return nil
	})
	pack, names := p.Pack(), map[crdt.Scope]string{}
	for _, c := range marked(pack) {
		if err != nil {
			break
		}
		err = p.From.EachPlaced(c.ID, func(r engine.Placed) error {
			item := Item{Register: c.Label.VI, Text: textOf(pack, c, r.Values), origin: c.ID + "/" + r.ID.String(), madeMS: r.MadeMS}
			held, again := copies[item.origin]
			if item.Text == "" || held.Values["NoiDung"] == item.Text {
				return nil
			}
			if item.Again = again; again {
				item.copy = &held.ID
			}
			if names[r.Scope] == "" {
				names[r.Scope] = overview.SuccessorName(pack, codeOf(r.Scope))
			}
			item.Commune, item.Mark = names[r.Scope], fmt.Sprintf("%.12x", sha256.Sum256([]byte(item.origin+"\n"+item.Text)))
			items = append(items, item)
			return nil
		})
	}
	slices.SortFunc(items, func(a, b Item) int { return cmp.Or(cmp.Compare(b.madeMS, a.madeMS), strings.Compare(a.Mark, b.Mark)) })
	return items, len(copies), err
}

// maxText is the maximum length of the field NoiDung, in characters.
const maxText = 8000

// textOf formats the fields of a record that may be sent, one to a line. It returns "" if none may.
func textOf(pack *schema.Pack, c *schema.Collection, values map[string]any) string {
	var lines []string
	for _, f := range c.ForCentre(values) {
		lines = append(lines, f.Label.VI+": "+valueOf(pack, f, values[f.Name]))
	}
	text := []rune(strings.Join(lines, "\n"))
	if len(text) > maxText {
		text = append(text[:maxText-1], '…')
	}
	return string(text)
}

func valueOf(pack *schema.Pack, f *schema.Field, value any) string {
	switch v := value.(type) {
	case bool:
		return map[bool]string{true: "có", false: "không"}[v]
	case int64:
		if f.Type == schema.Datetime {
			return time.UnixMilli(v).In(pack.Zone()).Format("02/01/2006 15:04")
		}
	case []string:
		var all []string
		for _, item := range v {
			all = append(all, valueOf(pack, f, item))
		}
		return strings.Join(all, ", ")
	case string:
		if day, err := time.Parse(time.DateOnly, v); err == nil && f.Type == schema.Date {
			return day.Format("02/01/2006")
		}
		if list := pack.CodeLists[f.List]; list != nil {
			if item, ok := list.Item(v); ok {
				return item.Label.VI
			}
		}
	}
	return fmt.Sprint(value)
}

// Send sends the records with the given marks, and returns their number. A record that has changed since it was listed
// has another mark, and isn't sent. A copy is replaced and never edited, because an edit could conflict with another
// uplink's withdrawal.
func (p *Post) Send(ctx context.Context, marks []string) (sent int, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	waiting, _, err := p.waiting()
	if err != nil {
		return 0, err
	}
	var changes []engine.Change
	var replaced []crdt.RecordID
	for _, item := range waiting {
		if slices.Contains(marks, item.Mark) {
			if item.copy != nil {
				replaced = append(replaced, *item.copy)
			}
			changes = append(changes, engine.Change{Collection: Records, Values: map[string]any{
				"Tinh": p.Province.Name, "Xa": item.Commune, "Loai": item.Register, "NoiDung": item.Text, "GuiLuc": p.Now().UnixMilli(), "Goc": item.origin,
			}})
		}
	}
	if err := p.retract(ctx, replaced); err != nil {
		return 0, err
	}
	return len(changes), p.save(ctx, changes)
}

// Withdraw erases and deletes the centre's copies of records that may no longer be sent: the record was deleted or
// restricted, or a field was erased, emptied or unmarked. It needs no approval.
func (p *Post) Withdraw(ctx context.Context) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	pack, revision := p.Pack(), p.Envoy.Revision(Records)
	for _, c := range marked(pack) {
		revision += p.From.Revision(c.ID)
	}
	return p.checked.Do(revision, func() error { return p.withdraw(ctx, pack) })
}

func (p *Post) withdraw(ctx context.Context, pack *schema.Pack) error {
	var copies []engine.Placed
	err := p.Envoy.EachPlaced(Records, func(r engine.Placed) error {
		copies = append(copies, r)
		return nil
	})
	if err != nil {
		return err
	}
	// Two uplinks may have sent the same record. Each of them keeps the same copy: the later one.
	slices.SortStableFunc(copies, func(a, b engine.Placed) int { return cmp.Compare(b.MadeMS, a.MadeMS) })
	var withdrawn []crdt.RecordID
	kept := map[string]bool{}
	for _, r := range copies {
		origin, text := fields.Text("Goc").Get(r.Values), fields.Text("NoiDung").Get(r.Values)
		stands, err := p.stands(ctx, pack, origin, text)
		if err != nil {
			return err
		}
		if stands && !kept[origin] && text != "" {
			kept[origin] = true
		} else {
			withdrawn = append(withdrawn, r.ID)
		}
	}
	return p.retract(ctx, withdrawn)
}

// retract erases and deletes copies.
func (p *Post) retract(ctx context.Context, copies []crdt.RecordID) error {
	var emptied, deleted []engine.Change
	for _, id := range copies {
		emptied = append(emptied, engine.Change{Collection: Records, Record: &id, Values: map[string]any{"NoiDung": nil}})
		deleted = append(deleted, engine.Change{Collection: Records, Record: &id, Delete: true})
	}
	err := p.save(ctx, emptied) // for a centre with an older program, which ignores erasure orders
	if err == nil && p.Erase != nil && len(copies) > 0 {
		err = p.Erase(ctx, copies)
	}
	if err == nil {
		err = p.save(ctx, deleted)
	}
	return err
}

// stands reports whether the text that was sent of a record may remain at the centre.
func (p *Post) stands(ctx context.Context, pack *schema.Pack, origin, text string) (bool, error) {
	collection, name, _ := strings.Cut(origin, "/")
	c, known := pack.Collection(collection)
	id, err := crdt.ParseRecordID(name)
	if !known || err != nil {
		return false, nil
	}
	v, err := p.From.Get(ctx, collection, id)
	switch node.CodeOf(err) {
	case node.NotFound:
		return false, nil
	case node.Damaged: // nothing new is known of it until it is mended
		return true, nil
	}
	if err != nil || v.Edited { // deleted, though somebody had edited it meanwhile
		return false, err
	}
	may := c.ForCentre(v.Values)
	stale := func(f *schema.Field) bool {
		return !slices.Contains(may, f) && strings.Contains("\n"+text, "\n"+f.Label.VI+": ")
	}
	return len(may) > 0 && !slices.ContainsFunc(c.Fields, stale), nil
}
