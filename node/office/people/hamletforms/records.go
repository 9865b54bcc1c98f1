package hamletforms

import (
	"encoding/json"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/fields"
)

// Collection holds the forms. A pack without it has no hamlets' phones.
const Collection = "hamlet_forms"

const (
	keeper  = "hamletforms"
	program = "vungxa" // the author of what no officer saves
)

var slips = fields.Declare[struct {
	fields.Collection
	Hamlet    fields.Text   `field:"Thon"`
	Forms     fields.List   `field:"Mau"`
	Printed   fields.Number `field:"InLuc"`
	Withdrawn fields.Flag   `field:"DaThuHoi"`
}]("hamlet_slips", keeper)

var forms = fields.Declare[struct {
	fields.Collection
	Hamlet    fields.Text   `field:"Thon"`
	Form      fields.Text   `field:"Mau"`
	Slip      fields.Text   `field:"MaQR"`
	Name      fields.Text   `field:"VeAi"`
	Answers   fields.List   `field:"TraLoi"` // of [answer.item]; never empty until the form is erased
	Written   fields.Number `field:"GhiLuc"` // by the phone's clock, so only evidence
	Received  fields.Number `field:"NhanLuc"`
	Danger    fields.Text   `field:"NguyHiem"`
	Dead      fields.Number `field:"Chet"`
	Missing   fields.Number `field:"MatTich"`
	Injured   fields.Number `field:"BiThuong"`
	Announced fields.List   `field:"AnhSeGui"` // "SHA256 SIZE" for each photo
	Corrects  fields.Text   `field:"Sua"`      // the ID of the record of the form that this one replaces

	// The office writes these.
	Held     fields.Number `field:"XaNhan"`
	Record   fields.Text   `field:"BanGhi"`
	Returned fields.Text   `field:"TraLai"`          // a key of reasons
	Reported fields.Flag   `field:"DaBaoCao"`        // for 1.3.0: a disaster report covers its casualties
	Unharmed fields.Flag   `field:"KhongThuongVong"` // its record has no casualties now, or is deleted
	Notes    fields.List   `field:"SoCuaHo"`         // of [note.item]
	Compared fields.Text   `field:"DaSoHo"`          // a [digest]
}](Collection, keeper)

// files is the field of a form's photos, as [schema.File] items.
const files fields.List = "TepDinhKem"

// What an office has done with a form.
const (
	stateWaiting  = "waiting"
	stateEntered  = "entered"
	stateReturned = "returned"
)

// stateOf returns a form's state. Entering beats a return that another machine has made meanwhile.
func stateOf(form map[string]any) string {
	switch {
	case forms.Record.Has(form):
		return stateEntered
	case forms.Returned.Has(form):
		return stateReturned
	}
	return stateWaiting
}

// isErased reports whether a form has lost its name, answers and photos. It keeps its state.
func isErased(form map[string]any) bool { return !forms.Answers.Has(form) }

// casualties returns how many people a form reports as dead, missing or injured.
func casualties(form map[string]any) int64 {
	return forms.Dead.Get(form) + forms.Missing.Get(form) + forms.Injured.Get(form)
}

// casualtyFields are in the order of a [toll].
var casualtyFields = []fields.Number{forms.Dead, forms.Missing, forms.Injured}

// answered returns how many of the three numbers a form has. One that 1.3.0 has stored has only those above 0.
func answered(form map[string]any) (n int) {
	for _, field := range casualtyFields {
		if field.Has(form) {
			n++
		}
	}
	return n
}

// reasons are why a form can be returned. They are fixed, so that nothing about citizens travels down to a phone.
var reasons = map[string]node.Text{
	"duplicate": {VI: "Trùng phiếu", EN: "A duplicate"},
	"unclear":   {VI: "Chưa rõ, hãy ghi lại", EN: "Unclear, write it again"},
	"elsewhere": {VI: "Không thuộc xã", EN: "Not a matter for the commune"},
	"call":      {VI: "Hãy gọi cho xã", EN: "Telephone the office"},
}

// answer is what a form says in one field. Its label is the phone's, for a field that no longer exists.
type answer struct {
	Name  string `json:"name"`
	Label string `json:"label"`
	Value string `json:"value"`
}

// item returns the answer as it is stored.
func (a answer) item() string {
	text, _ := json.Marshal(a) // Strings always encode.
	return string(text)
}

// answersOf returns a form's answers. An item that can't be read becomes the value of an answer without a name.
func answersOf(form map[string]any) (all []answer) {
	for _, item := range forms.Answers.Get(form) {
		var a answer
		if json.Unmarshal([]byte(item), &a) != nil {
			a = answer{Value: item}
		}
		all = append(all, a)
	}
	return all
}
