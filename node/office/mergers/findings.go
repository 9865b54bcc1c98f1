package mergers

import (
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/succession"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
)

// contradictions asks about an office's decisions that one machine would have refused: one about a hamlet that another
// has merged away, and those that give a hamlet the name of another.
func (s *Service) contradictions(context.Context) (all []findings.Finding, err error) {
	st, err := s.state()
	if err != nil {
		return nil, err
	}
	final, named := st.on(succession.Forever), map[string]bool{}
	isSkipped := func(step succession.Step) bool { return step.Obstacle != "" }
	applied := slices.DeleteFunc(slices.Clone(final.Steps()), isSkipped)
	hasName := func(code, name string) bool {
		return !final.IsMerged(code) && strings.EqualFold(final.OwnName(code, st.original(code)), name)
	}
	for _, step := range final.Steps() {
		for _, earlier := range applied {
			if slices.Contains(earlier.Merged, step.Obstacle) && !repeats(step.Change, earlier.Change) {
				all = append(all, s.askToWithdraw(st, node.Textf(
					"Hai thay đổi về thôn trái nhau, nên thay đổi này chưa được áp dụng: %s",
					"Two decisions about hamlets contradict each other, so this one isn't applied: %s",
					step.Describe()), step, earlier))
			}
		}
	}
	for _, step := range applied {
		name := strings.ToLower(step.Name)
		isNamesake := func(code string) bool { return code != step.Into && hasName(code, name) }
		if named[name] || !hasName(step.Into, name) || !slices.ContainsFunc(st.codes, isNamesake) {
			continue
		}
		named[name] = true
		naming := slices.DeleteFunc(slices.Clone(applied), func(other succession.Step) bool {
			return !strings.EqualFold(other.Name, name) || !hasName(other.Into, name)
		})
		all = append(all, s.askToWithdraw(st, node.Textf(
			"Hai thôn cùng có tên %s. Hãy thu hồi một thay đổi, hoặc đổi tên một thôn.",
			"Two hamlets are named %s. Withdraw a decision, or rename one of them.", step.Name), naming...))
	}
	return all, nil
}

// repeats reports whether two machines have entered the same decision.
func repeats(a, b succession.Change) bool {
	return a.From == b.From && a.Into == b.Into && a.Name == b.Name &&
		slices.Equal(slices.Sorted(slices.Values(a.Merged)), slices.Sorted(slices.Values(b.Merged)))
}

func (s *Service) askToWithdraw(st state, question node.Text, steps ...succession.Step) findings.Finding {
	f := findings.Finding{Kind: "hamlet_change", Question: question}
	for _, record := range st.records {
		i := slices.IndexFunc(steps, func(step succession.Step) bool { return step.ID == record.ID.String() })
		if i < 0 {
			continue
		}
		f.Records = append(f.Records, findings.Record{Collection: hamletCollection, ID: record.ID})
		f.Choices = append(f.Choices, findings.Choice{
			ID: steps[i].ID, Text: node.Textf("Thu hồi: %s", "Withdraw: %s", steps[i].Describe()),
			Check: findings.ForAdministrators(s.cfg.Pack()),
			Apply: func(ctx context.Context, caller route.Caller) error {
				_, err := s.Withdraw(ctx, caller.Officer.Name, steps[i].ID)
				return err
			},
		})
	}
	return f
}
