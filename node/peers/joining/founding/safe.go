package founding

import (
	"bytes"
	"crypto/ed25519"
	_ "embed" // the document's template
	"errors"
	"html/template"
	"io"
	"time"

	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/identity"
)

//go:embed safe.html
var safeTemplate string

// Safe has the secrets on a server's document for the safe. They are drawn and printed before the server is founded,
// so that no server exists without its document.
type Safe struct {
	Sheet      string // the recovery sheet's code
	Passphrase string // seals Key on the server
	Key        ed25519.PrivateKey
}

// NewSafe draws the secrets.
func NewSafe(rand io.Reader) (*Safe, error) {
	sheet, sheetErr := keyring.NewSheet(rand)
	key, keyErr := identity.NewKey(rand)
	spare, spareErr := identity.NewKey(rand)
	if err := errors.Join(sheetErr, keyErr, spareErr); err != nil {
		return nil, err
	}
	// One line of another key is 64 random bits, in letters that can't be mistaken for each other.
	return &Safe{Sheet: sheet, Passphrase: invitations.Paper(spare)[0], Key: key}, nil
}

// Document returns the HTML page to print for the server of a province, or of the centre.
func (s *Safe) Document(code string, now time.Time) ([]byte, error) {
	p, _, ok := places.Members(code)
	if !ok {
		return nil, errNoProvince(code)
	}
	form, err := template.New("safe").Parse(level.Of(code).Fill(safeTemplate))
	if err != nil {
		return nil, err
	}
	var page bytes.Buffer
	err = form.Execute(&page, map[string]any{
		"Name": p.Name, "Sheet": s.Sheet, "Passphrase": s.Passphrase, "Lines": invitations.Paper(s.Key),
		"Day": now.In(deadline.Vietnam).Format("02/01/2006"),
	})
	return page.Bytes(), err
}

// Complete makes a request one for a protected server with these secrets, which admits invited communes by itself.
func (s *Safe) Complete(r *ProvinceRequest) (err error) {
	r.Key, r.Passphrase, r.Admit = &s.Key, s.Passphrase, true
	r.Sheet, err = keyring.SheetSecret(s.Sheet)
	return err
}
