package hamletquestions

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/succession"
	"github.com/vungxa/vungxa/node/base/text/units"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// Collection holds the requests. An office whose pack lacks it can't ask its hamlets.
const Collection = "hamlet_questions"

const (
	keeper  = "hamletquestions"
	program = "vungxa" // the author of what no officer saves
)

// The limits of a request and of an answer. The pack has those of a request's words.
const (
	MaxQuestions = 8
	MaxText      = 200 // characters of a short text
	maxDecimals  = 4
	idsPerItem   = 200 // as many as fit in an item of a list
)

var requests = fields.Declare[struct {
	fields.Collection
	Title     fields.Text   `field:"TieuDe"`
	Text      fields.Text   `field:"NoiDung"`
	Due       fields.Number `field:"Han"`
	Hamlets   fields.Text   `field:"CacThon"` // a code on each line
	Questions fields.List   `field:"CauHoi"`  // of [HamletQuestion] in JSON, without its label
	Labels    fields.List   `field:"LoiHoi"`
	Asked     fields.Number `field:"HoiLuc"`
	Officer   fields.Text   `field:"CanBo"`
	Report    fields.Text   `field:"BaoCao"`
	Closed    fields.Flag   `field:"DaDong"` // false from the start, so that the index lists the open ones
	Withdrawn fields.Flag   `field:"DaThuHoi"`
	Known     fields.List   `field:"DaBiet"`  // of [knownItems]
	Shown     fields.Number `field:"HienLuc"` // The province writes it.
}](Collection, keeper)

var openings = fields.Declare[struct {
	fields.Collection
	Request fields.Text   `field:"YeuCau"`
	Hamlet  fields.Text   `field:"Thon"`
	Opened  fields.Number `field:"MoLuc"`
}]("hamlet_openings", keeper)

// AnswerFields are what the answers from phones and those that officers type in have in common.
type AnswerFields struct {
	Request  fields.Text   `field:"YeuCau"` // the ID of its record
	Hamlet   fields.Text   `field:"Thon"`
	Values   fields.List   `field:"GiaTri"`  // "KEY: VALUE" for numbers, yes and no
	Words    fields.List   `field:"LoiDap"`  // the same for short texts, which can be erased
	Replaces fields.List   `field:"ThayCho"` // of [packIDs]
	Received fields.Number `field:"NhanLuc"`
}

// answers are those from phones. Only the province creates them.
var answers = fields.Declare[struct {
	fields.Collection
	AnswerFields
	Slip fields.Text `field:"MaQR"`
	Held fields.Flag `field:"XaNhan"` // The office writes it.
}]("hamlet_answers", keeper)

// typed are the answers that officers have typed in.
var typed = fields.Declare[struct {
	fields.Collection
	AnswerFields
	Officer   fields.Text `field:"CanBo"`
	TakenBack fields.Flag `field:"DaHuy"` // It was a mistake, so it says nothing and replaces nothing.
}]("hamlet_typed_answers", keeper)

// The kinds of a question.
const (
	Number = "number" // not negative, with at most 12 digits before its point and 4 after it
	YesNo  = "yesno"  // "true" or "false"
	Text   = "text"   // one line
)

// HamletQuestion is one of a request's questions.
type HamletQuestion struct {
	Key   string `json:"key,omitempty" maxLength:"8" doc:"The node sets it: 1 for the first question, and so on."`
	Label string `json:"label,omitempty" maxLength:"1000"`
	Kind  string `json:"kind" enum:"number,yesno,text"`
	Unit  string `json:"unit,omitempty" maxLength:"30"`
	Place string `json:"place,omitempty" maxLength:"200" doc:"Where the answers go in the report. No phone gets it."`
	Whole bool   `json:"whole,omitempty" doc:"The node sets it: the question counts things, so it takes no fraction."`
}

// countsThings reports whether a question's unit, or else its label, names something that is counted one by one.
func (q HamletQuestion) countsThings() bool {
	return q.Kind == Number && units.IsCount(cmp.Or(q.Unit, units.Counted(q.Label)))
}

// HamletRequest is what an officer has asked, or a notice if it has no questions. Its words are empty once erased.
type HamletRequest struct {
	ID        string           `json:"id"`
	Title     string           `json:"title"`
	Text      string           `json:"text"`
	DueMS     int64            `json:"due_ms,omitempty"`
	Hamlets   []string         `json:"hamlets" nullable:"false" doc:"Their codes on the day of asking."`
	Questions []HamletQuestion `json:"questions" nullable:"false"`
	AskedMS   int64            `json:"asked_ms"`
	Officer   string           `json:"officer"`
	Report    string           `json:"report,omitempty" doc:"The report that it was asked for. No phone gets it."`
	Closed    bool             `json:"closed" doc:"A withdrawn request is closed too."`
	Withdrawn bool             `json:"withdrawn"`

	known   []string // the short IDs of the answers that a closing machine had
	shownMS int64    // since when the province shows it, by its own clock
}

// requestOf leaves out a question that can't be read, which this program never writes.
func requestOf(record engine.Placed) HamletRequest {
	v := record.Values
	r := HamletRequest{
		ID: record.ID.String(), Title: requests.Title.Get(v), Text: requests.Text.Get(v), DueMS: requests.Due.Get(v),
		Hamlets:   strings.FieldsFunc(requests.Hamlets.Get(v), func(r rune) bool { return r == '\n' }),
		Questions: []HamletQuestion{}, AskedMS: requests.Asked.Get(v), Officer: requests.Officer.Get(v),
		Report: requests.Report.Get(v), Closed: requests.Closed.Get(v), Withdrawn: requests.Withdrawn.Get(v),
		known: unpackIDs(requests.Known.Get(v)), shownMS: requests.Shown.Get(v),
	}
	labels := requests.Labels.Get(v)
	for i, item := range requests.Questions.Get(v) {
		var q HamletQuestion
		if json.Unmarshal([]byte(item), &q) != nil {
			continue
		}
		if i < len(labels) {
			q.Label = labels[i]
		}
		q.Whole = q.countsThings()
		r.Questions = append(r.Questions, q)
	}
	return r
}

// values returns what is stored of a new request.
func (r HamletRequest) values() []fields.Value {
	var questions, labels []string
	for _, q := range r.Questions {
		labels, q.Label, q.Whole = append(labels, q.Label), "", false
		item, _ := json.Marshal(q) // Strings always encode.
		questions = append(questions, string(item))
	}
	values := []fields.Value{
		requests.Title.Set(r.Title), requests.Text.Set(r.Text), requests.Hamlets.Set(strings.Join(r.Hamlets, "\n")),
		requests.Questions.Set(questions), requests.Labels.Set(labels), requests.Asked.Set(r.AskedMS),
		requests.Officer.Set(r.Officer), requests.Report.Set(r.Report), requests.Closed.Set(false),
	}
	if r.DueMS != 0 {
		values = append(values, requests.Due.Set(r.DueMS))
	}
	return values
}

// hamletFor returns the asked hamlet for which a slip or an answer with some code speaks, or "" if there is none.
// Hamlets that were both asked stay apart when they merge, because each has counted only its own part.
func (r HamletRequest) hamletFor(changes *succession.Map, code string) string {
	if slices.Contains(r.Hamlets, code) {
		return code
	}
	successor := changes.Successor(code)
	if slices.Contains(r.Hamlets, successor) {
		return successor
	}
	for _, asked := range r.Hamlets {
		if changes.Successor(asked) == successor {
			return asked
		}
	}
	return ""
}

// openingKey returns the key of the record that says when a hamlet opened a request.
func openingKey(request, hamlet string) string { return request + "/" + hamlet }

// HamletAnswer is what a hamlet has said once. On a notice it has no values, and says that the head has read it.
type HamletAnswer struct {
	ID         string            `json:"id"`
	Values     map[string]string `json:"values" doc:"By the question's key. A question that was left out has none."`
	ReceivedMS int64             `json:"received_ms"`
	Officer    string            `json:"officer,omitempty" doc:"Who typed it in. An answer from a phone has none."`
	Late       bool              `json:"late,omitempty" doc:"It arrived after the request was closed."`

	hamlet   string
	replaces []string // the IDs of records
}

// answerOf reads a record of either collection of answers. It leaves Officer and Late to its caller.
func answerOf(record engine.Placed) HamletAnswer {
	v := record.Values
	a := HamletAnswer{
		ID: record.ID.String(), Values: map[string]string{}, ReceivedMS: answers.Received.Get(v),
		hamlet: answers.Hamlet.Get(v), replaces: unpackIDs(answers.Replaces.Get(v)),
	}
	for _, item := range slices.Concat(answers.Values.Get(v), answers.Words.Get(v)) {
		if key, value, ok := strings.Cut(item, ": "); ok {
			a.Values[key] = value
		}
	}
	return a
}

var plainNumber = lazyregexp.New(`^\d{1,12}(\.\d{1,4})?$`)

// answerValues checks an answer to the request, and returns what is stored of it in either collection. An empty value
// is a question that was left out. The error is of the kind [node.Invalid], and quotes no value.
func (r HamletRequest) answerValues(a HamletAnswer) ([]fields.Value, error) {
	var values, words []string
	for _, key := range slices.Sorted(maps.Keys(a.Values)) {
		i := slices.IndexFunc(r.Questions, func(q HamletQuestion) bool { return q.Key == key })
		if i < 0 {
			return nil, node.Errorf(node.Invalid, "Lần hỏi này không có câu hỏi đó.", "the request has no such question")
		}
		switch kind, value := r.Questions[i].Kind, oneLine(a.Values[key]); {
		case value == "":
		case kind == Text && utf8.RuneCountInString(value) <= MaxText:
			words = append(words, key+": "+value)
		case kind == Number && plainNumber.MatchString(value), kind == YesNo && (value == "true" || value == "false"):
			values = append(values, key+": "+value)
		default:
			return nil, node.Errorf(node.Invalid, "Câu %[1]d: %[2]s.", "question %[1]d: %[3]s",
				i+1, wanted[kind].VI, wanted[kind].EN)
		}
	}
	return []fields.Value{
		answers.Request.Set(r.ID), answers.Hamlet.Set(a.hamlet), answers.Values.Set(values), answers.Words.Set(words),
		answers.Replaces.Set(packIDs(a.replaces)), answers.Received.Set(a.ReceivedMS),
	}, nil
}

var wanted = map[string]node.Text{
	Number: {
		VI: "cần một số không âm, tối đa 12 chữ số và 4 số lẻ",
		EN: "write a number that isn't negative, with at most 12 digits and 4 decimals",
	},
	YesNo: {VI: "cần chọn có hoặc không", EN: "choose yes or no"},
	Text:  node.Textf("chỉ được tối đa %d ký tự", "write at most %d characters", MaxText),
}

// oneLine removes line breaks, and the characters that steer a terminal or reverse a line.
func oneLine(text string) string {
	return strings.Join(strings.FieldsFunc(norm.NFC.String(strings.ToValidUTF8(text, "")), func(r rune) bool {
		return unicode.IsSpace(r) || unicode.In(r, unicode.Cc, unicode.Bidi_Control)
	}), " ")
}

// packIDs puts many IDs into each item, because a list has few items.
func packIDs(ids []string) (items []string) {
	for some := range slices.Chunk(slices.Sorted(slices.Values(ids)), idsPerItem) {
		items = append(items, strings.Join(some, " "))
	}
	return items
}

func unpackIDs(items []string) []string { return strings.Fields(strings.Join(items, " ")) }

// shortID is the half of an answer's ID by which a closing names it, so that thousands fit in one save.
func shortID(id string) string { return id[:len(id)/2] }

// knownItems is like packIDs for the set of a closing, whose items are short.
func knownItems(ids []string) (items []string) {
	for i, id := range ids {
		if i%(crdt.MaxElem/len(shortID(id)+" ")) == 0 {
			items = append(items, shortID(id))
		} else {
			items[len(items)-1] += " " + shortID(id)
		}
	}
	return items
}
