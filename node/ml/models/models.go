// Package models embeds the trained models of package ml's tasks. They are in one file, models.bin, which
// `make models` writes together with its SHA-256.
//
// The file begins with the line "vungxa models 1", then a line "NAME BYTES" for each section, sorted by name, and an
// empty line. The sections follow without padding. One that compresses well is stored with DEFLATE, and has ".z" after
// its name. The others, which are most of the file, are used where the operating system has mapped the program.
package models

import (
	"compress/flate"
	"crypto/sha256"
	_ "embed"
	"encoding/hex"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/node"
)

// MaxBytes is the size limit of the model file.
const MaxBytes = 15_000_000

const (
	magic            = "vungxa models 1\n"
	compressedSuffix = ".z"
)

var (
	//go:embed models.bin
	file string // the trained models
	//go:embed models.sha256
	hash string // the file's SHA-256, in hexadecimal
)

// Sections are the parts of a model file by name, such as "accents/pairs".
type Sections map[string]string

// Shipped returns the program's own models, after checking their hash once. Don't change the map.
var Shipped = sync.OnceValues(func() (Sections, error) { return Decode(file, strings.TrimSpace(hash)) })

// Task returns the shipped sections of one task, such as "accents", and spends no memory on the others.
func Task(name string) (Sections, error) { return decode(file, strings.TrimSpace(hash), name+"/") }

// Size is the size of the shipped file in bytes.
func Size() int { return len(file) }

// Section returns one section of the shipped file.
func Section(name string) (string, error) {
	all, err := decode(file, strings.TrimSpace(hash), name)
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
		content := s[name]
		if packed := deflate(content); len(packed) < len(content)*6/10 {
			name, content = name+compressedSuffix, packed
		}
		fmt.Fprintf(&head, "%s %d\n", name, len(content))
		body.WriteString(content)
	}
	return magic + head.String() + "\n" + body.String()
}

// Decode splits a file into its sections, if it has the given hash.
func Decode(file, hash string) (Sections, error) { return decode(file, hash, "") }

// decode returns the sections whose names begin with a prefix.
func decode(file, hash, prefix string) (Sections, error) {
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
		content := body[:n]
		body = body[n:]
		if !strings.HasPrefix(name, prefix) {
			continue
		}
		name, compressed := strings.CutSuffix(name, compressedSuffix)
		if compressed {
			if content, err = inflate(content); err != nil {
				return nil, damaged()
			}
		}
		all[name] = content
	}
	return all, nil
}

func deflate(content string) string {
	var packed strings.Builder
	// The level is valid and a Builder takes every write, so none of this can fail.
	w, _ := flate.NewWriter(&packed, flate.BestCompression)
	_, _ = io.WriteString(w, content)
	_ = w.Close()
	return packed.String()
}

func inflate(packed string) (string, error) {
	content, err := io.ReadAll(flate.NewReader(strings.NewReader(packed)))
	return string(content), err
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
