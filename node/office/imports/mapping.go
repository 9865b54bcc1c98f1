package imports

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
	_ "time/tzdata" // Windows and small Linux images have no time zone files

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/yamlfile"
)

// Mapping says how the columns of a source become the fields of a collection.
// MAPPING.md describes the file.
type Mapping struct {
	Collection string             `yaml:"collection"`
	Delimiter  string             `yaml:"delimiter"` // found out when left out
	TimeZone   string             `yaml:"time_zone"` // IANA name, as Asia/Ho_Chi_Minh
	Key        Key                `yaml:"key"`
	Missing    []string           `yaml:"missing"` // texts that mean no value, besides the empty one
	Columns    map[string]*Column `yaml:"columns"` // by field name
	Constants  map[string]any     `yaml:"constants"`
	// Names lists alternative headings for a column, keyed by its name in this mapping.
	Names map[string][]string `yaml:"names"`
	// Partial means that rows only update existing records, and may lack the fields that a new one requires.
	Partial bool `yaml:"partial"`

	file  *yamlfile.File
	zone  *time.Location
	comma byte
}

// Key makes the natural key: the columns' texts, joined by "/", after a prefix
// that names the source, so that the numbers of two sources never meet.
type Key struct {
	From   Names  `yaml:"from"`
	Prefix string `yaml:"prefix"`
}

// Column says where a field's value comes from and how it is written there.
type Column struct {
	From   Names             `yaml:"from"`
	Join   string            `yaml:"join"`   // between the texts of several columns; " " when left out
	Format string            `yaml:"format"` // of a date or datetime
	Codes  map[string]string `yaml:"codes"`  // the source's codes: ours; "" for none
	Split  string            `yaml:"split"`  // between the items of a list
}

// Names is one column or a list of them.
type Names []string

// UnmarshalYAML reads either a text or a list of texts.
func (n *Names) UnmarshalYAML(decode func(any) error) error {
	var one string
	if err := decode(&one); err == nil {
		*n = Names{one}
		return nil
	}
	var many []string
	if err := decode(&many); err != nil {
		return fmt.Errorf("want a column's name or a list of them: %w", err)
	}
	*n = many
	return nil
}

// ReadMapping reads a mapping file. name is for its errors, which name line and
// key and say what to do.
func ReadMapping(name string, b []byte) (*Mapping, error) {
	m := &Mapping{}
	var err error
	if m.file, err = yamlfile.Read(name, asTyped(b), m); err != nil {
		return nil, unusable(err)
	}
	if p := m.verify(); p != nil {
		return nil, unusable(p)
	}
	return m, nil
}

// asTyped normalises what editors change invisibly: a byte order mark, UTF-16, line ends and non-breaking spaces.
func asTyped(b []byte) []byte {
	if text, _, err := transform.Bytes(unicode.BOMOverride(transform.Nop), b); err == nil {
		b = text
	}
	return []byte(strings.NewReplacer("\r\n", "\n", "\r", "\n", "\u00a0", " ").Replace(string(b)))
}

// clean composes accents and makes every run of white space one space.
func clean(text string) string { return norm.NFC.String(strings.Join(strings.Fields(text), " ")) }

// unusable wraps a mistake in a mapping as an error for the user.
func unusable(err error) error {
	return node.Errorf(node.Invalid, "không dùng được bảng ánh xạ: %[1]w. Đây phải là một tệp YAML, viết như node/office/imports/MAPPING.md chỉ; bảng mẫu ở deploy/examples",
		"the mapping can't be used: %[1]w; node/office/imports/MAPPING.md describes this YAML file, and deploy/examples has examples", err)
}

// verify runs those checks of a mapping that need no collection, and parses its time zone and delimiter.
func (m *Mapping) verify() *yamlfile.Problem {
	var err error
	switch {
	case m.Collection == "":
		return m.file.Problem("collection", "name the register that the rows go into")
	case m.TimeZone == "" || m.TimeZone == "Local":
		return m.file.Problem("time_zone", "name the time zone of the file's dates, as Asia/Ho_Chi_Minh")
	case len(m.Key.From) == 0:
		return m.file.Problem("key", "name the column that holds the source's own number: key: {from: …}; without it a second import would double every row")
	}
	if m.zone, err = time.LoadLocation(m.TimeZone); err != nil {
		return m.file.Problem("time_zone", "no time zone is called %q; use an IANA name, as Asia/Ho_Chi_Minh", m.TimeZone)
	}
	if len(m.Delimiter) > 1 || !strings.Contains(",;\t|", m.Delimiter) {
		return m.file.Problem("delimiter", `want one of "," ";" "\t" "|", not %q`, m.Delimiter)
	}
	if m.Delimiter != "" {
		m.comma = m.Delimiter[0]
	}
	m.Key.From.clean()
	for _, name := range sortedKeys(m.Columns) {
		c := m.Columns[name]
		if c == nil || len(c.From) == 0 {
			return m.file.Problem("columns."+name, "say which column it is from: {from: …}")
		}
		c.From.clean()
	}
	return nil
}

func (n Names) clean() {
	for i := range n {
		n[i] = clean(n[i])
	}
}

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }

// wanted returns the names of the source columns that the mapping reads, each once.
func (m *Mapping) wanted() []string {
	names := slices.Clone(m.Key.From)
	for _, field := range sortedKeys(m.Columns) {
		names = append(names, m.Columns[field].From...)
	}
	var out []string
	for _, n := range names {
		if !slices.Contains(out, n) {
			out = append(out, n)
		}
	}
	return out
}
