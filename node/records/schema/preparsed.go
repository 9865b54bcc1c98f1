package schema

import (
	"crypto/sha256"
	"embed"
	"fmt"
	"sync"

	"github.com/fxamacker/cbor/v2"

	"github.com/vungxa/vungxa/node/base/formats/yamlfile"
)

// preparsed has each file of the shipped packs as a [document] in CBOR, because parsing their YAML would be the longest
// part of a start. A file is found by the hash of its YAML, so one that has changed is simply parsed. A test keeps the
// folder current.
//
//go:generate go test -run TestPreparsedFilesAreCurrent -write-preparsed
//go:embed preparsed/*.cbor
var preparsed embed.FS

// preparsedName returns the name that the YAML file with this content has in preparsed.
func preparsedName(content []byte) string {
	sum := sha256.Sum256(content)
	return fmt.Sprintf("preparsed/%x.cbor", sum[:16])
}

// readDocument decodes a file of a pack into d, which shares no memory with any other document.
func readDocument(name string, content []byte, d *document) (sourceFile, error) {
	encoded, err := preparsed.ReadFile(preparsedName(content))
	if err != nil {
		file, err := yamlfile.Read(name, content, d)
		return sourceFile{name, func() (*yamlfile.File, error) { return file, err }}, err
	}
	if err := cbor.Unmarshal(encoded, d); err != nil {
		return sourceFile{}, fmt.Errorf("decode the preparsed %s: %w", name, err)
	}
	parse := func() (*yamlfile.File, error) { return yamlfile.Read(name, content, new(document)) }
	return sourceFile{name, sync.OnceValues(parse)}, nil
}

// sourceFile finds the lines of mistakes in a file. The YAML of a preparsed file is parsed only for that.
type sourceFile struct {
	Name  string
	parse func() (*yamlfile.File, error)
}

// Problem is like [yamlfile.File.Problem].
func (f sourceFile) Problem(key, format string, args ...any) *yamlfile.Problem {
	file, err := f.parse()
	if err != nil {
		return &yamlfile.Problem{File: f.Name, What: err.Error()}
	}
	return file.Problem(key, format, args...)
}
