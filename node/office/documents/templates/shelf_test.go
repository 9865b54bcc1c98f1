package templates

import (
	"math/rand/v2"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/docx/docxtest"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/documents/templates/stock"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestTheCollectionsAgreeWithThePack(t *testing.T) {
	for _, shelf := range []*shelf{officeShelf, provinceShelf} {
		testkit.Check(t, shelf.Check(testkit.Pack(t)))
		testkit.Check(t, shelf.files.Check(testkit.Pack(t)))
	}
}

// large returns a template with a picture, which takes several records.
func large(t *testing.T, line string) []byte {
	parts, picture := docxtest.Parts(docxtest.Paragraph(line)), make([]byte, 100_000)
	_, _ = rand.NewChaCha8([32]byte{}).Read(picture)
	parts["word/media/a.png"] = string(picture)
	return docxtest.Zip(t, parts)
}

func (o *office) save(upload WordUpload) (WordTemplate, error) {
	return o.Service.Save(o.t.Context(), o.caller, upload)
}

func TestAnOfficeAddsReplacesAndRemovesATemplateForAllItsMachines(t *testing.T) {
	world := testkit.NewWorld(t)
	box := serve(t, world, world.Box("01279"), "c/01279")
	laptop := serve(t, world, world.Laptop("01279"), "c/01279")
	upload := WordUpload{Name: "Thư", Register: "tasks", Replaces: stock.Letter, Content: large(t, "a {{NoiDung}}")}
	id := testkit.Must(box.save(upload)).ID
	testkit.Equal(t, "the id of a repeated upload", testkit.Must(box.save(upload)).ID, id)
	task := ofValues("tasks", values{"NoiDung": "x"})
	world.Sync(box.Node, laptop.Node)
	testkit.Equal(t, "the laptop's letter", laptop.text(task), "a x")

	upload.Content = docxtest.File(t, "b {{NoiDung}} {{Sai}}")
	_, err := box.save(upload)
	testkit.Refused(t, "another file under the same name", err, node.Invalid)
	upload.ID = id
	testkit.Must(laptop.save(upload))
	world.Sync(box.Node, laptop.Node)
	listed := testkit.Must(box.Uploaded(t.Context()))
	testkit.Equal(t, "unknown", listed[0].Findings.Unknown, []string{"Sai"})
	testkit.Equal(t, "the download", testkit.Must(box.Download(t.Context(), "tasks", id)).Content, upload.Content)

	testkit.Must(box.Remove(t.Context(), box.caller, id))
	world.Sync(box.Node, laptop.Node)
	testkit.Equal(t, "the template afterwards", laptop.file(task).Template, stock.Letter)
}

func TestABadUploadStoresNothing(t *testing.T) {
	o, good := newOffice(t), docxtest.File(t, "{{A}}")
	for name, c := range map[string]struct {
		upload WordUpload
		want   node.Code
	}{
		"no Word file":        {WordUpload{Name: "a", Register: "tasks", Content: []byte("a")}, node.Invalid},
		"a finished document": {WordUpload{Name: "a", Register: "tasks", Content: docxtest.File(t, "a")}, node.Invalid},
		"no name":             {WordUpload{Name: " ", Register: "tasks", Content: good}, node.Invalid},
		"no register":         {WordUpload{Name: "a", Register: "nothing", Content: good}, node.NotFound},
		"no such stock": {
			WordUpload{Name: "a", Register: "tasks", Replaces: "reply", Content: good}, node.NotFound,
		},
		"no such template": {WordUpload{ID: "a", Content: good}, node.NotFound},
	} {
		_, err := o.save(c.upload)
		testkit.Refused(t, name, err, c.want)
	}
	testkit.Equal(t, "stored", len(o.All("word_templates"))+len(o.All("word_template_files")), 0)
}

func newProvince(t *testing.T, world *testkit.World) *office {
	province := serve(t, world, world.Province("01279", "01290"), testkit.ProvinceScope)
	communes := []places.Commune{{Code: "01279"}, {Code: "01290"}}
	province.Province = &Province{
		Communes: communes, SaveIn: province.SaveIn, Joined: func() ([]places.Commune, error) { return communes, nil },
		Letterhead: func(scope crdt.Scope) (map[string]string, error) {
			desk := reception.Desk{Pack: province.Service.Pack, Commune: "Xã Bảo Lâm"}
			return desk.OfficeIn(province.Node.Engine, scope)
		},
	}
	return province
}

func (o *office) states() (states []string) {
	for _, holder := range testkit.Must(o.Uploaded(o.t.Context()))[0].Holders {
		states = append(states, holder.State)
	}
	return states
}

func TestAProvinceSendsReplacesAndWithdrawsATemplate(t *testing.T) {
	world, ctx := testkit.NewWorld(t), t.Context()
	province, box := newProvince(t, world), serve(t, world, world.Box("01279"), "c/01279")
	upload := WordUpload{Name: "Thư", Register: "tasks", Replaces: stock.Letter, Content: large(t, "a {{NoiDung}}")}
	upload.ID = testkit.Must(province.save(upload)).ID
	testkit.Equal(t, "before sending", province.states(), []string{"none", "none"})
	_, err := province.Send(ctx, province.caller, upload.ID, []string{"99999"})
	testkit.Refused(t, "an unknown commune", err, node.Invalid)

	province.FailAfter(2)
	if _, err := province.Send(ctx, province.caller, upload.ID, nil); err == nil {
		t.Fatal("the interruption went unnoticed")
	}
	world.Sync(province.Node, box.Node)
	task := ofValues("tasks", values{"NoiDung": "x"})
	testkit.Equal(t, "the template while its file is incomplete", box.file(task).Template, stock.Letter)
	province.FailAfter(-1)
	testkit.Equal(t, "sent", testkit.Must(province.Send(ctx, province.caller, upload.ID, nil)).Communes, 2)
	world.Sync(province.Node, box.Node)
	testkit.Equal(t, "the commune's letter", box.text(task), "a x")
	testkit.Equal(t, "after a contact", province.states(), []string{"arrived", "queued"})
	_, err = box.Remove(ctx, box.caller, upload.ID)
	testkit.Refused(t, "a commune's removal", err, node.Forbidden)

	upload.Content = docxtest.File(t, "b {{NoiDung}}")
	testkit.Must(province.save(upload))
	testkit.Must(province.Send(ctx, province.caller, upload.ID, []string{"01279"}))
	testkit.Equal(t, "after a new version", province.states(), []string{"queued", "older"})

	testkit.Must(province.Remove(ctx, province.caller, upload.ID))
	world.Sync(province.Node, box.Node)
	testkit.Equal(t, "left", len(testkit.Must(box.uploaded()))+len(testkit.Must(province.uploaded())), 0)
}

func TestATemplateThatOnlyClaimsToBeTheProvincesIsIgnored(t *testing.T) {
	world := testkit.NewWorld(t)
	box, impostor := serve(t, world, world.Box("01279"), "c/01279"), world.Impostor("01279")
	content := docxtest.File(t, "{{NoiDung}}")
	forged := WordTemplate{
		ID: "a", Name: node.Text{VI: "a"}, Register: "tasks", shelf: provinceShelf, digest: downlink.Digest(content),
	}
	save := provinceShelf.NewSave("x", append(provinceShelf.files.Pieces(content), forged.change())...)
	save.Scope = "c/01279"
	testkit.Must(impostor.SaveIn(t.Context(), []engine.Save{save}))
	world.Push(impostor, box.Node)
	testkit.Equal(t, "records that arrived", len(box.All("province_templates")), 1)
	testkit.Equal(t, "templates", len(testkit.Must(box.uploaded())), 0)
}

func TestACommuneThatJoinsLaterGetsWhatWasSentToAll(t *testing.T) {
	world := testkit.NewWorld(t)
	province := newProvince(t, world)
	province.Province.Joined = func() ([]places.Commune, error) { return nil, nil }
	id := province.upload("tasks", "Tỉnh {{NoiDung}}")
	testkit.Must(province.Send(t.Context(), province.caller, id, nil))
	late := serve(t, world, world.Box("01290"), "c/01290")
	world.Sync(province.Node, late.Node)
	task := ofValues("tasks", values{"NoiDung": "x"})
	task.Template = id
	testkit.Equal(t, "its letter", late.text(task), "Tỉnh x")
}

func TestAProvincesTemplateThatIsUnsafeHereIsNamedAndGivesWayToTheStockOne(t *testing.T) {
	world := testkit.NewWorld(t)
	province, box := newProvince(t, world), serve(t, world, world.Box("01279"), "c/01279")
	content := docxtest.Zip(t, docxtest.Parts(`<w:p><w:fldSimple w:instr="INCLUDETEXT a"/></w:p>`))
	unsafe := WordTemplate{
		ID: "a", Name: node.Text{VI: "a"}, Register: "tasks", Replaces: stock.Letter, shelf: provinceShelf,
		digest: downlink.Digest(content),
	}
	out := downlink.NewOutbox(provinceShelf, "x")
	out.Add("c/01279", append(provinceShelf.files.Pieces(content), unsafe.change())...)
	testkit.Check(t, out.Send(t.Context(), province.SaveIn))
	world.Sync(province.Node, box.Node)
	testkit.Equal(t, "the template", box.file(ofValues("tasks", values{"NoiDung": "x"})).Template, stock.Letter)
	testkit.Equal(t, "it is named", testkit.Must(box.Uploaded(t.Context()))[0].Problem != nil, true)
	_, err := box.Download(t.Context(), "tasks", "a")
	testkit.Refused(t, "downloading it", err, node.Invalid)
}

func TestAProvinceShowsACommunesPaperUnderThatCommunesLetterhead(t *testing.T) {
	world := testkit.NewWorld(t)
	province, box, other := newProvince(t, world), world.Box("01279"), world.Box("01290")
	box.Create("office", values{"TenCoQuan": "ỦY BAN NHÂN DÂN XÃ NÀ MẪU", "DiaDanh": "Nà Mẫu"})
	other.Create("office", values{"TenCoQuan": "ỦY BAN NHÂN DÂN XÃ KHÁC", "DiaDanh": "Nơi khác"})
	id := box.Create(outgoingRegister, draft("KH", "Kiểm tra năm 2027", nil))
	world.Sync(province.Node, box)
	world.Sync(province.Node, other)
	contains(t, province.text(ofRecord(outgoingRegister, id, "")), "XÃ NÀ MẪU", "\nNà Mẫu, ngày")
}

func TestAProvinceNamesTheOfficersOfARecordsOwnCommune(t *testing.T) {
	world := testkit.NewWorld(t)
	province, box, other := newProvince(t, world), world.Box("01279"), world.Box("01290")
	for office, name := range map[*testkit.Node]string{box: "Lò Văn Mẫu", other: "Vi Thị Khác"} {
		officer := engine.Change{Collection: "officers", Values: values{"TenDangNhap": "ho-tich", "HoTen": name}}
		testkit.Must(office.Save(t.Context(), engine.Save{
			Officer: "admin", Class: crdt.ClassRecords, Keeper: "officers", Changes: []engine.Change{officer},
		}))
	}
	id := box.Create("tasks", values{"NoiDung": "Rà soát", "NguoiLam": "ho-tich"})
	world.Sync(province.Node, box)
	world.Sync(province.Node, other)
	contains(t, province.text(ofRecord("tasks", id, "")), "Lò Văn Mẫu")
}
