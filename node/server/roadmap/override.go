package roadmap

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// Override is a province's own roadmap.yaml, as its members share it. Of the files in their directories the
// one that was changed last counts on all of them, until it is removed from the member that has it.
type Override struct {
	Member     string `json:"member"` // the device whose file it is
	ModifiedMS int64  `json:"modified_ms"`
	Present    bool   `json:"present"` // false: the roadmap that ships counts
	Content    []byte `json:"content"`
}

// ReadOverride compares a member's file with the shared copy, which is JSON or empty, and returns the one that
// counts. changed reports that this isn't the shared copy, and so should replace it.
func ReadOverride(shared []byte, dir, member string) (o Override, changed bool, err error) {
	if len(shared) > 0 {
		if err := json.Unmarshal(shared, &o); err != nil {
			return o, false, fmt.Errorf("read the members' copy of %s: %w", FileName, err)
		}
	}
	own, err := readOwn(filepath.Join(dir, FileName))
	if err != nil {
		return o, false, err
	}
	if o.Member == member {
		changed = own.Present != o.Present || !bytes.Equal(own.Content, o.Content)
	} else {
		changed = own.Present && (o.Member == "" || own.ModifiedMS > o.ModifiedMS)
	}
	if !changed {
		return o, false, nil
	}
	own.Member, own.ModifiedMS = member, max(own.ModifiedMS, o.ModifiedMS) // older files elsewhere stay superseded
	return own, true, nil
}

func readOwn(file string) (Override, error) {
	info, err := os.Stat(file)
	if errors.Is(err, fs.ErrNotExist) {
		return Override{}, nil
	} else if err != nil {
		return Override{}, err
	}
	b, err := os.ReadFile(file)
	return Override{ModifiedMS: info.ModTime().UnixMilli(), Present: true, Content: b}, err
}
