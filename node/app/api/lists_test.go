package api

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/feature/downlink"
)

func (b *tab) rowsFound(collection string, search fieldValues) (items []struct {
	Commune string
	Values  fieldValues
	Task    struct {
		Code string
		Next struct{ ID string }
	}
}) {
	b.o.t.Helper()
	page := struct{ Items any }{&items}
	b.ask("POST", "/api/v0/collections/"+collection+"/search", search).is(200).read(&page)
	return items
}

func TestListGivesEachRecordItsNextStepAndPrefixedNumber(t *testing.T) {
	b := staffed(t).signIn("clerk")
	b.put("tasks", fieldValues{"NoiDung": "Sửa cầu", "So": "7-1/2026"})
	b.put("documents", fieldValues{"TrichYeu": "Công văn", "So": "7-1/2026"})

	tasks := b.rowsFound("tasks", fieldValues{"tasks": true, "text": "nv 7-1/2026"})
	if len(tasks) != 1 {
		t.Fatalf("the number as it is shown finds %d tasks; want 1", len(tasks))
	}
	if got := tasks[0]; got.Task.Code != "NV 7-1/2026" || got.Values["So"] != "7-1/2026" || got.Task.Next.ID != "accept" {
		t.Errorf("got %+v; want the prefix only in the task, and the step accept", got)
	}
	if found := b.rowsFound("documents", fieldValues{"text": "NV 7-1/2026"}); len(found) != 0 {
		t.Errorf("a task's number finds the documents %+v", found)
	}
}

func TestProvinceListsAndExportsByCommune(t *testing.T) {
	// A node that has communes is a province. Lists call none of their methods.
	o := newOffice(t, func(c *options) { c.Communes = struct{ downlink.Communes }{} })
	b := o.signIn("lan")
	b.put("petitions", fieldValues{"NoiDung": "Cống tràn"})

	own := fieldValues{"commune": "03646"}
	found := b.rowsFound("petitions", own)
	if len(found) != 1 || found[0].Commune != "Phường Tô Hiệu" {
		t.Fatalf("the commune's own code finds %+v; want its petition, with its name", found)
	}
	for _, other := range []string{"03647", "0364"} {
		if found := b.rowsFound("petitions", fieldValues{"commune": other}); len(found) != 0 {
			t.Errorf("the code %s finds %+v", other, found)
		}
	}

	csv := b.exported("petitions", "csv", own, "NoiDung", "MaPhanAnh")
	start, end := "\ufeffNội dung,Mã phản ánh,", ","+found[0].Commune+"\r\n"
	if !strings.HasPrefix(csv, start) || !strings.Contains(csv, ",Thuộc xã\r\n") || !strings.HasSuffix(csv, end) {
		t.Errorf("the export is %q; want the commune after the other columns", csv)
	}
	for _, format := range []string{"csv", "xlsx"} {
		before := o.allValues("petitions")
		b.imported("petitions", b.exported("petitions", format, own, "NoiDung", "MaPhanAnh"))
		if after := o.allValues("petitions"); after != before {
			t.Errorf("importing the %s again changed %s to %s", format, before, after)
		}
	}
}

func TestProvinceNamesTheCommunesOfficerWhoHoldsARecord(t *testing.T) {
	o := newOffice(t, func(c *options) { c.Communes = struct{ downlink.Communes }{} })
	b := o.signIn("lan")
	b.ask("POST", staffRoute, hoa("chuyen-mon")).is(201)
	b.put("petitions", fieldValues{"NoiDung": "Cống tràn", "Khan": true, "CanBoXuLy": "nong-thi-hoa"})

	var urgent struct {
		Rows []struct{ Task struct{ Holder string } }
	}
	b.ask("GET", "/api/v0/overview/urgent", nil).is(200).read(&urgent)
	if len(urgent.Rows) != 1 || urgent.Rows[0].Task.Holder != "Nông Thị Hoa" {
		t.Errorf("got %+v; want one row, with the officer's name", urgent.Rows)
	}

	var list struct {
		Items []struct{ Task struct{ Holder string } }
	}
	b.ask("POST", "/api/v0/collections/petitions/search", fieldValues{"tasks": true}).is(200).read(&list)
	if len(list.Items) != 1 || list.Items[0].Task.Holder != "Nông Thị Hoa" {
		t.Errorf("got %+v; want the same name in the register's list", list.Items)
	}
}

func TestProvinceNamesTheCommunesOfficerWhoHoldsALinkedTask(t *testing.T) {
	o := newOffice(t, func(c *options) { c.Communes = struct{ downlink.Communes }{} })
	b := o.signIn("lan")
	b.ask("POST", staffRoute, hoa("chuyen-mon")).is(201)
	petition := b.put("petitions", fieldValues{"NoiDung": "Cống tràn"})
	b.put("tasks", fieldValues{"TuPhanAnh": petition.ID, "NguoiLam": "nong-thi-hoa"})
	var links struct {
		Groups []struct {
			Children []struct{ Record struct{ Holder string } }
		}
	}
	b.ask("GET", petition.path()+"/links", nil).is(200).read(&links)
	var holders []string
	for _, group := range links.Groups {
		for _, child := range group.Children {
			holders = append(holders, child.Record.Holder)
		}
	}
	if len(holders) != 1 || holders[0] != "Nông Thị Hoa" {
		t.Errorf("got %q; want one task, with the officer's name", holders)
	}
}

func TestProvinceNamesTheCommunesOfficersOnARecordsPage(t *testing.T) {
	o := newOffice(t, func(c *options) { c.Communes = struct{ downlink.Communes }{} })
	b := o.signIn("lan")
	b.ask("POST", staffRoute, hoa("chuyen-mon")).is(201)
	var saved struct {
		OfficerNames map[string]string `json:"officer_names"`
	}
	values := fieldValues{"NoiDung": "Cống tràn", "CanBoXuLy": "nong-thi-hoa"}
	b.ask("GET", b.put("petitions", values).path(), nil).is(200).read(&saved)
	if saved.OfficerNames["nong-thi-hoa"] != "Nông Thị Hoa" {
		t.Errorf("got %v; want the officer's name", saved.OfficerNames)
	}
}
