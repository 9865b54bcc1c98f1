package hamletforms

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
)

// MaxPhotoBytes is the size of the largest photo.
const MaxPhotoBytes = 200 << 10

const (
	maxPhotosOfForm = 3
	longestName     = 200 // in characters, also of a label
	mostCasualties  = 99  // of one kind in one household
)

// Submission is a form as a phone sends it. Nothing in it is trusted.
type Submission struct {
	Form      string   `json:"form"`
	Name      string   `json:"name"`
	WrittenMS int64    `json:"written_ms"`
	Answers   []answer `json:"answers"`
	Photos    []struct {
		SHA256 string `json:"sha256"`
		Size   int    `json:"size"`
	} `json:"photos"`
	// Corrects is the phone's ID of the form that this one replaces. It travels in the address, because a member of
	// 1.3.0 would ignore it in the body.
	Corrects string `json:"-"`
}

var (
	formID     = lazyregexp.New(`^(danger|damage|register:[\w.-]{1,80})$`)
	answerName = lazyregexp.New(`^[\w.-]{1,80}$`)
)

// values returns what is stored of a submission. It is checked only for its shape, because its register may have
// changed while it waited on the phone. An officer's save checks the rest.
func (s Submission) values(pack *schema.Pack) ([]fields.Value, error) {
	if !formID.MatchString(s.Form) || len(s.Answers) == 0 || len(s.Answers) > schema.MaxItems ||
		len(s.Photos) > maxPhotosOfForm {
		return nil, ErrInvalid
	}
	var items, photos []string
	given := map[string]string{}
	for _, a := range s.Answers {
		a.Label, a.Value = oneLine(a.Label), plainText(a.Value)
		if _, twice := given[a.Name]; twice || !answerName.MatchString(a.Name) || len([]rune(a.Value)) > longestAnswer {
			return nil, ErrInvalid
		}
		given[a.Name], items = a.Value, append(items, a.item())
	}
	sizes := map[attach.Hash]int{}
	for _, p := range s.Photos {
		hash, isHash := attach.ParseHash(p.SHA256)
		if !isHash || p.Size < 1 || p.Size > MaxPhotoBytes || sizes[hash] != 0 && sizes[hash] != p.Size {
			return nil, ErrInvalid
		}
		if sizes[hash] == 0 { // He may have chosen one photo twice.
			sizes[hash], photos = p.Size, append(photos, fmt.Sprint(hash, " ", p.Size))
		}
	}
	values := append(alarms(s.Form, given),
		forms.Form.Set(s.Form), forms.Name.Set(oneLine(s.Name)), forms.Answers.Set(items), forms.Announced.Set(photos))
	if written, err := forms.Parse(pack, forms.Written.Set(s.WrittenMS)); err == nil { // A wild clock refuses no form.
		values = append(values, written...)
	}
	return values, nil
}

// alarms returns what the province's own pages may show of a form: a fixed code or numbers, and never a phone's text.
// A count of 0 is an answer, and one that wasn't given stays absent.
func alarms(form string, given map[string]string) (values []fields.Value) {
	switch form {
	case DangerForm:
		kind := given[DangerKind]
		if !slices.ContainsFunc(dangerKinds, func(c Choice) bool { return c.Code == kind }) {
			kind = "other"
		}
		values = append(values, forms.Danger.Set(kind))
	case DamageForm:
		for _, field := range []fields.Number{forms.Dead, forms.Missing, forms.Injured} {
			if count, err := strconv.ParseInt(given[field.Name()], 10, 64); err == nil && count >= 0 {
				values = append(values, field.Set(min(count, mostCasualties)))
			}
		}
	}
	return values
}

// plainText removes the characters that steer a terminal or reverse a line. A refusal would strand the form on its
// phone, whose owner can't see what he has pasted.
func plainText(text string) string {
	return strings.TrimSpace(strings.Map(func(r rune) rune {
		switch {
		case r == '\t':
			return ' '
		case r != '\n' && unicode.In(r, unicode.Cc, unicode.Bidi_Control):
			return -1
		}
		return r
	}, text))
}

func oneLine(text string) string {
	line := []rune(strings.Join(strings.Fields(plainText(text)), " "))
	return strings.TrimSpace(string(line[:min(len(line), longestName)]))
}

// Photo is one that a form has announced.
type Photo struct {
	Hash attach.Hash
	Size int
}

// announced leaves out an item that can't be read, which the province never writes.
func announced(form map[string]any) (photos []Photo) {
	for _, item := range forms.Announced.Get(form) {
		text, digits, _ := strings.Cut(item, " ")
		hash, isHash := attach.ParseHash(text)
		if size, err := strconv.Atoi(digits); isHash && err == nil {
			photos = append(photos, Photo{hash, size})
		}
	}
	return photos
}

// isIn reports whether the photo is among a form's files.
func (p Photo) isIn(form map[string]any) bool {
	return slices.ContainsFunc(files.Get(form), func(item string) bool {
		file, err := schema.ParseFile(item)
		return err == nil && file.Hash == p.Hash
	})
}
