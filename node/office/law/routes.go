package law

import (
	"context"

	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/law/statute"
	"github.com/vungxa/vungxa/node/records/schema"
)

type textInput struct {
	ID string `path:"id" maxLength:"64"`
}

// LawFile is a file to read. The page reads a PDF's text itself.
type LawFile struct {
	Content []byte   `json:"content,omitempty" doc:"A Word file."`
	Pages   []string `json:"pages,omitempty" maxItems:"5000" doc:"Or the lines of each page of a PDF."`
}

// LawDraft is what the program proposes for a file.
type LawDraft struct {
	LawFacts
	Unsaved  []statute.Effect  `json:"unsaved,omitempty" doc:"The file's effects that its saved namesake lacks."`
	Gaps     []string          `json:"gaps,omitempty" doc:"The numbers of the articles that are missing."`
	Articles []statute.Article `json:"articles" nullable:"false"`
}

// LawSaved names a text that was saved or withdrawn.
type LawSaved struct {
	ID string `json:"id"`
}

// Routes returns the library's routes. A question is a request's body, so that no proxy logs it.
func (s *Service) Routes() []route.Route {
	read := route.Post("/law/drafts", schema.Manage, "read-law",
		"Propose a text of law's number, title, force, effects and articles from its file. Nothing is saved.")
	save := route.Post("/law/texts", schema.Manage, "save-law",
		"Add a text to the library, or correct one. A province's goes to all its communes.")
	proposals := route.Get("/law/proposals", schema.Manage, "law-proposals",
		"The effects by article that are proposed for texts which were added without any, until each is saved with some.")
	proposals.Slow = true
	read.MaxFileBytes, save.MaxBodyBytes, save.Slow = statute.MaxFileBytes, 2*maxTextBytes, true
	return route.Group(route.TagRules, route.Office|route.Province,
		route.New(route.Get("/law/texts", route.Anyone, "law-library", "The texts of law on this machine."),
			func(context.Context, route.Caller, *struct{}) (LawLibrary, error) { return s.Library() }),
		route.New(route.Get("/law/texts/{id}", route.Anyone, "law-text", "A text of law with all its articles."),
			func(_ context.Context, _ route.Caller, in *textInput) (LawWhole, error) { return s.Whole(in.ID) }),
		route.New(route.Post("/law/search", route.Anyone, "search-law", "The articles that are nearest to a question."),
			func(ctx context.Context, _ route.Caller, in *struct{ Body LawQuestion }) (LawAnswer, error) {
				return s.Search(ctx, in.Body)
			}),
		route.New(proposals, func(ctx context.Context, _ route.Caller, _ *struct{}) (LawProposals, error) {
			return s.Proposals(ctx)
		}),
		route.New(read, s.readFile),
		route.New(save, func(ctx context.Context, caller route.Caller, in *struct{ Body LawSave }) (LawSaved, error) {
			id, err := s.Save(ctx, caller.Officer.Name, in.Body)
			return LawSaved{id}, err
		}),
		route.New(route.Delete("/law/texts/{id}", schema.Manage, "withdraw-law", "Take a text out of the library."),
			func(ctx context.Context, caller route.Caller, in *textInput) (LawSaved, error) {
				return LawSaved{in.ID}, s.Withdraw(ctx, caller.Officer.Name, in.ID)
			}),
	)
}

func (s *Service) readFile(_ context.Context, _ route.Caller, in *struct{ Body LawFile }) (LawDraft, error) {
	var d statute.Draft
	var err error
	if in.Body.Pages != nil {
		d, err = statute.FromPDF(in.Body.Pages)
	} else {
		d, err = statute.FromWord(in.Body.Content)
	}
	if err != nil {
		return LawDraft{}, err
	}
	replaces, amends := statute.Summarise(d.Effects)
	facts, err := s.confirmed(LawFacts{
		d.Number, d.Title, d.InForce, replaces, amends, d.Effects, d.LastDay, d.LastDaySentence, "", d.Consolidates,
	})
	return LawDraft{facts, unsaved(d.Effects, facts.Effects), d.Gaps, d.Articles}, err
}
