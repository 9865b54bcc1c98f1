package schema

import (
	"strings"

	"github.com/vungxa/vungxa/node/base/text/fold"
)

// ShownCode returns a record's number as people are shown it: a yearly number has the collection's prefix. A
// consecutive number takes its place once there is one.
func (c *Collection) ShownCode(values map[string]any) string {
	code, _ := values[c.CodeField].(string)
	if number := c.ConsecutiveNumber(values); number != "" && number != code {
		return "Số " + number
	}
	if c.CodePrefix == "" || !yearly.MatchString(code) {
		return code
	}
	return c.CodePrefix + " " + code
}

// WithoutCodePrefix turns a number as it is shown into the number as it is stored. Other text stays as it is.
func (c *Collection) WithoutCodePrefix(text string) string {
	words := strings.Fields(text)
	if len(words) == 2 && fold.Text(words[0]) == fold.Text(c.CodePrefix) && yearly.MatchString(words[1]) {
		return words[1]
	}
	return text
}

func (v *verifier) codePrefix(key string, c *Collection, fields map[string]*Field) {
	if c.CodePrefix == "" {
		return
	}
	f := fields[c.CodeField]
	v.want(f != nil && f.Generated == GeneratedYearly, key, "only a code with generated: yearly can have a prefix")
	v.want(!strings.ContainsAny(c.CodePrefix, " \t\n"), key, "want one short word, such as NV, not %q", c.CodePrefix)
}
