//go:build integration

package daemon_test

import (
	"fmt"
	"strings"
	"testing"
)

func TestAuditLogNamesTheOfficerWhoGotACode(t *testing.T) {
	t.Parallel()
	province, dir := anOffice(t)
	office := running(t, dir)
	joinProvince(t, province, office)
	admin, founder := signIn(t, province), signIn(t, office)
	founder.hires(object{"name": "Lý Thị Hoa", "roles": []string{"mot-cua"}})
	founder.ask("POST", "office/officers/ly-thi-hoa/code", object{})
	admin.hires(object{"name": "Đàm Thị Hoa", "roles": []string{"tinh-giam-sat"}})
	admin.ask("POST", "office/officers/dam-thi-hoa/code", object{})
	for reader, names := range map[*browser][]string{founder: {"Lý Thị Hoa"}, admin: {"Lý Thị Hoa", "Đàm Thị Hoa"}} {
		eventually(t, "the names in the audit log", func() error {
			log := fmt.Sprint(reader.ask("GET", "office/acts", nil))
			for _, name := range names {
				if !strings.Contains(log, "gave the officer “"+name+"” a code") {
					return fmt.Errorf("%s isn't named in %s", name, log)
				}
			}
			return nil
		})
	}
}
