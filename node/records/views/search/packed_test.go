package search

import (
	"encoding/binary"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Over several blocks of slots, records that come, change and go are found by the word that
// they have now, and a word that nobody has any more leaves the index.
func TestPackedRowsFollowTheirRecords(t *testing.T) {
	s, err := store.Open(t.TempDir(), store.Options{Keys: keyring.Keys{StoreID: [16]byte{1}, Data: [32]byte{2}}, Ballast: -1})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	const seed = 11
	t.Logf("seed %d", seed)
	rng, c := rand.New(rand.NewPCG(seed, 0)), &schema.Collection{ID: "cases"}
	words := make([]string, 2*blockSlots+77) // of each record; "": it isn't shown
	idOf := func(i int) (id crdt.RecordID) {
		binary.LittleEndian.PutUint32(id[:], uint32(i+1))
		return id
	}
	rows := func(id crdt.RecordID, word string) [][]byte {
		if word == "" {
			return nil
		}
		return [][]byte{store.Row(c.ID, []byte{indexToken}, []byte(word), []byte{0}, id[:])}
	}
	for _, choice := range [][]string{{"an", "anh", "anh", "ba"}, {"an", "ba", "ba", "ba", "ba", ""}, {""}, {"anh", ""}} {
		err := s.Update(func(tx *store.Tx) error {
			p := newPacker(tx)
			for i, was := range words {
				words[i] = choice[rng.IntN(len(choice))]
				if i%1500 == 700 && words[i] == "ba" {
					words[i] = "bay" // a rare one
				}
				before, after := rows(idOf(i), was), rows(idOf(i), words[i])
				change := rowChange{Hit{c.ID, idOf(i)}, before, after, len(after) - len(before), after != nil, nil, nil}
				if err := p.put(change); err != nil {
					return err
				}
			}
			return p.flush()
		})
		if err != nil {
			t.Fatal(err)
		}
		err = s.View(func(tx *store.Tx) error {
			for _, text := range []string{"a", "anh", "ba", "bay", "x"} {
				q := &search{tx: tx, c: c, q: Query{Text: text}}
				got, but, err := q.all(q.words())
				if err != nil {
					return err
				}
				var want []crdt.RecordID
				for i, word := range words {
					if word != "" && strings.HasPrefix(word, text) != but {
						want = append(want, idOf(i))
					}
				}
				if !slices.Equal(got, sorted(want)) {
					t.Errorf("%q among %q: %d ids (all but them: %t); want %d", text, choice, len(got), but, len(want))
				}
			}
			return eachBlock(tx, nil, func(term []byte, _ uint32, _ []byte) error {
				if word := string(term[len(c.ID)+2 : len(term)-1]); !slices.Contains(words, word) {
					t.Errorf("%q is still in the index", word)
				}
				return nil
			})
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}
