package backup

import (
	"bytes"
	"os"
	"slices"
	"testing"
)

func TestFilesFromSkipsAttachmentsAndRecords(t *testing.T) {
	large := make([]byte, 4*maxPart)
	if _, err := chance().Read(large); err != nil {
		t.Fatal(err)
	}
	set, err := Writable(t.TempDir(), testKeys, nil, chance())
	if err != nil {
		t.Fatal(err)
	}
	defer set.Close()
	all := []File{Bytes("a/large", large), Bytes("b", []byte("small")), Bytes("c", large[:maxPart])}
	if _, err := set.Add(t.Context(), About{}, Node(all, office(10).items)); err != nil {
		t.Fatal(err)
	}
	m, err := set.Manifest(0)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.Remove(set.partFile(slices.Collect(m.rows())[0].name)); err != nil { // reading it would fail
		t.Fatal(err)
	}
	got := map[string][]byte{}
	err = set.FilesFrom(t.Context(), m, "b", func(name string, _ uint64, piece []byte) error {
		got[name] = append(got[name], piece...)
		return nil
	})
	if err != nil || len(got) != 2 || string(got["b"]) != "small" || !bytes.Equal(got["c"], large[:maxPart]) {
		t.Errorf("got %d files, %v; want b and c, whole", len(got), err)
	}
}
