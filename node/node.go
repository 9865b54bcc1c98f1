// Package node defines the errors and bilingual texts that a node's packages share. An [Error] carries a code, which
// the API maps to an HTTP status and the command line to an exit code. It also carries a message that tells a person
// what happened, where, and what to do about it.
package node

import (
	"errors"
	"fmt"
	"slices"
)

// Code says what kind of failure an Error is.
type Code string

// The kinds of failure that an Error can have. They are part of the HTTP interface ("code" in a problem).
const (
	Invalid         Code = "invalid"         // the input is malformed; the user can correct it
	NotFound        Code = "not_found"       // there is no such thing
	Conflict        Code = "conflict"        // the request conflicts with the current state
	Unauthenticated Code = "unauthenticated" // no session, or a wrong secret
	Forbidden       Code = "forbidden"       // not for this officer or this role
	RateLimited     Code = "rate_limited"    // too many tries
	ReadOnly        Code = "read_only"       // this node accepts no saves
	TooLarge        Code = "too_large"       // over a limit that the message names
	Unavailable     Code = "unavailable"     // temporary: busy, closing, or another instance is running
	Damaged         Code = "damaged"         // stored data is corrupt
	Internal        Code = "internal"        // a fault of the program
)

// Error is a failure that is reported to a user or an API client.
type Error struct {
	Code    Code
	Message Text         // a whole sentence; no personal data
	Fields  []FieldError // what is wrong with the input, place by place
	Err     error        // the cause, for the log
}

// Text is a user-facing message in Vietnamese and English.
type Text struct {
	VI string `json:"vi" yaml:"vi" doc:"In Vietnamese."`
	EN string `json:"en" yaml:"en" doc:"In English."`
}

// Textf formats a Text from the same arguments in both languages. An argument that is a Text gives each language its
// own wording.
func Textf(vi, en string, args ...any) Text {
	inVI, inEN := slices.Clone(args), slices.Clone(args)
	for i, arg := range args {
		if text, ok := arg.(Text); ok {
			inVI[i], inEN[i] = text.VI, text.EN
		}
	}
	return Text{VI: fmt.Sprintf(vi, inVI...), EN: fmt.Sprintf(en, inEN...)}
}

// FieldError says what is wrong with one field of the input. Value is not set
// where it could be personal.
type FieldError struct {
	Field   string
	Message Text
	Value   string
}

// Errorf returns an Error whose two messages are formatted from the same arguments. Error arguments are translated for
// the Vietnamese message where possible, and a [Text] stands in each message's language. Both formats may use %w.
func Errorf(code Code, vi, en string, args ...any) *Error {
	inVI, inEN := slices.Clone(args), slices.Clone(args)
	for i, arg := range args {
		switch arg := arg.(type) {
		case error:
			inVI[i] = spoken{arg}
		case Text:
			inVI[i], inEN[i] = arg.VI, arg.EN
		}
	}
	err := fmt.Errorf(en, inEN...)
	message := Text{VI: fmt.Errorf(vi, inVI...).Error(), EN: err.Error()}
	return &Error{Code: code, Message: message, Err: errors.Unwrap(err)}
}

// Error returns the English message, followed by the field errors.
func (e *Error) Error() string {
	s := e.Message.EN
	for _, f := range e.Fields {
		s += fmt.Sprintf("; %s: %s", f.Field, f.Message.EN)
	}
	return s
}

func (e *Error) Unwrap() error { return e.Err }

// Reason returns the message and field errors of the Error in err's chain as one bilingual text. Without such an Error
// it returns err's own text, translated where possible.
func Reason(err error) Text {
	var e *Error
	if !errors.As(err, &e) {
		return Text{VI: vietnamese(err), EN: err.Error()}
	}
	return Text{VI: e.in(func(t Text) string { return t.VI }), EN: e.in(func(t Text) string { return t.EN })}
}

func (e *Error) in(language func(Text) string) string {
	s := language(e.Message)
	for _, f := range e.Fields {
		s += " " + f.Field + ": " + language(f.Message)
	}
	return s
}

// FieldsOf returns the names of the fields that the Error in err's chain is about.
func FieldsOf(err error) (names []string) {
	if e := (*Error)(nil); errors.As(err, &e) {
		for _, f := range e.Fields {
			names = append(names, f.Field)
		}
	}
	return names
}

// CodeOf returns the Code of the Error in err's chain, or Internal if there is none.
func CodeOf(err error) Code {
	var e *Error
	if errors.As(err, &e) {
		return e.Code
	}
	return Internal
}
