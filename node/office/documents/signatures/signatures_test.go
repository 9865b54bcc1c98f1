package signatures

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"io"
	"slices"
	"testing"
	"testing/iotest"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/pdfsig"
	"github.com/vungxa/vungxa/node/base/formats/pdfsig/pdftest"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

var (
	authority   = pdftest.Root("Chứng thực thử")
	fingerprint = fmt.Sprintf("%X", sha256.Sum256(authority.Certificate.Raw))
	signed      = authority.Person("Lý Văn Thử").Sign(pdftest.Unsigned())
	admin       = route.Caller{Officer: auth.Officer{Name: "Quản trị"}}
)

// machine is a node with the feature.
type machine struct {
	*testkit.Node
	service *Service
	t       *testing.T
	audited []string
}

func serve(t *testing.T, world *testkit.World, n *testkit.Node, scope crdt.Scope) *machine {
	m := &machine{Node: n, t: t}
	m.service = New(Config{
		Env: part.Env{
			Unfiltered: n.Engine, Scope: scope, Now: world.Now,
			Audit: func(_ context.Context, a audit.Act) error {
				m.audited = append(m.audited, a.Kind+" "+a.About)
				return nil
			},
		},
	})
	return m
}

func newBox(t *testing.T, world *testkit.World, commune string) *machine {
	return serve(t, world, world.Box(commune), crdt.Scope("c/"+commune))
}

func newProvince(t *testing.T, world *testkit.World) *machine {
	m := serve(t, world, world.Province("01279", "01290"), "p/04")
	m.service.Communes, m.service.SaveIn = []places.Commune{{Code: "01279"}, {Code: "01290"}}, m.SaveIn
	return m
}

func (m *machine) add(content []byte) error {
	_, err := m.service.add(m.t.Context(), admin, &uploadInput{CertificateUpload{Content: content}})
	return err
}

func (m *machine) remove() error {
	_, err := m.service.remove(m.t.Context(), admin, &removeInput{fingerprint})
	return err
}

func (m *machine) listed() []TrustedCertificate {
	return testkit.Must(m.service.list(m.t.Context(), admin, nil)).Items
}

func (m *machine) check(content io.Reader, size int) (pdfsig.PDFCheck, error) {
	open := func(context.Context, string, string, string) (schema.File, io.ReadCloser, error) {
		return schema.File{Size: int64(size)}, io.NopCloser(content), nil
	}
	return m.service.check(m.t.Context(), route.Caller{OpenFile: open}, &fileInput{})
}

func (m *machine) trust() pdfsig.Trust {
	return testkit.Must(m.check(bytes.NewReader(signed), len(signed))).Signatures[0].Trust
}

func TestTheCollectionsAgreeWithThePacks(t *testing.T) {
	testkit.Check(t, ofOffice.Check(testkit.Pack(t)))
	testkit.Check(t, ofProvince.Check(testkit.Pack(t)))
	testkit.Check(t, ofOffice.Check(testkit.Must(packs.Of("01279/front"))))
}

func TestAnOfficesCertificateCountsOnItsMachinesUntilItIsRemoved(t *testing.T) {
	world := testkit.NewWorld(t)
	box, laptop := newBox(t, world, "01279"), serve(t, world, world.Laptop("01279"), "c/01279")
	province := newProvince(t, world)
	testkit.Equal(t, "at first", box.trust(), pdfsig.Unconfirmed)
	testkit.Check(t, box.add(authority.PEM()))
	testkit.Check(t, box.add(authority.Certificate.Raw))
	world.Sync(box.Node, laptop.Node)
	world.Sync(box.Node, province.Node)
	testkit.Equal(t, "on the laptop", laptop.trust(), pdfsig.Confirmed)
	testkit.Equal(t, "at the province", province.trust(), pdfsig.Unconfirmed)
	testkit.Equal(t, "listed", len(laptop.listed()), 1)

	testkit.Check(t, laptop.remove())
	world.Sync(box.Node, laptop.Node)
	testkit.Equal(t, "after the removal", box.trust(), pdfsig.Unconfirmed)
	testkit.Check(t, laptop.add(authority.PEM()))
	testkit.Equal(t, "added again", laptop.trust(), pdfsig.Confirmed)
	testkit.Equal(t, "the audit log", laptop.audited, []string{"distrust " + fingerprint, "trust " + fingerprint})
}

func TestAProvincesCertificateReachesEveryCommuneDespiteInterruptions(t *testing.T) {
	world := testkit.NewWorld(t)
	province, box := newProvince(t, world), newBox(t, world, "01279")
	province.FailAfter(2)
	testkit.Equal(t, "the interrupted sending fails", province.add(authority.PEM()) != nil, true)
	province.FailAfter(-1)
	testkit.Equal(t, "communes that have it", province.listed()[0].Arrived, 0)
	testkit.Check(t, province.add(authority.PEM()))
	late := newBox(t, world, "01290")
	for i, office := range []*machine{box, late} {
		world.Sync(province.Node, office.Node)
		testkit.Equal(t, "at a commune", office.trust(), pdfsig.Confirmed)
		testkit.Equal(t, "communes that have it", province.listed()[0].Arrived, i+1)
	}
	testkit.Equal(t, "it is the commune's own", box.listed()[0].Own, false)
	testkit.Refused(t, "a commune's removal", box.remove(), node.NotFound)

	province.FailAfter(1)
	testkit.Equal(t, "the interrupted withdrawal fails", province.remove() != nil, true)
	province.FailAfter(-1)
	testkit.Check(t, province.remove())
	world.Sync(province.Node, box.Node)
	world.Sync(province.Node, late.Node)
	for _, m := range []*machine{province, box, late} {
		testkit.Equal(t, "after the withdrawal", m.trust(), pdfsig.Unconfirmed)
	}
}

func TestRecordsThatAreNotWhatTheyClaimAreIgnored(t *testing.T) {
	world := testkit.NewWorld(t)
	box, impostor := newBox(t, world, "01279"), world.Impostor("01279")
	content := ofProvince.Content.Set(base64.StdEncoding.EncodeToString(authority.Certificate.Raw))
	save := ofProvince.NewSave("x", ofProvince.Put(fingerprint, content))
	save.Scope = "c/01279"
	testkit.Must(impostor.SaveIn(t.Context(), []engine.Save{save}))
	world.Push(impostor, box.Node)
	testkit.Equal(t, "records in the province's name", len(box.All("province_certificates")), 1)
	testkit.Check(t, ofOffice.Save(t.Context(), box, "x", ofOffice.Put("another key", content)))
	testkit.Equal(t, "the signer", box.trust(), pdfsig.Unconfirmed)
}

func TestAPreviewShowsFingerprintsAndTrustsNothing(t *testing.T) {
	box := newBox(t, testkit.NewWorld(t), "01279")
	file := slices.Concat(authority.PEM(), authority.Authority("Cấp dưới").PEM(), authority.PEM())
	shown := testkit.Must(box.service.add(t.Context(), admin, &uploadInput{CertificateUpload{file, true}})).Items
	testkit.Equal(t, "shown", []any{len(shown), shown[0].Fingerprint, shown[1].Name, shown[1].Issuer},
		[]any{2, fingerprint, "Cấp dưới", "Chứng thực thử"})
	testkit.Equal(t, "stored or logged", len(box.listed())+len(box.audited), 0)
}

func TestABadFileAddsNoCertificate(t *testing.T) {
	box := newBox(t, testkit.NewWorld(t), "01279")
	var many []byte
	for i := range maxCertificates + 1 {
		many = append(many, pdftest.Root(fmt.Sprint(i)).PEM()...)
	}
	for name, content := range map[string][]byte{
		"nothing": nil, "a PDF": signed, "half a certificate": authority.Certificate.Raw[:99], "too many": many,
		"a person's after an authority's": slices.Concat(authority.PEM(), authority.Person("A").PEM()),
		"too large":                       pdftest.Root(string(bytes.Repeat([]byte("a"), maxBytes/2))).PEM(),
	} {
		testkit.Refused(t, name, box.add(content), node.Invalid)
	}
	testkit.Equal(t, "listed", len(box.listed()), 0)
}

func TestAFileIsCheckedWholeOrNotAtAll(t *testing.T) {
	box, failing := newBox(t, testkit.NewWorld(t), "01279"), iotest.ErrReader(io.ErrUnexpectedEOF)
	huge := testkit.Must(box.check(failing, pdfsig.MaxBytes+1))
	testkit.Equal(t, "a huge file, which isn't even read", huge.Unread, pdfsig.TooLarge)
	_, err := box.check(io.MultiReader(bytes.NewReader(signed), failing), len(signed))
	testkit.Equal(t, "the error of a damaged store", err, io.ErrUnexpectedEOF)
	longer := testkit.Must(box.check(bytes.NewReader(slices.Concat(signed, []byte("abc"))), len(signed)))
	testkit.Equal(t, "bytes beyond the claimed size", longer.AddedBytes, 3)
}

func FuzzParseFile(f *testing.F) {
	f.Add(authority.PEM())
	f.Add(authority.Certificate.Raw)
	f.Fuzz(func(t *testing.T, content []byte) {
		all, err := parseFile(content)
		if err == nil && slices.ContainsFunc(all, func(c TrustedCertificate) bool { return !c.parsed.IsCA }) {
			t.Error("a signer's certificate was accepted")
		}
	})
}
