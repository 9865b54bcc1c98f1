package workspace

import (
	"cmp"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/node/packs/procedures"
	"github.com/vungxa/vungxa/node/records/fields"
)

var incoming = fields.Declare[struct {
	fields.Collection
	Issuer fields.Text `field:"CoQuan"`
}]("documents", "")

// builtInProcedures returns the names of the built-in procedures, by their codes.
var builtInProcedures = sync.OnceValues(func() (map[string]procedures.Found, error) {
	list, err := procedures.All()
	if err != nil {
		return nil, err
	}
	byCode := map[string]procedures.Found{}
	for p := range list.Each {
		byCode[p.Code] = p
	}
	return byCode, nil
})

// shortName returns what a row calls a dossier's procedure, or "" where the written name has to be shown. What an
// officer has written in her own words is never shortened.
func (w *Workspace) shortName(code, written string) string {
	known, err := builtInProcedures()
	if err != nil {
		w.Log.Warn("the built-in procedures can't be read", "error", err)
	}
	switch p := known[code]; {
	case written == "":
		return cmp.Or(p.Short, p.Name, code)
	case strings.HasSuffix(strings.ToLower(p.Name), strings.ToLower(written)):
		return p.Short
	}
	return ""
}
