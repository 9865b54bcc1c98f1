//go:build integration

package daemon_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/backups"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/server/requests"
)

type object = map[string]any

// pluck prints parts of an answer, named by paths such as "asks.0.state".
func pluck(answer any, paths string) string {
	var parts []string
	for path := range strings.FieldsSeq(paths) {
		v := answer
		for step := range strings.SplitSeq(path, ".") {
			list, _ := v.([]any)
			fields, _ := v.(object)
			v = fields[step]
			if i, err := strconv.Atoi(step); err == nil && i < len(list) {
				v = list[i]
			}
		}
		parts = append(parts, fmt.Sprint(v))
	}
	return strings.Join(parts, " | ")
}

// sees waits until parts of a page's answer are as wanted.
func (b *browser) sees(page, paths, want string) {
	b.t.Helper()
	eventually(b.t, page+" "+paths, func() error {
		if got := pluck(b.ask("GET", page, nil), paths); got != want {
			return fmt.Errorf("got %s, want %s", got, want)
		}
		return nil
	})
}

func (b *browser) isRefused(status int, path string, body any) {
	b.t.Helper()
	if got, err := b.post(path, body); got != status {
		b.t.Errorf("%s %.200v: status %d, %v; want %d", path, body, got, err, status)
	}
}

// anOffice is founded alone, beside a province that runs.
func anOffice(t *testing.T) (province *daemon.Daemon, dir string) {
	dir = filepath.Join(t.TempDir(), "office")
	if _, err := daemon.Found(t.Context(), dir, officeRequest(), foundingOptions()); err != nil {
		t.Fatal(err)
	}
	return foundedProvince(t), dir
}

// An office that never has a line joins late, and each stick takes back what it has brought about.
func TestAsksAndRulesByStick(t *testing.T) {
	t.Parallel()
	province, dir := anOffice(t)
	admin, stick, ctx := signIn(t, province), t.TempDir(), t.Context()
	must := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	admin.ask("POST", "province/rules", aRule("copy_fees", "2020-01-01", object{"TrangDau": 3000, "TrangSau": 1500}))
	admin.ask("POST", "province/invitations", object{"communes": []string{"01290"}, "days": 3})
	office, err := daemon.OpenSticks(dir, foundingOptions())
	must(nil, err)
	must(office.JoinBy(ctx, provincejoin.Request{Code: province.Letter("01290"), Stick: stick}))
	admin.ask("POST", "province/certify", object{"passphrase": passphrase, "stick": stick})
	must(office.JoinBy(ctx, provincejoin.Request{Stick: stick, Yes: true}))
	closed(t, office)
	office, err = daemon.OpenSticks(dir, foundingOptions())
	must(nil, err)
	defer closed(t, office)
	ride := func() {
		t.Helper()
		for _, d := range []*daemon.Daemon{province, office, province} {
			must(d.SwapStick(ctx, usbdrive.StickOrder{Path: stick}))
		}
	}
	send := func(kind string) string {
		return "province/asks/" + pluck(admin.ask("POST", "province/asks", object{"kind": kind, "text": "Cầu còn đi được không?", "due": "2100-01-01"}), "id")
	}
	const replies = "offices.0.state offices.0.replies.0.outcome offices.0.replies.1.outcome"

	question, log, backup, withdrawn := send("question"), send("log"), send("backup"), send("log")
	doctor, verify, files := send("doctor"), send("verify"), send("files")
	admin.ask("DELETE", withdrawn, nil)
	admin.sees(question, "offices.0.state", "queued")
	ride()
	admin.sees("rules", "rules.0.applied", "[01290]")
	admin.sees(question, "offices.0.state overdue", "arrived | false")
	admin.sees(log, replies, "answered | logged | <nil>")
	admin.sees(withdrawn, "open "+replies, "false | arrived | <nil> | <nil>")
	admin.sees(backup, replies, "failed | no-place | <nil>")
	const result = " offices.0.replies.0.report.findings.0.result"
	admin.sees(doctor, replies, "answered | checked | <nil>")
	admin.sees(verify, replies+result, "answered | checked | <nil> | ok")
	admin.sees(files, replies+result, "answered | checked | <nil> | ok")

	place := filepath.Join(t.TempDir(), "backups")
	must(office.BackUp(ctx, backups.BackupOrder{To: place}))
	again := send("backup")
	before, _, _ := office.Asked().Machine.LastBackup()
	must(nil, office.Asked().AskHelp(ctx, "lan", "Lan", "/", "Máy in kẹt"))
	ride()
	admin.sees(backup, replies, "answered | no-place | same-disk")
	admin.sees(again, replies, "answered | same-disk | <nil>")
	admin.sees(log, replies, "answered | logged | <nil>")
	if after, _, _ := office.Asked().Machine.LastBackup(); after <= before {
		t.Error("the machine reports a backup that it didn't make")
	}
	for at, want := range map[int]bool{16: false, 17: true} { // midnight in Vietnam
		later := requests.Reader{Records: province.Engine(), Pack: province.Pack(), Now: func() time.Time { return time.Date(2100, 1, 1, at, 0, 0, 0, time.UTC) }}
		if all, err := later.Asks(""); err != nil || all[0].Kind != requests.Question || all[0].Overdue != want || all[1].Overdue {
			t.Errorf("at %d UTC on the last day: %+v, %v", at, all[0], err)
		}
	}

	must(nil, os.RemoveAll(place))
	unplugged := send("backup")
	admin.ask("PUT", "province/help/"+pluck(admin.ask("GET", "province/asks", nil), "helps.0.id"), object{"text": "Mở nắp sau"})
	admin.sees("province/asks", "helps.0.state", "answered")
	must(nil, office.Asked().Reply(ctx, "Lan", filepath.Base(question), "Còn"))
	ride()
	admin.sees(unplugged, replies, "failed | unplugged | <nil>")
	admin.sees(question, "open offices.0.replies.0.text", "false | Còn")
	admin.sees("province/asks", "helps.0.state", "arrived")
	if helps, err := office.Asked().Helps(ctx, "lan"); err != nil || helps[0].Answer != "Mở nắp sau" {
		t.Errorf("the office has %+v, %v", helps, err)
	}
}

func TestAsksAndRulesByLine(t *testing.T) {
	t.Parallel()
	province, dir := anOffice(t)
	office := running(t, dir)
	admin, officer := signIn(t, province), signIn(t, office)
	officer.ask("POST", "help", object{"text": "In phiếu ra ô vuông", "page": "/c/dossiers"})
	officer.sees("asks", "helps.0.state", "saved")
	triesRules(t, admin)
	sendsRules(admin, officer, func() { joinProvince(t, province, office) })

	admin.sees("province/asks", "helps.0.text helps.0.page helps.0.machine.name", "In phiếu ra ô vuông | /c/dossiers | "+office.ClaimsOf().Name)
	officer.sees("asks", "helps.0.state", "asked")
	help := pluck(officer.ask("GET", "asks", nil), "helps.0.id")
	for _, answer := range []string{"Cài phông chữ", "Cài phông chữ Noto"} {
		admin.ask("PUT", "province/help/"+help, object{"text": answer})
		officer.sees("asks", "helps.0.state helps.0.answer", "arrived | "+answer)
		officer.ask("POST", "help/"+help+"/read", nil)
		admin.sees("province/asks", "helps.0.state", "read")
	}

	id := pluck(admin.ask("POST", "province/asks", object{"kind": "message", "text": "Thứ Sáu họp", "due": "2100-01-01"}), "id")
	admin.sees("province/asks", "asks.0.counts", "map[arrived:1]")
	officer.ask("POST", "asks/"+id+"/replies", object{"text": ""})
	admin.sees("province/asks?commune=01290", "asks.0.open asks.0.offices.0.replies.0.outcome", "false | read")

	admin.isRefused(422, "province/asks", object{"kind": "question", "text": " ", "due": "2100-01-01"})
	admin.isRefused(422, "province/asks", object{"kind": "log", "due": "2001-01-01"})
	admin.isRefused(422, "province/asks", object{"kind": "log", "due": "2100-01-01", "communes": []string{"99999"}})
	admin.isRefused(404, "help", object{"text": "x"})
	officer.isRefused(404, "province/asks", object{"kind": "log", "due": "2100-01-01"})
	officer.isRefused(404, "asks/none/replies", object{"text": "x"})
	officer.isRefused(422, "help", object{"text": "\n"})
}
