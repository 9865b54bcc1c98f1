package discovery

import (
	"strings"

	"github.com/vungxa/vungxa/node/places"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/sync/identity"
)

// IsNamed reports whether a text names a machine, by its own name, its office's, or both. Accents and case are ignored.
// After the machine's name, the office's may lack its kind, such as "Xã".
func IsNamed(text string, c identity.Claims) bool {
	text = schema.Fold(strings.TrimSpace(text))
	if office, ok := strings.CutPrefix(text, schema.Fold(c.Name)+","); ok && places.IsCalled(c.Issuer, office) {
		return true
	}
	return text == schema.Fold(c.Name) || text == schema.Fold(c.Issuer)
}
