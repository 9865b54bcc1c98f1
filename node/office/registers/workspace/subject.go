package workspace

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/node/packs/procedures"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// subjectOf returns the name of the person whom a dossier is about, such as the child or the dead. That is the
// applicant if its procedure is known to ask for no such name. It returns "" if the dossier doesn't say, and reports
// whether its procedure asks for that name.
func (w *Workspace) subjectOf(c *schema.Collection, values map[string]any) (name string, isAsked bool) {
	asked, _ := w.Pack().Successors.AsAsked(c, values)
	questions := c.Questions(asked)
	if len(questions) == 0 {
		return "", false
	}
	field := c.Person.Name
	namesSubject := func(q schema.Question) bool { return slices.Contains(c.Answers.Subjects, q.Field) }
	if i := slices.IndexFunc(questions, namesSubject); i >= 0 {
		field, isAsked = questions[i].Field, true
	}
	name = strings.TrimSpace(fields.Text(field).Get(values))
	if schema.IsNone(name) {
		return "", isAsked
	}
	return name, isAsked
}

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
