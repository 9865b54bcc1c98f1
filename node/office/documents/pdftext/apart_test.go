package pdftext

import (
	"crypto/sha256"
	"fmt"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/testkit"
)

// onLaptop returns the same office as seen from a second machine, which has just synced.
func (o *office) onLaptop() *office {
	other := *o
	other.box = o.Laptop("00001")
	other.start()
	o.Sync(o.box, other.box)
	return &other
}

func TestDocumentStaysPendingIfTheLaterOfTwoReadingsIsIncomplete(t *testing.T) {
	o := newOffice(t)
	hashes := o.setFiles("a.pdf", "annex.pdf")
	laptop := o.onLaptop()
	testkit.Check(t, o.keep(hashes[0], letter))
	testkit.Check(t, o.keep(hashes[1], "Okapi"))
	o.Advance(time.Minute)
	testkit.Check(t, laptop.keep(hashes[0], letter))
	o.Sync(o.box, laptop.box)
	testkit.Equal(t, "the unread files", o.unread().Files, hashes[1:])
	testkit.Equal(t, "pending", o.pending(), 1)

	testkit.Check(t, o.keep(hashes[1], "Okapi"))
	testkit.Check(t, laptop.keep(hashes[1], "Okapi"))
	o.Sync(o.box, laptop.box)
	for _, machine := range []*office{o, laptop} {
		testkit.Equal(t, "found by both files", o.found(machine.box, "quagga")+o.found(machine.box, "okapi"), 2)
		testkit.Equal(t, "pending in the end", machine.pending(), 0)
	}
}

func TestTextThatAnotherMachineHasKeptIsNotSentAgain(t *testing.T) {
	o := newOffice(t)
	laptop := o.onLaptop()
	testkit.Check(t, o.keep(o.hash, letter))
	testkit.Check(t, laptop.keep(o.hash, letter))
	o.Sync(o.box, laptop.box)
	before := o.box.Revision("documents")
	testkit.Check(t, o.keep(o.hash, letter)) // Another page was reading it meanwhile.
	testkit.Equal(t, "further saves", o.box.Revision("documents")-before, 0)
}

func TestAnAnnexThatIsNoPDFDoesNotKeepAnotherMachineInDoubt(t *testing.T) {
	o := newOffice(t)
	o.setFiles("a.pdf", "annex.xlsx")
	annex := fmt.Sprintf("%x", sha256.Sum256([]byte("annex.xlsx")))
	texts := map[string]string{o.hash: scattered, annex: ""}
	testkit.Check(t, o.keep(o.hash, scattered))
	testkit.Check(t, o.keep(annex, ""))
	laptop := o.onLaptop()
	for _, file := range laptop.unread().Files {
		testkit.Check(t, laptop.keep(file, texts[file]))
	}
	testkit.Equal(t, "pending and found", []int{laptop.pending(), o.found(laptop.box, "hộ tịch")}, []int{0, 0})
}

func TestAMachineWithoutOCRCrowdsOutNoWordsWithAScannersText(t *testing.T) {
	o := newOffice(t)
	testkit.Check(t, o.keep(o.hash, "Số 47/QĐ-UBND\nLượng thuốc khử trùng"))
	laptop := o.onLaptop()
	testkit.Check(t, laptop.keep(o.hash, "Ký bởi Sở\n"+numbered("lirng%x", 3000)))
	o.Sync(o.box, laptop.box)
	for _, words := range []string{"thuốc khử trùng", "47/QĐ-UBND"} {
		testkit.Equal(t, "found on both by "+words, o.found(o.box, words)+o.found(laptop.box, words), 2)
	}
}
