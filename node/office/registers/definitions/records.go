package definitions

import (
	"bytes"
	"cmp"
	"compress/flate"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// The collections of this package.
const (
	Versions = "register_versions"  // the province's drafts and versions
	Copies   = "province_registers" // the versions that a commune was sent
	Reports  = "register_reports"   // what the machines of an office use
	keeper   = "definitions"
)

type versionFields struct {
	fields.Collection
	Register fields.Text   `field:"So"`
	Number   fields.Number `field:"Ban"`
	Content  fields.List   `field:"NoiDung"`
	Label    fields.Text   `field:"Ten"` // for a program that can't read the content
}

var (
	versionRecords = fields.Declare[versionFields](Versions, keeper)
	copyRecords    = fields.Declare[versionFields](Copies, keeper)

	reportRecords = fields.Declare[struct {
		fields.Collection
		Register fields.Text   `field:"So"`
		Device   fields.Text   `field:"May"`
		Using    fields.Number `field:"Ban"`
		Refused  fields.Number `field:"BanLoi"`
		Reason   fields.Text   `field:"LyDo"`
		TooOld   fields.Flag   `field:"QuaCu"`
	}](Reports, keeper)
)

// draftNumber is the version number of a register's draft.
const draftNumber = 0

// noDraft returns what removes a register's draft.
func noDraft(register string) version { return version{Register: register, Number: draftNumber} }

// version is a definition as it is stored and sent.
type version struct {
	Register string   `json:"register"`
	Number   int      `json:"number"`
	Label    string   `json:"label"`
	Content  []string `json:"content"`

	record engine.Placed
}

func (f versionFields) put(v version) engine.Change {
	return f.Put(fmt.Sprint(v.Register, "/", v.Number), f.Register.Set(v.Register), f.Number.Set(int64(v.Number)),
		f.Content.Set(v.Content), f.Label.Set(v.Label))
}

// list returns the versions that the province has signed, by register and with the newest first.
func (f versionFields) list(records fields.Records) (all []version, err error) {
	found, err := f.Where(records, func(p engine.Placed) bool { return f.Content.Has(p.Values) })
	for _, p := range found {
		all = append(all, version{
			Register: f.Register.Get(p.Values), Number: int(f.Number.Get(p.Values)), Label: f.Label.Get(p.Values),
			Content: f.Content.Get(p.Values), record: p,
		})
	}
	slices.SortStableFunc(all, newestFirst)
	return all, err
}

func newestFirst(a, b version) int {
	return cmp.Or(strings.Compare(a.Register, b.Register), cmp.Compare(b.Number, a.Number))
}

// Records is the part of the engine that reads versions.
type Records interface {
	fields.Records
	Revision(collection string) uint64
}

// allVersions returns each draft and version once. A province that was restored from an old backup gets its later
// versions back in the copies that its communes hold. If it has given a number again by then, its own version counts.
func allVersions(records Records) ([]version, error) {
	own, errOwn := versionRecords.list(records)
	copies, errCopies := copyRecords.list(records)
	all := append(own, copies...)
	slices.SortStableFunc(all, newestFirst)
	all = slices.CompactFunc(all, func(a, b version) bool { return newestFirst(a, b) == 0 })
	return all, errors.Join(errOwn, errCopies)
}

func revisionOf(records Records) uint64 { return records.Revision(Versions) + records.Revision(Copies) }

func (v version) same(other version) bool {
	return v.Number == other.Number && slices.Equal(v.Content, other.Content)
}

// Limits of a definition's bytes. The encoded form has to fit into one entry of a log.
const (
	maxJSON    = 512 << 10
	maxEncoded = 48_000
)

var errTooLarge = node.Errorf(node.TooLarge, "Sổ quá lớn. Hãy bớt ô, bớt lựa chọn, hoặc viết tên ngắn lại.",
	"the register is too large; use fewer fields or choices, or shorter names")

// encode returns a definition as a version with a number.
func encode(d Definition, number int) (version, error) {
	plain, err := json.Marshal(d)
	if err != nil {
		return version{}, err
	}
	label := []rune(d.Label)
	v := version{Register: d.ID, Number: number, Label: strings.TrimSpace(string(label[:min(len(label), MaxLabel)]))}
	v.Content, err = compress(plain)
	return v, err
}

// compress returns JSON deflated, in Base64, and cut into pieces that a list field takes.
func compress(plain []byte) (pieces []string, err error) {
	var packed bytes.Buffer
	w, _ := flate.NewWriter(&packed, flate.DefaultCompression) // It fails only for a wrong level.
	_, err = w.Write(plain)
	if err := errors.Join(err, w.Close()); err != nil {
		return nil, err
	}
	encoded := base64.StdEncoding.AppendEncode(nil, packed.Bytes())
	if len(plain) > maxJSON || len(encoded) > maxEncoded {
		return nil, errTooLarge
	}
	for piece := range slices.Chunk(encoded, schema.MaxText) {
		pieces = append(pieces, string(piece))
	}
	return pieces, nil
}

// errNewerFormat says that a definition has a key or a type that this program doesn't know.
var errNewerFormat = errors.New("it was made by a newer program")

func (v version) decode() (d Definition, err error) {
	packed := base64.NewDecoder(base64.StdEncoding, strings.NewReader(strings.Join(v.Content, "")))
	plain, err := io.ReadAll(io.LimitReader(flate.NewReader(packed), maxJSON))
	if err == nil {
		err = json.Unmarshal(plain, &d)
	}
	if err != nil {
		return d, fmt.Errorf("read version %d of %s: %w", v.Number, v.Register, err)
	}
	strict := json.NewDecoder(bytes.NewReader(plain))
	strict.DisallowUnknownFields()
	unknownType := slices.ContainsFunc(d.Fields, func(f Field) bool { return storedAs[f.Type].typ == "" })
	if strict.Decode(new(Definition)) != nil || unknownType && v.Number != draftNumber {
		return d, errNewerFormat
	}
	if d.ID != v.Register {
		return d, fmt.Errorf("version %d of %s defines another register", v.Number, v.Register)
	}
	return d, nil
}
