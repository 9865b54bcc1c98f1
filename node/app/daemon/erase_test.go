//go:build integration

package daemon_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/peers/joining/officejoin"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/node/testkit/remains"
)

// stoppable runs a node until stop is called or the test ends.
func stoppable(t *testing.T, dir string) (d *daemon.Daemon, stop func()) {
	t.Helper()
	d = testkit.Must(daemon.New(dir, inviting()))
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- errors.Join(d.Run(ctx), d.Close()) }()
	stop = sync.OnceFunc(func() {
		cancel()
		if err := <-ended; err != nil {
			t.Error(err)
		}
	})
	t.Cleanup(stop)
	return d, stop
}

// patiently is like eventually, and allows for the rest that a node takes between two purges.
func patiently(t *testing.T, what string, holds func() error) {
	t.Helper()
	late := time.After(time.Minute)
	for err := holds(); err != nil; err = holds() {
		select {
		case <-time.After(50 * time.Millisecond):
		case <-late:
			t.Fatalf("%s: %v", what, err)
		}
	}
}

// purged returns an error unless a node has erased something, and has purged its files since.
func purged(d *daemon.Daemon) error {
	mark, err := d.Engine().Local("erasure-purged", "count")
	if count := d.Engine().ErasedCount(); err == nil && string(mark) != fmt.Sprint(count) {
		err = fmt.Errorf("%s has purged %q of %d operations", d.ClaimsOf().Name, mark, count)
	}
	return err
}

func inRaft(t *testing.T, dir, word string) bool {
	return bytes.Contains(remains.Raft(t, dir), []byte(word))
}

// An office has three machines and a province. One laptop is away while a dossier is erased, and edits it meanwhile.
// Another gets the office's records only afterwards, from a USB drive.
func TestErasedWordsAreNowhere(t *testing.T) {
	t.Parallel()
	const word, kept = "uaggamarker", "kapimarker" // The search index has them in lower case.
	dirs := map[string]string{"box": filepath.Join(t.TempDir(), "box"), "province": filepath.Join(t.TempDir(), "hub")}
	testkit.Must(daemon.Found(t.Context(), dirs["box"], officeRequest(), foundingOptions()))
	config := testkit.Must(datadir.ReadConfig(dirs["box"]))
	config.Sync = nobodyThere(t) // Otherwise the first invitation reopens the node.
	testkit.Check(t, config.Write(dirs["box"]))
	testkit.Must(daemon.FoundProvince(t.Context(), dirs["province"], founding.ProvinceRequest{
		Province: "04", Officer: "Lò Thị Mẫu", Password: "mật khẩu quản trị", Passphrase: passphrase,
		HTTP: "127.0.0.1:0", Listen: ownAddress(), Practice: true,
	}, foundingOptions()))
	box, stopBox := stoppable(t, dirs["box"])
	page := signIn(t, box)
	for _, name := range []string{"away", "stick"} {
		code, address := page.invited()
		n := newcomer(t)
		testkit.Must(n.Join(t.Context(), officejoin.Request{Code: code, Address: address, Machine: name}, page.agreeing))
		dirs[name] = n.Dir
	}
	province, stopProvince := stoppable(t, dirs["province"])
	joinProvince(t, province, box)
	away, stopAway := stoppable(t, dirs["away"])

	scan := schema.File{Hash: putFile(t, box, "scan of Q"+word), Size: 20, Type: "text/plain", Name: word + ".txt"}
	write := func(d *daemon.Daemon, id *crdt.RecordID, values map[string]any) crdt.RecordID {
		change := engine.Change{Collection: "dossiers", Record: id, Values: values}
		return testkit.Must(d.Engine().Save(t.Context(), engine.Save{
			Officer: "hoa", Class: crdt.ClassRecords, Changes: []engine.Change{change},
		}))[0]
	}
	id := write(box, nil, map[string]any{"ChuHoSo": "Q" + word, "MaTTHC": "1.001193", "TepDinhKem": []string{scan.Item()}})
	write(box, nil, map[string]any{"ChuHoSo": "O" + kept, "MaTTHC": "1.001193"})
	testkit.Check(t, box.Engine().PutDraft("hoa", "dossiers."+id.String(), []byte(word)))
	patiently(t, "the scan, at the laptop and the province", func() error {
		if !testkit.Must(away.Attachments().Has(scan.Hash)) || !testkit.Must(province.Attachments().Has(scan.Hash)) {
			return errors.New("not yet")
		}
		return nil
	})
	stopAway()
	testkit.Equal(t, "Raft's files have the word before", inRaft(t, dirs["province"], word), true)
	testkit.Equal(t, "the search finds the word before", len(found(t, dirs["away"], word)) > 0, true)
	away = office(t, dirs["away"])
	write(away, &id, map[string]any{"DiaChi": "Bản " + word, "Phi": int64(8000)})
	closed(t, away)
	key, backups, oldImage := recoveryKey(t), filepath.Join(t.TempDir(), "backups"), remains.Copy(t, dirs["away"])
	backUp(t, box, backups, key.Recipient().String())

	order := map[string]any{"records": []string{"dossiers/" + id.String()}}
	order["mark"] = page.ask("POST", "erasures/plan", order)["mark"]
	order["reason"], order["password"] = "theo đơn đề nghị", officeRequest().Password
	page.ask("POST", "erasures", order)
	waitingAre := func(want ...string) {
		t.Helper()
		patiently(t, "the receipts", func() error {
			var names []string
			for _, m := range page.ask("GET", "erasures", nil)["orders"].([]any)[0].(map[string]any)["waiting"].([]any) {
				names = append(names, m.(map[string]any)["name"].(string))
			}
			if fmt.Sprint(names) != fmt.Sprint(want) {
				return fmt.Errorf("waiting for %q", names)
			}
			return nil
		})
	}
	waitingAre("away", "stick")
	_, stopAway = stoppable(t, dirs["away"])
	waitingAre("stick")
	patiently(t, "the late edit, purged at the province", func() error {
		v, err := province.Engine().Get(t.Context(), "dossiers", id)
		if err == nil && v.Values["Phi"] == nil {
			err = errors.New("it hasn't arrived")
		}
		return errors.Join(err, purged(box), purged(province))
	})
	feed, _ := json.Marshal(page.ask("GET", "changes", nil))
	testkit.Equal(t, "the change feed has the erased and the kept word",
		[]bool{bytes.Contains(feed, []byte(word)), bytes.Contains(feed, []byte(kept))}, []bool{false, true})

	byStick, drive := office(t, dirs["stick"]), t.TempDir()
	to := []string{byStick.ClaimsOf().Device.String()}
	closed(t, byStick)
	testkit.Must(box.ExportStick(t.Context(), usbdrive.Request{Path: drive, To: to}))
	backUp(t, box, backups)
	stopAway()
	stopBox()
	stopProvince()

	// Nothing runs for the drive's reader, so it obeys no order: it holds exactly what the drive had.
	byStick = testkit.Must(daemon.New(dirs["stick"], inviting()))
	testkit.Must(byStick.ImportStick(t.Context(), usbdrive.Request{Path: drive}))
	testkit.Check(t, byStick.Close())
	dirs["later backup"] = filepath.Join(t.TempDir(), "restored")
	testkit.Must(restore(dirs["later backup"], backups, key))
	for name, dir := range dirs {
		testkit.Equal(t, name+" has the erased word in", found(t, dir, word), []string{})
		testkit.Equal(t, name+" has the kept word", len(found(t, dir, kept)) > 0, true)
	}
	testkit.Equal(t, "Raft's files have the erased word", inRaft(t, dirs["province"], word), false)

	// A machine that is put back to before the order obeys it at its first contact.
	stoppable(t, dirs["box"])
	restored, stopRestored := stoppable(t, oldImage)
	patiently(t, "the restored machine's purge", func() error { return purged(restored) })
	stopRestored()
	testkit.Equal(t, "the restored machine has the word in", strings.Join(found(t, oldImage, word), " "), "")
}

func TestADocumentsTextIsSealedAndGoneAfterItsErasure(t *testing.T) {
	t.Parallel()
	const phrase = "treo uaggamarker" // Only the whole text has it: the synced words begin with "treo cau".
	dir := filepath.Join(t.TempDir(), "box")
	testkit.Must(daemon.Found(t.Context(), dir, officeRequest(), foundingOptions()))
	box, stop := stoppable(t, dir)
	file := schema.File{Hash: putFile(t, box, "a letter"), Size: 8, Type: "application/pdf", Name: "a.pdf"}
	id := testkit.Must(box.Engine().Save(t.Context(), engine.Save{
		Officer: "hoa", Class: crdt.ClassRecords, Changes: []engine.Change{{
			Collection: "documents", Values: map[string]any{"TrichYeu": "Đơn", "TepDinhKem": []string{file.Item()}},
		}},
	}))[0].String()
	text := map[string]any{"file": attach.Hash(file.Hash).String(), "text": "treo cầu " + phrase}
	signIn(t, box).ask("PUT", "reading/documents/"+id, text)
	key, backups := recoveryKey(t), filepath.Join(t.TempDir(), "backups")
	backUp(t, box, backups, key.Recipient().String())
	stop()
	testkit.Equal(t, "places with the text: only the decrypted store", len(found(t, dir, phrase)), 1)
	restored := filepath.Join(t.TempDir(), "restored")
	testkit.Must(restore(restored, backups, key))
	testkit.Equal(t, "a backup has it in", found(t, restored, phrase), []string{})

	box, stop = stoppable(t, dir)
	page, order := signIn(t, box), map[string]any{"records": []string{"documents/" + id}}
	order["mark"] = page.ask("POST", "erasures/plan", order)["mark"]
	order["reason"], order["password"] = "theo đơn đề nghị", officeRequest().Password
	page.ask("POST", "erasures", order)
	patiently(t, "the purge", func() error { return purged(box) })
	stop()
	testkit.Equal(t, "after the erasure it is in", found(t, dir, "uaggamarker"), []string{})
}
