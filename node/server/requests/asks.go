// Package requests carries requests and replies between a province and its offices.
//
// A [Province] sends an [Ask], which is a question, a message, or a request for a backup, a log or a check. In an
// [Office], people reply to the first two kinds and machines to the others. An officer's request for help goes in the
// other direction. All of these are records in the commune's scope, so they wait as long as necessary and travel like
// any other record: directly, through another machine of the office, or by USB drive.
package requests

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/logging"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// The kinds of requests that a province can send.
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

// Ask is a request or message that the province has sent to some offices.
type Ask struct {
	ID        string         `json:"id"`
	Kind      string         `json:"kind" enum:"question,message,backup,log,doctor,verify,files"`
	Text      string         `json:"text"`
	By        string         `json:"by"`
	AtMS      int64          `json:"at_ms"`
	Due       string         `json:"due" doc:"The last day for a reply."`
	Withdrawn bool           `json:"withdrawn"`
	Open      bool           `json:"open" doc:"An office still owes its reply."`
	Overdue   bool           `json:"overdue" doc:"It is open after its last day."`
	Counts    map[string]int `json:"counts" doc:"Offices by their state."`
	Troubled  int            `json:"troubled,omitempty" doc:"How many offices' checks have found a problem."`
	Offices   []AskedOffice  `json:"offices,omitempty" nullable:"false"`
}

// AskedOffice is the status of a province's request in one office.
type AskedOffice struct {
	Commune  string     `json:"commune"`
	State    string     `json:"state" enum:"queued,arrived,failed,answered" doc:"arrived: one of its machines has signed for it; failed: a machine tried, and needs a person."`
	Troubled bool       `json:"troubled,omitempty" doc:"A check on one of its machines has found a problem."`
	Replies  []AskReply `json:"replies,omitempty" nullable:"false"`
}

// AskReply is an officer's or a machine's reply to a province's request.
type AskReply struct {
	Outcome string        `json:"outcome" enum:"said,read,logged,backed-up,same-disk,no-place,unplugged,failed,checked"`
	Text    string        `json:"text"`
	By      string        `json:"by"`
	AtMS    int64         `json:"at_ms"`
	Machine *MachineState `json:"machine,omitempty"`
	Report  *CheckReport  `json:"report,omitempty" doc:"What a check has found."`

	device, backupBefore string
}

func (r AskReply) settles() bool {
	return r.Outcome != NoPlace && r.Outcome != Unplugged && r.Outcome != Failed
}

func (r AskReply) hasProblem() bool {
	return r.Report != nil && (r.Report.Omitted > 0 ||
		slices.ContainsFunc(r.Report.Findings, func(f CheckFinding) bool { return f.Result != "ok" }))
}

// MachineState describes a machine for the province's support staff. It has no personal data.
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
	Log       []logging.LogLine `json:"log,omitempty" nullable:"false"`
}

// Records is the access to a province's or an office's records that this package needs.
type Records interface {
	EachPlaced(collection string, f func(engine.Placed) error) error
}

// Reader reads requests and replies, for both Province and Office.
type Reader struct {
	Records Records
	Pack    *schema.Pack
	Now     func() time.Time
}

func (r Reader) today() string { return r.Now().In(r.Pack.Zone()).Format(time.DateOnly) }

// Asks lists the requests to one commune, or to all if commune is empty: open ones first, then the newest.
func (r Reader) Asks(commune string) ([]*Ask, error) {
	replied, err := r.replies()
	if err != nil {
		return nil, err
	}
	records, err := requests.Where(r.Records, func(p engine.Placed) bool {
		// A kind that this program doesn't know waits for a newer one.
		kind := requests.Kind.Get(p.Values)
		known := kind == Question || kind == Message || byMachine(kind)
		return known && (commune == "" || downlink.CommuneOf(p.Scope) == commune)
	})
	var all []*Ask
	for _, copies := range downlink.Group(records, requests.Batch.Get) {
		all = append(all, askOf(copies, replied, r.today()))
	}
	slices.SortFunc(all, func(a, b *Ask) int {
		return cmp.Or(trueFirst(a.Open, b.Open), cmp.Compare(b.AtMS, a.AtMS), cmp.Compare(a.ID, b.ID))
	})
	return all, err
}

// Ask returns the request with an ID.
func (r Reader) Ask(id string) (*Ask, error) {
	all, err := r.Asks("")
	if i := slices.IndexFunc(all, func(a *Ask) bool { return a.ID == id }); i >= 0 {
		return all[i], err
	}
	return nil, cmp.Or(err, errNotFound)
}

// askOf assembles a request from its per-commune copies and their replies.
func askOf(copies []engine.Placed, replied map[replyKey][]AskReply, today string) *Ask {
	v := copies[0].Values
	a := &Ask{
		ID: requests.Batch.Get(v), Kind: requests.Kind.Get(v), Text: requests.Text.Get(v), By: requests.By.Get(v),
		AtMS: copies[0].MadeMS, Due: requests.Due.Get(v), Withdrawn: downlink.Withdrawn(copies, requests.Withdrawn),
		Counts: map[string]int{},
	}
	for _, p := range copies {
		office := AskedOffice{Commune: downlink.CommuneOf(p.Scope), Replies: replied[replyKey{a.ID, p.Scope}]}
		answered := slices.ContainsFunc(office.Replies, AskReply.settles)
		office.State = string(downlink.StatusOf(p, answered))
		if !answered && len(office.Replies) > 0 {
			office.State = Failed
		}
		if office.Troubled = slices.ContainsFunc(office.Replies, AskReply.hasProblem); office.Troubled {
			a.Troubled++
		}
		a.Offices = append(a.Offices, office)
		a.Counts[office.State]++
		a.Open = a.Open || !answered && !requests.Withdrawn.Get(p.Values)
	}
	a.Overdue = a.Open && a.Due < today
	return a
}

// replyKey identifies one commune's replies to one request.
type replyKey struct {
	ask   string
	scope crdt.Scope
}

// replies returns all replies, the oldest first.
func (r Reader) replies() (map[replyKey][]AskReply, error) {
	records, err := replies.List(r.Records)
	slices.SortFunc(records, func(a, b engine.Placed) int { return cmp.Compare(a.Stamp, b.Stamp) })
	all := map[replyKey][]AskReply{}
	for _, p := range records {
		v := p.Values
		key := replyKey{replies.Batch.Get(v), p.Scope}
		reply := AskReply{
			Outcome: replies.Outcome.Get(v), Text: replies.Text.Get(v), By: replies.By.Get(v), AtMS: p.MadeMS,
			device: replies.Device.Get(v), backupBefore: replies.BackupBefore.Get(v),
		}
		if reply.Outcome == Checked {
			reply.Report = decodeReport(replies.Machine.Get(v))
		} else {
			reply.Machine = decodeMachine(replies.Machine.Get(v))
		}
		all[key] = append(all[key], reply)
	}
	return all, err
}

var (
	errNotFound error = node.Errorf(node.NotFound, "Không có câu hỏi này trên máy này.", "there is no such request on this machine")
	errNoText   error = node.Errorf(node.Invalid, "Hãy viết nội dung trước khi gửi.", "write something before you send it")
)

// decodeMachine returns nil for a state that is missing or can't be read.
func decodeMachine(encoded string) (m *MachineState) {
	if json.Unmarshal([]byte(encoded), &m) != nil {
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

func blank(s string) bool { return strings.TrimSpace(s) == "" }
