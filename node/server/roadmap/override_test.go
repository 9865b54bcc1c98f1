package roadmap

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestTheLastChangedFileCountsOnAllMembers(t *testing.T) {
	dirs := map[string]string{"a": t.TempDir(), "b": t.TempDir()}
	var shared []byte
	for _, step := range []struct {
		name, member, content string // no content: the file is removed
		modified              int64
		want                  string
	}{
		{"the first file", "a", "one", 100, "one"},
		{"an older file elsewhere", "b", "stale", 50, "one"},
		{"a newer file elsewhere", "b", "two", 200, "two"},
		{"an old version put back where the file counts", "b", "three", 10, "three"},
		{"its removal, which revives no older file", "b", "", 0, ""},
		{"a change after that", "a", "four", 300, "four"},
	} {
		file, at := filepath.Join(dirs[step.member], FileName), time.Unix(step.modified, 0)
		err := errors.Join(os.WriteFile(file, []byte(step.content), 0o600), os.Chtimes(file, at, at))
		if step.content == "" {
			err = os.Remove(file)
		}
		testkit.Check(t, err)
		for i, member := range []string{step.member, "a", "b"} {
			o, changed, err := ReadOverride(shared, dirs[member], member)
			if err != nil || string(o.Content) != step.want || o.Present != (step.want != "") || changed && i > 0 {
				t.Fatalf("%s: %s has %+v, changed %v, %v; want %q", step.name, member, o, changed, err, step.want)
			}
			if shared, err = json.Marshal(o); err != nil {
				t.Fatal(err)
			}
		}
	}
}
