// Package models embeds the trained models of package infer's tasks. They are in one file, models.bin, which
// `make models` writes together with its SHA-256.
//
// The file is linked into the program, so the operating system maps it read-only and tasks use it without copying. It
// begins with the line "vungxa models 1", then a line "NAME BYTES" for each section, sorted by name, and an empty line.
// The sections follow without padding.
package models

import (
	"crypto/sha256"
	_ "embed"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/node"
)

// MaxBytes is the most that the file may weigh.
const MaxBytes = 15_000_000

const magic = "vungxa models 1\n"

var (
	//go:embed models.bin
	file string
	//go:embed models.sha256
	hash string
)

// Sections are the parts of a model file by name, such as "accents/pairs".
type Sections map[string]string

// Shipped returns the program's own models, after checking their hash once. Don't change the map.
var Shipped = sync.OnceValues(func() (Sections, error) { return Decode(file, strings.TrimSpace(hash)) })

// Size is the size of the shipped file in bytes.
func Size() int { return len(file) }

// Section returns one section of the shipped file without copying it.
func Section(name string) (string, error) {
	all, err := Shipped()
	if _, has := all[name]; err == nil && !has {
		err = damaged()
	}
	return all[name], err
}

func damaged() error {
	return node.Errorf(node.Damaged, "Mô hình gợi ý trong chương trình bị hỏng; hãy cài lại chương trình. Dữ liệu không bị ảnh hưởng.",
		"the program's models are damaged; install the program again. Your records are not affected")
}

// Encode returns the file that holds the sections.
func (s Sections) Encode() string {
	var head, body strings.Builder
	for _, name := range slices.Sorted(maps.Keys(s)) {
		fmt.Fprintf(&head, "%s %d\n", name, len(s[name]))
		body.WriteString(s[name])
	}
	return magic + head.String() + "\n" + body.String()
}

// Decode splits a file into its sections, if it has the given hash.
func Decode(file, hash string) (Sections, error) {
	head, body, _ := strings.Cut(file, "\n\n")
	head, known := strings.CutPrefix(head+"\n", magic)
	if !known || Hash(file) != hash {
		return nil, damaged()
	}
	all := Sections{}
	for line := range strings.Lines(head) {
		name, length, _ := strings.Cut(strings.TrimSpace(line), " ")
		n, err := strconv.Atoi(length)
		if err != nil || n < 0 || n > len(body) {
			return nil, damaged()
		}
		all[name], body = body[:n], body[n:]
	}
	return all, nil
}

// Hash is the SHA-256 of a file in hexadecimal. It copies only a small piece at a time.
func Hash(file string) string {
	h, piece := sha256.New(), make([]byte, 32<<10)
	for file != "" {
		n := copy(piece, file)
		h.Write(piece[:n])
		file = file[n:]
	}
	return hex.EncodeToString(h.Sum(nil))
}
