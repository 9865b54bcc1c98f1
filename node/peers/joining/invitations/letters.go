package invitations

import (
	"bytes"
	_ "embed" // the letter
	"html/template"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/office/dossiers/slips"
	"github.com/vungxa/vungxa/node/packs"
)

// lettersPage is the HTML template of the printed invitation letters.
//
//go:embed letters.html
var lettersPage string

var lettersForm = template.Must(template.New("letters").Parse(lettersPage))

// bodies names each organisation as the form that founds an office does.
var bodies = map[string]string{"": "Ủy ban nhân dân", "party": "Cơ quan Đảng", "front": "Mặt trận Tổ quốc"}

// printed is the content of an invitation letter.
type printed struct {
	Commune, Address, Code, Until, By string
	CommuneCode                       string
	QR                                template.HTML
}

// Typed returns the text on a letter that is typed or scanned: the province's address and the code.
func (i *Invitation) Typed(address string) string { return address + "/" + i.Code }

// Letters returns a self-contained HTML document for printing, with one page for each invitation.
func (d *Desk) Letters(address string, invitations []*Invitation) ([]byte, error) {
	var all []printed
	for _, i := range invitations {
		qr, err := slips.Picture(i.Typed(address))
		if err != nil {
			return nil, err
		}
		until := time.UnixMilli(i.UntilMS).In(deadline.Vietnam).Format("02/01/2006")
		letter := printed{Commune: d.presentName(i.Commune), Address: address, Code: i.Code, Until: until, QR: qr}
		letter.CommuneCode = i.Commune
		if isPerson(i.By) {
			letter.By = i.By
		}
		all = append(all, letter)
	}
	var out bytes.Buffer
	organisation := packs.Organisation(d.Province.Code)
	err := lettersForm.Execute(&out, map[string]any{
		"Province": d.Province.Name, "Letters": all, "Centre": d.Province == places.Country,
		"Organisation": organisation, "Body": bodies[organisation],
	})
	return out.Bytes(), err
}

// isPerson reports whether an inviter is named as a person. An account on the server, a token and the recovery sheet
// mean nothing to the commune.
func isPerson(by string) bool {
	return !strings.HasPrefix(by, "console:") && !strings.HasPrefix(by, "program:") && by != "tờ khôi phục"
}
