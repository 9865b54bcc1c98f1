package schema

import (
	"cmp"
	"fmt"
	"hash/fnv"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/crdt/normal"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/facts/steps"
)

// KeeperSignature is the KeptBy value of the text field that holds the fingerprint of what was signed.
const KeeperSignature = "signature"

// The checks that flag a record whose signed fields differ from its fingerprint.
const (
	checkChangedAfterSigning = "changed-after-signing"
	checkChangedWhenFinal    = "changed-after-hand-over"
)

// Signed says what a signature or an approval covers in a register whose records can still be edited afterwards.
//
// Signing stores a fingerprint of these fields in the record. So any machine can tell from the record alone that they
// have changed since, whichever way the change came, and whether it was made before or after the signer's save.
type Signed struct {
	Fields []string  `yaml:"fields"` // answers are covered without being listed
	While  Condition `yaml:"while"`  // the signature stands while this holds
	Final  []string  `yaml:"final"`  // the statuses among those in which it is too late to sign again

	// Move is the move that signs, and Again the one that asks for it. Without them a record is signed by filling in the
	// field of While, and waits for a signature again when that is emptied.
	Move  string `yaml:"move"`
	Again string `yaml:"again"`
}

// SignatureField returns the name of the field with the fingerprint, or "" if the register has none.
func (c *Collection) SignatureField() string {
	if f, ok := c.Kept(KeeperSignature); ok && c.Signed != nil {
		return f.Name
	}
	return ""
}

// InSignedState reports whether a record is in a state in which a signature would stand.
func (c *Collection) InSignedState(values map[string]any) bool {
	return c.Signed != nil && c.Signed.While.met(values)
}

// IsFinal reports whether it is too late to sign a record again.
func (c *Collection) IsFinal(values map[string]any) bool {
	status, _ := values[c.StatusField].(string)
	return c.Signed != nil && slices.Contains(c.Signed.Final, status)
}

// Fingerprint returns a short hash of each filled field that a signature covers, as "ID:HASH ID:HASH …". It is stored
// and compared across releases, so its form must not change. It notices mistakes, and is no proof against a forger.
// If a step has signed the record, "step:N" follows with its number.
func (c *Collection) Fingerprint(values map[string]any) string {
	words := []string{"1"} // the form's version, which also keeps a fingerprint from being empty
	for _, f := range c.signedFields() {
		if hash := c.hashOf(f, values); hash != "" {
			words = append(words, fmt.Sprintf("%d:%s", f.ID, hash))
		}
	}
	if step, _ := c.signingStep(values); step > 0 {
		words = append(words, fmt.Sprint(stepMark, step))
	}
	return strings.Join(words, " ")
}

const stepMark = "step:"

// signingStep returns the number of the last step that signed a record and wasn't taken back, or 0. It also reports
// whether that step led to the record's status, or to the one before a final status.
func (c *Collection) signingStep(values map[string]any) (number int, isLast bool) {
	f, ok := c.Kept(KeeperSteps)
	if !ok || c.Signed == nil {
		return 0, false
	}
	lines, _ := values[f.Name].([]string)
	isLast = true
	for _, step := range slices.Backward(steps.Standing(lines, nil)) {
		switch m, known := c.Move(step.Move); {
		case !known:
		case m.ID == c.Signed.Move:
			return step.N, isLast
		case m.To != "" && !slices.Contains(c.Signed.Final, m.To):
			isLast = false
		}
	}
	return 0, false
}

// SignatureCovers reports whether a field is among those that are signed.
func (c *Collection) SignatureCovers(name string) bool {
	return slices.ContainsFunc(c.signedFields(), func(f *Field) bool { return f.Name == name })
}

func (c *Collection) signedFields() (fields []*Field) {
	if c.Signed == nil {
		return nil
	}
	for _, f := range c.Fields {
		if f.Answer || slices.Contains(c.Signed.Fields, f.Name) || c.Answers != nil && f.Name == c.Answers.Lines {
			fields = append(fields, f)
		}
	}
	return fields
}

// hashOf returns a short hash of a signed field, or "" if it is empty. It ignores case and spelling conventions.
func (c *Collection) hashOf(f *Field, values map[string]any) string {
	value := values[f.Name]
	if c.Answers != nil && f.Name == c.Answers.Lines && value != nil { // Most lines only repeat an answer.
		value = strings.Join(c.unreadLines(values, c.linesOf(values)), "\n")
	}
	if value == nil || value == "" {
		return ""
	}
	hash := fnv.New32a()
	hash.Write([]byte(normal.Text(strings.ToLower(fmt.Sprint(value)))))
	return strconv.FormatUint(uint64(hash.Sum32()), 36)
}

// Differing returns the signed fields whose values aren't those of a fingerprint.
func (c *Collection) Differing(fingerprint string, values map[string]any) (fields []*Field) {
	hashes := map[string]string{}
	for word := range strings.FieldsSeq(fingerprint) {
		id, hash, _ := strings.Cut(word, ":")
		hashes[id] = hash
	}
	for _, f := range c.signedFields() {
		if c.hashOf(f, values) != hashes[strconv.FormatUint(uint64(f.ID), 10)] {
			fields = append(fields, f)
		}
	}
	return fields
}

// WithChange returns a record as it will be read after a change, with the answers that follow from it.
func (c *Collection) WithChange(before, change map[string]any) map[string]any {
	after, change := map[string]any{}, maps.Clone(change)
	c.CompleteAnswers(before, change)
	maps.Copy(after, before)
	maps.Copy(after, change)
	if c.Answers != nil && !slices.Equal(c.linesOf(before), c.linesOf(after)) {
		maps.Copy(after, c.ReadLines(after, c.linesOf(after)))
	}
	return after
}

// storedFingerprint returns the fingerprint of a record whose signature stands, or "". An earlier release leaves the
// old fingerprint in place when it signs again, so one from before the last signing step doesn't count.
func (c *Collection) storedFingerprint(values map[string]any) string {
	if !c.InSignedState(values) {
		return ""
	}
	fingerprint, _ := values[c.SignatureField()].(string)
	if _, mark, isMarked := strings.Cut(fingerprint, stepMark); isMarked {
		last, _ := c.signingStep(values)
		if own, err := strconv.Atoi(mark); err == nil && own < last {
			return ""
		}
	}
	return fingerprint
}

// SignedFingerprint returns the fingerprint of what was signed, or "" if the record isn't signed. An earlier release
// has stored none, so what it signed is taken to be the record as it stands.
func (c *Collection) SignedFingerprint(values map[string]any) string {
	if stored := c.storedFingerprint(values); stored != "" || !c.InSignedState(values) {
		return stored
	}
	if _, isLast := c.signingStep(values); !isLast && c.Signed.Move != "" {
		return ""
	}
	return c.Fingerprint(values)
}

// RefuseSigned returns an error if an imported row changes what was signed. A file can't be asked whether the record
// should go back for signature.
func (c *Collection) RefuseSigned(stored, row map[string]any) error {
	fingerprint := c.SignedFingerprint(stored)
	if fingerprint == "" || c.IsFinal(stored) {
		return nil
	}
	after := c.WithChange(stored, row)
	changed := slices.DeleteFunc(c.Differing(fingerprint, after), func(f *Field) bool {
		return c.hashOf(f, stored) == c.hashOf(f, after)
	})
	if len(changed) == 0 {
		return nil
	}
	labels := Labels(changed)
	return node.Errorf(node.Invalid,
		"dòng này sửa nội dung đã ký duyệt (%[1]s); hãy sửa trên trang của hồ sơ để trình lại",
		"the row changes what was signed (%[2]s); change it on the record's page, which submits it again",
		labels.VI, labels.EN)
}

// SignatureFlags returns the flag of a record that has changed since it was signed.
func (c *Collection) SignatureFlags(values map[string]any) []Flag {
	fingerprint := c.storedFingerprint(values)
	if fingerprint == "" {
		return nil
	}
	changed := c.Differing(fingerprint, values)
	if len(changed) == 0 {
		return nil
	}
	labels := Labels(changed)
	flag := Flag{Check: checkChangedAfterSigning, Message: node.Text{
		VI: "Khác với nội dung đã ký duyệt: " + labels.VI, EN: "Differs from what was signed: " + labels.EN,
	}}
	if c.IsFinal(values) {
		flag.Check = checkChangedWhenFinal
	}
	for _, f := range changed {
		flag.Fields = append(flag.Fields, f.Name)
	}
	return []Flag{flag}
}

// Labels returns the labels of some fields, separated by commas.
func Labels(fields []*Field) node.Text {
	var vi, en []string
	for _, f := range fields {
		vi, en = append(vi, f.Label.VI), append(en, f.Label.EN)
	}
	return node.Text{VI: strings.Join(vi, ", "), EN: strings.Join(en, ", ")}
}

func (v *verifier) signed(key string, c *Collection, fields map[string]*Field) {
	s := c.Signed
	if s == nil {
		return
	}
	v.want(len(s.Fields) > 0, key+".fields", "name the fields that a signature covers")
	for _, name := range s.Fields {
		v.named(fields, name, key+".fields")
	}
	v.condition(key+".while", &s.While, fields)
	if len(s.Final) > 0 {
		v.statuses(key+".final", c, fields, s.Final)
	}
	isKept := func(f *Field) bool { return f != nil && f.KeptBy == KeeperSignature && f.Type == Text }
	v.want(slices.ContainsFunc(c.Fields, isKept), key, "add a text field with kept_by: %s", KeeperSignature)
	for _, id := range []string{s.Move, s.Again} {
		leadsOn := func(m *Move) bool { return m != nil && m.ID == id && m.To != "" }
		v.want(cmp.Or(s.Move, s.Again) == "" || slices.ContainsFunc(c.Moves, leadsOn), key,
			"move and again name two moves that change the status, and %q is none", id)
	}
}
