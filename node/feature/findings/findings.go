// Package findings describes what a person has to decide because machines worked apart.
//
// A register or a feature declares a [Rule]. It is evaluated on the merged records, so it doesn't matter how they
// arrived. Nothing is stored about a [Finding]: it exists while the records break the rule, and a [Choice] ends it with
// an ordinary save. Package api lists findings in the inbox and on their records. DESIGN.md has the reasons and limits.
package findings

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/route"
)

// Rule returns the findings of one kind among all records, whoever asks, in an order that is the same on every machine.
// It may be called concurrently and after every save, so it must cost little while nothing that it reads has changed.
type Rule func(context.Context) ([]Finding, error)

// Record names a record that a finding involves.
type Record struct {
	Collection string
	ID         crdt.RecordID
}

// Finding is one question for a person.
type Finding struct {
	// Kind names the rule, such as "duplicate".
	Kind string
	// Records has every record that the texts quote or a choice changes, and at least one. Only an officer who may read
	// them all sees the finding. The inbox lists it under the first.
	Records []Record
	// Fields are those of its records whose differing values a choice settles too.
	Fields []string
	// Question says what has happened, in whole sentences.
	Question node.Text
	// Choices is empty if the finding is settled by editing its record.
	Choices []Choice
	// Uncounted leaves it out of [Undecided], because a count that anybody sees would betray a restricted record.
	Uncounted bool
}

// Choice is one way to settle a finding.
type Choice struct {
	ID   string
	Text node.Text
	// Values has what the first record will hold, where the choices differ, as the API presents it. It may be nil.
	Values map[string]any
	// Check returns the reason why an officer may not make this choice, as a node.Error. It may be nil.
	Check func(context.Context, route.Caller) error
	// Apply saves the choice in her name, after Check has passed.
	Apply func(context.Context, route.Caller) error
}

// ID identifies a finding together with all that it says, so that nobody settles one that has changed unseen.
func (f Finding) ID() string {
	text := fmt.Appendf(nil, "%q %v %q", f.Kind, f.Records, f.Question.VI)
	for _, choice := range f.Choices {
		text = fmt.Appendf(text, " %q %q %v", choice.ID, choice.Text.VI, choice.Values)
	}
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:12])
}

// Refusal returns the reason why an officer may not make a choice, or nil.
func (c Choice) Refusal(ctx context.Context, caller route.Caller) error {
	if c.Check == nil {
		return nil
	}
	return c.Check(ctx, caller)
}

// All evaluates rules. It leaves out one whose index is being built, or that has met a damaged record, so that the
// other questions can still be settled. The store notes damage and reports it by itself.
func All(ctx context.Context, rules []Rule) (all []Finding, err error) {
	for _, rule := range rules {
		found, err := rule(ctx)
		if code := node.CodeOf(err); err != nil && code != node.Unavailable && code != node.Damaged {
			return nil, err
		}
		all = append(all, found...)
	}
	return all, nil
}

// Settle applies a choice of the finding with an ID, which must be among the open ones.
func Settle(ctx context.Context, caller route.Caller, open []Finding, id, choiceID string) error {
	i := slices.IndexFunc(open, func(f Finding) bool { return f.ID() == id })
	if i < 0 {
		return node.Errorf(node.Conflict, "Việc này vừa thay đổi hoặc đã có người quyết định. Hãy xem lại.",
			"this has just changed, or somebody has decided it; look at it again")
	}
	for _, choice := range open[i].Choices {
		if choice.ID != choiceID {
			continue
		}
		if err := choice.Refusal(ctx, caller); err != nil {
			return err
		}
		return choice.Apply(ctx, caller)
	}
	return node.Errorf(node.Invalid, "Việc này không có lựa chọn đó.", "this finding has no such choice")
}
