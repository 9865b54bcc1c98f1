// Package level words a sentence for the level of government that it is about.
//
// Provinces join the centre by the same mechanism as offices join a province, so both levels share their sentences.
// Such a sentence is a template. It is written for a province and its offices, with braces around each word that is
// different at the centre:
//
//	level.Errorf(node.Conflict, "{Văn phòng} này đã kết nối với %s rồi.", "this {office} has joined %s already", name)
//
// A template is filled before its arguments are inserted, so a name or a user's text is never changed.
package level

import (
	"errors"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
)

// Level is named after the authority that admits others.
type Level int

const (
	Province Level = iota // admits the offices of communes
	Centre                // admits provinces
)

// Of returns the level of the server with a code, which is a province's or the country's.
func Of(code string) Level {
	if code == places.Country.Code {
		return Centre
	}
	return Province
}

// vocabulary has each word by level. Its placeholder is the province's word in braces.
var vocabulary = [][Centre + 1]string{
	{"tỉnh", "trung ương"}, {"Tỉnh", "Trung ương"},
	{"xã", "tỉnh"}, {"Xã", "Tỉnh"},
	{"văn phòng", "tỉnh"}, {"Văn phòng", "Tỉnh"},

	{"province", "centre"}, {"a province", "the centre"},
	{"office", "province"}, {"an office", "a province"}, {"offices", "provinces"}, {"Offices", "Provinces"},
	{"commune", "province"}, {"communes", "provinces"}, {"Communes", "Provinces"},
}

// Fill replaces the placeholders of a template.
func (l Level) Fill(template string) string {
	if !strings.Contains(template, "{") {
		return template
	}
	for _, word := range vocabulary {
		template = strings.ReplaceAll(template, "{"+word[Province]+"}", word[l])
	}
	return template
}

// Textf fills a template in each language, and formats both with the same arguments.
func (l Level) Textf(vi, en string, args ...any) node.Text {
	return node.Textf(l.Fill(vi), l.Fill(en), args...)
}

// Errorf is like [node.Errorf], for templates. The error speaks of a province. It also carries its wording for the
// centre, which a caller that knows the level selects with [Level.Select].
func Errorf(code node.Code, vi, en string, args ...any) *node.Error {
	err := node.Errorf(code, Province.Fill(vi), Province.Fill(en), args...)
	centre := node.Errorf(code, Centre.Fill(vi), Centre.Fill(en), args...)
	err.Err = &wordings{province: err.Message, centre: centre.Message, cause: err.Err}
	return err
}

// WithCause records the cause of an error from [Errorf] whose sentence doesn't mention it.
func WithCause(err *node.Error, cause error) *node.Error {
	err.Err.(*wordings).cause = cause
	return err
}

// wordings stands between an error from Errorf and its cause, if it has one.
type wordings struct {
	province, centre node.Text
	cause            error
}

// Error gives the cause's text if there is one, because a caller that unwraps an error is looking for its cause.
func (w *wordings) Error() string {
	if w.cause != nil {
		return w.cause.Error()
	}
	return w.province.EN
}

func (w *wordings) Unwrap() error { return w.cause }

// Select returns an error from [Errorf] in the wording of this level, and any other error unchanged. The result still
// matches the original with [errors.Is].
func (l Level) Select(err error) error {
	var e *node.Error
	if l == Province || !errors.As(err, &e) {
		return err
	}
	w, ok := e.Err.(*wordings)
	if !ok {
		return err
	}
	return &node.Error{Code: e.Code, Message: w.centre, Fields: e.Fields, Err: err}
}
