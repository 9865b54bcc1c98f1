package questions

import (
	_ "embed"
	"slices"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/ml/tokenize"
	"github.com/vungxa/vungxa/node/records/schema"
)

// The states that a question can ask for.
const (
	received = "received"
	open     = "open"
	overdue  = "overdue"
	dueThen  = "due"
	soon     = "soon"    // due within three days
	running  = "running" // open and not overdue
	expires  = "expires" // due in a period, and without one overdue
	resolved = "resolved"
	doneLate = "late"
	inTime   = "in_time"
)

// opposites are the states after "không" or "chưa".
var opposites = map[string]string{
	resolved: open, "handling": open, overdue: running, dueThen: running, expires: running,
	inTime: doneLate, doneLate: inTime,
}

//go:embed phrases.txt
var phrasesFile string

// meaning is what a phrase can stand for.
type meaning struct {
	list  string // a kind of the phrase book, a code list's id, or a flag's field
	value any
	label node.Text
}

var fixed = sync.OnceValue(func() []definition { return readDefinitions(phrasesFile) })

func plain(text string) string { return tokenize.Plain(tokenize.Split(text, maxWords)) }

// book returns the meanings of a question's phrases, the office's own with the fixed ones.
func (o Office) book(question []tokenize.Word) book {
	b := book{entries: map[string][]*entry{}, question: tokenize.Plain(question), accented: hasAccents(question)}
	add := func(phrase string, m meaning) {
		if strings.Contains(b.question, plain(phrase)) {
			b.entry(wordingOf(phrase)).add(m)
		}
	}
	listed := map[string]bool{}
	for _, c := range o.Pack.Collections {
		if c.Place != "" || c.KPI == nil {
			continue
		}
		add(c.Label.VI, meaning{list: "register", value: c.ID})
		if o.Leader != nil && !o.Leader.may(schema.Read) {
			listed[listOf(c, c.AssignedField)] = true // A reading would tell her the officers' names.
		}
		for _, f := range c.Fields {
			if list := o.Pack.CodeLists[f.List]; f.Filter && list != nil && !listed[f.List] {
				listed[f.List] = true
				for _, item := range list.Items {
					if f.List == fieldsOfWork && item.Code == item.Label.VI {
						continue
					}
					for _, phrase := range waysToSay(item.Label.VI, f.List == listOf(c, c.AssignedField), f.Name == c.Working().Hamlet) {
						add(phrase, meaning{f.List, item.Code, item.Label})
					}
				}
			}
		}
	}
	for _, d := range fixed() {
		if !b.needs(d.wording) {
			continue
		}
		if list := o.Pack.CodeLists[d.kind]; list != nil {
			item, _ := list.Item(d.value)
			b.entry(d.wording).add(meaning{d.kind, item.Code, item.Label})
		} else if d.kind == "flag" {
			b.entry(d.wording).add(meaning{list: d.value, value: true})
		} else if d.kind == strings.ToLower(d.kind) { // a state means more than a status of the same name
			e := b.entry(d.wording)
			e.meanings, e.common = []meaning{{list: d.kind, value: d.value}}, true
		}
	}
	o.addVocabulary(b)
	return b
}

// fieldsOfWork is the list that officers and dossiers share. An item without a code of its own was made for officers.
// The counter doesn't write it into dossiers, so filtering by it would find none.
const fieldsOfWork = "LinhVuc"

var (
	hamletWords = []string{"thôn", "bản", "xóm", "ấp", "buôn", "làng", "tổ dân phố", "tổ", "khu phố"}
	titles      = []string{"anh", "chị", "ông", "bà", "cô", "chú", "đồng chí", "cán bộ"}
)

// waysToSay returns a name as it is, a person's by title and given name, and a hamlet's with
// any word for a hamlet.
func waysToSay(name string, person, hamlet bool) []string {
	name = strings.ToLower(strings.Join(strings.Fields(name), " "))
	all, short, before := []string{name}, name, []string(nil)
	if person {
		short, before = name[strings.LastIndex(name, " ")+1:], titles
	}
	if hamlet {
		before = hamletWords
		if i := slices.IndexFunc(before, func(word string) bool { return strings.HasPrefix(name, word+" ") }); i >= 0 {
			short = name[len(before[i])+1:]
		}
	}
	if strings.Contains(short, " ") {
		all = append(all, short)
	}
	for _, word := range before {
		all = append(all, word+" "+short, word+" "+name)
	}
	return all
}
