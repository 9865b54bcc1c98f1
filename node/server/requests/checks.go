package requests

import (
	"context"
	"encoding/json"
	"slices"
	"unicode/utf8"

	"github.com/vungxa/vungxa/node"
)

// The kinds of requests for a check, which each machine of an office answers with a [CheckReport].
const (
	Doctor = "doctor" // the checks of `vungxa doctor`
	Verify = "verify" // those of `vungxa verify`
	Files  = "files"  // look for vanished attachments, and get them back
)

// Checked is the outcome of a check, whatever it has found.
const Checked = "checked"

func isCheck(kind string) bool { return kind == Doctor || kind == Verify || kind == Files }

// byMachine reports whether machines answer a kind of request, and not people.
func byMachine(kind string) bool { return kind == Backup || kind == Log || isCheck(kind) }

// CheckReport is what a machine has found in a check. It has no personal data.
type CheckReport struct {
	Findings []CheckFinding `json:"findings" nullable:"false" doc:"The gravest first."`
	Omitted  int            `json:"omitted,omitempty" doc:"How many further findings didn't fit."`
}

// CheckFinding is one result of a check.
type CheckFinding struct {
	ID      string     `json:"id" doc:"What was checked, such as backup or attachments."`
	Result  string     `json:"result" enum:"ok,warning,failed"`
	Finding node.Text  `json:"finding"`
	Advice  *node.Text `json:"advice,omitempty" doc:"What to do."`
}

// maxReport is the limit of the field that holds a report, in characters.
const maxReport = 8000

// encodeReport leaves out the last findings until the report fits into its field.
func encodeReport(findings []CheckFinding) (string, error) {
	for kept := len(findings); ; kept-- {
		b, err := json.Marshal(CheckReport{append([]CheckFinding{}, findings[:kept]...), len(findings) - kept})
		if err != nil || utf8.RuneCount(b) <= maxReport {
			return string(b), err
		}
	}
}

// decodeReport returns nil for a report that can't be read.
func decodeReport(encoded string) (report *CheckReport) {
	if json.Unmarshal([]byte(encoded), &report) != nil || report == nil || report.Findings == nil {
		return nil
	}
	return report
}

// RunChecks answers the requests for checks that this machine still owes. A check may take minutes, so it is apart from
// [Office.Work]. Requests of one kind that have piled up share one run. A check that ctx cuts short stays unanswered.
func (o *Office) RunChecks(ctx context.Context, check func(ctx context.Context, kind string) []CheckFinding) error {
	all, err := o.Asks("")
	if err != nil {
		return err
	}
	// Files come back first, so that the other checks don't report what is mended by then.
	for _, kind := range []string{Files, Doctor, Verify} {
		owed := slices.DeleteFunc(slices.Clone(all), func(a *Ask) bool {
			return a.Kind != kind || !o.AwaitsReply(a, a.Offices[0], o.Device)
		})
		if len(owed) == 0 {
			continue
		}
		report, err := encodeReport(check(ctx, kind))
		if err != nil {
			return err
		}
		if err := ctx.Err(); err != nil {
			return err
		}
		for _, a := range owed {
			if err := o.report(ctx, a, replies.Outcome.Set(Checked), replies.Machine.Set(report)); err != nil {
				return err
			}
		}
	}
	return nil
}

// AwaitsReply reports whether a machine of an office still has to answer a request that is meant for machines. Once
// another one has answered, it has until the last day, so that a new machine skips past requests.
func (r Reader) AwaitsReply(a *Ask, office AskedOffice, device string) bool {
	if !byMachine(a.Kind) || a.Withdrawn || slices.ContainsFunc(office.Replies, AskReply.settles) && a.Due < r.today() {
		return false
	}
	return !slices.ContainsFunc(office.Replies, func(r AskReply) bool { return r.device == device && r.settles() })
}
