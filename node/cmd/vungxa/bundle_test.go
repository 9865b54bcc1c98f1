package main

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
)

// A script learns what came of an import from how it ends.
func TestWhatAnImportEndsWith(t *testing.T) {
	for _, m := range []struct {
		states  string
		refused bool
		want    error
	}{
		{"taken", false, nil}, {"arrived foreign", false, nil}, {"waiting", false, nil},
		{"taken altered", false, errDamage}, {"short", false, errDamage}, {"partial taken", false, errDamage}, {"taken stuck", false, errDamage},
		{"taken stranger", false, errRowsLeft}, {"refused", false, errRowsLeft}, {"unknown", false, errRowsLeft}, {"taken", true, errRowsLeft},
	} {
		var files []usbdrive.StickFile
		for _, state := range strings.Fields(m.states) {
			f := usbdrive.StickFile{State: state}
			if m.refused {
				f.Refused = append(f.Refused, jsontype.Label(node.Text{VI: "vì", EN: "why"}))
			}
			files = append(files, f)
		}
		if got := notTaken(files); !errors.Is(got, m.want) {
			t.Errorf("%s: %v; want %v", m.states, got, m.want)
		}
	}
	for _, states := range []string{"", "foreign", "ours"} {
		var files []usbdrive.StickFile
		if states != "" {
			files = append(files, usbdrive.StickFile{State: states})
		}
		if err := notTaken(files); node.CodeOf(err) != node.NotFound {
			t.Errorf("%q: %v", states, err)
		}
	}
}

// What was written is told once, and what wasn't with a way out and nothing of the system's.
func TestWhatIsSaidOfAStick(t *testing.T) {
	const readOnly = `{"name":"Tỉnh","files":[],"problem":{"vi":"Không ghi được","en":"It can't"},"read_only":true}`
	for _, m := range []struct {
		written  string
		imported bool
		says     string
		fails    bool
	}{
		{`{"name":"Tỉnh","files":["A","B"],"bytes":5,"entries":1234,"attachments":2,"more":true,"problem":null}`, false,
			"Gửi Tỉnh: 1.234 lần lưu trong 2 gói dữ liệu, 5 byte. Chỉ tính là đang trên đường đi, cho tới khi biên nhận về.\n    cùng 2 tệp đính kèm\nChưa đủ chỗ cho tất cả. Cắm USB khác rồi chạy lại với --go-on.\n", false},
		{`{"name":"Tỉnh","files":[],"more":true,"problem":{"vi":"USB hết chỗ, chưa ghi được gì.","en":"Full."}}`, false, "", true},
		{readOnly, false, "", true},
		{readOnly, true, "Gửi Tỉnh: chưa để lại được biên nhận vì USB bị khóa ghi; nó đi ở lần ghi USB sau, hoặc khi có đường truyền. Muốn ghi ngay thì gạt chốt khóa ghi rồi chạy lại lệnh này.\n", false},
		{`{"name":"Tỉnh","files":[],"problem":null}`, true, "Gửi Tỉnh: không có gì mới.\n", false},
	} {
		var w usbdrive.StickWritten
		if err := json.Unmarshal([]byte(m.written), &w); err != nil {
			t.Fatal(err)
		}
		var out strings.Builder
		c := &console{out: &out}
		c.stickWritten(w, m.imported)
		err := notWritten(usbdrive.StickSwapped{Written: []usbdrive.StickWritten{w}}, m.imported)
		if out.String() != m.says || (err != nil) != m.fails {
			t.Errorf("%s: %q, %v", m.written, out.String(), err)
		}
	}
}

func TestImportOfARequestToJoinNamesCertify(t *testing.T) {
	p := newTypist(t)
	p.foundProvince()
	command := bundleImportCmd{From: t.TempDir(), carrying: carrying{Dir: p.dir}}
	if err := command.Run(t.Context(), p.console); !errors.Is(err, errNothingOnDrive) {
		t.Fatalf("an empty drive: %v", err)
	}
	p.output(os.WriteFile(filepath.Join(command.From, "VXABCD.ASK"), []byte("a request"), 0o600))
	err := command.Run(t.Context(), p.console)
	want := "vungxa province certify --dir " + osfile.Quote(p.dir) + " --stick " + osfile.Quote(command.From)
	for _, p.english = range []bool{true, false} {
		if node.CodeOf(err) != node.NotFound || !strings.Contains(explain(p.console, err), want) {
			t.Errorf("got %v, want an error that names %s", err, want)
		}
	}
}

func TestInspectListsRequestsToJoinAndAnswers(t *testing.T) {
	p := newTypist(t)
	p.foundProvince()
	for name, want := range map[string]string{
		"VXABCD.ASK": "VXABCD.ASK: a request to join.",
		"vxabcd.ans": "vxabcd.ans: an answer to a request to join.",
		"letter.txt": "The USB drive has no files from this program.",
	} {
		command := bundleInspectCmd{From: t.TempDir(), carrying: carrying{Dir: p.dir}}
		p.output(os.WriteFile(filepath.Join(command.From, name), []byte("content"), 0o600))
		said := p.output(command.Run(t.Context(), p.console))
		if !strings.HasPrefix(said, want) || strings.Count(said, "\n") != 1 {
			t.Errorf("with %s: got %q, want only %q", name, said, want)
		}
	}
}

func TestImportOfAnAnswerNamesJoin(t *testing.T) {
	p := newTypist(t)
	p.types("a long password 1\n")
	office := newCmd{Dir: p.dir, Commune: "01290", Officer: "Lò Thị Mẫu", PasswordStdin: true}
	office.Practice = true
	p.output(office.Run(t.Context(), p.console))
	command := bundleImportCmd{From: t.TempDir(), carrying: carrying{Dir: p.dir}}
	if err := command.Run(t.Context(), p.console); !errors.Is(err, errNothingOnDrive) {
		t.Fatalf("an empty drive: %v", err)
	}
	p.output(os.WriteFile(filepath.Join(command.From, "VXABCD.ANS"), []byte("an answer"), 0o600))
	err := command.Run(t.Context(), p.console)
	want := "vungxa join --stick " + osfile.Quote(command.From) + " --dir " + osfile.Quote(p.dir)
	for _, p.english = range []bool{true, false} {
		if node.CodeOf(err) != node.NotFound || !strings.Contains(explain(p.console, err), want) {
			t.Errorf("got %v, want an error that names %s", err, want)
		}
	}
}

func TestAnExportThatWithholdsSavesEndsAsPartlyDone(t *testing.T) {
	written := usbdrive.StickWritten{Files: []string{"VXAAAAAA.VXB"}}
	written.Withheld = append(written.Withheld, jsontype.Label(node.Text{VI: "vì", EN: "why"}))
	if err := notWritten(usbdrive.StickSwapped{Written: []usbdrive.StickWritten{written}}, false); !errors.Is(err, errRowsLeft) {
		t.Errorf("got %v; want %v", err, errRowsLeft)
	}
}
