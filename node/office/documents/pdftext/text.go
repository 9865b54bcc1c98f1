package pdftext

import (
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/filetext"
	"github.com/vungxa/vungxa/node/storage/attach"
)

// Pending returns the value that has an earlier release read a new document's files in the background.
func Pending(files []string) fields.Value {
	return documents.Pending.Set(len(hashesOf(files, pdf)) > 0)
}

// PDFs returns the hashes of an incoming document's files that are read for searching.
func PDFs(values map[string]any) []string { return hashesOf(filesField.Get(values), pdf) }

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
	return s.unreadOf(document.ID, document.Values)
}

func (s *Service) unreadOf(id crdt.RecordID, values map[string]any) (UnreadFiles, error) {
	names, stale, err := s.lacking(id, values)
	unread := UnreadFiles{Files: []string{}, Stale: stale}
	if err != nil {
		return unread, err
	}
	for _, name := range names {
		hash, _ := attach.ParseHash(name) // hashesOf has written it.
		if here, err := s.HasFile(hash); err != nil {
			return unread, err
		} else if here {
			unread.Files = append(unread.Files, name)
		}
	}
	return unread, nil
}

// lacking returns a document's PDFs whose words it lacks, and the files that were read elsewhere but not here. Those
// may be of any type, since the page gives an empty text for a dropped file that is no PDF.
func (s *Service) lacking(id crdt.RecordID, values map[string]any) (files []string, stale bool, err error) {
	t, stale := textOf(values)
	held, err := filetext.Held(s.Store, id)
	files = t.unread(values)
	for _, file := range t.read {
		if !slices.Contains(held, file) {
			files = append(files, file)
		}
	}
	return files, stale, err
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
	return slices.DeleteFunc(PDFs(values), isRead)
}

type textInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body struct {
		File string  `json:"file" maxLength:"64" doc:"SHA-256 of one of its files. Empty only removes stale words."`
		Text *string `json:"text,omitempty" doc:"All of the file's text, in order. If absent, it is read later."`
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
	if file != "" && in.Body.Text != nil {
		grown, err := s.addText(document.ID, &t, file, *in.Body.Text)
		if err != nil {
			return UnreadFiles{}, err
		}
		changed = changed || grown
	}
	pending := len(t.unread(document.Values)) > 0
	if !changed && pending == documents.Pending.Get(document.Values) {
		return s.unreadOf(document.ID, document.Values)
	}
	change := documents.Update(document.ID, documents.Words.Set(t.words), documents.Main.Set(t.main),
		documents.Read.Set(t.read), documents.Pending.Set(pending))
	save := engine.Save{Officer: caller.Officer.Name, Class: crdt.ClassBulk, Changes: []engine.Change{change}}
	if _, err = caller.Records.Save(ctx, save); err != nil {
		return UnreadFiles{}, err
	}
	return s.unread(ctx, caller, &documentInput{in.ID})
}

// addText keeps a file's text on this machine, and reports whether it adds anything to what the document has. When a
// file is read again, either reading may be garbled and fill the field, since only some machines have OCR. So the lines
// that are surely Vietnamese come first, then the earlier words, and the rest as far as there is room.
func (s *Service) addText(id crdt.RecordID, t *text, file, content string) (grown bool, err error) {
	err = filetext.Put(s.Store, id, file, content)
	if err == nil {
		err = s.review(id) // An erasure may have come meanwhile.
	}
	if err != nil {
		return false, err
	}
	if !slices.Contains(t.read, file) {
		t.words, t.read = distinctWords(t.words+" "+content), append(t.read, file)
		return true, nil
	}
	held, err := filetext.Open(s.Unfiltered.Local, id, t.read)
	if err != nil {
		return false, err
	}
	all, err := held.All()
	had := map[string]bool{}
	for word := range strings.FieldsSeq(t.words) {
		had[word] = true
	}
	words := distinctWords(vietnameseLines(all+"\n"+content)+t.words, content)
	if grown = slices.ContainsFunc(strings.Fields(words), func(word string) bool { return !had[word] }); grown {
		t.words = words
	}
	return grown, err
}

// vietnameseLines returns the lines of a text that have a letter which only Vietnamese software writes.
func vietnameseLines(text string) string {
	isVietnamese := func(r rune) bool { return r >= 'Ạ' && r <= 'ỹ' || strings.ContainsRune("ăđơưĂĐƠƯ", r) }
	var lines strings.Builder
	for line := range strings.Lines(text) {
		if strings.ContainsFunc(line, isVietnamese) {
			lines.WriteString(line + " ")
		}
	}
	return lines.String()
}

// distinctWords returns each word of some texts once, in the form in which it is searched, as far as one field holds
// them. A text's numbers come after its words, so that a long table can't crowd those out.
func distinctWords(texts ...string) string {
	var words []string
	seen := map[string]bool{}
	for _, text := range texts {
		var numbers []string
		for _, word := range fold.Words(text) {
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
	}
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
