package reading

import (
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/attach"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/base/fields"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/schema"
)

// Pending returns the value that has a new document's files read in the background.
func Pending(files []string) fields.Value {
	return documents.Pending.Set(len(hashesOf(files, pdf)) > 0)
}

// UnreadDocuments are incoming documents whose files wait to be read.
type UnreadDocuments struct {
	IDs []string `json:"ids" nullable:"false"`
}

// pending gives only IDs. It doesn't search as the caller, since every open page asks and would fill the access log.
func (s *Service) pending(ctx context.Context, _ route.Caller, _ *struct{}) (UnreadDocuments, error) {
	page, err := s.Engine.Search(ctx, engine.Query{
		Collection: documents.Name(), Limit: engine.MaxPage,
		Filters: []engine.Filter{{Field: documents.Pending.Name(), Op: engine.Equal, Value: true}},
	})
	found := UnreadDocuments{IDs: []string{}}
	for _, document := range page.Items {
		if unread, err := s.unreadOf(document.Values); err != nil {
			return found, err
		} else if unread.Stale || len(unread.Files) > 0 {
			found.IDs = append(found.IDs, document.ID.String())
		}
	}
	return found, err
}

type documentInput struct {
	ID string `path:"id" maxLength:"64"`
}

// UnreadFiles is what keeps a document's words from matching its files.
type UnreadFiles struct {
	Files []string `json:"files" nullable:"false" doc:"The hashes of the PDFs on this machine that are yet to be read."`
	Stale bool     `json:"stale" doc:"It has words of a file that was taken off. Saving any text removes them."`
}

func (s *Service) unread(ctx context.Context, caller route.Caller, in *documentInput) (UnreadFiles, error) {
	document, err := get(ctx, caller, in.ID)
	if err != nil {
		return UnreadFiles{}, err
	}
	return s.unreadOf(document.Values)
}

func (s *Service) unreadOf(values map[string]any) (UnreadFiles, error) {
	kept, stale := textOf(values)
	unread := UnreadFiles{Files: []string{}, Stale: stale}
	for _, name := range kept.unread(values) {
		hash, _ := attach.ParseHash(name) // hashesOf has written it.
		if here, err := s.HasFile(hash); err != nil {
			return unread, err
		} else if here {
			unread.Files = append(unread.Files, name)
		}
	}
	return unread, nil
}

// text is what a document keeps from its files.
type text struct {
	words, main string
	read        []string
}

// textOf returns a document's text. That is empty if one of its files was taken off, since their words are mixed.
func textOf(values map[string]any) (t text, stale bool) {
	t = text{documents.Words.Get(values), documents.Main.Get(values), slices.Clone(documents.Read.Get(values))}
	attached := hashesOf(filesField.Get(values), "")
	isGone := func(hash string) bool { return hash != "" && !slices.Contains(attached, hash) }
	if isGone(t.main) || slices.ContainsFunc(t.read, isGone) {
		return text{}, true
	}
	return t, false
}

func (t text) unread(values map[string]any) []string {
	isRead := func(hash string) bool { return slices.Contains(t.read, hash) }
	return slices.DeleteFunc(hashesOf(filesField.Get(values), pdf), isRead)
}

type textInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body struct {
		File string  `json:"file" maxLength:"64" doc:"SHA-256 of one of its files. Empty only removes stale words."`
		Text *string `json:"text,omitempty" doc:"All of the file's text. If it is absent, the file is read later."`
	}
}

func (s *Service) keep(ctx context.Context, caller route.Caller, in *textInput) (UnreadFiles, error) {
	s.keeping.Lock()
	defer s.keeping.Unlock()
	document, err := get(ctx, caller, in.ID)
	if err != nil {
		return UnreadFiles{}, err
	}
	file := in.Body.File
	if file != "" && !slices.Contains(hashesOf(filesField.Get(document.Values), ""), file) {
		return UnreadFiles{}, node.Errorf(node.NotFound, "Văn bản này không có tệp đó.", "the document has no such file")
	}
	t, changed := textOf(document.Values)
	if t.main == "" && file != "" {
		t.main, changed = file, true
	}
	if file != "" && in.Body.Text != nil && !slices.Contains(t.read, file) {
		t.words, t.read, changed = distinctWords(t.words+" "+*in.Body.Text), append(t.read, file), true
	}
	pending := len(t.unread(document.Values)) > 0
	if !changed && pending == documents.Pending.Get(document.Values) {
		return s.unreadOf(document.Values)
	}
	change := documents.Update(document.ID, documents.Words.Set(t.words), documents.Main.Set(t.main),
		documents.Read.Set(t.read), documents.Pending.Set(pending))
	save := engine.Save{Officer: caller.Officer.Name, Class: crdt.ClassBulk, Changes: []engine.Change{change}}
	if _, err = caller.Records.Save(ctx, save); err != nil {
		return UnreadFiles{}, err
	}
	return s.unread(ctx, caller, &documentInput{in.ID})
}

// distinctWords returns each word of a text once, in the form in which it is searched, as far as one field holds them.
// Numbers come last, so that a long table can't crowd out the words after it.
func distinctWords(text string) string {
	var words, numbers []string
	seen := map[string]bool{}
	for _, word := range schema.Words(text) {
		switch {
		case seen[word]:
		case word[0] <= '9':
			numbers = append(numbers, word)
		default:
			words = append(words, word)
		}
		seen[word] = true
	}
	words = append(words, numbers...)
	joined := strings.Join(words[:min(len(words), schema.MaxFileTokens)], " ")
	if len(joined) > schema.MaxText {
		joined = joined[:strings.LastIndexByte(joined[:schema.MaxText+1], ' ')]
	}
	return joined
}

func get(ctx context.Context, caller route.Caller, id string) (*engine.View, error) {
	record, err := crdt.ParseRecordID(id)
	if err != nil {
		return nil, node.Errorf(node.NotFound, "Không có văn bản này.", "there is no such document")
	}
	return caller.Records.Get(ctx, documents.Name(), record)
}

const pdf = ".pdf"

// hashesOf returns the hashes of the files whose names have a suffix.
func hashesOf(items []string, suffix string) (hashes []string) {
	for _, item := range items {
		if file, err := schema.ParseFile(item); err == nil && strings.HasSuffix(strings.ToLower(file.Name), suffix) {
			hashes = append(hashes, attach.Hash(file.Hash).String())
		}
	}
	return hashes
}
