// Command licences prints the licence texts of all Go code that is linked into the given programs. Most licences
// require their text to be distributed with the program.
//
// It gets the dependencies from the go tool, so GOOS, GOARCH, CGO_ENABLED and -tags in GOFLAGS apply as they do in a
// build. A module without a licence text is an error, because it may not be redistributed.
package main

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

func main() {
	log.SetFlags(0)
	if len(os.Args) < 2 {
		log.Fatal("usage: licences PACKAGE...: the programs' packages, as go build takes them")
	}
	if err := printAll(os.Stdout, os.Args[1:]...); err != nil {
		log.Fatal("collect licence texts: ", err)
	}
}

// A text is a licence, and the modules that stand under exactly that text.
type text struct {
	words   string
	modules []string
}

func printAll(out io.Writer, programs ...string) error {
	list := exec.Command("go", append([]string{"list", "-deps", "-f",
		`{{if .Standard}}Go` + "\t{{$.Root}}\t{{$.Root}}" + `{{else if not .Module.Main}}{{.Module.Path}} {{.Module.Version}}` + "\t{{.Module.Dir}}\t{{.Dir}}{{end}}"}, programs...)...)
	list.Stderr = os.Stderr
	b, err := list.Output()
	if err != nil {
		return err
	}
	found := map[string][]string{} // by module: its texts
	for line := range strings.Lines(string(b)) {
		module, places, _ := strings.Cut(strings.TrimSpace(line), "\t")
		root, dir, _ := strings.Cut(places, "\t")
		texts, err := above(root, dir)
		if err != nil {
			return err
		}
		found[module] = append(found[module], texts...)
	}
	all, err := byText(found)
	for _, t := range all {
		fmt.Fprintf(out, "==== %s\n\n%s\n\n", strings.Join(t.modules, ", "), t.words)
	}
	return err
}

var licence = regexp.MustCompile(`(?i)^(licen[cs]e|copying|notice|patents|unlicense)`)

// above reads the licence texts of a package's folder and of those above it, up to root.
func above(root, dir string) (texts []string, err error) {
	for {
		entries, err := os.ReadDir(dir)
		if err != nil {
			return nil, err
		}
		for _, e := range entries {
			if e.IsDir() || !licence.MatchString(e.Name()) || filepath.Ext(e.Name()) == ".go" {
				continue
			}
			b, err := os.ReadFile(filepath.Join(dir, e.Name()))
			if err != nil {
				return nil, err
			}
			texts = append(texts, string(bytes.TrimSpace(bytes.ReplaceAll(b, []byte("\r\n"), []byte("\n")))))
		}
		if up := filepath.Dir(dir); dir != root && up != dir {
			dir = up
			continue
		}
		return texts, nil
	}
}

// byText turns the texts by module into modules by text, in a fixed order.
func byText(found map[string][]string) (all []text, err error) {
	modules := map[string][]string{}
	for module, texts := range found {
		if len(texts) == 0 {
			err = errors.Join(err, fmt.Errorf("%s has no licence text", module))
		}
		for _, words := range texts {
			if !slices.Contains(modules[words], module) {
				modules[words] = append(modules[words], module)
			}
		}
	}
	for words, names := range modules {
		slices.Sort(names)
		all = append(all, text{words, names})
	}
	slices.SortFunc(all, func(a, b text) int {
		if c := slices.Compare(a.modules, b.modules); c != 0 {
			return c
		}
		return strings.Compare(a.words, b.words)
	})
	return all, err
}
