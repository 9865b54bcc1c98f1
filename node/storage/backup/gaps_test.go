package backup

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/testkit"
)

// harms are the ways in which a drive loses a part.
var harms = map[string]func(file string) error{
	"a bad bit": func(file string) error {
		b := testkit.Must(os.ReadFile(file))
		b[len(b)/2] ^= 1
		return os.WriteFile(file, b, 0o600)
	},
	"truncated":  func(file string) error { return os.Truncate(file, 20) },
	"missing":    os.Remove,
	"unreadable": func(file string) error { return errors.Join(os.Remove(file), os.Symlink(file, file)) },
}

// nodeWithScans returns the items of a node whose last attachment is small.
func nodeWithScans(more ...File) Items {
	random, all := chance(), append(more, Bytes("certificate.cose", []byte("ours")), Bytes("node.json", []byte("{}")))
	for i, size := range []int{100, 3*filePiece + 7, 50_000, 2 * filePiece, 100} {
		scan := make([]byte, size)
		testkit.Must(random.Read(scan))
		all = append(all, Bytes(fmt.Sprint("attachments/", i), scan))
	}
	return Node(all, office(2000).items)
}

// eachPartHarmed calls f once for each part of a backup and each harm, with the keys that the part has held.
func eachPartHarmed(t *testing.T, items Items, f func(t *testing.T, set *Set, m *Manifest, lost []string)) {
	dir := t.TempDir()
	whole := testkit.Must(Writable(dir, testKeys, nil, chance()))
	defer whole.Close()
	testkit.Must(whole.Add(t.Context(), About{}, items))
	m := testkit.Must(whole.Manifest(0))
	for i := range m.Parts {
		var keys []string
		list := reader{f: func(key, _ []byte) error { keys = append(keys, string(key)); return nil }}
		testkit.Check(t, list.part(testkit.Must(whole.readPart(m.row(i)))))
		file := whole.partFile(m.row(i).name)
		sound := testkit.Must(os.ReadFile(file))
		for name, harm := range harms {
			t.Run(fmt.Sprint("part ", i+1, " ", name), func(t *testing.T) {
				defer func() { testkit.Check(t, errors.Join(os.RemoveAll(file), os.WriteFile(file, sound, 0o600))) }()
				testkit.Check(t, harm(file))
				set := testkit.Must(Open(dir, Own(testKeys)))
				defer set.Close()
				f(t, set, m, keys)
			})
		}
	}
}

func isAttachment(key string) bool { return strings.HasPrefix(key, "fattachments") }

func TestOnlyPartsWithNothingButAttachmentsArePassedOver(t *testing.T) {
	layouts := map[string]Items{"up to 1.2.0": nodeWithScans(), "separated": nodeWithScans(Separator())}
	for layout, items := range layouts {
		t.Run(layout, func(t *testing.T) {
			all := content{}
			testkit.Check(t, items(func(key, value []byte) error { all[string(key)] = string(value); return nil }))
			eachPartHarmed(t, items, func(t *testing.T, set *Set, m *Manifest, lost []string) {
				harmless := isAttachment(lost[len(lost)-1])
				if layout == "separated" && isAttachment(lost[0]) && !harmless {
					t.Error("an attachment shares its part with the node's own files")
				}
				got, gaps := content{}, 0
				note := func(key, value []byte) error { got[string(key)] = string(value); return nil }
				err := set.readAll(t.Context(), m, &reader{f: note, gap: func() error { gaps++; return nil }})
				want := maps.Clone(all)
				maps.DeleteFunc(want, func(key, _ string) bool { return slices.Contains(lost, key) })
				if harmless && (err != nil || gaps != 1 || !maps.Equal(got, want)) {
					t.Errorf("got %d items, %d gaps and %v; want %d items and one gap", len(got), gaps, err, len(want))
				}
				if !harmless && node.CodeOf(err) != node.Damaged {
					t.Errorf("without records or keys the reading ends with %v", err)
				}
				if err := set.Items(t.Context(), m, note); node.CodeOf(err) != node.Damaged {
					t.Errorf("reading it back ends with %v", err)
				}
				var problems []Problem
				testkit.Check(t, set.Check(t.Context(), m, nil, func(p Problem) { problems = append(problems, p) }))
				if len(problems) != 1 || problems[0].OnlyAttachments != harmless {
					t.Errorf("the check finds %+v; want one problem, with OnlyAttachments %t", problems, harmless)
				}
			})
		})
	}
}

func TestADamagedAttachmentHidesNothingElse(t *testing.T) {
	eachPartHarmed(t, nodeWithScans(Separator()), func(t *testing.T, set *Set, m *Manifest, lost []string) {
		if !isAttachment(lost[0]) {
			return
		}
		records := 0
		count := func(_, _ []byte) error { records++; return nil }
		testkit.Check(t, errors.Join(set.Present(m), set.StoreItems(t.Context(), m, count),
			set.Restore(t.Context(), m, Sink{Item: count})))
		if want := 2 * len(office(2000)); records != want {
			t.Errorf("two readings give %d records, want %d", records, want)
		}
		found := errors.New("found")
		for _, name := range []string{"attachments/0", "attachments/2", "attachments/4", "node.json"} {
			err := set.FilesFrom(t.Context(), m, name, func(first string, _ uint64, _ []byte) error {
				return map[string]error{name: found}[first]
			})
			if isLost := slices.Contains(lost, "f"+name+firstPiece); errors.Is(err, found) == isLost {
				t.Errorf("the search for %s ends with %v, and its part is lost: %t", name, err, isLost)
			}
		}
	})
}

func TestAPartAfterDamagedAttachmentsIsStillNeeded(t *testing.T) {
	set := testkit.Must(Writable(t.TempDir(), testKeys, nil, chance()))
	defer set.Close()
	testkit.Must(set.Add(t.Context(), About{}, nodeWithScans(Separator())))
	m := testkit.Must(set.Manifest(0))
	for i := range m.Parts { // Ever more parts go, from the first on.
		harmless := bytes.Contains(testkit.Must(set.readPart(m.row(i)))[:20], []byte("fattachments"))
		testkit.Check(t, os.Remove(set.partFile(m.row(i).name)))
		set.firstKeys.Clear()
		for _, err := range []error{set.Present(m), set.Restore(t.Context(), m, Sink{})} {
			if harmless != (err == nil) {
				t.Errorf("without its first %d parts the backup gives %v", i+1, err)
			}
		}
	}
}
