package discovery

import (
	"strings"

	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/sync/identity"
)

// IsNamed reports whether a text names a machine, by its own name, its office's, or both. Accents and case are ignored.
// After the machine's name, the office's may lack its kind, such as "Xã".
func IsNamed(text string, c identity.Claims) bool {
	text = fold.Text(strings.TrimSpace(text))
	if office, ok := strings.CutPrefix(text, fold.Text(c.Name)+","); ok && places.IsCalled(c.Issuer, office) {
		return true
	}
	return text == fold.Text(c.Name) || text == fold.Text(c.Issuer)
}
