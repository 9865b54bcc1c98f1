// Package filetext keeps the whole text of a record's files on one machine, and finds phrases in it.
//
// A record syncs only the distinct words of its files, and the list of the files that they came from. Those words let
// the search index propose candidates. Each machine reads the files that it holds, and keeps their texts as local items
// of its store. So they are encrypted like records, never travel, aren't backed up, and are in memory only while one is
// searched. A text is reached only through its record, and the engine drops it when it erases any of that record.
//
// A machine may lack a text, or have read less of a scan than another. It then can't rule a candidate out, and says so.
package filetext

import (
	"errors"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/store"
)

// The kinds of local item. Both are named RECORD/HASH.
const (
	kindText  = "text"       // as it was read
	kindWords = "text-words" // a mark, and then the text's folded words, each between spaces

	markWhole = '='
	markCut   = '>'
)

// maxBytes is how much of a file's text is kept, which is about 80 full pages. It has to fit into one transaction
// together with its words.
const maxBytes = 280_000

// Items reads a local item, as [store.Tx.Local] does.
type Items func(kind, name string) ([]byte, error)

func itemName(record crdt.RecordID, file string) string { return record.String() + "/" + file }

// Put keeps the text of a record's file, which is named by its hash.
func Put(s *store.Store, record crdt.RecordID, file, text string) error {
	words := []byte{markWhole, ' '}
	for _, t := range tokens(text) {
		if t.end > maxBytes || len(words)+len(t.word) >= maxBytes {
			words[0] = markCut
			break
		}
		words = append(append(words, t.word...), ' ')
	}
	text = strings.ToValidUTF8(text[:min(len(text), maxBytes)], "")
	name := itemName(record, file)
	return s.Update(func(tx *store.Tx) error {
		return errors.Join(tx.PutLocal(kindText, name, []byte(text)), tx.PutLocal(kindWords, name, words))
	})
}

// Held returns the files of a record whose texts are kept.
func Held(s *store.Store, record crdt.RecordID) (files []string, err error) {
	prefix := itemName(record, "")
	err = eachName(s, prefix, func(name string) bool {
		file, ours := strings.CutPrefix(name, prefix)
		if ours {
			files = append(files, file)
		}
		return ours
	})
	return files, err
}

// Any reports whether this machine keeps any text.
func Any(tx *store.Tx) (found bool, err error) {
	err = tx.ScanLocals(kindWords, false, func(string, []byte) (bool, error) {
		found = true
		return false, nil
	})
	if node.CodeOf(err) == node.Damaged {
		return true, nil
	}
	return found, err
}

// eachName calls f with the names of the texts after a given one, until it returns false. It reads no text.
func eachName(s *store.Store, after string, f func(name string) bool) error {
	for {
		names, err := s.LocalNames(kindWords, after, 8)
		if err != nil || len(names) == 0 {
			return err
		}
		for _, after = range names {
			if !f(after) {
				return nil
			}
		}
	}
}

// Drop removes the texts of a record, except those of the files to keep.
func Drop(s *store.Store, record crdt.RecordID, keep ...string) error {
	files, err := Held(s, record)
	files = slices.DeleteFunc(files, func(file string) bool { return slices.Contains(keep, file) })
	if err != nil || len(files) == 0 {
		return err
	}
	return store.UpdateEach(s, files, func(tx *store.Tx, file string) error {
		name := itemName(record, file)
		return errors.Join(tx.DeleteLocal(kindText, name), tx.DeleteLocal(kindWords, name))
	})
}

// Records returns the records that have a text here.
func Records(s *store.Store) (records []crdt.RecordID, err error) {
	err = eachName(s, "", func(name string) bool {
		text, _, _ := strings.Cut(name, "/")
		if id, err := crdt.ParseRecordID(text); err == nil {
			records = append(records, id)
		}
		return true
	})
	return slices.Compact(records), err
}

// Fields returns the fields in which a collection keeps the words of its files and the hashes of those that were read.
// Both are nil if its files aren't read.
func Fields(c *schema.Collection) (words, read *schema.Field) {
	for _, f := range c.Fields {
		if f.KeptBy == schema.KeeperReading && f.Search {
			words = f
		} else if f.KeptBy == schema.KeeperReading && f.Type == schema.List {
			read = f
		}
	}
	if words == nil || read == nil {
		return nil, nil
	}
	return words, read
}

// Texts is what this machine has of the files of one record.
type Texts struct {
	items Items
	names []string
	words []string // of each named item
	whole bool     // it has all of every file that any machine has read
}

// Open returns the texts of the files that a record lists as read. A damaged one counts as missing.
func Open(items Items, record crdt.RecordID, read []string) (Texts, error) {
	t := Texts{items: items, whole: true}
	for _, file := range read {
		name := itemName(record, file)
		stored, err := items(kindWords, name)
		if err != nil && node.CodeOf(err) != node.Damaged {
			return t, err
		}
		t.whole = t.whole && len(stored) > 0 && stored[0] == markWhole
		if len(stored) > 0 {
			t.names, t.words = append(t.names, name), append(t.words, string(stored[1:]))
		}
	}
	return t, nil
}

// Whole reports whether this machine has all of every text.
func (t Texts) Whole() bool { return t.whole }

// All returns the texts as they were read, each on lines of its own.
func (t Texts) All() (string, error) {
	texts := make([]string, len(t.names))
	for i := range texts {
		var err error
		if texts[i], err = t.text(i); err != nil {
			return "", err
		}
	}
	return strings.Join(texts, "\n"), nil
}

// covers reports whether nothing has been read elsewhere that is missing here, as far as some words can show. They are
// given with a space before each, and after each that is complete.
func (t Texts) covers(words []string) bool {
	return t.whole && !slices.ContainsFunc(words, func(word string) bool { return !t.has(word) })
}

func (t Texts) has(run string) bool {
	return slices.ContainsFunc(t.words, func(words string) bool { return strings.Contains(words, run) })
}
