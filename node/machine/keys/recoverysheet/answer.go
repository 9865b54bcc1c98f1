package recoverysheet

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

// CodeRequest asks the main machine for the code that unlocks one other machine.
type CodeRequest struct {
	Machine string `json:"machine" maxLength:"64" doc:"Its device or its name."`
	Sheet   string `json:"sheet" maxLength:"200" doc:"The code on the office's recovery sheet."`
	Request string `json:"request,omitempty" maxLength:"400" doc:"As that machine or its backup shows it. Left out: the last one that it has sent."`
}

// MachineRecovery unlocks one machine once.
type MachineRecovery struct {
	Code    string `json:"code"`
	Machine string `json:"machine" doc:"Its name."`
	Lost    bool   `json:"lost" doc:"It was reported lost, so a thief may be asking."`
}

// Answer works out the code for one machine in the name of an officer, and records that.
func (s *Service) Answer(ctx context.Context, by string, r CodeRequest) (none MachineRecovery, err error) {
	if _, err := s.Takes(ctx, true); err != nil {
		return none, err
	}
	sheet, err := keyring.SheetSecret(r.Sheet)
	if err != nil {
		return none, err
	}
	state, err := s.State(ctx)
	if err != nil {
		return none, err
	}
	machine, err := choose(state.Machines, r.Machine)
	if err != nil {
		return none, err
	}
	request, err := s.requestFor(machine, sheet, r.Request)
	if err != nil {
		return none, err
	}
	code, subject, err := keyring.AnswerOffice(sheet, request)
	if err != nil {
		return none, err
	}
	if subject != subjectOf(machine.device) { // Its owner may be after a machine that isn't hers.
		return none, node.Errorf(node.Invalid, "Mã yêu cầu này không phải của %s.", "this request isn't from %s",
			machine.Name)
	}
	event := audit.Act{Kind: audit.Recover, By: by, About: machine.Name, Why: "tờ khôi phục", Device: machine.Device}
	if err = s.cfg.Audit(ctx, event); err == nil && machine.Marked {
		err = s.cfg.Notify(ctx, notices.Notice{Leaders: true, Text: node.Textf(
			"%s đã dùng tờ khôi phục của văn phòng để lấy mã mở %s. Máy đó đọc được hồ sơ hạn chế.",
			"%s used the office's recovery sheet to get a code for %s, which reads restricted records.",
			by, machine.Name)})
	}
	if err != nil {
		return none, err
	}
	return MachineRecovery{Code: code, Machine: machine.Name, Lost: machine.Lost}, nil
}

// choose returns the one machine that has a device or a name.
func choose(machines []SheetMachine, text string) (SheetMachine, error) {
	named := slices.DeleteFunc(slices.Clone(machines), func(m SheetMachine) bool {
		return m.Device != text && !strings.EqualFold(m.Name, strings.TrimSpace(text))
	})
	if len(named) == 1 {
		return named[0], nil
	}
	e := node.Errorf(node.NotFound, "%q không chỉ đúng một máy khác của văn phòng. Hãy dùng mã của máy:",
		"%q doesn't name exactly one other machine of this office; use the number of the one that you mean:", text)
	for _, m := range machines {
		e.Fields = append(e.Fields, node.FieldError{Field: m.Device, Message: node.Text{VI: m.Name, EN: m.Name}})
	}
	return SheetMachine{}, e
}

// requestFor returns the request to answer, which is the typed one if there is any. It refuses a sheet whose answer is
// known to be of no use.
func (s *Service) requestFor(machine SheetMachine, sheet keyring.Secret, typed string) (string, error) {
	key, err := keyring.OfficeKeyOf(sheet)
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case err != nil:
		return "", err
	case s.dayOf(keyText(key)) == "":
		return "", node.Errorf(node.Invalid, "Đây không phải tờ khôi phục của văn phòng.",
			"this isn't a recovery sheet of the office")
	case strings.TrimSpace(typed) != "":
		return typed, nil
	case machine.Day == "":
		return "", node.Errorf(node.NotFound,
			"%s chưa gửi mã yêu cầu. Hãy gõ mã yêu cầu hiện trên máy đó. Nếu không có, máy đó dùng tờ riêng của nó.",
			"%s hasn't sent a request. Type the one that it shows; if it shows none, it has a sheet of its own",
			machine.Name)
	case machine.key != keyText(key):
		day, _ := time.Parse(time.DateOnly, machine.Day) // It was formatted that way.
		return "", node.Errorf(node.Invalid,
			"Theo lần đồng bộ cuối, %s dùng một tờ khác, in ngày %s. "+
				"Hãy gõ tờ đó, hoặc gõ mã yêu cầu hiện trên máy đó.",
			"when it last synced, %s took another sheet, printed on %s; type that one, or the request that it shows",
			machine.Name, day.Format("02/01/2006"))
	}
	return machine.request, nil
}
