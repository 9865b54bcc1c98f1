package schema

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
)

// The placeholder type and name of an encrypted attachment, whose real ones only marked machines can read.
const (
	EncryptedType = "application/vnd.vungxa.encrypted"
	EncryptedName = "Tệp mã hóa"
)

// CopyName returns the name of the encrypted copies of a readable attachment. Two marked machines may each make one,
// and the name shows that they are the same file.
func CopyName(item string) string {
	origin := sha256.Sum256([]byte(item))
	return fmt.Sprintf("%s %x", EncryptedName, origin[:6])
}

// EncryptedMark is the first element of the CBOR array that holds an encrypted value.
const EncryptedMark = "vxr1"

// IsEncrypted reports whether an encoded value is an encrypted one.
func IsEncrypted(value []byte) bool { return bytes.HasPrefix(value, []byte("\x83\x44"+EncryptedMark)) }

// IsReadable reports whether the payload of an operation tells something to a machine that has no key. elem is empty
// unless the operation is on a set.
func IsReadable(elem, value []byte) bool {
	if item, err := decodeFile(elem); err == nil {
		file, _ := ParseFile(item)
		return file.Type != EncryptedType
	}
	return len(value) > 0 && !IsEncrypted(value) && !bytes.Equal(value, cborNull)
}

// Encrypts reports whether a field of a restricted record is encrypted once the office has marked a machine.
//
// That holds for the officer complained of, and for all free text. It doesn't hold for what every machine needs in
// order to count the record and to say who may see it: numbers, links, dates, codes and those who work on it.
// Attachments are encrypted as files, not as values; see [EncryptedType].
func (c *Collection) Encrypts(f *Field) bool {
	if c.Secret == nil || f.IsSet() {
		return false
	}
	if f.Name == c.Secret.About {
		return true
	}
	work := c.Working()
	needed := []string{
		c.CodeField, c.KeyField, c.OfficialField, c.StatusField, c.AssignedField,
		work.By, work.With, work.Department, work.Hamlet, work.Kind,
	}
	if n := c.Numbering; n != nil { // the machine that gives the numbers needn't be a marked one
		needed = append(needed, n.Number, n.Symbol, n.Series)
	}
	decides := slices.ContainsFunc(c.Secret.When, func(q Condition) bool { return q.Field == f.Name })
	isText := f.Type == Text || f.Type == Multiline || f.Type == List
	isText = isText && f.KeptBy != keeperReopenings // Earlier endings are only dates and codes.
	return isText && f.Link == nil && f.Generated == "" && !decides && !slices.Contains(needed, f.Name)
}

// Groupable returns the values by which figures and reports may group a record. An encrypted complaint counts for no
// hamlet, department or officer, since in a commune those tell who came and who inquires.
func (c *Collection) Groupable(values map[string]any) map[string]any {
	if values[EncryptedComplaint] != true {
		return values
	}
	work, rest := c.Working(), maps.Clone(values)
	for _, name := range []string{work.Hamlet, work.Department, c.AssignedField, work.By, work.With} {
		delete(rest, name)
	}
	return rest
}
