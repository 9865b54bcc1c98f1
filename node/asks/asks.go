// Package asks carries questions between a province and its offices.
//
// A [Province] sends a question, a message, or a request for a backup or a log. In an [Office]
// people reply to the first two and machines to the others. An officer's request for help goes
// the other way. All of these are records in the commune's scope, so they wait for as long as
// it takes and travel by any line, colleague or stick.
package asks

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/journal"
	"github.com/vungxa/vungxa/node/schema"
)

// Collection holds what the province asks.
const Collection = "province_asks"

const (
	repliesCollection = "ask_replies"
	helpCollection    = "help_requests"
	keeper            = "asks"
)

// What a province can send.
const (
	Question = "question"
	Message  = "message"
	Backup   = "backup"
	Log      = "log"
)

// Outcomes of a reply. The last three leave the request open.
const (
	Said      = "said"
	Read      = "read"
	Logged    = "logged"
	BackedUp  = "backed-up"
	SameDisk  = "same-disk"
	NoPlace   = "no-place"
	Unplugged = "unplugged"
	Failed    = "failed"
)

// Ask is one thing that the province has sent to some offices.
type Ask struct {
	ID        string         `json:"id"`
	Kind      string         `json:"kind" enum:"question,message,backup,log"`
	Text      string         `json:"text"`
	By        string         `json:"by"`
	AtMS      int64          `json:"at_ms"`
	Due       string         `json:"due" doc:"The last day for a reply."`
	Withdrawn bool           `json:"withdrawn"`
	Open      bool           `json:"open" doc:"An office still owes its reply."`
	Overdue   bool           `json:"overdue" doc:"It is open after its last day."`
	Counts    map[string]int `json:"counts" doc:"Offices by their state."`
	Offices   []AskedOffice  `json:"offices,omitempty" nullable:"false"`
}

// AskedOffice says how far an ask has come in one office.
type AskedOffice struct {
	Commune string     `json:"commune"`
	State   string     `json:"state" enum:"queued,arrived,failed,answered" doc:"arrived: one of its machines has signed for it; failed: a machine tried, and needs a person."`
	Replies []AskReply `json:"replies,omitempty" nullable:"false"`

	record engine.Placed
}

// AskReply is what an officer or a machine replied.
type AskReply struct {
	Outcome string        `json:"outcome" enum:"said,read,logged,backed-up,same-disk,no-place,unplugged,failed"`
	Text    string        `json:"text"`
	By      string        `json:"by"`
	AtMS    int64         `json:"at_ms"`
	Machine *MachineState `json:"machine,omitempty"`

	device, backupBefore string
}

func (r AskReply) settles() bool {
	return r.Outcome != NoPlace && r.Outcome != Unplugged && r.Outcome != Failed
}

// MachineState is what a helper at the province needs to know. It has no personal data.
type MachineState struct {
	Name      string            `json:"name"`
	Version   string            `json:"version"`
	System    string            `json:"system"`
	ClockMS   int64             `json:"clock_ms"`
	Unsent    uint64            `json:"unsent"`
	Full      uint64            `json:"full" doc:"Of the disk, in percent."`
	FreeMiB   uint64            `json:"free_mib"`
	BackupMS  int64             `json:"backup_ms" doc:"0: never."`
	Conflicts uint64            `json:"conflicts"`
	Damaged   int               `json:"damaged"`
	Partial   bool              `json:"partial" doc:"Some of this couldn't be read and stands as 0."`
	Log       []journal.LogLine `json:"log,omitempty" nullable:"false"`
}

// Records are a province's or an office's.
type Records interface {
	EachPlaced(collection string, f func(engine.Placed) error) error
}

// Reader is what both sides share.
type Reader struct {
	Records Records
	Pack    *schema.Pack
	Now     func() time.Time
}

func (r Reader) today() string { return r.Now().In(r.Pack.Zone()).Format(time.DateOnly) }

// Asks lists what one commune was asked, or all if none is named: open ones first, then the newest.
func (r Reader) Asks(commune string) ([]*Ask, error) {
	replies, err := r.replies()
	if err != nil {
		return nil, err
	}
	var all []*Ask
	byID, today := map[string]*Ask{}, r.today()
	err = r.Records.EachPlaced(Collection, func(p engine.Placed) error {
		id, kind := text(p, "Dot"), text(p, "Loai")
		known := slices.Contains([]string{Question, Message, Backup, Log}, kind) // others wait for a newer program
		if !known || commune != "" && communeOf(p) != commune {
			return nil
		}
		if byID[id] == nil {
			byID[id] = &Ask{ID: id, Kind: kind, Text: text(p, "NoiDung"), By: text(p, "NguoiHoi"), AtMS: p.MadeMS, Due: text(p, "Han"), Withdrawn: true, Counts: map[string]int{}}
			all = append(all, byID[id])
		}
		byID[id].add(p, replies[[2]string{id, communeOf(p)}], today)
		return nil
	})
	slices.SortFunc(all, func(a, b *Ask) int {
		return cmp.Or(trueFirst(a.Open, b.Open), cmp.Compare(b.AtMS, a.AtMS), cmp.Compare(a.ID, b.ID))
	})
	return all, err
}

// Ask finds one by its id.
func (r Reader) Ask(id string) (*Ask, error) {
	all, err := r.Asks("")
	if i := slices.IndexFunc(all, func(a *Ask) bool { return a.ID == id }); i >= 0 {
		return all[i], err
	}
	return nil, cmp.Or(err, errNotFound)
}

func (a *Ask) add(p engine.Placed, replies []AskReply, today string) {
	slices.SortFunc(replies, func(a, b AskReply) int { return cmp.Compare(a.AtMS, b.AtMS) })
	o := AskedOffice{Commune: communeOf(p), State: "queued", Replies: replies, record: p}
	answered, withdrawn := slices.ContainsFunc(replies, AskReply.settles), p.Values["DaRut"] == true
	switch {
	case answered:
		o.State = "answered"
	case len(replies) > 0:
		o.State = "failed"
	case p.Arrived:
		o.State = "arrived"
	}
	a.Offices = append(a.Offices, o)
	a.Counts[o.State]++
	a.Withdrawn = a.Withdrawn && withdrawn
	a.Open = a.Open || !answered && !withdrawn
	a.Overdue = a.Open && a.Due < today
}

// replies are keyed by ask and commune.
func (r Reader) replies() (map[[2]string][]AskReply, error) {
	all := map[[2]string][]AskReply{}
	return all, r.Records.EachPlaced(repliesCollection, func(p engine.Placed) error {
		key := [2]string{text(p, "Dot"), communeOf(p)}
		all[key] = append(all[key], AskReply{
			Outcome: text(p, "KetQua"), Text: text(p, "NoiDung"), By: text(p, "NguoiTraLoi"), AtMS: p.MadeMS, Machine: machineOf(p),
			device: text(p, "May"), backupBefore: text(p, "SaoLuuTruoc"),
		})
		return nil
	})
}

// save checks a change's values by the pack, and wraps it in a save.
func (r Reader) save(by string, scope crdt.Scope, change engine.Change) (engine.Save, error) {
	c, _ := r.Pack.Collection(change.Collection)
	for name, v := range change.Values {
		if typed, ok := v.(string); ok {
			f, _ := c.Field(name)
			var fault *node.FieldError
			if change.Values[name], fault = f.Parse(typed); fault != nil {
				return engine.Save{}, node.Errorf(node.Invalid, "%[1]s: %[2]s", "%[3]s: %[4]s", f.Label.VI, fault.Message.VI, f.Label.EN, fault.Message.EN)
			}
		}
	}
	return engine.Save{Officer: by, Keeper: keeper, Class: crdt.ClassRecords, Scope: scope, Changes: []engine.Change{change}}, nil
}

var (
	errNotFound error = node.Errorf(node.NotFound, "Không có câu hỏi này trên máy này.", "there is no such request on this machine")
	errNoText   error = node.Errorf(node.Invalid, "Hãy viết nội dung trước khi gửi.", "write something before you send it")
)

func machineOf(p engine.Placed) (m *MachineState) {
	if json.Unmarshal([]byte(text(p, "TinhTrang")), &m) != nil {
		return nil
	}
	return m
}

func trueFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	}
	return 1
}

func blank(s string) bool                      { return strings.TrimSpace(s) == "" }
func communeOf(p engine.Placed) string         { return strings.TrimPrefix(string(p.Scope), "c/") }
func text(p engine.Placed, name string) string { s, _ := p.Values[name].(string); return s }
