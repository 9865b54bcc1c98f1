package api

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"reflect"
	"strconv"
	"strings"

	"github.com/danielgtaylor/huma/v2"
	"golang.org/x/text/language"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
)

// Problem is the answer to every request that fails (RFC 9457), with a code for programs.
type Problem struct {
	Type   string        `json:"type" doc:"urn:vungxa:problem: and the code."`
	Title  string        `json:"title" doc:"What kind of problem it is, in the language asked for."`
	Status int           `json:"status" doc:"The HTTP status."`
	Detail string        `json:"detail" doc:"A whole sentence, in the language asked for."`
	Code   string        `json:"code" enum:"invalid,not_found,conflict,unauthenticated,forbidden,rate_limited,read_only,too_large,unavailable,damaged,internal" doc:"The kind of problem. Programs should rely on this, and not on the texts."`
	Errors []ProblemItem `json:"errors,omitempty" nullable:"false" doc:"What is wrong with the request, place by place."`
}

// ProblemItem describes an error in one field or parameter of a request.
type ProblemItem struct {
	Location string `json:"location" doc:"As values.NAME, filters[0].value or limit."`
	Message  string `json:"message" doc:"What is wrong there."`
	Value    string `json:"value,omitempty" doc:"What stood there; never where it could be personal."`
}

var problemType = reflect.TypeFor[Problem]()

type kind struct {
	status int
	title  node.Text
}

var kinds = map[node.Code]kind{
	node.Invalid:         {http.StatusUnprocessableEntity, node.Text{VI: "Yêu cầu chưa đúng", EN: "The request is not valid"}},
	node.NotFound:        {http.StatusNotFound, node.Text{VI: "Không tìm thấy", EN: "Not found"}},
	node.Conflict:        {http.StatusConflict, node.Text{VI: "Đã đổi ở nơi khác", EN: "Changed elsewhere"}},
	node.Unauthenticated: {http.StatusUnauthorized, node.Text{VI: "Chưa đăng nhập", EN: "Not signed in"}},
	node.Forbidden:       {http.StatusForbidden, node.Text{VI: "Không được phép", EN: "Not allowed"}},
	node.RateLimited:     {http.StatusTooManyRequests, node.Text{VI: "Thử quá nhiều lần", EN: "Too many tries"}},
	node.ReadOnly:        {http.StatusForbidden, node.Text{VI: "Chỉ được xem", EN: "Read only"}},
	node.TooLarge:        {http.StatusRequestEntityTooLarge, node.Text{VI: "Quá lớn", EN: "Too large"}},
	node.Unavailable:     {http.StatusServiceUnavailable, node.Text{VI: "Tạm thời chưa được", EN: "Not available now"}},
	node.Damaged:         {http.StatusInternalServerError, node.Text{VI: "Dữ liệu hỏng", EN: "Damaged data"}},
	node.Internal:        {http.StatusInternalServerError, node.Text{VI: "Lỗi chương trình", EN: "An error in the program"}},
}

var internalText = node.Text{
	VI: "Chương trình gặp lỗi không lường trước. Những gì đã lưu vẫn còn nguyên; hãy thử lại, và báo người quản trị nếu còn lỗi.",
	EN: "Something went wrong in the program. What was saved is safe; try again, and tell the administrator if it happens again.",
}

// problemOf converts an error into a Problem. The details of an internal error, or of one that is no node.Error, are
// left to the log.
func problemOf(err error, lang tongue) Problem {
	e := &node.Error{Code: node.Internal}
	errors.As(err, &e)
	k := kinds[e.Code]
	p := Problem{
		Type: "urn:vungxa:problem:" + string(e.Code), Title: lang.say(k.title), Status: k.status,
		Detail: sentence(lang.say(e.Message)), Code: string(e.Code),
	}
	if e.Code == node.Internal {
		p.Detail = lang.say(internalText)
		return p
	}
	for _, f := range e.Fields {
		p.Errors = append(p.Errors, ProblemItem{Location: f.Field, Message: lang.say(f.Message), Value: f.Value})
	}
	return p
}

// sentence capitalizes an error message and ends it with a full stop, unless a colon leads on to its fields.
func sentence(s string) string {
	r := []rune(s)
	if len(r) == 0 {
		return s
	}
	s = strings.ToUpper(string(r[0])) + string(r[1:])
	if !strings.ContainsAny(s[len(s)-1:], ".?!:") {
		s += "."
	}
	return s
}

// refusal carries an error through huma, which asks it for status and headers.
type refusal struct{ err error }

func (r *refusal) Error() string             { return r.err.Error() }
func (r *refusal) GetStatus() int            { return kinds[node.CodeOf(r.err)].status }
func (r *refusal) ContentType(string) string { return "application/problem+json" }

// GetHeaders returns the HTTP headers that huma adds to the error response.
func (r *refusal) GetHeaders() http.Header {
	h := http.Header{}
	retryAfter(h, r.err)
	return h
}

func retryAfter(h http.Header, err error) {
	var late *auth.Delayed
	if errors.As(err, &late) {
		h.Set("Retry-After", strconv.Itoa(late.Seconds()))
	}
}

// refuse wraps a failed operation's error for huma, and logs it if it is the node's fault. By convention, errors
// contain no personal data.
func (s *server) refuse(operation string, err error) error {
	if code := node.CodeOf(err); code == node.Internal || code == node.Damaged {
		s.Log.Error("an operation failed", "operation", operation, "code", code, "error", err)
	}
	return &refusal{err}
}

// tellProblem is the huma.Transformer that converts huma's errors and ours into Problems.
func tellProblem(ctx huma.Context, _ string, v any) (any, error) {
	lang := tongueOf(ctx.Header("Accept-Language"))
	switch v := v.(type) {
	case *refusal:
		return problemOf(v.err, lang), nil
	case *huma.ErrorModel:
		p := problemOf(unread(v, ctx.Operation()), lang)
		p.Status = v.Status
		return p, nil
	}
	return v, nil
}

// writeProblem writes an error response for a handler outside huma.
func writeProblem(w http.ResponseWriter, r *http.Request, err error) {
	trailOf(r.Context()).failed(err)
	p := problemOf(err, tongueOf(r.Header.Get("Accept-Language")))
	b, err2 := json.Marshal(p)
	if err2 != nil {
		panic(fmt.Errorf("a problem always has a JSON form: %w", err2))
	}
	retryAfter(w.Header(), err)
	w.Header().Set("Content-Type", "application/problem+json")
	w.WriteHeader(p.Status)
	_, _ = w.Write(append(b, '\n')) // the client may be gone
}

// Refusing returns a handler that answers every request with an error, for a node that can't be opened just now.
func Refusing(err error) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { writeProblem(w, r, err) })
}

// tongue is the language of a response.
type tongue bool

const (
	vietnamese tongue = false
	english    tongue = true
)

var tongues = language.NewMatcher([]language.Tag{language.Vietnamese, language.English})

func tongueOf(acceptLanguage string) tongue {
	tags, _, err := language.ParseAcceptLanguage(acceptLanguage)
	if err != nil {
		return vietnamese
	}
	_, i, _ := tongues.Match(tags...)
	return tongue(i == 1)
}

func (t tongue) say(text node.Text) string {
	if t == english {
		return text.EN
	}
	return text.VI
}

// explain logs an error that a handler reports within its answer, and returns what the caller may be told of it.
func (s *server) explain(operation string, err error) *label {
	_ = s.refuse(operation, err) // for the log
	return &label{VI: problemOf(err, vietnamese).Detail, EN: problemOf(err, english).Detail}
}
