//go:build linux && integration

package systemtest

import (
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/internal/testsize"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/office/registers/definitions"
	"github.com/vungxa/vungxa/node/testkit"
)

// TestLargestProvince does what writes for all 168 communes at once, and orders the largest erasure. None of it may
// depend on fitting into one transaction of the store.
func TestLargestProvince(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	hcm, communes, _ := places.FindProvince("79")
	server := &place{name: "province", dir: filepath.Join(t.TempDir(), "province")}
	told(t, "mật khẩu quản trị\n"+passphrase+"\n", "province", "new", "--practice", "--dir", server.dir,
		"--province", hcm.Code, "--admin", "Lò Thị Mẫu", "--password-stdin", "--listen", ownAddress())
	server.begun(t)
	told(t, passphrase+"\n", "province", "certify", "--dir", server.dir, "--password-stdin")
	var codes []string
	for _, commune := range communes {
		codes = append(codes, commune.Code)
	}
	last := codes[len(codes)-1]
	office := founded(t, t.TempDir(), "office", last)
	told(t, "", "join", server.invited(t, last), "--yes", "--dir", office.dir)

	eraseMostRecords(t, office)
	var days []values
	for day := 1; day <= 15; day++ {
		days = append(days, values{"day": fmt.Sprintf("2090-01-%02d", day), "name": "Nghỉ lễ"})
	}
	testkit.Check(t, server.page.ask("PUT", "province/calendar/2090", values{"days": days, "basis": "TB 1"}, nil))
	merger := values{"basis": "NQ 1", "from": "2026-07-01", "into": codes[0], "merged": codes[1:30], "name": "Xã Mới"}
	testkit.Check(t, server.page.ask("POST", "mergers", merger, nil))
	server.define(t, largeRegister(), definitions.Sending{})

	eventually(t, "the calendar and the register in the last commune", func() error {
		var calendar struct {
			Known bool
			Days  []values
		}
		err := office.page.ask("GET", "office/calendar?year=2090", nil, &calendar)
		if err == nil && (!calendar.Known || len(calendar.Days) != len(days)) {
			err = fmt.Errorf("the calendar is %+v", calendar)
		}
		_, missing := office.page.search("tinh_so_lon", values{})
		return errors.Join(err, missing)
	})
}

func largeRegister() definitions.Definition {
	d := definitions.Definition{Label: "Sổ lớn"}
	for id := 1; id <= definitions.MaxFields; id++ {
		d.Fields = append(d.Fields, definitions.Field{
			ID: id, Label: fmt.Sprint("Mục ", id), Hint: strings.Repeat("gợi ý ", 30), Type: definitions.Text,
		})
	}
	return d
}

func eraseMostRecords(t *testing.T, office *place) {
	const mostRecords = 200 // of one order
	var records []string
	for i := range mostRecords {
		records = append(records, "dossiers/"+office.dossier(t, fmt.Sprint("Nông Văn Mẫu ", i)).ID)
	}
	order := values{"records": records}
	var plan struct{ Mark any }
	testkit.Check(t, office.page.ask("POST", "erasures/plan", order, &plan))
	order["mark"], order["reason"], order["password"] = plan.Mark, "hết thời hạn lưu", "một mật khẩu"
	testkit.Check(t, office.page.ask("POST", "erasures", order, nil))
	awaitErasure(t, office.page)
}
