package officestatus

import (
	"cmp"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/base/trouble"
)

// The topics of the items whose troubles declare none that the page knows.
const (
	TopicMachine = "machine"
	TopicOffice  = "office" // how it is set up and used
)

// AttentionItem is one line of a commune's list of what needs attention. It names no officer and no citizen.
type AttentionItem struct {
	ID      string    `json:"id" doc:"It stays while the item does, and is unique within the commune."`
	Kind    string    `json:"kind" doc:"A trouble's code. Later versions add more."`
	Gravity string    `json:"gravity" enum:"failed,warning,advisory"`
	Rank    int       `json:"rank" doc:"The lower, the more urgent."`
	Topic   string    `json:"topic" enum:"machine,office,urgent,report,directive,queue,deleted,calendar,counts,access"`
	Step    string    `json:"step" enum:"call,remind,seen" doc:"seen: it is a fact that may have a good reason."`
	Text    node.Text `json:"text"`
	Advice  node.Text `json:"advice"`

	Value      int    `json:"value,omitempty" doc:"The number in its text, or how far a count is from the usual."`
	Records    string `json:"records,omitempty" doc:"The address of the page that lists what was counted."`
	Machine    string `json:"machine,omitempty" doc:"The name of the machine that it is about."`
	Subject    string `json:"subject,omitempty" doc:"The ID of the report, or of the commune's copy of the directive."`
	DueMS      int64  `json:"due_ms,omitempty" doc:"The deadline that was missed; of several, the first."`
	SinceMS    int64  `json:"since_ms,omitempty" doc:"When it began or happened; for urgent work, the last missed deadline."`
	RemindedMS int64  `json:"reminded_ms,omitempty" doc:"The last reminder."`

	Need *OfficeNeed `json:"need,omitempty" doc:"Its particulars, if it is one of the office's needs."`
}

// NewItem words an item from its trouble's declaration. of tells it from the commune's others of that kind, and name
// and n go into its text.
func NewItem(code trouble.Code, at level.Level, of, name string, n int) AttentionItem {
	t := trouble.Of(code)
	topic := string(t.Topic)
	switch {
	case t.IsNeed() || t.Topic == trouble.OfProgram:
		topic = TopicMachine
	case t.Topic == "":
		topic = TopicOffice
	}
	return AttentionItem{
		ID: string(code) + "/" + of, Kind: string(code), Gravity: string(t.Gravity), Rank: trouble.Rank(code),
		Topic: topic, Step: string(cmp.Or(t.Step, trouble.Call)), Text: t.Title(at, name, n), Advice: t.Advice, Value: n,
	}
}

// SortAttention puts the most urgent item first, and among those of one kind the longest overdue.
func SortAttention(items []AttentionItem) {
	slices.SortFunc(items, func(a, b AttentionItem) int {
		return cmp.Or(cmp.Compare(a.Rank, b.Rank), cmp.Compare(a.DueMS, b.DueMS), cmp.Compare(a.ID, b.ID))
	})
}
