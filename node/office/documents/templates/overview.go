package templates

import (
	"context"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/docx"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
)

// This file answers the page of templates. Nothing here reads a citizen's record.

// WordFindings says what is wrong with a template, or worth knowing.
type WordFindings struct {
	Unknown []string    `json:"unknown" nullable:"false" doc:"Placeholders that the register doesn't have."`
	Broken  []string    `json:"broken" nullable:"false" doc:"Braces that form no placeholder."`
	Notes   []node.Text `json:"notes" nullable:"false"`
}

func findingsOf(file *docx.Template, c *catalogue) WordFindings {
	findings := WordFindings{c.unknown(file.Placeholders), append([]string{}, file.Broken...), []node.Text{}}
	findings.Notes = append(findings.Notes, file.Notes...)
	return findings
}

// WordUploaded is an uploaded template as the page of templates lists it.
type WordUploaded struct {
	Template WordTemplate  `json:"template"`
	Findings *WordFindings `json:"findings,omitempty" doc:"Absent if it can't be used."`
	Problem  *node.Text    `json:"problem,omitempty" doc:"Why it can't be used."`
	Holders  []WordHolder  `json:"holders,omitempty" nullable:"false" doc:"At a province: who has it."`
}

// Uploaded returns the office's and the province's templates for all registers.
func (s *Service) Uploaded(ctx context.Context) ([]WordUploaded, error) {
	all, err := s.uploaded()
	var holders map[string][]WordHolder
	if err == nil && s.Province != nil && len(all) > 0 {
		var joined []places.Commune
		if joined, err = s.Province.Joined(); err == nil {
			holders, err = s.holders(joined, all...)
		}
	}
	if err != nil {
		return nil, err
	}
	listed := make([]WordUploaded, len(all))
	for i, t := range all {
		listed[i] = WordUploaded{Template: t, Holders: holders[t.ID]}
		if listed[i].Findings, err = s.inspect(ctx, t); err != nil {
			listed[i].Problem = new(node.Reason(err))
		}
	}
	return listed, nil
}

func (s *Service) inspect(ctx context.Context, t WordTemplate) (*WordFindings, error) {
	register, err := s.register(t.Register)
	if err != nil {
		return nil, err
	}
	content, err := s.content(ctx, t, false)
	if err != nil {
		return nil, err
	}
	file, err := docx.OpenStored(content)
	if err != nil {
		return nil, err
	}
	findings := findingsOf(file, newCatalogue(s.Pack(), register))
	return &findings, nil
}

// WordTrial names a template, or brings a file that isn't saved yet.
type WordTrial struct {
	Template string `json:"template,omitempty" maxLength:"64"`
	Content  []byte `json:"content,omitempty"`
	Replaces string `json:"replaces,omitempty" maxLength:"48" doc:"Of a file that isn't saved."`
}

// WordTried is a template that was filled with the names of its placeholders.
type WordTried struct {
	Content  []byte       `json:"content"`
	Findings WordFindings `json:"findings"`
}

// Try checks a template, and fills it without any record.
func (s *Service) Try(ctx context.Context, caller route.Caller, registerID string, trial WordTrial) (WordTried, error) {
	register, err := s.register(registerID)
	if err != nil {
		return WordTried{}, err
	}
	j, err := s.newJob(ctx, caller)
	if err != nil {
		return WordTried{}, err
	}
	c := chosen{WordTemplate: WordTemplate{Register: register.ID, Replaces: trial.Replaces}}
	if trial.Template != "" {
		c, err = s.choose(j, target{register: register}, trial.Template)
	} else if c.file, err = open(trial.Content); err == nil {
		err = s.use(j, c)
	}
	if err != nil {
		return WordTried{}, err
	}
	j.query, j.rows = &engine.Query{}, []*engine.View{{}, {}}
	content, err := c.file.Fill(sample{j.newPage(&engine.View{}, nil, nil)})
	return WordTried{content, findingsOf(c.file, j.catalogue)}, err
}

// Download returns a template as it is, with its placeholders.
func (s *Service) Download(ctx context.Context, registerID, id string) (WordFile, error) {
	register, err := s.register(registerID)
	if err != nil {
		return WordFile{}, err
	}
	t, err := s.pick(target{register: register}, id)
	if err != nil {
		return WordFile{}, err
	}
	content, err := s.content(ctx, t, false)
	if err == nil {
		_, err = docx.OpenStored(content) // Another machine has stored it, perhaps without any check.
	}
	if err != nil {
		return WordFile{}, err
	}
	name := fileName("mẫu", t.Name.VI, register.Label.VI)
	return WordFile{Name: name, Content: content, Template: t.ID, Unknown: []string{}}, nil
}

// WordPlaceholder is one of a register's placeholders.
type WordPlaceholder struct {
	Name    string    `json:"name" doc:"What is typed between the double braces."`
	Label   node.Text `json:"label"`
	Group   node.Text `json:"group"`
	Repeats bool      `json:"repeats" doc:"Its table row or paragraph is repeated for each item of a list."`
}

// Placeholders returns all that a register's templates may use.
func (s *Service) Placeholders(registerID string) (all []WordPlaceholder, err error) {
	register, err := s.register(registerID)
	if err != nil {
		return nil, err
	}
	c := newCatalogue(s.Pack(), register)
	for _, g := range c.groups {
		for _, e := range g.entries {
			if name := g.qualified(e.name); c.byKey[key(name)] == e {
				all = append(all, WordPlaceholder{name, e.label, g.label, g.items != nil})
			}
		}
	}
	return all, nil
}
