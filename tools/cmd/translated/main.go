// Command translated marks Vietnamese pages of the manual as current: translated NAME.vi.md...
package main

import (
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/vungxa/vungxa/tools/lint"
)

func main() {
	for _, path := range os.Args[1:] {
		if err := mark(path); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
	}
}

func mark(path string) error {
	name, ok := strings.CutSuffix(path, ".vi.md")
	if !ok {
		return fmt.Errorf("%s is no translation; name a file that ends in .vi.md", path)
	}
	translation, translationErr := os.ReadFile(path)
	original, originalErr := os.ReadFile(name + ".md")
	if err := errors.Join(translationErr, originalErr); err != nil {
		return err
	}
	return os.WriteFile(path, lint.MarkTranslated(translation, original), 0o644)
}
