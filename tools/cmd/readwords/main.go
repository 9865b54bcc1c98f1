// Readwords reads a picture from its standard input, and prints its words as JSON, as the route /reading/words
// does. `make read-documents` uses it in place of a running node.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"

	"github.com/vungxa/vungxa/node/ml/ocr"
)

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run() error {
	picture, err := io.ReadAll(os.Stdin)
	if err != nil {
		return err
	}
	page, err := ocr.Read(context.Background(), picture)
	if err != nil {
		return err
	}
	return json.NewEncoder(os.Stdout).Encode(page.Words())
}
