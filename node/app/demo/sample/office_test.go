package sample

import (
	"fmt"
	"regexp"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/packs"
)

func TestAnOfficeHasEveryRegisterAndNoLinkLeadsNowhere(t *testing.T) {
	pack, err := packs.Commune()
	if err != nil {
		t.Fatal(err)
	}
	now := time.Date(2027, 1, 4, 1, 0, 0, 0, time.UTC)
	records := Office(1, now, pack, "c/1")
	ids, counts := map[any]string{}, map[string]int{}
	for _, r := range records {
		ids[crdt.RefByKey("c/1", r.Collection, r.Key).ID().String()] = r.Collection
	}
	for _, r := range records {
		c, _ := pack.Collection(r.Collection)
		counts[c.ID]++
		if wrong := c.Validate(r.Values, true); len(wrong) > 0 || r.At.After(now) {
			t.Fatalf("%s of %v: %v", c.ID, r.At, wrong)
		}
		code, has := c.Field(c.CodeField)
		isNumbered := has && code.Generated != "" && (code.GeneratedWith == "" || r.Values[code.GeneratedWith] != nil)
		if isNumbered && r.Key != "" && r.Values[code.Name] == nil {
			t.Fatalf("%s: a record with a key and no number would get a temporary code", c.ID)
		}
		for name, value := range r.Values {
			f, _ := c.Field(name)
			if _, fault := f.Parse(value); fault != nil || value == "" || f.Link != nil && ids[value] != f.Link.To {
				t.Fatalf("%s.%s is %q: %v", c.ID, name, value, fault)
			}
			counts[name]++
		}
	}
	for _, name := range []string{"tasks", "meetings", "conclusions", "letters", "documents", "hamlets", "departments", "TuKetLuan", "TuDonThu", "TuVanBan", "TuPhanAnh", "SoDi", "SoDen"} {
		if counts[name] == 0 {
			t.Errorf("there is no %s", name)
		}
	}
}

func TestRecordsAreByNamedPeopleAndDoNotSayThatTheyAreGenerated(t *testing.T) {
	pack, err := packs.Commune()
	if err != nil {
		t.Fatal(err)
	}
	now := time.Date(2026, 12, 15, 3, 0, 0, 0, time.UTC)
	records := DirectedOffice(1, now, now.AddDate(0, 0, -30), pack, "c/01290")
	marker := regexp.MustCompile(`(dữ liệu|nội dung|văn bản) mẫu`)
	for _, r := range records {
		if marker.MatchString(fmt.Sprint(r.Values)) || r.Officer != Clerk && r.Officer != Registrar {
			t.Fatalf("a record by %s has %v", r.Officer, r.Values)
		}
		if r.Collection == "petitions" && r.Values["Thon"] == nil {
			t.Fatalf("a petition has no hamlet: %v", r.Values)
		}
	}
	if NameOf(Chairman, records) == "" {
		t.Error("the chairman has no name")
	}
}
