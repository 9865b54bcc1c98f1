//go:build linux && integration

package systemtest

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/vungxa/vungxa/node/office/documents/dispatch"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

// The contents of files are JSON strings, which is what page.ask reads and writes.
const (
	signedDecision = "%PDF-1.7 quyết định đã ký"
	signedReply    = "%PDF-1.7 báo cáo đã ký"
)

func asFile(text string) (content []byte, hash string) {
	content = []byte(`"` + text + `"`)
	return content, fmt.Sprintf("%x", sha256.Sum256(content))
}

func provinceDecision(subject string) dispatch.ProvinceDocument {
	content, _ := asFile(signedDecision)
	return dispatch.ProvinceDocument{
		Number: "905/QĐ-UBND", Date: "2026-03-02", Issuer: "UBND tỉnh Cao Bằng", Kind: "Quyết định", Subject: subject,
		Files: []dispatch.DispatchFile{{Name: "905.pdf", Content: content}},
	}
}

// newPostalProvince founds a province whose offices have joined, and hold their own series of numbers.
func newPostalProvince(t *testing.T, communes ...string) (province *place, offices []*place) {
	dir := t.TempDir()
	province = &place{name: "province", dir: filepath.Join(dir, "province")}
	told(t, "mật khẩu quản trị\n"+passphrase+"\n", "province", "new", "--practice", "--dir", province.dir,
		"--province", "04", "--admin", "Lò Thị Mẫu", "--password-stdin", "--listen", ownAddress())
	province.begun(t)
	for _, commune := range communes {
		office := founded(t, dir, commune, commune)
		told(t, "", "join", province.invited(t, commune), "--yes", "--dir", office.dir)
		offices = append(offices, office)
	}
	told(t, passphrase+"\n", "province", "certify", "--dir", province.dir, "--password-stdin")
	for _, office := range offices {
		office.joined(t)
		province.has(t, office.dossier(t, "Nông Văn Mẫu"))
		holder := values{"device": testkit.Must(datadir.ReadDevice(office.dir)).String()}
		for _, series := range []string{"numbering/series/documents", "numbering/series/outgoing"} {
			testkit.Check(t, office.page.ask("PUT", series+"/holder", holder, nil))
			testkit.Check(t, office.page.ask("POST", series+"/confirm", values{"last": 40}, nil))
		}
	}
	return province, offices
}

// arrived waits until an office's incoming register has exactly one document with a subject.
func (p *place) arrived(t *testing.T, subject string) (document record) {
	t.Helper()
	eventually(t, subject+" at "+p.name, func() error {
		all, err := p.page.all("documents")
		found := 0
		for _, r := range all {
			if r.Values["TrichYeu"] == subject {
				document, found = r, found+1
			}
		}
		if err == nil && found != 1 {
			err = fmt.Errorf("it has %d", found)
		}
		return err
	})
	return document
}

func (p *place) readFile(collection, id, text string) error {
	var got string
	_, hash := asFile(text)
	err := p.page.ask("GET", "collections/"+collection+"/records/"+id+"/files/"+hash, nil, &got)
	if err == nil && got != text {
		err = fmt.Errorf("the file has %q", got)
	}
	return err
}

func (p *place) hasFile(t *testing.T, collection, id, text string) {
	t.Helper()
	eventually(t, "a file at "+p.name, func() error { return p.readFile(collection, id, text) })
}

func (p *place) step(t *testing.T, collection, id, move string, said values) {
	t.Helper()
	body := values{"version": testkit.Must(p.page.get(collection, id)).Version}
	if said != nil {
		body["values"] = said
	}
	testkit.Check(t, p.page.ask("POST", "collections/"+collection+"/records/"+id+"/moves/"+move, body, nil))
}

// sendOutgoing drafts, signs and issues a document with a file, and sends it.
func (p *place) sendOutgoing(t *testing.T, draft values, to ...string) string {
	t.Helper()
	draft["Loai"], draft["NguoiKy"], draft["KyHieu"] = "BC", "Hoàng Văn Mẫu", "BC-UBND"
	id := testkit.Must(p.page.create("outgoing", draft)).ID
	p.step(t, "outgoing", id, "sign", nil)
	p.step(t, "outgoing", id, "issue", nil)
	testkit.Check(t, p.page.ask("POST", "collections/outgoing/records/"+id+"/files?name=bc.pdf", signedReply, nil))
	_, hash := asFile(signedReply)
	eventually(t, "a number, and the dispatch", func() error {
		return p.page.ask("POST", "dispatch/outgoing/"+id, dispatch.DispatchRequest{To: to, Files: []string{hash}}, nil)
	})
	return id
}

// sees waits until a sender is told some states, each as "CODE STATE NUMBER REASON REPLIES".
func (p *place) sees(t *testing.T, path string, want ...string) {
	t.Helper()
	eventually(t, "the states at "+p.name, func() error {
		var status dispatch.DispatchStatus
		err := p.page.ask("GET", path, nil, &status)
		var got []string
		for _, a := range status.Addressees {
			words := []string{a.Code, a.State, a.Number, a.Reason}
			for _, reply := range a.Replies {
				words = append(words, reply.Number)
			}
			got = append(got, strings.Join(strings.Fields(strings.Join(words, " ")), " "))
		}
		if err == nil && strings.Join(got, "; ") != strings.Join(want, "; ") {
			err = fmt.Errorf("they are %q", got)
		}
		return err
	})
}

// TestADecisionReachesThreeCommunesAndIsAnswered has one of the communes get everything by USB drive.
func TestADecisionReachesThreeCommunesAndIsAnswered(t *testing.T) {
	t.Parallel()
	province, offices := newPostalProvince(t, "01273", "01279", "01290")
	near, other, far := offices[0], offices[1], offices[2]
	far.offline(t)

	var sent dispatch.ProvinceDocumentSent
	testkit.Check(t, province.page.ask("POST", "province/documents", provinceDecision("Chống rét"), &sent))
	status := "province/documents/" + sent.ID
	province.sees(t, status, "01273 arrived", "01279 arrived", "01290 queued")
	carry(t, province, far)
	carry(t, province, far)
	for _, office := range offices {
		document := office.arrived(t, "Chống rét")
		testkit.Equal(t, "the number and issuer", []any{document.Values["SoVanBan"], document.Values["CoQuan"]},
			"[905/QĐ-UBND UBND tỉnh Cao Bằng]")
		office.hasFile(t, "documents", document.ID, signedDecision)
	}

	near.step(t, "documents", near.arrived(t, "Chống rét").ID, "register", nil)
	other.step(t, "documents", other.arrived(t, "Chống rét").ID, "return", values{"LyDo": "Thiếu phụ lục"})
	decision := far.arrived(t, "Chống rét").ID
	far.step(t, "documents", decision, "register", nil)
	if own := fmt.Sprint(far.arrived(t, "Chống rét").Values["So"]); !strings.HasPrefix(own, "1-") {
		t.Errorf("the machine's own number is %q", own)
	}
	task := testkit.Must(far.page.create("tasks", values{"TuVanBan": decision}))
	if !strings.Contains(fmt.Sprint(task.Values), "Chống rét") {
		t.Errorf("the task doesn't say what it is about: %v", task.Values)
	}
	reply := far.sendOutgoing(t, values{"TuVanBan": decision, "TrichYeu": "Kết quả chống rét"}, "04", "01273")
	far.sees(t, "dispatch/outgoing/"+reply, "04 queued", "01273 queued")

	carry(t, far, province)
	province.sees(t, status, "01273 registered 41", "01279 returned Thiếu phụ lục", "01290 registered 41 41/BC-UBND")
	province.hasFile(t, "outgoing", reply, signedReply)
	copied := near.arrived(t, "Kết quả chống rét")
	testkit.Equal(t, "the reply's issuer", copied.Values["CoQuan"], "UBND xã Bảo Lâm")
	near.hasFile(t, "documents", copied.ID, signedReply)
	near.step(t, "documents", copied.ID, "keep", nil)
	province.sees(t, "dispatch/outgoing/"+reply, "04 arrived", "01273 registered 42")
	carry(t, province, far)
	far.sees(t, "dispatch/outgoing/"+reply, "04 arrived", "01273 registered 42")
}

// TestTheEntryOfADocumentComesBeforeItsFile lets the sender's machine lack the file for a while.
func TestTheEntryOfADocumentComesBeforeItsFile(t *testing.T) {
	t.Parallel()
	province, offices := newPostalProvince(t, "01273", "01290")
	sender, addressee := offices[0], offices[1]
	province.process.stop(t, syscall.SIGTERM)
	sender.sendOutgoing(t, values{"TrichYeu": "Sửa đường"}, "01290")
	sender.process.stop(t, syscall.SIGTERM)
	attachments, aside := filepath.Join(sender.dir, datadir.DirAttachments), sender.dir+"-files"
	testkit.Check(t, errors.Join(os.Rename(attachments, aside), province.run(), sender.run()))

	document := addressee.arrived(t, "Sửa đường")
	testkit.Equal(t, "the file is there", addressee.readFile("documents", document.ID, signedReply) == nil, false)
	sender.process.stop(t, syscall.SIGTERM)
	testkit.Check(t, errors.Join(os.RemoveAll(attachments), os.Rename(aside, attachments), sender.run()))
	addressee.hasFile(t, "documents", document.ID, signedReply)
}
