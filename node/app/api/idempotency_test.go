package api

import (
	"bytes"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/vungxa/vungxa/node"
)

const dossierRecords = "/api/v0/collections/dossiers/records"

func birthOf(name string) fieldValues {
	return fieldValues{"values": fieldValues{"MaTTHC": "1.001193", "ChuHoSo": name}}
}

func (b *tab) keyed(key string) *tab { return b.copy().with(idempotencyHeader, key) }

func (b *tab) newDossier(body fieldValues) (r recordAnswer) {
	b.o.t.Helper()
	b.ask("POST", dossierRecords, body).is(201).read(&r)
	return r
}

func TestSimultaneousCreatesWithOneKeyMakeOneRecordAndUseOneNumber(t *testing.T) {
	b := staffed(t).signIn("clerk")
	before := b.newDossier(birthOf("Lê Trước")).Values["MaHoSo"].(string)
	ids := make([]string, 8)
	var all sync.WaitGroup
	for i := range ids {
		all.Go(func() { ids[i] = b.keyed("click").newDossier(birthOf("Lê Thử")).ID })
	}
	all.Wait()
	if len(slices.Compact(ids)) != 1 {
		t.Errorf("the answers name several records: %v", ids)
	}
	next := b.newDossier(birthOf("Lê Sau")).Values["MaHoSo"]
	if want := strings.TrimSuffix(before, "001") + "003"; next != want {
		t.Errorf("the next number is %v, want %s", next, want)
	}
}

func TestRepeatedCreateReturnsTheFirstRecordAfterARestart(t *testing.T) {
	o := newOffice(t)
	body := birthOf("Lê Thử")
	body["values"].(fieldValues)["MaTrenCong"] = "H01.01-261123-0001" // a second record with it would be refused
	first := o.signIn("lan").keyed("lost").newDossier(body)
	o.listen(make(chan struct{}), false) // a handler that remembers nothing
	if again := o.signIn("lan").keyed("lost").newDossier(body); again.ID != first.ID {
		t.Errorf("got record %s, want %s", again.ID, first.ID)
	}
}

func TestKeyWithOtherContentIsAConflictThatNamesTheFirstRecord(t *testing.T) {
	b := newOffice(t).signIn("lan").keyed("form")
	b.ask("POST", dossierRecords, birthOf("")).problem(node.Invalid) // does not use up the key
	first := b.newDossier(birthOf("Lê Thử"))
	refused := b.ask("POST", dossierRecords, birthOf("Lê Khác")).is(409)
	if !bytes.Contains(refused.raw, []byte(first.Values["MaHoSo"].(string))) {
		t.Errorf("the refusal lacks the number: %s", refused.raw)
	}
	tooLong := strings.Repeat("k", maxIdempotencyKey+1)
	b.keyed(tooLong).ask("POST", dossierRecords, birthOf("Lê Thử")).problem(node.Invalid)
}

func TestCreatesWithoutAKeyOrFromAnotherOfficerStayApart(t *testing.T) {
	o := newOffice(t)
	lan, hung, ids := o.signIn("lan"), o.signIn("hung"), map[string]bool{}
	for _, b := range []*tab{lan, lan, lan.keyed("k"), hung.keyed("k")} {
		ids[b.newDossier(birthOf("Lê Thử")).ID] = true
	}
	if len(ids) != 4 {
		t.Errorf("%d records, want 4", len(ids))
	}
}

func TestRepeatedRequestForATokenOrOfficerGetsTheFirstAnswer(t *testing.T) {
	b := newOffice(t).signIn("lan").keyed("form")
	for path, body := range map[string]fieldValues{
		"/api/v0/office/officers": {"name": "Vàng A Páo", "roles": []string{"mot-cua"},
			"fields": []string{}, "stand_in": ""},
		"/api/v0/office/tokens": {"name": "kho", "rights": []string{"read"}, "collections": []string{"dossiers"}},
	} {
		first, again := b.ask("POST", path, body), b.ask("POST", path, body)
		if !bytes.Equal(first.raw, again.raw) || bytes.Contains(first.raw, []byte(`"detail"`)) {
			t.Errorf("%s answered\n%s and then\n%s", path, first.raw, again.raw)
		}
	}
}
