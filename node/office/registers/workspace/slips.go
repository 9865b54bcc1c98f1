package workspace

import (
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/dossiers/slips"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// PrintedSlip is a slip that was printed for a record.
type PrintedSlip struct {
	Form  string         `json:"form" enum:"receipt,missing,refusal,apology,stop-request,stopped" doc:"Which slip it was."`
	Title jsontype.Label `json:"title" doc:"The slip's title."`
	AtMS  int64          `json:"at_ms" doc:"When it was printed, in Unix milliseconds."`
	By    string         `json:"by" doc:"The name of the officer who printed it."`
}

// SlipOf returns the view model of a printed slip.
func SlipOf(p slips.Slip) PrintedSlip {
	title, _ := slips.TitleOf(p.Form) // a newer program's form has no title
	return PrintedSlip{p.Form, jsontype.Label(title), p.Printed.UnixMilli(), p.Values["officer"]}
}

// PrintedOf lists the slips that were printed for a record.
func PrintedOf(c *schema.Collection, v *engine.View) *jsontype.List[PrintedSlip] {
	out := &jsontype.List[PrintedSlip]{}
	for _, p := range reception.Printed(c, v) {
		*out = append(*out, SlipOf(p))
	}
	return out
}
