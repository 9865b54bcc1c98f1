// Command checksignatures is a developer's tool, which checks PDF files and prints one line of JSON for each.
//
//	go run ./tools/cmd/checksignatures FILE...
//
// A line has file, signatures and valid_signatures, and also unread or added_bytes where they apply. It names nobody.
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"time"

	"github.com/vungxa/vungxa/node/base/formats/pdfsig"
)

type line struct {
	File       string        `json:"file"`
	Signatures int           `json:"signatures"`
	Valid      int           `json:"valid_signatures"`
	AddedBytes int           `json:"added_bytes,omitempty"`
	Unread     pdfsig.Reason `json:"unread,omitempty"`
}

func main() {
	if err := run(os.Args[1:], os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// run goes on after a file that can't be opened, and returns the errors of all such files.
func run(paths []string, out io.Writer) (failed error) {
	if len(paths) == 0 {
		return errors.New("name one or more PDF files")
	}
	for _, path := range paths {
		data, err := os.ReadFile(path)
		if err == nil {
			check := pdfsig.Check(data, nil, time.Now())
			result := line{path, len(check.Signatures), check.Valid(), check.AddedBytes, check.Unread}
			err = json.NewEncoder(out).Encode(result)
		}
		failed = errors.Join(failed, err)
	}
	return failed
}
